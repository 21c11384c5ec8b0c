/** The order in which findings are shown everywhere: by file, by place in it, by rule. */
import type { UnnamedFinding } from '../findings/finding.ts'
import { compareTexts } from '../strings/text-order.ts'

/** `nameOf`: what a path is shown as, where the list shows another path than the workspace has. */
export function compareByPlace(
  a: UnnamedFinding,
  b: UnnamedFinding,
  nameOf: (path: string) => string = asItIs,
): number {
  return (
    compareTexts(nameOf(a.span.file.path), nameOf(b.span.file.path)) ||
    a.span.start - b.span.start ||
    a.span.end - b.span.end ||
    compareTexts(a.rule, b.rule)
  )
}

function asItIs(path: string): string {
  return path
}
