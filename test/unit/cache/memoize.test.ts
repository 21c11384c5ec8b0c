/** Tests memoization with derived keys, and memoization of generators. */
import { expect, test, vi } from 'vitest'
import { memoizeGenerator, memoizeWithKey } from '../../../server/src/core/cache/memoize.ts'

test('memoizeWithKey compares objects by identity and primitives by value, and caches undefined', () => {
  const compute = vi.fn((_owner: object, _key: unknown) => undefined)
  const memoized = memoizeWithKey(compute, (owner, key) => [owner, key])
  const [owner, keys] = [{}, [{}, {}, 1, '1', null, undefined]]
  for (const key of [...keys, ...keys]) memoized(owner, key)
  expect(compute).toHaveBeenCalledTimes(keys.length)
  memoized({}, 1)
  expect(compute).toHaveBeenCalledTimes(keys.length + 1)
})

test('memoizeGenerator caches only a completed run', () => {
  const run = memoizeGenerator(function* (_key: object) {
    yield 'step'
    return ['result']
  })
  const key = {}
  run(key).next()
  expect([...run(key)]).toEqual(['step'])
  expect(run(key).next()).toEqual({ done: true, value: ['result'] })
})
