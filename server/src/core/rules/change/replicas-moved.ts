/** Copies that a cluster counts on before they hold anything: nothing streams by itself. */
import { quorumOf } from '../../analysis/requests/consistency-level.ts'
import { changedFactors } from '../../changes/changed-factors.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { movedData } from '../../changes/moved-data.ts'
import type { Pair } from '../../changes/pair-up.ts'
import { savedStateConflicts } from '../../changes/saved-state.ts'
import { say, sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { datacenterNamed } from '../../model/thing.ts'
import { type Report, rule } from '../rule.ts'
import { restored } from './change-words.ts'

export default rule({
  id: 'change/replicas-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'copies that hold nothing until a repair',
  why: 'Another factor, strategy or rack changes at once which nodes are asked, and copies no data. Until a full repair the new replicas answer as if rows had never been written; where they are as many as a quorum, even a quorum finds nothing.',
  remedy:
    'Raise a factor by one, run `nodetool repair --full` for the keyspace on every node of the datacenter, then raise it again.',
  sources: [
    'Cassandra: AlterKeyspaceStatement',
    'Apache Cassandra documentation: altering a keyspace (run a full repair after increasing the replication factor)',
  ],
  bad: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 2};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[change/replicas-moved]: 2 → 3
`,
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': '3'};
`,
  *check(change) {
    for (const pair of change.keyspaces.pairs) {
      const message = messageOf(pair, change)
      if (message === undefined) continue
      yield {
        at: pair.after.replication.span,
        message,
        about: [pair.after],
        fixes: () => restored(pair.after.replication.span, pair.before.replication.span),
      }
    }
    yield* movedRacks(change)
  },
})

function messageOf(pair: Pair<Keyspace>, change: ChangedCluster): string | undefined {
  const { name } = pair.after
  const kinds = [pair.before, pair.after].map(({ replication }) => replication.kind)
  const moved = movedData(change).find(({ keyspace }) => keyspace === name)
  if (!moved || moved.copies === 0) return undefined
  const repair = `\`nodetool repair --full ${name}\``
  if (kinds[0] !== kinds[1])
    return sentences(
      `${name} is placed by another strategy, so that ranges belong to nodes which hold nothing of them.`,
      `Reads may miss data until ${repair} has run on every node.`,
    )
  const raised = changedFactors(pair)?.filter(({ before, after }) => before > 0 && after > before) ?? []
  if (raised.length === 0) return undefined
  const factors = list(raised.map(({ datacenter, before, after }) => `${datacenter}: ${before} → ${after}`))
  const isQuorumEmpty = raised.some(({ before, after }) => after - before >= quorumOf(after))
  return sentences(
    say`${name} counts on more copies (${factors}), and the new ones are empty`,
    say`until ${repair} has run on each node of ${raised.map(({ datacenter }) => datacenter)}.`,
    isQuorumEmpty
      ? 'Until then even a quorum may find nothing: raise the factor by one at a time.'
      : 'Until then reads at ONE may miss data.',
  )
}

/** Nodes that start in another rack all the same. */
function* movedRacks(change: ChangedCluster): Iterable<Report> {
  const moved = movedData(change).flatMap(({ keyspace, copies }) => (copies === 0 ? [] : [keyspace]))
  if (moved.length === 0) return
  for (const pair of change.nodes)
    for (const { fact, answer, written, at } of savedStateConflicts(pair)) {
      if (answer !== 'accepted' || fact !== 'rack') continue
      const datacenter = pair.after.location.datacenter
      yield {
        at: at ?? pair.after.span,
        message: sentences(
          say`${pair.after} starts in rack ${written}, and ranges of ${moved} belong to other nodes from then on.`,
          'Nothing streams: reads may miss data until `nodetool repair --full` has run on each node of the datacenter;',
          'then run `nodetool cleanup`.',
        ),
        about: [pair.after],
        concerns: datacenter.kind === 'known' ? [datacenterNamed(change.after, datacenter.value)] : [],
      }
    }
}
