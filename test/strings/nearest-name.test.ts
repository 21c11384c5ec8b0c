/** A misspelt name finds the one that is meant: every letter counts, the first and the last too. */
import { describe, expect, test } from 'vitest'
import { editDistance, nearestName } from '../../server/src/core/strings/nearest-name.ts'

describe('the distance of two words', () => {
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
  ])('%j and %j: %d', (a, b, changes) => {
    expect(editDistance(a, b)).toBe(changes)
    expect(editDistance(b, a), 'the other way round').toBe(changes)
  })
})

describe('the nearest name', () => {
  test('is the one with the fewest changes, whatever stands first', () => {
    expect(nearestName('dc', ['dc1', 'db'])).toBe('dc1')
    expect(nearestName('num_tokns', ['num_racks', 'num_tokens'])).toBe('num_tokens')
    expect(nearestName('seed_providor', ['seed_provider', 'seed_providers'])).toBe('seed_provider')
    expect(nearestName('seed_providers', ['seed_provider', 'seed_providerx'])).toBe('seed_provider')
  })
  test('may differ in its last letter alone', () => {
    expect(nearestName('rack1', ['rack2', 'tack'])).toBe('rack2')
    expect(nearestName('abcx', ['abcy', 'abcx_long'])).toBe('abcy')
  })
  test('looks over upper and lower case', () => {
    expect(nearestName('DC1', ['dc1'])).toBe('dc1')
  })
  test('is none where more than a third is different', () => {
    expect(nearestName('abcdef', ['abxyef'])).toBe('abxyef')
    expect(nearestName('abcdef', ['axxxef'])).toBeUndefined()
    expect(nearestName('a', ['xyz'])).toBeUndefined()
    expect(nearestName('abc', [])).toBeUndefined()
  })
  test('is not looked for where no name is so long', () => {
    expect(nearestName('a'.repeat(101), ['a'.repeat(101)])).toBeUndefined()
    expect(nearestName('a'.repeat(100), ['a'.repeat(99)])).toBe('a'.repeat(99))
  })
})
