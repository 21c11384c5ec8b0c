/**
 * Counter for distinct sets of failure units. It stores an integer key instead of each set, because hundreds of
 * thousands of token ranges have millions of subsets.
 */

/** Counting stops above this many distinct sets, and the count is then reported as null. */
export const maxCountedSets = 100_000

/**
 * Counts the sets of `size` units whose weights add up to at least `minWeight`, without listing them. With many
 * datacenters, a single range has more cut sets than `maxCountedSets`.
 */
export function countSetsByWeight(weights: Iterable<number>, size: number, minWeight: number): number {
  // By the number of units and their total weight, which is capped at `minWeight`.
  const counts = Array.from({ length: size + 1 }, () => new Float64Array(minWeight + 1))
  counts[0]![0] = 1
  for (const weight of weights)
    for (let units = size; units > 0; units--)
      for (let total = 0; total <= minWeight; total++)
        counts[units]![Math.min(minWeight, total + weight)]! += counts[units - 1]![total]!
  return counts[size]![minWeight]!
}

/** Adds a set, encoded as an integer below `keyCount`, and returns the number of distinct sets added so far. */
export type DistinctSetCounter = (key: number) => number

/**
 * Uses a bitmap if the keys are small. Otherwise uses a hash table with linear probing, which stores up to one key more
 * than `maxCountedSets`.
 */
export function createDistinctCutSetCounter(keyCount: number): DistinctSetCounter {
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
 * Encodes sets of a fixed size as integers below `keyCount`. The key of a set is `encodePrefix`, which reads all units
 * but the last, plus the last unit.
 */
export interface CutSetEncoder {
  readonly keyCount: number
  readonly encodePrefix: (units: ArrayLike<number>) => number
}

/**
 * Encodes a set as a number in base `unitCount`. If that would exceed the safe integers, the prefixes are numbered in
 * order of appearance instead.
 */
export function createCutSetEncoder(unitCount: number, size: number): CutSetEncoder {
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
