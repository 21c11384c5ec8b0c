/**
 * The occurrences of datacenters, racks, keyspaces and node addresses, across all file formats. Go to definition, find
 * references and rename use them. The keyspaces in CQL come from the index in `cql/names`.
 */

import { memoize } from '../../cache/memoize.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { type Cluster, listClustersWithNodes } from '../../model/cluster/cluster.ts'
import { createHostNameResolver } from '../../model/cluster/seed-targets.ts'
import { addressEntity, datacenterEntity } from '../../model/entity.ts'
import { parseTopologyLocation } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import type { Fact } from '../../source/fact.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { findPropertyEntry } from '../../syntax/properties/properties.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { listDatacenterNames } from '../cql/datacenter-names.ts'
import { findNameAtOffset, searchNames } from '../cql/names/name-index.ts'
import { getNamesInProjectConfig, resolveProjectConfigNames } from '../foretell-yaml/occurrences.ts'
import { createNameResolver, createSchemaNameResolver, type NameResolver, resolveKeyspace } from './name-resolvers.ts'
import type { NamedEntity } from './named-entity.ts'
import { findHostNameAtOffset } from './named-hosts.ts'

export interface NameOccurrence {
  readonly entity: NamedEntity
  readonly name: string
  readonly span: Span
  /** Whether this occurrence defines the entity, instead of only referring to it. */
  readonly isDefinition: boolean
  /** Set for a keyspace in a string or a command, where new quotes would need escapes. `quoted` already has them. */
  readonly embedding?: 'plain' | 'quoted'
}

/** Returns all occurrences but those of keyspaces in CQL, without duplicates and in no particular order. */
export const getNameOccurrences = memoize((snapshot: Snapshot): readonly NameOccurrence[] => {
  const occurrences: NameOccurrence[] = []
  const seen = new Map<string, NamedEntity[]>()
  const add: AddOccurrence = (entity, name, renderedSpan, isDefinition) => {
    const span = renderedSpan && resolveOrigin(renderedSpan)
    if (!span || span.end <= span.start) return
    const key = `${span.start} ${span.end} ${span.file.path}`
    const entities = seen.get(key) ?? []
    // One span can name entities of several clusters. A missing entity is recorded only if no cluster has the name.
    if (entities.includes(entity) || (entity.kind === 'missing' && entities.length > 0)) return
    seen.set(key, [...entities, entity])
    occurrences.push({ entity, name, span, isDefinition })
  }

  const withNodes = listClustersWithNodes(snapshot)
  for (const cluster of withNodes) addClusterOccurrences(cluster, add)
  for (const cluster of snapshot.clusters) addClientOccurrences(cluster, createNameResolver(snapshot, cluster), add)

  const configOccurrences = withNodes.flatMap(cluster => listConfigOccurrences(snapshot, cluster))
  const isMissing = ({ entity }: NameOccurrence) => entity.kind === 'missing'
  for (const { entity, name, span, isDefinition } of [
    ...configOccurrences.filter(occurrence => !isMissing(occurrence)),
    ...configOccurrences.filter(isMissing),
  ])
    add(entity, name, span, isDefinition)

  for (const parsed of [...snapshot.parsed.values(), ...snapshot.renderedFiles]) {
    if (parsed.kind !== 'cql') continue
    const datacenters = listDatacenterNames(parsed)
    if (datacenters.length === 0) continue
    const resolve = createSchemaNameResolver(snapshot, parsed.file)
    for (const { value, span } of datacenters) add(resolve('datacenter', value), value, span, false)
  }

  return occurrences
})

type AddOccurrence = (entity: NamedEntity, name: string, span: Span | undefined, isDefinition: boolean) => void

/** Adds the occurrences of declared nodes under the names of their services, pods and hosts. */
function addDeployedNodeOccurrences(cluster: Cluster, add: AddOccurrence): void {
  const byHostName = createHostNameResolver(cluster.nodes)
  for (const node of cluster.nodes) {
    if (!node.deployed) continue
    add(node, node.name, node.span, true)
    for (const { value, span } of knownValue(node.seeds) ?? [])
      if (value.address === undefined)
        for (const seed of byHostName(node, value.host)) add(seed, value.text, span, false)
  }
}

