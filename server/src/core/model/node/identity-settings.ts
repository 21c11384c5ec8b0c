/**
 * Reads the cassandra.yaml settings that identify a node: its seeds and addresses. They are read as written, which is
 * the same in every version.
 */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { isMalformedHost } from '../../ip/host-text.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { absent, type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { redactLogins } from '../../source/redact-secrets.ts'
import type { Span } from '../../source/span.ts'
import { createSpan, type Located, located } from '../../source/span.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { findYamlEntry, type YamlMapping, type YamlNode, type YamlScalar } from '../../syntax/yaml/yaml-tree.ts'
import { splitMalformedSeedEntry } from '../../validation/cassandra-yaml/startup/addresses.ts'
import { resolveInterfaceAddress } from '../mesh/wireguard-addresses.ts'
import type { NodeAddresses, SeedEntry } from './node.ts'
import { getRawSettingClassName, type NodeSettings } from './setting.ts'

/** Finds the scalar that holds the seed list, in any of the forms of `seed_provider`. */
export function findSeedsScalar(yaml: ParsedCassandraYaml | undefined): YamlScalar | undefined {
  const value = findSeedsYamlNode(yaml?.root)
  return value?.kind === 'scalar' ? value : undefined
}

function findSeedsYamlNode(root: YamlMapping | undefined): YamlNode | undefined {
  const provider = findYamlEntry(root, 'seed_provider')?.value
  const mapping = provider?.kind === 'sequence' ? provider.items[0] : provider
  if (mapping?.kind !== 'mapping') return undefined
  const parameters = findYamlEntry(mapping, 'parameters')?.value
  const first = parameters?.kind === 'sequence' ? parameters.items[0] : parameters
  return first?.kind === 'mapping' ? findYamlEntry(first, 'seeds')?.value : undefined
}

/** Finds a misspelled key inside `seed_provider`. Cassandra ignores unknown keys there. */
export function findMisspelledProviderKey(
  yaml: ParsedCassandraYaml | undefined,
): { readonly span: Span; readonly intended: string } | undefined {
  const provider = findYamlEntry(yaml?.root, 'seed_provider')?.value
  const getFirst = (node: YamlNode | undefined) => (node?.kind === 'sequence' ? node.items[0] : node)
  const mapping = getFirst(provider)
  if (mapping?.kind !== 'mapping') return undefined
  const parameters = getFirst(findYamlEntry(mapping, 'parameters')?.value)
  for (const [owner, intended] of [
    [mapping, 'class_name'],
    [mapping, 'parameters'],
    [parameters, 'seeds'],
  ] as const) {
    if (owner?.kind !== 'mapping' || findYamlEntry(owner, intended)) continue
    const entry = owner.entries.find(({ key }) => findNearMiss(key.text, [intended]))
    if (entry) return { span: entry.key.span, intended }
  }
  return undefined
}

/** The seed providers that use the nodes in their `seeds` parameter. */
const listBasedProviders: ReadonlySet<string> = new Set(['SimpleSeedProvider', 'K8SeedProvider'])

/**
 * Reads the seed list, with the span of each entry. The result is unknown for any other provider and for a placeholder.
 */
export function readSeeds(settings: NodeSettings): Fact<readonly Located<SeedEntry>[]> {
  const { yaml } = settings
  if (!yaml) return unknown('no cassandra.yaml was found')
  const provider = getRawSettingClassName(settings, 'seed_provider')
  if (provider.kind === 'known' && !listBasedProviders.has(provider.value))
    return unknown(`the seeds come from the seed provider ${provider.value}`, provider.span)
  const scalar = findSeedsScalar(yaml)
  if (!scalar && provider.kind === 'unknown') return unknown('the seed list cannot be read')
  if (!scalar)
    return yaml.keysMayBeElsewhere || findSeedsYamlNode(yaml.root) ? unknown('the seed list cannot be read') : absent
  if (scalar.placeholder || containsPlaceholder(scalar.text))
    return unknown('the value of the seed list is unknown', scalar.span)
  return known(splitSeeds(scalar), scalar.span)
}

