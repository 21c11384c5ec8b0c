/**
 * Queries Foretell about generated files, through its snapshot and the functions behind its commands and hovers. No
 * other file of the model check depends on Foretell's API.
 */
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { buildResilienceReport } from '../../server/src/core/reports/resilience/resilience-report.ts'
import { computeSingleFailureTolerance } from '../../server/src/core/simulation/tolerance/keyspace-survival.ts'
import { getSpanText } from '../../server/src/core/source/span.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import type { Operation } from './cluster-spec.ts'
import type { FailedUnit } from './model-failure.ts'
import type { SpecFile } from './render-files.ts'

export function createSnapshot(files: readonly SpecFile[]): Snapshot {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  return workspace.snapshot()
}

const formatFailureTarget = ({ unit, name }: FailedUnit) => `${unit === 'datacenter' ? 'dc' : unit}:${name}`

/** Returns the outcomes of `foretell simulate`, or a string with the reason why it rejects the query. */
export function querySimulation(snapshot: Snapshot, failedUnits: readonly FailedUnit[], operation: Operation) {
  const result = buildFailureReport(snapshot, { lose: failedUnits.map(formatFailureTarget), operation })
  return result.ok ? (result.value.report.clusters[0]?.outcomes ?? 'no cluster is described') : result.error
}

/** Returns the cluster's part of the `foretell resilience` report, or a string with the reason why there is none. */
export function queryResilience(snapshot: Snapshot, operation?: Operation) {
  const result = buildResilienceReport(snapshot, operation === undefined ? {} : { operation })
  return result.ok ? (result.value.report.clusters[0] ?? 'no cluster is described') : result.error
}

/** Returns the table in a keyspace's hover, or a string with the reason why there is none. */
export function queryHoverTable(snapshot: Snapshot, name: string) {
  const keyspace = snapshot.keyspaces.find(candidate => candidate.name === name)
  const survival = keyspace && computeSingleFailureTolerance(keyspace)
  return survival?.ok ? survival.value.levels : (survival?.error ?? 'no such keyspace')
}

export type AssertionStatus = 'kept' | 'failed' | 'undecidable'

/** Returns the status of an assertion in foretell.yaml, according to the findings. */
export function queryAssertion(snapshot: Snapshot, text: string): AssertionStatus {
  const findings = snapshot.findings.filter(
    ({ rule, occurrences }) =>
      rule.startsWith('assertions/') && occurrences.some(({ span }) => getSpanText(span) === text),
  )
  if (findings.some(({ rule }) => rule === 'assertions/failed')) return 'failed'
  return findings.length > 0 ? 'undecidable' : 'kept'
}
