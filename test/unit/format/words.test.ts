/** Lists that stay short, nouns in the plural, and sizes in the unit that a person would choose. */
import { expect, test } from 'vitest'
import {
  formatBytes,
  formatDecimal,
  formatList,
  formatTruncatedList,
  pluralize,
} from '../../../server/src/core/format/text-format.ts'

const names = ['db1', 'db2', 'db3', 'db4', 'db5']

test('abbreviates a long list and counts the remaining items', () => {
  expect(formatList([])).toBe('none')
  expect(formatList(names.slice(0, 1))).toBe('db1')
  expect(formatList(names.slice(0, 2))).toBe('db1 and db2')
  expect(formatList(names.slice(0, 3))).toBe('db1, db2 and db3')
  expect(formatList(names)).toBe('db1, db2 and 3 more')
  expect(formatList(names, 5)).toBe('db1, db2, db3, db4 and db5')
})
test('lists the first items and counts the rest', () => {
  expect(formatTruncatedList([], 3)).toBe('')
  expect(formatTruncatedList(names.slice(0, 3), 3)).toBe('db1, db2, db3')
  expect(formatTruncatedList(names, 3)).toBe('db1, db2, db3 and 2 more')
})
test('pluralizes a noun by its count', () => {
  expect([0, 1, 2].map(number => pluralize(number, 'node'))).toEqual(['0 nodes', '1 node', '2 nodes'])
  expect([1, 2].map(number => pluralize(number, 'copy', 'copies'))).toEqual(['1 copy', '2 copies'])
})
test.each([
  [512, '512 bytes'],
  [1024, '1 KiB'],
  [1536, '1.5 KiB'],
  [2 ** 20, '1 MiB'],
  [8 * 2 ** 30, '8 GiB'],
])('formats %d bytes as %s', (bytes, expected) => {
  expect(formatBytes(bytes)).toBe(expected)
})
test('rounds to at most one decimal place', () => {
  expect([1, 1.04, 1.05, 0.25, 12.34].map(formatDecimal)).toEqual(['1', '1', '1.1', '0.3', '12.3'])
})
