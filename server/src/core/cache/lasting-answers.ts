/**
 * Answers that outlive an edit. A cluster after a keystroke is another object than the one before; what it comes to as
 * plain data is mostly the same. Then it answers by the same object, and all that was worked out from that is known.
 */
import { memo } from './memo.ts'

/** By what was asked; shared by things of which one takes the place of the other. */
const lasting = new WeakMap<WeakKey, Map<unknown, unknown>>()

/** To be said before `later` is asked anything. */
export function takePlaceOf(later: WeakKey, earlier: WeakKey | undefined): void {
  const known = (earlier && lasting.get(earlier)) ?? new Map()
  if (earlier) lasting.set(earlier, known)
  lasting.set(later, known)
}

/** As `memo`, for answers of plain data. */
export function memoOfData<K extends WeakKey, V>(compute: (key: K) => V): (key: K) => V {
  const ask: (key: K) => V = memo(key => {
    const answer = compute(key)
    const known = lasting.get(key)
    if (known?.has(ask) && isSameData(known.get(ask), answer)) return known.get(ask) as V
    known?.set(ask, answer)
    return answer
  })
  return ask
}

/**
 * Finds the members of a list by their names. A list that took the place of another one finds them as that did, but for
 * members whose names differ.
 */
export function findingByName<T extends WeakKey>(
  namesOf: (one: T) => readonly string[],
): (list: readonly T[]) => (name: string) => readonly T[] {
  interface Places {
    readonly list: readonly T[]
    readonly byName: ReadonlyMap<string, readonly number[]>
  }
  const haveSameNames = (before: readonly T[], now: readonly T[]) =>
    before.length === now.length &&
    before.every((one, at) => one === now[at] || namesOf(one).join('\n') === namesOf(now[at]!).join('\n'))
  const ask = memo((list: readonly T[]) => {
    const known = lasting.get(list)
    const before = known?.get(ask) as Places | undefined
    const byName = before && haveSameNames(before.list, list) ? before.byName : placesByName(list.map(namesOf))
    known?.set(ask, { list, byName } satisfies Places)
    return (name: string) => (byName.get(name) ?? nowhere).map(at => list[at]!)
  })
  return ask
}

const nowhere: readonly number[] = []

function placesByName(names: readonly (readonly string[])[]): ReadonlyMap<string, readonly number[]> {
  const places = new Map<string, number[]>()
  for (const [at, own] of names.entries())
    for (const name of own) {
      const there = places.get(name)
      if (!there) places.set(name, [at])
      else if (there.at(-1) !== at) there.push(at)
    }
  return places
}

/** Of arrays, maps, sets and objects with nothing but values in them, and no circles. Sets and maps in equal order. */
export function isSameData(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false
  if (Array.isArray(a) || ArrayBuffer.isView(a)) return haveSameItems(a as readonly unknown[], b as readonly unknown[])
  if (a instanceof Map || a instanceof Set)
    return a.size === (b as typeof a).size && isSameData([...a], [...(b as typeof a)])
  const [names, others] = [Object.keys(a), Object.keys(b)]
  return (
    names.length === others.length &&
    names.every(name => Object.hasOwn(b, name) && isSameData(a[name as keyof typeof a], b[name as keyof typeof b]))
  )
}

function haveSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (!isSameData(a[i], b[i])) return false
  return true
}
