/** Stands in for Vitest in `runner.ts`. It only collects the tests, and has no hooks, mocks or snapshots. */

import { LruCache } from '../../../server/src/core/cache/lru-cache.ts'

export { expect } from 'vitest'

type Body = (...values: readonly unknown[]) => unknown

export interface CollectedTest {
  readonly name: string
  readonly run: Body
}

export const collected: CollectedTest[] = []

function withEach(register: (name: string, body: Body) => unknown) {
  const each = (rows: readonly unknown[]) => (name: string, body: Body) => {
    for (const [index, row] of rows.entries()) register(`${name} (row ${index + 1})`, () => body(...[row].flat()))
  }
  return Object.assign(register, { each })
}

const usedCaches = new Set<LruCache<unknown, unknown>>()
const { set } = LruCache.prototype
LruCache.prototype.set = function (...values) {
  usedCaches.add(this)
  return set.apply(this, values)
}

/** These caches are keyed by text, so a new snapshot of the same files would get the results of an earlier mutant. */
function runWithEmptyCaches(body: Body): unknown {
  for (const cache of usedCaches) cache.clear()
  usedCaches.clear()
  return body()
}

export const test = withEach((name, body) => collected.push({ name, run: () => runWithEmptyCaches(body) }))
export const describe = withEach((_, body) => body())
