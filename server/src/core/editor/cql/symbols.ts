/** Document symbols (keyspaces and tables) and folding ranges for CQL files. */

import { createSpan, type Span } from '../../source/span.ts'
import type { CqlName, CqlStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { DocumentSymbol, FoldingRange } from '../editor-types.ts'
import { resolveKeyspaceName } from './cursor-context.ts'

/**
 * Returns a symbol for each statement that creates or alters a keyspace, or creates a table or view, in source order.
 */
export function getCqlSymbols(parsed: ParsedCql): readonly DocumentSymbol[] {
  return parsed.statements.flatMap(statement => {
    switch (statement.kind) {
      case 'create-keyspace':
      case 'alter-keyspace':
        return statement.name ? createKeyspaceSymbol(statement, statement.name) : []
      case 'create-table':
      case 'create-view':
        return statement.name ? createTableSymbol(parsed, statement, statement.name) : []
      default:
        return []
    }
  })
}

function createKeyspaceSymbol({ kind, span }: CqlStatement, name: CqlName): DocumentSymbol {
  const detail = kind === 'create-keyspace' ? 'CREATE' : 'ALTER'
  return { name: name.text, kind: 'keyspace', detail, span, nameSpan: name.span, children: [] }
}

function createTableSymbol(parsed: ParsedCql, statement: CqlStatement, name: CqlName): DocumentSymbol {
  const keyspace = resolveKeyspaceName(parsed, statement)
  return {
    name: keyspace === undefined ? name.text : `${keyspace}.${name.text}`,
    kind: 'table',
    span: statement.span,
    nameSpan: name.span,
    children: [],
    ...(statement.kind === 'create-view' ? { detail: 'view' } : {}),
  }
}

/** Returns the folding ranges of multiline statements and block comments. */
export function getCqlFoldingRanges(parsed: ParsedCql): readonly FoldingRange[] {
  const { file, statements } = parsed
  const ranges: FoldingRange[] = []
  const add = (span: Span, kind: FoldingRange['kind']) => {
    const text = file.text.slice(span.start, span.end)
    if (text.trimEnd().includes('\n'))
      ranges.push({ span: createSpan(file, span.start, span.start + text.trimEnd().length), kind })
  }
  for (const { span, from, kind } of statements) {
    for (
      let open = file.text.indexOf('/*', from);
      open >= 0 && open < span.start;
      open = file.text.indexOf('/*', open + 2)
    ) {
      const close = file.text.indexOf('*/', open)
      if (close > 0 && close < span.start) add(createSpan(file, open, close + 2), 'comment')
    }
    if (kind !== 'cqlsh') add(span, 'region')
  }
  return ranges
}
