/** Code lenses: what a keyspace survives, and *Simulate failure…* on keyspaces, datacenters, racks and nodes. */

import { count } from '../format/words.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { seedMap } from '../model/cluster/seed-map.ts'
import { factorsOf } from '../model/keyspace/factors.ts'
import type { Node } from '../model/node/node.ts'
import { survivalInOneLine, timesInOneLine } from '../reports/keyspace-hover.ts'
import { type Fact, knownValue } from '../source/fact.ts'
import { isShipped, writtenAt } from '../source/rendered-file.ts'
import { type Span, textAt } from '../source/span.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { type DeclaringPlace, declaringPlacesOf } from './deployments/declaring-places.ts'
import type { CodeLens, EditorCommand } from './editor-types.ts'
import { wireguardLensesOf } from './wireguard/annotations.ts'

/** In the order of their places. */
export function codeLensesOf(snapshot: Snapshot, path: string): readonly CodeLens[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  if (parsed.kind === 'wireguard') return wireguardLensesOf(snapshot, path)
  const lenses: CodeLens[] = []
  for (const keyspace of snapshot.keyspaces)
    if (writtenAt(keyspace.nameSpan).file.path === path && !isShipped(keyspace.nameSpan)) {
      // A schema that several clusters share has lenses for those whose findings it shows.
      const clusters = snapshot.reportingClusters.get(keyspace.nameSpan.file)
      if (!clusters) lenses.push(...keyspaceLenses(keyspace, ''))
      else if (clusters.includes(keyspace.cluster!))
        lenses.push(...keyspaceLenses(keyspace, `${keyspace.cluster!.name}: `))
    }
  for (const cluster of snapshot.clusters) lenses.push(...declaredLenses(cluster, path))
  if (parsed.kind === 'rackdc' || parsed.kind === 'cassandra-yaml') {
    const nodes = snapshot.nodes.filter(node => node.files.some(file => file.path === path))
    if (nodes.length === 1) lenses.push(...nodeLenses(snapshot, nodes[0]!, path, parsed.kind))
  }
  return lenses.sort((a, b) => a.span.start - b.span.start)
}

