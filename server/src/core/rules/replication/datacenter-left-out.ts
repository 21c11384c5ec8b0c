import { type AbandonedData, findAbandonedData } from '../../changes/abandoned-data.ts'
import { mentionPlan } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { formatRebuild, formatRepair } from '../../format/nodetool-phrases.ts'
import { ifDeployed, joinTextParagraphs, joinTexts, offerPlans, text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { countAllNodes } from '../../model/cluster/exact-counts.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { isReplicationStatementAccepted } from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { mayStoreIn } from '../../model/keyspace/residency.ts'
import { createSpan } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'
import { linkFactorPlan } from '../shared/factor-plan.ts'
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
  effects: ['informs', 'breaks-later'],
  certainty: 'advice',
  title: 'keyspace without replicas in a datacenter',
  description: joinParagraphs(
    'Reports a user keyspace with NetworkTopologyStrategy that has no replicas in one of the datacenters.',
    joinSentences(
      'Only datacenters that serve clients are checked.',
      'A datacenter is skipped if it has `role: analytics`, `role: search`,',
      '`state: new` or `state: joining` in foretell.yaml, or if an assertion keeps the keyspace out of it.',
    ),
    joinSentences(
      'An ALTER KEYSPACE that replaces every datacenter of a keyspace gets a warning, if one of them still has nodes.',
      'It copies no data, so the new replicas are empty. Saved output that shows the new map ends the warning.',
    ),
  ),
  rationale: joinSentences(
    'LOCAL_QUORUM and LOCAL_ONE requests always fail in a datacenter without replicas.',
    'Its clients have to read and write across the WAN.',
  ),
  remedy: joinTextParagraphs(
    joinTexts(
      text`If the datacenter serves clients, give it replicas with ${mentionPlan('change-factor', '--keyspace KEYSPACE --dc DATACENTER --to RF')}.`,
      'Reads can miss existing data until step 2 has finished.',
    ),
    numberedList(
      'Add the datacenter to the replication map.',
      joinSentences(
        `Run ${formatRebuild('each of its nodes')},`,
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
  supersededBy: [...supersededByLocationName, { rule: 'change/keyspace-moved', sharing: 'keyspace' }],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[replication/datacenter-left-out]: dc2
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- 001_create.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- 002_add_dc2.cql
ALTER KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc2': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[replication/datacenter-left-out]: behind in dc1
`,
  ],
  valid: { replace: "'dc1': 3", with: "'dc1': 3, 'dc2': 3" },
  *check(keyspace) {
    const abandoned = findAbandonedData(keyspace)
    if (abandoned) return yield reportAbandonedData(keyspace, abandoned)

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

/** This is no fault, because a migration that has been applied cannot be edited. */
function reportAbandonedData(keyspace: Keyspace, { span, factors }: AbandonedData): Violation {
  const { name } = keyspace
  const names = [...factors.keys()]
  const rebuild = formatRebuild('each node of the new datacenters', [{ keyspace: name, source: names[0] }])
  const repair = formatRepair({ keyspace: name })

  const advice = joinSentences(
    msg`If it has not been applied, keep ${names} in the map. Before you apply it, run ${repair}.`,
    msg`Afterward, run ${rebuild}, and read only in ${names}, at LOCAL_QUORUM, until that has finished.`,
    msg`If it has been applied, run no cleanup in ${names}, give [it|them] [its|their] replicas back, and then run that repair.`,
  )
  return {
    span,
    effect: 'breaks-later',
    headline: msg`This ALTER leaves the data of keyspace ${name} behind in ${names}`,
    detail: joinSentences(
      'The new map replaces the old one, and Cassandra copies no data, so reads find none of the existing rows.',
      'If you have moved the data in another way, add the output of `nodetool describecluster`.',
    ),
    help: ifDeployed(
      text`${advice} ${offerPlans({ links: [linkFactorPlan(name, [...factors])], delays: [] })}`,
      msg`Keep ${names} in the map, or give the keyspace its final map where it is created`,
    ),
    entities: [keyspace],
  }
}
