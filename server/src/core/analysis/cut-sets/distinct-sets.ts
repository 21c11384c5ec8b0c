/** Counts different sets of units without keeping them: hundreds of thousands of ranges have millions of subsets. */

/** So many different sets are counted; `counted` is then null. */
export const maxCountedSets = 100_000

/** Takes a set as a number below `keys`, and says how many different ones there were so far. */
export type DistinctCounter = (key: number) => number

/** A bitmap where the numbers are small, else a hash table, which holds a little more than the limit. */
export function createDistinctCounter(keyCount: number): DistinctCounter {
  let count = 0
  if (keyCount <= 1 << 22) {
    const seen = new Uint8Array(keyCount)
    return key => {
      if (seen[key] === 0) {
        seen[key] = 1
        count++
      }
      return count
    }
  }
  const slotCount = 1 << 18
  const table = new Float64Array(slotCount).fill(-1)
  return key => {
    let slot = (Math.imul(key | 0, 0x9e3779b1) ^ Math.imul((key / 4294967296) | 0, 0x85ebca6b)) >>> 14
    while (table[slot] !== -1 && table[slot] !== key) slot = (slot + 1) & (slotCount - 1)
    if (table[slot] === -1 && count <= maxCountedSets) {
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
export interface SetEncoder {
  readonly keyCount: number
  readonly encodePrefix: (units: ArrayLike<number>) => number
}

/** Positional, or, where that is more than numbers hold exactly, by order of appearance. */
export function createSetEncoder(unitCount: number, size: number): SetEncoder {
  const keyCount = unitCount ** size
  if (keyCount < 2 ** 53)
    return {
      keyCount,
      encodePrefix: set => {
        let prefix = 0
        for (let i = 0; i < size - 1; i++) prefix = prefix * unitCount + set[i]!
        return prefix * unitCount
      },
    }
  const prefixIds = new Map<string, number>()
  return {
    keyCount: 2 ** 53,
    encodePrefix: set => {
      const text = Array.prototype.slice.call(set, 0, size - 1).join()
      const prefixId = prefixIds.get(text) ?? prefixIds.size
      prefixIds.set(text, prefixId)
      return prefixId * unitCount
    },
  }
}
