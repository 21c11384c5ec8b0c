/**
 * Folding ranges for each file format. An editor that receives ranges turns off its own folding, so comment blocks are
 * included too.
 */

import { getLineStarts, getLineText } from '../source/line-index.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createSpan, getSpanText, type Span, trimSpanEnd } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { getCqlFoldingRanges } from './cql/symbols.ts'
import type { FoldingRange } from './editor-types.ts'

/**
 * Returns the ranges in no particular order. Returns undefined for files of other tools, which leaves folding to the
 * editor.
 */
export function getFoldingRanges(snapshot: Snapshot, path: string): readonly FoldingRange[] | undefined {
  const parsed = snapshot.parsed.get(path)
  if (!parsed || parsed.kind === 'unrecognised' || parsed.kind === 'image-script') return undefined
  const regions = listRegions(parsed)
    .map(trimSpanEnd)
    .filter(span => getSpanText(span).includes('\n'))
    .map((span): FoldingRange => ({ span, kind: 'region' }))
  const cqlRanges = parsed.kind === 'cql' ? getCqlFoldingRanges(parsed) : []
  return [...cqlRanges, ...regions, ...findCommentBlocks(parsed.file, parsed.kind === 'cql' ? /^(?:--|\/\/)/ : /^#/)]
}

function listRegions(parsed: ParsedFile): readonly Span[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
    case 'foretell-yaml':
      return parsed.root ? [...listYamlRegions(parsed.root)] : []
    case 'wireguard': {
      const { headers, insertAt } = parsed.interface
      const first = headers[0]
      const interfaceSection = first ? [createSpan(parsed.file, first.start, Math.max(first.end, insertAt.end))] : []
      return [...interfaceSection, ...parsed.peers.map(({ block }) => block)]
    }
    case 'cassandra-env':
      return findIndentedBlocks(parsed.file)
    default:
      return []
  }
}

function* listYamlRegions(node: YamlNode): Generator<Span> {
  if (node.kind === 'mapping')
    for (const { span, value } of node.entries) {
      yield span
      if (value) yield* listYamlRegions(value)
    }
  if (node.kind !== 'sequence') return
  for (const item of node.items)
    if (item) {
      if (item.kind !== 'scalar') yield item.span
      yield* listYamlRegions(item)
    }
}

/**
 * Finds each line together with the more indented lines after it, such as the functions and conditionals of a script.
 */
function findIndentedBlocks(file: SourceFile): readonly Span[] {
  const open: { readonly start: number; readonly depth: number }[] = []
  const blocks: Span[] = []
  let end = 0
  for (const [line, start] of getLineStarts(file).entries()) {
    const text = getLineText(file, line)
    if (text.trim() === '') continue
    const depth = text.length - text.trimStart().length
    while (open.length > 0 && open.at(-1)!.depth >= depth) blocks.push(createSpan(file, open.pop()!.start, end))
    open.push({ start, depth })
    end = start + text.length
  }
  return [...blocks, ...open.map(({ start }) => createSpan(file, start, end))]
}

/** Finds runs of consecutive comment lines. */
function findCommentBlocks(file: SourceFile, commentPattern: RegExp): readonly FoldingRange[] {
  const ranges: FoldingRange[] = []
  let blockStart: number | undefined
  let end = 0
  for (const [line, start] of [...getLineStarts(file), file.text.length].entries()) {
    const text = getLineText(file, line)
    if (commentPattern.test(text.trimStart())) {
      blockStart ??= start
      end = start + text.length
    } else {
      if (blockStart !== undefined && file.text.slice(blockStart, end).includes('\n'))
        ranges.push({ span: createSpan(file, blockStart, end), kind: 'comment' })
      blockStart = undefined
    }
  }
  return ranges
}
