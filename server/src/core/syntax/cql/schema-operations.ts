/**
 * Reduces the statements of a CQL file to what they do to the schema: create, alter, drop or truncate an object.
 *
 * The result does not depend on formatting, case or the order of options, so two revisions of a file can be compared.
 * Statements about roles, functions and rows have no operation.
 */
import { memoize } from '../../cache/memoize.ts'
import { createSpan, getSpanText, type Located, located, type Span } from '../../source/span.ts'
import { parseCqlColumnDefinitions } from './column-parser.ts'
import { consumeCqlSymbol, consumeCqlWord, isCqlSymbol, isCqlWord, peekCqlToken } from './cursor.ts'
import { tokenizeCql } from './lexer.ts'
import { type CqlParserState, consumeIfExists, parseCqlName, parseCqlQualifiedName } from './name-parser.ts'
import { listQueryRanges } from './query-ranges.ts'
import {
  type CqlColumn,
  type CqlName,
  type CqlProperty,
  type CqlStatement,
  type CqlTableStatement,
  isTableStatement,
  type ParsedCql,
} from './syntax-tree.ts'

export type SchemaObjectKind = 'keyspace' | 'table' | 'view' | 'type' | 'index'

/** One part of an object's definition. */
export interface SchemaAttribute {
  /** A `column` is also a field of a type. `structure` is a part that no ALTER can change, such as the primary key. */
  readonly kind: 'column' | 'option' | 'structure'
  readonly name: string
  /** Equal for equivalent values. */
  readonly normalized: string
  readonly display: string
  /** The simple name of the `class` in an option such as `compaction`. */
  readonly className?: string
  readonly span: Span
}

export interface SchemaOperation {
  /** `write` and `delete` occur only in `listWrites`. */
  readonly verb: 'create' | 'alter' | 'drop' | 'truncate' | 'write' | 'delete'
  readonly objectKind: SchemaObjectKind
  /** From the statement or the preceding USE. Undefined for a keyspace, and if the client chooses the keyspace. */
  readonly keyspace: string | undefined
  readonly name: Located<string>
  /** The statement has IF NOT EXISTS or IF EXISTS. */
  readonly conditional: boolean
  readonly attributes: readonly SchemaAttribute[]
  readonly droppedColumns: readonly Located<string>[]
  readonly renamedColumns: readonly { readonly from: Located<string>; readonly to: Located<string> }[]
  readonly span: Span
}

type OperationFields = Pick<SchemaOperation, 'verb' | 'objectKind'> &
  Partial<Pick<SchemaOperation, 'conditional' | 'attributes' | 'droppedColumns' | 'renamedColumns'>> & {
    readonly keyspace?: CqlName | undefined
    readonly name: Pick<CqlName, 'text' | 'span'> | undefined
  }

const emptyFields = { conditional: false, attributes: [], droppedColumns: [], renamedColumns: [] } as const

/** Lists the operations of a file in order. */
export function parseSchemaOperations(parsed: ParsedCql): readonly SchemaOperation[] {
  const operations: SchemaOperation[] = []
  let currentKeyspace: string | undefined
  const statements = [...parsed.statements, ...listTruncateStatements(parsed)]
  for (const statement of statements.sort((a, b) => a.span.start - b.span.start)) {
    if (statement.kind === 'use') currentKeyspace = statement.name?.text
    const fields = readStatement(statement)
    if (!fields?.name) continue
    operations.push({
      ...emptyFields,
      ...fields,
      keyspace: fields.objectKind === 'keyspace' ? undefined : (fields.keyspace?.text ?? currentKeyspace),
      name: located(fields.name.text, fields.name.span),
      span: statement.span,
    })
  }
  return operations
}

/** TRUNCATE is the only data statement that starts with a T. */
function listTruncateStatements({ file, dataExtents }: ParsedCql): readonly CqlStatement[] {
  const statements: CqlStatement[] = []
  for (let i = 0; i < dataExtents.length; i += 3) {
    const start = dataExtents[i + 1]!
    if (file.text[start]!.toLowerCase() !== 't') continue
    const span = createSpan(file, start, dataExtents[i + 2]!)
    statements.push({ kind: 'other', span, from: dataExtents[i]!, closed: true, placeholder: false })
  }
  return statements
}

const writePattern = /insert\s{1,99}into\s{1,99}|update\s{1,99}|delete\s[^;]{0,300}?\bfrom\s{1,99}/iy

