/** A seed does not bootstrap, so a cluster of seeds only cannot be repaired node by node. */

import { say, sentences } from '../../format/say.ts'
import { commonSeeds } from '../../model/cluster/common-seeds.ts'
import { rewriteLists, seedMap, seedNodes } from '../../model/cluster/seed-map.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'seeds/every-node-a-seed',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'cluster in which every node is a seed',
  why: sentences(
    'A node that finds its own address among its seeds copies no data when it joins,',
    'and may not replace a dead node.',
  ),
  remedy: 'Keep two seeds per datacenter, the same on all nodes.',
  sources: [
    'Cassandra: StorageService.shouldBootstrap',
    'Cassandra: StorageService (Replacing a node without bootstrapping …)',
    'Apache Cassandra documentation, FAQ, What are seeds?: "Seeds do not auto bootstrap"',
  ],
  yieldsTo: [unlessLoopback],
  bad: `
#- cluster: 1x4
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.1.13,10.20.1.14"
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[seeds/every-node-a-seed]
`,
  good: '#- cluster: 1x4',
  *check(cluster) {
    if (cluster.nodes.length < 4 || cluster.templates.length > 0) return
    // Each datacenter needs one seed: with one node each there is no choice.
    if (cluster.datacenters.length === cluster.nodes.length) return
    const map = seedMap(cluster)
    for (const node of cluster.nodes) {
      const list = map.listOf.get(node)
      if (!list || seedNodes(list).size < cluster.nodes.length) return
    }
    const first = cluster.nodes[0]!
    const list = map.listOf.get(first)!
    const counts = new Map<string, number>()
    for (const { entry } of list) counts.set(entry.value.text, (counts.get(entry.value.text) ?? 0) + 1)
    const standing = [...counts].flatMap(([name, count]) => (count > 1 ? name : []))
    yield {
      at: placeOf(first.seeds) ?? first.span,
      message: sentences(
        say`All ${cluster.nodes.length} nodes are seeds.`,
        'A seed copies no data when it joins, and may not replace a dead node: none of these nodes can be replaced.',
        standing.length === 0
          ? 'Keep two seeds per datacenter.'
          : say`${standing} [stands|stand] for several nodes: write the names of two per datacenter.`,
      ),
      about: [cluster],
      fixes: () => {
        const seeds = commonSeeds(cluster)
        const edits = seeds.length === 0 ? [] : rewriteLists(cluster.nodes, () => seeds)
        return edits.length > 0 ? [{ title: say`Keep ${seeds} as seeds`, safe: false, edits }] : []
      },
    }
  },
})
