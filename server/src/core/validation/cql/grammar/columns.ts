/** Grammar of column definitions, column masks and column constraints. */
import { cqlComparisonConstraints, hasCqlConstruct, unaryCqlConstraints } from '../../../catalog/cql-grammar-changes.ts'
import { consumeCqlSymbol, isCqlSymbol, isCqlWord, peekCqlToken } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import { parseColumnType } from './column-types.ts'
import {
  type CqlGrammarCursor,
  consumeCqlPhrase,
  consumeCqlToken,
  expectCqlColumnAs,
  expectCqlColumnName,
  expectCqlName,
  expectCqlPhrase,
  expectCqlSymbol,
  failCqlSyntax,
  markCqlSlot,
  parseCqlAndList,
  parseCqlCommaList,
  parseCqlListItem,
  startsCqlPhrase,
} from './parser-primitives.ts'
import { isCqlConstantToken, parseCqlFunctionCall, parseTermValue } from './terms.ts'

/** The columns and the primary key that a CREATE TABLE statement has declared so far. */
export interface TableDeclarations {
  readonly columns: Set<string>
  hasPrimaryKey: boolean
}

/**
 * Parses the columns and the PRIMARY KEY, from after the opening parenthesis through the closing one. Extra commas are
 * allowed.
 */
export function parseColumnDefinitions(cursor: CqlGrammarCursor, declarations: TableDeclarations): boolean {
  const parseItem = () => parseCqlListItem(cursor, ',', () => parseColumnDefinition(cursor, declarations))
  if (!parseItem()) return false
  while (consumeCqlSymbol(cursor, ',')) {
    const next = peekCqlToken(cursor)
    if (isCqlSymbol(next, ',') || isCqlSymbol(next, ')')) continue
    if (!parseItem()) return false
  }
  return (
    consumeCqlSymbol(cursor, ')') ||
    failCqlSyntax(cursor, {
      expected: '`,` or `)` after the column',
      note: explainUnexpectedToken(cursor),
      followsColumn: true,
    })
  )
}

/**
 * Explains why the next token is not in this version's grammar, or returns undefined if the reason is not known.
 */
function explainUnexpectedToken(cursor: CqlGrammarCursor): string | undefined {
  const next = peekCqlToken(cursor)
  const previous = cursor.tokens[cursor.index - 1]
  if (isCqlWord(next, 'default')) return 'CQL has no default values for columns'
  if (isCqlWord(next, 'masked')) return 'masked columns were added in Cassandra 5.0'
  if (isCqlWord(next, 'check') || (isCqlWord(next, 'not') && isCqlWord(peekCqlToken(cursor, 1), 'null')))
    return hasCqlConstruct('check-constraint', cursor.series) ? undefined : 'constraints were added in Cassandra 6.0'
  return isCqlSymbol(next, '<') && isCqlWord(previous, 'vector') ? 'vectors were added in Cassandra 5.0' : undefined
}

function parseColumnDefinition(cursor: CqlGrammarCursor, declarations: TableDeclarations): boolean {
  const first = peekCqlToken(cursor)
  if (startsCqlPhrase(cursor, 'primary', 'key'))
    return parsePrimaryKey(cursor) && declarePrimaryKey(cursor, declarations, first)
  markCqlSlot(cursor, 'new-name')
  if (!parseTypedColumn(cursor, hasCqlConstruct('not-null-column', cursor.series))) return false
  const keyToken = peekCqlToken(cursor)
  if (startsCqlPhrase(cursor, 'primary', 'key')) {
    if (!expectCqlPhrase(cursor, 'primary', 'key') || !declarePrimaryKey(cursor, declarations, keyToken)) return false
  }
  if (hasCqlConstruct('refuses-repeated-columns', cursor.series)) {
    if (declarations.columns.has(first!.text))
      return failCqlSyntax(
        cursor,
        { expected: `only one column named \`${first!.text}\``, mistake: 'repeated-column' },
        first,
      )
    declarations.columns.add(first!.text)
  }
  return true
}