/** Lists the occurrences in a cluster's foretell.yaml. */
function listConfigOccurrences(snapshot: Snapshot, cluster: Cluster): readonly NameOccurrence[] {
  const { file } = cluster.config
  const parsed = file && snapshot.parsed.get(file.path)
  if (parsed?.kind !== 'foretell-yaml') return []
  return resolveProjectConfigNames(cluster, getNamesInProjectConfig(parsed)).map(resolved => {
    const { entity } = resolved
    return { ...resolved, isDefinition: entity.kind === 'node' && isDefinedInConfig(entity, parsed.file) }
  })
}

/** Checks whether foretell.yaml defines a node's name, which it does if it lists the node's files. */
function isDefinedInConfig({ config }: Node, file: SourceFile): boolean {
  return config.files !== undefined && config.span?.file === file
}

function addClusterOccurrences(cluster: Cluster, add: AddOccurrence): void {
  addDeployedNodeOccurrences(cluster, add)
  const clusterAddresses = new Set(cluster.nodes.flatMap(node => node.knownAddresses))
  for (const keyspace of cluster.keyspaces)
    if (keyspace.isObserved) add(keyspace, keyspace.name, keyspace.nameSpan, true)
  for (const node of [...cluster.nodes, ...cluster.templates]) {
    addLocationOccurrences(cluster, node, add)
    addSnitchFileOccurrences(cluster, node, add)
    if (node.clusterName.kind === 'known')
      add(cluster, node.clusterName.value, findNameSpan(node.clusterName.value, node.clusterName.span), true)
    const { listen, broadcast, rpc, broadcastRpc } = node.addresses
    for (const address of [listen, broadcast, rpc, broadcastRpc]) {
      if (address.kind === 'known' && address.span && clusterAddresses.has(address.value)) {
        const isDefinition = address === listen || address === broadcast
        add(addressEntity(cluster, address.value), address.value, address.span, isDefinition)
      }
    }
    for (const { address, span } of listPeerAddresses(node))
      if (address !== undefined && clusterAddresses.has(address))
        add(addressEntity(cluster, address), address, span, false)
  }
}

/** Adds the datacenters, keyspaces and node addresses that the clients of a cluster name. */
function addClientOccurrences(cluster: Cluster, resolve: NameResolver, add: AddOccurrence): void {
  const addresses = new Set(cluster.clients.length > 0 ? cluster.nodes.flatMap(node => node.knownAddresses) : [])
  for (const { keyspace, profiles, contactPoints } of cluster.clients) {
    const datacenters = profiles.flatMap(({ loadBalancing }) => [
      loadBalancing.localDatacenter,
      ...loadBalancing.preferredRemoteDcs,
    ])
    // In `${NAME:default}`, the value comes last.
    for (const { value, span } of datacenters.filter(setting => setting.kind === 'known'))
      add(resolve('datacenter', value), value, findNameSpan(value, span, true), false)
    if (keyspace.kind === 'known' && keyspace.span) {
      const { value, span } = keyspace
      const nameSpan = getSpanText(span).toLowerCase() === value ? span : findNameSpan(value, span, true)
      add(resolve('keyspace', value), value, nameSpan, false)
    }
    for (const { host, span } of contactPoints)
      if (addresses.has(host)) add(addressEntity(cluster, host), host, findNameSpan(host, span), false)
  }
}

/** Lists the addresses in a node's seed list and in its topology file. */
function listPeerAddresses({ seeds, topology }: Node) {
  return [
    ...(knownValue(seeds) ?? []).map(({ value, span }) => ({ address: value.address, span })),
    ...(topology?.entries ?? []).map(({ key, keySpan }) => ({ address: normalizeIpAddress(key), span: keySpan })),
  ]
}

function addLocationOccurrences(cluster: Cluster, { location }: Node, add: AddOccurrence): void {
  const { datacenter, rack } = location
  if (datacenter.kind !== 'known') return
  const findSpan = (fact: Fact<string>) =>
    fact.kind === 'known' ? findNameSpan(fact.value, fact.span, fact === rack) : undefined
  const place = datacenterEntity(cluster, datacenter.value)
  add(place, datacenter.value, findSpan(datacenter), true)
  if (rack.kind !== 'known' || place.kind === 'missing') return
  const rackEntity = place.racks.find(({ name }) => name === rack.value)
  if (rackEntity) add(rackEntity, rack.value, findSpan(rack), true)
}

