/** The outline and the folding ranges of a CQL file. */

import { createSpan, type Span } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { DocumentSymbol, FoldingRange } from '../editor-types.ts'
import { listScriptStatements, type ScriptStatement } from './names/statements.ts'
import { listDefinedColumns } from './names/written-names.ts'

/** Returns a symbol for each statement that creates or alters something, with the columns or fields that it defines. */
export const getCqlSymbols = (parsed: ParsedCql): readonly DocumentSymbol[] =>
  listScriptStatements(parsed).flatMap(statement => createSymbol(statement) ?? [])

function createSymbol({ operation, span }: ScriptStatement): DocumentSymbol | undefined {
  if (operation?.verb !== 'create' && operation?.verb !== 'alter') return undefined
  const { verb, objectKind, name, keyspace } = operation

  const children = listDefinedColumns(operation).map(
    ({ name, span, type }): DocumentSymbol => ({
      name,
      kind: 'column',
      ...(type && { detail: type }),
      span,
      nameSpan: span,
      children: [],
    }),
  )

  const isPlainTable = verb === 'create' && objectKind === 'table'
  return {
    name: keyspace === undefined ? name.value : `${keyspace}.${name.value}`,
    kind: objectKind === 'view' ? 'table' : objectKind,
    ...(!isPlainTable && { detail: verb === 'alter' || objectKind === 'keyspace' ? verb.toUpperCase() : objectKind }),
    span,
    nameSpan: name.span,
    children,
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
