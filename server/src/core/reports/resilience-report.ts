/**
 * The result of `foretell resilience`: the failures that each keyspace tolerates, its smallest failing sets, and the
 * nodes that can be restarted together.
 */

import { type ResilienceRow, resilienceRows } from '../analysis/cut-sets/smallest-fatal-set.ts'
import type { SimulationFilter } from '../analysis/failure/failure-simulation.ts'
import { unknownDatacenter } from '../analysis/ring/cluster-shape.ts'
import { once } from '../cache/memo.ts'
import { ok, type Result } from '../control-flow/result.ts'
import type { ToldAmount } from '../format/told-number.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { authKeyspaceName } from '../model/keyspace/logins.ts'
import { placedReplication } from '../model/keyspace/workload.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { ofEveryKeyspace, type PlacedAs, placedAsOf } from '../simulation/placed-alike.ts'
import { requestFloor } from '../simulation/time/request-floors.ts'
import { timedRequest } from '../simulation/time/slower-requests.ts'
import { listLoginRequests } from '../simulation/workloads-in-use.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { type ClusterRestartPlan, restartPlanOf } from './restart-plan.ts'
import { type ScenarioRequest, type SelectedScenario, selectScenarios } from './select-scenarios.ts'

export interface TimedRow extends ResilienceRow {
  /** The minimum latency from cross-datacenter round trips, if foretell.yaml declares them. */
  readonly latencyFloor?: ToldAmount
}

export interface ClusterResilience {
  readonly cluster: string
  readonly rows: readonly TimedRow[]
  /** With authentication enabled, the read of `system_auth` behind a login, for each datacenter that has clients. */
  readonly workloads: readonly ResilienceRow[]
  /** Always for the keyspaces in the files, never for an assumed or requested replication. */
  readonly restartBatches: readonly (readonly string[])[]
  readonly assuming: readonly string[]
}

/** What the text report of one cluster needs besides the JSON. */
export interface ResiliencePage extends Pick<ClusterResilience, 'workloads' | 'assuming'>, SelectedScenario {
  readonly filter: SimulationFilter
  /** Only for the first keyspace of each replication. */
  readonly rows: readonly TimedRow[]
  readonly placedAs: PlacedAs
  readonly restartPlan: ClusterRestartPlan
}

export interface ResilienceReport {
  readonly version: 1
  readonly clusters: readonly ClusterResilience[]
}

export type ResilienceRequest = ScenarioRequest

export interface ResilienceAnswer {
  readonly report: ResilienceReport
  readonly pages: readonly ResiliencePage[]
}

export function resilienceReport(snapshot: Snapshot, request: ResilienceRequest): Result<ResilienceAnswer> {
  const selection = selectScenarios(snapshot, request)
  if (!selection.ok) return selection
  const { selected, filter } = selection.value
  const pages = selected.map(scenario => analyzeCluster(scenario, filter))
  const clusters = pages.map(({ scenario, rows, placedAs, workloads, restartPlan, assuming }): ClusterResilience => {
    // Only programs read the rows of every keyspace.
    const allRows = once(() => ofEveryKeyspace(rows, placedAs))
    return {
      cluster: scenario.cluster.name,
      get rows() {
        return allRows()
      },
      workloads,
      restartBatches: restartPlan.batches,
      assuming,
    }
  })
  return ok({ report: { version: 1, clusters }, pages })
}

function analyzeCluster(selected: SelectedScenario, filter: SimulationFilter): ResiliencePage {
  const { original, scenario } = selected
  const { cluster, logins, notices, hasUnplacedNodes } = scenario
  const projection = projectCluster(cluster)
  const keyspaces = projection.keyspaces.filter(({ name }) => !filter.keyspaces || filter.keyspaces.includes(name))
  const placedAs = placedAsOf(keyspaces)
  const representatives = keyspaces.filter(({ name }) => placedAs.get(name) === name)
  const rows = resilienceRows(projection.view, representatives, filter)
    .filter(({ clientDatacenter }) => !hasUnplacedNodes || clientDatacenter !== unknownDatacenter)
    .map(row => addLatencyFloor(cluster, row))
  const workloads = logins
    ? resilienceRows(projection.view, [{ name: authKeyspaceName, replication: logins.replication }], {
        operations: ['read'],
        levels: [logins.level],
        clientDatacenters: listLoginRequests(cluster, logins.level, filter).map(({ client }) => client),
      })
    : []
  const assuming = [notices, projection.network?.assuming ?? [], projection.assuming, logins?.assuming ?? []].flat()
  return {
    ...selected,
    filter,
    rows,
    placedAs,
    workloads,
    restartPlan: restartPlanOf(original),
    assuming: [...new Set(assuming)],
  }
}

function addLatencyFloor(cluster: Cluster, row: ResilienceRow): TimedRow {
  const { operation, level, commitLevel, clientDatacenter: client } = row
  if (!cluster.declared.links.some(({ roundTripMillis }) => roundTripMillis)) return row
  const keyspace = cluster.keyspaces.find(({ name }) => name === row.keyspace)
  const replication = keyspace && placedReplication(keyspace)
  const { paxos = 'v1' } = projectCluster(cluster).view
  const request = { operation, level, client, failover: [], ...(commitLevel ? { commitLevel } : {}) }
  const timed = timedRequest(request, paxos)
  const floor = replication && timed && requestFloor(cluster, replication, timed)
  if (floor?.kind !== 'floor') return row
  return { ...row, latencyFloor: { value: floor.time.floorMillis, unit: 'ms', relation: 'atLeast' } }
}