/** Parses a column in CREATE TABLE or ALTER TABLE ADD: name, type, STATIC, mask and constraints. */
export function parseTypedColumn(cursor: CqlGrammarCursor, allowsNotNull = false): boolean {
  const column = peekCqlToken(cursor)
  if (!expectCqlColumnName(cursor) || !parseColumnType(cursor)) return false
  consumeCqlPhrase(cursor, 'static')
  if (allowsNotNull) consumeCqlPhrase(cursor, 'not', 'null')
  if (
    hasCqlConstruct('masked-column', cursor.series) &&
    startsCqlPhrase(cursor, 'masked', 'with') &&
    !parseColumnMask(cursor)
  )
    return false
  if (!hasCqlConstruct('check-constraint', cursor.series) || !consumeCqlPhrase(cursor, 'check')) return true
  return parseColumnConstraints(cursor, column!.text)
}

function declarePrimaryKey(
  cursor: CqlGrammarCursor,
  declarations: TableDeclarations,
  token: CqlToken | undefined,
): boolean {
  if (declarations.hasPrimaryKey && hasCqlConstruct('refuses-repeated-columns', cursor.series))
    return failCqlSyntax(cursor, { expected: 'only one PRIMARY KEY', mistake: 'second-primary-key' }, token)
  declarations.hasPrimaryKey = true
  return true
}

const expectKeyColumn = expectCqlColumnAs('key-column')

/** Parses `PRIMARY KEY (a, b)` or `PRIMARY KEY ((a, b), c)`. */
export function parsePrimaryKey(cursor: CqlGrammarCursor): boolean {
  if (!expectCqlPhrase(cursor, 'primary', 'key') || !expectCqlSymbol(cursor, '(')) return false
  const hasPartitionKey = consumeCqlSymbol(cursor, '(')
    ? parseCqlCommaList(cursor, ')', expectKeyColumn)
    : expectKeyColumn(cursor)
  if (!hasPartitionKey) return false
  return consumeCqlSymbol(cursor, ',') ? parseCqlCommaList(cursor, ')', expectKeyColumn) : expectCqlSymbol(cursor, ')')
}

/** Parses `MASKED WITH DEFAULT` or `MASKED WITH function(…)`. */
export function parseColumnMask(cursor: CqlGrammarCursor): boolean {
  if (!expectCqlPhrase(cursor, 'masked', 'with')) return false
  const isCall = isCqlSymbol(peekCqlToken(cursor, 1), '(') || isCqlSymbol(peekCqlToken(cursor, 1), '.')
  if (!isCall && consumeCqlPhrase(cursor, 'default')) return true
  return parseCqlFunctionCall(cursor, 'a masking function, or `DEFAULT`') !== undefined
}

const comparisonOperators: ReadonlySet<string> = new Set(['=', '<', '<=', '>', '>=', '!='])

/** Parses the `constraint AND …` after CHECK, for the named column. */
export function parseColumnConstraints(cursor: CqlGrammarCursor, column: string): boolean {
  return parseCqlAndList(cursor, () => parseColumnConstraint(cursor, column))
}

function parseColumnConstraint(cursor: CqlGrammarCursor, column: string): boolean {
  if (consumeCqlPhrase(cursor, 'not', 'null')) return true
  const subject = peekCqlToken(cursor)
  if (!expectCqlName(cursor, 'a constraint')) return false
  const name = subject!.kind === 'word' ? subject!.text : ''
  const isCall = isCqlSymbol(peekCqlToken(cursor), '(')
  if (isCall && !parseConstraintArguments(cursor)) return false
  const operator = peekCqlToken(cursor)
  const isComparison = operator?.kind === 'symbol' && comparisonOperators.has(operator.text)
  if (!isComparison)
    return (
      unaryCqlConstraints.has(name) ||
      failCqlSyntax(cursor, 'a constraint without arguments (NOT NULL or JSON)', subject)
    )
  if (isCall ? !cqlComparisonConstraints.has(name) : subject!.text !== column)
    return failCqlSyntax(cursor, isCall ? 'LENGTH, OCTET_LENGTH or REGEXP' : `the column name \`${column}\``, subject)
  cursor.index++
  return parseTermValue(cursor) !== undefined
}

function parseConstraintArguments(cursor: CqlGrammarCursor): boolean {
  cursor.index++
  return consumeCqlSymbol(cursor, ')') || parseCqlCommaList(cursor, ')', parseConstant)
}

function parseConstant(cursor: CqlGrammarCursor): boolean {
  return isCqlConstantToken(peekCqlToken(cursor)) ? consumeCqlToken(cursor) : failCqlSyntax(cursor, 'a constant')
}
