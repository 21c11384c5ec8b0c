/** The parser of every option that takes a list. */

/**
 * Splits `east,west` into its items. A text without commas is split at its spaces, because PowerShell passes an
 * unquoted list as `east west`. If an item can contain a space, as in `US East`, `isItem` must recognize whole items.
 * What it does not recognize stays in one piece, so that the caller's error can quote it.
 */
export function splitList(text: string, isItem?: (text: string) => boolean): readonly string[] {
  if (text.includes(',')) return text.split(',').map(item => item.trim())
  if (!isItem) return text.trim().split(/\s+/)
  const words = text.trim().split(/(?<=\S)(?=\s)/)
  const items: string[] = []
  while (words.length > 0) {
    const joinFirst = (count: number): string => words.slice(0, count).join('').trim()
    const count = words.findLastIndex((_, index) => isItem(joinFirst(index + 1))) + 1 || words.length
    items.push(joinFirst(count))
    words.splice(0, count)
  }
  return items
}

/** Splits a list such as `east:3,west:3`. A name can contain spaces, and a value cannot. */
export function splitPairList(text: string, separator: ':' | '='): readonly string[] {
  return splitList(text, item => {
    const [, value = '', extra] = item.split(separator)
    return extra === undefined && /^\S+$/.test(value.trim())
  })
}
