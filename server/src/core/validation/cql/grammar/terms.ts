/** Grammar of CQL terms: the values in queries, properties, masks and constraints, and the selectors of a SELECT. */
import { hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import { classifyCqlWord } from '../../../catalog/cql-keywords.ts'
import { consumeCqlSymbol, isCqlSymbol, isCqlWord, peekCqlToken } from '../../../syntax/cql/cursor.ts'
import type { CqlToken, CqlTokenKind } from '../../../syntax/cql/lexer.ts'
import type { CqlTerm, CqlTermBody } from '../../../syntax/cql/query-tree.ts'
import { parseColumnType, parseCqlNativeType } from './column-types.ts'
import {
  type CqlExpectation,
  type CqlGrammarCursor,
  expectCqlName,
  expectCqlSymbol,
  expectCqlWord,
  failCqlSyntax,
  failCqlSyntaxWithoutResult,
  getConsumedCqlToken,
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

const valueExpectation: CqlExpectation = { expected: 'a value', wanted: 'value' }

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

/** Gives a term the range from its first token to the last consumed one. */
function finishTerm(cursor: CqlGrammarCursor, firstIndex: number, body: CqlTermBody): CqlTerm {
  return { start: cursor.tokens[firstIndex]!.start, end: getConsumedCqlToken(cursor).end, ...body }
}

/** Checks for a name that does not start a function call. */
export function startsCqlColumn(cursor: CqlGrammarCursor, ahead = 0): boolean {
  if (!isCqlName(cursor, peekCqlToken(cursor, ahead))) return false
  const isQualified = isCqlSymbol(peekCqlToken(cursor, ahead + 1), '.')
  return !isCqlSymbol(peekCqlToken(cursor, ahead + (isQualified ? 3 : 1)), '(')
}

/** Parses any term: a constant, collection, tuple, function call, cast or arithmetic expression. */
export function parseCqlTerm(cursor: CqlGrammarCursor): CqlTerm | undefined {
  const start = cursor.index
  const items: CqlTerm[] = []
  do {
    const operand = parseOperand(cursor)
    if (!operand) return undefined
    items.push(operand)
  } while (consumeArithmeticOperator(cursor))
  return items.length === 1 ? items[0] : finishTerm(cursor, start, { kind: 'computed', items })
}

const arithmeticOperators: ReadonlySet<string> = new Set('+-*/%')

function consumeArithmeticOperator(cursor: CqlGrammarCursor): boolean {
  const token = peekCqlToken(cursor)
  if (token?.kind !== 'symbol' || !arithmeticOperators.has(token.text)) return false
  // In `items = ['a'] + items`, the `+` belongs to the assignment.
  if (token.text === '+' && !cursor.onColumn && startsCqlColumn(cursor, 1)) return false
  return hasCqlConstruct('term-arithmetic', cursor.series) && consumeCqlSymbol(cursor, token.text)
}

function parseOperand(cursor: CqlGrammarCursor): CqlTerm | undefined {
  const start = cursor.index
  const isNegated = isCqlSymbol(peekCqlToken(cursor), '-') && hasCqlConstruct('term-arithmetic', cursor.series)
  if (isNegated) while (consumeCqlSymbol(cursor, '-') && cursor.onColumn);
  const term = parseSimpleTerm(cursor)
  if (!term || !(isNegated || cursor.onColumn)) return term
  const path = cursor.onColumn ? parseSelectorPath(cursor) : []
  if (!path) return undefined
  if (!isNegated && term.kind === 'column') return finishTerm(cursor, start, { kind: 'column', name: term.name, path })
  return isNegated || path.length > 0 ? finishTerm(cursor, start, { kind: 'computed', items: [term] }) : term
}

/** Parses any number of `.field`, `[key]` and `[from..to]`. */
function parseSelectorPath(cursor: CqlGrammarCursor): readonly (CqlToken | 'element')[] | undefined {
  const path: (CqlToken | 'element')[] = []
  for (;;) {
    if (consumeCqlSymbol(cursor, '.')) {
      if (!expectCqlName(cursor, 'a field')) return undefined
      path.push(getConsumedCqlToken(cursor))
    } else if (hasCqlConstruct('element-selection', cursor.series) && consumeCqlSymbol(cursor, '[')) {
      if (!parseNestedCql(cursor, () => parseElementRange(cursor), false)) return undefined
      path.push('element')
    } else return path
  }
}

function parseElementRange(cursor: CqlGrammarCursor): boolean {
  if (!isCqlSymbol(peekCqlToken(cursor), '..') && !parseCqlTerm(cursor)) return false
  if (consumeCqlSymbol(cursor, '..') && !isCqlSymbol(peekCqlToken(cursor), ']') && !parseCqlTerm(cursor)) return false
  return expectCqlSymbol(cursor, ']')
}

function parseSimpleTerm(cursor: CqlGrammarCursor): CqlTerm | undefined {
  return parseNestedCql(cursor, () => parseSimpleTermBody(cursor), undefined)
}

function parseSimpleTermBody(cursor: CqlGrammarCursor): CqlTerm | undefined {
  const token = peekCqlToken(cursor)
  if (isCqlSymbol(token, '(')) return parseTupleOrTypeHint(cursor)
  if (startsValue(token)) return parseTermValue(cursor)
  const isCast = isCqlWord(token, 'cast') && isCqlSymbol(peekCqlToken(cursor, 1), '(')
  if (isCast && (cursor.onColumn || hasCqlConstruct('term-arithmetic', cursor.series))) return parseCast(cursor)
  if (!cursor.onColumn) return parseCqlFunctionCall(cursor, valueExpectation)
  if (!startsCqlColumn(cursor)) return parseCqlFunctionCall(cursor, { expected: 'a column', wanted: 'name' })
  cursor.onColumn(token!)
  return finishTerm(cursor, cursor.index++, { kind: 'column', name: token!, path: [] })
}

function parseCast(cursor: CqlGrammarCursor): CqlTerm | undefined {
  const start = cursor.index
  cursor.index += 2
  const operand = cursor.onColumn ? parseCqlTerm(cursor) : parseSimpleTerm(cursor)
  const isValid = operand && expectCqlWord(cursor, 'as') && parseCqlNativeType(cursor) && expectCqlSymbol(cursor, ')')
  return isValid ? finishTerm(cursor, start, { kind: 'computed', items: [operand] }) : undefined
}

/** Checks for `?`, `:name` or a placeholder. */
export const startsCqlMarker = (token: CqlToken | undefined): boolean =>
  isCqlSymbol(token, '?') || isCqlSymbol(token, ':') || token?.kind === 'placeholder'

function startsValue(token: CqlToken | undefined): boolean {
  const isCollection = isCqlSymbol(token, '[') || isCqlSymbol(token, '{')
  return isCqlConstantToken(token) || isCqlWord(token, 'null') || startsCqlMarker(token) || isCollection
}

/** Parses a constant, collection, user-defined type literal, tuple, NULL or bind variable. */
export function parseTermValue(cursor: CqlGrammarCursor): CqlTerm | undefined {
  const token = peekCqlToken(cursor)
  const start = cursor.index++

  if (token && isCqlConstantToken(token)) return { start: token.start, end: token.end, kind: 'constant', token }
  if (isCqlWord(token, 'null')) return finishTerm(cursor, start, { kind: 'null' })
  if (token?.kind === 'placeholder') return finishTerm(cursor, start, { kind: 'placeholder' })
  if (startsCqlMarker(token))
    return isCqlSymbol(token, '?') || expectCqlName(cursor, 'a name')
      ? finishTerm(cursor, start, { kind: 'marker' })
      : undefined

  // `{…}` may be a set, a map or a user-defined type. `[]` is an empty list, but a tuple needs an item.
  if (isCqlSymbol(token, '{')) return parseBraceLiteral(cursor)
  const isList = isCqlSymbol(token, '[')
  if (!isList && !isCqlSymbol(token, '(')) {
    cursor.index = start
    return failCqlSyntaxWithoutResult(cursor, valueExpectation)
  }
  const items = isList && consumeCqlSymbol(cursor, ']') ? [] : parseCqlTerms(cursor, isList ? ']' : ')')
  return items && finishTerm(cursor, start, { kind: isList ? 'list' : 'tuple', items })
}

/** Selectors that look like functions, and read the metadata of a cell. */
export const cellMetadataSelectors: ReadonlySet<string> = new Set(['ttl', 'writetime', 'maxwritetime'])
const nonFunctionKeywords: ReadonlySet<string> = new Set(['key', 'cast', 'json', 'distinct'])

function isFunctionName(cursor: CqlGrammarCursor, token: CqlToken): boolean {
  if (token.kind !== 'word') return token.kind === 'quoted-name'
  const isExcluded = nonFunctionKeywords.has(token.text) || (!cursor.onColumn && cellMetadataSelectors.has(token.text))
  return isExcluded ? !isUnreservedKeyword(cursor, token.text) : isCqlName(cursor, token) || token.text === 'token'
}

/** Parses `function(…)` or `keyspace.function(…)`. */
export function parseCqlFunctionCall(cursor: CqlGrammarCursor, expected: string | CqlExpectation): CqlTerm | undefined {
  const start = cursor.index
  const isQualified = isCqlName(cursor, peekCqlToken(cursor)) && isCqlSymbol(peekCqlToken(cursor, 1), '.')
  if (isQualified) cursor.index += 2
  const name = peekCqlToken(cursor)
  if (!name || !isFunctionName(cursor, name) || !isCqlSymbol(peekCqlToken(cursor, 1), '(')) {
    cursor.index = start
    return failCqlSyntaxWithoutResult(cursor, expected)
  }
  cursor.index += 2
  if (cursor.onColumn && isCqlWord(name, 'count') && isCqlSymbol(peekCqlToken(cursor, 1), ')'))
    consumeCqlSymbol(cursor, '*')
  const items = consumeCqlSymbol(cursor, ')') ? [] : parseCqlTerms(cursor, ')')
  return items && finishTerm(cursor, start, { kind: 'call', name, isQualified, items })
}

/** Parses a term and adds it to a list. */
export function collectCqlTerm(cursor: CqlGrammarCursor, terms: CqlTerm[]): boolean {
  const term = parseCqlTerm(cursor)
  if (term) terms.push(term)
  return term !== undefined
}

/** Parses one or more comma-separated terms, and the closing bracket. */
export function parseCqlTerms(cursor: CqlGrammarCursor, close: string): readonly CqlTerm[] | undefined {
  const terms: CqlTerm[] = []
  return parseCqlCommaList(cursor, close, () => collectCqlTerm(cursor, terms)) ? terms : undefined
}

/** Parses a map, set or user-defined type literal after its `{`. The first element determines which one it is. */
function parseBraceLiteral(cursor: CqlGrammarCursor): CqlTerm | undefined {
  const start = cursor.index - 1
  const names: CqlToken[] = []
  const items: CqlTerm[] = []
  let kind: 'map' | 'set' | undefined
  const parseElement = () => {
    if (!kind && isCqlName(cursor, peekCqlToken(cursor)) && isCqlSymbol(peekCqlToken(cursor, 1), ':')) {
      names.push(peekCqlToken(cursor)!)
      cursor.index += 2
      return collectCqlTerm(cursor, items)
    }
    // In a selector, the names may be columns that are the keys of a map.
    if ((names.length > 0 && !cursor.onColumn) || !collectCqlTerm(cursor, items))
      return failCqlSyntax(cursor, valueExpectation)
    const elementKind = isCqlSymbol(peekCqlToken(cursor), ':') ? 'map' : 'set'
    kind ??= elementKind
    if (elementKind !== kind) return failCqlSyntax(cursor, '`,` or `}`')
    return !consumeCqlSymbol(cursor, ':') || collectCqlTerm(cursor, items)
  }
  if (!consumeCqlSymbol(cursor, '}') && !parseCqlCommaList(cursor, '}', parseElement)) return undefined
  return finishTerm(cursor, start, names.length > 0 ? { kind: 'fields', names, items } : { kind: kind ?? 'set', items })
}

function parseTupleOrTypeHint(cursor: CqlGrammarCursor): CqlTerm | undefined {
  const { index: start, error } = cursor
  cursor.index++
  if (parseColumnType(cursor) && consumeCqlSymbol(cursor, ')') && startsHintedTerm(cursor)) {
    const operand = parseSimpleTerm(cursor)
    return operand && finishTerm(cursor, start, { kind: 'computed', items: [operand] })
  }
  cursor.index = start
  cursor.error = error
  return parseTermValue(cursor)
}

/** Tells the type hint in `(int) 1` from the parentheses in `(price) AS cost` and `('a.b') AND …`. */
function startsHintedTerm(cursor: CqlGrammarCursor): boolean {
  const token = peekCqlToken(cursor)
  if (startsValue(token) || isCqlSymbol(token, '(') || isCqlWord(token, 'token')) return true
  return isCqlName(cursor, token) && (cursor.onColumn ? !isCqlWord(token, 'as') : !startsCqlColumn(cursor))
}
