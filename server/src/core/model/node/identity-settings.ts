/** The settings of cassandra.yaml that say who a node is: as written, which is the same in every release. */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { normaliseAddress } from '../../ip/ip-network.ts'
import { absent, type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { holdsPlaceholder } from '../../source/placeholder.ts'
import { type Located, located, spanOf } from '../../source/span.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/file.ts'
import { entryOf, type YamlMapping, type YamlNode, type YamlScalar } from '../../syntax/yaml/yaml-tree.ts'
import { splitMalformedSeedEntry } from '../../validation/cassandra-yaml/start/addresses.ts'
import { addressOfInterface } from '../mesh/wireguard-addresses.ts'
import type { Addresses, SeedEntry } from './node.ts'
import { type NodeSettings, writtenClass, writtenSetting } from './setting.ts'

/** The scalar that holds the seed list, wherever its form puts it. */
export function seedsScalar(yaml: ParsedCassandraYaml | undefined): YamlScalar | undefined {
  const value = seedsNode(yaml?.root)
  return value?.kind === 'scalar' ? value : undefined
}

function seedsNode(root: YamlMapping | undefined): YamlNode | undefined {
  const provider = entryOf(root, 'seed_provider')?.value
  const mapping = provider?.kind === 'sequence' ? provider.items[0] : provider
  if (mapping?.kind !== 'mapping') return undefined
  const parameters = entryOf(mapping, 'parameters')?.value
  const first = parameters?.kind === 'sequence' ? parameters.items[0] : parameters
  return first?.kind === 'mapping' ? entryOf(first, 'seeds')?.value : undefined
}

/** Both take the nodes that their list names. */
const listProviders: ReadonlySet<string> = new Set(['SimpleSeedProvider', 'K8SeedProvider'])

/**
 * The seed list with each entry's place. Unknown for another provider and a placeholder.
 */
export function seedsOf(settings: NodeSettings): Fact<readonly Located<SeedEntry>[]> {
  const { yaml } = settings
  if (!yaml) return unknown('no cassandra.yaml')
  const provider = writtenClass(settings, 'seed_provider')
  if (provider.kind === 'known' && !listProviders.has(provider.value))
    return unknown(`seeds come from ${provider.value}`, provider.span)
  const scalar = seedsScalar(yaml)
  if (!scalar && provider.kind === 'unknown') return unknown('the seed list cannot be read')
  if (!scalar) return yaml.keysMayBeElsewhere || seedsNode(yaml.root) ? unknown('the seed list cannot be read') : absent
  if (scalar.placeholder || holdsPlaceholder(scalar.text)) return unknown('the seed list is a placeholder', scalar.span)
  return known(splitSeeds(scalar), scalar.span)
}

function splitSeeds(scalar: YamlScalar): Located<SeedEntry>[] {
  const quoted = scalar.style !== 'plain'
  const verbatim = isVerbatim(scalar, quoted ? 1 : 0)
  const start = scalar.span.start + (quoted ? 1 : 0)
  return entriesOfList(scalar.text).map(({ entry, from }) =>
    located(entry, verbatim ? spanOf(scalar.span.file, start + from, start + from + entry.text.length) : scalar.span),
  )
}

/** Each with its offset in the list. */
const entriesOfList = memoizeByText(100_000, list => {
  let offset = 0
  return list.split(',').flatMap(part => {
    const text = part.trim()
    const from = offset + part.length - part.trimStart().length
    offset += part.length + 1
    const hosts = splitMalformedSeedEntry(text)
    if (!hosts) return [{ entry: seedEntry(text), from }]
    return hosts.map(({ host, index }) => ({ entry: { ...seedEntry(host), malformedEntry: text }, from: from + index }))
  })
})

/** Whether each character stands for itself: escapes make texts shorter, and only ends of lines become blanks. */
function isVerbatim({ text, span }: YamlScalar, quotes: number): boolean {
  if (span.end - span.start !== text.length + 2 * quotes) return false
  return !/\s/.test(text) || span.file.text.slice(span.start + quotes, span.end - quotes) === text
}

/** `host`, `host:port`, `[v6]:port`, a bare IPv6 address. */
export function seedEntry(text: string): SeedEntry {
  const bracketed = /^\[([^\]]*)\](?::(\d+))?$/.exec(text)
  const plain = /^([^:]*):(\d+)$/.exec(text)
  const host = bracketed?.[1] ?? plain?.[1] ?? text
  const port = bracketed?.[2] ?? plain?.[2]
  return { text, host, port: port === undefined ? undefined : Number(port), address: normaliseAddress(host) }
}

/** Addresses as the node will use them. `localhost` is 127.0.0.1, as on any host. */
export function addressesOf(settings: NodeSettings, wireguard: readonly ParsedWireGuard[]): Addresses {
  const address = (key: string): Fact<string> => literalAddress(writtenSetting(settings, key))
  const onInterface = (key: string, fact: Fact<string>): Fact<string> => {
    const name = writtenSetting(settings, key)
    if (fact.kind !== 'absent' || name.kind === 'absent') return fact
    const prefersIpv6 = writtenSetting(settings, `${key}_prefer_ipv6`)
    if (name.kind === 'unknown' || prefersIpv6.kind === 'unknown') return unknown(`taken from ${key}`)
    const taken = addressOfInterface(wireguard, name.value.trim(), knownValue(prefersIpv6) === 'true')
    return taken.kind === 'known' ? known(taken.value, name.span) : taken
  }
  const listen = onInterface('listen_interface', address('listen_address'))
  const broadcast = address('broadcast_address')
  const unsaid = (fact: Fact<string>): Fact<string> =>
    fact.kind === 'absent' ? unknown('no listen_address: the host name decides') : fact
  return {
    listen,
    broadcast,
    effectiveBroadcast: broadcast.kind === 'absent' ? unsaid(listen) : broadcast,
    rpc: onInterface('rpc_interface', address('rpc_address')),
    broadcastRpc: address('broadcast_rpc_address'),
  }
}

function literalAddress(written: Fact<string>): Fact<string> {
  if (written.kind !== 'known') return written
  const literal = written.value === 'localhost' ? '127.0.0.1' : normaliseAddress(written.value.trim())
  return literal ? known(literal, written.span) : unknown(`${written.value} is a host name`, written.span)
}
