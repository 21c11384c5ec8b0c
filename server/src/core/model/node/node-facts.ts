/**
 * From a node's files to what they say of it. The same files and release give the same object again, so that its
 * findings are not computed anew.
 */

import type { Release } from '../../catalog/release.ts'
import { isLoopback, normaliseAddress } from '../../ip/ip-network.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { filesBehind } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { entryOf } from '../../syntax/yaml/yaml-tree.ts'
import { wireguardAddresses } from '../mesh/wireguard-addresses.ts'
import { nodeName } from '../names.ts'
import { addressesOf, seedsOf } from './identity-settings.ts'
import { locateNode } from './location.ts'
import type { Addresses, Node } from './node.ts'
import type { NodeDraft } from './node-draft.ts'
import { tokensOf } from './node-tokens.ts'
import { type NodeSettings, numberSetting, writtenClass, writtenSetting } from './setting.ts'

/** The node as it is with another text of one of its files, where nothing else changes. */
export function nodeWith(node: Node, before: ParsedFile, after: ParsedFile): Node {
  const exchanged = (part: unknown): unknown => {
    if (Array.isArray(part)) return part.map(exchanged)
    return part === before ? after : part
  }
  const parts = Object.entries(node.draft).map(([name, part]) => [name, exchanged(part)])
  return nodeOfDraft(Object.fromEntries(parts) as NodeDraft, node.release)
}

/** A node from its gathered files, judged as the given release. */
export function nodeOfDraft(draft: NodeDraft, release: Release): Node {
  const { yaml, declared } = draft
  const settings: NodeSettings = { yaml, release }
  const addresses = addressesOf(settings, draft.wireguard)
  const snitch = writtenClass(settings, 'endpoint_snitch')
  const provider = writtenClass(settings, 'initial_location_provider')
  const parsed = [yaml, draft.rackdc, draft.topology, draft.environmentScript, ...draft.jvmOptions, ...draft.wireguard]
  const own = [...parsed.map(file => file?.file), draft.tokenFile].filter(file => file !== undefined)
  const files = draft.deployed ? [...new Set(own.flatMap(filesBehind))] : own
  const knownAs = addressesKnownBy(draft, addresses)
  const tokens = tokensOf(draft, release, new Set([...knownAs, draft.name]))
  return {
    kind: 'node',
    draft,
    name: nodeName(draft.name),
    deployed: draft.deployed,
    deployment: draft.deployment,
    standing: draft.standing,
    counted: draft.standing === 'node',
    release,
    yaml,
    yamlIsShared: draft.yamlIsShared,
    rackdc: draft.rackdc,
    topology: draft.topology,
    jvmOptions: draft.jvmOptions,
    environmentScript: draft.environmentScript,
    wireguard: draft.wireguard,
    files,
    location: locateNode({
      snitch,
      locationProvider: provider,
      rackdc: draft.rackdc,
      topology: draft.topology,
      broadcast: addresses.effectiveBroadcast,
      declared,
    }),
    addresses,
    broadcastHostName: findBroadcastHostName(settings, addresses),
    knownAs,
    seeds: seedsOf(settings),
    clusterName: writtenSetting(settings, 'cluster_name'),
    snitch: snitch.kind === 'absent' ? provider : snitch,
    partitioner: writtenClass(settings, 'partitioner'),
    tokenCount: tokenCountOf(settings, tokens),
    tokens,
    storagePort: numberOf(settings, 'storage_port'),
    declared,
    span: spanOfNode(draft, files),
  }
}

function findBroadcastHostName(settings: NodeSettings, addresses: Addresses): string | undefined {
  if (addresses.effectiveBroadcast.kind !== 'unknown') return undefined
  const key = addresses.broadcast.kind === 'absent' ? 'listen_address' : 'broadcast_address'
  return knownValue(writtenSetting(settings, key))?.trim().toLowerCase() || undefined
}

/** What others may name it by; an address that every host has is none. */
function addressesKnownBy({ declared, deployed, wireguard }: NodeDraft, own: Addresses): readonly string[] {
  const written = [declared.address?.value, ...(deployed?.addresses ?? [])]
  const all = [
    ...[own.listen, own.broadcast, own.rpc, own.broadcastRpc].map(knownValue),
    ...written.map(address => address && normaliseAddress(address)),
    ...wireguard.flatMap(wireguardAddresses),
  ]
  const tells = (address: string | undefined): address is string =>
    !!address && !isLoopback(address) && address !== '0.0.0.0' && address !== '::'
  return [...new Set(all.filter(tells))]
}

function tokenCountOf(settings: NodeSettings, tokens: Fact<readonly bigint[]>): Fact<number> {
  return tokens.kind === 'known' ? known(tokens.value.length, tokens.span) : numberOf(settings, 'num_tokens')
}

/** Of an empty file, which somebody is about to write, not even the defaults are taken. */
function numberOf(settings: NodeSettings, name: string): Fact<number> {
  return settings.yaml && !settings.yaml.root ? unknown('cassandra.yaml sets nothing') : numberSetting(settings, name)
}

function spanOfNode(draft: NodeDraft, files: readonly SourceFile[]): Span {
  if (draft.deployed) return draft.deployed.span
  const rackdc = draft.yamlIsShared ? draft.rackdc?.entries[0] : undefined
  if (rackdc) return rackdc.span
  const root = draft.yaml?.root
  const entry = entryOf(root, 'cluster_name') ?? root?.entries[0]
  if (entry) return entry.span
  const file = files[0] ?? { path: draft.name, text: '' }
  return spanOf(file, 0, 0)
}
