/** Enumerates the ways to choose items from several pools. */

interface Pool<T> {
  readonly count: number
  readonly items: readonly T[]
}

/** Generates the sets of exactly `size` items that take at most `count` items from each pool. */
export function* enumerateChoices<T>([pool, ...otherPools]: readonly Pool<T>[], size: number): Generator<readonly T[]> {
  if (!pool) {
    if (size === 0) yield []
    return
  }
  for (let taken = 0; taken <= Math.min(size, pool.count); taken++)
    for (const chosen of enumerateSubsets(pool.items, taken))
      for (const rest of enumerateChoices(otherPools, size - taken)) yield [...chosen, ...rest]
}

function* enumerateSubsets<T>(items: readonly T[], size: number, start = 0): Generator<readonly T[]> {
  if (size === 0) yield []
  else
    for (let index = start; index <= items.length - size; index++)
      for (const rest of enumerateSubsets(items, size - 1, index + 1)) yield [items[index]!, ...rest]
}
