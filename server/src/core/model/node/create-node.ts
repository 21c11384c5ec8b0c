/**
 * Creates a node from its draft by interpreting its files. The model reuses the node for the same files and version, so
 * that its findings are not recomputed.
 */

import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { unique } from '../../collections/lists.ts'
import { isLoopback, normalizeIpAddress } from '../../ip/ip-network.ts'
import { absent, type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { listOriginFiles } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span, toAnchorSpan } from '../../source/span.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { listInterfaceSources } from '../mesh/mesh-interfaces.ts'
import { listWireGuardAddresses } from '../mesh/wireguard-addresses.ts'
import { toNodeName } from '../names.ts'
import { addObservedFacts } from '../observed/observed-nodes.ts'
import { listOmittedSettings, toWholeFile } from './excerpts.ts'
import { readNodeAddresses, readSeeds } from './identity-settings.ts'
import type { SnitchLocationInputs } from './location.ts'
import { resolveNodeLocation } from './location.ts'
import type { Node, NodeAddresses, NodeLocation } from './node.ts'
import type { ListedMember, NodeDraft } from './node-draft.ts'
import { isOnlyListed } from './node-draft.ts'
import { readNodeTokens } from './node-tokens.ts'
import { getNumberSetting, getRawNodeSetting, getRawSettingClassName, type NodeSettings } from './setting.ts'

/** Recreates a node with one of its files replaced and everything else unchanged. */
export function replaceNodeFile(node: Node, oldFile: ParsedFile, newFile: ParsedFile): Node {
  const replace = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(replace)
    return value === oldFile ? newFile : value
  }
  const entries = Object.entries(node.draft).map(([name, value]) => [name, replace(value)])
  return createNode(Object.fromEntries(entries) as NodeDraft, node.version)
}

/** Creates a node from its files, interpreted as the given Cassandra version reads them. */
export function createNode(draft: NodeDraft, version: CassandraVersion): Node {
  const { yaml, config, fragment, listed } = draft
  const settings: NodeSettings = { yaml, version }
  const getAddress = (key: string): Fact<string> =>
    getRawNodeSetting({ yaml: findAddressSource(draft, key), version }, key)
  const addresses = addListedAddress(readNodeAddresses(getAddress, draft.wireguard), listed)
  const snitch = getRawSettingClassName(settings, 'endpoint_snitch')
  const provider = getRawSettingClassName(settings, 'initial_location_provider')

  const parsed = [yaml, fragment, draft.rackdc, draft.topology, draft.environmentScript, ...draft.jvmOptions]
  const wireguardFiles = new Set(draft.wireguard.flatMap(listInterfaceSources))
  const ownFiles = [...parsed.map(file => file?.file), ...wireguardFiles, draft.tokenFile].filter(
    file => file !== undefined,
  )
  const files = draft.deployed ? unique(ownFiles.flatMap(listOriginFiles)) : ownFiles

  const knownAddresses = listKnownAddresses(draft, addresses)
  const tokens = readNodeTokens(draft, version, new Set([...knownAddresses, draft.name]))
  return addObservedFacts({
    kind: 'node',
    draft,
    name: toNodeName(draft.name),
    deployed: draft.deployed,
    deployment: draft.deployment,
    role: draft.role,
    counted: draft.role === 'node',
    version,
    yaml,
    yamlIsShared: draft.yamlIsShared,
    rackdc: draft.rackdc,
    topology: draft.topology,
    jvmOptions: draft.jvmOptions,
    environmentScript: draft.environmentScript,
    wireguard: draft.wireguard,
    files,
    location: locate(draft, { snitch, locationProvider: provider, broadcast: addresses.effectiveBroadcast }),
    zone: resolveZone(draft),
    addresses,
    broadcastHostName: findBroadcastHostName(getAddress, addresses),
    knownAddresses,
    seeds: readSeeds(settings),
    clusterName: getRawNodeSetting(settings, 'cluster_name'),
    snitch: snitch.kind === 'absent' ? provider : snitch,
    partitioner: getRawSettingClassName(settings, 'partitioner'),
    tokenCount: readTokenCount(settings, tokens),
    tokens,
    storagePort: readNumber(settings, 'storage_port'),
    config,
    span: getNodeSpan(draft, files),
  })
}

