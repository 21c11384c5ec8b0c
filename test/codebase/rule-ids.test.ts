/** The compiler cannot tell whether a string names a rule, or whether the name of a rule steers behavior. */
import { expect, test } from 'vitest'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { productFiles, readSource } from '../support/source-files.ts'

const ids = new Set(allRules.flatMap(({ id, formerId }) => [id, formerId ?? []].flat()))
const groups = [...new Set([...ids].map(id => id.split('/')[0]))].join('|')

const findAll = (pattern: RegExp) =>
  productFiles.flatMap(path => Array.from(readSource(path).matchAll(pattern), match => ({ path, text: match[1]! })))

test('every rule id in the source names a rule', () => {
  const written = findAll(new RegExp(`'((?:${groups})/[a-z\\d-]+)'`, 'g'))
  expect(written.length).toBeGreaterThan(ids.size)
  expect(written.filter(({ text }) => !ids.has(text))).toEqual([
    // The example of the rule about unknown ids.
    { path: 'server/src/core/rules/suppressions/unknown-rule.ts', text: 'syntax/properties-trailing-coment' },
  ])
})

test('no code matches a part of an id other than its group', () => {
  const byMethod = /\b(rule\.(?:endsWith|includes)\('[^*]|rule\.startsWith\('[a-z]+\/[a-z])/g
  const byPattern = new RegExp(`[(^|:]((?:${groups})\\\\/[a-z(][^/]*)`, 'g')
  const byLiteral = /(\/[^/\n]*[^/\n\\]\/\.test\((?:\w+\.)?rule\))/g
  expect([byMethod, byPattern].flatMap(findAll)).toEqual([])
  expect(findAll(byLiteral).filter(({ text }) => !text.includes('\\//'))).toEqual([])
})
