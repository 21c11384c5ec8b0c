/** The names in one statement, and what kind of thing each stands for. The statement may be half written. */

import { canBeCqlIdentifier, classifyCqlWord } from '../../../catalog/cql-keywords.ts'
import { latestSeries } from '../../../catalog/versions/version-series.ts'
import { getOperationKeyspace } from '../../../model/keyspace/scripted-operations.ts'
import { containsPlaceholder } from '../../../source/placeholder.ts'
import { createSpan, getSpanText, type Located, type Span } from '../../../source/span.ts'
import { isCqlSymbol, isCqlWord } from '../../../syntax/cql/cursor.ts'
import { parseIndexDefinition } from '../../../syntax/cql/definitions.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import { tokenizeCqlQuery } from '../../../syntax/cql/query-tokens.ts'
import { listSingleQueries } from '../../../syntax/cql/query-tree.ts'
import type { SchemaOperation } from '../../../syntax/cql/schema-operations.ts'
import { type CqlName, type CqlProperty, isTableStatement } from '../../../syntax/cql/syntax-tree.ts'
import { parseCqlQuery } from '../../../validation/cql/grammar/parse-query.ts'
import type { ScriptStatement } from './statements.ts'

/** A view is a `table`. */
export type SchemaNameKind = 'keyspace' | 'table' | 'type' | 'index' | 'column' | 'field'
/** What Cassandra defines. An `option` is also a replication strategy, and `compaction` a strategy or its option. */
export type BuiltInNameKind = 'function' | 'native-type' | 'option' | 'compaction'

export interface WrittenName {
  readonly kind: SchemaNameKind | BuiltInNameKind
  /** As Cassandra reads it: in lowercase unless it is quoted. */
  readonly name: string
  /** Includes the quotes. */
  readonly span: Span
  readonly isDefinition?: boolean
  /** Undefined if the client chooses the keyspace, and empty if a template does. */
  readonly keyspace?: string | undefined
  /** The table of a column, the type of a field, or the strategy of a compaction option. */
  readonly owner?: string | undefined
}

/** A statement with its tokens, whose offsets are relative to it. */
interface Scan extends ScriptStatement {
  readonly tokens: readonly CqlToken[]
}

const createScan = (statement: ScriptStatement): Scan => ({
  ...statement,
  tokens: tokenizeCqlQuery(getSpanText(statement.span)),
})

const isName = (token: CqlToken | undefined): token is CqlToken =>
  token?.kind === 'word' || token?.kind === 'quoted-name'

const isAnyWord = (token: CqlToken | undefined, words: readonly string[]): boolean =>
  token?.kind === 'word' && words.includes(token.text)

const readToken = ({ span: { file, start } }: Scan, token: CqlToken) => ({
  name: token.text,
  span: createSpan(file, start + token.start, start + token.end),
})

const readName = (name: CqlName | Located<string>) => ({
  name: 'text' in name ? name.text : name.value,
  span: name.span,
})

/** Returns the index of the first token after a span. */
const findTokenAfter = ({ tokens, span }: Scan, { end }: Span): number =>
  tokens.findLastIndex(({ start }) => span.start + start < end) + 1

/** Lists all names of a statement, apart from those that a template fills in. */
export function listWrittenNames(statement: ScriptStatement): readonly WrittenName[] {
  const scan = createScan(statement)
  const { parsed, operation } = statement
  const readObjects = parsed ? readCommand : readQuery
  const objects = operation ? readOperation(scan, operation) : readObjects(scan)
  const options = parsed && 'properties' in parsed ? parsed.properties.flatMap(readProperty) : []
  const names = [...readKeyspaces(scan), ...objects, ...options, ...(parsed ? [] : readFunctions(scan))]
  return names.filter(({ name }) => !containsPlaceholder(name))
}

/** Needs no parser, because a dump has tens of thousands of qualifiers. */
export const listKeyspaceNames = (statement: ScriptStatement): readonly WrittenName[] =>
  readKeyspaces(createScan(statement))

const wordsBeforeTable = ['into', 'from', 'update', 'table', 'columnfamily', 'truncate', 'exists']

function readKeyspaces(scan: Scan): readonly WrittenName[] {
  const { parsed, tokens } = scan
  switch (parsed?.kind) {
    case 'create-keyspace':
    case 'alter-keyspace':
    case 'drop-keyspace':
    case 'use': {
      const { name, kind } = parsed
      const isDefinition = kind === 'create-keyspace'
      return name && !name.placeholder ? [{ kind: 'keyspace', ...readName(name), isDefinition }] : []
    }
  }

  const isKeyspace = (index: number): boolean => {
    const previous = tokens[index - 1]
    if (!isCqlSymbol(tokens[index + 1], '.'))
      return isCqlWord(previous, 'keyspace') || (index === 1 && isCqlWord(previous, 'describe', 'desc'))
    if (parsed) return !isCqlSymbol(previous, '.')
    // In a query, `a.b` is a field of a column, unless it is the table or a function.
    return isAnyWord(previous, wordsBeforeTable) || isCqlSymbol(tokens[index + 3], '(')
  }
  return tokens.flatMap((token, index) =>
    isName(token) && isKeyspace(index) ? { kind: 'keyspace' as const, ...readToken(scan, token) } : [],
  )
}

