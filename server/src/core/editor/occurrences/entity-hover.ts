/**
 * Hover text for the entity that a name refers to, such as the nodes of a datacenter or rack, or the node that has an
 * address.
 */

import { escapeMarkdownText, formatBold } from '../../format/escape.ts'
import type { Datacenter, Rack } from '../../model/cluster/cluster.ts'
import { getSeedMap, getSeedNodes } from '../../model/cluster/seed-map.ts'
import type { AddressEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { describeNodeLocation, formatCount } from '../../reports/failure-target-list.ts'
import { knownValue } from '../../source/fact.ts'
import type { Occurrence } from './occurrences.ts'

/** Renders the Markdown for an occurrence, or returns undefined if there is nothing to add. */
export function renderEntityHover({ entity }: Occurrence): string | undefined {
  switch (entity.kind) {
    case 'address':
      return renderAddressHover(entity)
    case 'rack':
      return renderRackHover(entity)
    case 'datacenter':
      return renderDatacenterHover(entity)
    case 'missing':
      if (entity.expectedKind !== 'datacenter' || !entity.cluster) return undefined
      return `${formatBold(entity.name)} is no datacenter of ${formatBold(entity.cluster.name)}, as far as its files tell`
    case 'node':
      return renderNodeHover(entity)
    case 'keyspace':
    case 'cluster':
      return undefined
  }
}

function renderAddressHover({ cluster, text }: AddressEntity): string | undefined {
  const node = cluster.nodes.find(candidate => candidate.knownAddresses.includes(text))
  return node
    ? `Node ${formatBold(node.name)} (${escapeMarkdownText(describeNodeLocation(node))}) of cluster ${formatBold(cluster.name)}`
    : undefined
}

/** Renders a declared node with the settings that result from its declaration. */
function renderNodeHover(node: Node): string {
  const { version, clusterName, tokenCount, snitch } = node
  const facts = [
    `Cluster ${formatBold(knownValue(clusterName) ?? 'not known')}`,
    version.stated ? `Cassandra ${version.series}` : undefined,
    knownValue(tokenCount) === undefined ? undefined : `${knownValue(tokenCount)} tokens`,
    escapeMarkdownText(knownValue(snitch) ?? ''),
  ]
  return `Node ${formatBold(node.name)} (${escapeMarkdownText(describeNodeLocation(node))})\n\n${facts.filter(Boolean).join(' · ')}`
}

function renderRackHover({ name, datacenter, nodes }: Rack): string {
  return `Rack ${formatBold(name)} of ${formatBold(datacenter.name)}: ${formatCount(nodes.length, 'node')}, ${formatNodeNames(nodes)}`
}

export function renderDatacenterHover({ name, cluster, nodes, racks }: Datacenter): string {
  const { editableLists } = getSeedMap(cluster)
  const seeds = new Set([...editableLists.values()].flatMap(list => [...getSeedNodes(list)]))
  const localSeeds = nodes.filter(node => seeds.has(node))
  const areSeedsKnown = cluster.nodes.every(node => editableLists.has(node))
  return [
    `Datacenter ${formatBold(name)} of cluster ${formatBold(cluster.name)}: ${formatCount(nodes.length, 'node')}`,
    racks.map(rack => `- rack ${formatBold(rack.name)}: ${formatNodeNames(rack.nodes)}`).join('\n'),
    localSeeds.length > 0 ? `Seeds: ${formatNodeNames(localSeeds)}` : areSeedsKnown && 'None of its nodes is a seed',
  ]
    .filter(Boolean)
    .join('\n\n')
}

function formatNodeNames(nodes: readonly Node[]): string {
  return nodes.map(node => escapeMarkdownText(node.name)).join(', ')
}
