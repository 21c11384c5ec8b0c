/**
 * Reports token allocation for a replication factor above the number of racks.
 *
 * Allocation needs either a single rack or at least as many racks as the factor.
 */

import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { findSystemKeyspace } from '../../catalog/cql-replication.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { ifDeployed, text, type Wording } from '../../format/text.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { countAllRacks } from '../../model/cluster/exact-counts.ts'
import { canStartBefore, lacksRacks, listCrowdedRacks } from '../../model/cluster/start-order.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting, getSetting, getStringSetting } from '../../model/node/setting.ts'
import { tokenAllocationRfSetting } from '../../model/node/token-allocation-rf.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'
import { supersededByLocationName, supersededByOutOfRange } from '../shared/supersessions.ts'

export default defineRule({
  id: 'tokens/allocation-refused',
  scope: 'datacenter',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: false,
  versions: listSeriesSince('4.0'),
  traits: ['counts-hosts'],
  title: 'too few racks for allocate_tokens_for_local_replication_factor',
  description: joinSentences(
    'Reports a datacenter with fewer racks than the value of allocate_tokens_for_local_replication_factor, such as 2',
    'racks for a value of 3.',
    'A datacenter with one rack is not affected.',
    'In a lab, a problem that only a future node will have is an info.',
    'With `--not-deployed`, it is an error if no order of starts works, or if the first node has allocate_tokens_for_keyspace.',
  ),
  rationale: joinSentences(
    'A new node in an existing rack will fail to join',
    'With `allocate_tokens_for_local_replication_factor: 3`, the datacenter needs exactly 1 rack, or 3 or more racks.',
  ),
  remedy: joinParagraphs(
    'Add racks to the datacenter. With `allocate_tokens_for_local_replication_factor: 3`, you need three racks.',
    joinSentences(
      'Alternatively, lower that setting to the number of racks.',
      'Do this only if no keyspace has more replicas than racks in this datacenter.',
    ),
  ),
  errorMessages: [
    'Token allocation failed: the number of racks … in datacenter … is lower than its replication factor …',
  ],
  sources: ['Cassandra: TokenAllocation (the number of racks … is lower than its replication factor)'],
  supersededBy: [...supersededByLocationName, supersededByOutOfRange],
  invalid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#                                             ^ 💡 warning[tokens/allocation-refused]: 2 racks
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
#                                             ^ 💡 error[tokens/allocation-refused]: Node db3 will fail to join
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- foretell.yaml
nodes: { db3: { state: new } }
`,
  ],
  valid: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
`,
  fixed: {
    replace: 'allocate_tokens_for_local_replication_factor: 3',
    with: 'allocate_tokens_for_local_replication_factor: 2',
  },
  check: datacenter => checkRacks(datacenter, findRejectedNodes(datacenter)),
  *checkFirstStart(cluster) {
    for (const datacenter of cluster.datacenters)
      if (hasNoStartOrder(datacenter)) yield* checkRacks(datacenter, datacenter.nodes)
    yield* checkAllocationKeyspace(cluster)
  },
})

