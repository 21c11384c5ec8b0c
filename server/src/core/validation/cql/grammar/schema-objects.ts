/** Grammar of types, indexes, materialized views, functions and triggers, from after the kind of the object. */

import { consumeCqlSymbol, isCqlSymbol, peekCqlToken } from '../../../syntax/cql/cursor.ts'
import { parseColumnType } from './column-types.ts'
import { parsePrimaryKey } from './columns.ts'
import {
  parseAddIfNotExists,
  parseAlterIfExists,
  parseIfExists,
  parseIfNotExists,
  parseRenames,
  parseTableProperties,
} from './keyspaces-and-tables.ts'
import {
  type CqlGrammarCursor,
  type CqlSlot,
  consumeCqlPhrase,
  expectCqlColumnAs,
  expectCqlPhrase,
  expectCqlQualifiedName,
  expectCqlString,
  expectCqlSymbol,
  markCqlSlot,
  parseCqlAndList,
  parseCqlCommaList,
  parseCqlListItem,
  startsCqlPhrase,
} from './parser-primitives.ts'
import { parseCqlOptionsMap, parseCqlPropertyList } from './properties.ts'
import { parseCqlTerm } from './terms.ts'

const expectColumn = expectCqlColumnAs('column')
const expectIndexedColumn = expectCqlColumnAs('indexed-column')

const parseNewObject = (cursor: CqlGrammarCursor): boolean =>
  parseIfNotExists(cursor) && expectCqlQualifiedName(cursor, 'new-name')

export const parseDrop = (cursor: CqlGrammarCursor, slot: CqlSlot): boolean =>
  parseIfExists(cursor) && expectCqlQualifiedName(cursor, slot)

/** Parses `name type`: a field of a type, or a parameter of a function. */
const parseField = (cursor: CqlGrammarCursor, slot: CqlSlot = 'new-name'): boolean =>
  expectCqlColumnAs(slot)(cursor) && parseColumnType(cursor)

/** Parses a list in parentheses, which may be empty. */
function parseArguments(cursor: CqlGrammarCursor, parseItem: (cursor: CqlGrammarCursor) => boolean): boolean {
  return expectCqlSymbol(cursor, '(') && (consumeCqlSymbol(cursor, ')') || parseCqlCommaList(cursor, ')', parseItem))
}

export function parseCreateType(cursor: CqlGrammarCursor): boolean {
  if (!parseNewObject(cursor) || !expectCqlSymbol(cursor, '(')) return false

  // As in a table, a comma may follow the last field.
  do {
    if (!parseCqlListItem(cursor, ',', () => parseField(cursor))) return false
  } while (consumeCqlSymbol(cursor, ',') && !isCqlSymbol(peekCqlToken(cursor), ')'))
  return expectCqlSymbol(cursor, ')')
}

export function parseAlterType(cursor: CqlGrammarCursor): boolean {
  if (!parseAlterIfExists(cursor) || !expectCqlQualifiedName(cursor, 'user-type')) return false

  if (consumeCqlPhrase(cursor, 'add')) return parseAddIfNotExists(cursor) && parseField(cursor, 'added-column')
  return expectCqlPhrase(cursor, 'rename') && parseRenames(cursor, 'field')
}

export function parseCreateIndex(cursor: CqlGrammarCursor): boolean {
  if (!parseIfNotExists(cursor)) return false
  if (!startsCqlPhrase(cursor, 'on') && !expectCqlColumnAs('new-name')(cursor)) return false
  if (!expectCqlPhrase(cursor, 'on') || !expectCqlQualifiedName(cursor, 'table')) return false
  if (!parseArguments(cursor, parseIndexTarget)) return false

  if (consumeCqlPhrase(cursor, 'using') && !(markCqlSlot(cursor, 'index-class') && expectCqlString(cursor)))
    return false
  if (!startsCqlPhrase(cursor, 'with')) return true
  return expectCqlPhrase(cursor, 'with', 'options') && parseCqlOptionsMap(cursor)
}

const indexSelectors = ['keys', 'values', 'entries', 'full']

