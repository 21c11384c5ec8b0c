/** Grammar of the CQL terms that the parser accepts in properties, masks and constraints. */
import { hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import { classifyCqlWord } from '../../../catalog/cql-keywords.ts'
import { consumeSymbol, isSymbol, isWord, peek } from '../../../syntax/cql/cursor.ts'
import type { CqlToken, CqlTokenKind } from '../../../syntax/cql/lexer.ts'
import { parseColumnType, parseNativeType } from './column-types.ts'
import {
  consumeToken,
  expectSymbol,
  failSyntax,
  failWithoutResult,
  type GrammarCursor,
  isCqlName,
  parseCommaList,
  parseNested,
} from './parser-primitives.ts'

const constantKinds: ReadonlySet<CqlTokenKind> = new Set([
  'string',
  'integer',
  'float',
  'negative-constant',
  'duration',
  'uuid',
  'hex',
])

const constantKeywords: ReadonlySet<string> = new Set(['true', 'false', 'nan', 'infinity'])

export function isConstantToken(token: CqlToken | undefined): boolean {
  return (
    token !== undefined &&
    (constantKinds.has(token.kind) || (token.kind === 'word' && constantKeywords.has(token.text)))
  )
}

/** Checks whether a word is an unreserved keyword in this version. */
export function isUnreservedKeyword(cursor: GrammarCursor, text: string): boolean {
  const wordClass = classifyCqlWord(text, cursor.series)
  return wordClass === 'unreserved' || wordClass === 'unreserved-no-type' || wordClass === 'native-type'
}

/** Parses any term: a constant, collection, tuple, function call, cast or arithmetic expression. */
export function parseTerm(cursor: GrammarCursor): boolean {
  if (!parseTermGroup(cursor)) return false
  const hasArithmetic = hasCqlConstruct('term-arithmetic', cursor.series)
  while (hasArithmetic && ['+', '-', '*', '/', '%'].some(operator => consumeSymbol(cursor, operator)))
    if (!parseTermGroup(cursor)) return false
  return true
}

function parseTermGroup(cursor: GrammarCursor): boolean {
  if (hasCqlConstruct('term-arithmetic', cursor.series)) consumeSymbol(cursor, '-')
  return parseSimpleTerm(cursor)
}

function parseSimpleTerm(cursor: GrammarCursor): boolean {
  return parseNested(cursor, () => parseSimpleTermBody(cursor), false)
}

function parseSimpleTermBody(cursor: GrammarCursor): boolean {
  if (isSymbol(peek(cursor), '(')) return parseTupleOrTypeHint(cursor)
  if (
    hasCqlConstruct('term-arithmetic', cursor.series) &&
    isWord(peek(cursor), 'cast') &&
    isSymbol(peek(cursor, 1), '(')
  ) {
    cursor.index += 2
    if (!parseSimpleTerm(cursor) || !isWord(peek(cursor), 'as')) return failSyntax(cursor, '`AS`')
    cursor.index++
    return parseNativeType(cursor) && expectSymbol(cursor, ')')
  }
  return startsValue(cursor) ? parseTermValue(cursor) : parseFunctionCall(cursor, 'a value')
}

function startsValue(cursor: GrammarCursor): boolean {
  const token = peek(cursor)
  return (
    isConstantToken(token) ||
    isWord(token, 'null') ||
    ['?', ':', '[', '{', '('].some(opening => isSymbol(token, opening))
  )
}

/** Parses a constant, collection, user-defined type literal, tuple, NULL or bind variable. */
export function parseTermValue(cursor: GrammarCursor): boolean {
  const token = peek(cursor)
  if (isConstantToken(token) || isWord(token, 'null') || isSymbol(token, '?')) return consumeToken(cursor)
  if (consumeSymbol(cursor, ':'))
    return isCqlName(cursor, peek(cursor)) ? consumeToken(cursor) : failSyntax(cursor, 'a name')
  if (isSymbol(token, '[')) return parseTermList(cursor, ']')
  if (isSymbol(token, '{')) return parseBraceLiteral(cursor)
  if (isSymbol(token, '(')) return parseTuple(cursor)
  return failSyntax(cursor, 'a value')
}

const nonFunctionKeywords: ReadonlySet<string> = new Set([
  'ttl',
  'writetime',
  'maxwritetime',
  'key',
  'cast',
  'json',
  'distinct',
])

/** Parses `function(…)` or `keyspace.function(…)`. */
export function parseFunctionCall(cursor: GrammarCursor, expected: string): boolean {
  const start = cursor.index
  if (isCqlName(cursor, peek(cursor)) && isSymbol(peek(cursor, 1), '.')) cursor.index += 2
  const callee = peek(cursor)
  const callable =
    callee?.kind === 'quoted-name' ||
    (callee?.kind === 'word' && (isCqlName(cursor, callee) || callee.text === 'token'))
  const excluded =
    callee?.kind === 'word' && nonFunctionKeywords.has(callee.text) && isUnreservedKeyword(cursor, callee.text)
  if (!callable || excluded || !isSymbol(peek(cursor, 1), '(')) {
    cursor.index = start
    return failSyntax(cursor, expected)
  }
  cursor.index++
  return parseTermList(cursor, ')')
}

/** Parses an opening bracket, zero or more comma-separated terms, and the closing bracket. */
function parseTermList(cursor: GrammarCursor, close: string): boolean {
  cursor.index++
  return consumeSymbol(cursor, close) || parseCommaList(cursor, close, parseTerm)
}

type BraceKind = 'map' | 'set' | 'type'

/** Parses a map, set or user-defined type literal. The first element determines which one it is. */
function parseBraceLiteral(cursor: GrammarCursor): boolean {
  cursor.index++
  if (consumeSymbol(cursor, '}')) return true
  let kind: BraceKind | undefined
  return parseCommaList(cursor, '}', () => {
    kind = parseBraceElement(cursor, kind)
    return kind !== undefined
  })
}

/**
 * Parses one element of a literal of the given kind, or of any kind if `kind` is undefined. Returns the kind of the
 * element, or undefined on an error.
 */
function parseBraceElement(cursor: GrammarCursor, kind: BraceKind | undefined): BraceKind | undefined {
  if ((kind ?? 'type') === 'type' && isCqlName(cursor, peek(cursor)) && isSymbol(peek(cursor, 1), ':')) {
    cursor.index += 2
    return parseTerm(cursor) ? 'type' : undefined
  }
  if (kind === 'type' || !parseTerm(cursor)) return failWithoutResult(cursor, 'a value')
  const elementKind = isSymbol(peek(cursor), ':') ? 'map' : 'set'
  if (kind !== undefined && elementKind !== kind) return failWithoutResult(cursor, '`,` or `}`')
  return consumeSymbol(cursor, ':') && !parseTerm(cursor) ? undefined : elementKind
}

function parseTupleOrTypeHint(cursor: GrammarCursor): boolean {
  const start = cursor.index
  cursor.index++
  if (parseColumnType(cursor) && isSymbol(peek(cursor), ')')) {
    const afterHint = peek(cursor, 1)
    const isTuple =
      afterHint === undefined ||
      (afterHint.kind === 'symbol' && !['(', '{', '[', '?', ':', '-'].includes(afterHint.text))
    if (!isTuple) {
      cursor.index++
      return parseSimpleTerm(cursor)
    }
  }
  cursor.index = start
  cursor.error = undefined
  return parseTuple(cursor)
}

function parseTuple(cursor: GrammarCursor): boolean {
  cursor.index++
  return parseCommaList(cursor, ')', parseTerm)
}
