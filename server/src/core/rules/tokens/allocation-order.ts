/** New nodes for which token allocation needs more racks than are in the ring when they join in an unlucky order. */

import { linesSince } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import type { Datacenter, Rack } from '../../model/cluster/cluster.ts'
import { isComplete } from '../../model/cluster/cluster.ts'
import { seedsOfNodes } from '../../model/cluster/seed-map.ts'
import { allocationFactorKey, allocationFactorOf } from '../../model/node/allocation-factor.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { unlessOutOfRange, untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'tokens/allocation-order',
  scope: 'datacenter',
  effects: ['informs'],
  certainty: 'proven',
  releases: linesSince('4.0'),
  title: 'new nodes that must join in an order of their racks',
  why: sentences(
    'With allocate_tokens_for_local_replication_factor: 3 a node cannot join while two racks are in the ring',
    'and its own is one of them. The first node of a rack can always join.',
  ),
  remedy: 'Start one node of each new rack first, one after another, then the others.',
  sources: [
    "Cassandra: TokenAllocation.createStrategy (if topology hasn't been setup yet for this dc+rack then treat it as a separate unit)",
    'Measured on 4.0.19, 4.1.10 and 5.0.9: with two racks and factor 3 the next node is refused until a third is there',
  ],
  yieldsTo: [...untilNamesAreRight, unlessOutOfRange],
  bad: `
#- cluster: 1x6
#- dc1/*/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#                                             ^ info[tokens/allocation-order]: db1, db2 and db3 first
#- dc1/db4/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db5/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc1/db6/cassandra-rackdc.properties
dc=dc1
rack=r3
#- foretell.yaml
datacenters: { dc1: { state: new } }
`,
  good: `
#- cluster: 1x6
#- dc1/db4/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#- dc1/db5/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#- dc1/db6/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#- dc1/db4/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db5/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc1/db6/cassandra-rackdc.properties
dc=dc1
rack=r3
#- foretell.yaml
nodes: { db4: { state: new }, db5: { state: new }, db6: { state: new } }
`,
  *check(datacenter) {
    if (datacenter.racksUnknown || !isComplete(datacenter.cluster)) return
    const late = datacenter.nodes.filter(node => mayBeRefused(datacenter, node))
    const [first] = late
    if (!first) return
    const factor = allocationFactorOf(first)!
    const written = numberSetting(first, allocationFactorKey)
    const between = factor === 3 ? '2 racks' : `2 to ${factor - 1} racks`
    yield {
      at: (written.kind === 'known' && written.span) || first.span,
      message: sentences(
        say`While ${between} of ${datacenter.name} are in the ring, Cassandra refuses another node in them:`,
        say`token allocation for ${factor} copies needs ${factor} racks.`,
        `Start ${list(
          firstOfNewRacks(datacenter).map(node => node.name),
          mostNamed,
        )} first, one after another, then the others.`,
      ),
      about: [datacenter],
      concerns: late.slice(0, 50).flatMap(node => [node, settingOf(node, allocationFactorKey)]),
    }
  },
})

/** All of them are to be started; a datacenter has seldom more racks. */
const mostNamed = 12

/** Not in the ring yet, as foretell.yaml says. */
function isNew({ declared }: Datacenter, node: Node): boolean {
  return node.declared.state === 'new' || (declared?.state !== undefined && node.declared.state === undefined)
}

const isInRing = (datacenter: Datacenter, rack: Rack) => rack.nodes.some(node => !isNew(datacenter, node))

/**
 * Whether some order of joining leads to a ring that has the node's rack and others, but fewer than it needs. Where
 * there will never be enough, tokens/allocation-refused speaks.
 */
function mayBeRefused(datacenter: Datacenter, node: Node): boolean {
  const factor = allocationFactorOf(node)
  const rack = datacenter.racks.find(({ nodes }) => nodes.includes(node))
  if (factor === undefined || !rack || datacenter.racks.length < factor || !isNew(datacenter, node)) return false
  const inRing = datacenter.racks.filter(each => isInRing(datacenter, each))
  const isThere = inRing.includes(rack)
  // Into a new rack another node has to go first.
  if (!isThere && rack.nodes.length < 2) return false
  return Math.max(2, inRing.length + (isThere ? 0 : 1)) < factor
}

/** One node of each rack that is not in the ring, seeds first: without a seed no ring begins. */
function firstOfNewRacks(datacenter: Datacenter): readonly Node[] {
  const seeds = seedsOfNodes(datacenter.cluster, datacenter.nodes)
  const firsts = datacenter.racks
    .filter(rack => !isInRing(datacenter, rack))
    .map(({ nodes }) => nodes.find(node => seeds?.has(node)) ?? nodes[0]!)
  return [...firsts.filter(node => seeds?.has(node)), ...firsts.filter(node => !seeds?.has(node))]
}
