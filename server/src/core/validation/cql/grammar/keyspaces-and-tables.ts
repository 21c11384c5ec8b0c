/** Grammar of CREATE, ALTER and DROP for keyspaces and tables, from after the kind of the object. */

import { hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import {
  consumeCqlSymbol,
  consumeCqlWordPair,
  isCqlSymbol,
  isCqlWord,
  peekCqlToken,
} from '../../../syntax/cql/cursor.ts'
import { parseColumnType } from './column-types.ts'
import {
  parseColumnConstraints,
  parseColumnDefinitions,
  parseColumnMask,
  parseTypedColumn,
  type TableDeclarations,
} from './columns.ts'
import {
  type CqlGrammarCursor,
  consumeCqlPhrase,
  consumeCqlToken,
  expectCqlColumnAs,
  expectCqlColumnName,
  expectCqlName,
  expectCqlPhrase,
  expectCqlQualifiedName,
  expectCqlSymbol,
  failCqlSyntax,
  markCqlSlot,
  parseCqlAndList,
  parseCqlCommaList,
  parseCqlListItem,
  parseOptionalCqlPhrase,
  startsCqlPhrase,
} from './parser-primitives.ts'
import { parseCqlProperty, parseCqlPropertyList } from './properties.ts'

export function parseKeyspaceStatement(cursor: CqlGrammarCursor, verb: string): boolean {
  if (verb === 'drop') return parseIfExists(cursor) && expectKeyspace(cursor)
  const hasName =
    verb === 'create'
      ? parseIfNotExists(cursor) && expectKeyspace(cursor, 'new-name')
      : parseAlterIfExists(cursor) && expectKeyspace(cursor)
  return hasName && expectCqlPhrase(cursor, 'with') && parseCqlPropertyList(cursor)
}

export function parseTableStatement(cursor: CqlGrammarCursor, verb: string): boolean {
  if (verb === 'create') return parseCreateTable(cursor)
  return verb === 'alter' ? parseAlterTable(cursor) : parseIfExists(cursor) && expectCqlQualifiedName(cursor, 'table')
}

export function expectKeyspace(cursor: CqlGrammarCursor, slot: 'keyspace' | 'new-name' = 'keyspace'): boolean {
  return markCqlSlot(cursor, slot) && expectCqlName(cursor, 'a keyspace name')
}

export const parseIfNotExists = (cursor: CqlGrammarCursor): boolean =>
  parseOptionalCqlPhrase(cursor, 'if', 'not', 'exists')

export const parseIfExists = (cursor: CqlGrammarCursor): boolean => parseOptionalCqlPhrase(cursor, 'if', 'exists')

/** Parses the IF EXISTS of an ALTER or of one of its clauses, which older versions lack. */
export function parseAlterIfExists(cursor: CqlGrammarCursor): boolean {
  if (hasCqlConstruct('alter-if-exists', cursor.series)) return parseIfExists(cursor)
  return (
    !isCqlWord(peekCqlToken(cursor), 'if') ||
    failCqlSyntax(cursor, { expected: 'a name', note: '`IF EXISTS` was added in Cassandra 4.1' })
  )
}

export const parseAddIfNotExists = (cursor: CqlGrammarCursor): boolean =>
  !hasCqlConstruct('alter-if-exists', cursor.series) || parseIfNotExists(cursor)

function parseCreateTable(cursor: CqlGrammarCursor): boolean {
  if (!parseIfNotExists(cursor) || !expectCqlQualifiedName(cursor, 'new-name')) return false
  if (hasCqlConstruct('create-table-like', cursor.series) && consumeCqlPhrase(cursor, 'like')) {
    if (!expectCqlQualifiedName(cursor, 'table')) return false
    return !consumeCqlPhrase(cursor, 'with') || parseLikeProperties(cursor)
  }
  const declarations: TableDeclarations = { columns: new Set(), hasPrimaryKey: false }
  if (!expectCqlSymbol(cursor, '(') || !parseColumnDefinitions(cursor, declarations)) return false
  return !consumeCqlPhrase(cursor, 'with') || parseTableProperties(cursor)
}

function parseLikeProperties(cursor: CqlGrammarCursor): boolean {
  const seen = new Set<string>()
  return parseCqlAndList(cursor, () => {
    const isProperty = isCqlSymbol(peekCqlToken(cursor, 1), '=')
    if (!isProperty && (consumeCqlPhrase(cursor, 'indexes') || consumeCqlPhrase(cursor, 'comments'))) return true
    return consumeCqlPhrase(cursor, 'security', 'labels') || parseCqlProperty(cursor, seen)
  })
}

/** Parses the options of a new table or view. */
export function parseTableProperties(cursor: CqlGrammarCursor): boolean {
  const orderedColumns = new Set<string>()
  const seen = new Set<string>()
  const parseItem = () => {
    if (consumeCqlPhrase(cursor, 'compact', 'storage')) return true
    if (consumeCqlPhrase(cursor, 'clustering', 'order', 'by'))
      return expectCqlSymbol(cursor, '(') && parseClusteringOrder(cursor, orderedColumns)
    if (consumeCqlWordPair(cursor, 'clustering', 'order')) return failCqlSyntax(cursor, '`BY`')
    return parseCqlProperty(cursor, seen)
  }
  return parseCqlAndList(cursor, () => parseCqlListItem(cursor, 'and', parseItem))
}

/** Parses the columns of CLUSTERING ORDER BY, starting after the opening parenthesis. */
function parseClusteringOrder(cursor: CqlGrammarCursor, orderedColumns: Set<string>): boolean {
  return parseCqlCommaList(cursor, ')', () => {
    const column = peekCqlToken(cursor)
    markCqlSlot(cursor, 'ordered-column')
    if (!expectCqlColumnName(cursor)) return false
    if (!consumeCqlPhrase(cursor, 'asc') && !consumeCqlPhrase(cursor, 'desc'))
      return failCqlSyntax(cursor, '`ASC` or `DESC`')
    if (column && hasCqlConstruct('refuses-repeated-columns', cursor.series)) {
      if (orderedColumns.has(column.text)) return failCqlSyntax(cursor, `\`${column.text}\` once`, column)
      orderedColumns.add(column.text)
    }
    return true
  })
}

function parseAlterTable(cursor: CqlGrammarCursor): boolean {
  if (!parseAlterIfExists(cursor) || !expectCqlQualifiedName(cursor, 'table')) return false
  if (consumeCqlPhrase(cursor, 'add')) return parseAddColumns(cursor)
  if (consumeCqlPhrase(cursor, 'drop')) return parseDropColumns(cursor)
  if (consumeCqlPhrase(cursor, 'with')) return parseCqlPropertyList(cursor)
  if (consumeCqlPhrase(cursor, 'rename')) return parseRenames(cursor, 'renamed-column')
  if (consumeCqlPhrase(cursor, 'alter')) return parseAlterColumn(cursor)
  return failCqlSyntax(cursor, '`WITH`, `ADD`, `DROP`, `RENAME` or `ALTER`')
}

function expectAlteredColumn(cursor: CqlGrammarCursor): boolean {
  if (peekCqlToken(cursor)?.kind === 'empty-quoted-name' && hasCqlConstruct('altering-the-empty-column', cursor.series))
    return consumeCqlToken(cursor)
  return markCqlSlot(cursor, 'column') && expectCqlColumnName(cursor)
}

function parseAlterColumn(cursor: CqlGrammarCursor): boolean {
  const hasMasks = hasCqlConstruct('masked-column', cursor.series)
  const hasChecks = hasCqlConstruct('check-constraint', cursor.series)

  const conditional = hasMasks && startsCqlPhrase(cursor, 'if', 'exists')
  if (conditional && !parseIfExists(cursor)) return false
  const column = peekCqlToken(cursor)
  if (!expectAlteredColumn(cursor)) return false

  // The forms are `TYPE int`, `MASKED WITH …`, `DROP MASKED`, `CHECK …` and `DROP CHECK`. `IF EXISTS` came with masks,
  // and cannot stand before `TYPE`.
  if (!conditional && consumeCqlPhrase(cursor, 'type')) return parseColumnType(cursor)
  if (hasMasks && startsCqlPhrase(cursor, 'masked', 'with')) return parseColumnMask(cursor)
  if (hasMasks && consumeCqlPhrase(cursor, 'drop'))
    return (hasChecks && consumeCqlPhrase(cursor, 'check')) || expectCqlPhrase(cursor, 'masked')
  if (hasChecks && consumeCqlPhrase(cursor, 'check')) return parseColumnConstraints(cursor, column!.text)
  return failCqlSyntax(cursor, hasMasks ? '`TYPE`, `MASKED` or `DROP MASKED`' : '`TYPE`')
}

/** Parses a single item or a parenthesized list such as `(x, y)`. */
function parseItemOrList(cursor: CqlGrammarCursor, parseItem: (cursor: CqlGrammarCursor) => boolean): boolean {
  return consumeCqlSymbol(cursor, '(') ? parseCqlCommaList(cursor, ')', parseItem) : parseItem(cursor)
}

function parseAddColumns(cursor: CqlGrammarCursor): boolean {
  return (
    parseAddIfNotExists(cursor) &&
    parseItemOrList(cursor, () => markCqlSlot(cursor, 'added-column') && parseTypedColumn(cursor))
  )
}

function parseDropColumns(cursor: CqlGrammarCursor): boolean {
  if (consumeCqlPhrase(cursor, 'compact', 'storage')) return true
  if (!parseAlterIfExists(cursor) || !parseItemOrList(cursor, expectCqlColumnAs('dropped-column'))) return false
  if (!consumeCqlPhrase(cursor, 'using')) return true
  if (!expectCqlPhrase(cursor, 'timestamp')) return false
  const timestamp = peekCqlToken(cursor)
  if (timestamp?.kind !== 'integer') return failCqlSyntax(cursor, 'an integer')
  const value = BigInt(timestamp.text)
  if (value > 9223372036854775807n || value < -9223372036854775808n) return failCqlSyntax(cursor, 'a 64-bit integer')
  return consumeCqlToken(cursor)
}

export function parseRenames(cursor: CqlGrammarCursor, slot: 'renamed-column' | 'field'): boolean {
  if (!parseAlterIfExists(cursor)) return false
  return parseCqlAndList(
    cursor,
    () => expectCqlColumnAs(slot)(cursor) && expectCqlPhrase(cursor, 'to') && expectCqlColumnAs('new-name')(cursor),
  )
}
