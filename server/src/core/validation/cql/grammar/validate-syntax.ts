/**
 * Validates the syntax of keyspace and table statements as the parser of each Cassandra version does, and reports the
 * token at which a statement is rejected.
 *
 * Covers USE, and CREATE, ALTER and DROP of KEYSPACE, SCHEMA, TABLE and COLUMNFAMILY. As in Cassandra, semantic errors
 * that the parser itself raises (a duplicate property, a bind variable, `frozen<int>`) count as syntax errors.
 */
import { memoizeByKey } from '../../../cache/memoize.ts'
import { ddlObjectKeywords, hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { containsPlaceholder } from '../../../source/placeholder.ts'
import { findClosestName } from '../../../strings/closest-name.ts'
import { consumeSymbol, consumeWord, consumeWordPair, isSymbol, isWord, peek } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import type { CqlStatement } from '../../../syntax/cql/syntax-tree.ts'
import { buildTokenTree, type CqlTokenTree } from '../../../syntax/cql/token-tree.ts'
import { parseColumnType } from './column-types.ts'
import {
  parseColumnConstraints,
  parseColumnDefinitions,
  parseColumnMask,
  parseTypedColumn,
  type TableDeclarations,
} from './columns.ts'
import {
  consumeToken,
  expectColumn,
  expectName,
  expectSymbol,
  expectTable,
  expectWord,
  failSyntax,
  type GrammarCursor,
  parseAndList,
  parseCommaList,
} from './parser-primitives.ts'
import { parseProperties, parseProperty } from './properties.ts'

export type CqlSyntaxResult =
  | { readonly accepted: true }
  /** The statement contains a template placeholder, or is of a kind that is not validated. */
  | { readonly accepted: undefined }
  | {
      readonly accepted: false
      /** `duplicate-property` and `duplicate-key` are also semantic errors. Every other error is `grammar`. */
      readonly reason: 'grammar' | 'duplicate-property' | 'duplicate-key'
      /** The offsets of the rejected token. The range is empty at the end of the statement. */
      readonly start: number
      readonly end: number
      /** A description of what was expected at that position. */
      readonly expected: string
    }

const notValidated: CqlSyntaxResult = { accepted: undefined }

/** Validates the syntax of a statement from a parsed file. */
export const validateCqlSyntax = memoizeByKey(
  (statement: CqlStatement, series: VersionSeries): CqlSyntaxResult =>
    'tree' in statement
      ? validateTokens(statement.span.file.text, statement.tree, series)
      : validateUnparsed(statement),
)

/** Validates a statement that has no token tree. Reports only two typos that cannot be part of any other statement. */
function validateUnparsed(statement: CqlStatement): CqlSyntaxResult {
  const { file, start, end } = statement.span
  const text = file.text.slice(start, Math.min(end, start + 1000))
  if (containsPlaceholder(text)) return notValidated
  if (statement.kind === 'broken') return validateTrailingText(text, file.text.slice(statement.from, start), start)
  return statement.kind === 'other' ? validateObjectType(text, start) : notValidated
}

/**
 * Reports text that follows a `;` on the same line and does not start a statement, which means that the `;` came too
 * early. Other text outside statements could be anything, including prose.
 */
function validateTrailingText(text: string, precedingText: string, start: number): CqlSyntaxResult {
  const word = /^[A-Za-z]\w*/.exec(text)?.[0]
  if (word === undefined || start === precedingText.length || !/^[ \t;]*$/.test(precedingText)) return notValidated
  return { accepted: false, reason: 'grammar', start, end: start + word.length, expected: 'no `;` before it' }
}

/**
 * Reports a misspelled object type, as in `CREATE TABEL`. Only the keywords for keyspaces and tables are matched,
 * because shorter ones would also match prose.
 */
function validateObjectType(text: string, start: number): CqlSyntaxResult {
  const [verbPrefix, word] = /^(?:create|alter|drop)\s+(?=([a-z]\w*))/i.exec(text) ?? []
  if (word === undefined || ddlObjectKeywords.has(word.toLowerCase())) return notValidated
  const suggestion = findClosestName(word, ['table', 'keyspace', 'columnfamily'])
  if (suggestion === undefined) return notValidated
  const wordStart = start + verbPrefix!.length
  return {
    accepted: false,
    reason: 'grammar',
    start: wordStart,
    end: wordStart + word.length,
    expected: `\`${suggestion.toUpperCase()}\``,
  }
}

/** Validates a text with one statement as the server does, which allows leading comments and trailing `;`. */
export function validateCqlText(text: string, series: VersionSeries): CqlSyntaxResult {
  return validateTokens(text, buildTokenTree(text, { from: 0, start: 0, end: text.length }), series)
}

function validateTokens(text: string, { tokens, end }: CqlTokenTree, series: VersionSeries): CqlSyntaxResult {
  if (tokens.some(token => token.kind === 'placeholder')) return notValidated
  const invalidToken = tokens.find(token => token.kind === 'refused')
  const usableTokens = invalidToken ? tokens.filter(token => token.kind !== 'refused' || token.end >= end) : tokens
  const cursor: GrammarCursor = { text, tokens: usableTokens, index: 0, series, end, error: undefined, depth: 0 }
  const isValid = parseStatement(cursor)
  if (isValid === undefined) return notValidated
  if (isValid && !cursor.error) {
    while (consumeSymbol(cursor, ';'));
    if (peek(cursor)) failSyntax(cursor, 'the end of the statement. A `;` is missing')
  }
  const error = cursor.error
  if (invalidToken && (!error || invalidToken.start <= error.start))
    return {
      accepted: false,
      reason: 'grammar',
      start: invalidToken.start,
      end: invalidToken.end,
      expected: describeExpectedToken(invalidToken),
    }
  return error ? { accepted: false, ...error } : { accepted: true }
}

function describeExpectedToken(token: CqlToken): string {
  if (token.text === "'" || token.text === '"' || token.text === '$$') return `a closing \`${token.text}\``
  if (token.text === '--' || token.text === '//') return 'a line break after the comment'
  if (token.text === '/*') return 'a closing `*/`'
  if (token.text === '*/') return 'no nested comment'
  if (token.text === '#') return 'a comment that begins with `--`, `//` or `/*`'
  return 'this character only inside quotes'
}

/**
 * Parses a statement. Returns true if it is valid so far, false if it is rejected, and undefined if its kind is not
 * validated.
 */
function parseStatement(cursor: GrammarCursor): boolean | undefined {
  const verb = peek(cursor)
  const object = peek(cursor, 1)
  if (consumeWord(cursor, 'use')) return expectKeyspace(cursor)
  if (!verb || !isWord(verb, 'create', 'alter', 'drop') || object?.kind !== 'word') return undefined
  cursor.index++
  switch (object.text) {
    case 'schema':
      if (!hasCqlConstruct('schema-for-keyspace', cursor.series)) return failSyntax(cursor, '`KEYSPACE`')
      return consumeToken(cursor) && parseKeyspaceStatement(cursor, verb.text)
    case 'keyspace':
      return consumeToken(cursor) && parseKeyspaceStatement(cursor, verb.text)
    case 'table':
    case 'columnfamily':
      return consumeToken(cursor) && parseTableStatement(cursor, verb.text)
    case 'keyspaces':
    case 'schemas':
      return failSyntax(cursor, '`KEYSPACE`')
    case 'tables':
    case 'columnfamilies':
      return failSyntax(cursor, '`TABLE`')
    default:
      return undefined
  }
}

function parseKeyspaceStatement(cursor: GrammarCursor, verb: string): boolean {
  if (verb === 'drop') return parseIfExists(cursor, true) && expectKeyspace(cursor)
  const isConditionValid =
    verb === 'create' ? parseIfNotExists(cursor) : parseIfExists(cursor, supportsAlterIfExists(cursor))
  return isConditionValid && expectKeyspace(cursor) && expectWord(cursor, 'with') && parseProperties(cursor)
}

function parseTableStatement(cursor: GrammarCursor, verb: string): boolean {
  if (verb === 'create') return parseCreateTable(cursor)
  return verb === 'alter' ? parseAlterTable(cursor) : parseIfExists(cursor, true) && expectTable(cursor)
}

function expectKeyspace(cursor: GrammarCursor): boolean {
  return expectName(cursor, 'a keyspace name')
}

function parseIfNotExists(cursor: GrammarCursor): boolean {
  return !consumeWord(cursor, 'if') || (expectWord(cursor, 'not') && expectWord(cursor, 'exists'))
}

function parseIfExists(cursor: GrammarCursor, isSupported: boolean): boolean {
  if (!isWord(peek(cursor), 'if')) return true
  if (!isSupported) return failSyntax(cursor, 'a name. `IF EXISTS` was added in Cassandra 4.1')
  cursor.index++
  return expectWord(cursor, 'exists')
}

/** Checks whether this version allows IF EXISTS and IF NOT EXISTS in ALTER and its clauses. */
function supportsAlterIfExists(cursor: GrammarCursor): boolean {
  return hasCqlConstruct('alter-if-exists', cursor.series)
}

function parseCreateTable(cursor: GrammarCursor): boolean {
  if (!parseIfNotExists(cursor) || !expectTable(cursor)) return false
  if (hasCqlConstruct('create-table-like', cursor.series) && consumeWord(cursor, 'like')) {
    if (!expectTable(cursor)) return false
    return !consumeWord(cursor, 'with') || parseLikeProperties(cursor)
  }
  const declarations: TableDeclarations = { columns: new Set(), orderedColumns: new Set(), hasPrimaryKey: false }
  if (!expectSymbol(cursor, '(') || !parseColumnDefinitions(cursor, declarations)) return false
  return !consumeWord(cursor, 'with') || parseTableProperties(cursor, declarations)
}

function parseLikeProperties(cursor: GrammarCursor): boolean {
  const seen = new Set<string>()
  return parseAndList(cursor, () => {
    const isCopyOption = isWord(peek(cursor), 'indexes', 'comments') && !isSymbol(peek(cursor, 1), '=')
    if (isCopyOption) return consumeToken(cursor)
    return consumeWordPair(cursor, 'security', 'labels') || parseProperty(cursor, seen)
  })
}

function parseTableProperties(cursor: GrammarCursor, declarations: TableDeclarations): boolean {
  const seen = new Set<string>()
  return parseAndList(cursor, () => {
    if (consumeWordPair(cursor, 'compact', 'storage')) return true
    if (!consumeWordPair(cursor, 'clustering', 'order')) return parseProperty(cursor, seen)
    return expectWord(cursor, 'by') && expectSymbol(cursor, '(') && parseClusteringOrder(cursor, declarations)
  })
}

/** Parses the columns of CLUSTERING ORDER BY, starting after the opening parenthesis. */
function parseClusteringOrder(cursor: GrammarCursor, declarations: TableDeclarations): boolean {
  return parseCommaList(cursor, ')', () => {
    const column = peek(cursor)
    if (!expectColumn(cursor)) return false
    if (!consumeWord(cursor, 'asc', 'desc')) return failSyntax(cursor, '`ASC` or `DESC`')
    if (column && hasCqlConstruct('refuses-repeated-columns', cursor.series)) {
      if (declarations.orderedColumns.has(column.text)) return failSyntax(cursor, `\`${column.text}\` once`, column)
      declarations.orderedColumns.add(column.text)
    }
    return true
  })
}

function parseAlterTable(cursor: GrammarCursor): boolean {
  if (!parseIfExists(cursor, supportsAlterIfExists(cursor)) || !expectTable(cursor)) return false
  if (consumeWord(cursor, 'with')) return parseProperties(cursor)
  if (consumeWord(cursor, 'alter')) return parseAlterColumn(cursor)
  if (consumeWord(cursor, 'add')) return parseAddColumns(cursor)
  if (consumeWord(cursor, 'drop')) return parseDropColumns(cursor)
  if (consumeWord(cursor, 'rename')) return parseRenameColumns(cursor)
  return failSyntax(cursor, '`WITH`, `ADD`, `DROP`, `RENAME` or `ALTER`')
}

function expectAlteredColumn(cursor: GrammarCursor): boolean {
  if (peek(cursor)?.kind === 'empty-quoted-name' && hasCqlConstruct('altering-the-empty-column', cursor.series))
    return consumeToken(cursor)
  return expectColumn(cursor)
}

function parseAlterColumn(cursor: GrammarCursor): boolean {
  const hasMasks = hasCqlConstruct('masked-column', cursor.series)
  const hasChecks = hasCqlConstruct('check-constraint', cursor.series)
  const conditional = hasMasks && consumeWord(cursor, 'if')
  if (conditional && !expectWord(cursor, 'exists')) return false
  const column = peek(cursor)
  if (!expectAlteredColumn(cursor)) return false
  if (!conditional && consumeWord(cursor, 'type')) return parseColumnType(cursor)
  if (hasMasks && isWord(peek(cursor), 'masked')) return parseColumnMask(cursor)
  if (hasMasks && consumeWord(cursor, 'drop'))
    return (hasChecks && consumeWord(cursor, 'check')) || expectWord(cursor, 'masked')
  if (hasChecks && isWord(peek(cursor), 'check')) return parseColumnConstraints(cursor, column!.text)
  return failSyntax(cursor, hasMasks ? '`TYPE`, `MASKED` or `DROP MASKED`' : '`TYPE`')
}

/** Parses a single item or a parenthesized list such as `(x, y)`. */
function parseItemOrList(cursor: GrammarCursor, parseItem: (cursor: GrammarCursor) => boolean): boolean {
  return consumeSymbol(cursor, '(') ? parseCommaList(cursor, ')', parseItem) : parseItem(cursor)
}

function parseAddColumns(cursor: GrammarCursor): boolean {
  return (!supportsAlterIfExists(cursor) || parseIfNotExists(cursor)) && parseItemOrList(cursor, parseTypedColumn)
}

function parseDropColumns(cursor: GrammarCursor): boolean {
  if (consumeWordPair(cursor, 'compact', 'storage')) return true
  if (!parseIfExists(cursor, supportsAlterIfExists(cursor)) || !parseItemOrList(cursor, expectColumn)) return false
  if (!consumeWord(cursor, 'using')) return true
  if (!expectWord(cursor, 'timestamp')) return false
  const timestamp = peek(cursor)
  if (timestamp?.kind !== 'integer') return failSyntax(cursor, 'an integer')
  const value = BigInt(timestamp.text)
  if (value > 9223372036854775807n || value < -9223372036854775808n) return failSyntax(cursor, 'a 64-bit integer')
  return consumeToken(cursor)
}

function parseRenameColumns(cursor: GrammarCursor): boolean {
  if (!parseIfExists(cursor, supportsAlterIfExists(cursor))) return false
  return parseAndList(cursor, () => expectColumn(cursor) && expectWord(cursor, 'to') && expectColumn(cursor))
}
