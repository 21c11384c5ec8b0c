/** Files can be deleted; a node leaves the ring by decommission only. */
import { quorumOf } from '../../analysis/requests/consistency-level.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { say, sentences } from '../../format/say.ts'
import { seedsOfNodes } from '../../model/cluster/seed-map.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/nodes-removed',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'node whose files are gone',
  why: 'The ring keeps a node until it is decommissioned: the others go on counting its copies, and hold it for down once it is switched off. Several at once take more copies away than a quorum can miss.',
  remedy:
    'Run `nodetool decommission` on the node, wait for its end, then remove its files; one node at a time. A dead node is taken out with `nodetool removenode`.',
  sources: ['Cassandra: StorageService.decommission', 'Cassandra: NodeTool'],
  bad: `
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ warning[change/nodes-removed]: decommission
#- edit
#- removed: dc1/db4
`,
  good: `
#- cluster: 1x4
#- edit
#- cluster: 1x4
`,
  *check(change) {
    const { removed, before, after } = change
    const [first] = removed
    if (!first) return
    const gone = before.datacenters.filter(({ nodes }) => nodes.every(node => removed.includes(node)))
    const harmed = keyspaceWithoutQuorum(change)
    const seeds = seedsOfNodes(before, before.nodes)
    const isSeedless = seeds !== undefined && seeds.size > 0 && [...seeds].every(seed => removed.includes(seed))
    yield {
      at: first.span,
      message: sentences(
        say`The files of ${removed} are gone, and the ring keeps [it|them] until \`nodetool decommission\` has ended there.`,
        removed.length > 1 && 'Let them leave one after another.',
        harmed !== undefined &&
          say`Switched off, ${removed.length > 1 ? 'they take' : 'it takes'} more copies of ${harmed} than a quorum can miss.`,
        gone.length > 0 && say`Take ${gone} out of every keyspace first.`,
        isSeedless && say`No seed is left: name others in all lists before.`,
      ),
      about: [after],
      concerns: removed,
    }
  },
})

function keyspaceWithoutQuorum({ before, removed }: ChangedCluster): string | undefined {
  const lost = new Map<string, number>()
  for (const { location } of removed) {
    const datacenter = knownValue(location.datacenter)
    if (datacenter !== undefined) lost.set(datacenter, (lost.get(datacenter) ?? 0) + 1)
  }
  return before.keyspaces.find(keyspace =>
    [...(factorsOf(keyspace) ?? [])].some(
      ([datacenter, { total }]) => total > 0 && (lost.get(datacenter) ?? 0) > total - quorumOf(total),
    ),
  )?.name
}
