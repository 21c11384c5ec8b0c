/** Seeds that fail together are one seed. */

import { say, sentences } from '../../format/say.ts'
import { rewriteLists, seedCandidates, seedsOfNodes, seedTextOf } from '../../model/cluster/seed-map.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessLoopback, untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'seeds/seeds-share-a-rack',
  scope: 'datacenter',
  effects: ['costs'],
  certainty: 'advice',
  releases: 'all',
  title: 'seeds of a datacenter that all stand in one rack',
  why: 'When the rack fails, all seeds of the datacenter fail at once, and new nodes there find no seed nearby.',
  remedy: 'Replace one of them by a node from another rack, on all lists.',
  sources: [
    'Cassandra: Gossiper.doShadowRound (Unable to gossip with any peers)',
    'Apache Cassandra documentation, FAQ, Does single seed mean single point of failure?',
  ],
  yieldsTo: [
    ...untilNamesAreRight,
    unlessLoopback,
    { rule: 'seeds/islands', sharing: 'cluster' },
    { rule: 'seeds/islands', sharing: 'node' },
    { rule: 'seeds/lists-differ', sharing: 'node' },
  ],
  bad: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#              ^^^^^^^^^^^^^^^^^^^^^^^ info[seeds/seeds-share-a-rack]: rack r1
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r1
`,
  good: '#- cluster: 1x3',
  *check(datacenter) {
    const { cluster, name, nodes, racks, racksUnknown } = datacenter
    if (racksUnknown || racks.length < 2) return
    const seeds = [...(seedsOfNodes(cluster, nodes) ?? [])].filter(seed => nodes.includes(seed))
    if (seeds.length < 2) return
    const [rack, ...others] = new Set(seeds.map(seed => knownValue(seed.location.rack)))
    if (others.length > 0 || rack === undefined) return
    const first = nodes[0]!
    yield {
      at: first.seeds.kind === 'known' && first.seeds.span ? first.seeds.span : first.span,
      message: sentences(
        say`All seeds of ${name} are in rack ${rack} and fail with it.`,
        'Replace one by a node of another rack.',
      ),
      about: [datacenter],
      concerns: [first],
      fixes: () => {
        const removed = seedTextOf(seeds.at(-1)!)
        const added = seedCandidates(datacenter, new Set(seeds)).find(node => knownValue(node.location.rack) !== rack)
        const text = added && seedTextOf(added)
        if (removed === undefined || text === undefined) return []
        const edits = rewriteLists(cluster.nodes, list =>
          list.includes(text) ? list : list.map(seed => (seed === removed ? text : seed)),
        )
        return edits.length > 0 ? [{ title: `Replace ${removed} by ${text} in every list`, safe: false, edits }] : []
      },
    }
  },
})
