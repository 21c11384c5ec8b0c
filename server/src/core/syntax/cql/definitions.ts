/**
 * Parses the details of a schema operation that validation needs: column types, the target of an index and the query
 * of a materialized view. A statement that does not have the expected form has no definition.
 */

import { memoize } from '../../cache/memoize.ts'
import type { Located, Span } from '../../source/span.ts'
import { located } from '../../source/span.ts'
import { parseCqlColumnDefinitions } from './column-parser.ts'
import { type CqlType, parseCqlType } from './column-type.ts'
import { consumeCqlSymbol, consumeCqlWord, isCqlSymbol, isCqlWord, peekCqlToken } from './cursor.ts'
import { tokenizeCql } from './lexer.ts'
import {
  type CqlParserState,
  consumeIfExists,
  getCqlTokenSpan,
  parseCqlName,
  parseCqlQualifiedName,
} from './name-parser.ts'
import type { SchemaOperation } from './schema-operations.ts'
import type { CqlName } from './syntax-tree.ts'

export interface ColumnDefinition {
  readonly name: string
  readonly span: Span
  readonly type: CqlType
  readonly isStatic: boolean
}

export interface IndexDefinition {
  readonly table: CqlName
  /** `selector` is `keys`, `values`, `entries` or `full`. */
  readonly targets: readonly { readonly column: CqlName; readonly selector: string | undefined }[]
  /** The text after USING, in lowercase and without a package. Undefined for the default implementation. */
  readonly implementation: string | undefined
  /** The keys and values of WITH OPTIONS. */
  readonly options: readonly (readonly [key: Located<string>, value: string])[]
}

export interface ViewDefinition {
  readonly baseTable: CqlName
  readonly selectedColumns: readonly CqlName[] | '*'
  /** Every word and quoted name in the WHERE clause. */
  readonly restrictedNames: ReadonlySet<string>
  /** The columns that it restricts with more than IS NOT NULL. */
  readonly filteredColumns: readonly CqlName[]
  /** The columns after CLUSTERING ORDER BY. */
  readonly orderedColumns: readonly CqlName[]
  readonly primaryKey: readonly CqlName[]
  readonly partitionKey: readonly CqlName[]
}

function createParser({ file, start, end }: Span): CqlParserState {
  return { file, tokens: tokenizeCql(file.text, start, end), index: 0 }
}

/** Lists the columns or fields that an operation declares. Returns undefined if a template fills in any of them. */
export const parseColumnDefinitions = memoize(
  ({ attributes, span }: SchemaOperation): readonly ColumnDefinition[] | undefined => {
    const columns = attributes.filter(({ kind }) => kind === 'column')
    if (columns.length === 0) return []
    const parser = createParser({ ...span, start: columns[0]!.span.start })
    const options = parser.tokens.findIndex(token => isCqlWord(token, 'with'))
    if (parser.tokens.some(({ kind }, i) => kind === 'placeholder' && (options < 0 || i < options))) return undefined
    return columns.map(({ name, span: nameSpan, display }) => {
      while ((peekCqlToken(parser)?.start ?? Number.POSITIVE_INFINITY) < nameSpan.end) parser.index++
      return { name, span: nameSpan, type: parseCqlType({ ...parser }), isStatic: display.endsWith(' static') }
    })
  },
)

/** The part of an ALTER TABLE or ALTER TYPE after the name. */
export interface AlterClause {
  /** Such as `add`, `drop` or `with`. */
  readonly action: string
  /** It has IF EXISTS or IF NOT EXISTS. */
  readonly isConditional: boolean
  /** The column or field whose type it changes. */
  readonly retyped: CqlName | undefined
}

export const parseAlterClause = memoize(({ name, span }: SchemaOperation): AlterClause => {
  const parser = createParser({ ...span, start: name.span.end })
  const action = parser.tokens[parser.index++]?.text ?? ''
  const isConditional = consumeIfExists(parser)
  const column = action === 'alter' ? parseCqlName(parser) : undefined
  return { action, isConditional, retyped: consumeCqlWord(parser, 'type') ? column : undefined }
})

