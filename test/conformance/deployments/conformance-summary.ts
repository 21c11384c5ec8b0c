/** The result of comparing a reader with the real tool: no known value may be wrong, and few may be unknown. */

export interface ValueCounts {
  /** The values that the real tool produced. */
  total: number
  wrong: number
  unknown: number
}

const maxUnknownShare = 0.1

/** Prints the summary line, and returns whether the comparison passed. */
export function reportValueCounts(tool: string, projectCount: number, { total, wrong, unknown }: ValueCounts): boolean {
  const share = unknown / total
  const unknownText = `${unknown} unknown (${(100 * share).toFixed(1)} %)`
  console.log(`  ${tool}: ${total} values in ${projectCount} projects, ${wrong} wrong, ${unknownText}`)
  return wrong === 0 && share < maxUnknownShare
}
