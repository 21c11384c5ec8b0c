/** Every promise of foretell.yaml, and whether it is kept now. */

import { judgeAssertion } from '../assertions/promise-kept.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { parseAssertion } from '../model/project-config/assertion.ts'
import type { Located } from '../source/span.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

export interface PromiseLine {
  readonly cluster: string
  /** As it is written. */
  readonly promise: string
  readonly verdict: 'kept' | 'broken' | 'unknown'
  /** Why it is not kept, or which fact is missing. */
  readonly because?: string
}

export function promiseReport({ clusters }: Snapshot): readonly PromiseLine[] {
  return clusters.flatMap(cluster => cluster.declared.assertions.flatMap(declared => lineOf(cluster, declared) ?? []))
}

function lineOf(cluster: Cluster, declared: Located<string>): PromiseLine | undefined {
  const promise = parseAssertion(declared)
  if (promise.kind === 'unreadable') return undefined
  const line = { cluster: cluster.name, promise: declared.value }
  const verdict = judgeAssertion(cluster, promise)
  switch (verdict.kind) {
    case 'elsewhere':
      return undefined
    case 'holds':
      return { ...line, verdict: 'kept' }
    case 'failed':
      return { ...line, verdict: 'broken', because: verdict.because }
    case 'unrefuted':
      return { ...line, verdict: 'unknown', because: `${verdict.as}, which is only a lower bound` }
    case 'undecidable':
      return { ...line, verdict: 'unknown', because: verdict.missing }
  }
}
