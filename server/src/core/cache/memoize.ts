/**
 * Memoization by object identity. A result lives as long as the objects that it is keyed by. Those objects are
 * immutable, so a result is never invalidated.
 */

/**
 * Each object has its own table of results, which is released with it. A table per function would stay at its largest
 * size after its keys are gone. The functions are held weakly, because some exist for only one snapshot.
 */
const resultsByObject = new WeakMap<WeakKey, WeakMap<object, unknown>>()

/** Memoizes a function of one object. */
export function memoize<K extends WeakKey, V>(compute: (key: K) => V): (key: K) => V {
  return function memoized(key: K): V {
    let results = resultsByObject.get(key)
    if (!results) {
      results = new WeakMap()
      resultsByObject.set(key, results)
    }

    const cached = results.get(memoized)
    if (cached !== undefined || results.has(memoized)) return cached as V
    const result = compute(key)
    results.set(memoized, result)
    return result
  }
}

/** Memoizes a function of an object and a primitive. All results live as long as the object. */
export function memoizeByKey<K extends WeakKey, N extends string | number | undefined, V>(
  compute: (owner: K, key: N) => V,
): (owner: K, key: N) => V {
  const getResults = memoize((_owner: K) => new Map<N, V>())
  return (owner, key) => {
    const results = getResults(owner)
    const cached = results.get(key)
    if (cached !== undefined || results.has(key)) return cached as V
    const result = compute(owner, key)
    results.set(key, result)
    return result
  }
}

/** An object first, then any objects and primitives. */
type CacheKey = readonly [WeakKey, ...unknown[]]

interface TrieNode {
  objects: WeakMap<WeakKey, TrieNode> | undefined
  primitives: Map<unknown, TrieNode> | undefined
  result: unknown
}

const notComputed = Symbol()
const createTrieNode = (): TrieNode => ({ objects: undefined, primitives: undefined, result: notComputed })

/**
 * Memoizes a function of several arguments under the key that `getKey` derives from them. The key must determine the
 * result. A result is released when any object in its key is.
 */
export function memoizeWithKey<Args extends readonly unknown[], V>(
  compute: (...args: Args) => V,
  getKey: (...args: Args) => CacheKey,
): (...args: Args) => V {
  const root = createTrieNode()
  return (...args) => {
    const node = findTrieNode(root, getKey(...args))
    if (node.result === notComputed) node.result = compute(...args)
    return node.result as V
  }
}

function findTrieNode(root: TrieNode, keys: CacheKey): TrieNode {
  let node = root
  for (const key of keys) {
    const isObject = typeof key === 'object' && key !== null
    if (isObject) node.objects ??= new WeakMap()
    else node.primitives ??= new Map()
    const children = (isObject ? node.objects : node.primitives) as Map<unknown, TrieNode>
    let child = children.get(key)
    if (!child) {
      child = createTrieNode()
      children.set(key, child)
    }
    node = child
  }
  return node
}

/** Memoizes the return value of a generator. Once a run has completed, later runs return it without yielding. */
export function memoizeGenerator<K extends WeakKey, Step, V extends object | undefined>(
  compute: (key: K) => Generator<Step, V, void>,
): (key: K) => Generator<Step, V, void> {
  const results = new WeakMap<K, V>()
  return function* (key) {
    const result = results.get(key) ?? (yield* compute(key))
    results.set(key, result)
    return result
  }
}

/** Memoizes a function without arguments. */
export function lazy<T>(compute: () => T): () => T {
  let result: { readonly value: T } | undefined
  return () => {
    result ??= { value: compute() }
    return result.value
  }
}
