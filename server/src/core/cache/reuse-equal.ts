/** Keeps the identity of plain data that is computed again with the same result, and so all that is memoized on it. */

import type { GenerationalCache } from './generational-cache.ts'

/** Replaces each value by the one at its index in the last generation, if the two are equal. */
export function reuseEqual<T>(cache: GenerationalCache, key: string, values: readonly T[]): readonly T[] {
  return cache.getOrCompute<readonly T[]>(key, [values], (earlier = []) =>
    values.map((value, index) => (isSameValue(earlier[index], value, maxDepth) ? earlier[index]! : value)),
  )
}

/** Values that are nested deeper, or circular, count as different. */
const maxDepth = 12

/** Compares plain data by content. Files, functions and instances of other classes are equal only if identical. */
function isSameValue(a: unknown, b: unknown, depth: number): boolean {
  if (Object.is(a, b)) return true
  if (depth === 0 || typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false
  if (a instanceof Map || a instanceof Set) return isSameValue([...a], [...(b as typeof a)], depth - 1)

  // Source files and parsed files are plain objects too, so they are recognized by their fields.
  const isPlain = Array.isArray(a) || Object.getPrototypeOf(a) === Object.prototype
  const isFile = ('path' in a && 'text' in a) || ('file' in a && 'problems' in a)
  if (!isPlain || isFile) return false

  const keys = Reflect.ownKeys(a)
  return (
    keys.length === Reflect.ownKeys(b).length &&
    keys.every(key => key in b && isSameValue(Reflect.get(a, key), Reflect.get(b, key), depth - 1))
  )
}
