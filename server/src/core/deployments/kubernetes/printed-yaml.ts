/**
 * Settings out of a resource as the text of a file of their own. What stands there in one piece is copied line by line,
 * so that findings and fixes reach into it; only what is merged or named by an alias is put together.
 */

import { memo } from '../../cache/memo.ts'
import type { RenderedText } from '../../source/rendered-file.ts'
import { type Span, spanOf, textAt } from '../../source/span.ts'
import type { YamlEntry, YamlMapping, YamlNode } from '../../syntax/yaml/yaml-tree.ts'

/** Aliases of aliases grow without a bound; no configuration comes near. */
const mostEntries = 2000

interface Printing {
  readonly to: RenderedText
  entries: number
}

/** The entries of a block, each beginning at the first column. */
export function printEntries(to: RenderedText, { entries }: YamlMapping): void {
  const printing: Printing = { to, entries: 0 }
  for (const entry of entries) printEntry(printing, entry, 0)
}

function printEntry(printing: Printing, entry: YamlEntry, indent: number): void {
  const { to } = printing
  const { key, value, span } = entry
  if (++printing.entries > mostEntries) return
  to.make(' '.repeat(indent), key.span)
  if (isOnePiece(entry)) copyLines(to, span, indent)
  else {
    to.copy(key.span)
    to.make(':', key.span)
    if (value) printValue(printing, value, indent)
  }
  to.make('\n', key.span)
}

function printValue(printing: Printing, value: YamlNode, indent: number): void {
  const { to } = printing
  if (value.kind === 'scalar' || (value.flow && isSelfContained(value))) {
    to.make(' ', value.span)
    printInLine(to, value)
  } else if (value.kind === 'mapping') {
    to.make(value.entries.length > 0 ? '\n' : ' {}', value.span)
    for (const entry of value.entries) printEntry(printing, entry, indent + 2)
  } else {
    to.make(value.items.length > 0 ? '' : ' []', value.span)
    for (const item of value.items) {
      if (++printing.entries > mostEntries) return
      to.make(`\n${' '.repeat(indent)}-`, value.span)
      if (item) printValue(printing, item, indent + 2)
    }
  }
}

/** A value that needs no lines of its own. */
function printInLine(to: RenderedText, value: YamlNode): void {
  const isBlock = value.kind === 'scalar' && (value.style === 'literal' || value.style === 'folded')
  if (isBlock || (value.kind === 'scalar' && textAt(value.span).includes('\n')))
    to.make(JSON.stringify(value.text), value.span)
  else to.copy(value.span)
}

/** The first line begins at the span, the others lose the columns that it stands at. */
function copyLines(to: RenderedText, { file, start, end: blockEnd }: Span, indent: number): void {
  const end = start + file.text.slice(start, blockEnd).trimEnd().length
  const column = start - (file.text.lastIndexOf('\n', start - 1) + 1)
  let from = start
  while (from <= end) {
    const next = file.text.indexOf('\n', from)
    const lineEnd = next < 0 || next >= end ? end : next
    to.copy(spanOf(file, from, lineEnd))
    if (lineEnd === end) return
    from = lineEnd + 1
    const stop = Math.min(from + column, end)
    while (from < stop && file.text[from] === ' ') from++
    to.make(`\n${' '.repeat(indent)}`, spanOf(file, lineEnd, lineEnd))
  }
}

/** It stands in a block as it is: nothing in it is merged from elsewhere or named by an alias. */
function isOnePiece({ key, value, span }: YamlEntry): boolean {
  const { file } = span
  if (!value) return file.text[span.end - 1] === ':'
  const between = file.text.slice(key.span.end, Math.min(value.span.start, key.span.end + 2))
  return /^:\s/.test(between) && value.span.file === file && value.span.end <= span.end && isSelfContained(value)
}

/** All that it holds stands inside of it, one behind the other. */
const isSelfContained = memo((node: YamlNode): boolean => {
  if (node.kind === 'scalar') return node.style !== 'plain' || !textAt(node.span).includes('\n')
  const inside =
    node.kind === 'sequence' ? node.items.filter(Boolean) : node.entries.flatMap(({ key, value }) => [key, value])
  let end = node.span.start
  return inside.every(child => {
    if (!child) return true
    const follows = child.span.file === node.span.file && child.span.start >= end && child.span.end <= node.span.end
    end = child.span.end
    return follows && isSelfContained(child)
  })
})
