/**
 * Selection ranges, the steps by which a selection expands: the word, the value, the entry on the line, its block and
 * the file.
 */

import { getLineStarts, getLineText, offsetToPosition } from '../source/line-index.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createSpan, type Span, trimSpanEnd } from '../source/span.ts'
import type { ParsedCql } from '../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { getDocumentSymbols } from './document-symbols.ts'
import type { DocumentSymbol } from './editor-types.ts'

/** Returns the ranges from the innermost outward, each inside the next. The last one is the whole file. */
export function getSelectionRanges(snapshot: Snapshot, path: string, offset: number): readonly Span[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  const { file } = parsed
  const parts = [...listSyntaxSpans(parsed, offset), ...listSymbolSpans(getDocumentSymbols(snapshot, path))]
  const candidates = [...listWordSpans(file, offset), ...parts.map(trimSpanEnd), createSpan(file, 0, file.text.length)]
  const enclosing = candidates.filter(({ start, end }) => start <= offset && offset <= end && end > start)
  const ranges: Span[] = []
  for (const span of enclosing.sort((a, b) => a.end - a.start - (b.end - b.start))) {
    const last = ranges.at(-1)
    if (!last || (span.start <= last.start && span.end >= last.end && span.end - span.start > last.end - last.start))
      ranges.push(span)
  }
  return ranges
}

/**
 * Returns the word at an offset, and the text between spaces, commas and brackets, such as an address, a duration or a
 * dotted name.
 */
function listWordSpans(file: SourceFile, offset: number): readonly Span[] {
  const { line } = offsetToPosition(file, offset)
  const start = getLineStarts(file)[line]!
  const text = getLineText(file, line)
  const column = offset - start
  return [/\w/, /[^\s,;=(){}[\]'"]/].map(charPattern => {
    let [from, to] = [column, column]
    while (from > 0 && charPattern.test(text[from - 1]!)) from--
    while (to < text.length && charPattern.test(text[to]!)) to++
    return createSpan(file, start + from, start + to)
  })
}

/** Lists the spans of the syntax elements that the file's parser distinguishes. */
function listSyntaxSpans(parsed: ParsedFile, offset: number): readonly Span[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
    case 'foretell-yaml':
      return parsed.root ? [...listYamlSpans(parsed.root, offset)] : []
    case 'rackdc':
    case 'topology':
      return parsed.entries.flatMap(({ valueSpan, span }) => [valueSpan, span])
    case 'wireguard':
      return [
        ...parsed.settings.flatMap(({ valueSpan, lineSpan }) => [valueSpan, lineSpan]),
        ...parsed.peers.map(({ block }) => block),
      ]
    case 'jvm-options':
      return parsed.lines.map(({ span }) => span)
    case 'cassandra-env':
      return parsed.assignments.flatMap(({ valueSpan, span }) => [valueSpan, span])
    case 'cql':
      return listCqlSpans(parsed, offset)
    default:
      return []
  }
}

function* listYamlSpans(node: YamlNode, offset: number): Generator<Span> {
  if (offset < node.span.start || offset > node.span.end) return
  yield node.span
  if (node.kind === 'sequence') for (const item of node.items) if (item) yield* listYamlSpans(item, offset)
  if (node.kind !== 'mapping') return
  for (const { key, value, span } of node.entries) {
    if (offset < span.start || offset > span.end) continue
    yield span
    yield key.span
    if (value) yield* listYamlSpans(value, offset)
  }
}

/** Lists the statement at an offset, and each pair of brackets or quotes in it, with and without the delimiters. */
function listCqlSpans({ file, statements }: ParsedCql, offset: number): readonly Span[] {
  const statement = statements.find(({ span }) => span.start <= offset && offset <= span.end)
  if (!statement) return []
  const spans: Span[] = [statement.span]
  if (!('tree' in statement)) return spans
  const open: number[] = []
  for (const { text, kind, start, end } of statement.tree.tokens.slice(statement.tree.firstIndex)) {
    if (kind === 'string' || kind === 'quoted-name')
      spans.push(createSpan(file, start, end), createSpan(file, start + 1, end - 1))
    if (kind !== 'symbol') continue
    if (text === '(' || text === '{' || text === '[') open.push(start)
    if (text !== ')' && text !== '}' && text !== ']') continue
    const begin = open.pop()
    if (begin !== undefined) spans.push(createSpan(file, begin, end), createSpan(file, begin + 1, end - 1))
  }
  return spans
}

function listSymbolSpans(symbols: readonly DocumentSymbol[]): readonly Span[] {
  return symbols.flatMap(({ span, children }) => [span, ...listSymbolSpans(children)])
}
