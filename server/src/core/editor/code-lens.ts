/**
 * Code lenses: the failures that a keyspace tolerates, and *Simulate failure…* on keyspaces, datacenters, racks and
 * nodes.
 */

import { pluralize } from '../format/text-format.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { formatClusterName } from '../model/cluster/cluster-name.ts'
import { getResolvedSeedMap } from '../model/cluster/seed-map.ts'
import { isSingleNodeWithoutGoal } from '../model/cluster/single-node.ts'
import { getReplicationFactors } from '../model/keyspace/replication-factors.ts'
import type { Node } from '../model/node/node.ts'
import { summarizeKeyspaceTimes, summarizeKeyspaceTolerance } from '../reports/keyspace-hover.ts'
import { type Fact, knownValue } from '../source/fact.ts'
import { isDeploymentDefault, resolveOrigin } from '../source/rendered-file.ts'
import { getSpanText, type Span } from '../source/span.ts'
import { findDriverUse } from '../syntax/source-code/driver-use.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { getClientCodeLenses } from './clients/code-lens.ts'
import { listNodeDeclarations, type NodeDeclaration } from './deployments/node-declarations.ts'
import type { CodeLens, EditorCommand } from './editor-types.ts'
import { getSavedOutputCodeLenses } from './saved-output/annotations.ts'
import { getWireGuardCodeLenses } from './wireguard/annotations.ts'

/** Returns the code lenses of a file, in source order. */
export function getCodeLenses(snapshot: Snapshot, path: string): readonly CodeLens[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  if (parsed.kind === 'wireguard') return getWireGuardCodeLenses(snapshot, path)
  if (parsed.kind === 'saved-output') return getSavedOutputCodeLenses(snapshot, parsed)
  if (parsed.kind === 'client-config') return getClientCodeLenses(snapshot, path)
  const lenses: CodeLens[] = findDriverUse(parsed.file) ? [...getClientCodeLenses(snapshot, path)] : []
  for (const keyspace of snapshot.keyspaces)
    if (resolveOrigin(keyspace.nameSpan).file.path === path && !isDeploymentDefault(keyspace.nameSpan)) {
      // A schema that several clusters share has lenses only for the clusters whose findings it shows.
      const clusters = snapshot.reportingClusters.get(keyspace.nameSpan.file)
      if (!clusters) lenses.push(...createKeyspaceLenses(keyspace, ''))
      else if (clusters.includes(keyspace.cluster!))
        lenses.push(...createKeyspaceLenses(keyspace, `${formatClusterName(keyspace.cluster!.name)}: `))
    }
  for (const cluster of snapshot.clusters) lenses.push(...createDeploymentLenses(cluster, path))
  if (parsed.kind === 'rackdc' || parsed.kind === 'cassandra-yaml') {
    const nodes = snapshot.nodes.filter(node => node.files.some(file => file.path === path))
    if (nodes.length === 1) lenses.push(...createNodeLenses(snapshot, nodes[0]!, path, parsed.kind))
  }
  return lenses.sort((a, b) => a.span.start - b.span.start)
}

function createKeyspaceLenses(keyspace: Keyspace, prefix: string): readonly CodeLens[] {
  const { cluster, name } = keyspace
  if (cluster && isSingleNodeWithoutGoal(cluster)) return []
  const span = resolveOrigin(keyspace.nameSpan)
  const lenses: CodeLens[] = []
  if (cluster)
    lenses.push({
      span,
      // The title is slow to compute for a large cluster, so some editors resolve the lens once it is visible.
      get title() {
        return prefix + (summarizeKeyspaceTolerance(keyspace) ?? 'Show failure tolerance…')
      },
      command: { name: 'foretell.showKeyspace', arguments: [{ keyspace: name, cluster: cluster.name }] },
    })
  const times = cluster && summarizeKeyspaceTimes(keyspace)
  if (times)
    lenses.push({
      span,
      title: times,
      command: { name: 'foretell.showKeyspace', arguments: [{ keyspace: name, cluster: cluster.name }] },
    })
  if (cluster && cluster.nodes.length > 0) {
    lenses.push({
      span,
      title: 'Simulate failure…',
      command: { name: 'foretell.simulate', arguments: [{ keyspace: name, cluster: cluster.name }] },
    })
  }
  return lenses
}

/**
 * Creates the lenses on the services, resources, hosts and groups of a deployment: one per declaration, however many
 * nodes it declares. Each datacenter also gets a lens where it is declared or first named.
 */
function createDeploymentLenses(cluster: Cluster, path: string): readonly CodeLens[] {
  if (cluster.nodes.length < 2) return []
  const seen = new Set<string>()
  const createDatacenterLens = (span: Span, name: string): readonly CodeLens[] => {
    if (cluster.datacenters.length < 2 || seen.has(name)) return []
    seen.add(name)
    return createDatacenterLenses(cluster, name, span)
  }
  const lenses = listNodeDeclarations(cluster)
    .filter(({ span }) => span.file.path === path)
    .sort((a, b) => Number(b.isGroup) - Number(a.isGroup))
    .flatMap(declaration => [
      ...(declaration.datacenter && (declaration.isGroup || declaration.nodes.length > 1)
        ? createDatacenterLens(declaration.span, declaration.datacenter.name)
        : []),
      ...createDeclarationLens(cluster, declaration),
    ])
  for (const { deployed, location } of cluster.nodes) {
    const name = knownValue(location.datacenter)
    if (!deployed || name === undefined || location.datacenter.kind !== 'known' || !location.datacenter.span) continue
    const span = resolveOrigin(location.datacenter.span)
    if (span.file.path === path && getSpanText(span).includes(name)) lenses.push(...createDatacenterLens(span, name))
  }
  return lenses
}

