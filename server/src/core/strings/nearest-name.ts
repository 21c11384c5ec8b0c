/** Which known name a misspelt one is meant to be. */

/**
 * The known name nearest to `name`, if it is near enough to be meant: at most a third of the letters changed, added,
 * dropped or swapped.
 */
export function nearestName(name: string, known: Iterable<string>): string | undefined {
  let best: string | undefined
  let least = Math.max(1, Math.floor(name.length / 3)) + 1
  const wanted = name.toLowerCase()
  if (wanted.length > 100) return undefined
  for (const candidate of known) {
    if (Math.abs(candidate.length - name.length) >= least) continue
    const changes = editDistance(wanted, candidate.toLowerCase(), least)
    if (changes < least) {
      best = candidate
      least = changes
    }
  }
  return best
}

/**
 * Optimal string alignment distance: changes, additions, drops and swaps of neighbours. It is counted up to `enough`,
 * which most pairs of names reach within their first letters.
 */
export function editDistance(a: string, b: string, enough = Math.max(a.length, b.length)): number {
  if (Math.abs(a.length - b.length) >= enough) return enough
  let before: number[] = []
  let last: number[] = []
  for (let j = 0; j <= Math.min(b.length, enough); j++) last.push(j)
  for (let i = 1; i <= a.length; i++) {
    const row = [i]
    let least = i
    for (let j = 1; j <= Math.min(b.length, i + enough); j++) {
      const same = a[i - 1] === b[j - 1] ? 0 : 1
      let cost = Math.min((last[j] ?? enough) + 1, row[j - 1]! + 1, last[j - 1]! + same)
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) cost = Math.min(cost, before[j - 2]! + 1)
      row.push(cost)
      least = Math.min(least, cost)
    }
    if (least >= enough) return enough
    before = last
    last = row
  }
  return Math.min(last[b.length]!, enough)
}
