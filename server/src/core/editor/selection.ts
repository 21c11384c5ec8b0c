/** What a selection grows to, step by step: the word, the value, the line's thing, its block, the file. */

import { lineStarts, lineText, positionAt } from '../source/line-index.ts'
import type { SourceFile } from '../source/source-file.ts'
import { type Span, spanOf, withoutEndingBlanks } from '../source/span.ts'
import type { ParsedCql } from '../syntax/cql/file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { documentSymbolsOf } from './document-symbols.ts'
import type { DocumentSymbol } from './editor-types.ts'

/** From the innermost outwards, each inside the next; the last is the whole file. */
export function selectionsAt(snapshot: Snapshot, path: string, offset: number): readonly Span[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  const { file } = parsed
  const parts = [...partsOf(parsed, offset), ...outline(documentSymbolsOf(snapshot, path))]
  const things = [...wordsAround(file, offset), ...parts.map(withoutEndingBlanks), spanOf(file, 0, file.text.length)]
  const around = things.filter(({ start, end }) => start <= offset && offset <= end && end > start)
  const grown: Span[] = []
  for (const span of around.sort((a, b) => a.end - a.start - (b.end - b.start))) {
    const last = grown.at(-1)
    if (!last || (span.start <= last.start && span.end >= last.end && span.end - span.start > last.end - last.start))
      grown.push(span)
  }
  return grown
}

/** The word, and what stands between blanks, commas and brackets: an address, a duration, a name with a dot. */
function wordsAround(file: SourceFile, offset: number): readonly Span[] {
  const { line } = positionAt(file, offset)
  const start = lineStarts(file)[line]!
  const text = lineText(file, line)
  const column = offset - start
  return [/\w/, /[^\s,;=(){}[\]'"]/].map(inside => {
    let [from, to] = [column, column]
    while (from > 0 && inside.test(text[from - 1]!)) from--
    while (to < text.length && inside.test(text[to]!)) to++
    return spanOf(file, start + from, start + to)
  })
}

/** What the format's reader tells apart. */
function partsOf(parsed: ParsedFile, offset: number): readonly Span[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
    case 'foretell-yaml':
      return parsed.root ? [...yamlAround(parsed.root, offset)] : []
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
      return cqlAround(parsed, offset)
    default:
      return []
  }
}

function* yamlAround(node: YamlNode, offset: number): Generator<Span> {
  if (offset < node.span.start || offset > node.span.end) return
  yield node.span
  if (node.kind === 'sequence') for (const item of node.items) if (item) yield* yamlAround(item, offset)
  if (node.kind !== 'mapping') return
  for (const { key, value, span } of node.entries) {
    if (offset < span.start || offset > span.end) continue
    yield span
    yield key.span
    if (value) yield* yamlAround(value, offset)
  }
}

/** The statement, and each pair of brackets and quotes around the place, with them and without. */
function cqlAround({ file, statements }: ParsedCql, offset: number): readonly Span[] {
  const statement = statements.find(({ span }) => span.start <= offset && offset <= span.end)
  if (!statement) return []
  const found: Span[] = [statement.span]
  if (!('tree' in statement)) return found
  const open: number[] = []
  for (const { text, kind, start, end } of statement.tree.tokens.slice(statement.tree.first)) {
    if (kind === 'string' || kind === 'quoted-name')
      found.push(spanOf(file, start, end), spanOf(file, start + 1, end - 1))
    if (kind !== 'symbol') continue
    if (text === '(' || text === '{' || text === '[') open.push(start)
    if (text !== ')' && text !== '}' && text !== ']') continue
    const begin = open.pop()
    if (begin !== undefined) found.push(spanOf(file, begin, end), spanOf(file, begin + 1, end - 1))
  }
  return found
}

function outline(symbols: readonly DocumentSymbol[]): readonly Span[] {
  return symbols.flatMap(({ span, children }) => [span, ...outline(children)])
}
