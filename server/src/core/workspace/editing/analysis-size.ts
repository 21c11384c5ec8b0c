/** Estimates what it costs to analyze a workspace again after an edit. It counts, and reads no clock. */

import { sumBy } from '../../collections/lists.ts'
import type { RawFinding } from '../../findings/finding.ts'
import { getTextLength } from '../../source/file-interner.ts'
import type { Snapshot } from '../snapshot.ts'

/** The unit is a node. `findings` are those whose fixes are to be tried. */
export function estimateAnalysisSize(
  { nodes, parsed, meshes, renderedFiles }: Snapshot,
  findings: readonly RawFinding[] = [],
): number {
  const peers = sumBy(meshes, ({ interfaces }) => sumBy(interfaces, ({ peers }) => peers.length))
  const reported = new Set(findings.map(({ span }) => span.file))
  const text = sumBy(parsed.values(), ({ kind, file }) => {
    if (kind === 'cql') return getTextLength(file) / 500
    // A node's files are smaller than this, even with all their comments.
    if (getTextLength(file) <= 150_000) return 0
    // A file that a fix edits is parsed and checked again.
    return getTextLength(file) / (reported.has(file) ? 100 : 500)
  })
  return nodes.length + parsed.size / 10 + renderedFiles.length / 2 + peers / 50 + text + findings.length / 3
}