/**
 * Adds the names in rackdc and topology files, even if the node's snitch does not read them. A topology file names the
 * datacenter and rack of every node.
 */
function addSnitchFileOccurrences(cluster: Cluster, { rackdc, topology }: Node, add: AddOccurrence): void {
  const addLocation = (
    datacenter: string,
    rack: string | undefined,
    datacenterSpan: Span,
    rackSpan: Span | undefined,
  ) => {
    const named = datacenterEntity(cluster, datacenter)
    add(named, datacenter, findNameSpan(datacenter, datacenterSpan), false)
    const rackEntity = named.kind === 'missing' ? undefined : named.racks.find(({ name }) => name === rack)
    if (rackEntity) add(rackEntity, rackEntity.name, findNameSpan(rackEntity.name, rackSpan, true), false)
  }
  const [datacenter, rack] = [findPropertyEntry(rackdc, 'dc'), findPropertyEntry(rackdc, 'rack')]
  if (datacenter && !datacenter.placeholder)
    addLocation(datacenter.value.trim(), rack?.value.trim(), datacenter.valueSpan, rack?.valueSpan)
  for (const entry of topology?.entries ?? []) {
    const location = parseTopologyLocation(entry)
    if (location.isWellFormed && !entry.placeholder)
      addLocation(location.datacenter, location.rack, entry.valueSpan, entry.valueSpan)
  }
}

/**
 * Narrows a span to a name, or returns undefined if the span does not contain the name. A name can also be derived from
 * an address or from a default, and in `dc1:rack1` each name is only a part of the value.
 */
function findNameSpan(name: string, span: Span | undefined, fromEnd = false): Span | undefined {
  if (!span) return undefined
  const text = getSpanText(span)
  const index = fromEnd ? text.lastIndexOf(name) : text.indexOf(name)
  return index < 0 ? undefined : createSpan(span.file, span.start + index, span.start + index + name.length)
}

/**
 * Lists the occurrences of every keyspace with a name. One that may mean the keyspaces of several clusters is listed
 * for each. `files` limits the search in CQL.
 */
export function listKeyspaceOccurrences(
  snapshot: Snapshot,
  name: string,
  files: readonly ParsedFile[] = [...snapshot.parsed.values()],
): readonly NameOccurrence[] {
  const resolve = memoize((file: SourceFile) => resolveKeyspace(snapshot, file, name))
  const inCql = searchNames(snapshot, { kind: 'keyspace', name }, files).flatMap(
    ({ span, source, isDefinition = false, isQuoted }) => {
      const embedding = span.file !== source.script.file && ({ embedding: isQuoted ? 'quoted' : 'plain' } as const)
      return resolve(source.file).map(entity => ({ entity, name, span, isDefinition, ...embedding }))
    },
  )

  return [...inCql, ...getNameOccurrences(snapshot).filter(other => other.name === name)]
}

/** Finds the occurrence at an offset. The offset just after a name counts as part of the name. */
export function findOccurrenceAtOffset(snapshot: Snapshot, path: string, offset: number): NameOccurrence | undefined {
  const occurrence =
    getNameOccurrences(snapshot).find(
      ({ span }) => span.file.path === path && span.start <= offset && offset <= span.end,
    ) ?? findKeyspaceInCql(snapshot, path, offset)
  if (occurrence) return occurrence
  const host = findHostNameAtOffset(snapshot, path, offset)
  return host && { entity: host.node, name: host.node.name, span: host.span, isDefinition: false }
}

function findKeyspaceInCql(snapshot: Snapshot, path: string, offset: number): NameOccurrence | undefined {
  const indexed = findNameAtOffset(snapshot, path, offset)
  if (indexed?.kind !== 'keyspace') return undefined
  const { name, span, isDefinition = false, source, statement } = indexed
  const entity = resolveKeyspace(snapshot, source.file, name)[0]!

  // A query or command may well name what no script creates, as in `FROM system.local` and `DESCRIBE tables`.
  const isSchemaStatement = statement.parsed !== undefined && 'tree' in statement.parsed
  return entity.kind !== 'missing' || isSchemaStatement ? { entity, name, span, isDefinition } : undefined
}
