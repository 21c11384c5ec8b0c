/** The grammar of terms, as far as the parser takes them in properties, masks and constraints. */
import { grammarHas } from '../../../catalog/cql-grammar-changes.ts'
import { cqlWordClass } from '../../../catalog/cql-words.ts'
import { isSymbol, isWord, peek, takeSymbol } from '../../../syntax/cql/cursor.ts'
import type { CqlToken, CqlTokenKind } from '../../../syntax/cql/lexer.ts'
import { comparatorType, nativeType } from './column-types.ts'
import {
  commaSeparated,
  consumed,
  expectSymbol,
  fail,
  type GrammarCursor,
  isName,
  nested,
  refuse,
} from './expectations.ts'

const constantKinds: ReadonlySet<CqlTokenKind> = new Set([
  'string',
  'integer',
  'float',
  'negative-constant',
  'duration',
  'uuid',
  'hex',
])

const constantWords: ReadonlySet<string> = new Set(['true', 'false', 'nan', 'infinity'])

export function isConstant(token: CqlToken | undefined): boolean {
  return (
    token !== undefined && (constantKinds.has(token.kind) || (token.kind === 'word' && constantWords.has(token.text)))
  )
}

/** Whether a word is a keyword of this release that is not reserved. */
export function isKeyword(cursor: GrammarCursor, text: string): boolean {
  const wordClass = cqlWordClass(text, cursor.line)
  return wordClass === 'unreserved' || wordClass === 'unreserved-no-type' || wordClass === 'native-type'
}

/** Any term of the grammar: constants, collections, tuples, function calls, casts, arithmetic. */
export function term(cursor: GrammarCursor): boolean {
  if (!termGroup(cursor)) return false
  const arithmetic = grammarHas('term-arithmetic', cursor.line)
  while (arithmetic && ['+', '-', '*', '/', '%'].some(operator => takeSymbol(cursor, operator)))
    if (!termGroup(cursor)) return false
  return true
}

function termGroup(cursor: GrammarCursor): boolean {
  if (grammarHas('term-arithmetic', cursor.line)) takeSymbol(cursor, '-')
  return simpleTerm(cursor)
}

function simpleTerm(cursor: GrammarCursor): boolean {
  return nested(cursor, () => simpleTermHere(cursor), false)
}

function simpleTermHere(cursor: GrammarCursor): boolean {
  if (isSymbol(peek(cursor), '(')) return tupleOrHint(cursor)
  if (grammarHas('term-arithmetic', cursor.line) && isWord(peek(cursor), 'cast') && isSymbol(peek(cursor, 1), '(')) {
    cursor.at += 2
    if (!simpleTerm(cursor) || !isWord(peek(cursor), 'as')) return fail(cursor, '`AS`')
    cursor.at++
    return nativeType(cursor) && expectSymbol(cursor, ')')
  }
  return startsValue(cursor) ? value(cursor) : functionCall(cursor, 'a value')
}

function startsValue(cursor: GrammarCursor): boolean {
  const token = peek(cursor)
  return (
    isConstant(token) || isWord(token, 'null') || ['?', ':', '[', '{', '('].some(opening => isSymbol(token, opening))
  )
}

/** A constant, a collection, a user type, a tuple, NULL or a bind variable. */
export function value(cursor: GrammarCursor): boolean {
  const token = peek(cursor)
  if (isConstant(token) || isWord(token, 'null') || isSymbol(token, '?')) return consumed(cursor)
  if (takeSymbol(cursor, ':')) return isName(cursor, peek(cursor)) ? consumed(cursor) : fail(cursor, 'a name')
  if (isSymbol(token, '[')) return list(cursor, ']')
  if (isSymbol(token, '{')) return braces(cursor)
  if (isSymbol(token, '(')) return tuple(cursor)
  return fail(cursor, 'a value')
}

const noFunctions: ReadonlySet<string> = new Set([
  'ttl',
  'writetime',
  'maxwritetime',
  'key',
  'cast',
  'json',
  'distinct',
])

/** `function(…)` or `keyspace.function(…)`. */
export function functionCall(cursor: GrammarCursor, expected: string): boolean {
  const start = cursor.at
  if (isName(cursor, peek(cursor)) && isSymbol(peek(cursor, 1), '.')) cursor.at += 2
  const called = peek(cursor)
  const callable =
    called?.kind === 'quoted-name' || (called?.kind === 'word' && (isName(cursor, called) || called.text === 'token'))
  const excluded = called?.kind === 'word' && noFunctions.has(called.text) && isKeyword(cursor, called.text)
  if (!callable || excluded || !isSymbol(peek(cursor, 1), '(')) {
    cursor.at = start
    return fail(cursor, expected)
  }
  cursor.at++
  return list(cursor, ')')
}

/** From the opening bracket: terms between commas, possibly none, and the closing one. */
function list(cursor: GrammarCursor, close: string): boolean {
  cursor.at++
  return takeSymbol(cursor, close) || commaSeparated(cursor, close, term)
}

type BraceKind = 'map' | 'set' | 'type'

/** A map, a set or a value of a user type: the first part settles which. */
function braces(cursor: GrammarCursor): boolean {
  cursor.at++
  if (takeSymbol(cursor, '}')) return true
  let kind: BraceKind | undefined
  return commaSeparated(cursor, '}', () => {
    kind = bracePart(cursor, kind)
    return kind !== undefined
  })
}

/** One part of what `kind` says, or of any kind; answers of which, undefined when it is refused. */
function bracePart(cursor: GrammarCursor, kind: BraceKind | undefined): BraceKind | undefined {
  if ((kind ?? 'type') === 'type' && isName(cursor, peek(cursor)) && isSymbol(peek(cursor, 1), ':')) {
    cursor.at += 2
    return term(cursor) ? 'type' : undefined
  }
  if (kind === 'type' || !term(cursor)) return refuse(cursor, 'a value')
  const found = isSymbol(peek(cursor), ':') ? 'map' : 'set'
  if (kind !== undefined && found !== kind) return refuse(cursor, '`,` or `}`')
  return takeSymbol(cursor, ':') && !term(cursor) ? undefined : found
}

function tupleOrHint(cursor: GrammarCursor): boolean {
  const start = cursor.at
  cursor.at++
  if (comparatorType(cursor) && isSymbol(peek(cursor), ')')) {
    const afterHint = peek(cursor, 1)
    const isTuple =
      afterHint === undefined ||
      (afterHint.kind === 'symbol' && !['(', '{', '[', '?', ':', '-'].includes(afterHint.text))
    if (!isTuple) {
      cursor.at++
      return simpleTerm(cursor)
    }
  }
  cursor.at = start
  cursor.problem = undefined
  return tuple(cursor)
}

function tuple(cursor: GrammarCursor): boolean {
  cursor.at++
  return commaSeparated(cursor, ')', term)
}
