/** Reports nodes whose files are deleted. A node stays in the ring until it is decommissioned. */
import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { collectSeedNodes } from '../../model/cluster/seed-map.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { describeRackRejection, isOperatorManaged } from './operator-scaling.ts'

export default defineRule({
  id: 'change/nodes-removed',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'node removed from the files',
  description: 'Reports nodes that the files described before the edit and no longer describe.',
  rationale:
    'A node stays in the ring until it is decommissioned. If it is only shut down, the other nodes mark it down and ' +
    'still count it as a replica. Shutting down several nodes at once can leave too few replicas for a quorum.',
  remedy:
    'On one node at a time, run `nodetool decommission`, wait until it finishes, and then remove the files of the ' +
    'node. For a dead node, use `nodetool removenode`. K8ssandra and cass-operator decommission nodes themselves ' +
    'when you lower the size of a datacenter, and they reject an edit that renames or removes a rack.',
  sources: ['Cassandra: StorageService.decommission', 'Cassandra: NodeTool'],
  invalid: `
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ warning[change/nodes-removed]: decommission
#- edit
#- removed: dc1/db4
`,
  valid: `
#- cluster: 1x4
#- edit
#- cluster: 1x4
`,
  *check(change) {
    const { removed, after } = change
    const [first] = removed
    if (!first) return
    yield {
      span: first.span,
      message: describeOperatorRemoval(change) ?? describeManualRemoval(change),
      entities: [after],
      relatedEntities: removed,
    }
  },
})

/** Describes what the operator does with nodes that are removed from datacenters that remain. */
function describeOperatorRemoval(change: ChangedCluster): string | undefined {
  const { before, after, removed } = change
  const shrunk = before.datacenters.filter(({ nodes }) => nodes.some(node => removed.includes(node)))
  const allRemain = shrunk.every(datacenter => after.datacenters.some(({ name }) => name === datacenter.name))
  if (!removed.every(isOperatorManaged) || !allRemain) return undefined
  const [rejection] = shrunk.flatMap(({ name }) => describeRackRejection(change, name) ?? [])
  return (
    rejection ??
    joinSentences(
      msg`The Kubernetes operator will decommission [node|nodes] ${removed}.`,
      'Do not run `nodetool decommission` yourself.',
    )
  )
}

function describeManualRemoval(change: ChangedCluster): string {
  const { before, removed } = change
  const removedDatacenters = before.datacenters.filter(({ nodes }) => nodes.every(node => removed.includes(node)))
  const affectedKeyspace = findKeyspaceWithoutQuorum(change)
  const seeds = collectSeedNodes(before, before.nodes)
  const removesAllSeeds = seeds !== undefined && seeds.size > 0 && [...seeds].every(seed => removed.includes(seed))
  return joinSentences(
    msg`[Node|Nodes] ${removed} [is|are] no longer in the configuration files,`,
    'but will stay in the ring until decommissioned.',
    affectedKeyspace !== undefined &&
      `If you only shut ${removed.length > 1 ? 'them' : 'it'} down, ` +
        `keyspace ${code(affectedKeyspace)} may lose quorum.`,
    removesAllSeeds && 'No seed will be left, so add other nodes to every seed list first.',
    removedDatacenters.length > 0 &&
      joinSentences(
        'Before you decommission, run a full repair',
        msg`and remove [datacenter|datacenters] ${removedDatacenters} from the replication of your keyspaces.`,
      ),
    removed.length > 1
      ? 'Run `nodetool decommission` on one node at a time.'
      : msg`Run ${code('nodetool decommission')} on ${removed}.`,
  )
}

function findKeyspaceWithoutQuorum({ before, removed }: ChangedCluster): string | undefined {
  const removedCounts = new Map<string, number>()
  for (const { location } of removed) {
    const datacenter = knownValue(location.datacenter)
    if (datacenter !== undefined) removedCounts.set(datacenter, (removedCounts.get(datacenter) ?? 0) + 1)
  }
  return before.keyspaces.find(keyspace =>
    [...(getReplicationFactors(keyspace) ?? [])].some(
      ([datacenter, { total }]) => total > 0 && (removedCounts.get(datacenter) ?? 0) > total - computeQuorum(total),
    ),
  )?.name
}
