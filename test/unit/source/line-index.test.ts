/** Whether two findings are on one line, so that one is shown in place of both. */
import { expect, test } from 'vitest'
import { shareLine } from '../../../server/src/core/source/line-index.ts'
import { createSpan } from '../../../server/src/core/source/span.ts'

const file = { path: 'a.txt', text: 'one two\nthree\nfour\n' }
const find = (text: string) => createSpan(file, file.text.indexOf(text), file.text.indexOf(text) + text.length)

test.each([
  ['two words of a line', find('one'), find('two'), true],
  ['words of two lines', find('two'), find('three'), false],
  ['a span that ends in the line of the other', find('two\nth'), find('ree'), true],
  ['a span that ends with its line break', find('two\n'), find('three'), false],
  ['an empty span at the start of a line', createSpan(file, 8, 8), find('three'), true],
  ['the same place in two texts', find('one'), createSpan({ ...file, text: 'other' }, 0, 3), false],
])('%s', (_, a, b, expected) => {
  expect([shareLine(a, b), shareLine(b, a)]).toEqual([expected, expected])
})
