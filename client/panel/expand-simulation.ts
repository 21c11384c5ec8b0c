/** Restores a simulation from the compact form in which a standalone page stores it. */
import { groupBy } from '../../server/src/core/collections/group-by.ts'
import type {
  PrecomputedSimulation,
  PrecomputedSimulations,
} from '../../server/src/core/reports/precomputed-simulations.ts'
import type { WhatIfResult } from './messages.ts'

export function expandSimulation(
  { lose, failure, advice }: PrecomputedSimulation,
  shared: PrecomputedSimulations,
): WhatIfResult {
  const stored = failure.outcomes.map(([outcome, explanation]) => ({
    ...shared.outcomes[outcome]!,
    because: shared.explanations[explanation]!,
  }))
  const byKeyspace = groupBy(stored, ({ keyspace }) => keyspace)
  const pairs = shared.representatives.find(({ cluster }) => cluster === failure.cluster)?.pairs ?? []
  const outcomes = pairs.flatMap(([keyspace, representative]) =>
    (byKeyspace.get(representative) ?? []).map(outcome => ({ ...outcome, keyspace })),
  )
  const workloads = failure.workloads.map(([workload, explanation]) => ({
    ...shared.workloads[workload]!,
    says: shared.explanations[explanation]!,
  }))
  return { lose, advice, failure: { ...failure, outcomes, workloads } }
}
