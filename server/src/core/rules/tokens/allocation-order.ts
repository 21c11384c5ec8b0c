import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, type Text, text } from '../../format/text.ts'
import type { Datacenter, Rack } from '../../model/cluster/cluster.ts'
import { countAllRacks } from '../../model/cluster/exact-counts.ts'
import { mayNotHaveStarted } from '../../model/cluster/marked-new.ts'
import { collectSeedNodes } from '../../model/cluster/seed-map.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { findTokenAllocationRf, tokenAllocationRfSetting } from '../../model/node/token-allocation-rf.ts'
import { defineRule } from '../rule.ts'
import { supersededByLocationName, supersededByOutOfRange } from '../shared/supersessions.ts'

export default defineRule({
  id: 'tokens/allocation-order',
  scope: 'datacenter',
  effects: ['informs'],
  certainty: 'proven',
  versions: listSeriesSince('4.0'),
  traits: ['counts-hosts'],
  title: 'new nodes that must join in a certain order',
  description: joinParagraphs(
    joinSentences(
      'Reports new nodes that can fail to join if they start in the wrong order.',
      'A node is new if it or its datacenter has `state: new` in foretell.yaml.',
    ),
    joinSentences(
      'For example, a new datacenter has replication factor 3 and three racks.',
      'The safe order is one node in each rack, and then the remaining nodes.',
    ),
  ),
  rationale: joinSentences(
    'With `allocate_tokens_for_local_replication_factor: 3`, the ring needs exactly 1 rack, or 3 or more racks.',
    'If only racks r1 and r2 have nodes, a new node in r1 or r2 fails to join.',
    'Add a node in a third rack first.',
  ),
  remedy: 'First start one node in each new rack, one at a time. Then start the other nodes.',
  errorMessages: [
    'Token allocation failed: the number of racks … in datacenter … is lower than its replication factor …',
  ],
  sources: [
    "Cassandra: TokenAllocation.createStrategy (if topology hasn't been setup yet for this dc+rack then treat it as a separate unit)",
    'Measured on 4.0.19, 4.1.10 and 5.0.9: with two racks and RF 3, the next node is rejected until a third rack joins',
  ],
  supersededBy: [...supersededByLocationName, supersededByOutOfRange],
  invalid: `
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
  valid: `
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
    if (countAllRacks(datacenter) === undefined) return
    const nodesAtRisk = datacenter.nodes.filter(node => mayBeRejected(datacenter, node))
    const [first] = nodesAtRisk
    if (!first) return
    const rf = findTokenAllocationRf(first)!
    const rfSetting = getNumberSetting(first, tokenAllocationRfSetting)
    const firstNodes = pickFirstNodesOfNewRacks(datacenter)
    yield {
      span: (rfSetting.kind === 'known' && rfSetting.span) || first.span,
      headline: `New nodes of datacenter ${datacenter.name} can fail to join if they start in the wrong order`,
      detail: `Token allocation for RF ${rf} needs ${rf} racks in the ring, so one node from each new rack must join first.`,
      help: text`Start ${listNodes(firstNodes)} first, one at a time, and then the other nodes`,
      entities: [datacenter],
      relatedEntities: nodesAtRisk
        .slice(0, 50)
        .flatMap(node => [node, nodeSettingEntity(node, tokenAllocationRfSetting)]),
    }
  },
})

/** The message should name every node to start first, and a datacenter rarely has more racks than this. */
const maxListedNodes = 12

/** Lists more nodes than `text` does, which shortens a list after three names. */
function listNodes(nodes: readonly Node[]): Text {
  const leading = nodes.slice(0, Math.max(0, Math.min(nodes.length, maxListedNodes) - 3))
  return joinTexts(...leading.map(node => text`${node},`), text`${nodes.slice(leading.length)}`)
}

const isInRing = (datacenter: Datacenter, rack: Rack) => rack.nodes.some(node => !mayNotHaveStarted(datacenter, node))

/**
 * Checks whether some join order leads to a ring with the node's rack and at least one other, but fewer racks than
 * token allocation needs. If there will never be enough racks, tokens/allocation-refused reports that instead.
 */
function mayBeRejected(datacenter: Datacenter, node: Node): boolean {
  const rf = findTokenAllocationRf(node)
  const rack = datacenter.racks.find(({ nodes }) => nodes.includes(node))
  if (rf === undefined || !rack || datacenter.racks.length < rf || !mayNotHaveStarted(datacenter, node)) return false
  const racksInRing = datacenter.racks.filter(candidate => isInRing(datacenter, candidate))
  const isRackInRing = racksInRing.includes(rack)
  // A node can be rejected in a new rack only if another node joins that rack first.
  if (!isRackInRing && rack.nodes.length < 2) return false
  return Math.max(2, racksInRing.length + (isRackInRing ? 0 : 1)) < rf
}

/**
 * Picks one node from each rack that is not in the ring yet. Seeds come first, because a ring cannot form without one.
 */
function pickFirstNodesOfNewRacks(datacenter: Datacenter): readonly Node[] {
  const seeds = collectSeedNodes(datacenter.cluster, datacenter.nodes)
  const picks = datacenter.racks
    .filter(rack => !isInRing(datacenter, rack))
    .map(({ nodes }) => nodes.find(node => seeds?.has(node)) ?? nodes[0]!)
  return [...picks.filter(node => seeds?.has(node)), ...picks.filter(node => !seeds?.has(node))]
}
