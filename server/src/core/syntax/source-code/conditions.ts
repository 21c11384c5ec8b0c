/** Finds the `if`, `else` and `case` lines that a place in source code is under. Indentation serves every language. */

const conditionPattern = /^(?:\} ?)?(?:if|elif|else|case|switch|when)\b/
const maxLines = 200
const maxLineLength = 500

/** Returns the offsets of those lines. */
function listConditions(source: string, offset: number): readonly number[] {
  const conditions: number[] = []
  let [end, depth] = [offset + 1, Number.POSITIVE_INFINITY]
  for (let count = 0; count < maxLines && end > 0; count++) {
    const line = source
      .slice(Math.max(0, end - maxLineLength), end)
      .split('\n')
      .at(-1)!
    const indent = line.search(/\S/)
    end -= line.length + 1
    if (indent < 0 || (indent >= depth && !(count === 1 && line.endsWith('{')))) continue
    depth = indent
    if (conditionPattern.test(line.slice(indent))) conditions.push(end + 1)
  }
  return conditions
}

/** Checks whether the code at `offset` may be skipped although the code at `base` runs. */
export function isConditional(source: string, offset: number, base: number): boolean {
  const shared = listConditions(source, base)
  return listConditions(source, offset).some(condition => !shared.includes(condition))
}
