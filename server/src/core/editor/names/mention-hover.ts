/** What stands behind a name: the nodes of a datacenter or rack, the node that an address belongs to. */

import { boldName, markdownWords } from '../../format/names-as-data.ts'
import type { Datacenter, Rack } from '../../model/cluster/cluster.ts'
import { seedMap, seedNodes } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import type { Address } from '../../model/thing.ts'
import { counted, whereabouts } from '../../reports/losable-things.ts'
import { knownValue } from '../../source/fact.ts'
import type { Mention } from './mentions.ts'

/** Markdown; undefined when there is nothing to add. */
export function mentionMarkdown({ thing }: Mention): string | undefined {
  switch (thing.kind) {
    case 'address':
      return addressMarkdown(thing)
    case 'rack':
      return rackMarkdown(thing)
    case 'datacenter':
      return datacenterMarkdown(thing)
    case 'missing':
      if (thing.of !== 'datacenter' || !thing.cluster) return undefined
      return `${boldName(thing.name)} is no datacenter of ${boldName(thing.cluster.name)}, as far as its files tell`
    case 'node':
      return nodeMarkdown(thing)
    case 'keyspace':
    case 'cluster':
      return undefined
  }
}

function addressMarkdown({ cluster, text }: Address): string | undefined {
  const node = cluster.nodes.find(candidate => candidate.knownAs.includes(text))
  return node
    ? `Node ${boldName(node.name)} (${markdownWords(whereabouts(node))}) of cluster ${boldName(cluster.name)}`
    : undefined
}

/** A node that is declared, with what its declaration comes to. */
function nodeMarkdown(node: Node): string {
  const { release, clusterName, tokenCount, snitch } = node
  const facts = [
    `Cluster ${boldName(knownValue(clusterName) ?? 'not known')}`,
    release.stated ? `Cassandra ${release.line}` : undefined,
    knownValue(tokenCount) === undefined ? undefined : `${knownValue(tokenCount)} tokens`,
    markdownWords(knownValue(snitch) ?? ''),
  ]
  return `Node ${boldName(node.name)} (${markdownWords(whereabouts(node))})\n\n${facts.filter(Boolean).join(' · ')}`
}

function rackMarkdown({ name, datacenter, nodes }: Rack): string {
  return `Rack ${boldName(name)} of ${boldName(datacenter.name)}: ${counted(nodes.length, 'node')}, ${namesOf(nodes)}`
}

export function datacenterMarkdown({ name, cluster, nodes, racks }: Datacenter): string {
  const { listOf } = seedMap(cluster)
  const seeds = new Set([...listOf.values()].flatMap(list => [...seedNodes(list)]))
  const own = nodes.filter(node => seeds.has(node))
  const isKnown = cluster.nodes.every(node => listOf.has(node))
  return [
    `Datacenter ${boldName(name)} of cluster ${boldName(cluster.name)}: ${counted(nodes.length, 'node')}`,
    racks.map(rack => `- rack ${boldName(rack.name)}: ${namesOf(rack.nodes)}`).join('\n'),
    own.length > 0 ? `Seeds: ${namesOf(own)}` : isKnown && 'None of its nodes is a seed',
  ]
    .filter(Boolean)
    .join('\n\n')
}

function namesOf(nodes: readonly Node[]): string {
  return nodes.map(node => markdownWords(node.name)).join(', ')
}
