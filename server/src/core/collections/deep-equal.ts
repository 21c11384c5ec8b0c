/** Structural equality of plain data. */

/** Compares arrays, typed arrays, maps, sets and objects without cycles. Maps and sets must be in the same order. */
export function isDeepEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false
  if (Array.isArray(a) || ArrayBuffer.isView(a)) return haveSameItems(a as readonly unknown[], b as readonly unknown[])
  if (a instanceof Map || a instanceof Set)
    return a.size === (b as typeof a).size && isDeepEqual([...a], [...(b as typeof a)])
  const [keys, otherKeys] = [Object.keys(a), Object.keys(b)]
  return (
    keys.length === otherKeys.length &&
    keys.every(key => Object.hasOwn(b, key) && isDeepEqual(a[key as keyof typeof a], b[key as keyof typeof b]))
  )
}

function haveSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (!isDeepEqual(a[i], b[i])) return false
  return true
}
