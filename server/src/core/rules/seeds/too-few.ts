/** One seed is a single point of failure for every start. */

import { say, sentences } from '../../format/say.ts'
import { rewriteLists, seedCandidates, seedsOfNodes, seedTextOf } from '../../model/cluster/seed-map.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { rule } from '../rule.ts'
import { unlessLoopback, untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'seeds/too-few',
  scope: 'datacenter',
  effects: ['breaks-later', 'costs'],
  certainty: 'advice',
  releases: 'all',
  title: 'datacenter with a single seed',
  why: sentences(
    'A new node, or one whose data is gone, needs a live seed to join. While the only one is down,',
    'no node can join.',
  ),
  remedy: 'List a second node of the datacenter, from another rack, on all nodes.',
  sources: [
    'Cassandra: Gossiper.doShadowRound (Unable to gossip with any peers)',
    'Apache Cassandra documentation, FAQ, Does single seed mean single point of failure?',
    'Apache Cassandra documentation, FAQ, What are seeds?: "pick two (or more) nodes per data center as seed nodes"',
  ],
  yieldsTo: [
    ...untilNamesAreRight,
    unlessLoopback,
    { rule: 'seeds/islands', sharing: 'cluster' },
    { rule: 'seeds/islands', sharing: 'node' },
    { rule: 'seeds/lists-differ', sharing: 'node' },
    { rule: 'seeds/datacenter-without-seed', sharing: 'datacenter' },
  ],
  bad: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11"
#              ^^^^^^^^^^^^ 💡 warning[seeds/too-few]: db1
`,
  alsoBad: [
    `
#- cluster: 2x4
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.2.11,10.20.2.12"
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[seeds/too-few]: only seed of dc1
#- dc1/db2/cassandra-rackdc.properties
dc=dc2
rack=r2
`,
  ],
  good: '#- cluster: 1x3',
  *check(datacenter) {
    const { cluster, name, nodes } = datacenter
    const seeds = seedsOfNodes(cluster, nodes)
    if (!seeds) return
    const own = [...seeds].filter(seed => nodes.includes(seed))
    const seed = own[0]
    if (!seed || own.length > 1) return
    const isOnlyOne = cluster.nodes.length >= 3 && seedsOfNodes(cluster, cluster.nodes)?.size === 1
    if (!isOnlyOne && nodes.length < 3) return
    const first = nodes[0]!
    yield {
      at: placeOf(first.seeds) ?? first.span,
      effect: isOnlyOne ? 'breaks-later' : 'costs',
      message: isOnlyOne
        ? say`${seed} is the only seed: while it is down, no node can join the cluster. Add a second one to every list.`
        : say`${seed} is the only seed of ${name}: while it is down, new nodes there depend on other datacenters.`,
      about: [datacenter],
      concerns: [first],
      fixes: () => {
        const added = seedCandidates(datacenter, seeds).map(node => seedTextOf(node)!)[0]
        if (added === undefined) return []
        const edits = rewriteLists(cluster.nodes, list => (list.includes(added) ? list : [...list, added]))
        return [{ title: say`Add ${added} to every list`, safe: false, edits }]
      },
    }
  },
})
