/**
 * Fits a procedure to the way in which a cluster is deployed. Procedures are written for nodes on hosts. Here their
 * requests are checked against what the deployment allows, and their steps get its commands.
 */

import { followCluster } from '../../changes/match-clusters.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findRecoveryStep, type Plan } from '../plan.ts'
import type { PlanError } from '../plan-error.ts'
import type { PlanClusterState, PlanRequest, Procedure } from '../procedure.ts'
import { applyOverrides, noOverrides } from './deployment-overrides.ts'
import { adaptRequestToOperator, adaptRequestToStatefulSet } from './kubernetes-requests.ts'
import { adaptPlanToOperator } from './operator-steps.ts'
import { getPlatform, isContainer, isManagedByOperator } from './platform.ts'
import { listPlatformNotes } from './platform-commands.ts'
import { adaptStepToPlatform } from './platform-steps.ts'

/** Returns the state in which procedures can edit the files of deployed nodes. */
export function enableOverrides(state: PlanClusterState): PlanClusterState {
  if (state.overrides || !state.cluster.nodes.some(({ deployed }) => deployed)) return state
  const snapshot = applyOverrides(state.snapshot, noOverrides)
  const cluster = followCluster(state.cluster, state.snapshot, snapshot)
  return cluster ? { ...state, snapshot, cluster, overrides: noOverrides } : state
}

export function adaptRequestToDeployment(
  procedure: Procedure,
  request: PlanRequest,
  { cluster }: PlanClusterState,
): Result<PlanRequest, PlanError> {
  const withoutAddress = request.hosts.find(({ address }) => address === '')
  if (withoutAddress && needsAddresses(cluster))
    return err(`Host ${withoutAddress.name} needs an address. Use --new ${withoutAddress.name}=ADDRESS,RACK.`)
  if (procedure.name === 'change-address' && !needsAddresses(cluster))
    return err(
      joinSentences(
        'The nodes have no fixed addresses to change.',
        'Each container gets its address when it starts, and the other nodes learn that address automatically.',
      ),
    )
  if (isManagedByOperator(cluster)) return adaptRequestToOperator(procedure, request, cluster)
  return getPlatform(cluster) === 'kubernetes'
    ? adaptRequestToStatefulSet(procedure.name, request, cluster)
    : ok(request)
}

export const needsAddresses = ({ nodes }: Cluster): boolean =>
  nodes.some(node => !isContainer(node) || node.knownAddresses.length > 0)

export function adaptPlanToDeployment(plan: Plan): Result<Plan, PlanError> {
  const { cluster } = plan.start
  const hasEdits = plan.steps.some(({ files, pendingEdits }) => files.length + pendingEdits.length > 0)
  const withNotes = { ...plan, notes: listPlatformNotes(cluster, hasEdits, findRecoveryStep(plan)?.deadNodes ?? []) }
  if (isManagedByOperator(cluster)) return adaptPlanToOperator(withNotes)
  return ok({ ...withNotes, steps: plan.steps.map(step => adaptStepToPlatform(step, plan)) })
}
