/** The sort order of findings in all front ends: by file, then by position, then by rule. */
import type { RawFinding } from '../../findings/finding.ts'
import { compareAscending } from '../../strings/compare-strings.ts'

/** Compares two findings. `toDisplayPath` is for lists that show other paths than the workspace uses. */
export function compareByLocation(
  a: RawFinding,
  b: RawFinding,
  toDisplayPath: (path: string) => string = identity,
): number {
  return (
    compareAscending(toDisplayPath(a.span.file.path), toDisplayPath(b.span.file.path)) ||
    a.span.start - b.span.start ||
    a.span.end - b.span.end ||
    compareAscending(a.rule, b.rule)
  )
}

function identity(path: string): string {
  return path
}
