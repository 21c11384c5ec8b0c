/** Reports nodes whose files are deleted. A node stays in the ring until it is decommissioned. */
import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { collectSeedNodes } from '../../model/cluster/seed-map.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/nodes-removed',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'node whose files are gone',
  rationale:
    'The ring keeps a node until it is decommissioned: the others go on counting its copies, and hold it for down once it is switched off. Several at once take more copies away than a quorum can miss.',
  remedy:
    'Run `nodetool decommission` on the node, wait for its end, then remove its files; one node at a time. A dead node is taken out with `nodetool removenode`.',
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
    const { removed, before, after } = change
    const [first] = removed
    if (!first) return
    const removedDatacenters = before.datacenters.filter(({ nodes }) => nodes.every(node => removed.includes(node)))
    const affectedKeyspace = findKeyspaceWithoutQuorum(change)
    const seeds = collectSeedNodes(before, before.nodes)
    const removesAllSeeds = seeds !== undefined && seeds.size > 0 && [...seeds].every(seed => removed.includes(seed))
    yield {
      span: first.span,
      message: joinSentences(
        msg`The files of ${removed} are gone, and the ring keeps [it|them] until \`nodetool decommission\` has ended there.`,
        removed.length > 1 && 'Let them leave one after another.',
        affectedKeyspace !== undefined &&
          msg`Switched off, ${removed.length > 1 ? 'they take' : 'it takes'} more copies of ${affectedKeyspace} than a quorum can miss.`,
        removedDatacenters.length > 0 && msg`Take ${removedDatacenters} out of every keyspace first.`,
        removesAllSeeds && msg`No seed is left: name others in all lists before.`,
      ),
      entities: [after],
      relatedEntities: removed,
    }
  },
})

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
