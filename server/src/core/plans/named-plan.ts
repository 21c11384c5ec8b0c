/** Generates the plan of a procedure that the user has named, for the cluster that its request is about. */

import { followCluster } from '../changes/match-clusters.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import type { Surface } from '../format/text.ts'
import { createUnknownNameError } from '../help/unknown-name.ts'
import { type Cluster, getClusterLabel, isClusterCalled } from '../model/cluster/cluster.ts'
import { describeMissingCluster } from '../reports/coverage-text.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { allProcedures } from './all-procedures.ts'
import { generatePlan, type Plan } from './generate-plan.ts'
import type { PlanError } from './plan-error.ts'
import type { PlanRequest, Procedure } from './procedure.ts'
import { type PlanOptions, toPlanRequest } from './requests/plan-request.ts'
import { selectPlanClusters } from './steps/assumed-nodes.ts'

export interface NamedPlanRequest {
  readonly procedure: Procedure
  readonly request: PlanRequest
}

export function findNamedRequest(name: string, options: PlanOptions): Result<NamedPlanRequest> {
  const procedure = allProcedures.find(other => other.name === name)
  if (!procedure) return createUnknownNameError('procedure', name, allProcedures)
  const request = toPlanRequest(options)
  return request.ok ? ok({ procedure, request: request.value }) : request
}

function selectPlanCluster(
  { procedure, request }: NamedPlanRequest,
  snapshot: Snapshot,
  name: string | undefined,
): Result<Cluster> {
  const { clusters } = snapshot
  if (clusters.length === 0) return err(describeMissingCluster(snapshot.coverage))
  const named = clusters.filter(cluster => name === undefined || isClusterCalled(cluster, name))
  if (named.length === 0) return createUnknownNameError('cluster', name!, clusters)

  const [cluster, ...others] = selectPlanClusters(procedure, request, named)
  if (!cluster)
    return err(
      'No Cassandra cluster was found. This plan needs the real nodes, so add their files or the output of `nodetool status`.',
    )
  const names = [cluster, ...others].map(getClusterLabel).join(', ')
  return others.length > 0
    ? err(`The files describe several clusters. Choose one with --cluster: ${names}`)
    : ok(cluster)
}

/** Selects the cluster in one state, although `name` may be that which it has in the `other`. */
export function followPlanCluster(
  named: NamedPlanRequest,
  snapshot: Snapshot,
  other: Snapshot,
  name: string | undefined,
): Result<Cluster> {
  const selected = selectPlanCluster(named, snapshot, name)
  if (selected.ok || name === undefined) return selected

  const renamed = selectPlanCluster(named, other, name)
  const cluster = renamed.ok ? followCluster(renamed.value, other, snapshot) : undefined
  return cluster ? ok(cluster) : selected
}

export function generateNamedPlan(
  named: NamedPlanRequest,
  snapshot: Snapshot,
  clusterName: string | undefined,
  surface?: Surface,
): Result<Plan, PlanError> {
  const cluster = selectPlanCluster(named, snapshot, clusterName)
  return cluster.ok
    ? generatePlan(named.procedure, named.request, { snapshot, cluster: cluster.value }, surface)
    : cluster
}
