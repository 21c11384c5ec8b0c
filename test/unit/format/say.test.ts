/** Tests message templates: lists, plural forms and omitted parts. */
import { expect, test } from 'vitest'
import { joinSentences, msg } from '../../../server/src/core/format/message-template.ts'

const nodes = ['db1', 'db2', 'db3', 'db4', 'db5'].map(name => ({ name }))

test('formats entities by name and abbreviates long lists', () => {
  expect(msg`${nodes[0]} cannot reach ${nodes.slice(1, 3)}`).toBe('db1 cannot reach db2 and db3')
  expect(msg`${nodes}`).toBe('db1, db2 and 3 more')
})

test('selects the singular or plural form from the adjacent value', () => {
  const missing = (names: string[]) => msg`${names} [is|are] missing on ${2} [node|nodes] [|and more]`
  expect(missing(['a'])).toBe('a is missing on 2 nodes and more')
  expect(missing(['a', 'b'])).toBe('a and b are missing on 2 nodes and more')
  expect(msg`The [seed|seeds] ${['10.0.0.1']}`).toBe('The seed 10.0.0.1')
})

test('does not treat interpolated text or plain brackets as plural forms', () => {
  expect(msg`${'[a|b]'} in [Peer]`).toBe('[a|b] in [Peer]')
})

test('omits false and undefined parts', () => {
  expect(msg`db1${undefined}${false} is down`).toBe('db1 is down')
  expect(joinSentences('One.', false, undefined, '', 'Two.')).toBe('One. Two.')
})
