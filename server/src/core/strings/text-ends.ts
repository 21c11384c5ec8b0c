/**
 * What texts end with, and what stands before a sign. Loops: `/x+$/` looks at every `x` of a long text anew, which
 * costs its square.
 */

/** The longest ending of characters that fit. */
export function takeSuffixWhile(text: string, predicate: (character: string) => boolean): string {
  let start = text.length
  while (start > 0 && predicate(text[start - 1]!)) start--
  return text.slice(start)
}

/** Without any of these signs at the end. */
export function trimEndChars(text: string, chars: string): string {
  let end = text.length
  while (end > 0 && chars.includes(text[end - 1]!)) end--
  return text.slice(0, end)
}

/** Without any of these signs at either end. */
export function trimChars(text: string, chars: string): string {
  let start = 0
  while (start < text.length && chars.includes(text[start]!)) start++
  return trimEndChars(text.slice(start), chars)
}

/** What stands before the first such sign; the whole text where there is none. */
export function substringBefore(text: string, separator: string): string {
  const index = text.indexOf(separator)
  return index < 0 ? text : text.slice(0, index)
}

/** java.lang.String.trim: everything up to the blank goes from both ends. */
export function trimLikeJava(text: string): string {
  let start = 0
  let end = text.length
  while (start < end && text.charCodeAt(start) <= 0x20) start++
  while (end > start && text.charCodeAt(end - 1) <= 0x20) end--
  return text.slice(start, end)
}
