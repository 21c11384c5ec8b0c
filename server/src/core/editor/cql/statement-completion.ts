/**
 * Completion for the next word of a CQL statement: the kind of object to create, alter or drop, the tables of the
 * workspace, and column types.
 */

import { formatCqlIdentifier, getCqlKeywords } from '../../catalog/cql-keywords.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'
import { getOperationKeyspace } from '../../model/keyspace/scripted-operations.ts'
import { indexTableCatalog } from '../../model/keyspace/table-catalog.ts'
import { resolveNamedTable } from '../../model/keyspace/table-lookup.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import { getTableCatalog } from './query-context.ts'

export type Suggestion = Omit<CompletionItem, 'replace'>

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
const collectionTypes = ['list', 'set', 'map', 'tuple', 'frozen']

/** Suggests the next word of a statement. `tokens` is the statement up to the word at the cursor. */
export function suggestNextCqlWords(
  snapshot: Snapshot,
  series: VersionSeries,
  tokens: readonly CqlToken[],
): readonly Suggestion[] {
  const last = tokens.at(-1)
  if (!last) return []
  const verb = tokens[0]!.text
  if (tokens.length === 1 && /^(?:create|alter|drop)$/.test(verb))
    return objectTypes
      .filter(objectType => verb !== 'alter' || alterableTypes.has(objectType))
      .map((objectType, rank) => ({ label: objectType, kind: 'keyword', insertText: `${objectType} `, rank }))
  if (last.text === '.') return suggestTables(snapshot, tokens.at(-2)?.text)
  if (expectsTableName(tokens)) return suggestTables(snapshot, undefined)
  return verb === 'create' && /^(?:table|columnfamily)$/.test(tokens[1]?.text ?? '') && expectsType(tokens)
    ? suggestTypes(series)
    : []
}

function expectsTableName(tokens: readonly CqlToken[]): boolean {
  const start = tokens
    .slice(0, 4)
    .map(({ text }) => text)
    .join(' ')
  return /^(?:(?:alter table|drop table)(?: if exists)?|truncate(?: table)?)$/.test(start)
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
  if (countSymbol('(') !== countSymbol(')') + 1) return false
  if (countSymbol('<') > countSymbol('>')) return /^[<,]$/.test(tokens.at(-1)!.text)
  const [before, name] = tokens.slice(-2)
  return (
    /^[(,]$/.test(before?.text ?? '') &&
    (name?.kind === 'word' || name?.kind === 'quoted-name') &&
    name.text !== 'primary'
  )
}

function suggestTypes(series: VersionSeries): readonly Suggestion[] {
  const nativeTypes = [...getCqlKeywords(series)].flatMap(([word, wordClass]) =>
    wordClass === 'native-type' ? word : [],
  )
  return [
    ...nativeTypes.map((label): Suggestion => ({ label, kind: 'value', detail: 'type', insertText: label, rank: 0 })),
    ...collectionTypes.map(
      (label): Suggestion => ({
        label,
        kind: 'snippet',
        detail: 'parameterized type',
        insertText: `${label}<$1>$0`,
        snippet: true,
        rank: 1,
      }),
    ),
  ]
}
