/** Grammar of column definitions, column masks and column constraints. */
import { comparisonConstraints, hasCqlConstruct, unaryConstraints } from '../../../catalog/cql-grammar-changes.ts'
import { consumeSymbol, consumeWord, consumeWordPair, isSymbol, isWord, peek } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import { parseColumnType } from './column-types.ts'
import {
  consumeToken,
  expectColumn,
  expectName,
  expectSymbol,
  expectWord,
  failSyntax,
  type GrammarCursor,
  parseAndList,
  parseCommaList,
} from './parser-primitives.ts'
import { isConstantToken, parseFunctionCall, parseTermValue } from './terms.ts'

/** The columns, clustering orders and primary key that a CREATE TABLE statement has declared so far. */
export interface TableDeclarations {
  readonly columns: Set<string>
  readonly orderedColumns: Set<string>
  hasPrimaryKey: boolean
}

/**
 * Parses the columns and the PRIMARY KEY, from after the opening parenthesis through the closing one. Extra commas are
 * allowed.
 */
export function parseColumnDefinitions(cursor: GrammarCursor, declarations: TableDeclarations): boolean {
  if (!parseColumnDefinition(cursor, declarations)) return false
  while (consumeSymbol(cursor, ',')) {
    const next = peek(cursor)
    if (isSymbol(next, ',') || isSymbol(next, ')')) continue
    if (!parseColumnDefinition(cursor, declarations)) return false
  }
  return (
    consumeSymbol(cursor, ')') || failSyntax(cursor, `\`,\` or \`)\` after the column${explainUnexpectedToken(cursor)}`)
  )
}

/**
 * Explains why the next token is not in this version's grammar, or returns an empty string if the reason is not known.
 */
function explainUnexpectedToken(cursor: GrammarCursor): string {
  const next = peek(cursor)
  const previous = cursor.tokens[cursor.index - 1]
  if (isWord(next, 'default')) return '. CQL has no default values for columns'
  if (isWord(next, 'masked')) return '. Masked columns were added in Cassandra 5.0'
  if (isWord(next, 'check') || (isWord(next, 'not') && isWord(peek(cursor, 1), 'null')))
    return hasCqlConstruct('check-constraint', cursor.series) ? '' : '. Constraints were added in Cassandra 6.0'
  return isSymbol(next, '<') && isWord(previous, 'vector') ? '. Vectors were added in Cassandra 5.0' : ''
}

function parseColumnDefinition(cursor: GrammarCursor, declarations: TableDeclarations): boolean {
  const first = peek(cursor)
  if (consumeWord(cursor, 'primary'))
    return expectWord(cursor, 'key') && parsePrimaryKey(cursor) && declarePrimaryKey(cursor, declarations, first)
  if (!parseTypedColumn(cursor, hasCqlConstruct('not-null-column', cursor.series))) return false
  const keyToken = peek(cursor)
  if (consumeWord(cursor, 'primary')) {
    if (!expectWord(cursor, 'key') || !declarePrimaryKey(cursor, declarations, keyToken)) return false
  }
  if (hasCqlConstruct('refuses-repeated-columns', cursor.series)) {
    if (declarations.columns.has(first!.text))
      return failSyntax(cursor, `only one column named \`${first!.text}\``, first)
    declarations.columns.add(first!.text)
  }
  return true
}

/** Parses a column in CREATE TABLE or ALTER TABLE ADD: name, type, STATIC, mask and constraints. */
export function parseTypedColumn(cursor: GrammarCursor, allowsNotNull = false): boolean {
  const column = peek(cursor)
  if (!expectColumn(cursor) || !parseColumnType(cursor)) return false
  consumeWord(cursor, 'static')
  if (allowsNotNull) consumeWordPair(cursor, 'not', 'null')
  if (hasCqlConstruct('masked-column', cursor.series) && isWord(peek(cursor), 'masked') && !parseColumnMask(cursor))
    return false
  if (!hasCqlConstruct('check-constraint', cursor.series) || !isWord(peek(cursor), 'check')) return true
  return parseColumnConstraints(cursor, column!.text)
}

function declarePrimaryKey(
  cursor: GrammarCursor,
  declarations: TableDeclarations,
  token: CqlToken | undefined,
): boolean {
  if (declarations.hasPrimaryKey && hasCqlConstruct('refuses-repeated-columns', cursor.series))
    return failSyntax(cursor, 'only one PRIMARY KEY', token)
  declarations.hasPrimaryKey = true
  return true
}

/** Parses `(a, b)` or `((a, b), c)`. */
function parsePrimaryKey(cursor: GrammarCursor): boolean {
  if (!expectSymbol(cursor, '(')) return false
  const hasPartitionKey = consumeSymbol(cursor, '(') ? parseCommaList(cursor, ')', expectColumn) : expectColumn(cursor)
  if (!hasPartitionKey) return false
  return consumeSymbol(cursor, ',') ? parseCommaList(cursor, ')', expectColumn) : expectSymbol(cursor, ')')
}

/** Parses `MASKED WITH DEFAULT` or `MASKED WITH function(…)`. */
export function parseColumnMask(cursor: GrammarCursor): boolean {
  cursor.index++
  if (!expectWord(cursor, 'with')) return false
  if (isWord(peek(cursor), 'default') && !isSymbol(peek(cursor, 1), '(') && !isSymbol(peek(cursor, 1), '.'))
    return consumeToken(cursor)
  return parseFunctionCall(cursor, 'a masking function, or `DEFAULT`')
}

const comparisonOperators: ReadonlySet<string> = new Set(['=', '<', '<=', '>', '>=', '!='])

/** Parses `CHECK constraint AND …` for the named column. */
export function parseColumnConstraints(cursor: GrammarCursor, column: string): boolean {
  cursor.index++
  return parseAndList(cursor, () => parseColumnConstraint(cursor, column))
}

function parseColumnConstraint(cursor: GrammarCursor, column: string): boolean {
  if (consumeWordPair(cursor, 'not', 'null')) return true
  const subject = peek(cursor)
  if (!expectName(cursor, 'a constraint')) return false
  const name = subject!.kind === 'word' ? subject!.text : ''
  const isCall = isSymbol(peek(cursor), '(')
  if (isCall && !parseConstraintArguments(cursor)) return false
  const operator = peek(cursor)
  const isComparison = operator?.kind === 'symbol' && comparisonOperators.has(operator.text)
  if (!isComparison)
    return (
      unaryConstraints.has(name) || failSyntax(cursor, 'a constraint without arguments (NOT NULL or JSON)', subject)
    )
  if (isCall ? !comparisonConstraints.has(name) : subject!.text !== column)
    return failSyntax(cursor, isCall ? 'LENGTH, OCTET_LENGTH or REGEXP' : `the column name \`${column}\``, subject)
  cursor.index++
  return parseTermValue(cursor)
}

function parseConstraintArguments(cursor: GrammarCursor): boolean {
  cursor.index++
  return consumeSymbol(cursor, ')') || parseCommaList(cursor, ')', parseConstant)
}

function parseConstant(cursor: GrammarCursor): boolean {
  return isConstantToken(peek(cursor)) ? consumeToken(cursor) : failSyntax(cursor, 'a constant')
}
