/** Rendered texts know where each character is written. */
import { expect, test } from 'vitest'
import {
  createRenderedFileBuilder,
  findRenderedOffsets,
  getOriginChain,
  isDeploymentDefault,
  listOriginFiles,
  mapEditToSource,
  type RenderedFile,
  resolveOrigin,
} from '../../server/src/core/source/rendered-file.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../server/src/core/source/span.ts'

const compose: SourceFile = { path: 'compose.yaml', text: 'db1:\n  TOKENS: "16"\n  image: cassandra:5.0\n' }
const template: SourceFile = { path: 'cassandra.yaml.j2', text: 'num_tokens: {{ tokens }}\n' }

const findSpan = (file: SourceFile, text: string): Span => {
  const start = file.text.indexOf(text)
  return createSpan(file, start, start + text.length)
}
const service = findSpan(compose, 'db1')

function renderFile(): RenderedFile {
  const builder = createRenderedFileBuilder()
  builder.appendVerbatim(findSpan(template, 'num_tokens: '))
  builder.appendComputed('16', findSpan(compose, '"16"'), [findSpan(template, '{{ tokens }}')])
  builder.appendDefault('\nauthenticator: AllowAllAuthenticator\n', findSpan(compose, 'cassandra:5.0'))
  return builder.build('compose.yaml/db1/cassandra.yaml', service)
}

const formatSpan = (span: Span) => `${span.file.path}: ${getSpanText(span)}`

test('a value is written where an operator edits, through the template', () => {
  const file = renderFile()
  expect(file.text).toBe('num_tokens: 16\nauthenticator: AllowAllAuthenticator\n')
  expect(getOriginChain(findSpan(file, '16')).map(formatSpan)).toEqual([
    'cassandra.yaml.j2: {{ tokens }}',
    'compose.yaml: "16"',
  ])
  expect(formatSpan(resolveOrigin(findSpan(file, 'tokens')))).toBe('cassandra.yaml.j2: tokens')
  expect(listOriginFiles(file).map(({ path }) => path)).toEqual(['cassandra.yaml.j2', 'compose.yaml'])
})

test('an edit reaches what is copied, and nothing else', () => {
  const file = renderFile()
  expect(mapEditToSource({ span: findSpan(file, 'num_tokens'), newText: 'x' })?.span).toEqual(
    findSpan(template, 'num_tokens'),
  )
  expect(mapEditToSource({ span: findSpan(file, '16'), newText: '8' })).toBeUndefined()
  expect(mapEditToSource({ span: findSpan(file, 'num_tokens: 16'), newText: '' })).toBeUndefined()
})

test('what the image ships is nobody’s here', () => {
  const file = renderFile()
  expect(isDeploymentDefault(findSpan(file, 'authenticator'))).toBe(true)
  expect(isDeploymentDefault(findSpan(file, '16'))).toBe(false)
})

test('the other way round: where a place of the workspace comes to stand', () => {
  const file = renderFile()
  expect(findRenderedOffsets(file, template, 4)).toEqual([4])
  expect(findRenderedOffsets(file, compose, findSpan(compose, '"16"').start + 1)).toEqual([file.text.indexOf('16')])
  expect(findRenderedOffsets(file, compose, 0)).toEqual([])
})
