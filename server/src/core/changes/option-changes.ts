/**
 * Compares configuration outside cassandra.yaml: JVM options and WireGuard keys. As with settings,
 * differences in order, spelling and units are ignored, and the values of secrets are never reported.
 */

import { memoize } from '../cache/memoize.ts'
import { addToGroup } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { formatBytes } from '../format/text-format.ts'
import { formatIpPrefix, parseIpPrefix } from '../ip/ip-network.ts'
import type { MeshInterface, MeshPeer } from '../model/mesh/mesh.ts'
import { getHeap } from '../model/node/heap.ts'
import { getJvmFacts, parseJvmSize, redactJvmFlag } from '../model/node/jvm-facts.ts'
import type { Node } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import { containsSecret, redactLine } from '../source/redact-secrets.ts'
import type { Span } from '../source/span.ts'
import type { WireGuardSetting, WireGuardSettingName } from '../syntax/wireguard/syntax-tree.ts'
import type { ChangeEffect, RevisionChange } from './change.ts'
import { type BeforeAfter, matchByKeys } from './match-by-keys.ts'

interface OptionValue {
  /** Equal for values that are equivalent. */
  readonly normalized: string
  readonly display: string | undefined
  readonly span: Span
}

type Difference = Pick<RevisionChange, 'key' | 'before' | 'after' | 'span' | 'side'>

function diffOptions<T>(
  { before, after }: BeforeAfter<T>,
  read: (item: T) => ReadonlyMap<string, OptionValue>,
): Difference[] {
  const [oldOptions, newOptions] = [read(before), read(after)]
  return unique([...newOptions.keys(), ...oldOptions.keys()]).flatMap(key => {
    const [oldValue, newValue] = [oldOptions.get(key), newOptions.get(key)]
    if (oldValue?.normalized === newValue?.normalized) return []
    // Show both values or neither, because a hidden value next to a visible one would look as if it were not set.
    const isShown = [oldValue, newValue].every(
      option =>
        !option ||
        (option.display !== undefined && option.display.length <= 80 && !containsSecret(`${key}=${option.display}`)),
    )
    const values = isShown
      ? { before: oldValue?.display, after: newValue?.display }
      : { before: undefined, after: undefined }
    return [
      {
        key: redactLine(key),
        ...values,
        span: (newValue ?? oldValue)!.span,
        side: newValue ? 'after' : 'before',
      } as const,
    ]
  })
}

export function listJvmOptionChanges(pair: BeforeAfter<Node>): readonly RevisionChange[] {
  return diffOptions(pair, collectJvmOptions).map(difference => ({
    ...difference,
    kind: 'java-option',
    nodes: [pair.after],
    takesEffect: 'restart',
  }))
}

const collectJvmOptions = memoize((node: Node): ReadonlyMap<string, OptionValue> => {
  const { flags } = getJvmFacts(node)
  const { maxBytes } = getHeap(node)
  const options = new Map<string, OptionValue>()
  for (const { text, span, java } of flags) {
    const [name, value] = splitJvmFlag(text)
    const normalized = String((name.startsWith('-X') && parseJvmSize(value)) || value)
    const key = java === undefined ? redactJvmFlag(name) : `${redactJvmFlag(name)} (Java ${java})`
    options.set(key, { normalized, display: redactJvmFlag(text) === text ? value : undefined, span })
  }
  // MAX_HEAP_SIZE sets the same flag.
  if (maxBytes.kind === 'known' && maxBytes.span)
    options.set('-Xmx', {
      normalized: String(maxBytes.value),
      display: formatBytes(maxBytes.value),
      span: maxBytes.span,
    })
  return options
})

function splitJvmFlag(flag: string): readonly [string, string] {
  if (/^-XX:[+-]/.test(flag)) return [`-XX:${flag.slice(5)}`, flag[4] === '+' ? 'on' : 'off']
  if (/^-X(?:m[xsn]|ss)\d/.test(flag)) return [flag.slice(0, 4), flag.slice(4)]
  const equals = flag.indexOf('=')
  return equals < 0 ? [flag, 'set'] : [flag.slice(0, equals), flag.slice(equals + 1)]
}

/**
 * The effect of changing each WireGuard key. `ordered` means that the peer must be changed too. All other keys belong
 * to wg-quick, which reads them when the interface comes up.
 */
