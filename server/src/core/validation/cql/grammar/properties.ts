/** Grammar of properties: `WITH name = value AND …`. */
import { containsPlaceholder } from '../../../source/placeholder.ts'
import { consumeCqlSymbol, isCqlSymbol, isCqlWord, peekCqlToken } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import {
  type CqlGrammarCursor,
  type CqlSyntaxError,
  consumeCqlToken,
  expectCqlSymbol,
  failCqlSyntax,
  isCqlName,
  markCqlSlot,
  parseCqlAndList,
  parseCqlListItem,
} from './parser-primitives.ts'
import { isCqlConstantToken, isUnreservedKeyword, parseCqlTerm } from './terms.ts'

export function parseCqlPropertyList(cursor: CqlGrammarCursor): boolean {
  const seen = new Set<string>()
  return parseCqlAndList(cursor, () => parseCqlListItem(cursor, 'and', () => parseCqlProperty(cursor, seen)))
}

/** Parses `name = constant`, `name = keyword` or `name = {map}`. Each name may appear only once. */
export function parseCqlProperty(cursor: CqlGrammarCursor, seen: Set<string>): boolean {
  markCqlSlot(cursor, 'option')
  const name = peekCqlToken(cursor)
  if (!name || !isCqlName(cursor, name))
    return failCqlSyntax(
      cursor,
      name?.kind === 'string' ? { expected: 'a property name without quotes', wanted: 'name' } : 'a property name',
    )
  cursor.index++
  if (!expectCqlSymbol(cursor, '=') || !parsePropertyValue(cursor)) return false
  if (seen.has(name.text)) return failCqlSyntax(cursor, `\`${name.text}\` once`, name, 'duplicate-property')
  seen.add(name.text)
  return true
}

function parsePropertyValue(cursor: CqlGrammarCursor): boolean {
  markCqlSlot(cursor, 'option-value')
  const token = peekCqlToken(cursor)
  if (isCqlSymbol(token, '{')) return parsePropertyMap(cursor)
  if (isCqlConstantToken(token) || (token?.kind === 'word' && isUnreservedKeyword(cursor, token.text)))
    return consumeCqlToken(cursor)
  return failCqlSyntax(cursor, { expected: 'a quoted string, a number, a boolean or a map', wanted: 'value' })
}

/** Parses the `= {…}` after the OPTIONS of an index or a role. */
export function parseCqlOptionsMap(cursor: CqlGrammarCursor): boolean {
  if (!expectCqlSymbol(cursor, '=')) return false
  return isCqlSymbol(peekCqlToken(cursor), '{') ? parsePropertyMap(cursor) : failCqlSyntax(cursor, 'a map')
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
function parsePropertyMap(cursor: CqlGrammarCursor): boolean {
  cursor.index++
  if (consumeCqlSymbol(cursor, '}')) return true
  const map: PropertyMapState = { keys: new Set(), deferredError: undefined }
  do {
    if (!parsePropertyMapEntry(cursor, map)) return false
  } while (consumeCqlSymbol(cursor, ','))
  if (!consumeCqlSymbol(cursor, '}')) return failCqlSyntax(cursor, '`,` or `}`')
  const { deferredError } = map
  return (
    deferredError === undefined ||
    failCqlSyntax(cursor, deferredError.expected, deferredError.token, deferredError.reason)
  )
}

function parsePropertyMapEntry(cursor: CqlGrammarCursor, map: PropertyMapState): boolean {
  const key = peekCqlToken(cursor)
  const keyIndex = cursor.index
  if (!parseCqlTerm(cursor) || !key) return rejectKey(cursor, keyIndex, key)
  const isConstantKey = isCqlConstantToken(key) && cursor.index === keyIndex + 1
  if (!consumeCqlSymbol(cursor, ':')) return failCqlSyntax(cursor, '`:` between key and value')
  const value = peekCqlToken(cursor)
  const valueIndex = cursor.index
  if (!parseCqlTerm(cursor) || !value) return rejectValue(cursor, valueIndex, value)
  const isConstantValue = isCqlConstantToken(value) && cursor.index === valueIndex + 1
  if (!isConstantKey) map.deferredError ??= { expected: 'a constant as the key', token: key, reason: 'grammar' }
  else if (!isConstantValue)
    map.deferredError ??= { expected: 'a constant as the value', token: value, reason: 'grammar' }
  else {
    const text = getKeyText(cursor, key)
    // Two fields of a format string look alike, as in `'%s': 3, '%s': 3`, and are filled with different names.
    if (map.keys.has(text) && !containsPlaceholder(text))
      map.deferredError ??= { expected: `\`${text}\` once`, token: key, reason: 'duplicate-key' }
    map.keys.add(text)
  }
  return true
}

/**
 * Returns the text of a constant as the server's property reader sees it, with canonical spellings for NaN and
 * Infinity.
 */
function getKeyText(cursor: CqlGrammarCursor, token: CqlToken): string {
  if (token.kind === 'string') return token.text
  if (isCqlWord(token, 'nan') || (token.kind === 'negative-constant' && /nan/i.test(token.text))) return 'NaN'
  if (isCqlWord(token, 'infinity')) return 'Infinity'
  if (token.kind === 'negative-constant') return '-Infinity'
  return cursor.text.slice(token.start, token.end)
}

/** Returns the source text of a word or quoted name, without the quotes. */
function getUnquotedText(cursor: CqlGrammarCursor, token: CqlToken): string {
  return cursor.text.slice(token.start, token.end).replace(/^"|"$/g, '')
}

function rejectKey(cursor: CqlGrammarCursor, index: number, key: CqlToken | undefined): false {
  cursor.error = undefined
  if (isCqlSymbol(key, '}'))
    return failCqlSyntax(
      cursor,
      { expected: 'no comma before `}`', mistake: 'trailing-comma' },
      cursor.tokens[index - 1],
    )
  if (key?.kind === 'quoted-name' || key?.kind === 'word')
    return failCqlSyntax(
      cursor,
      { expected: `the key in single quotes, '${getUnquotedText(cursor, key)}'`, mistake: 'unquoted' },
      key,
    )
  cursor.index = index
  return failCqlSyntax(cursor, 'a key in single quotes')
}

function rejectValue(cursor: CqlGrammarCursor, index: number, value: CqlToken | undefined): false {
  cursor.error = undefined
  if (value?.kind === 'quoted-name' || value?.kind === 'word')
    return failCqlSyntax(
      cursor,
      { expected: `the value in single quotes, '${getUnquotedText(cursor, value)}'`, mistake: 'unquoted' },
      value,
    )
  cursor.index = index
  return failCqlSyntax(cursor, 'a string in single quotes or a number')
}
