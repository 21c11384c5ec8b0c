/**
 * Wildcard matching in O(pattern × text) time. Patterns from users are never converted to regular expressions, where
 * twelve `*` against a long name would take minutes.
 */

/** Checks whether the pattern matches the whole text. `*` matches any characters, and everything else is literal. */
export function matchesStarPattern(pattern: string, text: string): boolean {
  return matchesWildcards(pattern, text, (index, character) => (pattern[index] === character ? 1 : 0))
}

/**
 * Like `matchesStarPattern`, with a custom test for everything but `*`. `matchElement` returns the length of the
 * pattern element at `index` if the element matches the character, and 0 otherwise.
 *
 * A star first matches as few characters as possible. On a mismatch, only the last star is extended, because extending
 * an earlier one cannot produce a match that the last one cannot.
 */
export function matchesWildcards(
  pattern: string,
  text: string,
  matchElement: (index: number, character: string) => number,
): boolean {
  let patternIndex = 0
  let textIndex = 0
  let starIndex = -1
  let retryIndex = 0
  while (textIndex < text.length) {
    const elementLength =
      patternIndex < pattern.length && pattern[patternIndex] !== '*' ? matchElement(patternIndex, text[textIndex]!) : 0
    if (pattern[patternIndex] === '*') {
      starIndex = patternIndex++
      retryIndex = textIndex
    } else if (elementLength > 0) {
      patternIndex += elementLength
      textIndex++
    } else if (starIndex >= 0) {
      patternIndex = starIndex + 1
      textIndex = ++retryIndex
    } else return false
  }
  while (pattern[patternIndex] === '*') patternIndex++
  return patternIndex >= pattern.length
}