/** Lists each DELETE of a file, and its first INSERT or UPDATE for each table. */
export const listWrites = memoize((parsed: ParsedCql): readonly SchemaOperation[] => {
  const { file } = parsed
  const writes = new Map<string, SchemaOperation>()

  for (const { start, end, session } of listQueryRanges(parsed)) {
    writePattern.lastIndex = start
    if (!writePattern.test(file.text)) continue

    const nameSpan = createSpan(file, writePattern.lastIndex, Math.min(end, writePattern.lastIndex + 200))
    const isDelete = file.text[start]!.toLowerCase() === 'd'
    const key = isDelete ? `${start}` : `${session.keyspace} ${getSpanText(nameSpan).split(/[\s(]/, 1)[0]}`
    const { keyspace, name } = writes.has(key) ? {} : parseCqlQualifiedName(createParser(nameSpan))
    if (!name || name.placeholder) continue

    const span = createSpan(file, start, end)
    writes.set(key, {
      ...emptyFields,
      verb: isDelete ? 'delete' : 'write',
      attributes: isDelete
        ? [
            toStructure(
              'rows',
              createParser(span)
                .tokens.map(({ text }) => text)
                .join(' '),
              span,
            ),
          ]
        : [],
      objectKind: 'table',
      keyspace: keyspace?.text ?? session.keyspace,
      name: located(name.text, name.span),
      span,
    })
  }

  return [...writes.values()]
})

function createParser({ file, start, end }: Span): CqlParserState {
  return { file, tokens: tokenizeCql(file.text, start, end).filter(token => !isCqlSymbol(token, ';')), index: 0 }
}

function readStatement(statement: CqlStatement): OperationFields | undefined {
  if (isTableStatement(statement)) return readTableStatement(statement)
  switch (statement.kind) {
    case 'create-keyspace':
    case 'alter-keyspace': {
      const { kind, name, conditional, properties } = statement
      const verb = kind === 'create-keyspace' ? 'create' : 'alter'
      return { verb, objectKind: 'keyspace', name, conditional, attributes: properties.flatMap(toOption) }
    }
    case 'drop-keyspace':
      return { verb: 'drop', objectKind: 'keyspace', name: statement.name, conditional: statement.conditional }
    case 'other': {
      // A batch can be very long, and has no operation.
      const isBatch = statement.span.file.text[statement.span.start]!.toLowerCase() === 'b'
      return isBatch ? undefined : readOtherStatement(createParser(statement.span))
    }
    default:
      return undefined
  }
}

function readTableStatement(statement: CqlTableStatement): OperationFields {
  const { kind, keyspace, name, conditional, properties, span } = statement
  const [verb, objectKind] = kind.split('-') as [SchemaOperation['verb'], SchemaObjectKind]
  const fields = { verb, objectKind, keyspace, name, conditional, attributes: properties.flatMap(toOption) }
  if (!name || verb === 'drop' || (verb === 'alter' && properties.length > 0)) return fields
  const parser = createParser(createSpan(span.file, name.span.end, span.end))
  if (verb === 'alter') return { ...fields, ...readAlteration(parser) }
  const structure = objectKind === 'view' ? [readViewQuery(parser, span)] : listKeyAttributes(statement, parser)
  return { ...fields, attributes: [...statement.columns.map(toColumn), ...structure, ...fields.attributes] }
}

function readViewQuery({ tokens }: CqlParserState, span: Span): SchemaAttribute {
  const end = tokens.findIndex(token => isCqlWord(token, 'with'))
  return toStructure('query', (end < 0 ? tokens : tokens.slice(0, end)).map(({ text }) => text).join(' '), span)
}

function listKeyAttributes(statement: CqlTableStatement, { tokens, file }: CqlParserState): readonly SchemaAttribute[] {
  const { partitionKey, clusteringKey, span } = statement
  const partition = partitionKey.map(({ text }) => text).join(', ')
  const parts = [partitionKey.length > 1 ? `(${partition})` : partition, ...clusteringKey.map(({ text }) => text)]
  const keyword = tokens.find(token => isCqlWord(token, 'primary'))
  const keySpan = keyword ? createSpan(file, keyword.start, keyword.end) : span
  const key = toStructure('primary key', `(${parts.join(', ')})`, keySpan)
  const descending = listDescendingColumns(statement)
  if (descending.length === 0) return [key]
  const order = descending.map(({ text }) => `${text} DESC`).join(', ')
  return [key, toStructure('clustering order', order, descending[0]!.span)]
}

export function listDescendingColumns({ clusteringOrder, tree }: CqlTableStatement): readonly CqlName[] {
  const findNextToken = ({ span }: CqlName) => tree.tokens.find(({ start }) => start >= span.end)
  return clusteringOrder.filter(column => isCqlWord(findNextToken(column), 'desc'))
}

