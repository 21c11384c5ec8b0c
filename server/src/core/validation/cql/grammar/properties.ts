/** The grammar of `WITH name = value AND …`. */
import { isSymbol, isWord, peek, takeSymbol } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import {
  andSeparated,
  consumed,
  expectSymbol,
  fail,
  type GrammarCursor,
  isName,
  type SyntaxProblemAt,
} from './expectations.ts'
import { isConstant, isKeyword, term } from './terms.ts'

export function properties(cursor: GrammarCursor): boolean {
  const seen = new Set<string>()
  return andSeparated(cursor, () => property(cursor, seen))
}

/** `name = constant`, `name = keyword` or `name = {map}`; a name may stand once. */
export function property(cursor: GrammarCursor, seen: Set<string>): boolean {
  const name = peek(cursor)
  if (!name || !isName(cursor, name))
    return fail(cursor, name?.kind === 'string' ? 'the name of a property, without quotes' : 'the name of a property')
  cursor.at++
  if (!expectSymbol(cursor, '=') || !propertyValue(cursor)) return false
  if (seen.has(name.text)) return fail(cursor, `\`${name.text}\` once`, name, 'duplicate-property')
  seen.add(name.text)
  return true
}

function propertyValue(cursor: GrammarCursor): boolean {
  const token = peek(cursor)
  if (isSymbol(token, '{')) return propertyMap(cursor)
  if (isConstant(token) || (token?.kind === 'word' && isKeyword(cursor, token.text))) return consumed(cursor)
  return fail(cursor, 'a quoted text, a number, a boolean or a map')
}

/** What a map of properties has shown so far. */
interface PropertyMap {
  readonly keys: Set<string>
  /** The first key or value that the grammar takes and the parser's own check refuses, when the map is closed. */
  refusal: { readonly expected: string; readonly at: CqlToken; readonly reason: SyntaxProblemAt['reason'] } | undefined
}

/** `{'key': value, …}`: any terms to the grammar, constants to the parser's own check, each key once. */
function propertyMap(cursor: GrammarCursor): boolean {
  cursor.at++
  if (takeSymbol(cursor, '}')) return true
  const map: PropertyMap = { keys: new Set(), refusal: undefined }
  do {
    if (!propertyMapEntry(cursor, map)) return false
  } while (takeSymbol(cursor, ','))
  if (!takeSymbol(cursor, '}')) return fail(cursor, '`,` or `}`')
  const { refusal } = map
  return refusal === undefined || fail(cursor, refusal.expected, refusal.at, refusal.reason)
}

function propertyMapEntry(cursor: GrammarCursor, map: PropertyMap): boolean {
  const key = peek(cursor)
  const keyAt = cursor.at
  if (!term(cursor) || !key) return refuseKey(cursor, keyAt, key)
  const isPlainKey = isConstant(key) && cursor.at === keyAt + 1
  if (!takeSymbol(cursor, ':')) return fail(cursor, '`:` between key and value')
  const value = peek(cursor)
  const valueAt = cursor.at
  if (!term(cursor) || !value) return refuseValue(cursor, valueAt, value)
  const isPlainValue = isConstant(value) && cursor.at === valueAt + 1
  if (!isPlainKey) map.refusal ??= { expected: 'a constant as key', at: key, reason: 'grammar' }
  else if (!isPlainValue) map.refusal ??= { expected: 'a constant as value', at: value, reason: 'grammar' }
  else {
    const text = keyText(cursor, key)
    if (map.keys.has(text)) map.refusal ??= { expected: `\`${text}\` once`, at: key, reason: 'duplicate-key' }
    map.keys.add(text)
  }
  return true
}

/** A constant as the server's property reader sees it; NaN and Infinity in their own spelling. */
function keyText(cursor: GrammarCursor, token: CqlToken): string {
  if (token.kind === 'string') return token.text
  if (isWord(token, 'nan') || (token.kind === 'negative-constant' && /nan/i.test(token.text))) return 'NaN'
  if (isWord(token, 'infinity')) return 'Infinity'
  if (token.kind === 'negative-constant') return '-Infinity'
  return cursor.text.slice(token.start, token.end)
}

/** A word or quoted name as written, without its quotes. */
function unquoted(cursor: GrammarCursor, token: CqlToken): string {
  return cursor.text.slice(token.start, token.end).replace(/^"|"$/g, '')
}

function refuseKey(cursor: GrammarCursor, at: number, key: CqlToken | undefined): false {
  cursor.problem = undefined
  if (isSymbol(key, '}')) return fail(cursor, 'no comma before `}`', cursor.tokens[at - 1])
  if (key?.kind === 'quoted-name' || key?.kind === 'word')
    return fail(cursor, `the key in single quotes, '${unquoted(cursor, key)}'`, key)
  cursor.at = at
  return fail(cursor, 'a key in single quotes')
}

function refuseValue(cursor: GrammarCursor, at: number, value: CqlToken | undefined): false {
  cursor.problem = undefined
  if (value?.kind === 'quoted-name' || value?.kind === 'word')
    return fail(cursor, `the value in single quotes, '${unquoted(cursor, value)}'`, value)
  cursor.at = at
  return fail(cursor, 'a value: a text in single quotes or a number')
}
