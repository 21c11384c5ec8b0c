/** Tests which values the generational cache reuses and which it evicts. */
import { expect, test } from 'vitest'
import { GenerationalCache } from '../../../server/src/core/cache/generational-cache.ts'

const create = () => ({})

test('reuses a value while its inputs are identical', () => {
  const cache = new GenerationalCache()
  const input = {}
  const value = cache.getOrCompute('key', [input], create)
  cache.endGeneration()
  expect(cache.getOrCompute('key', [input], create)).toBe(value)
  expect(cache.getOrCompute('key', [{}], create)).not.toBe(value)
})

test('recomputes an invalid value from the outdated one', () => {
  const cache = new GenerationalCache()
  const increment = (outdated = 0) => outdated + 1
  const values = [1, 2, 3].map(() => {
    cache.endGeneration()
    return cache.getOrCompute<number>('key', [], increment, value => value >= 2)
  })
  expect(values).toEqual([1, 2, 2])
})

test('drops unused entries, but keeps the dependencies of a reused one', () => {
  const cache = new GenerationalCache()
  const getOuter = () => cache.getOrCompute('outer', [], () => cache.getOrCompute('inner', [], create))
  const inner = getOuter()
  const unused = cache.getOrCompute('unused', [], create)
  cache.endGeneration()
  getOuter()
  cache.endGeneration()
  expect(cache.getOrCompute('inner', [], create)).toBe(inner)
  expect(cache.getOrCompute('unused', [], create)).not.toBe(unused)
})

test('a fork starts with the same entries and does not affect the original', () => {
  const cache = new GenerationalCache()
  const value = cache.getOrCompute('key', [1], create)
  cache.endGeneration()
  const fork = cache.fork()
  expect(fork.getOrCompute('key', [1], create)).toBe(value)
  fork.getOrCompute('key', [2], create)
  fork.endGeneration()
  expect(cache.getOrCompute('key', [1], create)).toBe(value)
})

test('an abandoned computation keeps the entries that it has finished, and a finished one retains them', () => {
  const cache = new GenerationalCache()
  const seen: object[] = []
  const start = () =>
    cache.getOrRun('outer', [], function* () {
      seen.push(cache.getOrCompute('inner', [], create))
      yield
      return create()
    })

  start().next()
  const second = start()
  second.next()
  const between = cache.getOrCompute('between the steps', [], create)
  const outer = second.next().value
  expect(seen[1]).toBe(seen[0])

  cache.endGeneration()
  expect(start().next()).toEqual({ done: true, value: outer })
  cache.endGeneration()
  expect(cache.getOrCompute('inner', [], create)).toBe(seen[0])
  expect(cache.getOrCompute('between the steps', [], create)).not.toBe(between)
})