function createDatacenterLenses(cluster: Cluster, name: string, span: Span): readonly CodeLens[] {
  return [
    { span, title: `Simulate outage of datacenter ${name}…`, command: createSimulateCommand(cluster, `dc:${name}`) },
    { span, title: `Simulate ${name} cut off…`, command: createSimulateCommand(cluster, `link:${name}`) },
  ]
}

function createDeclarationLens(
  cluster: Cluster,
  { span, nodes, datacenter, isGroup }: NodeDeclaration,
): readonly CodeLens[] {
  const [first, ...others] = nodes
  if (isGroup) {
    if (datacenter || nodes.length === cluster.nodes.length) return []
    const title = `Simulate outage of ${others.length === 0 ? `node ${first.name}` : `these ${nodes.length} nodes`}…`
    return [{ span, title, command: createSimulateCommand(cluster, ...nodes.map(({ name }) => `node:${name}`)) }]
  }
  const title =
    others.length === 0
      ? `Simulate outage of node ${first.name}…`
      : `Simulate outage of one of these ${nodes.length} nodes…`
  return [{ span, title, command: createSimulateCommand(cluster, `node:${first.name}`) }]
}

function createNodeLenses(
  snapshot: Snapshot,
  node: Node,
  path: string,
  kind: 'rackdc' | 'cassandra-yaml',
): readonly CodeLens[] {
  const cluster = snapshot.clusters.find(candidate => candidate.nodes.includes(node))
  // There is nothing to simulate in a single-node cluster.
  if (!cluster || cluster.nodes.length < 2) return []
  const lenses = kind === 'rackdc' ? createRackDcLenses(cluster, node, path) : []
  const span = kind === 'rackdc' ? lenses[0]?.span : findNodeSpan(node, path)
  if (!span) return []
  const simulate = {
    span,
    title: `Simulate outage of node ${node.name}…`,
    command: createSimulateCommand(cluster, `node:${node.name}`),
  }
  return [...lenses, simulate, ...(kind === 'cassandra-yaml' ? createSeedLenses(cluster, node, span) : [])]
}

/** Creates a lens that counts the seed lists that contain the node. */
function createSeedLenses(cluster: Cluster, node: Node, span: Span): readonly CodeLens[] {
  const entries = [...getResolvedSeedMap(cluster).editableLists.values()].flatMap(
    list => list.find(({ target }) => target === node) ?? [],
  )
  if (entries.length === 0) return []
  const locations = entries.map(({ entry }) => resolveOrigin(entry.span))
  return [{ span, title: `In the seed list of ${pluralize(entries.length, 'node')}`, locations }]
}

/** Creates a lens that counts the keyspaces of the workspace's schemas that have replicas in a datacenter. */
function createKeyspaceCountLens(cluster: Cluster, datacenter: string, span: Span): readonly CodeLens[] {
  const keyspaces = cluster.keyspaces.filter(
    keyspace => !keyspace.isSystem && (getReplicationFactors(keyspace)?.get(datacenter)?.total ?? 0) > 0,
  )
  if (keyspaces.length === 0) return []
  const locations = keyspaces.map(({ nameSpan }) => resolveOrigin(nameSpan))
  return [{ span, title: `Holds replicas of ${pluralize(keyspaces.length, 'keyspace')}`, locations }]
}

/**
 * Creates the lenses on the datacenter and the rack in a rackdc file. An outage is offered only if there is more than
 * one datacenter or rack.
 */
function createRackDcLenses(cluster: Cluster, node: Node, path: string): readonly CodeLens[] {
  const { datacenter, rack } = node.location
  const datacenterName = knownValue(datacenter)
  const rackName = knownValue(rack)
  const nodeDatacenter = cluster.datacenters.find(candidate => candidate.name === datacenterName)
  if (!nodeDatacenter) return []
  const lenses: CodeLens[] = []
  const datacenterSpan = findFactSpan(datacenter, path)
  if (datacenterSpan && cluster.datacenters.length > 1)
    lenses.push(...createDatacenterLenses(cluster, nodeDatacenter.name, datacenterSpan))
  if (datacenterSpan) lenses.push(...createKeyspaceCountLens(cluster, nodeDatacenter.name, datacenterSpan))
  const rackSpan = findFactSpan(rack, path)
  if (rackSpan && nodeDatacenter.racks.length > 1)
    lenses.push({
      span: rackSpan,
      title: `Simulate outage of rack ${rackName}…`,
      command: createSimulateCommand(cluster, `rack:${datacenterName}/${rackName}`),
    })
  return lenses
}

/**
 * Finds the span of the address that other nodes use for the node, if the file sets it, or else the span that names the
 * node.
 */
function findNodeSpan({ addresses, span }: Node, path: string): Span | undefined {
  return (
    findFactSpan(addresses.broadcast, path) ??
    findFactSpan(addresses.listen, path) ??
    (span.file.path === path ? span : undefined)
  )
}

/** Returns the span of a fact, or undefined if the fact comes from another file. */
function findFactSpan(fact: Fact<unknown>, path: string): Span | undefined {
  return fact.kind === 'known' && fact.span?.file.path === path ? fact.span : undefined
}

function createSimulateCommand(cluster: Cluster, ...ids: readonly string[]): EditorCommand {
  return { name: 'foretell.simulate', arguments: [{ lose: ids, cluster: cluster.name }] }
}
