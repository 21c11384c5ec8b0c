/** Counts different sets of units without keeping them: hundreds of thousands of ranges have millions of subsets. */

/** So many different sets are counted; `counted` is then null. */
export const countLimit = 100_000

/** Takes a set as a number below `keys`, and says how many different ones there were so far. */
export type DistinctCounter = (key: number) => number

/** A bitmap where the numbers are small, else a hash table, which holds a little more than the limit. */
export function distinctCounter(keys: number): DistinctCounter {
  let count = 0
  if (keys <= 1 << 22) {
    const seen = new Uint8Array(keys)
    return key => {
      if (seen[key] === 0) {
        seen[key] = 1
        count++
      }
      return count
    }
  }
  const slots = 1 << 18
  const table = new Float64Array(slots).fill(-1)
  return key => {
    let slot = (Math.imul(key | 0, 0x9e3779b1) ^ Math.imul((key / 4294967296) | 0, 0x85ebca6b)) >>> 14
    while (table[slot] !== -1 && table[slot] !== key) slot = (slot + 1) & (slots - 1)
    if (table[slot] === -1 && count <= countLimit) {
      table[slot] = key
      count++
    }
    return count
  }
}

/**
 * Sets of `size` units as numbers: all but the last unit make the first part of the number, to be multiplied by `units`
 * and completed by the last one.
 */
export interface SetNumbers {
  readonly keys: number
  readonly startOf: (units: ArrayLike<number>) => number
}

/** Positional, or, where that is more than numbers hold exactly, by order of appearance. */
export function setNumbers(units: number, size: number): SetNumbers {
  const keys = units ** size
  if (keys < 2 ** 53)
    return {
      keys,
      startOf: set => {
        let start = 0
        for (let i = 0; i < size - 1; i++) start = start * units + set[i]!
        return start * units
      },
    }
  const numbers = new Map<string, number>()
  return {
    keys: 2 ** 53,
    startOf: set => {
      const text = Array.prototype.slice.call(set, 0, size - 1).join()
      const number = numbers.get(text) ?? numbers.size
      numbers.set(text, number)
      return number * units
    },
  }
}
