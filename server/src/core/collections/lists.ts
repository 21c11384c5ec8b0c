/** Small operations on lists. */

/** Removes repeated items, and keeps the order of the first occurrences. */
export const unique = <T>(items: Iterable<T> | undefined): T[] => [...new Set(items)]

export const sum = (numbers: Iterable<number>): number => sumBy(numbers, number => number)

export function sumBy<T>(items: Iterable<T>, getNumber: (item: T) => number): number {
  let total = 0
  for (const item of items) total += getNumber(item)
  return total
}

/** Keeps the items with the highest score. Each further score only breaks the ties of those before it. */
export function keepBest<T>(items: readonly T[], ...scorers: readonly ((item: T) => number | boolean)[]): readonly T[] {
  return scorers.reduce((tied, getScore) => {
    if (tied.length <= 1) return tied
    const scores = tied.map(item => Number(getScore(item)))
    const best = scores.reduce((a, b) => Math.max(a, b))
    return tied.filter((_, index) => scores[index] === best)
  }, items)
}

/** Counts the items that pass a test, by binary search. They must all come before those that fail it. */
export function countLeading<T>(sorted: ArrayLike<T>, passes: (item: T) => boolean): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (passes(sorted[middle]!)) low = middle + 1
    else high = middle
  }
  return low
}
