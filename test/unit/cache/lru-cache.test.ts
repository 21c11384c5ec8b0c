/** The LRU cache, compared with a list that is kept in order of use. */
import fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { LruCache, memoizeByText } from '../../../server/src/core/cache/lru-cache.ts'

test('holds the most recently used entries that fit', () => {
  const maxSize = 6
  const operation = fc.record({
    method: fc.constantFrom('get', 'get', 'get', 'set', 'set', 'set', 'clear'),
    key: fc.nat(5),
    size: fc.integer({ min: 1, max: maxSize + 1 }),
  })
  fc.assert(
    fc.property(fc.array(operation, { maxLength: 60, size: 'max' }), operations => {
      const cache = new LruCache<number, number>(maxSize)
      let expected: { key: number; value: number; size: number }[] = []
      for (const [value, { method, key, size }] of operations.entries()) {
        const existing = expected.find(entry => entry.key === key)
        expected = expected.filter(entry => entry !== existing)
        if (method === 'get') {
          expect(cache.get(key)).toBe(existing?.value)
          if (existing) expected.push(existing)
        } else if (method === 'set') {
          expect(cache.set(key, value, size)).toBe(value)
          if (size <= maxSize) expected.push({ key, value, size })
          while (expected.reduce((sum, entry) => sum + entry.size, 0) > maxSize) expected.shift()
        } else {
          cache.clear()
          expected = []
        }
      }
    }),
  )
})

test('memoizeByText caches undefined, and evicts by the length of the keys', () => {
  const compute = vi.fn((_text: string) => undefined)
  const memoized = memoizeByText(1500, compute)
  for (const letter of 'aabba') memoized(letter.repeat(1000))
  expect(compute.mock.calls.map(([text]) => text[0])).toEqual(['a', 'b', 'a'])
})
