/** What can be folded in each format. An editor that is answered folds nothing else, so comments are here as well. */

import { lineStarts, lineText } from '../source/line-index.ts'
import type { SourceFile } from '../source/source-file.ts'
import { type Span, spanOf, textAt, withoutEndingBlanks } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { cqlFoldingRanges } from './cql/symbols.ts'
import type { FoldingRange } from './editor-types.ts'

/** In no order; undefined for files of other tools, which are folded as their editor does it. */
export function foldingRangesOf(snapshot: Snapshot, path: string): readonly FoldingRange[] | undefined {
  const parsed = snapshot.parsed.get(path)
  if (!parsed || parsed.kind === 'unrecognised' || parsed.kind === 'image-script') return undefined
  const regions = regionsOf(parsed)
    .map(withoutEndingBlanks)
    .filter(span => textAt(span).includes('\n'))
    .map((span): FoldingRange => ({ span, kind: 'region' }))
  const ofCql = parsed.kind === 'cql' ? cqlFoldingRanges(parsed) : []
  return [...ofCql, ...regions, ...commentBlocks(parsed.file, parsed.kind === 'cql' ? /^(?:--|\/\/)/ : /^#/)]
}

function regionsOf(parsed: ParsedFile): readonly Span[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
    case 'foretell-yaml':
      return parsed.root ? [...yamlRegions(parsed.root)] : []
    case 'wireguard': {
      const { headers, insertAt } = parsed.interface
      const first = headers[0]
      const own = first ? [spanOf(parsed.file, first.start, Math.max(first.end, insertAt.end))] : []
      return [...own, ...parsed.peers.map(({ block }) => block)]
    }
    case 'cassandra-env':
      return indentedBlocks(parsed.file)
    default:
      return []
  }
}

function* yamlRegions(node: YamlNode): Generator<Span> {
  if (node.kind === 'mapping')
    for (const { span, value } of node.entries) {
      yield span
      if (value) yield* yamlRegions(value)
    }
  if (node.kind !== 'sequence') return
  for (const item of node.items)
    if (item) {
      if (item.kind !== 'scalar') yield item.span
      yield* yamlRegions(item)
    }
}

/** A line with the deeper ones below it: functions and conditions of a script. */
function indentedBlocks(file: SourceFile): readonly Span[] {
  const open: { readonly start: number; readonly depth: number }[] = []
  const found: Span[] = []
  let end = 0
  for (const [line, start] of lineStarts(file).entries()) {
    const text = lineText(file, line)
    if (text.trim() === '') continue
    const depth = text.length - text.trimStart().length
    while (open.length > 0 && open.at(-1)!.depth >= depth) found.push(spanOf(file, open.pop()!.start, end))
    open.push({ start, depth })
    end = start + text.length
  }
  return [...found, ...open.map(({ start }) => spanOf(file, start, end))]
}

/** Lines of comment that follow each other. */
function commentBlocks(file: SourceFile, sign: RegExp): readonly FoldingRange[] {
  const found: FoldingRange[] = []
  let first: number | undefined
  let end = 0
  for (const [line, start] of [...lineStarts(file), file.text.length].entries()) {
    const text = lineText(file, line)
    if (sign.test(text.trimStart())) {
      first ??= start
      end = start + text.length
    } else {
      if (first !== undefined && file.text.slice(first, end).includes('\n'))
        found.push({ span: spanOf(file, first, end), kind: 'comment' })
      first = undefined
    }
  }
  return found
}
