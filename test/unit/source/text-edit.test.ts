/**
 * Tests that text edits are applied in order of position, whatever their input order, and that the first of two
 * overlapping edits wins.
 */
import { expect, test } from 'vitest'
import { createSpan } from '../../../server/src/core/source/span.ts'
import { applyEdits, type TextEdit } from '../../../server/src/core/source/text-edit.ts'

const file = { path: 'cassandra.yaml', text: 'abcdefgh' }
const edit = (start: number, end: number, newText: string, target = file): TextEdit => ({
  span: createSpan(target, start, end),
  newText,
})

test('gives the same result for any order of edits', () => {
  const edits = [edit(6, 7, 'G'), edit(0, 1, 'A'), edit(3, 3, '+')]
  expect(applyEdits(file, edits)).toBe('Abc+defGh')
  expect(applyEdits(file, edits.toReversed())).toBe('Abc+defGh')
})
test('applies both of two adjacent edits', () => {
  expect(applyEdits(file, [edit(0, 2, '1'), edit(2, 4, '2')])).toBe('12efgh')
  expect(applyEdits(file, [edit(2, 4, '2'), edit(2, 2, '+')]), 'an insertion before what it stands at').toBe('ab+2efgh')
})
test('of two overlapping edits, applies the earlier one, or the shorter one if they start together', () => {
  expect(applyEdits(file, [edit(2, 6, 'long'), edit(2, 3, 'C')])).toBe('abCdefgh')
  expect(applyEdits(file, [edit(2, 3, 'C'), edit(2, 6, 'long')])).toBe('abCdefgh')
  expect(applyEdits(file, [edit(3, 5, '?'), edit(1, 4, '!')])).toBe('a!efgh')
})
test('ignores edits of other files', () => {
  expect(applyEdits(file, [edit(0, 8, '', { path: 'other.yaml', text: file.text })])).toBe(file.text)
})
