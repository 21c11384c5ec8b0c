/**
 * Hover text for the entity that a name refers to, such as the nodes of a datacenter or rack, or the node that has an
 * address.
 */

import { escapeMarkdownText, formatBold } from '../../format/escape.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Cluster, Datacenter, Rack } from '../../model/cluster/cluster.ts'
import { formatDatacenterSize, getDatacenterSize } from '../../model/cluster/cluster-extent.ts'
import { needsAssumedNodes } from '../../model/cluster/complete-cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { getResolvedSeedMap, getSeedNodes } from '../../model/cluster/seed-map.ts'
import type { AddressEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { describeNodeLocation } from '../../reports/scenarios/failure-target-list.ts'
import { knownValue } from '../../source/fact.ts'
import type { NameOccurrence } from './occurrences.ts'

/** Renders the Markdown for an occurrence, or returns undefined if there is nothing to add. */
export function renderEntityHover({ entity }: NameOccurrence): string | undefined {
  switch (entity.kind) {
    case 'address':
      return renderAddressHover(entity)
    case 'rack':
      return renderRackHover(entity)
    case 'datacenter':
      return renderDatacenterHover(entity)
    case 'missing':
      if (entity.expectedKind !== 'datacenter' || !entity.cluster) return undefined
      if (getDatacenterSize(entity.cluster, entity.name).nodes > 0)
        return `${formatDatacenterHeading(entity.cluster, entity.name)}. The files show none of them.`
      return `The files of cluster ${formatBold(entity.cluster.name)} define no datacenter ${formatBold(entity.name)}.`
    case 'node':
      return renderNodeHover(entity)
    case 'keyspace':
    case 'cluster':
      return undefined
  }
}

function renderAddressHover({ cluster, text }: AddressEntity): string | undefined {
  const node = cluster.nodes.find(candidate => candidate.knownAddresses.includes(text))
  return node ? `${formatNodeHeading(node)} in cluster ${formatBold(cluster.name)}` : undefined
}

/** Renders a declared node with the settings that result from its declaration. */
function renderNodeHover(node: Node): string {
  const { version, clusterName, tokenCount, snitch } = node
  const name = knownValue(clusterName)
  const facts = [
    name === undefined ? 'Cluster name unknown' : `Cluster ${formatBold(name)}`,
    version.stated ? `Cassandra ${version.series}` : undefined,
    knownValue(tokenCount) === undefined ? undefined : `${knownValue(tokenCount)} tokens`,
    escapeMarkdownText(knownValue(snitch) ?? ''),
  ]
  return `${formatNodeHeading(node)}\n\n${facts.filter(Boolean).join(' · ')}`
}

function renderRackHover({ name, datacenter, nodes }: Rack): string {
  const members = `${pluralize(nodes.length, 'node')} (${formatNodeNames(nodes)})`
  return `Rack ${formatBold(name)} in datacenter ${formatBold(datacenter.name)}: ${members}`
}

function formatDatacenterHeading(cluster: Cluster, name: string): string {
  const size = getDatacenterSize(cluster, name)
  return `Datacenter ${formatBold(name)} in cluster ${formatBold(cluster.name)}: ${formatDatacenterSize(size)}${needsAssumedNodes(cluster) ? ' (assumed)' : ''}`
}

export function renderDatacenterHover({ name, cluster, nodes, racks }: Datacenter): string {
  const { editableLists } = getResolvedSeedMap(cluster)
  const seeds = new Set([...editableLists.values()].flatMap(list => [...getSeedNodes(list)]))
  const localSeeds = nodes.filter(node => seeds.has(node))
  const areSeedsKnown = isClusterComplete(cluster) && cluster.nodes.every(node => editableLists.has(node))
  return [
    formatDatacenterHeading(cluster, name),
    racks.map(rack => `- Rack ${formatBold(rack.name)}: ${formatNodeNames(rack.nodes)}`).join('\n'),
    localSeeds.length > 0 ? `Seeds: ${formatNodeNames(localSeeds)}` : areSeedsKnown && 'This datacenter has no seed.',
  ]
    .filter(Boolean)
    .join('\n\n')
}

export function formatNodeHeading(node: Node): string {
  return `Node ${formatBold(node.name)} (${escapeMarkdownText(describeNodeLocation(node))})`
}

function formatNodeNames(nodes: readonly Node[]): string {
  return nodes.map(node => escapeMarkdownText(node.name)).join(', ')
}