/** Parses `column`, or a part of a collection such as `KEYS(column)`. */
function parseIndexTarget(cursor: CqlGrammarCursor): boolean {
  const isCall = isCqlSymbol(peekCqlToken(cursor, 1), '(')
  if (!isCall || !indexSelectors.some(word => consumeCqlPhrase(cursor, word))) return expectIndexedColumn(cursor)
  return expectCqlSymbol(cursor, '(') && expectIndexedColumn(cursor) && expectCqlSymbol(cursor, ')')
}

export function parseCreateView(cursor: CqlGrammarCursor): boolean {
  if (!parseNewObject(cursor) || !expectCqlPhrase(cursor, 'as') || !expectCqlPhrase(cursor, 'select')) return false

  if (!consumeCqlSymbol(cursor, '*'))
    do {
      if (!expectColumn(cursor)) return false
    } while (consumeCqlSymbol(cursor, ','))
  if (!expectCqlPhrase(cursor, 'from') || !expectCqlQualifiedName(cursor, 'table')) return false
  if (consumeCqlPhrase(cursor, 'where') && !parseCqlAndList(cursor, parseViewRestriction)) return false

  return parsePrimaryKey(cursor) && (!consumeCqlPhrase(cursor, 'with') || parseTableProperties(cursor))
}

const comparisons = ['=', '<', '<=', '>', '>=']

function parseViewRestriction(cursor: CqlGrammarCursor): boolean {
  if (!expectColumn(cursor)) return false
  if (consumeCqlPhrase(cursor, 'is', 'not', 'null')) return true

  const hasOperator = comparisons.some(symbol => consumeCqlSymbol(cursor, symbol)) || expectCqlPhrase(cursor, 'in')
  return hasOperator && parseCqlTerm(cursor) !== undefined
}

export function parseAlterView(cursor: CqlGrammarCursor): boolean {
  const hasName = parseAlterIfExists(cursor) && expectCqlQualifiedName(cursor, 'view')
  return hasName && expectCqlPhrase(cursor, 'with') && parseCqlPropertyList(cursor)
}

export function parseCreateFunction(cursor: CqlGrammarCursor): boolean {
  if (!parseNewObject(cursor) || !parseArguments(cursor, () => parseField(cursor))) return false

  const onNull = ['on', 'null', 'input']
  if (!consumeCqlPhrase(cursor, 'called', ...onNull) && !expectCqlPhrase(cursor, 'returns', 'null', ...onNull))
    return false
  if (!expectCqlPhrase(cursor, 'returns') || !parseColumnType(cursor)) return false
  return (
    expectCqlPhrase(cursor, 'language') &&
    expectCqlQualifiedName(cursor, 'language') &&
    expectCqlPhrase(cursor, 'as') &&
    expectCqlString(cursor)
  )
}

export function parseCreateAggregate(cursor: CqlGrammarCursor): boolean {
  if (!parseNewObject(cursor) || !parseArguments(cursor, parseColumnType)) return false

  if (!expectCqlPhrase(cursor, 'sfunc') || !expectCqlQualifiedName(cursor, 'function')) return false
  if (!expectCqlPhrase(cursor, 'stype') || !parseColumnType(cursor)) return false
  if (consumeCqlPhrase(cursor, 'finalfunc') && !expectCqlQualifiedName(cursor, 'function')) return false
  return !consumeCqlPhrase(cursor, 'initcond') || parseCqlTerm(cursor) !== undefined
}

/** Parses the name of a function or an aggregate, and its argument types if they follow. */
export function parseSignature(cursor: CqlGrammarCursor): boolean {
  if (!expectCqlQualifiedName(cursor, 'function')) return false
  return !isCqlSymbol(peekCqlToken(cursor), '(') || parseArguments(cursor, parseColumnType)
}

const parseTriggerTable = (cursor: CqlGrammarCursor): boolean =>
  expectCqlPhrase(cursor, 'on') && expectCqlQualifiedName(cursor, 'table')

export const parseCreateTrigger = (cursor: CqlGrammarCursor): boolean =>
  parseNewObject(cursor) && parseTriggerTable(cursor) && expectCqlPhrase(cursor, 'using') && expectCqlString(cursor)

export const parseDropTrigger = (cursor: CqlGrammarCursor): boolean =>
  parseDrop(cursor, 'trigger') && parseTriggerTable(cursor)
