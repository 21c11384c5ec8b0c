/** The grammar of columns, their masks and their constraints. */
import { comparedConstraints, grammarHas, loneConstraints } from '../../../catalog/cql-grammar-changes.ts'
import { isSymbol, isWord, peek, takeSymbol, takeTwoWords, takeWord } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import { comparatorType } from './column-types.ts'
import {
  andSeparated,
  commaSeparated,
  consumed,
  expectColumn,
  expectName,
  expectSymbol,
  expectWord,
  fail,
  type GrammarCursor,
} from './expectations.ts'
import { functionCall, isConstant, value } from './terms.ts'

/** What a CREATE TABLE has named so far. */
export interface ColumnRegister {
  readonly columns: Set<string>
  readonly orders: Set<string>
  hasPrimaryKey: boolean
}

/** After the opening parenthesis: columns and PRIMARY KEY, to the closing one. Stray commas are taken. */
export function columnDefinitions(cursor: GrammarCursor, register: ColumnRegister): boolean {
  if (!columnDefinition(cursor, register)) return false
  while (takeSymbol(cursor, ',')) {
    const next = peek(cursor)
    if (isSymbol(next, ',') || isSymbol(next, ')')) continue
    if (!columnDefinition(cursor, register)) return false
  }
  return takeSymbol(cursor, ')') || fail(cursor, `\`,\` or \`)\` after the column${remark(cursor)}`)
}

/** Why the next word is none of this release's grammar, where that is known. */
function remark(cursor: GrammarCursor): string {
  const next = peek(cursor)
  const before = cursor.tokens[cursor.at - 1]
  if (isWord(next, 'default')) return '; CQL has no default values'
  if (isWord(next, 'masked')) return '; masked columns came with Cassandra 5.0'
  if (isWord(next, 'check') || (isWord(next, 'not') && isWord(peek(cursor, 1), 'null')))
    return grammarHas('check-constraint', cursor.line) ? '' : '; constraints came with Cassandra 6.0'
  return isSymbol(next, '<') && isWord(before, 'vector') ? '; vectors came with Cassandra 5.0' : ''
}

function columnDefinition(cursor: GrammarCursor, register: ColumnRegister): boolean {
  const first = peek(cursor)
  if (takeWord(cursor, 'primary'))
    return expectWord(cursor, 'key') && primaryKey(cursor) && onePrimaryKey(cursor, register, first)
  if (!columnWithType(cursor, grammarHas('not-null-column', cursor.line))) return false
  const key = peek(cursor)
  if (takeWord(cursor, 'primary')) {
    if (!expectWord(cursor, 'key') || !onePrimaryKey(cursor, register, key)) return false
  }
  if (grammarHas('refuses-repeated-columns', cursor.line)) {
    if (register.columns.has(first!.text)) return fail(cursor, `column \`${first!.text}\` once`, first)
    register.columns.add(first!.text)
  }
  return true
}

/** A column as CREATE TABLE and ALTER TABLE ADD have it: name, type, STATIC, mask and constraints. */
export function columnWithType(cursor: GrammarCursor, takesNotNull = false): boolean {
  const column = peek(cursor)
  if (!expectColumn(cursor) || !comparatorType(cursor)) return false
  takeWord(cursor, 'static')
  if (takesNotNull) takeTwoWords(cursor, 'not', 'null')
  if (grammarHas('masked-column', cursor.line) && isWord(peek(cursor), 'masked') && !columnMask(cursor)) return false
  if (!grammarHas('check-constraint', cursor.line) || !isWord(peek(cursor), 'check')) return true
  return columnConstraints(cursor, column!.text)
}

function onePrimaryKey(cursor: GrammarCursor, register: ColumnRegister, at: CqlToken | undefined): boolean {
  if (register.hasPrimaryKey && grammarHas('refuses-repeated-columns', cursor.line))
    return fail(cursor, 'one PRIMARY KEY', at)
  register.hasPrimaryKey = true
  return true
}

/** `(a, b)` or `((a, b), c)`. */
function primaryKey(cursor: GrammarCursor): boolean {
  if (!expectSymbol(cursor, '(')) return false
  const partitionKey = takeSymbol(cursor, '(') ? commaSeparated(cursor, ')', expectColumn) : expectColumn(cursor)
  if (!partitionKey) return false
  return takeSymbol(cursor, ',') ? commaSeparated(cursor, ')', expectColumn) : expectSymbol(cursor, ')')
}

/** `MASKED WITH DEFAULT`, `MASKED WITH function(…)`. */
export function columnMask(cursor: GrammarCursor): boolean {
  cursor.at++
  if (!expectWord(cursor, 'with')) return false
  if (isWord(peek(cursor), 'default') && !isSymbol(peek(cursor, 1), '(') && !isSymbol(peek(cursor, 1), '.'))
    return consumed(cursor)
  return functionCall(cursor, 'a masking function, or `DEFAULT`')
}

const relations: ReadonlySet<string> = new Set(['=', '<', '<=', '>', '>=', '!='])

/** `CHECK constraint AND …` on the column of that name. */
export function columnConstraints(cursor: GrammarCursor, column: string): boolean {
  cursor.at++
  return andSeparated(cursor, () => columnConstraint(cursor, column))
}

function columnConstraint(cursor: GrammarCursor, column: string): boolean {
  if (takeTwoWords(cursor, 'not', 'null')) return true
  const subject = peek(cursor)
  if (!expectName(cursor, 'a constraint')) return false
  const known = subject!.kind === 'word' ? subject!.text : ''
  const called = isSymbol(peek(cursor), '(')
  if (called && !constraintArguments(cursor)) return false
  const operator = peek(cursor)
  const compares = operator?.kind === 'symbol' && relations.has(operator.text)
  if (!compares)
    return loneConstraints.has(known) || fail(cursor, 'a constraint that can stand alone: NOT NULL or JSON', subject)
  if (called ? !comparedConstraints.has(known) : subject!.text !== column)
    return fail(cursor, called ? 'LENGTH, OCTET_LENGTH or REGEXP' : `the column itself, \`${column}\``, subject)
  cursor.at++
  return value(cursor)
}

function constraintArguments(cursor: GrammarCursor): boolean {
  cursor.at++
  return takeSymbol(cursor, ')') || commaSeparated(cursor, ')', constant)
}

function constant(cursor: GrammarCursor): boolean {
  return isConstant(peek(cursor)) ? consumed(cursor) : fail(cursor, 'a constant')
}
