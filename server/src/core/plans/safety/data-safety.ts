/**
 * Runs the data-safety check on the steps of a plan, from each step's files and the typed fields of its actions.
 *
 * Besides the plan itself, it walks the detours that the plan offers: stop after any step, undo any number of steps in
 * reverse, and start again from there. stream-safety.ts adds the detour of a stream that fails and is retried.
 */

import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { isSince } from '../../catalog/cassandra-version.ts'
import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { type DataRisk, describeDataRisks } from '../../changes/data-risks.ts'
import { listGroupNodes } from '../../changes/keyspace-replicas.ts'
import { wholeRing } from '../../changes/replica-holders.ts'
import { getReplicaLayout, type ReplicaLayout } from '../../changes/replica-layout.ts'
import {
  advanceReplicaStates,
  createReplicaStates,
  listRemainingRisks,
  type ReplicaStates,
} from '../../changes/replica-states.ts'
import { unique } from '../../collections/lists.ts'
import { code } from '../../format/message-template.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { PlanClusterState, PlanStepAction } from '../procedure.ts'
import { getFormerName } from '../requests/typed-edit.ts'
import { hasIrreversibleAction, listUndoActions } from './step-actions.ts'
import { advanceStreamHistory, assumeStreamHistory, type StreamHistory } from './stream-safety.ts'

interface StepWithActions {
  readonly actions: readonly PlanStepAction[]
  readonly after: PlanClusterState
}

/** The data of the cluster at one point of a walk, and what went wrong in the last move. */
interface Position {
  readonly series: VersionSeries
  readonly states: ReplicaStates
  readonly history: StreamHistory
  readonly risks: readonly DataRisk[]
  /** Describes the commands that Cassandra rejects or ignores. */
  readonly failures: readonly string[]
}

interface WalkedStep {
  readonly index: number
  readonly actions: readonly PlanStepAction[]
  readonly before: ReplicaLayout
  readonly layout: ReplicaLayout
  readonly end: Position
}

/** Describes the risks of each step, the worst first. Those that remain at the end are added to the last step. */
export function checkDataSafety(
  start: PlanClusterState,
  steps: readonly StepWithActions[],
): readonly (readonly string[])[] {
  const initial = getLayoutByFormerNames(start)
  let position: Position = {
    series: start.cluster.version.series,
    states: createReplicaStates(initial),
    history: assumeStreamHistory(initial),
    risks: [],
    failures: [],
  }
  const walked = steps.map(({ actions, after }, index): WalkedStep => {
    const [before, layout] = [position.states.layout, getLayoutByFormerNames(after)]
    position = advance(position, layout, actions)
    return { index, actions, before, layout, end: position }
  })
  const results = walked.map(({ end }) => describeRisks(end === position ? addRemainingRisks(end) : end))
  // A plan that is unsafe as it stands is also unsafe on every detour.
  if (results.some(risks => risks.length > 0)) return results
  const detours = walkDetours(walked)
  return steps.map((_, index) => unique(detours.flatMap(detour => (detour.index === index ? detour.text : []))))
}

/** A replacement takes over the data of the dead node, under any name. */
function getLayoutByFormerNames(state: PlanClusterState): ReplicaLayout {
  const layout = getReplicaLayout(state.cluster)
  const entries = [...layout.datacenterByNode].map(([name, place]) => [getFormerName(state, name), place] as const)
  return state.typed ? { ...layout, datacenterByNode: new Map(entries) } : layout
}

const describeRisks = ({ risks, failures }: Position): readonly string[] => [...describeDataRisks(risks), ...failures]

const addRemainingRisks = (position: Position): Position => ({
  ...position,
  risks: [...position.risks, ...listRemainingRisks(position.states)],
})

function advance(position: Position, layout: ReplicaLayout, actions: readonly PlanStepAction[]): Position {
  const operations = actions.flatMap(({ data }) => data ?? [])
  const failures: string[] = []
  let { history } = position
  for (const action of actions) {
    const next = advanceStreamHistory(history, action, position.series)
    failures.push(...next.failures)
    history = next.history
  }
  return { ...position, ...advanceReplicaStates(position.states, layout, operations), history, failures }
}

