/** Spelling suggestions: finds the valid name that is closest to a misspelled one. */

/**
 * Finds the candidate that is closest to `name`, ignoring case. A candidate qualifies if at most a third of the
 * characters (one, in a short name) are substituted, inserted, deleted or transposed.
 */
export function findClosestName(name: string, candidates: Iterable<string>): string | undefined {
  let best: string | undefined
  let bestDistance = Math.max(1, Math.floor(name.length / 3)) + 1
  const lowerName = name.toLowerCase()
  if (lowerName.length > 100) return undefined
  for (const candidate of candidates) {
    if (Math.abs(candidate.length - name.length) >= bestDistance) continue
    const distance = computeEditDistance(lowerName, candidate.toLowerCase(), bestDistance)
    if (distance < bestDistance) {
      best = candidate
      bestDistance = distance
    }
  }
  return best
}

/**
 * Checks whether `name` looks like a slip of the finger for `known`, and not like the next name of a series. They
 * differ by one letter or separator, in a word of at least `minLength` letters. `helsinky` is a typo of `helsinki`,
 * but `us-east-2`, `zone-b` and `rackb` are no typos of `us-east-1`, `zone-a` and `racka`.
 */
export function isTypoOf(name: string, known: string, minLength = 4): boolean {
  if (name.length > 100 || computeEditDistance(name.toLowerCase(), known.toLowerCase(), 2) !== 1) return false
  const [written, intended] = [name, known].map(splitName) as [string[], string[]]
  const listNumbers = (words: readonly string[]) => words.filter(word => /\d/.test(word)).join()
  if (listNumbers(written) !== listNumbers(intended)) return false
  if (written.join('') === intended.join('')) return true
  const index = intended.findIndex((word, i) => word !== written[i])
  const [word = '', meant = ''] = [written[index], intended[index]]
  const isSeries =
    word.slice(0, -1) === meant.slice(0, -1) &&
    ['abcdef', 'nsew', 'xyz'].some(letters => letters.includes(word.at(-1)!) && letters.includes(meant.at(-1)!))
  return written.length === intended.length && meant.length >= minLength && !isSeries
}

/** Finds the candidate that `name` differs from only by case, separators or a typo. */
export function findNearMiss(name: string, candidates: readonly string[]): string | undefined {
  const normalize = (text: string) => splitName(text).join('')
  return candidates.find(other => normalize(other) === normalize(name) || isTypoOf(name, other))
}

/** Splits `usEast-1a` into `us`, `east`, `1` and `a`. */
export const splitName = (name: string): string[] =>
  (name.match(/\p{Lu}?\p{Ll}+|\p{Lu}+|\p{Lo}|\d+/gu) ?? []).map(word => word.toLowerCase())

/**
 * Finds the one candidate that `name` stands for: the same name in other case or with other separators, else a longer
 * or shorter form of it (`hel` for `helsinki`), else a misspelling. Returns undefined if several fit equally well.
 */
export function findIntendedName(name: string, candidates: readonly string[]): string | undefined {
  const normalize = (text: string) => [...text.toLowerCase()].filter(letter => !' \t_-.'.includes(letter)).join('')
  const written = normalize(name)
  const contains = (long: string, short: string) => short.length >= 3 && long.includes(short)
  const closest = findClosestName(name, candidates)
  const getDistance = (other: string) => computeEditDistance(name.toLowerCase(), other.toLowerCase())
  const tests: readonly ((candidate: string) => boolean)[] = [
    candidate => normalize(candidate) === written,
    candidate => contains(written, normalize(candidate)) || contains(normalize(candidate), written),
    candidate => closest !== undefined && getDistance(candidate) === getDistance(closest),
  ]
  const matches = tests.map(test => candidates.filter(test)).find(({ length }) => length > 0)
  return matches?.length === 1 ? matches[0] : undefined
}

/**
 * Computes the optimal string alignment distance, which counts substitutions, insertions, deletions and transpositions
 * of adjacent characters. The result is capped at `limit`, which most pairs of names reach within their first few
 * characters.
 */
export function computeEditDistance(a: string, b: string, limit = Math.max(a.length, b.length)): number {
  if (Math.abs(a.length - b.length) >= limit) return limit
  let rowBeforeLast: number[] = []
  let lastRow: number[] = []
  let row: number[] = []
  for (let j = 0; j <= Math.min(b.length, limit); j++) lastRow.push(j)
  for (let i = 1; i <= a.length; i++) {
    // A cell further than `limit` from the diagonal is above the limit, so long texts take linear time.
    const first = Math.max(1, i - limit)
    row[first - 1] = i
    let rowMin = i
    for (let j = first; j <= Math.min(b.length, i + limit); j++) {
      const mismatch = a[i - 1] === b[j - 1] ? 0 : 1
      let cost = Math.min((lastRow[j] ?? limit) + 1, row[j - 1]! + 1, lastRow[j - 1]! + mismatch)
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1])
        cost = Math.min(cost, rowBeforeLast[j - 2]! + 1)
      row[j] = cost
      rowMin = Math.min(rowMin, cost)
    }
    if (rowMin >= limit) return limit
    const spare = rowBeforeLast
    rowBeforeLast = lastRow
    lastRow = row
    row = spare
  }
  return Math.min(lastRow[b.length]!, limit)
}
