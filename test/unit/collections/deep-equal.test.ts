/** Tests structural equality of plain data. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { isDeepEqual } from '../../../server/src/core/collections/deep-equal.ts'

test('a value equals its clone', () => {
  const data = fc.anything({ withMap: true, withSet: true, withTypedArray: true, withBigInt: true, maxDepth: 2 })
  fc.assert(fc.property(data, value => isDeepEqual(value, structuredClone(value))))
})

test.each<[unknown, unknown]>([
  [[1], [2]],
  [new Set([1]), new Set([2])],
  [new Map([[1, 'a']]), new Map([[1, 'b']])],
  [{ a: undefined }, { b: undefined }],
  [Int32Array.of(1), Int32Array.of(2)],
  [[], {}],
])('%o differs from %o', (a, b) => expect(isDeepEqual(a, b)).toBe(false))