const effectByWireGuardKey: { readonly [K in WireGuardSettingName]?: ChangeEffect } = {
  PrivateKey: 'ordered',
  PublicKey: 'ordered',
  PresharedKey: 'ordered',
  ListenPort: 'ordered',
  Endpoint: 'ordered',
  AllowedIPs: 'ordered',
  Address: 'ordered',
  FwMark: 'live',
  PersistentKeepalive: 'live',
}

export function listWireGuardChanges(interfaces: BeforeAfter<MeshInterface>): readonly RevisionChange[] {
  const { node, host, interfaceName } = interfaces.after
  const toChange = (difference: Difference, suffix = ''): RevisionChange => ({
    ...difference,
    kind: 'wireguard',
    key: `${node || host.name === interfaceName ? '' : `${host.name} `}${interfaceName} ${difference.key}${suffix}`,
    option: difference.key,
    nodes: node ? [node] : [],
    takesEffect:
      difference.key === 'peer'
        ? 'ordered'
        : (effectByWireGuardKey[difference.key as WireGuardSettingName] ?? 'restart'),
  })

  const { pairs, added, removed } = matchByKeys(interfaces.before.peers, interfaces.after.peers, [
    ({ section }) => knownValue(section.publicKey),
    ({ section }) => section.allowedIps.map(formatIpPrefix).sort().join(),
  ])
  const toPeerChange = (peer: MeshPeer, side: RevisionChange['side']) =>
    toChange(
      { key: 'peer', before: undefined, after: undefined, [side]: 'set', span: peer.section.header, side },
      ` ${getPeerName(peer)}`,
    )
  // Peers whose public key comes from a template cannot be matched.
  const isKnown = ({ section }: MeshPeer) => section.publicKey.kind === 'known'

  return [
    ...diffOptions(interfaces, iface => collectWireGuardValues(iface.file.interface.settings, iface.publicKey)).map(
      difference => toChange(difference),
    ),
    ...diffOptions(interfaces, collectRoutes).map(difference => ({
      ...toChange(difference),
      takesEffect: 'ordered' as const,
    })),
    ...pairs.flatMap(pair =>
      diffOptions(pair, ({ section }) => collectWireGuardValues(section.settings)).map(difference =>
        toChange(difference, ` of ${getPeerName(pair.after)}`),
      ),
    ),
    ...added.filter(isKnown).map(peer => toPeerChange(peer, 'after')),
    ...removed.filter(isKnown).map(peer => toPeerChange(peer, 'before')),
  ]
}

/** Collects the routes of systemd-networkd or netplan. Those of wg-quick follow from AllowedIPs. */
function collectRoutes({ file: { managed } }: MeshInterface): ReadonlyMap<string, OptionValue> {
  return new Map(
    (managed?.routes ?? []).map(({ value, span }) => [
      `route to ${formatIpPrefix(value)}`,
      { normalized: '', display: 'set', span },
    ]),
  )
}

const getPeerName = ({ remote, section }: MeshPeer) =>
  remote?.host.name ?? section.allowedIps[0]?.text ?? 'without addresses'

/**
 * Collects the values of one section. Secrets never leave the parser, so a private key is compared by its public key,
 * and a preshared key only by its presence.
 */
function collectWireGuardValues(
  settings: readonly WireGuardSetting[],
  publicKey = '',
): ReadonlyMap<string, OptionValue> {
  const lines = new Map<string, WireGuardSetting[]>()
  for (const setting of settings) addToGroup(lines, setting.key, setting)
  return new Map(
    [...lines].map(([key, entries]) => {
      const text = entries.map(({ value }) => value).join(',')
      const normalized =
        key === 'AllowedIPs' || key === 'Address'
          ? text
              .split(',')
              .map(item => normalizeAddress(key, item.trim()))
              .sort()
              .join(', ')
          : text
      const isRedacted = /(?:Key|Up|Down)$/.test(key)
      return [
        key,
        {
          normalized: key === 'PrivateKey' ? publicKey : normalized,
          display: isRedacted ? undefined : normalized,
          span: entries[0]!.valueSpan,
        },
      ]
    }),
  )
}

function normalizeAddress(key: string, text: string): string {
  const prefix = key === 'AllowedIPs' ? parseIpPrefix(text) : undefined
  return prefix ? formatIpPrefix(prefix) : text
}
