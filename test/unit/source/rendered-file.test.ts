/** Tests that a rendered file maps each character to its origin. */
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
} from '../../../server/src/core/source/rendered-file.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../../server/src/core/source/span.ts'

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

test('traces a value through the template to where the operator edits it', () => {
  const file = renderFile()
  expect(file.text).toBe('num_tokens: 16\nauthenticator: AllowAllAuthenticator\n')
  expect(getOriginChain(findSpan(file, '16')).map(formatSpan)).toEqual([
    'cassandra.yaml.j2: {{ tokens }}',
    'compose.yaml: "16"',
  ])
  expect(formatSpan(resolveOrigin(findSpan(file, 'tokens')))).toBe('cassandra.yaml.j2: tokens')
  expect(listOriginFiles(file).map(({ path }) => path)).toEqual(['cassandra.yaml.j2', 'compose.yaml'])
})

test('maps an edit back only if it is within verbatim text', () => {
  const file = renderFile()
  expect(mapEditToSource({ span: findSpan(file, 'num_tokens'), newText: 'x' })?.span).toEqual(
    findSpan(template, 'num_tokens'),
  )
  expect(mapEditToSource({ span: findSpan(file, '16'), newText: '8' })).toBeUndefined()
  expect(mapEditToSource({ span: findSpan(file, 'num_tokens: 16'), newText: '' })).toBeUndefined()
})

test("identifies text that comes from the image's defaults", () => {
  const file = renderFile()
  expect(isDeploymentDefault(findSpan(file, 'authenticator'))).toBe(true)
  expect(isDeploymentDefault(findSpan(file, '16'))).toBe(false)
})

test('maps an offset in a workspace file to offsets in the rendered file', () => {
  const file = renderFile()
  expect(findRenderedOffsets(file, template, 4)).toEqual([4])
  expect(findRenderedOffsets(file, compose, findSpan(compose, '"16"').start + 1)).toEqual([file.text.indexOf('16')])
  expect(findRenderedOffsets(file, compose, 0)).toEqual([])
})
