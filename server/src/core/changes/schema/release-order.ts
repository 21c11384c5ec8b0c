/**
 * Finds the statements of an edit that must run before or after the release of the application. The base stands for
 * the release that is running.
 */

import { lazy, memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import {
  type CodeRevision,
  listDefinitions,
  listTableUses,
  summarizeTableUses,
  type TableUse,
} from '../../model/client/table-uses.ts'
import { isNumberedScript } from '../../model/keyspace/schema-scripts.ts'
import { getOperationKeyspace, mayBeIn, type ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import { getTableCatalog } from '../../model/keyspace/table-catalog.ts'
import { resolveNamedTable } from '../../model/keyspace/table-lookup.ts'
import type { Span } from '../../source/span.ts'
import { formatCqlType } from '../../syntax/cql/column-type.ts'
import { getTargetName, type IndexDefinition, parseIndexDefinition } from '../../syntax/cql/definitions.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import { type ClusterEdit, listEdits, type ModelComparison } from '../comparison.ts'
import { isRecreatedByScript } from './compare-schemas.ts'
import type { SchemaChange } from './schema-change.ts'

export interface ReleaseConflict {
  readonly change: SchemaChange
  /** Places in source code. */
  readonly uses: readonly Span[]
}

/**
 * The lists have the changes of every cluster, also those with `skippedBecause`. A rename can be in both, and so can
 * the two statements that create a table again. No order then works for both releases.
 */
export interface ReleaseOrder {
  /** Statements of the edit that remove or rename what the base's queries or entities use. `uses` are in the base. */
  readonly breaking: readonly ReleaseConflict[]
  /** Statements of the edit without which a query or entity of the edited revision fails. `uses` are in that one. */
  readonly needed: readonly ReleaseConflict[]
  /** The application's source files, without tests, whose queries or entities differ between the revisions. */
  readonly editedPaths: readonly string[]
}

/** Each list is computed when it is first read. */
export const getReleaseOrder = memoize((comparison: ModelComparison): ReleaseOrder => {
  const { before, after } = comparison
  const getBreaking = lazy(() => listConflicts(comparison, findRemovedPart, { own: before, other: after }))
  const getNeeded = lazy(() => listConflicts(comparison, findAddedPart, { own: after, other: before }))
  const getEditedPaths = lazy(() => listEditedPaths(comparison))

  return {
    get breaking() {
      return getBreaking()
    },
    get needed() {
      return getNeeded()
    },
    get editedPaths() {
      return getEditedPaths()
    },
  }
})

export const isInNewMigration = ({ script: { file } }: ScriptedOperation, { before }: ModelComparison): boolean =>
  isNumberedScript(file.path) && !before.parsed.has(file.path)

/** Checks whether the edit also creates the table of an index, which then has no rows to index. */
export const isOnNewTable = ({ operation: index }: SchemaChange, { schemaChanges }: ClusterEdit): boolean =>
  schemaChanges.some(
    ({ action, operation }) =>
      action === 'created' &&
      operation.objectKind === 'table' &&
      operation.name.value === getTargetName(index).value &&
      mayBeIn(operation, getOperationKeyspace(index)),
  )

/** What a statement adds or removes. A `table` is also a view, and a `field` belongs to a type. */
interface SchemaPart {
  readonly kind: 'keyspace' | 'table' | 'index' | 'column' | 'field'
  readonly name: string
}

function getWholePart({ objectKind, name }: ScriptedOperation): SchemaPart | undefined {
  // Code needs a type only through a column, which is added after the type and dropped before it.
  return objectKind === 'type' ? undefined : { kind: objectKind === 'view' ? 'table' : objectKind, name: name.value }
}

const getColumnPart = ({ objectKind }: ScriptedOperation, name: string): SchemaPart => ({
  kind: objectKind === 'type' ? 'field' : 'column',
  name,
})

function findRemovedPart(change: SchemaChange): SchemaPart | undefined {
  const { operation, isNewObject } = change
  if (isNewObject) return undefined
  if (change.action === 'dropped') return getWholePart(operation)
  if ('column' in change) return getColumnPart(operation, change.column)

  const removesColumn = change.action === 'changed' && change.attribute.kind === 'column' && !change.after
  return removesColumn ? getColumnPart(operation, change.attribute.name) : undefined
}

function findAddedPart(change: SchemaChange): SchemaPart | undefined {
  const { operation } = change
  if (change.action === 'created') return operation.objectKind === 'keyspace' ? undefined : getWholePart(operation)
  if (change.action === 'column-renamed') return getColumnPart(operation, change.newName)

  const addsColumn = change.action === 'changed' && change.attribute.kind === 'column' && !change.before
  return addsColumn ? getColumnPart(operation, change.attribute.name) : undefined
}

/** The code of `own` is tried on the schema of `other`. */
interface Trial {
  readonly own: CodeRevision
  readonly other: CodeRevision
}

function listConflicts(
  comparison: ModelComparison,
  findPart: (change: SchemaChange) => SchemaPart | undefined,
  trial: Trial,
): readonly ReleaseConflict[] {
  const changes = listEdits(comparison).flatMap(({ schemaChanges }) => schemaChanges)

  return changes.flatMap(change => {
    const { operation } = change
    const part = findPart(change)
    if (!part || operation.role !== 'forward') return []
    // A script that builds its schema from nothing on every run has no release to serve.
    if (isRecreatedByScript(operation) && !isInNewMigration(operation, comparison)) return []

    const uses = listTableUses(trial.own)
      .filter(use => !use.isRejected && concerns(operation, use, comparison.after))
      .flatMap(use => findFailingPlace(use, part, operation, trial) ?? [])
    return uses.length > 0 ? { change, uses: unique(uses) } : []
  })
}

/** Several keyspaces or services may have a table of one name. */
const concerns = ({ span }: ScriptedOperation, use: TableUse, revision: CodeRevision): boolean =>
  listOperations(use, revision).some(other => other.span.start === span.start && other.span.file === span.file)

const listOperations = ({ table, position }: TableUse, revision: CodeRevision): readonly ScriptedOperation[] =>
  resolveNamedTable(getTableCatalog(revision), table, position).operations

/** Returns the place of a use if it needs the part, and the other revision has nothing that serves it instead. */
function findFailingPlace(
  use: TableUse,
  { kind, name }: SchemaPart,
  operation: ScriptedOperation,
  { own, other }: Trial,
): Span | undefined {
  const [ownTables, otherTables] = [listDefinitions(use, own), listDefinitions(use, other)]
  const failsWith = (tables: readonly QueryTable[]): boolean => use.failsWith(tables) && !use.failsWith(ownTables)
  const placeIf = (isNeeded: boolean): Span | undefined =>
    isNeeded && (otherTables.length === 0 || failsWith(otherTables)) ? use.span : undefined

  switch (kind) {
    case 'keyspace':
      return placeIf((ownTables[0]?.keyspace ?? use.position.keyspace) === name)
    case 'table':
      if (use.table !== name) return undefined
      return hasOtherType(use, ownTables, otherTables) ? use.span : placeIf(true)
    case 'column':
      return otherTables.some(({ columns }) => columns.has(name)) ? undefined : use.columns.get(name)
    case 'field':
      return placeIf(failsWith(ownTables.map(table => omitField(table, operation.name.value, name))))
    case 'index': {
      const index = findIndex(name, listOperations(use, own))
      return placeIf(index !== undefined && failsWith(ownTables.map(table => omitIndexes(table, index))))
    }
  }
}

/** A table that is created again may accept the text of a query, but not the values that its code binds. */
function hasOtherType({ columns }: TableUse, own: readonly QueryTable[], other: readonly QueryTable[]): boolean {
  return [...columns.keys()].some(name => {
    const listTypes = (tables: readonly QueryTable[]): readonly string[] =>
      tables
        .flatMap(table => table.columns.get(name) ?? [])
        .map(({ type }) => formatCqlType(type).replaceAll('varchar', 'text'))
    const [ownTypes, otherTypes] = [listTypes(own), listTypes(other)]
    return ownTypes.length > 0 && otherTypes.length > 0 && !ownTypes.some(type => otherTypes.includes(type))
  })
}

function omitField(table: QueryTable, type: string, field: string): QueryTable {
  const fields = table.types.get(type)?.filter(({ name }) => name !== field)
  return fields ? { ...table, types: new Map([...table.types, [type, fields]]) } : table
}

function findIndex(name: string, operations: readonly ScriptedOperation[]): IndexDefinition | undefined {
  const creation = operations.findLast(
    other => other.verb === 'create' && other.objectKind === 'index' && other.name.value === name,
  )
  return creation && parseIndexDefinition(creation)
}

/** Leaves out every index with the same target, because an edit may drop two that can stand in for each other. */
function omitIndexes(table: QueryTable, omitted: IndexDefinition): QueryTable {
  const getTarget = ({ targets }: IndexDefinition): string =>
    targets.map(({ column, selector = 'values' }) => `${selector} ${column.text}`).join()
  return { ...table, indexes: table.indexes.filter(index => getTarget(index) !== getTarget(omitted)) }
}

function listEditedPaths({ before, after }: ModelComparison): readonly string[] {
  return unique([...after.parsed.keys(), ...before.parsed.keys()])
    .filter(path => before.parsed.get(path)?.file.text !== after.parsed.get(path)?.file.text)
    .filter(path => summarizeTableUses(before, path) !== summarizeTableUses(after, path))
    .sort()
}
