/**
 * Prints the settings of a resource as a standalone YAML file. Contiguous text is copied line by line, so that findings
 * and fixes map back to it. Only merged or aliased values are reassembled.
 */

import { memoize } from '../../cache/memoize.ts'
import { inputLimits, throwIfOverLimit } from '../../source/limits.ts'
import type { RenderedFileBuilder } from '../../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

interface Printer {
  readonly output: RenderedFileBuilder
  entryCount: number
}

/** Prints the entries of a mapping, each starting in the first column. */
export function printYamlEntries(output: RenderedFileBuilder, { entries }: YamlMapping): void {
  const printer: Printer = { output, entryCount: 0 }
  for (const entry of entries) printEntry(printer, entry, 0)
}

function printEntry(printer: Printer, entry: YamlEntry, indent: number): void {
  const { output } = printer
  const { key, value, span } = entry
  throwIfOverLimit(inputLimits.operatorSettings, ++printer.entryCount, key.span)
  output.appendComputed(' '.repeat(indent), key.span)
  if (isContiguous(entry)) copyLines(output, span, indent)
  else {
    if (isRewritten(key)) output.appendComputed(key.text, key.span)
    else output.appendVerbatim(key.span)
    output.appendComputed(':', key.span)
    if (value) printValue(printer, value, indent)
  }
  output.appendComputed('\n', key.span)
}

function printValue(printer: Printer, value: YamlNode, indent: number): void {
  const { output } = printer
  if (value.kind === 'scalar' || (value.flow && isSelfContained(value) && !hasTab(value.span))) {
    output.appendComputed(' ', value.span)
    printInline(output, value)
  } else if (value.kind === 'mapping') {
    output.appendComputed(value.entries.length > 0 ? '\n' : ' {}', value.span)
    for (const entry of value.entries) printEntry(printer, entry, indent + 2)
  } else {
    output.appendComputed(value.items.length > 0 ? '' : ' []', value.span)
    for (const item of value.items) {
      throwIfOverLimit(inputLimits.operatorSettings, ++printer.entryCount, value.span)
      output.appendComputed(`\n${' '.repeat(indent)}-`, value.span)
      if (item) printValue(printer, item, indent + 2)
    }
  }
}

/** Prints a value that needs no lines of its own. */
function printInline(output: RenderedFileBuilder, value: YamlNode): void {
  const isBlock = value.kind === 'scalar' && (value.style === 'literal' || value.style === 'folded')
  if (value.kind === 'scalar' && isIntegerWithExponent(value))
    output.appendComputed(`${Number(value.text)}`, value.span)
  else if (value.kind === 'scalar' && isRewritten(value) && /^[\w.-]+$/.test(value.text))
    output.appendComputed(value.text, value.span)
  else if (
    isBlock ||
    (value.kind === 'scalar' && isRewritten(value)) ||
    (value.kind === 'scalar' && getSpanText(value.span).includes('\n'))
  )
    output.appendComputed(JSON.stringify(value.text), value.span)
  else output.appendVerbatim(value.span)
}

/** Checks for a scalar that Kustomize has computed, whose span holds another text. */
const isRewritten = ({ style, text, span }: YamlScalar): boolean => style === 'plain' && getSpanText(span) !== text

/** Helm prints 3600000 as `3.6e+06`, and Kubernetes turns that into an integer again. */
const isIntegerWithExponent = ({ style, text }: YamlScalar): boolean =>
  style === 'plain' && /^\d(?:\.\d{1,15})?e\+\d\d$/.test(text) && Number.isSafeInteger(Number(text))

/** Copies a span line by line. Lines after the first lose the indentation of the span's start column. */
function copyLines(output: RenderedFileBuilder, { file, start, end: blockEnd }: Span, indent: number): void {
  const end = start + file.text.slice(start, blockEnd).trimEnd().length
  const column = start - (file.text.lastIndexOf('\n', start - 1) + 1)
  let offset = start
  while (offset <= end) {
    const next = file.text.indexOf('\n', offset)
    const lineEnd = next < 0 || next >= end ? end : next
    output.appendVerbatim(createSpan(file, offset, lineEnd))
    if (lineEnd === end) return
    offset = lineEnd + 1
    const stop = Math.min(offset + column, end)
    while (offset < stop && file.text[offset] === ' ') offset++
    output.appendComputed(`\n${' '.repeat(indent)}`, createSpan(file, lineEnd, lineEnd))
  }
}

/** Kubernetes accepts tabs between tokens, but SnakeYAML, which reads the printed file, does not. */
const hasTab = (span: Span): boolean => getSpanText(span).includes('\t')

/** Checks whether an entry can be copied verbatim, with nothing merged from elsewhere or referenced by an alias. */
function isContiguous({ key, value, span }: YamlEntry): boolean {
  const { file } = span
  if (hasTab(span)) return false
  if (!value) return file.text[span.end - 1] === ':'
  const between = file.text.slice(key.span.end, Math.min(value.span.start, key.span.end + 2))
  return /^:\s/.test(between) && value.span.file === file && value.span.end <= span.end && isSelfContained(value)
}

/** Checks whether all children of a node lie inside its span, in order. */
const isSelfContained = memoize((node: YamlNode): boolean => {
  if (node.kind === 'scalar') return !isRewritten(node) && !isIntegerWithExponent(node)
  if (node.span.start === node.span.end) return false
  const children =
    node.kind === 'sequence' ? node.items.filter(Boolean) : node.entries.flatMap(({ key, value }) => [key, value])
  let end = node.span.start
  return children.every(child => {
    if (!child) return true
    const follows = child.span.file === node.span.file && child.span.start >= end && child.span.end <= node.span.end
    end = child.span.end
    return follows && isSelfContained(child)
  })
})
