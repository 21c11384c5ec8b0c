/** Rendered texts know where each character is written. */
import { expect, test } from 'vitest'
import {
  chainOf,
  filesBehind,
  isShipped,
  type RenderedFile,
  renderedPlaces,
  renderedText,
  writtenAt,
  writtenEdit,
} from '../../server/src/core/source/rendered-file.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { type Span, spanOf, textAt } from '../../server/src/core/source/span.ts'

const compose: SourceFile = { path: 'compose.yaml', text: 'db1:\n  TOKENS: "16"\n  image: cassandra:5.0\n' }
const template: SourceFile = { path: 'cassandra.yaml.j2', text: 'num_tokens: {{ tokens }}\n' }

const find = (file: SourceFile, text: string): Span => {
  const start = file.text.indexOf(text)
  return spanOf(file, start, start + text.length)
}
const service = find(compose, 'db1')

function rendered(): RenderedFile {
  const text = renderedText()
  text.copy(find(template, 'num_tokens: '))
  text.make('16', find(compose, '"16"'), [find(template, '{{ tokens }}')])
  text.ship('\nauthenticator: AllowAllAuthenticator\n', find(compose, 'cassandra:5.0'))
  return text.finish('compose.yaml/db1/cassandra.yaml', service)
}

const shown = (span: Span) => `${span.file.path}: ${textAt(span)}`

test('a value is written where an operator edits, through the template', () => {
  const file = rendered()
  expect(file.text).toBe('num_tokens: 16\nauthenticator: AllowAllAuthenticator\n')
  expect(chainOf(find(file, '16')).map(shown)).toEqual(['cassandra.yaml.j2: {{ tokens }}', 'compose.yaml: "16"'])
  expect(shown(writtenAt(find(file, 'tokens')))).toBe('cassandra.yaml.j2: tokens')
  expect(filesBehind(file).map(({ path }) => path)).toEqual(['cassandra.yaml.j2', 'compose.yaml'])
})

test('an edit reaches what is copied, and nothing else', () => {
  const file = rendered()
  expect(writtenEdit({ at: find(file, 'num_tokens'), newText: 'x' })?.at).toEqual(find(template, 'num_tokens'))
  expect(writtenEdit({ at: find(file, '16'), newText: '8' })).toBeUndefined()
  expect(writtenEdit({ at: find(file, 'num_tokens: 16'), newText: '' })).toBeUndefined()
})

test('what the image ships is nobody’s here', () => {
  const file = rendered()
  expect(isShipped(find(file, 'authenticator'))).toBe(true)
  expect(isShipped(find(file, '16'))).toBe(false)
})

test('the other way round: where a place of the workspace comes to stand', () => {
  const file = rendered()
  expect(renderedPlaces(file, template, 4)).toEqual([4])
  expect(renderedPlaces(file, compose, find(compose, '"16"').start + 1)).toEqual([file.text.indexOf('16')])
  expect(renderedPlaces(file, compose, 0)).toEqual([])
})
