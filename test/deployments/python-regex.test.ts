/** Patterns that files bring along mean what they mean to the engine of JavaScript, and end on any text. */
import { expect, test } from 'vitest'
import { matchIn, readPattern, replaceIn } from '../../server/src/core/strings/linear-pattern.ts'
import { chanceFrom } from '../model-check/chance.ts'

test('drawn patterns find what the engine finds', () => {
  const pieces = [
    'a',
    'b',
    '.',
    '[ab]',
    '[^a]',
    '(a|b)',
    '(?:ab|a)',
    String.raw`\w`,
    String.raw`\b`,
    '^',
    '|',
    '(b*)',
    'ab?',
  ]
  const signs = ['', '', '*', '+', '?', '*?', '+?', '{2}', '{1,2}', '{1,}']
  let compared = 0
  for (let seed = 0; seed < 4000; seed++) {
    const chance = chanceFrom(seed)
    const piece = () => {
      const item = chance.oneOf(pieces)
      return /^(?:\\b|\^|\||ab\?)$/.test(item) ? item : item + chance.oneOf(signs)
    }
    const source = Array.from({ length: chance.between(1, 4) }, piece).join('')
    const text = Array.from({ length: chance.between(0, 7) }, () => chance.oneOf(['a', 'b', 'c', ' '])).join('')
    const pattern = readPattern(source)
    // A repeated group that took nothing is undefined here and in Python, and empty to JavaScript, or the other way.
    if (!pattern || /\)[*+?{]|\*\)/.test(source)) continue
    compared++
    const found = new RegExp(source).exec(text)
    const mine = matchIn(pattern, text)
    expect([source, text, mine && text.slice(mine.start, mine.end), mine?.start]).toEqual([
      source,
      text,
      found?.[0],
      found?.index,
    ])
    expect(mine?.groups.slice(1)).toEqual(found ? [...found].slice(1) : undefined)
    expect(replaceIn(pattern, text, () => '-')).toBe(text.replace(new RegExp(source, 'g'), '-'))
  }
  expect(compared).toBeGreaterThan(1500)
})

test('what is slow elsewhere ends', () => {
  const text = 'a'.repeat(3000)
  for (const source of ['(a*)*b', '(?:a|a)*b', 'a*a*a*a*a*b', '(a+)+$b'])
    expect(matchIn(readPattern(source)!, text)).toBeUndefined()
})

test.each(['(?=a)', '(?P<n>a)', String.raw`(a)\1`, '[[:alpha:]]', 'a**', '(', ')', '[', 'a{999}{999}'])(
  '%s is none',
  source => {
    expect(readPattern(source)).toBeUndefined()
  },
)
