/**
 * Reports a change of replication factor, strategy or rack that creates empty replicas. Cassandra uses the new replicas
 * immediately, but does not stream data to them.
 */

import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { listAnyFactorChanges, listResizedDatacenters } from '../../changes/changed-factors.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { isChangedCluster } from '../../changes/comparison.ts'
import { describeDataRisks, describeEmptyRoleReplicas, holdsRoles } from '../../changes/data-risks.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { computeMovedData } from '../../changes/moved-data.ts'
import { listReplicationRisks } from '../../changes/replication-risks.ts'
import type { ReplicationSafety } from '../../changes/safe-replication.ts'
import { listSafetyConditions } from '../../changes/safety-conditions.ts'
import { findSavedStateConflicts } from '../../changes/saved-state.ts'
import { sumBy } from '../../collections/lists.ts'
import { mentionPlan } from '../../format/commands.ts'
import { bulletList, code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { formatCleanup, formatRepair } from '../../format/nodetool-phrases.ts'
import { bulletTexts, joinTextParagraphs, namePlanLink, text, type Wording } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { authKeyspaceName, findLoginWorkload } from '../../model/keyspace/logins.ts'
import { defineEditRule, type Violation, type ViolationText } from '../rule.ts'
import { linkFactorPlan, linkSimplePlan, linkStrategyPlan } from '../shared/factor-plan.ts'
import { toAdvised } from '../shared/replication-advice.ts'
import { createRevertFixes, referToPlan } from './change-advice.ts'
import { assessEdit } from './edit-safety.ts'

const inDatacenter = { on: 'every node of the datacenter' }

export default defineEditRule({
  id: 'change/replicas-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'new replicas that are empty until a repair',
  description: joinParagraphs(
    'Reports an edit that makes nodes responsible for data that they do not have yet. This happens in three cases:',
    bulletList(
      'The replication factor is raised.',
      'The replication strategy changes, as it does in the first `ALTER KEYSPACE system_auth`.',
      'A node changes its rack, and the rack check at startup is disabled.',
    ),
  ),
  rationale:
    'Reads may miss existing rows until you run a full repair. The new replicas answer reads immediately, but ' +
    'Cassandra streams no data to them. If the new replicas alone can form a quorum, even quorum reads may miss ' +
    'data. If the keyspace is `system_auth`, logins and requests can fail.',
  remedy: joinTextParagraphs(
    'The fix depends on the change:',
    bulletTexts(
      `Higher replication factor: raise it by 1 at a time. After each step, run ${formatRepair({ keyspace: 'KEYSPACE' })}.`,
      text`New replication strategy: follow ${mentionPlan('change-strategy')}.`,
      `New rack name: run ${formatRepair(inDatacenter)}. Only then run ${formatCleanup(inDatacenter)}.`,
    ),
  ),
  errorMessages: ['When increasing replication factor you need to run a full (-full) repair to distribute the data'],
  sources: [
    'Cassandra: AlterKeyspaceStatement',
    'Apache Cassandra documentation: altering a keyspace (run a full repair after increasing the replication factor)',
  ],
  invalid: `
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
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': '3'};
`,
  fixed: { replace: "'dc1': 3", with: "'dc1': 2" },
  *check(change) {
    if (!isChangedCluster(change)) return yield* checkKeyspaces(change.keyspaces.pairs)
    const moved = computeMovedData(change).flatMap(({ keyspace, copies }) => (copies === 0 ? [] : keyspace))
    yield* checkKeyspaces(change.keyspaces.pairs.filter(({ after }) => moved.includes(after.name)))
    yield* checkFirstAuthReplication(change)
    yield* checkRackChanges(change)
  },
})

function* checkKeyspaces(pairs: readonly BeforeAfter<Keyspace>[]): Iterable<Violation> {
  for (const pair of pairs) {
    const problem = describeReplicationChange(pair)
    if (problem === undefined) continue
    yield {
      span: pair.after.replication.span,
      ...(holdsRoles(pair.after.name, pair.after.cluster) ? warnAboutRoles(problem) : problem),
      entities: [pair.after],
      fixes: () => createRevertFixes('the replication', pair.after.replication.span, pair.before.replication.span),
    }
  }
}

const roleHeadline = `Keyspace ${authKeyspaceName} gets empty replicas, so requests can fail until the repair ends`

const warnAboutRoles = ({ headline, help }: ViolationText): ViolationText => ({
  headline: roleHeadline,
  detail: text`${headline}. ${describeEmptyRoleReplicas('repair')}`,
  help,
})

/** Until a file alters it, the keyspace has Cassandra's default replication, so it is not among the pairs. */
function* checkFirstAuthReplication({ before, keyspaces }: ChangedCluster): Iterable<Violation> {
  const keyspace = keyspaces.added.find(({ name }) => name === authKeyspaceName)
  const [logins, replication] = [findLoginWorkload(before), keyspace && getRingReplication(keyspace)]
  if (!keyspace || !logins || !replication || before.nodes.length <= logins.defaultRf) return
  const factors = replication.kind === 'simple' ? [replication.rf] : [...replication.rfByDatacenter.values()]
  if (sumBy(factors, ({ total }) => total) <= logins.defaultRf) return
  yield {
    span: keyspace.replication.span,
    headline: roleHeadline,
    detail: joinSentences(
      describeEmptyRoleReplicas('repair'),
      'This does not apply if the cluster already has this replication.',
    ),
    help: `Right after this change, run ${formatRepair({ keyspace: authKeyspaceName })}`,
    entities: [keyspace],
  }
}

function describeReplicationChange(pair: BeforeAfter<Keyspace>): ViolationText | undefined {
  const { name } = pair.after
  const [oldKind, newKind] = [pair.before, pair.after].map(keyspace => getRingReplication(keyspace)?.kind)

  if (oldKind && newKind && oldKind !== newKind) {
    const losesData = listReplicationRisks(pair).some(({ kind }) => kind === 'data-lost')
    const withoutPlan = losesData ? 'Restore the old replication' : adviseOnDeployment(assessEdit(pair))
    return {
      headline: `Keyspace ${name} changes its replication strategy, so token ranges may move without their data`,
      detail: joinSentences(
        `Reads may miss data until you have run ${formatRepair({ keyspace: name })}.`,
        losesData && 'Some ranges may lose all their old replicas, and a repair cannot restore that data.',
      ),
      help:
        newKind === 'simple' ? withoutPlan : referToPlan({ procedure: 'change-strategy', options: { keyspace: name } }),
    }
  }

  // Only a raise counts here: RF 3 → 5 does, but a datacenter that goes from no replicas to 3 does not.
  const raised = listAnyFactorChanges(pair).filter(({ before: oldRf, after: newRf }) => oldRf > 0 && newRf > oldRf)
  if (raised.length === 0) return undefined
  const rfChanges = raised.map(
    ({ datacenter, before, after }) => msg`${datacenter}${datacenter && ': '}${before} → ${after}`,
  )

  // From RF 1 to 3, the two empty replicas are a quorum by themselves. From RF 2 to 3, the one empty replica is not.
  const canQuorumBeEmpty = raised.some(({ before: oldRf, after: newRf }) => newRf - oldRf >= computeQuorum(newRf))

  const safety = assessEdit(pair)
  const [risk] = describeDataRisks(listReplicationRisks(pair))
  const isOneStep = !safety.needsSteps && listResizedDatacenters(pair).length < 2

  return {
    headline: `Keyspace ${name} gets a higher replication factor (${formatList(rfChanges)}), and the new replicas start empty`,
    detail: joinSentences(
      'They stay empty until a repair has finished.',
      canQuorumBeEmpty
        ? 'Until then, even quorum reads may miss data.'
        : (risk ?? 'Until then, reads at ONE may miss data.'),
    ),
    help: isOneStep ? adviseOnDeployment(safety) : adviseOnSteps(pair, safety),
  }
}

const adviseOnDeployment = (safety: ReplicationSafety): string =>
  ['Do not deploy this edit by itself', ...listSafetyConditions([safety])].join('. ')

function adviseOnSteps(pair: BeforeAfter<Keyspace>, safety: ReplicationSafety): Wording {
  const { name, cluster } = pair.after
  const { from: factors } = toAdvised(pair.after)
  const resized = listResizedDatacenters(pair).map(({ datacenter, after }) => [datacenter, after] as const)

  // `change-factor` keeps SimpleStrategy only while the files do not show all nodes.
  const linkSimple = cluster && isClusterComplete(cluster) ? linkStrategyPlan : linkSimplePlan
  const plan = typeof factors === 'number' ? linkSimple(name, factors) : linkFactorPlan(name, resized)
  const conditions = listSafetyConditions([safety]).map(condition => `. ${condition}`)

  // That plan leaves SimpleStrategy, which the edit does not.
  const isOtherChange = plan.procedure === 'change-strategy'
  const advice = isOtherChange ? text`Revert the edit, and follow ${namePlanLink(plan)}` : referToPlan(plan)
  return text`${advice}${conditions.join('')}`
}

/** Reports nodes whose rack has changed and that will start despite the change. */
function* checkRackChanges(change: ChangedCluster): Iterable<Violation> {
  const movedKeyspaces = computeMovedData(change).flatMap(({ keyspace, copies }) => (copies === 0 ? [] : [keyspace]))
  if (movedKeyspaces.length === 0) return
  for (const pair of change.nodes)
    for (const { fact, reaction, configured, span } of findSavedStateConflicts(pair)) {
      if (reaction !== 'accepted' || fact !== 'rack') continue
      const datacenter = pair.after.location.datacenter
      yield {
        span: span ?? pair.after.span,
        headline: text`Node ${pair.after} will start in rack ${configured}, so token ranges will move without their data`,
        detail: msg`Reads of [keyspace|keyspaces] ${movedKeyspaces.map(code)} may miss data until a repair has finished. Only then run ${formatCleanup(inDatacenter)}.`,
        help: `Restore the old rack before the restart. Otherwise, after the restart, run ${formatRepair(inDatacenter)}`,
        entities: [pair.after],
        relatedEntities: datacenter.kind === 'known' ? [datacenterEntity(change.after, datacenter.value)] : [],
      }
    }
}
