/**
 * Completion for the next word of a CQL statement: the kind of object to create, alter or drop, the tables of the
 * workspace, and column types.
 */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { unique } from '../../collections/lists.ts'
import { getOperationKeyspace } from '../../model/keyspace/scripted-operations.ts'
import { indexTableCatalog } from '../../model/keyspace/table-catalog.ts'
import { resolveNamedTable } from '../../model/keyspace/table-lookup.ts'
import { isCqlWord } from '../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { suggestInAlterTable } from './alter-completion.ts'
import { suggestIndexTargets, suggestInKey } from './key-completion.ts'
import { getTableCatalog } from './query-context.ts'
import { type StatementContext, type Suggestion, suggestTypes } from './suggestion.ts'

const objectTypes = [
  'KEYSPACE',
  'TABLE',
  'TYPE',
  'INDEX',
  'MATERIALIZED VIEW',
  'ROLE',
  'FUNCTION',
  'AGGREGATE',
  'TRIGGER',
]
/** ALTER does not apply to the other object types. */
const alterableTypes = new Set(['KEYSPACE', 'TABLE', 'TYPE', 'MATERIALIZED VIEW', 'ROLE'])

export function suggestNextCqlWords(context: StatementContext): readonly Suggestion[] {
  const { snapshot, series, tokens, keyspace } = context
  const words = tokens.map(({ text }) => text)
  const [verb = '', object = ''] = words.filter(word => word !== 'custom')
  if (tokens.length === 1 && /^(?:create|alter|drop)$/.test(verb))
    return objectTypes
      .filter(objectType => verb !== 'alter' || alterableTypes.has(objectType))
      .map((objectType, rank) => ({ label: objectType, kind: 'keyword', insertText: `${objectType} `, rank }))
  const isQualified = words.at(-1) === '.'
  if (expectsTableName(isQualified ? words.slice(0, -2) : words))
    return suggestTables(snapshot, isQualified ? words.at(-2) : undefined, keyspace)
  if (verb === 'alter' && (object === 'table' || object === 'columnfamily')) return suggestInAlterTable(context)
  if (verb !== 'create') return []
  if (object === 'index') return suggestIndexTargets(context)
  if (object === 'materialized') return suggestInKey(context, true)
  if (object !== 'table' && object !== 'columnfamily') return []
  return expectsType(tokens) ? suggestTypes(series) : suggestInKey(context, false)
}

function expectsTableName(words: readonly string[]): boolean {
  if (words[0] === 'create') return words.at(-1) === (words[1] === 'materialized' ? 'from' : 'on')
  return /^(?:(?:alter table|drop table)(?: if exists)?|truncate(?: table)?)$/.test(words.slice(0, 5).join(' '))
}

/** Suggests the tables of one keyspace, or else all tables, qualified unless they are in `current`. */
export function suggestTables(
  snapshot: Snapshot,
  qualifier: string | undefined,
  current?: string,
): readonly Suggestion[] {
  const catalog = getTableCatalog(snapshot)
  const names = [...indexTableCatalog(catalog).operationsByTable].flatMap(([name, operations]) =>
    unique(operations.map(getOperationKeyspace)).flatMap(keyspace => {
      const isLocal = keyspace === undefined || keyspace === (qualifier ?? current)
      if (qualifier !== undefined && !isLocal) return []
      const isDropped =
        operations.some(({ verb }) => verb === 'drop') &&
        resolveNamedTable(catalog, name, { keyspace }).definitions.length === 0
      return isDropped || name === '' ? [] : (isLocal ? [name] : [keyspace, name]).map(formatCqlIdentifier).join('.')
    }),
  )
  return unique(names).map(label => ({ label, kind: 'name', detail: 'table', insertText: label }))
}

/** Checks whether a type comes next: after a column name, or inside a collection type. */
function expectsType(tokens: readonly CqlToken[]): boolean {
  const countSymbol = (text: string) => tokens.filter(token => token.kind === 'symbol' && token.text === text).length
  if (countSymbol('(') !== countSymbol(')') + 1 || tokens.some(token => isCqlWord(token, 'with'))) return false
  if (countSymbol('<') > countSymbol('>')) return /^[<,]$/.test(tokens.at(-1)!.text)
  const [before, name] = tokens.slice(-2)
  return (
    /^[(,]$/.test(before?.text ?? '') &&
    (name?.kind === 'word' || name?.kind === 'quoted-name') &&
    name.text !== 'primary'
  )
}
