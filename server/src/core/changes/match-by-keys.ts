/** Matches the items of two lists, using the first key that is unique in both lists. */

export interface BeforeAfter<T> {
  readonly before: T
  readonly after: T
}

export interface MatchResult<T> {
  /** In the order of the second list. */
  readonly pairs: readonly BeforeAfter<T>[]
  readonly added: readonly T[]
  readonly removed: readonly T[]
}

/**
 * Pairs the items of `before` and `after`. Identical objects always match. `keys` are tried in order, most reliable
 * first, and return undefined for an item that has no such key.
 */
export function matchByKeys<T>(
  before: readonly T[],
  after: readonly T[],
  keys: readonly ((item: T) => string | undefined)[],
): MatchResult<T> {
  const oldItems = new Set(before)
  const oldByNew = new Map<T, T>(after.flatMap(item => (oldItems.has(item) ? [[item, item] as const] : [])))
  const matched = new Set<T>(oldByNew.values())

  for (const getKey of keys) {
    if (matched.size === before.length || oldByNew.size === after.length) break
    const left = indexUnique(
      before.filter(item => !matched.has(item)),
      getKey,
    )
    const right = indexUnique(
      after.filter(item => !oldByNew.has(item)),
      getKey,
    )

    for (const [key, item] of right) {
      const oldItem = left.get(key)
      if (oldItem === undefined) continue
      oldByNew.set(item, oldItem)
      matched.add(oldItem)
    }
  }

  return {
    pairs: after.flatMap(item => (oldByNew.has(item) ? [{ before: oldByNew.get(item)!, after: item }] : [])),
    added: after.filter(item => !oldByNew.has(item)),
    removed: before.filter(item => !matched.has(item)),
  }
}

/** Indexes items by key, leaving out all items that share a key. */
function indexUnique<T>(items: readonly T[], getKey: (item: T) => string | undefined): ReadonlyMap<string, T> {
  const byKey = new Map<string, T | undefined>()
  for (const item of items) {
    const key = getKey(item)
    if (key !== undefined) byKey.set(key, byKey.has(key) ? undefined : item)
  }
  return new Map([...byKey].flatMap(([key, item]) => (item === undefined ? [] : [[key, item] as const])))
}