/** Returns the name of the table, view or type that an operation changes, or on which it builds an index or view. */
export function getTargetName(operation: SchemaOperation): Located<string> {
  const { verb, objectKind, name } = operation
  const index = verb === 'create' && objectKind === 'index' ? parseIndexDefinition(operation) : undefined
  const view = verb === 'create' && objectKind === 'view' ? parseViewDefinition(operation) : undefined
  const base = index?.table ?? view?.baseTable
  return base ? located(base.text, base.span) : name
}

export const parseIndexDefinition = memoize(({ span }: SchemaOperation): IndexDefinition | undefined => {
  const parser = createParser(span)
  parser.index = parser.tokens.findIndex(token => isCqlWord(token, 'on')) + 1
  const table = parseCqlQualifiedName(parser).name
  if (!table || !consumeCqlSymbol(parser, '(')) return undefined
  const targets: IndexDefinition['targets'][number][] = []
  do {
    const hasSelector = isCqlSymbol(peekCqlToken(parser, 1), '(')
    const selector = hasSelector ? peekCqlToken(parser)!.text : undefined
    if (hasSelector) parser.index += 2
    const column = parseCqlName(parser)
    if (!column || column.placeholder || (hasSelector && !consumeCqlSymbol(parser, ')'))) return undefined
    targets.push({ column, selector })
  } while (consumeCqlSymbol(parser, ','))
  if (!consumeCqlSymbol(parser, ')')) return undefined
  const className = consumeCqlWord(parser, 'using') ? peekCqlToken(parser)?.text : undefined
  const options = parser.tokens
    .slice(parser.index)
    .flatMap((key, i, rest) =>
      key.kind === 'string' && isCqlSymbol(rest[i + 1], ':')
        ? [[located(key.text, getCqlTokenSpan(parser, key)), rest[i + 2]?.text ?? ''] as const]
        : [],
    )
  return { table, targets, implementation: className?.split('.').at(-1)?.toLowerCase(), options }
})

export const parseViewDefinition = memoize(({ name, span }: SchemaOperation): ViewDefinition | undefined => {
  const parser = createParser({ ...span, start: name.span.end })
  if (!consumeCqlWord(parser, 'as') || !consumeCqlWord(parser, 'select')) return undefined
  const selectedColumns = consumeCqlSymbol(parser, '*') ? '*' : parseNames(parser)
  const baseTable = consumeCqlWord(parser, 'from') ? parseCqlQualifiedName(parser).name : undefined
  const keyIndex = parser.tokens.findIndex(token => isCqlWord(token, 'primary'))
  if (!selectedColumns || !baseTable || keyIndex < parser.index) return undefined
  const whereClause = parser.tokens.slice(parser.index, keyIndex)
  const { partitionKey, clusteringKey } = parseCqlColumnDefinitions({ ...parser, index: keyIndex })
  const primaryKey = [...partitionKey, ...clusteringKey]
  const isTemplated = whereClause.some(({ kind }) => kind === 'placeholder') || primaryKey.some(key => key.placeholder)
  if (primaryKey.length === 0 || isTemplated) return undefined
  const readName = (index: number) => parseCqlName({ ...parser, index }) ?? []
  const order = parser.tokens.findIndex(token => isCqlWord(token, 'order'))
  return {
    filteredColumns: whereClause.flatMap((token, i) =>
      isCqlWord(token, 'where', 'and') && !isCqlWord(whereClause[i + 2], 'is') ? readName(parser.index + i + 1) : [],
    ),
    orderedColumns: order < 0 ? [] : listOrderedColumns({ ...parser, index: order + 3 }),
    baseTable,
    selectedColumns,
    restrictedNames: new Set(whereClause.map(({ text }) => text)),
    primaryKey,
    partitionKey,
  }
})

/** Returns none if a template may add a column. */
function listOrderedColumns(parser: CqlParserState): readonly CqlName[] {
  const names: CqlName[] = []
  do {
    const name = parseCqlName(parser)
    if (!name || name.placeholder) return []
    names.push(name)
    if (isCqlWord(peekCqlToken(parser), 'asc', 'desc')) parser.index++
  } while (consumeCqlSymbol(parser, ','))
  return consumeCqlSymbol(parser, ')') ? names : []
}

function parseNames(parser: CqlParserState): readonly CqlName[] | undefined {
  const names: CqlName[] = []
  do {
    const name = parseCqlName(parser)
    if (!name || name.placeholder) return undefined
    names.push(name)
  } while (consumeCqlSymbol(parser, ','))
  return names
}