/** Reads the ADD, DROP or RENAME that follows the name in ALTER TABLE or ALTER TYPE. */
function readAlteration(parser: CqlParserState): Partial<OperationFields> {
  const action = parser.tokens[parser.index++]
  consumeIfExists(parser)
  consumeCqlSymbol(parser, '(')
  if (isCqlWord(action, 'add')) return { attributes: parseCqlColumnDefinitions(parser).columns.map(toColumn) }
  if (isCqlWord(action, 'rename')) return { renamedColumns: readRenames(parser) }
  const isCompactStorage = isCqlWord(peekCqlToken(parser), 'compact') && isCqlWord(peekCqlToken(parser, 1), 'storage')
  if (!isCqlWord(action, 'drop') || isCompactStorage) return {}
  const droppedColumns: Located<string>[] = []
  do {
    const name = parseCqlName(parser)
    if (name) droppedColumns.push(located(name.text, name.span))
  } while (consumeCqlSymbol(parser, ','))
  return { droppedColumns }
}

function readRenames(parser: CqlParserState): SchemaOperation['renamedColumns'] {
  const renames: SchemaOperation['renamedColumns'][number][] = []
  do {
    const from = parseCqlName(parser)
    const to = consumeCqlWord(parser, 'to') ? parseCqlName(parser) : undefined
    if (from && to) renames.push({ from: located(from.text, from.span), to: located(to.text, to.span) })
  } while (consumeCqlWord(parser, 'and'))
  return renames
}

/** Reads TRUNCATE and the statements about types and indexes, for which the parser keeps no tokens. */
function readOtherStatement(parser: CqlParserState): OperationFields | undefined {
  if (consumeCqlWord(parser, 'truncate')) {
    consumeCqlWord(parser, 'table', 'columnfamily')
    return { verb: 'truncate', objectKind: 'table', ...parseCqlQualifiedName(parser) }
  }
  const verb = (['create', 'alter', 'drop'] as const).find(word => consumeCqlWord(parser, word))
  consumeCqlWord(parser, 'custom')
  const objectKind = (['type', 'index'] as const).find(word => consumeCqlWord(parser, word))
  if (!verb || !objectKind) return undefined
  const conditional = consumeIfExists(parser)
  if (verb === 'create' && objectKind === 'index') return { verb, objectKind, conditional, ...readIndex(parser) }
  const fields = { verb, objectKind, conditional, ...parseCqlQualifiedName(parser) }
  if (verb === 'alter') return { ...fields, ...readAlteration(parser) }
  if (!consumeCqlSymbol(parser, '(')) return fields
  return { ...fields, attributes: parseCqlColumnDefinitions(parser).columns.map(toColumn) }
}

/** Reads `[name] ON table (column) …`. Cassandra names an index without a name `table_column_idx`. */
function readIndex(parser: CqlParserState): Pick<OperationFields, 'keyspace' | 'name' | 'attributes'> {
  const name = isCqlWord(peekCqlToken(parser), 'on') ? undefined : parseCqlQualifiedName(parser).name
  consumeCqlWord(parser, 'on')
  const { keyspace, name: table } = parseCqlQualifiedName(parser)
  if (!table) return { name: undefined }
  const rest = parser.tokens.slice(parser.index)
  const column = rest[rest.findIndex(token => isCqlSymbol(token, ')')) - 1]?.text
  const definition = [table.text, ...rest.map(({ text }) => text)].join(' ')
  return {
    keyspace,
    name: name ?? { text: `${table.text}_${column}_idx`.replace(/\W/g, ''), span: table.span },
    attributes: [toStructure('definition', definition, table.span)],
  }
}

function toStructure(name: string, text: string, span: Span): SchemaAttribute {
  return { kind: 'structure', name, normalized: text, display: text, span }
}

function toColumn({ name, type, isStatic }: CqlColumn): SchemaAttribute {
  const words = tokenizeCql(type.file.text, type.start, type.end).map(({ text }) => text)
  const display = words.join('').replaceAll(',', ', ') + (isStatic ? ' static' : '')
  return {
    kind: 'column',
    name: name.text,
    normalized: display.replaceAll('varchar', 'text'),
    display,
    span: name.span,
  }
}

function toOption({ name, value }: CqlProperty): readonly SchemaAttribute[] {
  if (!value) return []
  const base = { kind: 'option', name: name.value, span: value.span } as const
  if (value.kind === 'constant') return [{ ...base, normalized: normalizeConstant(value.text), display: value.text }]
  const className = value.entries
    .findLast(({ key }) => key.text === 'class')
    ?.value?.text.split('.')
    .at(-1)
  const entries = value.entries.map(
    ({ key, value: entry }) => `${key.text}=${key.text === 'class' ? className : normalizeConstant(entry?.text ?? '')}`,
  )
  const display = getSpanText(value.span).replace(/\s+/g, ' ')
  return [{ ...base, normalized: entries.sort().join(), display, ...(className ? { className } : {}) }]
}

const normalizeConstant = (text: string) =>
  text.trim() === '' || Number.isNaN(Number(text)) ? text.toLowerCase() : String(Number(text))
