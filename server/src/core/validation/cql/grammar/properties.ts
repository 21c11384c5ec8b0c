/** Grammar of properties: `WITH name = value AND …`. */
import { consumeSymbol, isSymbol, isWord, peek } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import {
  type CqlSyntaxError,
  consumeToken,
  expectSymbol,
  failSyntax,
  type GrammarCursor,
  isCqlName,
  parseAndList,
} from './parser-primitives.ts'
import { isConstantToken, isUnreservedKeyword, parseTerm } from './terms.ts'

export function parseProperties(cursor: GrammarCursor): boolean {
  const seen = new Set<string>()
  return parseAndList(cursor, () => parseProperty(cursor, seen))
}

/** Parses `name = constant`, `name = keyword` or `name = {map}`. Each name may appear only once. */
export function parseProperty(cursor: GrammarCursor, seen: Set<string>): boolean {
  const name = peek(cursor)
  if (!name || !isCqlName(cursor, name))
    return failSyntax(cursor, name?.kind === 'string' ? 'a property name without quotes' : 'a property name')
  cursor.index++
  if (!expectSymbol(cursor, '=') || !parsePropertyValue(cursor)) return false
  if (seen.has(name.text)) return failSyntax(cursor, `\`${name.text}\` once`, name, 'duplicate-property')
  seen.add(name.text)
  return true
}

function parsePropertyValue(cursor: GrammarCursor): boolean {
  const token = peek(cursor)
  if (isSymbol(token, '{')) return parsePropertyMap(cursor)
  if (isConstantToken(token) || (token?.kind === 'word' && isUnreservedKeyword(cursor, token.text)))
    return consumeToken(cursor)
  return failSyntax(cursor, 'a quoted string, a number, a boolean or a map')
}

/** The state of a property map that is being parsed. */
interface PropertyMapState {
  readonly keys: Set<string>
  /** The first key or value that the grammar allows but Cassandra's parser rejects once the map is closed. */
  deferredError:
    | { readonly expected: string; readonly token: CqlToken; readonly reason: CqlSyntaxError['reason'] }
    | undefined
}

/**
 * Parses `{'key': value, …}`. The grammar allows any terms, but Cassandra's parser then requires constants and unique
 * keys.
 */
function parsePropertyMap(cursor: GrammarCursor): boolean {
  cursor.index++
  if (consumeSymbol(cursor, '}')) return true
  const map: PropertyMapState = { keys: new Set(), deferredError: undefined }
  do {
    if (!parsePropertyMapEntry(cursor, map)) return false
  } while (consumeSymbol(cursor, ','))
  if (!consumeSymbol(cursor, '}')) return failSyntax(cursor, '`,` or `}`')
  const { deferredError } = map
  return (
    deferredError === undefined || failSyntax(cursor, deferredError.expected, deferredError.token, deferredError.reason)
  )
}

function parsePropertyMapEntry(cursor: GrammarCursor, map: PropertyMapState): boolean {
  const key = peek(cursor)
  const keyIndex = cursor.index
  if (!parseTerm(cursor) || !key) return rejectKey(cursor, keyIndex, key)
  const isConstantKey = isConstantToken(key) && cursor.index === keyIndex + 1
  if (!consumeSymbol(cursor, ':')) return failSyntax(cursor, '`:` between key and value')
  const value = peek(cursor)
  const valueIndex = cursor.index
  if (!parseTerm(cursor) || !value) return rejectValue(cursor, valueIndex, value)
  const isConstantValue = isConstantToken(value) && cursor.index === valueIndex + 1
  if (!isConstantKey) map.deferredError ??= { expected: 'a constant as the key', token: key, reason: 'grammar' }
  else if (!isConstantValue)
    map.deferredError ??= { expected: 'a constant as the value', token: value, reason: 'grammar' }
  else {
    const text = getKeyText(cursor, key)
    if (map.keys.has(text)) map.deferredError ??= { expected: `\`${text}\` once`, token: key, reason: 'duplicate-key' }
    map.keys.add(text)
  }
  return true
}

/**
 * Returns the text of a constant as the server's property reader sees it, with canonical spellings for NaN and
 * Infinity.
 */
function getKeyText(cursor: GrammarCursor, token: CqlToken): string {
  if (token.kind === 'string') return token.text
  if (isWord(token, 'nan') || (token.kind === 'negative-constant' && /nan/i.test(token.text))) return 'NaN'
  if (isWord(token, 'infinity')) return 'Infinity'
  if (token.kind === 'negative-constant') return '-Infinity'
  return cursor.text.slice(token.start, token.end)
}

/** Returns the source text of a word or quoted name, without the quotes. */
function getUnquotedText(cursor: GrammarCursor, token: CqlToken): string {
  return cursor.text.slice(token.start, token.end).replace(/^"|"$/g, '')
}

function rejectKey(cursor: GrammarCursor, index: number, key: CqlToken | undefined): false {
  cursor.error = undefined
  if (isSymbol(key, '}')) return failSyntax(cursor, 'no comma before `}`', cursor.tokens[index - 1])
  if (key?.kind === 'quoted-name' || key?.kind === 'word')
    return failSyntax(cursor, `the key in single quotes, '${getUnquotedText(cursor, key)}'`, key)
  cursor.index = index
  return failSyntax(cursor, 'a key in single quotes')
}

function rejectValue(cursor: GrammarCursor, index: number, value: CqlToken | undefined): false {
  cursor.error = undefined
  if (value?.kind === 'quoted-name' || value?.kind === 'word')
    return failSyntax(cursor, `the value in single quotes, '${getUnquotedText(cursor, value)}'`, value)
  cursor.index = index
  return failSyntax(cursor, 'a string in single quotes or a number')
}
