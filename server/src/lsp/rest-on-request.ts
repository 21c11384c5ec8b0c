/**
 * Answers in two steps: a list of short items at once, the rest of an item when the client asks for it. Whole items are
 * remembered until some newer lists came; what is left out of them is worked out when it is asked for.
 */

/** Lists that a client may still have on its screen. */
const maxCachedLists = 4
/** More items than any list has. */
const idsPerList = 100_000

export interface ResolveCache<T> {
  /** The items without these members, each with the number by which they are found again. */
  defer(items: readonly T[], deferred: readonly (keyof T & string)[]): T[]
  /** The item with what it was answered without; as it is when its list is forgotten. */
  resolve(item: T): T
}

export function createResolveCache<T extends { data?: unknown }>(): ResolveCache<T> {
  const lists = new Map<number, { readonly items: readonly T[]; readonly deferred: readonly (keyof T)[] }>()
  let lastListId = 0
  return {
    defer(items, deferred) {
      if (deferred.length === 0 || items.length === 0) return [...items]
      const listId = ++lastListId
      lists.set(listId, { items, deferred })
      lists.delete(listId - maxCachedLists)
      return items.map((item, index) => {
        const names = Object.keys(item).filter(name => !deferred.some(key => key === name)) as (keyof T)[]
        const kept = Object.fromEntries(names.map(name => [name, item[name]]))
        return { ...kept, data: listId * idsPerList + index } as unknown as T
      })
    },
    resolve(item) {
      const { data } = item
      if (typeof data !== 'number') return item
      const list = lists.get(Math.floor(data / idsPerList))
      const complete = list?.items[data % idsPerList]
      if (!list || !complete) return item
      const rest = list.deferred.filter(name => name in complete).map(name => [name, complete[name]])
      return { ...item, ...Object.fromEntries(rest) }
    },
  }
}
