/** Gets predictions from the command line, and compares them with real results. */

import { setTimeout as pause } from 'node:timers/promises'
import type { AvailabilityVerdict } from '../../server/src/core/analysis/failure/outcome.ts'
import type { ClusterFailureReport, FailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { runCli } from '../scenarios/cases/run-cli.ts'

export interface Comparison {
  readonly total: number
  readonly mismatches: readonly string[]
}

/** Runs `foretell simulate` in a folder. Throws unless it analyzes everything and finds exactly one cluster. */
export async function simulate(folder: string, args: readonly string[]): Promise<ClusterFailureReport> {
  const { status, output, errorOutput } = await runCli(folder, ['simulate', ...args, '--format', 'json'])
  if (status !== 0) throw new Error(`simulate exited with ${status} in ${folder}: ${errorOutput}`)
  const { clusters, coverage }: FailureReport = JSON.parse(output)
  if (clusters.length !== 1 || !coverage.complete)
    throw new Error(`simulate found ${clusters.length} clusters in ${folder}: ${JSON.stringify(coverage)}`)
  return clusters[0]!
}

/** Summarizes the results of one request for each token range. */
export function toVerdict(successes: readonly boolean[]): AvailabilityVerdict {
  if (successes.every(Boolean)) return 'survives'
  return successes.some(Boolean) ? 'partial' : 'fails'
}

/**
 * Repeats a measurement a few times until it is accepted, and returns the last one. On a busy machine, requests time
 * out or a live node is briefly marked down. A real failure persists.
 */
export async function measureWithRetries<T>(measure: () => Promise<T>, accept: (result: T) => boolean): Promise<T> {
  for (let retries = 4; ; retries--) {
    const result = await measure()
    if (retries === 0 || accept(result)) return result
    await pause(1000)
  }
}
