/**
 * A least recently used (LRU) cache that is bounded by the total size of its entries, and a memoizer based on it.
 *
 * Do not key a `WeakMap` by a value from this cache: V8 moves the map's values to the old generation even when their
 * keys are dead.
 */

interface Entry<K, V> {
  readonly key: K
  value: V | undefined
  readonly size: number
  newer: Entry<K, V> | undefined
  older: Entry<K, V> | undefined
}

export class LruCache<K, V> {
  private readonly entries = new Map<K, Entry<K, V>>()
  private readonly maxSize: number
  private size = 0
  private newest: Entry<K, V> | undefined
  private oldest: Entry<K, V> | undefined

  /** `maxSize` limits the sum of the sizes that are passed to `set`. */
  constructor(maxSize: number) {
    this.maxSize = maxSize
  }

  get(key: K): V | undefined {
    const entry = this.entries.get(key)
    if (entry && entry !== this.newest) {
      this.unlink(entry)
      this.linkAsNewest(entry)
    }
    return entry?.value
  }

  /** Returns `value`. A value that is larger than the whole cache is not stored. */
  set(key: K, value: V, size = 1): V {
    const replaced = this.entries.get(key)
    if (replaced) this.evict(replaced)
    if (size > this.maxSize) return value
    const entry: Entry<K, V> = { key, value, size, newer: undefined, older: undefined }
    this.entries.set(key, entry)
    this.size += size
    this.linkAsNewest(entry)
    while (this.size > this.maxSize) this.evict(this.oldest!)
    return value
  }

  clear(): void {
    while (this.oldest) this.evict(this.oldest)
  }

  private evict(entry: Entry<K, V>): void {
    this.unlink(entry)
    this.entries.delete(entry.key)
    this.size -= entry.size
    // An evicted entry in V8's old generation would keep its value alive until the next full collection.
    entry.value = undefined
  }

  private unlink(entry: Entry<K, V>): void {
    const { newer, older } = entry
    if (newer) newer.older = older
    else this.newest = older
    if (older) older.newer = newer
    else this.oldest = newer
    entry.newer = entry.older = undefined
  }

  private linkAsNewest(entry: Entry<K, V>): void {
    entry.older = this.newest
    if (this.newest) this.newest.newer = entry
    else this.oldest = entry
    this.newest = entry
  }
}

/** The approximate size of an entry without its key, in characters. */
const entryOverhead = 100

/** Memoizes a function of a string in an LRU cache whose keys total at most `maxCharacters`. */
export function memoizeByText<V>(maxCharacters: number, compute: (text: string) => V): (text: string) => V {
  const cache = new LruCache<string, { readonly value: V }>(maxCharacters)
  return text => {
    const cached = cache.get(text)
    if (cached) return cached.value
    // In V8 a substring keeps the whole original string alive, so the key is a copy.
    const key = `${text} `.slice(0, -1)
    return cache.set(key, { value: compute(key) }, key.length + entryOverhead).value
  }
}