/** Reads `name` or `keyspace.name` at a token. */
function readQualified(scan: Scan, kind: SchemaNameKind, index: number): WrittenName | undefined {
  const { tokens } = scan
  const isQualified = isCqlSymbol(tokens[index + 1], '.')
  const token = tokens[isQualified ? index + 2 : index]
  const keyspace = isQualified ? tokens[index]!.text : scan.keyspace
  return isName(token) ? { kind, ...readToken(scan, token), keyspace } : undefined
}

const toColumnOf = (table: WrittenName, column: Pick<WrittenName, 'name' | 'span'>): WrittenName => ({
  kind: table.kind === 'type' ? 'field' : 'column',
  ...column,
  keyspace: table.keyspace,
  owner: table.name,
})

/** Navigation uses the newest grammar, which includes the older ones. */
function readQuery(scan: Scan): readonly WrittenName[] {
  const parsed = parseCqlQuery(getSpanText(scan.span), latestSeries)
  return (parsed ? listSingleQueries(parsed.query) : []).flatMap(({ table: written, mentions }) => {
    if (!written || !isName(written.name)) return []
    const keyspace = written.keyspace?.text ?? scan.keyspace
    const table: WrittenName = { kind: 'table', ...readToken(scan, written.name), keyspace }
    return [table, ...mentions.flatMap(({ name }) => (isName(name) ? toColumnOf(table, readToken(scan, name)) : []))]
  })
}

function readFunctions(scan: Scan): readonly WrittenName[] {
  const { tokens } = scan
  return tokens.flatMap((token, index) => {
    const previous = tokens[index - 1]
    const isCall = token.kind === 'word' && isCqlSymbol(tokens[index + 1], '(')
    const isUnqualified = !isCqlSymbol(previous, '.') && !isCqlWord(previous, 'into')
    return isCall && isUnqualified ? { kind: 'function' as const, ...readToken(scan, token) } : []
  })
}

/** Reads the table or type of GRANT, COPY, DESCRIBE or a trigger. */
function readCommand(scan: Scan): readonly WrittenName[] {
  const { tokens } = scan
  const index = tokens.findLastIndex(token => isAnyWord(token, ['on', 'table', 'view', 'type']))
  const isCopy = isCqlWord(tokens[0], 'copy')
  if (!isCopy && index < 0) return []
  const kind = !isCopy && isCqlWord(tokens[index], 'type') ? 'type' : 'table'
  const object = readQualified(scan, kind, isCopy ? 1 : index + 1)
  if (!object) return []

  const first = findTokenAfter(scan, object.span)
  const end = isCopy ? tokens.findIndex(token => isCqlWord(token, 'from', 'to')) : first
  const columns = tokens.slice(first, Math.max(first, end)).filter(isName)
  return [object, ...columns.map(token => toColumnOf(object, readToken(scan, token)))]
}

function readOperation(scan: Scan, operation: SchemaOperation): readonly WrittenName[] {
  const { verb, objectKind, name } = operation
  if (objectKind === 'keyspace') return []
  const keyspace = operation.keyspace && (getOperationKeyspace(operation) ?? '')
  const kind = objectKind === 'view' ? 'table' : objectKind
  const object: WrittenName = { kind, ...readName(name), keyspace, isDefinition: verb === 'create' }

  if (verb === 'create' && objectKind === 'index') return readIndex(operation, object)
  if (verb === 'create' && objectKind === 'view') return [object, ...readViewQuery({ ...scan, keyspace }, object)]
  return [object, ...readColumns({ ...scan, keyspace }, operation, object)]
}

function readIndex(operation: SchemaOperation, index: WrittenName): readonly WrittenName[] {
  const definition = parseIndexDefinition(operation)
  if (!definition) return []
  const table: WrittenName = { kind: 'table', ...readName(definition.table), keyspace: index.keyspace }
  const columns = definition.targets.map(({ column }) => toColumnOf(table, readName(column)))

  // An index without a name has the span of its table.
  return [...(index.span.start === table.span.start ? [] : [index]), table, ...columns]
}

/** Between AS SELECT and WITH, every name but that of the base table is one of its columns. */
function readViewQuery(scan: Scan, view: WrittenName): readonly WrittenName[] {
  const { tokens, parsed } = scan
  const from = tokens.findIndex(token => isCqlWord(token, 'from'))
  const base = from < 0 ? undefined : readQualified(scan, 'table', from + 1)
  if (!base) return []

  const options = tokens.findIndex(token => isCqlWord(token, 'with'))
  const clauses = [
    ...tokens.slice(findTokenAfter(scan, view.span) + 1, from),
    ...tokens.slice(findTokenAfter(scan, base.span), options < 0 ? undefined : options),
  ]
  const isColumn = (token: CqlToken, index: number) =>
    token.kind === 'quoted-name' ||
    (token.kind === 'word' && canBeCqlIdentifier(token.text, latestSeries) && !isCqlWord(clauses[index - 1], 'primary'))
  const ordered = parsed && isTableStatement(parsed) ? parsed.clusteringOrder.map(readName) : []
  const columns = [...clauses.filter(isColumn).map(token => readToken(scan, token)), ...ordered]
  return [base, ...columns.map(column => toColumnOf(base, column))]
}

