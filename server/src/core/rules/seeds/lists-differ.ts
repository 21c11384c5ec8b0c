/** All nodes of a cluster should ask the same seeds. */

import { say, sentences } from '../../format/say.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { commonSeeds, isSeedForItselfOnly } from '../../model/cluster/common-seeds.ts'
import { rewriteLists, seedMap, seedNodes, seedSpelling } from '../../model/cluster/seed-map.ts'
import { groupByValue, placeOf, type ValueGroup } from '../../model/node/agreement.ts'
import type { Node } from '../../model/node/node.ts'
import { settingOf } from '../../model/thing.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { type Fix, type Report, rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'seeds/lists-differ',
  scope: 'cluster',
  effects: ['informs', 'breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'nodes of one cluster with different seed lists',
  why: sentences(
    'A new node learns of the cluster from its seeds, and every node gossips with its seeds more often than with others.',
    'With one list everywhere both work the same on all nodes. Nodes that have joined remember the others.',
    'A node that stands in its own list copies no data when it joins.',
  ),
  remedy: 'Use one list everywhere: two nodes of each datacenter, in different racks.',
  sources: [
    'Apache Cassandra documentation, FAQ, What are seeds?: "sync the seed list to all your nodes"',
    'Apache Cassandra documentation, FAQ, What are seeds?: "Seeds do not auto bootstrap"',
    'Cassandra: StorageService.shouldBootstrap',
  ],
  yieldsTo: [
    unlessLoopback,
    { rule: 'seeds/port-mismatch', sharing: 'node' },
    { rule: 'seeds/empty-entry', sharing: 'node' },
    { rule: 'seeds/seed-is-no-node', sharing: 'node' },
    { rule: 'seeds/not-the-broadcast-address', sharing: 'node' },
    { rule: 'seeds/islands', sharing: 'cluster' },
    { rule: 'seeds/islands', sharing: 'node' },
    { rule: 'identity/cluster-name-differs', sharing: 'node' },
    { rule: 'identity/partitioner-differs', sharing: 'node' },
    { rule: 'identity/duplicate-address', sharing: 'node' },
  ],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11"
#              ^^^^^^^^^^^^ 💡 info[seeds/lists-differ]: 10.20.1.12 is missing
`,
  alsoBad: [
    `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.1.13"
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[seeds/lists-differ]: lists itself
`,
  ],
  good: '#- cluster: 1x3',
  *check(cluster) {
    const settled = cluster.nodes.filter(node => node.declared.state !== 'joining' && node.declared.state !== 'new')
    const alone = settled.filter(node => isSeedForItselfOnly(cluster, node))
    if (alone.length > 0 && settled.length > 1) yield ownSeeds(cluster, alone)
    const [most, ...others] = groupByValue(settled, node => spelling(cluster, node))
    for (const other of others) yield otherList(cluster, other, most!)
  },
})

/** A list in one spelling; what a node adds for itself alone is another matter. */
function spelling(cluster: Cluster, node: Node): Fact<string> {
  const list = seedMap(cluster).listOf.get(node)
  if (node.seeds.kind !== 'known') return node.seeds
  if (!list) return unknown('a program keeps the list')
  const alone = isSeedForItselfOnly(cluster, node)
  const kept = list.filter(({ entry, target }) => entry.value.text !== '' && !(alone && target === node))
  return known([...new Set(kept.map(({ entry }) => seedSpelling(entry)))].sort().join(','), node.seeds.span)
}

function ownSeeds(cluster: Cluster, nodes: readonly Node[]): Report {
  const [first, ...rest] = nodes
  return {
    at: placeOf(first!.seeds) ?? first!.span,
    effect: 'breaks-later',
    certainty: 'proven',
    message: sentences(
      say`${nodes} [lists itself|list themselves] as a seed, and no other list does.`,
      'A node that is its own seed copies no data when it joins: it answers reads with nothing until it is repaired.',
      'Use one seed list on all nodes.',
    ),
    see: rest.slice(0, 20).map(node => ({ at: placeOf(node.seeds) ?? node.span, message: say`${node} lists itself` })),
    about: [cluster],
    concerns: nodes.flatMap(node => [node, settingOf(node, 'seed_provider')]),
    fixes: () => {
      const seeds = commonSeeds(cluster)
      const edits = seeds.length === 0 ? [] : rewriteLists(cluster.nodes, () => seeds)
      return edits.length > 0 ? [{ title: say`Use ${seeds} as seeds on all nodes`, safe: false, edits }] : []
    },
  }
}

function otherList(cluster: Cluster, other: ValueGroup<string>, most: ValueGroup<string>): Report {
  const [odd, pattern] = [other.nodes[0]!, most.nodes[0]!]
  const [own, usual] = [other.value.split(','), most.value.split(',')]
  const added = own.filter(seed => !usual.includes(seed))
  const missing = usual.filter(seed => !own.includes(seed))
  const nodes = other.nodes.map(({ node }) => node)
  return {
    at: odd.span ?? odd.node.span,
    message: sentences(
      say`${nodes} [has|have] another seed list than ${pattern.node}.`,
      missing.length > 0 && say`${missing} [is|are] missing.`,
      added.length > 0 && say`${added} [is|are] added.`,
      'Use one list on all nodes.',
    ),
    see: pattern.span ? [{ at: pattern.span, message: say`the list of ${pattern.node}` }] : [],
    about: [settingOf(odd.node, 'seed_provider')],
    concerns: [cluster, ...nodes],
    fixes: () => agreeing(cluster, nodes, pattern.node),
  }
}

/** The usual list for the odd nodes, if it is a good one; else a better one for all. */
function agreeing(cluster: Cluster, odd: readonly Node[], pattern: Node): readonly Fix[] {
  const seeds = seedMap(cluster).listOf.get(pattern) ?? []
  const usual = seedNodes(seeds)
  const texts = knownValue(pattern.seeds)?.map(({ value }) => value.text) ?? []
  const isGood =
    usual.size > 1 &&
    seeds.every(({ target }) => target !== 'stranger') &&
    cluster.datacenters.every(({ nodes }) => nodes.some(node => usual.has(node)))
  const wanted = isGood ? texts.filter(text => text !== '') : commonSeeds(cluster)
  const edits = wanted.length === 0 ? [] : rewriteLists(isGood ? odd : cluster.nodes, () => wanted)
  if (edits.length === 0) return []
  return [{ title: isGood ? say`Use the list of ${pattern}` : 'Use one list on all nodes', safe: false, edits }]
}
