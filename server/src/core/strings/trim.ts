/**
 * String helpers that remove characters or take the text before a separator.
 *
 * Trimming uses loops, because a regular expression such as `/x+$/` restarts at every `x` and takes quadratic time.
 */

/** Returns the longest suffix whose characters all satisfy the predicate. */
export function takeSuffixWhile(text: string, predicate: (character: string) => boolean): string {
  let start = text.length
  while (start > 0 && predicate(text[start - 1]!)) start--
  return text.slice(start)
}

/** Removes any of the given characters from the end of the text. */
export function trimEndChars(text: string, chars: string): string {
  let end = text.length
  while (end > 0 && chars.includes(text[end - 1]!)) end--
  return text.slice(0, end)
}

/** Removes any of the given characters from both ends of the text. */
export function trimChars(text: string, chars: string): string {
  let start = 0
  while (start < text.length && chars.includes(text[start]!)) start++
  return trimEndChars(text.slice(start), chars)
}

export const removeDigits = (text: string): string => text.replace(/\d/g, '')

/** Returns the text before the first separator, or the whole text if there is no separator. */
export function substringBefore(text: string, separator: string): string {
  const index = text.indexOf(separator)
  return index < 0 ? text : text.slice(0, index)
}

/** Trims like `java.lang.String.trim`: removes all characters up to U+0020 (space) from both ends. */
export function trimLikeJava(text: string): string {
  let start = 0
  let end = text.length
  while (start < end && text.charCodeAt(start) <= 0x20) start++
  while (end > start && text.charCodeAt(end - 1) <= 0x20) end--
  return text.slice(start, end)
}
