/** Finds the parts of a column's type that need `frozen<…>`. */

import { createSpan, type Span } from '../../../source/span.ts'
import type { TextEdit } from '../../../source/text-edit.ts'
import { type CqlType, formatCqlType, isMultiCell, parseCqlType } from '../../../syntax/cql/column-type.ts'
import { consumeCqlSymbol } from '../../../syntax/cql/cursor.ts'
import { parseColumnDefinitions } from '../../../syntax/cql/definitions.ts'
import { tokenizeCql } from '../../../syntax/cql/lexer.ts'
import type { ReplayError } from './replay-schema.ts'

interface FrozenType {
  /** The whole corrected type. */
  readonly text: string
  readonly edits: readonly TextEdit[]
}

/** Returns undefined for another error, an unknown type, and a column that is declared elsewhere, as in a view. */
export function freezeType({ kind, name, other, operation }: ReplayError): FrozenType | undefined {
  if (kind === 'key-not-frozen' && other !== undefined) return undefined
  const isInner = kind === 'nested-not-frozen'
  if (!isInner && kind !== 'key-not-frozen' && kind !== 'type-with-collection' && kind !== 'field-not-frozen')
    return undefined
  const column = parseColumnDefinitions(operation)?.find(each => each.name === name)
  if (!column) return undefined

  // The parameters of `map<text, list<int>>` start at the third token.
  const { file, end } = operation.span
  const cursor = { tokens: tokenizeCql(file.text, column.span.end, end), index: isInner ? 2 : 0 }
  const spans: Span[] = []
  do {
    const first = cursor.tokens[cursor.index]!
    if (isMultiCell(parseCqlType(cursor)))
      spans.push(createSpan(file, first.start, cursor.tokens[cursor.index - 1]!.end))
  } while (isInner && consumeCqlSymbol(cursor, ','))

  const edits = spans.flatMap(span => [
    { span: { ...span, end: span.start }, newText: 'frozen<' },
    { span: { ...span, start: span.end }, newText: '>' },
  ])
  const { type } = column
  return { text: formatCqlType(isInner ? { ...type, parameters: type.parameters.map(freeze) } : freeze(type)), edits }
}

const freeze = (type: CqlType): CqlType => ({ ...type, isFrozen: true, parameters: type.parameters.map(freeze) })