function splitSeeds(scalar: YamlScalar): Located<SeedEntry>[] {
  const quoted = scalar.style !== 'plain'
  const verbatim = isVerbatim(scalar, quoted ? 1 : 0)
  const start = scalar.span.start + (quoted ? 1 : 0)
  return parseSeedList(redactLogins(scalar.text)).map(({ entry, from }) =>
    located(
      entry,
      verbatim ? createSpan(scalar.span.file, start + from, start + from + entry.text.length) : scalar.span,
    ),
  )
}

/** Parses a seed list into entries, each with its offset in the list. */
const parseSeedList = memoizeByText(100_000, seedList => {
  let offset = 0
  return seedList.split(',').flatMap(part => {
    const text = part.trim()
    const start = offset + part.length - part.trimStart().length
    offset += part.length + 1
    const hosts = splitMalformedSeedEntry(text)
    if (!hosts) return [{ entry: parseSeedEntry(text), from: start }]
    return hosts.map(({ host, index }) => ({
      entry: { ...parseSeedEntry(host), malformedEntry: text },
      from: start + index,
    }))
  })
})

/**
 * Checks whether the scalar's value equals its source text. Escapes make a value shorter, and only line breaks become
 * spaces.
 */
function isVerbatim({ text, span }: YamlScalar, quoteLength: number): boolean {
  if (span.end - span.start !== text.length + 2 * quoteLength) return false
  return !/\s/.test(text) || span.file.text.slice(span.start + quoteLength, span.end - quoteLength) === text
}

/** Parses `host`, `host:port`, `[v6]:port` or a bare IPv6 address. */
export function parseSeedEntry(text: string): SeedEntry {
  const bracketed = /^\[([^\]]*)\](?::(\d+))?$/.exec(text)
  const plain = /^([^:]*):(\d+)$/.exec(text)
  const host = bracketed?.[1] ?? plain?.[1] ?? text
  const port = bracketed?.[2] ?? plain?.[2]
  return { text, host, port: port === undefined ? undefined : Number(port), address: normalizeIpAddress(host) }
}

/** Reads the addresses that the node will use. `localhost` is 127.0.0.1, as on any host. */
export function readNodeAddresses(
  getRaw: (key: string) => Fact<string>,
  wireguard: readonly ParsedWireGuard[],
): NodeAddresses {
  const readAddressSetting = (key: string): Fact<string> => toLiteralAddress(getRaw(key))
  const orInterfaceAddress = (key: string, fact: Fact<string>): Fact<string> => {
    const name = getRaw(key)
    if (fact.kind !== 'absent' || name.kind === 'absent') return fact
    const prefersIpv6 = getRaw(`${key}_prefer_ipv6`)
    if (name.kind === 'unknown' || prefersIpv6.kind === 'unknown') return unknown(`the address is taken from ${key}`)
    const resolved = resolveInterfaceAddress(wireguard, name.value.trim(), knownValue(prefersIpv6) === 'true')
    return resolved.kind === 'known' ? known(resolved.value, name.span) : resolved
  }
  const listen = orInterfaceAddress('listen_interface', readAddressSetting('listen_address'))
  const broadcast = readAddressSetting('broadcast_address')
  const absentToUnknown = (fact: Fact<string>): Fact<string> =>
    fact.kind === 'absent' ? unknown('listen_address is not set, so the address depends on the host name') : fact
  return {
    listen,
    broadcast,
    effectiveBroadcast: broadcast.kind === 'absent' ? absentToUnknown(listen) : broadcast,
    rpc: orInterfaceAddress('rpc_interface', readAddressSetting('rpc_address')),
    broadcastRpc: readAddressSetting('broadcast_rpc_address'),
  }
}

function toLiteralAddress(raw: Fact<string>): Fact<string> {
  if (raw.kind !== 'known') return raw
  const literal = raw.value === 'localhost' ? '127.0.0.1' : normalizeIpAddress(raw.value.trim())
  if (literal) return known(literal, raw.span)
  return unknown(`${raw.value} is ${isMalformedHost(raw.value) ? 'not a valid address' : 'a host name'}`, raw.span)
}
