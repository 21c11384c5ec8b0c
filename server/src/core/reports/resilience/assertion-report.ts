/** Reports every assertion in foretell.yaml with its current result. */

import { settleAssertion } from '../../assertions/evaluate-assertion.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { canSimulate } from '../../model/cluster/complete-cluster.ts'
import { parseAssertion } from '../../project-config/assertion.ts'
import type { Located } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface AssertionReportEntry {
  readonly cluster: string
  /** The text of the assertion, as written. */
  readonly promise: string
  readonly verdict: 'kept' | 'broken' | 'unknown'
  /** The reason that the assertion fails, the fact that is missing, or what a kept one assumes. */
  readonly because?: string
}

export function buildAssertionReport(snapshot: Snapshot): readonly AssertionReportEntry[] {
  return snapshot.clusters
    .filter(canSimulate)
    .flatMap(cluster => cluster.config.assertions.flatMap(source => buildEntry(cluster, source, snapshot) ?? []))
}

function buildEntry(cluster: Cluster, source: Located<string>, snapshot: Snapshot): AssertionReportEntry | undefined {
  const assertion = parseAssertion(source)
  if (assertion.kind === 'unreadable') return undefined
  const entry = { cluster: cluster.name, promise: source.value }
  const result = settleAssertion(cluster, assertion, snapshot)
  switch (result.kind) {
    case 'elsewhere':
      return undefined
    case 'holds':
      return {
        ...entry,
        verdict: 'kept',
        ...(result.assuming && { because: `assuming ${result.assuming}` }),
        ...(result.scope && { because: result.scope }),
      }
    case 'failed':
      return { ...entry, verdict: 'broken', because: result.reason }
    case 'unrefuted':
      return {
        ...entry,
        verdict: 'unknown',
        because: `${result.detail}, but this is only a lower bound and the real time may be longer`,
      }
    case 'undecidable':
      return { ...entry, verdict: 'unknown', because: result.missing }
  }
}