/** The walk takes cubic time. A plan with more steps that move data repeats one step for further nodes or replicas. */
const maxDetourSteps = 12

interface DetourRisk {
  readonly index: number
  readonly text: string
}

function walkDetours(walked: readonly WalkedStep[]): readonly DetourRisk[] {
  const all = walked.filter(({ actions }) =>
    actions.some(({ kind, data, isIrreversible }) => kind === 'cql' || data || isIrreversible),
  )
  const steps = all.slice(0, maxDetourSteps)
  const found: DetourRisk[] = []
  const report = ({ index }: WalkedStep, prefix: string, position: Position) =>
    found.push(...describeRisks(position).map(text => ({ index, text: `${prefix}: ${text}` })))
  for (const [last, { end }] of steps.entries()) {
    let undone = end
    for (let first = last; first >= 0 && !hasIrreversibleAction(steps[first]!.actions); first--) {
      undone = undoStep(undone, steps[first]!)
      report(steps[first]!, 'If you undo it', undone)
      let repeated = undone
      for (const step of steps.slice(first)) {
        repeated = advance(repeated, step.layout, step.actions)
        report(step, 'If you repeat it after an undo', step === all.at(-1) ? addRemainingRisks(repeated) : repeated)
      }
    }
  }
  return found
}

/** An undo says itself if reads can miss data while it runs, so only the harm that outlasts it counts. */
const isLasting = ({ kind }: DataRisk): boolean => kind !== 'empty-read' && kind !== 'stale-read'

/** Takes the printed undo of a step. Replication changes only through its statements, whatever the files say. */
function undoStep(start: Position, { actions, before }: WalkedStep): Position {
  const moves: Position[] = []
  const rejections: string[] = []
  let position = start
  for (const action of listUndoActions(actions)) {
    const { layout } = position.states
    const alters = action.kind === 'cql' ? action.alters : undefined
    rejections.push(...listRejections(position, action))
    position = advance(
      position,
      mapReplication(layout, name => (name === alters?.keyspace ? alters.replication : undefined)),
      [action],
    )
    moves.push(position)
  }
  const { keyspaces } = position.states.layout
  const end = addRemainingRisks(
    advance(
      position,
      mapReplication(before, name => keyspaces.get(name)?.replication),
      [],
    ),
  )
  return {
    ...end,
    risks: [...moves, end].flatMap(({ risks }) => risks.filter(isLasting)),
    failures: [...rejections, ...moves.flatMap(({ failures }) => failures)],
  }
}

function mapReplication(
  layout: ReplicaLayout,
  findReplication: (keyspace: string) => RingReplication | undefined,
): ReplicaLayout {
  const keyspaces = [...layout.keyspaces].map(
    ([name, keyspace]) => [name, { ...keyspace, replication: findReplication(name) ?? keyspace.replication }] as const,
  )
  return { ...layout, keyspaces: new Map(keyspaces) }
}

/** Sources: NetworkTopologyStrategy.validateExpectedOptions and StorageService.decommission. */
function listRejections({ series, states: { ring, keyspaces } }: Position, action: PlanStepAction): readonly string[] {
  const { data } = action
  if (action.kind === 'cql' && action.alters?.keyspace === authKeyspaceName) {
    const { replication } = action.alters
    const omitsDatacenter =
      replication.kind !== 'simple' &&
      [...ring.datacenterByNode.values()].some(name => !replication.rfByDatacenter.has(name))
    return omitsDatacenter && hasReplicationBehavior('system-auth-names-every-datacenter', series)
      ? ['Cassandra rejects a replication of `system_auth` that omits a datacenter with nodes.']
      : []
  }
  if (data?.kind !== 'decommission' || data.isForced || !isSince(series, '4.0')) return []
  return [...keyspaces].flatMap(([name, { replication }]) => {
    const group = replication.kind === 'simple' ? wholeRing : ring.datacenterByNode.get(data.nodes[0]!)!
    const rf = replication.kind === 'simple' ? replication.rf : replication.rfByDatacenter.get(group)
    const remaining = listGroupNodes(ring, group).length - data.nodes.length
    return remaining < (rf?.total ?? 0)
      ? `The decommission fails, because keyspace ${code(name)} needs more nodes.`
      : []
  })
}
