/** A seeded random number generator. The same seed generates the same workspace on every machine. */

export interface SeededRandom {
  /** Returns a number from 0 (inclusive) to 1 (exclusive). */
  fraction(): number
  /** Returns an integer from `min` to `max`, both inclusive. */
  between(min: number, max: number): number
  isTrue(probability: number): boolean
  oneOf<T>(choices: readonly T[]): T
  /** Returns 64 random bits. */
  bits(): bigint
}

/** Creates a SplitMix64 generator, as published by Steele, Lea and Flood. */
export function createSeededRandom(seed: number): SeededRandom {
  let state = BigInt.asUintN(64, BigInt(seed) * 0x9e3779b97f4a7c15n + 0x1234567n)
  const bits = () => {
    state = BigInt.asUintN(64, state + 0x9e3779b97f4a7c15n)
    let mixed = state
    mixed = BigInt.asUintN(64, (mixed ^ (mixed >> 30n)) * 0xbf58476d1ce4e5b9n)
    mixed = BigInt.asUintN(64, (mixed ^ (mixed >> 27n)) * 0x94d049bb133111ebn)
    return mixed ^ (mixed >> 31n)
  }
  const fraction = () => Number(bits() >> 11n) / 2 ** 53
  const between = (min: number, max: number) => min + Math.floor(fraction() * (max - min + 1))
  return {
    bits,
    fraction,
    between,
    isTrue: probability => fraction() < probability,
    oneOf: choices => choices[between(0, choices.length - 1)]!,
  }
}
