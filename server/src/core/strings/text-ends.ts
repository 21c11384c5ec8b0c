/**
 * What texts end with, and what stands before a sign. Loops: `/x+$/` looks at every `x` of a long text anew, which
 * costs its square.
 */

/** The longest ending of characters that fit. */
export function endingOf(text: string, fits: (character: string) => boolean): string {
  let start = text.length
  while (start > 0 && fits(text[start - 1]!)) start--
  return text.slice(start)
}

/** Without any of these signs at the end. */
export function withoutEnding(text: string, signs: string): string {
  let end = text.length
  while (end > 0 && signs.includes(text[end - 1]!)) end--
  return text.slice(0, end)
}

/** Without any of these signs at either end. */
export function withoutAround(text: string, signs: string): string {
  let start = 0
  while (start < text.length && signs.includes(text[start]!)) start++
  return withoutEnding(text.slice(start), signs)
}

/** What stands before the first such sign; the whole text where there is none. */
export function textBefore(text: string, sign: string): string {
  const at = text.indexOf(sign)
  return at < 0 ? text : text.slice(0, at)
}

/** java.lang.String.trim: everything up to the blank goes from both ends. */
export function javaTrim(text: string): string {
  let start = 0
  let end = text.length
  while (start < end && text.charCodeAt(start) <= 0x20) start++
  while (end > start && text.charCodeAt(end - 1) <= 0x20) end--
  return text.slice(start, end)
}
