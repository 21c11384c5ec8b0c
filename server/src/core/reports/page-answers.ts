/**
 * What a page can show that works alone, where nobody is there to be asked: the answers to nothing lost and to every
 * single thing lost, as far as there is room. Answers share their outcomes: most of them are alike.
 */
import type { Snapshot } from '../workspace/snapshot.ts'
import { type ClusterFailure, type ComparedOutcome, failureReport } from './failure-report.ts'
import { losableThingsOfCluster } from './losable-things.ts'
import { type OutageAdvice, outageAdvice } from './outage-advice.ts'

export interface PageAnswers {
  readonly outcomes: readonly ComparedOutcome[]
  readonly answers: readonly PageAnswer[]
  /** Things that there was no room for. */
  readonly leftOut: number
}

export interface PageAnswer {
  readonly lose: readonly string[]
  readonly failure: Omit<ClusterFailure, 'outcomes'> & {
    /** Indexes into the outcomes that all share. */
    readonly outcomes: readonly number[]
  }
  readonly advice: readonly OutageAdvice[]
}

/** Datacenters and racks come first; `most` things of each cluster are answered. */
export function pageAnswers(snapshot: Snapshot, most: number): PageAnswers {
  const indexes = new Map<string, number>()
  const outcomes: ComparedOutcome[] = []
  const indexOf = (outcome: ComparedOutcome) => {
    const key = JSON.stringify(outcome)
    const known = indexes.get(key) ?? outcomes.push(outcome) - 1
    indexes.set(key, known)
    return known
  }
  const answers: PageAnswer[] = []
  let leftOut = 0
  for (const cluster of snapshot.clusters) {
    const things = losableThingsOfCluster(cluster).map(({ id }) => [id])
    leftOut += Math.max(things.length - most, 0)
    for (const lose of [[], ...things.slice(0, most)]) {
      const result = failureReport(snapshot, { lose, cluster: cluster.name })
      if (!result.ok) continue
      const { report, pages } = result.value
      const failure = report.clusters[0]
      if (failure)
        answers.push({
          lose,
          failure: { ...failure, outcomes: failure.outcomes.map(indexOf) },
          advice: outageAdvice(pages[0]!),
        })
    }
  }
  return { outcomes, answers, leftOut }
}
