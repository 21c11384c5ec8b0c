/**
 * Tests that regular expressions from playbooks either behave as in Python or are rejected, and terminate on any input.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  compilePythonRegex,
  matchesCompiledRegex,
  replacePythonRegexMatches,
} from '../../../server/src/core/deployments/ansible/python-regex.ts'

const bracketMatches = (pattern: string, subject: string) =>
  replacePythonRegexMatches(compilePythonRegex(pattern)!, subject, groups => `<${groups.join('|')}>`)

// The expected values are the results of `re.sub` in Python 3.11.
test.each([
  [String.raw`^(\w+)-(\d+)$`, 'db-12', '<db-12|db|12>'],
  ['(a)|b', 'ab', '<a|a><b|>'],
  ['$', 'a\nb\n', 'a\nb<>\n<>'],
  ['^.', 'a\nb', '<a>\nb'],
  ['.+', 'a\nb\n', '<a>\n<b>\n'],
  [String.raw`\n$`, 'a\nb\n', 'a\nb<\n>'],
  [String.raw`(\s+)b`, 'a\n\nb\n', 'a<\n\nb|\n\n>\n'],
  [String.raw`[^\n]+`, 'a\nb', '<a>\n<b>'],
  ['[]a-c-]+', 'x]b-', 'x<]b->'],
  ['a{02}', 'aaa', '<aa>a'],
  ['{a}', '{a}', '<{a}>'],
  ['x*', 'axb', '<>a<x><>b<>'],
  ['.', '😀', '<😀>'],
])('matches %j against %j as Python does', (pattern, subject, expected) => {
  expect(bracketMatches(pattern, subject)).toBe(expected)
})

test('match is anchored at the start, and fullmatch at both ends', () => {
  const matchInEachMode = (subject: string) =>
    (['search', 'match', 'fullmatch'] as const).map(mode =>
      matchesCompiledRegex(compilePythonRegex('a|ab')!, subject, mode),
    )
  expect(matchInEachMode('cab')).toEqual([true, false, false])
  expect(matchInEachMode('ab\n')).toEqual([true, true, false])
  expect(matchInEachMode('ab')).toEqual([true, true, true])
})

test('generated patterns match as in JavaScript, where both languages agree', () => {
  const atom = fc.constantFrom('a', 'b', '.', '[ab]', '[^a]', String.raw`\w`, String.raw`\n`, '(?:ab|a)')
  const quantifier = fc.constantFrom('', '', '*', '+', '?', '+?', '{2}', '{1,2}', '{1,}')
  const term = fc.oneof(
    fc.tuple(atom, quantifier).map(parts => parts.join('')),
    fc.constantFrom('^', '|', String.raw`\b`),
  )
  const subjects = fc.string({ unit: fc.constantFrom('a', 'b', 'c', ' ', '\n'), maxLength: 7 })
  fc.assert(
    fc.property(fc.string({ unit: term, maxLength: 4 }), subjects, (pattern, subject) => {
      expect(bracketMatches(pattern, subject)).toBe(subject.replace(new RegExp(pattern, 'g'), '<$&>'))
    }),
    { numRuns: 2000 },
  )
})

test('no pattern throws', () => {
  const patterns = fc.string({ unit: fc.constantFrom(...'ab09[]^$(){},-\\|*+?.:\n\ud800') })
  fc.assert(
    fc.property(patterns, pattern => {
      const regex = compilePythonRegex(pattern)
      if (regex) expect(replacePythonRegexMatches(regex, 'ab\n\ud800[9\n', ([match]) => match!)).toBe('ab\n\ud800[9\n')
    }),
    { numRuns: 2000 },
  )
})

test.each(['(a*)*b', '(?:a|a)*b', 'a*a*a*a*a*b', '(a+)+$b'])('%s does not backtrack exponentially', pattern => {
  expect(matchesCompiledRegex(compilePythonRegex(pattern)!, `${'a'.repeat(3000)}cb`, 'match')).toBe(false)
})

test.each([
  ['unsupported', ['(?=a)', '(?i)a', '(?P<n>a)', String.raw`(a)\1`, '(a){2}', 'a*+']],
  ['read differently by RE2', ['[[:alpha:]]', 'a{,3}', String.raw`\pL`, String.raw`\Qa\E`, '^*', '\f']],
  ['invalid', ['a**', '(', ')', '[', '[]', String.raw`[a\]`, '[b-a]', 'a{3,1}', '\\']],
  ['too large', ['a{1000}', 'a{999}'.repeat(3), '(?:a{999}){999}', 'a'.repeat(100_000), '('.repeat(100_000)]],
])('patterns that are %s are rejected', (_, patterns) => {
  expect(patterns.filter(pattern => compilePythonRegex(pattern) !== undefined)).toEqual([])
})
