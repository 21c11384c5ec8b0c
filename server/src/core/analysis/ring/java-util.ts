/**
 * Ports of java.util.Random and java.util.PriorityQueue. Cassandra's token allocation depends on their exact sequence
 * and order.
 */

const multiplier = 0x5deece66dn
const mask = (1n << 48n) - 1n

/**
 * Returns `nextDouble` of `new java.util.Random(seed)`, the linear congruential generator that its documentation
 * specifies.
 */
export function createJavaRandom(seed: number): () => number {
  let state = (BigInt(seed) ^ multiplier) & mask
  const next = (bits: bigint) => {
    state = (state * multiplier + 0xbn) & mask
    return state >> (48n - bits)
  }
  return () => Number((next(26n) << 27n) + next(27n)) / 2 ** 53
}

/** A binary max-heap that breaks ties in the same way as java.util.PriorityQueue. */
export interface JavaPriorityQueue<T> {
  add(weight: number, value: T): void
  /** Removes and returns the entry with the highest weight, or undefined if the heap is empty. */
  poll(): { readonly weight: number; readonly value: T } | undefined
  peek(): { readonly weight: number; readonly value: T } | undefined
}

export function createJavaMaxHeap<T>(): JavaPriorityQueue<T> {
  const heap: { readonly weight: number; readonly value: T }[] = []
  const compare = (a: { readonly weight: number }, b: { readonly weight: number }) => compareDoubles(b.weight, a.weight)
  return {
    add(weight, value) {
      const item = { weight, value }
      let k = heap.length
      heap.push(item)
      while (k > 0) {
        const parent = (k - 1) >>> 1
        if (compare(item, heap[parent]!) >= 0) break
        heap[k] = heap[parent]!
        k = parent
      }
      heap[k] = item
    },

    poll() {
      const first = heap[0]
      const last = heap.pop()
      if (!first || !last || heap.length === 0) return first

      const size = heap.length
      let k = 0
      while (k < size >>> 1) {
        let child = 2 * k + 1
        if (child + 1 < size && compare(heap[child]!, heap[child + 1]!) > 0) child++
        if (compare(last, heap[child]!) <= 0) break
        heap[k] = heap[child]!
        k = child
      }
      heap[k] = last
      return first
    },
    peek: () => heap[0],
  }
}

/** Compares like Java's Double.compare, where 0.0 is greater than -0.0. */
function compareDoubles(a: number, b: number): number {
  if (a < b) return -1
  if (a > b) return 1
  if (Object.is(a, b)) return 0
  return Object.is(a, -0) ? -1 : 1
}
