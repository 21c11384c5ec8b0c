/** Tests that edits of a rendered file are mapped back to the source file that the operator maintains. */
import { expect, test } from 'vitest'
import {
  deleteLines,
  insertLineAbove,
  insertLinesBelow,
  replaceSpan,
} from '../../../server/src/core/rules/shared/line-edits.ts'
import {
  createRenderedFileBuilder,
  mapEditToSource,
  type RenderedFile,
} from '../../../server/src/core/source/rendered-file.ts'
import { createSpan } from '../../../server/src/core/source/span.ts'
import type { TextEdit } from '../../../server/src/core/source/text-edit.ts'

const resource = {
  path: 'dc1.yaml',
  text: 'config:\n    num_tokens: 16\n    listen: {a: 1, b: 2} # both\n    last: 3\nsize: 3\n',
}
const findSourceSpan = (text: string) => {
  const start = resource.text.indexOf(text)
  return createSpan(resource, start, start + text.length)
}
const rendered: RenderedFile = (() => {
  const builder = createRenderedFileBuilder()
  builder.appendVerbatim(findSourceSpan('num_tokens: 16'))
  builder.appendComputed('\n', findSourceSpan('num_tokens'))
  builder.appendVerbatim(findSourceSpan('b: 2'))
  builder.appendComputed('\n', findSourceSpan('b'))
  builder.appendVerbatim(findSourceSpan('last: 3'))
  builder.appendComputed('\n', findSourceSpan('last'))
  builder.appendDefault('rpc_address: 0.0.0.0\n', findSourceSpan('size'))
  return builder.build('dc1.yaml/pod/cassandra.yaml', findSourceSpan('size'))
})()
const findRenderedSpan = (text: string) => {
  const start = rendered.text.indexOf(text)
  return createSpan(rendered, start, start + text.length)
}

/** Maps an edit of the rendered file back, and returns the resulting text of the resource. */
function applyToSource(edit: TextEdit): string | undefined {
  const sourceEdit = mapEditToSource(edit)
  return (
    sourceEdit &&
    resource.text.slice(0, sourceEdit.span.start) + sourceEdit.newText + resource.text.slice(sourceEdit.span.end)
  )
}

test('replaces a value at its origin', () => {
  expect(applyToSource(replaceSpan(findRenderedSpan('16'), '8'))).toBe(resource.text.replace('16', '8'))
})

test('indents inserted lines like their neighbors', () => {
  const expected = resource.text.replace('num_tokens: 16\n', 'num_tokens: 16\n    seeds: x\n')
  expect(applyToSource(insertLinesBelow(findRenderedSpan('num_tokens'), 'seeds: x'))).toBe(expected)
  expect(applyToSource(insertLineAbove(findRenderedSpan('last'), 'seeds: x'))).toBe(
    resource.text.replace('    last', '    seeds: x\n    last'),
  )
})

test('deletes a whole line', () => {
  expect(applyToSource(deleteLines(findRenderedSpan('last')))).toBe(resource.text.replace('    last: 3\n', ''))
})

test('has no edit for text that shares its source line or comes from the defaults', () => {
  expect(applyToSource(deleteLines(findRenderedSpan('b: 2')))).toBeUndefined()
  expect(applyToSource(insertLinesBelow(findRenderedSpan('b: 2'), 'c: 3'))).toBeUndefined()
  expect(applyToSource(deleteLines(findRenderedSpan('rpc_address')))).toBeUndefined()
  expect(applyToSource(replaceSpan(findRenderedSpan('0.0.0.0'), '::'))).toBeUndefined()
})
