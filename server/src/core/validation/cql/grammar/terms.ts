/** Grammar of the CQL terms that the parser accepts in properties, masks and constraints. */
import { hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import { classifyCqlWord } from '../../../catalog/cql-keywords.ts'
import { consumeCqlSymbol, isCqlSymbol, isCqlWord, peekCqlToken } from '../../../syntax/cql/cursor.ts'
import type { CqlToken, CqlTokenKind } from '../../../syntax/cql/lexer.ts'
import { parseColumnType, parseCqlNativeType } from './column-types.ts'
import {
  type CqlGrammarCursor,
  consumeCqlToken,
  expectCqlSymbol,
  failCqlSyntax,
  failCqlSyntaxWithoutResult,
  isCqlName,
  parseCqlCommaList,
  parseNestedCql,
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

export function isCqlConstantToken(token: CqlToken | undefined): boolean {
  return (
    token !== undefined &&
    (constantKinds.has(token.kind) || (token.kind === 'word' && constantKeywords.has(token.text)))
  )
}

/** Checks whether a word is an unreserved keyword in this version. */
export function isUnreservedKeyword(cursor: CqlGrammarCursor, text: string): boolean {
  const wordClass = classifyCqlWord(text, cursor.series)
  return wordClass === 'unreserved' || wordClass === 'unreserved-no-type' || wordClass === 'native-type'
}

/** Parses any term: a constant, collection, tuple, function call, cast or arithmetic expression. */
export function parseCqlTerm(cursor: CqlGrammarCursor): boolean {
  if (!parseTermGroup(cursor)) return false
  const hasArithmetic = hasCqlConstruct('term-arithmetic', cursor.series)
  while (hasArithmetic && ['+', '-', '*', '/', '%'].some(operator => consumeCqlSymbol(cursor, operator)))
    if (!parseTermGroup(cursor)) return false
  return true
}

function parseTermGroup(cursor: CqlGrammarCursor): boolean {
  if (hasCqlConstruct('term-arithmetic', cursor.series)) consumeCqlSymbol(cursor, '-')
  return parseSimpleTerm(cursor)
}

function parseSimpleTerm(cursor: CqlGrammarCursor): boolean {
  return parseNestedCql(cursor, () => parseSimpleTermBody(cursor), false)
}

function parseSimpleTermBody(cursor: CqlGrammarCursor): boolean {
  if (isCqlSymbol(peekCqlToken(cursor), '(')) return parseTupleOrTypeHint(cursor)
  if (
    hasCqlConstruct('term-arithmetic', cursor.series) &&
    isCqlWord(peekCqlToken(cursor), 'cast') &&
    isCqlSymbol(peekCqlToken(cursor, 1), '(')
  ) {
    cursor.index += 2
    if (!parseSimpleTerm(cursor) || !isCqlWord(peekCqlToken(cursor), 'as')) return failCqlSyntax(cursor, '`AS`')
    cursor.index++
    return parseCqlNativeType(cursor) && expectCqlSymbol(cursor, ')')
  }
  return startsValue(cursor) ? parseTermValue(cursor) : parseCqlFunctionCall(cursor, 'a value')
}

function startsValue(cursor: CqlGrammarCursor): boolean {
  const token = peekCqlToken(cursor)
  return (
    isCqlConstantToken(token) ||
    isCqlWord(token, 'null') ||
    ['?', ':', '[', '{', '('].some(opening => isCqlSymbol(token, opening))
  )
}

/** Parses a constant, collection, user-defined type literal, tuple, NULL or bind variable. */
export function parseTermValue(cursor: CqlGrammarCursor): boolean {
  const token = peekCqlToken(cursor)
  if (isCqlConstantToken(token) || isCqlWord(token, 'null') || isCqlSymbol(token, '?')) return consumeCqlToken(cursor)
  if (consumeCqlSymbol(cursor, ':'))
    return isCqlName(cursor, peekCqlToken(cursor)) ? consumeCqlToken(cursor) : failCqlSyntax(cursor, 'a name')
  if (isCqlSymbol(token, '[')) return parseTermList(cursor, ']')
  if (isCqlSymbol(token, '{')) return parseBraceLiteral(cursor)
  if (isCqlSymbol(token, '(')) return parseTuple(cursor)
  return failCqlSyntax(cursor, 'a value')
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
export function parseCqlFunctionCall(cursor: CqlGrammarCursor, expected: string): boolean {
  const start = cursor.index
  if (isCqlName(cursor, peekCqlToken(cursor)) && isCqlSymbol(peekCqlToken(cursor, 1), '.')) cursor.index += 2
  const callee = peekCqlToken(cursor)
  const callable =
    callee?.kind === 'quoted-name' ||
    (callee?.kind === 'word' && (isCqlName(cursor, callee) || callee.text === 'token'))
  const excluded =
    callee?.kind === 'word' && nonFunctionKeywords.has(callee.text) && isUnreservedKeyword(cursor, callee.text)
  if (!callable || excluded || !isCqlSymbol(peekCqlToken(cursor, 1), '(')) {
    cursor.index = start
    return failCqlSyntax(cursor, expected)
  }
  cursor.index++
  return parseTermList(cursor, ')')
}

/** Parses an opening bracket, zero or more comma-separated terms, and the closing bracket. */
function parseTermList(cursor: CqlGrammarCursor, close: string): boolean {
  cursor.index++
  return consumeCqlSymbol(cursor, close) || parseCqlCommaList(cursor, close, parseCqlTerm)
}

type BraceKind = 'map' | 'set' | 'type'

/** Parses a map, set or user-defined type literal. The first element determines which one it is. */
function parseBraceLiteral(cursor: CqlGrammarCursor): boolean {
  cursor.index++
  if (consumeCqlSymbol(cursor, '}')) return true
  let kind: BraceKind | undefined
  return parseCqlCommaList(cursor, '}', () => {
    kind = parseBraceElement(cursor, kind)
    return kind !== undefined
  })
}

/**
 * Parses one element of a literal of the given kind, or of any kind if `kind` is undefined. Returns the kind of the
 * element, or undefined on an error.
 */
function parseBraceElement(cursor: CqlGrammarCursor, kind: BraceKind | undefined): BraceKind | undefined {
  if (
    (kind ?? 'type') === 'type' &&
    isCqlName(cursor, peekCqlToken(cursor)) &&
    isCqlSymbol(peekCqlToken(cursor, 1), ':')
  ) {
    cursor.index += 2
    return parseCqlTerm(cursor) ? 'type' : undefined
  }
  if (kind === 'type' || !parseCqlTerm(cursor)) return failCqlSyntaxWithoutResult(cursor, 'a value')
  const elementKind = isCqlSymbol(peekCqlToken(cursor), ':') ? 'map' : 'set'
  if (kind !== undefined && elementKind !== kind) return failCqlSyntaxWithoutResult(cursor, '`,` or `}`')
  return consumeCqlSymbol(cursor, ':') && !parseCqlTerm(cursor) ? undefined : elementKind
}

function parseTupleOrTypeHint(cursor: CqlGrammarCursor): boolean {
  const start = cursor.index
  cursor.index++
  if (parseColumnType(cursor) && isCqlSymbol(peekCqlToken(cursor), ')')) {
    const afterHint = peekCqlToken(cursor, 1)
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

function parseTuple(cursor: CqlGrammarCursor): boolean {
  cursor.index++
  return parseCqlCommaList(cursor, ')', parseCqlTerm)
}
