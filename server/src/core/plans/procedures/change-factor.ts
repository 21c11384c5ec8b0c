/**
 * Procedure: changes the replication factor of keyspaces, one datacenter after the other. It is raised by one replica
 * at a time, with a repair after each. It is lowered in one statement, after a repair and before a cleanup.
 */

import { listResizedDatacenters } from '../../changes/changed-factors.ts'
import { describeEmptyRoleReplicas } from '../../changes/data-risks.ts'
import {
  assessReplicationChange,
  assessWrittenChange,
  type Raise,
  type ReplicationSafety,
} from '../../changes/safe-replication.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { mentionPlan } from '../../format/commands.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { formatList, pluralize } from '../../format/text-format.ts'
import { createUnknownNameError, formatUnknownName } from '../../help/unknown-name.ts'
import { type Cluster, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import type { RfByDatacenter } from '../../model/keyspace/plain-factors.ts'
import { mayStoreIn } from '../../model/keyspace/residency.ts'
import { findJoiningNodes } from '../../simulation/scenario/joining-nodes.ts'
import { splitList } from '../../strings/split-list.ts'
import {
  buildCleanupAction,
  buildRebuildAction,
  buildRepairAction,
  listDatacenterNodes,
} from '../commands/data-commands.ts'
import { refuseAbandonedKeyspaces } from '../membership/abandoned-keyspaces.ts'
import { listForgetRangesActions } from '../membership/streamed-ranges.ts'
import { createValueError, type PlanError } from '../plan-error.ts'
import type { OptionChoice, PlanClusterState, PlanRequest, PlanStep, Procedure } from '../procedure.ts'
import { createRaiseStep, missedWritesWarning, planSimpleRaise, raisingRationale } from '../replication/raise-steps.ts'
import { withRestrictedReads } from '../replication/read-restrictions.ts'
import { findKeyspace, findRfByDatacenter, getRfIn } from '../replication/replication-edits.ts'
import { buildAlterAction, draftReplication, listRepairSteps } from '../replication/replication-steps.ts'
import { stableRingPrecondition } from '../steps/cluster-checks.ts'

/** One ALTER KEYSPACE statement. */
interface FactorChange {
  readonly keyspace: string
  readonly datacenter: string
  readonly from: number
  readonly rf: number
  /** The replication right before the statement. */
  readonly before: RfByDatacenter
}

export const changeRfProcedure: Procedure = {
  name: 'change-factor',
  summary: 'Raise or lower the replication factor of a keyspace, also from 0',
  optionHint: 'Each option takes a list, such as --dc amsterdam,frankfurt --to 5,3',
  usage: '--keyspace shop --dc amsterdam --to 5',
  keywords: 'RF, replicas, ALTER KEYSPACE, increase, decrease',
  options: [
    {
      key: 'keyspace',
      prompt: 'Select the keyspace',
      listChoices: ({ keyspaces }) =>
        keyspaces.map(keyspace => ({
          value: keyspace.name,
          description: [...(findRfByDatacenter(keyspace) ?? [])].map(([name, rf]) => `${name}: RF ${rf}`).join(', '),
        })),
      withoutChoices: 'The files define no keyspace. Add your CQL schema to the workspace.',
    },
    {
      key: 'dc',
      prompt: 'Select the datacenter',
      listChoices: (cluster, { keyspace = '' }) => listDatacenterChoices(completeCluster(cluster), keyspace),
    },
    { key: 'to', prompt: 'Enter the new replication factor', example: '3' },
  ],
  acceptsAssumedNodes: true,
  showsProgress: ({ keyspaces }, { keyspace }) =>
    keyspaces.pairs.some(
      pair => pair.after.name === keyspace && !pair.after.isSystem && listResizedDatacenters(pair).length > 0,
    ),
  plan(request, { cluster }) {
    const simple = planSimpleRaise(cluster, request)
    if (simple) return ok(simple)

    const result = resolveChanges(request, cluster)
    if (!result.ok) return result
    const changes = result.value

    const raised = changes.filter(({ from, rf }) => rf > from)
    const safeties = [...groupBy(raised, ({ keyspace }) => keyspace).values()].map(group =>
      assessRaises(group, cluster),
    )
    const findSource = ({ keyspace }: FactorChange) =>
      safeties.find(other => other.keyspace === keyspace)!.rebuildSource

    const filled = raised.filter(({ keyspace, datacenter }) =>
      safeties.some(
        safety =>
          safety.keyspace === keyspace && safety.raises.some(raise => raise.isFirst && raise.datacenter === datacenter),
      ),
    )
    const refusal = refuseAbandonedKeyspaces(filled.map(({ keyspace }) => findKeyspace(cluster, keyspace)!))
    if (refusal && !request.ignoresAssumptions) return err(refusal)

    const sourceless = filled.find(change => findSource(change) === undefined)
    if (sourceless)
      return err(`No datacenter has data of keyspace ${code(sourceless.keyspace)} to copy to ${sourceless.datacenter}.`)

    const abandonedIn = unique(safeties.flatMap(safety => safety.abandonedIn))
    const lowered = changes.filter(({ from, rf }) => rf < from)
    return ok({
      title: describeChanges(changes),
      rationale: joinSentences(
        abandonedIn.length > 0 &&
          msg`An earlier ALTER KEYSPACE left the data behind in ${abandonedIn}, so run no cleanup there.`,
        raised.some(({ from }) => from > 0) && raisingRationale,
        filled[0] &&
          joinSentences(
            `The new replicas are empty until a rebuild has copied the data from datacenter ${findSource(filled[0])}.`,
            msg`Until then, clients must not read the keyspace in [datacenter|datacenters] ${listDatacenters(filled)}.`,
          ),
        lowered.length > 0 && 'Some writes may exist only on the replicas that you remove, so repair first.',
      ),
      steps: [
        ...safeties.flatMap(safety => listRaisingSteps(safety, safeties.length > 1)),
        ...[...groupBy(lowered, ({ keyspace }) => keyspace).values()].flatMap(group =>
          group
            .flatMap(change => listLoweringSteps(change, cluster, changes.length > 1))
            // The first repair covers every datacenter, so one edit may lower them all.
            .map((step, index) => ({ ...step, isCombinable: group.length > 1 && index > 0 })),
        ),
      ],
    })
  },
}

const listDatacenters = (changes: readonly FactorChange[]): readonly string[] =>
  unique(changes.map(({ datacenter }) => datacenter))

function listDatacenterChoices(cluster: Cluster, keyspace: string): readonly OptionChoice[] | undefined {
  const factors = [...listFactorsOfAllDatacenters(cluster, keyspace)].filter(
    ([name, rf]) => rf > 0 || mayStoreIn({ name: keyspace, cluster }, name),
  )
  if (factors.some(([name]) => name === unnamedDatacenter)) return undefined
  const withReplicas = factors.flatMap(([name, rf]) => (rf > 0 ? name : []))
  return [
    ...factors.map(([value, rf]) => ({ value, description: rf === 0 ? 'no replicas' : `RF ${rf}` })),
    ...(withReplicas.length > 1 ? [{ value: withReplicas.join(), label: 'All datacenters with replicas' }] : []),
  ]
}

function describeChanges(changes: readonly FactorChange[]): string {
  const { keyspace, datacenter, from, rf } = changes[0]!
  if (changes.length === 1 && from === 0)
    return `Add ${pluralize(rf, 'replica')} of keyspace ${keyspace} in datacenter ${datacenter}`
  const keyspaces = unique(changes.map(change => change.keyspace))
  if (keyspaces.length > 1) return msg`Change the RF of keyspaces ${keyspaces} in ${listDatacenters(changes)}`
  const parts = [...groupBy(changes, change => `from ${change.from} to ${change.rf}`)].map(
    ([range, group]) => msg`in [datacenter|datacenters] ${listDatacenters(group)} ${range}`,
  )
  return `Change the RF of keyspace ${keyspace} ${formatList(parts, parts.length)}`
}

/** Includes the datacenters that have no replicas of the keyspace yet. */
function listFactorsOfAllDatacenters(cluster: Cluster, keyspace: string): RfByDatacenter {
  const factors = findRfByDatacenter(findKeyspace(cluster, keyspace))
  if (!factors) return new Map()
  return new Map([...factors, ...cluster.datacenters.map(({ name }) => [name, factors.get(name) ?? 0] as const)])
}

/** Skips a datacenter that has its RF, so that the same command continues a plan. */
function resolveChanges(
  { keyspace, datacenter, to }: PlanRequest,
  cluster: Cluster,
): Result<readonly FactorChange[], PlanError> {
  if (keyspace === undefined || to === undefined) return err('change-factor needs --keyspace NAME and --to RF.')
  const names = unique(splitList(keyspace))
  const changes: FactorChange[] = []
  for (const name of names) {
    const result = resolveKeyspaceChanges(name, datacenter, to, cluster)
    if (!result.ok) return result
    changes.push(...result.value)
  }
  const pending = changes.filter(({ from, rf }) => from !== rf)
  if (pending.length > 0) return ok(pending)
  const present = unique(changes.map(({ datacenter, rf }) => `RF ${rf} in datacenter ${datacenter}`))
  return err(
    joinSentences(
      msg`[Keyspace|Keyspaces] ${names.map(code)} already [has|have] ${present}.`,
      'If you have just raised it, make sure that you have also repaired the keyspace.',
    ),
  )
}

/** Replicas are added before any are removed. */
function resolveKeyspaceChanges(
  name: string,
  datacenter: string | undefined,
  to: string,
  cluster: Cluster,
): Result<readonly FactorChange[], PlanError> {
  const keyspace = findKeyspace(cluster, name)
  if (!keyspace) return createUnknownNameError('keyspace', name, cluster.keyspaces)

  const factors = findRfByDatacenter(keyspace)
  if (!factors) {
    const reason = joinSentences(
      `Keyspace ${code(name)} has no known replication factor per datacenter.`,
      'This plan needs NetworkTopologyStrategy without transient replicas.',
    )
    const plan = { procedure: 'change-strategy', options: { keyspace: name } }
    return err(keyspace.replication.kind === 'simple' ? { kind: 'other-plan', reason, plan, when: 'first' } : reason)
  }

  const chosen = datacenter ?? (factors.size === 1 ? [...factors.keys()][0] : undefined)
  if (chosen === unnamedDatacenter)
    return err('No file names the datacenter, so change-factor needs --dc NAME. `nodetool status` shows it.')
  if (chosen === undefined)
    return err(`change-factor needs --dc NAME[,NAME]. Choose from: ${[...factors.keys()].join(', ')}`)

  const targets = parseTargets(chosen, to, listFactorsOfAllDatacenters(cluster, name))
  if (!targets.ok) return targets
  const changes = [...targets.value]
    .map(([datacenter, rf]) => ({ keyspace: name, datacenter, from: factors.get(datacenter) ?? 0, rf }))
    .sort((a, b) => Number(a.rf < a.from) - Number(b.rf < b.from))

  const joining = changes.find(
    ({ datacenter, from }) => from === 0 && findJoiningNodes(cluster).datacenters.has(datacenter),
  )?.datacenter
  if (joining !== undefined)
    return err(text`Datacenter ${joining} is still joining. Use ${mentionPlan('add-datacenter')} to replicate to it.`)

  const applyEarlier = (count: number): RfByDatacenter =>
    new Map([...factors, ...changes.slice(0, count).map(({ datacenter, rf }) => [datacenter, rf] as const)])
  return ok(changes.map((change, index) => ({ ...change, before: applyEarlier(index) })))
}

/** `to` has one RF for all datacenters, or one for each. */
function parseTargets(datacenters: string, to: string, choices: RfByDatacenter): Result<RfByDatacenter, PlanError> {
  const names = choices.has(datacenters) ? [datacenters] : splitList(datacenters, name => choices.has(name))
  const rfs = splitList(to)
  const unknown = names.find(name => !choices.has(name))
  if (unknown !== undefined) return err(formatUnknownName('datacenter', unknown, choices.keys()))
  const repeated = names.find((name, index) => names.indexOf(name) < index)
  if (repeated !== undefined) return err(`Datacenter ${repeated} is named twice.`)
  if (!rfs.every(rf => /^[1-9]\d{0,2}$/.test(rf)))
    return err(createValueError(to, 'Expected a replication factor from 1 to 999.'))
  if (rfs.length > 1 && rfs.length !== names.length)
    return err(createValueError(to, 'Expected one replication factor, or one for each datacenter.'))
  return ok(new Map(names.map((name, index) => [name, Number(rfs[index] ?? rfs[0])])))
}

type Statement = Omit<FactorChange, 'from'>

const getNewFactors = ({ before, datacenter, rf }: Statement): RfByDatacenter => new Map([...before, [datacenter, rf]])

function editReplication(change: Statement, state: PlanClusterState) {
  const current = findKeyspace(state.cluster, change.keyspace)
  const before = findRfByDatacenter(current)
  if (!before || getRfIn(current, change.datacenter) === change.rf) return new Map()
  return draftReplication(state, new Map([[change.keyspace, getNewFactors({ ...change, before })]]))
}

/** The datacenters come in the order of the request. */
function assessRaises(changes: readonly FactorChange[], cluster: Cluster): ReplicationSafety {
  const { keyspace, before } = changes[0]!
  const targets = new Map(changes.map(({ datacenter, rf }) => [datacenter, rf]))
  const to = new Map([...targets, ...[...before].filter(([name]) => !targets.has(name))])
  return assessReplicationChange({ keyspace, cluster, from: before, to })
}

function listRaisingSteps(safety: ReplicationSafety, isOneOfSeveral: boolean): readonly PlanStep[] {
  const { keyspace, raises, reads, repairsFirst, needsSteps, needsOneDatacenterAtATime } = safety
  const rebuilds = raises.filter(({ isFirst }) => isFirst).length
  const isCombinable = raises.length > 1 && !needsSteps && !needsOneDatacenterAtATime

  return [
    ...listRepairSteps(
      repairsFirst ? [keyspace] : [],
      `Repair keyspace ${keyspace}`,
      rebuilds > 0
        ? 'A rebuild copies each token range from only one replica, which may have missed writes.'
        : missedWritesWarning,
    ),
    ...withRestrictedReads(
      [reads],
      msg`${rebuilds === raises.length ? 'the rebuild' : 'the RF change'}${isOneOfSeveral && ` of ${keyspace}`}`,
      raises.map(raise => ({ ...createStageStep(safety, raise), isCombinable })),
    ),
  ]
}

function createStageStep(
  { keyspace, rebuildSource, holdsRoles, abandonedIn }: ReplicationSafety,
  raise: Raise,
): PlanStep {
  const change = { keyspace, datacenter: raise.datacenter!, rf: raise.rf, before: raise.before as RfByDatacenter }
  const step: PlanStep = {
    ...createRaiseStep(keyspace, raise),
    edit: state => editReplication(change, state),
    ...(raise.isFirst && describeRebuild(change, rebuildSource!)),
    ...(abandonedIn.includes(change.datacenter) && describeRestoration(change)),
  }

  if (!holdsRoles) return step
  return { ...step, outOfOrder: describeEmptyRoleReplicas(raise.isFirst ? 'rebuild' : 'repair'), hasCaution: true }
}

function describeRebuild(change: Statement, source: string): Pick<PlanStep, 'title' | 'actions' | 'outOfOrder'> {
  const { keyspace, datacenter, before } = change
  return {
    title: `Replicate keyspace ${keyspace} to datacenter ${datacenter}, and rebuild it there`,
    actions: ({ cluster }) => [
      buildAlterAction(cluster, keyspace, getNewFactors(change), before),
      ...listForgetRangesActions('received', cluster.version.series),
      buildRebuildAction(cluster, datacenter, source, keyspace),
    ],
    outOfOrder: `Until the rebuild is done, reads that use the replicas in datacenter ${datacenter} miss existing data.`,
  }
}

function describeRestoration(change: Statement): Pick<PlanStep, 'title' | 'actions' | 'outOfOrder'> {
  const { keyspace, datacenter, before } = change
  const undo = `Keep ${datacenter} in the replication until the repair has finished. Only then do the other replicas have its data.`
  return {
    title: `Give datacenter ${datacenter} its replicas of keyspace ${keyspace} back, and repair them`,
    actions: ({ cluster }) => [
      { ...buildAlterAction(cluster, keyspace, getNewFactors(change), before), undo },
      buildRepairAction(cluster, keyspace),
    ],
    outOfOrder: `Until the repair is done, reads can miss rows. A cleanup in ${datacenter} before this step deletes them.`,
  }
}

function listLoweringSteps(change: FactorChange, start: Cluster, isOneOfSeveral: boolean): readonly PlanStep[] {
  const { keyspace: name, datacenter, rf, before } = change
  const { needsCleanup } = assessWrittenChange({
    keyspace: name,
    cluster: start,
    from: before,
    to: getNewFactors(change),
  })

  return [
    ...listRepairSteps(
      [name],
      msg`Repair keyspace ${name}${isOneOfSeveral && ` before lowering its RF in datacenter ${datacenter}`}`,
      'Without the repair, a write will be lost if only the removed replicas have it.',
    ),
    {
      title: `Lower the RF of keyspace ${name} in datacenter ${datacenter} to ${rf}`,
      guarantee: 'any one node',
      preconditions: () => [
        stableRingPrecondition,
        { description: 'The repair has just finished, and no node has been down since the repair started.' },
      ],
      edit: state => editReplication(change, state),
      actions: ({ cluster }) => [buildAlterAction(cluster, name, getNewFactors(change), before)],
      outOfOrder: 'If you lower the RF before the repair, reads can miss writes that only the removed replicas have.',
    },
    ...(needsCleanup ? [createCleanupStep(change)] : []),
  ]
}

function createCleanupStep({ keyspace: name, datacenter }: FactorChange): PlanStep {
  return {
    title: `Clean up keyspace ${name} in datacenter ${datacenter}`,
    guarantee: 'as before',
    preconditions: () => [
      { description: 'Client requests succeed with the new RF, and you have decided to keep that RF.' },
    ],
    actions: ({ cluster }) => [
      buildCleanupAction(listDatacenterNodes(cluster, datacenter), `each node of datacenter ${datacenter}`, name),
    ],
    outOfOrder:
      'Without the cleanup, no disk space is freed, and deleted data can come back if you raise the RF later.',
  }
}
