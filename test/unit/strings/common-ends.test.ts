/** Tests the unchanged ends of an edited text, also at the borders of the slices that are compared. */
import { expect, test } from 'vitest'
import { measureCommonEnds } from '../../../server/src/core/strings/common-ends.ts'

const lengths = [0, 1, 1023, 1024, 1025, 3000]

test.each(lengths)('an edit after %i characters', prefix => {
  for (const suffix of lengths) {
    const around = (middle: string) => 'a'.repeat(prefix) + middle + 'b'.repeat(suffix)
    expect(measureCommonEnds(around('x'), around('yz'))).toEqual({ prefix, suffix })
  }
})

test.each(lengths)('both ends cover a text of %i equal characters that gets one more', length => {
  expect(measureCommonEnds('a'.repeat(length), 'a'.repeat(length + 1))).toEqual({ prefix: length, suffix: length })
})