/** Like a fragment, an excerpt that gives the address on which a node listens identifies the node by it. */
function findAddressSource({ yaml, fragment }: NodeDraft, key: string): ParsedCassandraYaml | undefined {
  if (findYamlEntry(fragment?.root, key)) return fragment
  if (!yaml?.isExcerpt || key === 'broadcast_rpc_address') return yaml
  const prefix = key.startsWith('rpc') ? 'rpc' : 'listen'
  const listens = [`${prefix}_address`, `${prefix}_interface`].some(name =>
    findYamlEntry((fragment ?? yaml).root, name),
  )
  return listens ? toWholeFile(yaml) : yaml
}

function locate(
  { ownPath, yaml, rackdc, topology, config, listed }: NodeDraft,
  settings: Pick<SnitchLocationInputs, 'snitch' | 'locationProvider' | 'broadcast'>,
): NodeLocation {
  // A host that has only a rack file, or an excerpt without a snitch beside it, is taken to read it.
  const readsRackFile = yaml
    ? rackdc && yaml.isExcerpt && listOmittedSettings(yaml).includes('endpoint_snitch')
    : ownPath
  return resolveNodeLocation({
    ...settings,
    ...(readsRackFile && { snitch: absent, locationProvider: absent }),
    rackdc,
    topology,
    config,
    listed,
    isOnlyStated: !yaml && !ownPath && listed?.source === 'foretell',
  })
}

function resolveZone({ deployed, config }: NodeDraft): Fact<string> {
  const zone = deployed?.zone ?? absent
  return zone.kind !== 'known' && config.zone ? known(config.zone.value, config.zone.span) : zone
}

const addListedAddress = (addresses: NodeAddresses, listed: ListedMember | undefined): NodeAddresses =>
  listed?.address && addresses.effectiveBroadcast.kind !== 'known'
    ? { ...addresses, effectiveBroadcast: known(listed.address, listed.span) }
    : addresses

function findBroadcastHostName(
  getAddress: (key: string) => Fact<string>,
  addresses: NodeAddresses,
): string | undefined {
  if (addresses.effectiveBroadcast.kind !== 'unknown') return undefined
  const key = addresses.broadcast.kind === 'absent' ? 'listen_address' : 'broadcast_address'
  return knownValue(getAddress(key))?.trim().toLowerCase() || undefined
}

/**
 * Lists the addresses by which other files may refer to the node. Loopback and wildcard addresses are excluded, because
 * every host has them.
 */
function listKnownAddresses(
  { config, deployed, wireguard, listed }: NodeDraft,
  addresses: NodeAddresses,
): readonly string[] {
  const configured = [config.address?.value, listed?.address, ...(deployed?.addresses ?? [])]
  const candidates = [
    ...[addresses.listen, addresses.broadcast, addresses.rpc, addresses.broadcastRpc].map(knownValue),
    ...configured.map(address => address && normalizeIpAddress(address)),
    ...wireguard.flatMap(listWireGuardAddresses),
  ]
  const isIdentifying = (address: string | undefined): address is string =>
    !!address && !isLoopback(address) && address !== '0.0.0.0' && address !== '::'
  return unique(candidates.filter(isIdentifying))
}

function readTokenCount(settings: NodeSettings, tokens: Fact<readonly bigint[]>): Fact<number> {
  return tokens.kind === 'known' ? known(tokens.value.length, tokens.span) : readNumber(settings, 'num_tokens')
}

/** Reads a numeric setting. An empty file is about to be written, so not even the defaults are assumed for it. */
function readNumber(settings: NodeSettings, name: string): Fact<number> {
  return settings.yaml && !settings.yaml.root
    ? unknown('cassandra.yaml has no settings')
    : getNumberSetting(settings, name)
}

function getNodeSpan(draft: NodeDraft, files: readonly SourceFile[]): Span {
  if (draft.deployed) return draft.deployed.span
  // A missing setting is reported in the shared file, and not in the list of its members.
  if (isOnlyListed(draft) && (!draft.yaml || draft.listed!.source === 'saved-output')) return draft.listed!.span
  const own = draft.ownPath && (draft.fragment?.root ?? draft.rackdc)?.entries[0]
  if (own) return toAnchorSpan(own.span)
  const root = draft.yaml?.root
  const entry = findYamlEntry(root, 'cluster_name') ?? root?.entries[0]
  if (entry) return toAnchorSpan(entry.span)
  const file = files[0] ?? { path: draft.name, text: '' }
  return createSpan(file, 0, 0)
}
