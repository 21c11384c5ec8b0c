/** A valid example that is written as one edit of the invalid one. */
import { expect, test } from 'vitest'
import { applyExampleEdit } from '../../../server/src/core/rules/example-edit.ts'

const invalid = '#- cassandra.yaml\nnum_tokens: 256\n#           ^^^ info[tokens/many-tokens]: 256\nport: 7000\n'

test('the marks go, and the new text is taken literally', () => {
  expect(applyExampleEdit(invalid, { replace: '256', with: '$&' })).toBe(
    '#- cassandra.yaml\nnum_tokens: $&\nport: 7000\n',
  )
})

test.each([
  ['512', 0],
  [': ', 2],
])('an edit of "%s" has no single place, and is refused', (replace, count) => {
  expect(() => applyExampleEdit(invalid, { replace, with: '' })).toThrow(`occurs ${count} times`)
})
