/** The order in which findings are shown everywhere: by file, by place in it, by rule. */
import type { RawFinding } from '../findings/finding.ts'
import { compareStrings } from '../strings/text-order.ts'

/** `nameOf`: what a path is shown as, where the list shows another path than the workspace has. */
export function compareByLocation(
  a: RawFinding,
  b: RawFinding,
  toDisplayPath: (path: string) => string = identity,
): number {
  return (
    compareStrings(toDisplayPath(a.span.file.path), toDisplayPath(b.span.file.path)) ||
    a.span.start - b.span.start ||
    a.span.end - b.span.end ||
    compareStrings(a.rule, b.rule)
  )
}

function identity(path: string): string {
  return path
}
