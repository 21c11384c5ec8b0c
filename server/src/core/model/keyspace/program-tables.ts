/** The schema statements in source code: those that count as schema, and what the others may change. */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import {
  concatMappedText,
  createComputedMappedText,
  type MappedText,
  sliceMappedText,
  toRenderedFile,
} from '../../source/mapped-text.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { removeCommentLines } from '../../syntax/comments/comment-lines.ts'
import { isCqlSymbol, isCqlWord } from '../../syntax/cql/cursor.ts'
import { getTargetName, parseIndexDefinition } from '../../syntax/cql/definitions.ts'
import { getLanguageSigns, stripCqlCommentsAndStrings } from '../../syntax/cql/detection.ts'
import { parseCql } from '../../syntax/cql/parser.ts'
import { tokenizeCqlQuery } from '../../syntax/cql/query-tokens.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { type CodeStatement, findCodeStatements, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { validateCqlSyntax } from '../../validation/cql/grammar/validate-syntax.ts'
import { getStatementText } from '../client/statement-text.ts'
import {
  type DatabaseSigns,
  findStatementRecipient,
  hasSqlDatabase,
  isOnlyForSql,
  type Recipient,
} from '../joins/query-recipients.ts'
import { usesModels } from './model-tables.ts'
import { listScriptedOperations, type ScriptedOperation } from './scripted-operations.ts'

export interface ProgramSchema {
  /** In an order in which they can run, because that of the source says little. */
  readonly operations: readonly ScriptedOperation[]
  /** The statements that were not read, and that may be for Cassandra. */
  readonly unreadText: string
  /** The columns that it may add to a table, or index, while it computes the table's name. */
  readonly looseColumns: readonly string[]
}

/** Among the loose columns, it stands for all. */
export const anyColumn = '*'

const schemaWordPattern =
  /\b(?:create|alter)\s{1,99}(?:table|columnfamily|type|index|custom|materialized|function|aggregate|or)\s/i
/** Query builders change tables without a statement to read. */
const builderPattern = /\b(?:alterTable|onTable)\((?:[^()]{0,99}"(\w{1,99})"\))?/g

export const hasProgramSchema = memoize(
  (file: SourceFile): boolean =>
    detectProgrammingLanguage(file.path) !== undefined &&
    (schemaWordPattern.test(file.text) || listBuilderCalls(file).length > 0 || usesModels(file)) &&
    !isOnlyForSql(file),
)

/** Lists the table of each call, or undefined if the program computes it. */
function listBuilderCalls(file: SourceFile): readonly (string | undefined)[] {
  if (!findDriverUse(file)?.isOnlyForCassandra) return []
  return Array.from(removeCommentLines(file.text).matchAll(builderPattern), ([, table]) => table)
}

const toScript = (text: MappedText, span: Span): ParsedCql =>
  parseCql({ ...toRenderedFile(text, span.file.path, span), embedding: 'program' } as SourceFile)

/** The offsets of the script are those of the statement's text. */
export const parseSchemaStatement = memoize(
  (statement: CodeStatement): ParsedCql => toScript(getStatementText(statement)!, statement.span),
)

/** Only a statement that goes straight to a driver is taken for CQL if it is written like SQL. */
export function findSchemaRecipient(statement: CodeStatement, signs: DatabaseSigns): Exclude<Recipient, 'unopposed'> {
  const script = parseSchemaStatement(statement)
  const { isOnlyCql, sqlSigns } = getLanguageSigns(script.file)
  const tables = listScriptedOperations(script).map(operation => getTargetName(operation).value)
  const recipient = findStatementRecipient(statement, tables, signs)
  if (recipient === 'sql' || (recipient === 'cassandra' && statement.isWhole)) return recipient
  if (sqlSigns > 0 && !isOnlyCql) return 'sql'
  if (recipient === 'cassandra' || recipient === 'probable') return recipient
  const isOnlyDatabase = recipient === 'unopposed' && signs.driverModules.length > 0 && !hasSqlDatabase(signs)
  return isOnlyCql || isOnlyDatabase ? 'probable' : 'undecided'
}

/** Checks that the program fills in nothing but the keyspace and options. */
function isLiteral({ span }: ScriptedOperation): boolean {
  const tokens = tokenizeCqlQuery(getSpanText(span))
  const options = tokens.findIndex(token => isCqlWord(token, 'with'))
  return tokens
    .slice(0, options < 0 ? undefined : options)
    .every((token, i) => token.kind !== 'refused' && (token.kind !== 'placeholder' || isCqlSymbol(tokens[i + 1], '.')))
}

/** The old and the new name of a renamed column may both be in use. */
function isReadable(operation: ScriptedOperation): boolean {
  const { script, span, verb, objectKind, renamedColumns } = operation
  const statement = script.statements.find(other => other.span.start === span.start)!
  return (
    isLiteral(operation) &&
    renamedColumns.length === 0 &&
    (verb !== 'create' || objectKind !== 'index' || parseIndexDefinition(operation) !== undefined) &&
    allVersionSeries.findLast(series => validateCqlSyntax(statement, series).accepted !== false) !== undefined
  )
}

