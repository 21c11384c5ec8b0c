/** The findings that `check` has for a text that is the saved output of `wg`, `nodetool` or cqlsh. */

import type { FindingOccurrence } from '../../findings/finding.ts'
import { findPastedOutput } from '../../workspace/saved-output/pasted-output.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface OutputFindings {
  /** The most severe first. */
  readonly findings: readonly FindingOccurrence[]
  /** Why parts of the output were not analyzed. */
  readonly gaps: readonly string[]
}

const ranks: Readonly<Record<FindingOccurrence['severity'], number>> = { error: 0, warning: 1, info: 2, hint: 3 }

/** Returns undefined for any other text. */
export function listOutputFindings(workspace: Snapshot, text: string): OutputFindings | undefined {
  const output = findPastedOutput(workspace, text)
  if (!output) return undefined

  // A difference from the files is reported in those files, and only points to the output.
  const { snapshot, path } = output
  const isAboutOutput = ({ span, related }: FindingOccurrence): boolean =>
    [span, ...related.map(place => place.span)].some(({ file }) => file.path === path)
  const findings = snapshot.findings
    .flatMap(({ occurrences }) => occurrences.find(isAboutOutput) ?? [])
    .sort((a, b) => ranks[a.severity] - ranks[b.severity])

  const gaps = snapshot.coverage.notAnalyzed.flatMap(({ file, reason }) => (file === path ? reason : []))
  return { findings, gaps }
}
