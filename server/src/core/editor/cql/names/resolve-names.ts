/** Links the name of a table, type, index, column or field to its declarations, and to its other occurrences. */

import { memoize } from '../../../cache/memoize.ts'
import { findSystemKeyspace } from '../../../catalog/cql-replication.ts'
import { latestSeries } from '../../../catalog/versions/version-series.ts'
import { groupBy } from '../../../collections/group-by.ts'
import { keepBest } from '../../../collections/lists.ts'
import { getSequence } from '../../../model/keyspace/migration-name.ts'
import { getTableCatalog } from '../../../model/keyspace/table-catalog.ts'
import { resolveNamedTable } from '../../../model/keyspace/table-lookup.ts'
import { countCommonFolders } from '../../../model/node/node-layout.ts'
import { getSpanKey, type Span } from '../../../source/span.ts'
import { getTargetName } from '../../../syntax/cql/definitions.ts'
import type { ParsedFile } from '../../../syntax/parsed-file.ts'
import type { QueryTable } from '../../../validation/cql/query/query-table.ts'
import type { Snapshot } from '../../../workspace/snapshot.ts'
import { type IndexedName, listDefinedNames, searchNames } from './name-index.ts'
import { locateName } from './sources.ts'

/** A keyspace is an entity of the model instead, because foretell.yaml and clients name it too. */
export const isSchemaObject = ({ kind }: IndexedName): boolean =>
  kind === 'table' || kind === 'column' || kind === 'type' || kind === 'field' || kind === 'index'

/** Lists what a table is at the place of its name, once for each schema that has it. For a column, lists its table. */
export function resolveTables(snapshot: Snapshot, indexed: IndexedName): readonly QueryTable[] {
  const { kind, name, owner = name, keyspace, source, statement } = indexed
  if (kind !== 'table' && kind !== 'column') return []

  const resolveAt = (offset: number) =>
    resolveNamedTable(getTableCatalog(snapshot), owner, { ...source.position, keyspace, offset }).definitions.filter(
      ({ columns }) => kind === 'table' || columns.has(name),
    )
  // A column that the statement drops or renames exists only before it.
  const tables = resolveAt(statement.schemaOffset)
  return tables.length === 0 && statement.operation?.verb === 'alter' ? resolveAt(statement.span.start) : tables
}

const groupDefinedNames = memoize((snapshot: Snapshot) =>
  groupBy(listDefinedNames(snapshot), ({ kind, name }) => `${kind} ${name}`),
)

const getNameSequence = ({ span }: IndexedName): string => getSequence(span.file.path)

/** Finds the nearest statements that define a name, without a replay. So it also finds what has been dropped. */
export function findDefinedNames(snapshot: Snapshot, indexed: IndexedName): readonly IndexedName[] {
  const { kind, name, owner, keyspace, span } = indexed
  if (indexed.isDefinition) return [indexed]
  if (keyspace !== undefined && findSystemKeyspace(keyspace, latestSeries)) return []

  const candidates = (groupDefinedNames(snapshot).get(`${kind} ${name}`) ?? []).filter(
    other => other.owner === owner && (keyspace === undefined || (other.keyspace ?? keyspace) === keyspace),
  )
  return keepBest(
    candidates,
    ({ statement }) => statement.operation?.role === 'forward',
    other => getNameSequence(other) === getNameSequence(indexed),
    other => countCommonFolders(other.span.file.path, span.file.path),
  )
}

export function findDeclarations(snapshot: Snapshot, indexed: IndexedName): readonly Span[] {
  const { kind, name } = indexed
  const replayed = resolveTables(snapshot, indexed).map(table =>
    locateName({ name, span: kind === 'table' ? table.span : table.columns.get(name)!.span }),
  )
  return replayed.length > 0 ? replayed : findDefinedNames(snapshot, indexed).map(({ span }) => span)
}

const getBaseTables = memoize(
  (snapshot: Snapshot): ReadonlyMap<string | undefined, string> =>
    new Map(
      listDefinedNames(snapshot).flatMap(({ name, statement: { operation } }) =>
        operation?.objectKind === 'view' ? [[name, getTargetName(operation).value]] : [],
      ),
    ),
)

/** Lists the places that name the same thing, declarations first. The columns of a view are those of its table. */
export function findNameReferences(
  snapshot: Snapshot,
  indexed: IndexedName,
  files?: readonly ParsedFile[],
): readonly Span[] {
  const declarations = new Set(findDeclarations(snapshot, indexed).map(getSpanKey))
  const getOwner = ({ owner }: IndexedName) => owner && (getBaseTables(snapshot).get(owner) ?? owner)

  // `dev.cql` and `prod.cql` both declare `shop.orders`. Without a keyspace, only one series of scripts is the same.
  const isSameObject = (other: IndexedName): boolean =>
    (other.keyspace === indexed.keyspace &&
      (other.keyspace !== undefined || getNameSequence(other) === getNameSequence(indexed))) ||
    findDeclarations(snapshot, other).some(span => declarations.has(getSpanKey(span)))
  const spans = searchNames(snapshot, indexed, files)
    .filter(other => getOwner(other) === getOwner(indexed) && isSameObject(other))
    .sort((a, b) => Number(b.isDefinition ?? false) - Number(a.isDefinition ?? false))
    .map(({ span }) => span)

  // Several queries may take a name from one constant.
  return [...new Map(spans.map(span => [getSpanKey(span), span])).values()]
}
