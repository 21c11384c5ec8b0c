/** A datacenter whose nodes ask only nodes of other datacenters. */

import { isBefore, isCertainlySince } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { rewriteLists, seedCandidates, seedsOfNodes, seedTextOf } from '../../model/cluster/seed-map.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { topologyEntry, topologyPlace } from '../../model/node/location.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessLoopback, untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'seeds/datacenter-without-seed',
  scope: 'datacenter',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'datacenter without a seed of its own',
  why: sentences(
    'While the link to the other datacenters is down, a new node of this one finds nobody to ask and cannot join.',
    'Up to Cassandra 5.0 a restarted node, too, waits for a seed or a running node:',
    'after a power loss the datacenter does not start by itself.',
  ),
  remedy: 'Add two nodes of this datacenter, from different racks, to the list of every node.',
  sources: [
    'Apache Cassandra documentation, FAQ, What are seeds?: "pick two (or more) nodes per data center as seed nodes"',
    'Cassandra: Gossiper.doShadowRound (Unable to gossip with any peers)',
  ],
  yieldsTo: [
    ...untilNamesAreRight,
    unlessLoopback,
    { rule: 'seeds/islands', sharing: 'cluster' },
    { rule: 'seeds/islands', sharing: 'node' },
  ],
  bad: `
#- cluster: 2x3
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#- dc2/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#              ^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[seeds/datacenter-without-seed]: dc2
`,
  good: '#- cluster: 2x3',
  *check(datacenter) {
    const { cluster, name, nodes } = datacenter
    if (cluster.datacenters.length < 2 || datacenter.declared?.state !== undefined) return
    if (isCertainlySince(cluster.release, '6.0') || isInOneFileOnly(datacenter)) return
    const seeds = seedsOfNodes(cluster, nodes)
    if (!seeds || seeds.size === 0) return
    const places = new Set<string>()
    for (const seed of seeds) {
      const where = knownValue(seed.location.datacenter)
      if (where === undefined || where === name) return
      places.add(where)
    }
    const first = nodes[0]!
    yield {
      at: placeOf(first.seeds) ?? first.span,
      message: sentences(
        say`All seeds of ${name} are in ${[...places]}.`,
        say`While the link there is down, no node can join ${name}.`,
        isBefore(cluster.release.line, '6.0') && say`After a power loss ${name} does not start by itself.`,
        say`Add two nodes of ${name} to every seed list.`,
      ),
      see: nodes
        .slice(1, 20)
        .flatMap(node =>
          node.yaml === first.yaml
            ? []
            : [{ at: placeOf(node.seeds) ?? node.span, message: say`the seeds of ${node}` }],
        ),
      about: [datacenter],
      concerns: [cluster, ...nodes],
      fixes: () => {
        const all = seedsOfNodes(cluster, cluster.nodes) ?? seeds
        // Not all nodes may be seeds.
        const room = Math.min(2, cluster.nodes.length - all.size - 1)
        const added = seedCandidates(datacenter, seeds)
          .slice(0, Math.max(1, room))
          .map(node => seedTextOf(node)!)
        const edits = rewriteLists(cluster.nodes, written => [
          ...written,
          ...added.filter(seed => !written.includes(seed)),
        ])
        return added.length > 0 && edits.length > 0
          ? [{ title: say`Add ${added} to every list`, safe: false, edits }]
          : []
      },
    }
  },
})

/** The topology files of other nodes place its node elsewhere: they differ, which another rule says. */
function isInOneFileOnly({ cluster, name, nodes: [node, ...others] }: Datacenter): boolean {
  const address = node && knownValue(node.addresses.effectiveBroadcast)
  if (address === undefined || others.length > 0 || node?.location.from !== 'topology') return false
  return cluster.nodes.some(({ topology }) => {
    const entry = topology && topologyEntry(topology, address)
    return entry !== undefined && entry !== 'unknown' && topologyPlace(entry).datacenter !== name
  })
}
