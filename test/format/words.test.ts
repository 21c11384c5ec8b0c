/** Lists that stay short, nouns in the plural, and sizes in the unit that a person would choose. */
import { expect, test } from 'vitest'
import { count, list, listFirst, sayBytes, trimNumber } from '../../server/src/core/format/words.ts'

const names = ['db1', 'db2', 'db3', 'db4', 'db5']

test('a list names a few and counts the rest', () => {
  expect(list([])).toBe('none')
  expect(list(names.slice(0, 1))).toBe('db1')
  expect(list(names.slice(0, 2))).toBe('db1 and db2')
  expect(list(names.slice(0, 3))).toBe('db1, db2 and db3')
  expect(list(names)).toBe('db1, db2 and 3 more')
  expect(list(names, 5)).toBe('db1, db2, db3, db4 and db5')
})
test('the first of a list, and how many are left', () => {
  expect(listFirst([], 3)).toBe('')
  expect(listFirst(names.slice(0, 3), 3)).toBe('db1, db2, db3')
  expect(listFirst(names, 3)).toBe('db1, db2, db3 and 2 more')
})
test('a number of things', () => {
  expect([0, 1, 2].map(number => count(number, 'node'))).toEqual(['0 nodes', '1 node', '2 nodes'])
  expect([1, 2].map(number => count(number, 'copy', 'copies'))).toEqual(['1 copy', '2 copies'])
})
test.each([
  [512, '512 bytes'],
  [1024, '1 KiB'],
  [1536, '1.5 KiB'],
  [2 ** 20, '1 MiB'],
  [8 * 2 ** 30, '8 GiB'],
])('%d bytes are %s', (bytes, words) => {
  expect(sayBytes(bytes)).toBe(words)
})
test('at most one decimal', () => {
  expect([1, 1.04, 1.05, 0.25, 12.34].map(trimNumber)).toEqual(['1', '1', '1.1', '0.3', '12.3'])
})
