/**
 * Words with wildcards, matched in time that grows with pattern times word. What people write never becomes a regular
 * expression: twelve stars against a long name would take minutes.
 */

/** Whether `*` (any characters) and everything else (itself) match the whole word. */
export function matchesStars(pattern: string, word: string): boolean {
  return matchesWildcards(pattern, word, (at, character) => (pattern[at] === character ? 1 : 0))
}

/**
 * As `matchesStars`; `signsFor` answers for every place of the pattern but `*` how many of its signs match a character,
 * 0 when they do not.
 *
 * A star is tried with the fewest characters first; when what follows fails, only the last star takes one more: an
 * earlier one could give nothing that this one cannot.
 */
export function matchesWildcards(
  pattern: string,
  word: string,
  signsFor: (at: number, character: string) => number,
): boolean {
  let p = 0
  let w = 0
  let star = -1
  let retry = 0
  while (w < word.length) {
    const signs = p < pattern.length && pattern[p] !== '*' ? signsFor(p, word[w]!) : 0
    if (pattern[p] === '*') {
      star = p++
      retry = w
    } else if (signs > 0) {
      p += signs
      w++
    } else if (star >= 0) {
      p = star + 1
      w = ++retry
    } else return false
  }
  while (pattern[p] === '*') p++
  return p >= pattern.length
}
