/**
 * The product's answers about written files: its snapshot, and the functions that its commands and hovers call. Nobody
 * else here knows its names.
 */
import { failureReport } from '../../server/src/core/reports/failure-report.ts'
import { resilienceReport } from '../../server/src/core/reports/resilience-report.ts'
import { keyspaceSurvival } from '../../server/src/core/simulation/keyspace-survival.ts'
import { textAt } from '../../server/src/core/source/span.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import type { Operation } from './described-cluster.ts'
import type { Lost } from './model-failure.ts'
import type { WrittenFile } from './written-files.ts'

export function readWorkspace(files: readonly WrittenFile[]): Snapshot {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  return workspace.snapshot()
}

const lossWord = ({ unit, name }: Lost) => `${unit === 'datacenter' ? 'dc' : unit}:${name}`

/** The outcomes of `foretell simulate`; a text: why it refuses to answer. */
export function simulated(snapshot: Snapshot, losses: readonly Lost[], operation: Operation) {
  const result = failureReport(snapshot, { lose: losses.map(lossWord), operation })
  return result.ok ? (result.value.report.clusters[0]?.outcomes ?? 'no cluster is described') : result.error
}

/** The cluster's part of `foretell resilience`. */
export function resilient(snapshot: Snapshot, operation?: Operation) {
  const result = resilienceReport(snapshot, operation === undefined ? {} : { operation })
  return result.ok ? (result.value.report.clusters[0] ?? 'no cluster is described') : result.error
}

/** The table of a keyspace's hover. */
export function hovered(snapshot: Snapshot, keyspace: string) {
  const found = snapshot.keyspaces.find(each => each.name === keyspace)
  const survival = found && keyspaceSurvival(found)
  return survival?.ok ? survival.value.levels : (survival?.error ?? 'no such keyspace')
}

export type PromiseVerdict = 'kept' | 'failed' | 'undecidable'

/** What the findings say of a promise of foretell.yaml. */
export function promised(snapshot: Snapshot, text: string): PromiseVerdict {
  const about = snapshot.findings.filter(
    ({ rule, places }) => rule.startsWith('assertions/') && places.some(({ span }) => textAt(span) === text),
  )
  if (about.some(({ rule }) => rule === 'assertions/failed')) return 'failed'
  return about.length > 0 ? 'undecidable' : 'kept'
}