function keyspaceLenses(keyspace: Keyspace, prefix: string): readonly CodeLens[] {
  const { cluster, name } = keyspace
  const span = writtenAt(keyspace.nameSpan)
  const lenses: CodeLens[] = []
  if (cluster)
    lenses.push({
      span,
      // It takes a while in a big cluster: editors that can ask once the lens is on the screen.
      get title() {
        return prefix + (survivalInOneLine(keyspace) ?? 'Show failure tolerance…')
      },
      command: { name: 'foretell.showKeyspace', arguments: [{ keyspace: name, cluster: cluster.name }] },
    })
  const times = cluster && timesInOneLine(keyspace)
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
 * On services, resources, hosts and their groups: one lens a place, however many nodes it makes; and on each datacenter
 * where it is declared, or named first.
 */
function declaredLenses(cluster: Cluster, path: string): readonly CodeLens[] {
  if (cluster.nodes.length < 2) return []
  const seen = new Set<string>()
  const losing = (span: Span, name: string): readonly CodeLens[] => {
    if (cluster.datacenters.length < 2 || seen.has(name)) return []
    seen.add(name)
    return [{ span, title: `Simulate outage of datacenter ${name}…`, command: lose(cluster, `dc:${name}`) }]
  }
  const lenses = declaringPlacesOf(cluster)
    .filter(({ span }) => span.file.path === path)
    .sort((a, b) => Number(b.isGroup) - Number(a.isGroup))
    .flatMap(place => [
      ...(place.datacenter && (place.isGroup || place.nodes.length > 1)
        ? losing(place.span, place.datacenter.name)
        : []),
      ...nodesLens(cluster, place),
    ])
  for (const { deployed, location } of cluster.nodes) {
    const name = knownValue(location.datacenter)
    if (!deployed || name === undefined || location.datacenter.kind !== 'known' || !location.datacenter.span) continue
    const span = writtenAt(location.datacenter.span)
    if (span.file.path === path && textAt(span).includes(name)) lenses.push(...losing(span, name))
  }
  return lenses
}

function nodesLens(cluster: Cluster, { span, nodes, datacenter, isGroup }: DeclaringPlace): readonly CodeLens[] {
  const [first, ...others] = nodes
  if (isGroup) {
    if (datacenter || nodes.length === cluster.nodes.length) return []
    const title = `Simulate outage of ${others.length === 0 ? first.name : `these ${nodes.length} nodes`}…`
    return [{ span, title, command: lose(cluster, ...nodes.map(({ name }) => `node:${name}`)) }]
  }
  const title =
    others.length === 0 ? `Simulate outage of ${first.name}…` : `Simulate outage of one of these ${nodes.length} nodes…`
  return [{ span, title, command: lose(cluster, `node:${first.name}`) }]
}

function nodeLenses(
  snapshot: Snapshot,
  node: Node,
  path: string,
  kind: 'rackdc' | 'cassandra-yaml',
): readonly CodeLens[] {
  const cluster = snapshot.clusters.find(candidate => candidate.nodes.includes(node))
  // Losing the only node there is needs no foretelling.
  if (!cluster || cluster.nodes.length < 2) return []
  const lenses = kind === 'rackdc' ? placeLenses(cluster, node, path) : []
  const span = kind === 'rackdc' ? lenses[0]?.span : nodeSpanIn(node, path)
  if (!span) return []
  const simulate = { span, title: `Simulate outage of ${node.name}…`, command: lose(cluster, `node:${node.name}`) }
  return [...lenses, simulate, ...(kind === 'cassandra-yaml' ? seedLenses(cluster, node, span) : [])]
}

/** How many seed lists name the node. */
function seedLenses(cluster: Cluster, node: Node, span: Span): readonly CodeLens[] {
  const entries = [...seedMap(cluster).listOf.values()].flatMap(
    list => list.find(({ target }) => target === node) ?? [],
  )
  if (entries.length === 0) return []
  const places = entries.map(({ entry }) => writtenAt(entry.span))
  return [{ span, title: `In the seed list of ${count(entries.length, 'node')}`, places }]
}

/** How many keyspaces of the workspace's schemas keep replicas in a datacenter. */
function keyspaceCount(cluster: Cluster, datacenter: string, span: Span): readonly CodeLens[] {
  const kept = cluster.keyspaces.filter(
    keyspace => !keyspace.isSystem && (factorsOf(keyspace)?.get(datacenter)?.total ?? 0) > 0,
  )
  if (kept.length === 0) return []
  const places = kept.map(({ nameSpan }) => writtenAt(nameSpan))
  return [{ span, title: `Holds replicas of ${count(kept.length, 'keyspace')}`, places }]
}

/** On the names of a rackdc file: its datacenter and its rack, where there are others. */
function placeLenses(cluster: Cluster, node: Node, path: string): readonly CodeLens[] {
  const { datacenter, rack } = node.location
  const datacenterName = knownValue(datacenter)
  const rackName = knownValue(rack)
  const here = cluster.datacenters.find(candidate => candidate.name === datacenterName)
  if (!here) return []
  const lenses: CodeLens[] = []
  const datacenterSpan = spanIn(datacenter, path)
  if (datacenterSpan && cluster.datacenters.length > 1)
    lenses.push({
      span: datacenterSpan,
      title: `Simulate outage of datacenter ${datacenterName}…`,
      command: lose(cluster, `dc:${datacenterName}`),
    })
  if (datacenterSpan) lenses.push(...keyspaceCount(cluster, here.name, datacenterSpan))
  const rackSpan = spanIn(rack, path)
  if (rackSpan && here.racks.length > 1)
    lenses.push({
      span: rackSpan,
      title: `Simulate outage of rack ${rackName}…`,
      command: lose(cluster, `rack:${datacenterName}/${rackName}`),
    })
  return lenses
}

/** The address that others know the node by, where the file says it; else where the file names the node. */
function nodeSpanIn({ addresses, span }: Node, path: string): Span | undefined {
  return (
    spanIn(addresses.broadcast, path) ?? spanIn(addresses.listen, path) ?? (span.file.path === path ? span : undefined)
  )
}

/** Where a file states a fact; undefined when another one does. */
function spanIn(fact: Fact<unknown>, path: string): Span | undefined {
  return fact.kind === 'known' && fact.span?.file.path === path ? fact.span : undefined
}

function lose(cluster: Cluster, ...ids: readonly string[]): EditorCommand {
  return { name: 'foretell.simulate', arguments: [{ lose: ids, cluster: cluster.name }] }
}
