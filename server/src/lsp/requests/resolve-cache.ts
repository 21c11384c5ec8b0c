/**
 * Support for LSP resolve requests. A response lists short items, and the client requests the remaining properties of
 * an item when it needs them.
 *
 * Complete items are cached until several newer lists have been sent. Deferred properties are evaluated only when they
 * are requested.
 */

/** The number of lists that a client may still be displaying. */
const maxCachedLists = 4
/** Exceeds the length of any list, so that one number can encode both a list and an index. */
const idsPerList = 100_000

export interface LspResolveCache<T> {
  /** Returns the items without the deferred properties. Each gets an id in `data` by which it is resolved. */
  defer(items: readonly T[], deferred: readonly (keyof T & string)[]): T[]
  /** Returns the item with its deferred properties, or unchanged if its list has been evicted. */
  resolve(item: T): T
}

export function createLspResolveCache<T extends { data?: unknown }>(): LspResolveCache<T> {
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