/** Lists the columns or fields that an operation declares, and the new names that it gives, which have no type. */
export const listDefinedColumns = ({
  attributes,
  renamedColumns,
}: SchemaOperation): readonly (Pick<WrittenName, 'name' | 'span'> & { readonly type?: string })[] => [
  ...attributes.flatMap(({ kind, name, span, display }) => (kind === 'column' ? { name, span, type: display } : [])),
  ...renamedColumns.map(({ to }) => readName(to)),
]

/** Reads the columns of a table or the fields of a type, and their types. */
function readColumns(scan: Scan, operation: SchemaOperation, object: WrittenName): readonly WrittenName[] {
  const { parsed, tokens, span } = scan
  const { droppedColumns, renamedColumns } = operation
  const definitions = listDefinedColumns(operation)

  // In `id uuid PRIMARY KEY`, the key is the declaration itself.
  const starts = new Set(definitions.flatMap(column => (column.type === undefined ? [] : column.span.start)))
  const keys =
    parsed && isTableStatement(parsed)
      ? [...parsed.partitionKey, ...parsed.clusteringKey, ...parsed.clusteringOrder]
      : []
  const uses = [...keys, ...droppedColumns, ...renamedColumns.map(({ from }) => from)]
    .filter(use => !starts.has(use.span.start))
    .map(readName)

  const types = tokens.flatMap((token, index) =>
    starts.has(span.start + token.start) ? readType(scan, index + 1) : [],
  )
  return [
    ...definitions.map(({ name, span }) => ({ ...toColumnOf(object, { name, span }), isDefinition: true })),
    ...[...uses, ...readAlteredColumn(scan, object)].map(column => toColumnOf(object, column)),
    ...types,
  ]
}

/** Reads the column of `ALTER TABLE t ALTER [IF EXISTS] column …`. */
function readAlteredColumn(scan: Scan, object: WrittenName): readonly Pick<WrittenName, 'name' | 'span'>[] {
  const index = findTokenAfter(scan, object.span)
  const column = scan.tokens[isCqlWord(scan.tokens[index + 1], 'if') ? index + 3 : index + 1]
  return isCqlWord(scan.tokens[index], 'alter') && isName(column) ? [readToken(scan, column)] : []
}

/** Reads the names in the type that starts at a token, such as `map<text, frozen<shop.address>>`. */
function readType(scan: Scan, first: number): readonly WrittenName[] {
  const { tokens } = scan
  const names: WrittenName[] = []
  let depth = 0
  for (let index = first; index < tokens.length; index++) {
    const token = tokens[index]!
    const opens = isCqlSymbol(tokens[index + 1], '<')
    const isQualified = isCqlSymbol(tokens[index + 1], '.')

    if (token.kind === 'word' && !isQualified && (opens || classifyCqlWord(token.text, latestSeries) === 'native-type'))
      names.push({ kind: 'native-type', ...readToken(scan, token) })
    else if (isName(token) || isQualified) names.push(...[readQualified(scan, 'type', index) ?? []].flat())
    else if (isCqlSymbol(token, '>')) depth--
    // A comma between two names shows that a `>` is missing, so the next column has begun.
    else if (isCqlSymbol(token, ',') && isName(tokens[index + 1]) && isName(tokens[index + 2])) break

    // Skip the tokens that were read with this one: the `.address` of `shop.address`, or the `<` of `map<`. The type
    // ends when no bracket is open.
    if (opens) depth++
    index += isQualified ? 2 : Number(opens)
    if (depth <= 0) break
  }
  return names
}

function readProperty({ name, value }: CqlProperty): readonly WrittenName[] {
  const option: WrittenName = { kind: 'option', ...readName(name) }
  if (value?.kind !== 'map') return [option]

  const written = value.entries.findLast(({ key }) => key.text === 'class')?.value
  const strategy = written && { name: stripCassandraPackage(written.text), span: written.span }
  if (name.value === 'replication' && strategy) return [option, { kind: 'option', ...strategy }]
  if (name.value !== 'compaction') return [option]

  const keys = value.entries.map(({ key }) => ({ name: key.text, span: key.span, owner: strategy?.name }))
  return [option, ...[strategy ?? [], keys].flat().map(word => ({ kind: 'compaction' as const, ...word }))]
}

/** A class of another package keeps it, because it is not the one that Cassandra ships. */
const stripCassandraPackage = (name: string): string =>
  name.startsWith('org.apache.cassandra.') ? name.slice(name.lastIndexOf('.') + 1) : name
