/** Tests suggestions for misspelled names. Every character counts, including the first and the last. */
import { describe, expect, test } from 'vitest'
import { computeEditDistance, findClosestName } from '../../../server/src/core/strings/closest-name.ts'

describe('edit distance', () => {
  test.each([
    ['', '', 0],
    ['', 'abc', 3],
    ['abc', '', 3],
    ['abc', 'abc', 0],
    ['abc', 'abd', 1],
    ['abc', 'xbc', 1],
    ['abc', 'ab', 1],
    ['ab', 'abc', 1],
    ['abc', 'bc', 1],
    ['abcd', 'acbd', 1],
    ['abdc', 'abcd', 1],
    ['abcd', 'badc', 2],
    ['kitten', 'sitting', 3],
  ])('%j and %j: %d', (a, b, expected) => {
    expect(computeEditDistance(a, b)).toBe(expected)
    expect(computeEditDistance(b, a), 'the other way round').toBe(expected)
  })
})

describe('closest name', () => {
  test('is the candidate with the fewest edits, regardless of order', () => {
    expect(findClosestName('dc', ['dc1', 'db'])).toBe('dc1')
    expect(findClosestName('num_tokns', ['num_racks', 'num_tokens'])).toBe('num_tokens')
    expect(findClosestName('seed_providor', ['seed_provider', 'seed_providers'])).toBe('seed_provider')
    expect(findClosestName('seed_providers', ['seed_provider', 'seed_providerx'])).toBe('seed_provider')
  })
  test('may differ in only the last character', () => {
    expect(findClosestName('rack1', ['rack2', 'tack'])).toBe('rack2')
    expect(findClosestName('abcx', ['abcy', 'abcx_long'])).toBe('abcy')
  })
  test('ignores case', () => {
    expect(findClosestName('DC1', ['dc1'])).toBe('dc1')
  })
  test('is undefined when more than a third of the characters differ', () => {
    expect(findClosestName('abcdef', ['abxyef'])).toBe('abxyef')
    expect(findClosestName('abcdef', ['axxxef'])).toBeUndefined()
    expect(findClosestName('a', ['xyz'])).toBeUndefined()
    expect(findClosestName('abc', [])).toBeUndefined()
  })
  test('is undefined for a name longer than 100 characters', () => {
    expect(findClosestName('a'.repeat(101), ['a'.repeat(101)])).toBeUndefined()
    expect(findClosestName('a'.repeat(100), ['a'.repeat(99)])).toBe('a'.repeat(99))
  })
})
