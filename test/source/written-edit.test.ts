/** Edits of rendered files, as they come to stand where an operator writes. */
import { expect, test } from 'vitest'
import { deleteLines, insertAbove, insertBelow, replace } from '../../server/src/core/rules/line-edits.ts'
import { type RenderedFile, renderedText, writtenEdit } from '../../server/src/core/source/rendered-file.ts'
import { spanOf } from '../../server/src/core/source/span.ts'
import type { TextEdit } from '../../server/src/core/source/text-edit.ts'

const resource = {
  path: 'dc1.yaml',
  text: 'config:\n    num_tokens: 16\n    listen: {a: 1, b: 2} # both\n    last: 3\nsize: 3\n',
}
const placeOf = (text: string) => {
  const start = resource.text.indexOf(text)
  return spanOf(resource, start, start + text.length)
}
const rendered: RenderedFile = (() => {
  const text = renderedText()
  text.copy(placeOf('num_tokens: 16'))
  text.make('\n', placeOf('num_tokens'))
  text.copy(placeOf('b: 2'))
  text.make('\n', placeOf('b'))
  text.copy(placeOf('last: 3'))
  text.make('\n', placeOf('last'))
  text.ship('rpc_address: 0.0.0.0\n', placeOf('size'))
  return text.finish('dc1.yaml/pod/cassandra.yaml', placeOf('size'))
})()
const at = (text: string) => {
  const start = rendered.text.indexOf(text)
  return spanOf(rendered, start, start + text.length)
}

/** The resource after the edit of the rendered file. */
function written(edit: TextEdit): string | undefined {
  const found = writtenEdit(edit)
  return found && resource.text.slice(0, found.at.start) + found.newText + resource.text.slice(found.at.end)
}

test('a word is replaced where it stands', () => {
  expect(written(replace(at('16'), '8'))).toBe(resource.text.replace('16', '8'))
})

test('lines that are put in are as deep as their neighbours', () => {
  const wanted = resource.text.replace('num_tokens: 16\n', 'num_tokens: 16\n    seeds: x\n')
  expect(written(insertBelow(at('num_tokens'), 'seeds: x'))).toBe(wanted)
  expect(written(insertAbove(at('last'), 'seeds: x'))).toBe(resource.text.replace('    last', '    seeds: x\n    last'))
})

test('a line is taken out whole', () => {
  expect(written(deleteLines(at('last')))).toBe(resource.text.replace('    last: 3\n', ''))
})

test('what shares its line with others, or is written by nobody here, has no edit', () => {
  expect(written(deleteLines(at('b: 2')))).toBeUndefined()
  expect(written(insertBelow(at('b: 2'), 'c: 3'))).toBeUndefined()
  expect(written(deleteLines(at('rpc_address')))).toBeUndefined()
  expect(written(replace(at('0.0.0.0'), '::'))).toBeUndefined()
})
