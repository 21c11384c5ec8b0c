/** The `workloads` field of a simulation's result. */

import type { AvailabilityVerdict } from '../../analysis/failure/outcome.ts'
import type { ConsistencyLevel, RequestOperation } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import type { ExplainedOutcome } from '../../simulation/assessment/simulate-failure.ts'
import type { Dependency } from '../../simulation/requests/dependencies.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import type { SimulationSummaryLine } from '../../simulation/wording/summary-lines.ts'

/** A workload with all nodes up (`before`), and during the failure after any declared failover (`after`). */
export interface WorkloadReport {
  readonly keyspace: string
  readonly operation: RequestOperation
  readonly level: ConsistencyLevel
  readonly clients: readonly string[]
  readonly failover: readonly string[]
  readonly before: AvailabilityVerdict
  readonly after: AvailabilityVerdict
  /** Set if this decides `after`, and not the replicas. */
  readonly dependency?: Dependency['kind']
  readonly failsWith: ExplainedOutcome['failsWith']
  /** The summary line, which workloads with the same result share. */
  readonly says: string
  /** Set for logins, which no file declares. */
  readonly login?: true
  readonly assuming: readonly string[]
}

/**
 * Lists the results of the declared workloads and of logins. Clients in several datacenters with the same result share
 * an entry.
 */
export function listWorkloads(lines: readonly SimulationSummaryLine[], scenario: Scenario): readonly WorkloadReport[] {
  const entries = new Map<string, WorkloadReport>()
  for (const { says, results } of lines)
    for (const {
      isDeclared,
      login,
      client,
      keyspace,
      operation,
      level,
      failover,
      healthyVerdict,
      outcome,
      unmet,
    } of results) {
      if (!isDeclared && !login) continue

      const assuming = [...scenario.notices, ...((login && scenario.logins?.assuming) || [])]
      const request = { keyspace, operation, level, clients: [], failover }
      const entry = {
        ...request,
        before: healthyVerdict,
        after: (unmet ?? outcome).verdict,
        ...(unmet && { dependency: unmet.dependency.kind }),
        failsWith: unmet && unmet.verdict !== 'unknown' ? (unmet.outcome?.failsWith ?? 'timeout') : outcome.failsWith,
        says,
        ...(login && { login: true as const }),
        assuming,
      }

      // The entry has no clients yet, so equal results from different datacenters have the same key.
      const key = JSON.stringify(entry)
      entries.set(key, { ...entry, clients: unique([...(entries.get(key)?.clients ?? []), client]) })
    }
  return [...entries.values()]
}