/** `rejected` are the nodes of which at least one will not join, if that is known. */
function* checkRacks(datacenter: Datacenter, rejected: readonly Node[] | undefined): Generator<Violation> {
  const { racks, cluster, name, nodes } = datacenter
  if ((countAllRacks(datacenter) ?? 0) < 2) return

  const allocating = nodes.filter(node => lacksRacks(datacenter, node))
  const first = allocating.find(node => node.config.state === 'new') ?? allocating[0]
  if (!first) return

  const rfSetting = getNumberSetting(first, tokenAllocationRfSetting)
  const rf = knownValue(rfSetting)!

  yield {
    span: (rfSetting.kind === 'known' && rfSetting.span) || first.span,
    effect: rejected ? 'never-works' : 'breaks-later',
    appliesTo: 'multi-node',
    headline: text`${describeJoinFailure(rejected, nodes)} because datacenter ${name} has only ${racks.length} racks`,
    detail: `The setting ${tokenAllocationRfSetting} is ${rf}, which needs ${rf} racks.`,
    help: ifDeployed(
      joinSentences(
        rf - racks.length === 1 ? 'Add a rack of new nodes,' : `Add ${rf - racks.length} racks of new nodes,`,
        `or if no keyspace has RF above ${racks.length} in ${name}, lower ${tokenAllocationRfSetting} to ${racks.length}`,
      ),
      `Put the nodes of ${name} in ${rf} racks or all in one, or set ${tokenAllocationRfSetting} to ${racks.length} on each of them`,
    ),
    related: racks.slice(0, 5).flatMap(rack => {
      const rackFact = rack.nodes[0]!.location.rack
      return rackFact.kind === 'known' && rackFact.span ? [{ span: rackFact.span, message: `rack ${rack.name}` }] : []
    }),
    entities: [datacenter],
    relatedEntities: allocating.slice(0, 50).flatMap(node => [node, nodeSettingEntity(node, tokenAllocationRfSetting)]),
    fixes: () => {
      const keyspaceRfs = cluster.keyspaces.map(keyspace => getReplicationFactors(keyspace)?.get(name)?.total ?? 0)
      if (keyspaceRfs.some(replicas => replicas > racks.length)) return []

      const groups = listSpansByFile(allocating, node => findFactSpan(getNumberSetting(node, tokenAllocationRfSetting)))
      return [
        {
          title: `Set ${tokenAllocationRfSetting} to ${racks.length}`,
          safe: false,
          edits: groups.map(group => ({ span: group.span, newText: String(racks.length) })),
        },
      ]
    },
  }
}

/** Only one rack can have several nodes, and those must start before all others of the datacenter. */
function hasNoStartOrder(datacenter: Datacenter): boolean {
  const [crowded, second] = listCrowdedRacks(datacenter)
  const local = new Set(datacenter.nodes)
  return second !== undefined || crowded?.nodes.every(node => !canStartBefore(datacenter.cluster, node, local)) === true
}

/** No keyspace of the user can exist before the first node is up. Source: BootStrapper.allocateTokens. */
function* checkAllocationKeyspace(cluster: Cluster): Generator<Violation> {
  const setting = 'allocate_tokens_for_keyspace'
  const needsKeyspace = (node: Node): boolean => {
    const keyspace = knownValue(getStringSetting(node, setting))
    return (
      !!keyspace &&
      !findSystemKeyspace(keyspace, node.version.series) &&
      getSetting(node, 'initial_token').kind === 'absent'
    )
  }

  const all = new Set(cluster.nodes)
  const candidates = cluster.nodes.filter(node => canStartBefore(cluster, node, all))
  const [first] = candidates
  if (!first || !candidates.every(needsKeyspace)) return
  yield {
    span: findFactSpan(getStringSetting(first, setting)) ?? first.span,
    effect: 'never-works',
    headline: 'The first node will not start, because it allocates tokens for a keyspace that cannot exist yet',
    help: text`Remove ${setting} from the [seed|seeds] ${candidates}`,
    entities: [cluster],
    relatedEntities: candidates.slice(0, 50),
  }
}

function describeJoinFailure(rejected: readonly Node[] | undefined, nodes: readonly Node[]): Wording {
  if (!rejected) return 'A new node in an existing rack will fail to join'
  // If all nodes are new, the first ones can join, and the join order decides which ones cannot.
  if (rejected.length === nodes.length) return text`At least one of the new nodes (${rejected}) will fail to join`
  return text`[Node|Nodes] ${rejected} will fail to join`
}

/** Finds the new nodes that are rejected whatever the join order. Returns undefined if only a future node will be. */
function findRejectedNodes(datacenter: Datacenter): readonly Node[] | undefined {
  const { nodes, racks } = datacenter
  const newNodes = nodes.filter(node => node.config.state === 'new')
  if (newNodes.length === 0) return undefined
  if (newNodes.length === nodes.length) return listCrowdedRacks(datacenter).length > 1 ? newNodes : undefined
  const inExistingRacks = newNodes.filter(node =>
    racks.some(rack => rack.nodes.includes(node) && rack.nodes.some(other => other.config.state !== 'new')),
  )
  return inExistingRacks.length > 0 ? inExistingRacks : undefined
}
