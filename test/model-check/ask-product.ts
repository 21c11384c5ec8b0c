/**
 * The product's answers about written files: its snapshot, and the functions that its commands and hovers call. Nobody
 * else here knows its names.
 */
import { buildFailureReport } from '../../server/src/core/reports/failure-report.ts'
import { buildResilienceReport } from '../../server/src/core/reports/resilience-report.ts'
import { computeKeyspaceSurvival } from '../../server/src/core/simulation/keyspace-survival.ts'
import { getSpanText } from '../../server/src/core/source/span.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import type { Operation } from './described-cluster.ts'
import type { FailedUnit } from './model-failure.ts'
import type { SpecFile } from './written-files.ts'

export function createSnapshot(files: readonly SpecFile[]): Snapshot {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  return workspace.snapshot()
}

const formatFailureTarget = ({ unit, name }: FailedUnit) => `${unit === 'datacenter' ? 'dc' : unit}:${name}`

/** The outcomes of `foretell simulate`; a text: why it refuses to answer. */
export function querySimulation(snapshot: Snapshot, failedUnits: readonly FailedUnit[], operation: Operation) {
  const result = buildFailureReport(snapshot, { lose: failedUnits.map(formatFailureTarget), operation })
  return result.ok ? (result.value.report.clusters[0]?.outcomes ?? 'no cluster is described') : result.error
}

/** The cluster's part of `foretell resilience`. */
export function queryResilience(snapshot: Snapshot, operation?: Operation) {
  const result = buildResilienceReport(snapshot, operation === undefined ? {} : { operation })
  return result.ok ? (result.value.report.clusters[0] ?? 'no cluster is described') : result.error
}

/** The table of a keyspace's hover. */
export function queryHoverTable(snapshot: Snapshot, name: string) {
  const keyspace = snapshot.keyspaces.find(candidate => candidate.name === name)
  const survival = keyspace && computeKeyspaceSurvival(keyspace)
  return survival?.ok ? survival.value.levels : (survival?.error ?? 'no such keyspace')
}

export type AssertionStatus = 'kept' | 'failed' | 'undecidable'

/** What the findings say of a promise of foretell.yaml. */
export function queryAssertion(snapshot: Snapshot, text: string): AssertionStatus {
  const findings = snapshot.findings.filter(
    ({ rule, occurrences }) =>
      rule.startsWith('assertions/') && occurrences.some(({ span }) => getSpanText(span) === text),
  )
  if (findings.some(({ rule }) => rule === 'assertions/failed')) return 'failed'
  return findings.length > 0 ? 'undecidable' : 'kept'
}