/** A program that drops a table usually resets it, or undoes a migration. */
const listChanges = (statement: CodeStatement): readonly ScriptedOperation[] =>
  listScriptedOperations(parseSchemaStatement(statement)).filter(
    ({ verb, objectKind }) => (verb === 'create' || verb === 'alter') && objectKind !== 'keyspace',
  )

const isRead = memoize(
  (statement: CodeStatement): boolean => listChanges(statement).length > 0 && listChanges(statement).every(isReadable),
)

const looseChangePattern = /^\s{0,99}(?:alter\s{1,99}table|create\s{1,99}(?:custom\s{1,99})?index)\s/i

function listLooseColumns(statement: CodeStatement): readonly string[] {
  const { text } = getStatementText(statement)!
  const [operation] = listChanges(statement)
  if (!looseChangePattern.test(text) || (operation && !containsPlaceholder(getTargetName(operation).value))) return []
  if (!operation) return [anyColumn]
  const { attributes, droppedColumns, renamedColumns } = operation
  const names = [
    ...(operation.objectKind === 'index'
      ? (parseIndexDefinition(operation)?.targets ?? []).map(({ column }) => column.text)
      : []),
    ...attributes.flatMap(({ kind, name }) => (kind === 'column' ? name : [])),
    ...renamedColumns.map(({ to }) => to.value),
  ]
  if (names.length > 0) return names.map(name => (containsPlaceholder(name) ? anyColumn : name))
  return droppedColumns.length > 0 || /\b(?:with|drop)\s/i.test(text) ? [] : [anyColumn]
}

/** Checks for "Create table users" or "alter table users failed: %w", which go to a function of the application. */
function isMessage(statement: CodeStatement): boolean {
  const { text } = getStatementText(statement)!
  if (statement.isWhole || /\(|\b(?:add|drop|rename|with|like)\b/i.test(text)) return false
  return /^[A-Z][a-z]|:|\.\.|\s(?:failed|error|done|succe\w{1,9}|completed?)\b/.test(text)
}

const creationOrder = ['type', 'table', 'alter', 'index', 'view']
const getRank = ({ verb, objectKind }: ScriptedOperation): number =>
  creationOrder.indexOf(verb === 'alter' ? verb : objectKind)

/** `key` has a word for the origin of the file, and one for the recipient of each of its schema statements. */
const readSchema = memoizeByKey((file: SourceFile, key: string): ProgramSchema => {
  const [origin, ...kinds] = key.split(' ')
  const all = (findCodeStatements(file).schemaStatements ?? [])
    .map((statement, i) => ({ statement, kind: kinds[i] }))
    .filter(({ statement }) => !isMessage(statement))
  const own = all.flatMap(({ statement, kind }) => (kind === 'cassandra' || kind === 'probable' ? statement : []))
  const read = new Set(origin === 'own' ? own.filter(isRead) : [])

  const changes = [...read]
    .flatMap(statement => listChanges(statement).map(operation => ({ statement, operation })))
    .sort((a, b) => getRank(a.operation) - getRank(b.operation))
  const added = new Set(
    changes.flatMap(({ operation: { verb, attributes } }) =>
      verb === 'alter' ? attributes.map(({ name }) => name) : [],
    ),
  )

  const texts = changes
    // Dropping a column that the same file adds is a rollback.
    .filter(({ operation }) => !operation.droppedColumns.some(({ value }) => added.has(value)))
    .map(({ statement, operation: { span } }) =>
      concatMappedText([
        sliceMappedText(getStatementText(statement)!, span.start, span.end),
        createComputedMappedText('\n;\n', statement.span),
      ]),
    )
  const distinct = [...new Map(texts.map(text => [text.text, text])).values()]

  const unread = all.flatMap(({ statement, kind }) => (read.has(statement) || kind === 'sql' ? [] : statement))
  const builderCalls = listBuilderCalls(file)
  return {
    operations: changes[0]
      ? listScriptedOperations(toScript(concatMappedText(distinct), changes[0].statement.span))
      : [],
    unreadText: [
      ...unread.map(statement => stripCqlCommentsAndStrings(getStatementText(statement)!.text)),
      ...(findCodeStatements(file).schemaScripts ?? []),
      ...builderCalls.flatMap(table => (table ? `ALTER TABLE ${table}` : [])),
    ].join(';'),
    looseColumns: [
      ...own.filter(statement => !read.has(statement)).flatMap(listLooseColumns),
      ...(builderCalls.includes(undefined) ? [anyColumn] : []),
    ],
  }
})

export function readProgramSchema(file: SourceFile, signs: DatabaseSigns, isOwn: boolean): ProgramSchema {
  const { schemaStatements = [] } = findCodeStatements(file)
  return readSchema(
    file,
    [isOwn ? 'own' : 'foreign', ...schemaStatements.map(statement => findSchemaRecipient(statement, signs))].join(' '),
  )
}
