/** Keeps a step from promising anything beside a fault that the files have at that step. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Fault } from '../../model/fault.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { listRestartRefusals } from '../../reports/resilience/restart-errors.ts'
import unfilledValuesRule from '../../rules/wireguard/unfilled-values.ts'
import { listExpectedRequests } from '../../simulation/requests/expected-requests.ts'
import { type ClusterFault, listJoiningFaults, listRunningFaults } from '../../simulation/verdict/cluster-faults.ts'
import type { PlannedStep } from '../plan.ts'
import type { PlanClusterState } from '../procedure.ts'
import { listJoiningNodes, listRestartedNodes } from './step-actions.ts'

/** Steps move lines and change the nodes that a headline names, so neither identifies a fault. */
const getKey = ({ rule, span }: Fault): string => `${rule} ${span.file.path}`

const indexFaults = memoize(({ snapshot }: Pick<PlanClusterState, 'snapshot'>) =>
  groupBy(snapshot.faults.standing, getKey),
)

/** The nodes that are rendered from one file may get their edits in different steps. */
function listAlike(state: Pick<PlanClusterState, 'snapshot'>, fault: Fault): readonly Fault[] {
  const listNames = ({ reach }: Fault) => (reach.kind === 'nodes' ? reach.nodes.map(({ name }) => name) : [''])
  const names = new Set(listNames(fault))
  return (indexFaults(state).get(getKey(fault)) ?? []).filter(other => listNames(other).some(name => names.has(name)))
}

function listFaults(
  { snapshot, cluster, hasPlannedPlaceholders }: PlanClusterState,
  joining: readonly string[],
): readonly ClusterFault[] {
  const running = getRunningCluster(cluster)
  const faults = snapshot.faults.standing.filter(
    ({ rule }) => !hasPlannedPlaceholders || rule !== unfilledValuesRule.id,
  )
  return [
    ...listRunningFaults(running, faults, listExpectedRequests(running).coversKeyspace),
    ...listJoiningFaults(running, faults, joining),
  ]
}

/**
 * Adds the faults that were there before the plan as unmet preconditions. Those that a step brings are among its
 * findings. `real` is the state with any saved output, which `start` has replaced by stand-in files.
 */
export function admitFaults(
  steps: readonly PlannedStep[],
  real: PlanClusterState,
  start: PlanClusterState,
): readonly PlannedStep[] {
  const initial = listFaults(
    real,
    steps.flatMap(({ actions }) => listJoiningNodes(actions)),
  )
  const end = steps.at(-1)?.after ?? start

  /** Returns a fault as the files have it at a step, unless the step need not wait for it. */
  const follow = (fault: ClusterFault, { after, purpose }: PlannedStep): ClusterFault | [] => {
    // Only saved output shows this fault, so no step can tell that it has gone.
    if (listAlike(start, fault).length === 0) return fault
    if (purpose === 'typed-edit' && start.typed && listAlike(start.typed, fault).length === 0) return []
    // A fault that the plan removes does not block it, but a node cannot start before that.
    const alike = fault.preventsStart || listAlike(end, fault).length > 0 ? listAlike(after, fault) : []
    if (alike.length === 0) return []
    const { headline, span } = alike.some(other => other.headline === fault.headline) ? fault : alike[0]!
    return { ...fault, headline, span }
  }

  return steps.map(step => {
    const stopped = [...listRestartedNodes(step.actions), ...listJoiningNodes(step.actions)]
    const dependsOnNodes = stopped.length > 0 || step.preconditions.some(({ topic }) => topic === 'prediction')
    // A step that only checks or edits, such as the pause of repairs, promises nothing.
    if (!dependsOnNodes && !step.actions.some(({ data }) => data)) return step

    // A client or a script that is wrong does not keep the nodes from moving data.
    const faults = initial
      .filter(({ hosts }) => dependsOnNodes || hosts.length > 0)
      .flatMap(fault => follow(fault, step))

    // A tunnel takes its whole file when it is reloaded, although no node restarts.
    const isReloaded = ({ reach, span }: ClusterFault): boolean =>
      reach.kind === 'tunnel' && step.files.some(({ path }) => path === span.file.path)
    const restarted = [...stopped, ...faults.filter(isReloaded).flatMap(({ hosts }) => hosts)]
    return refuseStep(step, listRestartRefusals(step.after.snapshot, step.after.cluster, faults, restarted))
  })
}

function refuseStep(step: PlannedStep, refusals: readonly string[]): PlannedStep {
  if (refusals.length === 0) return step
  const { preconditions, result } = step
  return {
    ...step,
    preconditions: [
      ...preconditions.filter(({ topic, isMet }) => topic !== 'prediction' || isMet !== true),
      ...refusals.map(description => ({ description, isMet: false })),
    ],
    result: result.guarantee.isMet ? { ...result, guarantee: { isMet: undefined, reasons: [] } } : result,
  }
}
