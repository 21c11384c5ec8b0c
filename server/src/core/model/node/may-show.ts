/**
 * Decides whether a value of the user's may be printed. Output reaches CI logs and pull requests, so a value is hidden
 * unless its place and its origin allow it. Text that the editor writes into the user's own files is no output.
 */

import { lazy } from '../../cache/memoize.ts'
import { listJavaFlagNames } from '../../catalog/java-flags.ts'
import { listAllClassParameters } from '../../catalog/nested-settings-prose.ts'
import { rackdcKeys } from '../../catalog/rackdc-keys-prose.ts'
import { isListedJavaOption } from '../../catalog/setting-needs.ts'
import { getSettingsCatalog, listSeriesWithSetting } from '../../catalog/settings-catalog.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { wireguardKeyDocs } from '../../catalog/wireguard-keys-prose.ts'
import { unique } from '../../collections/lists.ts'
import { parseIpPrefix } from '../../ip/ip-network.ts'
import { isHarmlessValue, isSecretValue } from '../../source/redact-secrets.ts'
import type { Span } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { SettingValue } from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import { splitJvmFlag } from './jvm-facts.ts'
import { maskCqlStrings, maskMachineMade } from './machine-made.ts'
import type { Node } from './node.ts'
import { hasSecretOrigin } from './secret-origins.ts'
import { getSetting } from './setting.ts'

export interface PlacedValue {
  /** A `variable` may feed anything. A `field` is known to be no free text, as in foretell.yaml. */
  readonly place: 'setting' | 'java-option' | 'wireguard' | 'rackdc' | 'cql' | 'variable' | 'field'
  /** The dotted path of a setting, or the name of an option such as `-Xmx` or `MTU`. */
  readonly key: string
  readonly text: string
  /** Shows where the value comes from. Undefined for a default. */
  readonly span: Span | undefined
  /** With it, a variable that also fills a secret in another file of the node is recognized. */
  readonly node?: Node | undefined
  /** The line itself is quoted, perhaps for a slip in its key, so a key that is nearly known will do. */
  readonly isQuoted?: boolean
}

export function mayShow(value: PlacedValue): boolean {
  const { place, key, text, span, node } = value
  if (isSecretValue(place === 'setting' ? key.split('.').at(-1)! : key, text)) return false
  if (span && hasSecretOrigin(span, node)) return false
  if (isHarmlessValue(text)) return true

  // No number, class, address or path has these characters. A URL has, and so has a line that lost its colon.
  return isKnownPlace(value) && (!/[\s?=]|:\/\//.test(text) || maskMachineMade(text) === text)
}

/** Asks `mayShow` about a flag, whose name may hold a secret too: `-Dtracer.dsnKEY` has lost its `=`. */
export function mayShowJvmFlag({ text, span }: Pick<PlacedValue, 'text' | 'span'>, node?: Node): boolean {
  const [key, value] = splitJvmFlag(text)
  const written = text === key || /^-XX:[+-]/.test(text) ? '' : value
  return maskMachineMade(key) === key && mayShow({ place: 'java-option', key, text: written, span, node })
}

/** Replaces each part of a setting's value that `mayShow` refuses with `…`, so that a class keeps its name. */
export function hideSettingParts(node: Node, key: string, value: SettingValue, outer?: Span): SettingValue {
  const fact = getSetting(node, key)
  const span = fact.kind === 'known' ? fact.span : outer
  if (typeof value !== 'object' || value === null)
    return mayShow({ place: 'setting', key, text: String(value ?? ''), span, node }) ? value : '…'

  if (Array.isArray(value)) return value.map(item => hideSettingParts(node, key, item, span))
  return Object.fromEntries(
    Object.entries(value).map(([name, part]) => [
      maskMachineMade(name),
      hideSettingParts(node, `${key}.${name}`, part, span),
    ]),
  )
}

/** Checks that a program defines the key, and that its value is no free text such as a command. */
function isKnownPlace({ place, key, text, isQuoted }: PlacedValue): boolean {
  switch (place) {
    case 'cql':
      return maskCqlStrings(text) === text
    case 'variable':
    case 'field':
      return place === 'field'
    case 'wireguard':
      if (keyFilePattern.test(text) || text.replaceAll(';', ' ').replaceAll(',', ' ').split(' ').every(isNetworkWord))
        return true
      return takesNoCommand(
        key,
        wireguardKeyDocs.map(doc => doc.key),
      )
    case 'rackdc':
      return takesNoCommand(
        key,
        rackdcKeys.map(doc => doc.key),
      )
    case 'java-option':
      // The command that Cassandra's own script has.
      if (text.replace('"', '') === 'kill -9 %p') return true
      if (key.startsWith('-XX:')) return /^\d+[kmg]?$/i.test(text) || takesNoCommand(key.slice(4), listJavaFlagNames())
      if (/^-(?:X(?!run|X)|-)/.test(key) || isListedJavaOption(key)) return true
      return isQuoted === true && ownPropertyPattern.test(key) && maskMachineMade(text) === text
    case 'setting': {
      const path = key.split('.')
      if (!isQuoted && listSeriesWithSetting(path[0]!).length === 0) return false
      const known = path.slice(0, -1).includes('parameters') ? listAllClassParameters() : listSettingNames()
      return quantityPattern.test(text) || takesNoCommand(path.at(-1)!, known)
    }
  }
}

/** A slip in the key changes nothing. */
function takesNoCommand(key: string, known: readonly string[]): boolean {
  const name = known.includes(key) ? key : findClosestName(key, known)
  return name !== undefined && !/^(?:archive_command$|parameters$|(?:Pre|Post)(?:Up|Down)$|On[A-Z])/.test(name)
}

/** The properties of Java and Cassandra themselves. */
const ownPropertyPattern = /^-D(?:cassandra|javax?|jdk|sun|com\.sun)\./

/** The part of a hook that names the file of a key. */
const keyFilePattern = /^(?:private|preshared)-key [\w./%@-]{1,200};?$/

/** A hook that only adds a route or opens a port has no room for a secret. Fixes write such hooks. */
const networkWords = new Set(
  [
    'ip route addr add replace del dev via %i wg0 eth0 sysctl net.ipv4.ip_forward=1',
    'iptables ip6tables INPUT FORWARD tcp udp --dport ACCEPT DROP REJECT',
    'nat mangle OUTPUT POSTROUTING MASQUERADE --tcp-flags SYN RST TCPMSS --set-mss --clamp-mss-to-pmtu',
  ].flatMap(line => line.split(' ')),
)

const isNetworkWord = (word: string): boolean =>
  word === '' || networkWords.has(word) || /^(?:-\w|\d{1,5})$/.test(word) || parseIpPrefix(word) !== undefined

const quantityPattern = /^["']?\d{1,12} ?(?:[nuµm]?s|[mhd]|[KMGT]?i?B(?:\/s)?)["']?$/i

/** Lists the keys of all versions, at any depth. */
const listSettingNames = lazy((): readonly string[] => {
  const classes = allVersionSeries.flatMap(series => Object.values(getSettingsCatalog(series).classes))
  const names = classes.flatMap(({ properties, replaced }) => Object.keys({ ...properties, ...replaced }))
  // A misplaced `seeds` is still a list of seeds. The others are in maps, for which no class has a property.
  return unique([...names, 'seeds', 'heartbeat_file', 'ownership_filename', 'excluded_tables'])
})
