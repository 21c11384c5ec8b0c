import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { formatRebuild, formatRepair } from '../../format/nodetool-phrases.ts'
import { formatList } from '../../format/text-format.ts'
import { countAllNodes } from '../../model/cluster/exact-counts.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { isReplicationStatementAccepted } from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { mayStoreIn } from '../../model/keyspace/residency.ts'
import { createSpan } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import {
  adviseOnFirstReplicas,
  adviseOnUnknownDatacenters,
  chooseFirstFactors,
  listUnknownDatacenters,
} from '../shared/replica-advice.ts'
import { findReplicationMap, listClientFacingDatacenters, listKeyspacesKeptOut } from '../shared/replication-maps.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'
import { formatDatacenters } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'replication/datacenter-left-out',
  scope: 'keyspace',
  effects: ['informs'],
  certainty: 'advice',
  title: 'keyspace without replicas in a datacenter',
  description: joinParagraphs(
    'Reports a user keyspace with NetworkTopologyStrategy that has no replicas in one of the datacenters.',
    joinSentences(
      'Only datacenters that serve clients are checked.',
      'A datacenter is skipped if it has `role: analytics`, `role: search`,',
      '`state: new` or `state: joining` in foretell.yaml, or if an assertion keeps the keyspace out of it.',
    ),
  ),
  rationale: joinSentences(
    'LOCAL_QUORUM and LOCAL_ONE requests always fail in a datacenter without replicas.',
    'Its clients have to read and write across the WAN.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'If the datacenter serves clients, give it replicas with `foretell plan change-factor --keyspace KEYSPACE --dc DATACENTER --to RF`.',
      'Reads can miss existing data until step 2 has finished.',
    ),
    numberedList(
      'Add the datacenter to the replication map.',
      joinSentences(
        `Run ${formatRebuild('each of its nodes', [{ keyspace: 'KEYSPACE' }])},`,
        'where SOURCE_DATACENTER is a datacenter that has the data.',
        'Without SOURCE_DATACENTER, a node may stream from empty replicas.',
        'Without `-ks`, Cassandra 5.0 aborts the rebuild on a node that has bootstrapped or been rebuilt before.',
      ),
    ),
    joinSentences(
      `If the keyspace has had replicas on these nodes before, instead run ${formatRepair({ keyspace: 'KEYSPACE', on: 'each of them' })}.`,
      'A rebuild skips or rejects the ranges that a node has already streamed.',
    ),
    'If the datacenter serves no clients, set its `role` to `analytics` or `search` in foretell.yaml instead.',
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['Apache Cassandra documentation: Adding a datacenter to a cluster', 'Cassandra: ConsistencyLevel.blockFor'],
  supersededBy: supersededByLocationName,
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[replication/datacenter-left-out]: dc2
`,
  valid: { replace: "'dc1': 3", with: "'dc1': 3, 'dc2': 3" },
  *check(keyspace) {
    const factors = getReplicationFactors(keyspace)
    const { cluster, replication, name } = keyspace
    if (
      !factors ||
      !cluster ||
      keyspace.isSystem ||
      replication.kind !== 'network-topology' ||
      !isReplicationStatementAccepted(keyspace)
    )
      return

    const operational = listClientFacingDatacenters(cluster)
    // K8ssandra alters the keyspaces that its annotation lists when it adds a datacenter.
    const missing = operational
      .filter(datacenter => (factors.get(datacenter.name)?.total ?? 0) === 0 && mayStoreIn(keyspace, datacenter.name))
      .filter(({ nodes }) => !nodes[0]?.deployed?.operator?.requestedReplication?.value.has(name))
      // A datacenter that holds some keyspaces and leaves out several others does so on purpose, as for analytics.
      .filter(datacenter => listKeyspacesKeptOut(datacenter).length < 2)
    const replicated = operational.filter(datacenter => (factors.get(datacenter.name)?.total ?? 0) > 0)
    if (missing.length === 0 || replicated.length === 0) return

    const names = missing.map(datacenter => datacenter.name as string)
    const misnamed = listUnknownDatacenters(cluster, factors)
    yield {
      span: replication.span,
      headline: `Keyspace ${name} has no replicas in ${formatDatacenters(names, 6)}, so local requests will always fail there`,
      detail: 'This affects LOCAL_QUORUM and LOCAL_ONE.',
      help:
        misnamed.length > 0
          ? adviseOnUnknownDatacenters(misnamed)
          : adviseOnFirstReplicas(keyspace, names, 'If clients use the keyspace there, '),
      entities: [keyspace],
      relatedEntities: names.map(name => datacenterEntity(cluster, name)),
      fixes: () => {
        const lastEntry = findReplicationMap(keyspace)?.entries.at(-1)
        // There is no fix if the omission may be a choice, or if the map already lists the datacenter with RF 0.
        if (
          !lastEntry ||
          missing.some(datacenter => listKeyspacesKeptOut(datacenter).length > 0) ||
          missing.some(datacenter =>
            findReplicationMap(keyspace)!.entries.some(({ key }) => key.text === datacenter.name),
          )
        )
          return []

        // The fix has the factors of the help, and none if that starts with nodes.
        const added = [...chooseFirstFactors(keyspace, names)]
        if (added.some(([datacenter, rf]) => (countAllNodes(cluster, datacenter) ?? rf) < rf)) return []

        const newText = added.map(([datacenter, rf]) => `, '${datacenter}': ${rf}`).join('')
        const span = createSpan(lastEntry.span.file, lastEntry.span.end, lastEntry.span.end)
        return [
          { title: `Add ${formatList(names, 6)} to the replication map`, safe: false, edits: [{ span, newText }] },
        ]
      },
    }
  },
})
