/** Replays a numbered folder as one history, and keeps the errors that nothing outside the folder can explain. */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { cqlTypeByForeignName } from '../../catalog/cql-schema-errors.ts'
import { groupBy } from '../../collections/group-by.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { getTargetName } from '../../syntax/cql/definitions.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { type ReplayError, type ReplayedSchema, replaySchema } from '../../validation/cql/schema/replay-schema.ts'
import { getNamespace, type ScriptOperation } from '../../validation/cql/schema/schema-state.ts'
import { buildHistory, type History } from './history.ts'
import { listScriptErrors } from './keyspace-schema.ts'
import { compareScriptPaths, findMigrationName, getSequence } from './migration-name.ts'
import { isNumberedScript } from './schema-scripts.ts'
import {
  getKeyspaceText,
  getOperationKeyspace,
  listMigrationWrites,
  listPlacedOperations,
  mayBeIn,
  removesSomething,
} from './scripted-operations.ts'
import { indexTableCatalog, type TableCatalog } from './table-catalog.ts'

export interface ReplayedHistory extends History {
  /** The final schema of each keyspace in it. */
  readonly schemas: readonly ReplayedSchema[]
  /** Checks whether the history knows everything that happened to a name before an operation. */
  readonly knows: (operation: ScriptOperation, name: string) => boolean
  readonly errors: ReadonlyMap<ParsedCql, readonly ReplayError[]>
}

const groupNumberedFiles = memoize(({ files }: TableCatalog) =>
  groupBy(
    files.filter(({ file }) => isNumberedScript(file.path)),
    ({ file }) => getSequence(file.path),
  ),
)

/** Returns undefined for a script without a version. */
export const findHistory = (catalog: TableCatalog, path: string): ReplayedHistory | undefined =>
  isNumberedScript(path) ? replayHistory(catalog, getSequence(path)) : undefined

/** Lists the errors of a script: those of its history, and where that proves nothing, those that it has on its own. */
export function listSchemaErrors(script: ParsedCql, catalog: TableCatalog | undefined): readonly ReplayError[] {
  const history = catalog && findHistory(catalog, script.file.path)
  return history?.errors.get(script) ?? listScriptErrors(script)
}

const replayHistory = memoizeByKey((catalog: TableCatalog, sequence: string): ReplayedHistory => {
  const { hasTemplatedChange, unreplayedNames, namesChangedByPrograms } = indexTableCatalog(catalog)
  const history = buildHistory(groupNumberedFiles(catalog).get(sequence) ?? [])
  const isTrusted = ({ script }: ScriptOperation) =>
    history.trusted.has(script) && !hasTemplatedChange && !catalog.isPartial

  const isChangedElsewhere = (operation: ScriptOperation, name: string) =>
    history.unorderedNames.has(name) ||
    unreplayedNames.has(name.toLowerCase()) ||
    namesChangedByPrograms.has(name) ||
    selectForeign(indexByName(catalog).changes.get(name), operation).length > 0

  const operations = history.scripts
    .flatMap(script => listPlacedOperations(script, catalog.selected))
    .filter(operation => operation.role === 'forward' && !isInternalKeyspace(getKeyspaceText(operation) ?? ''))
  const groups = [...groupBy(operations, getKeyspaceText).values()]
  const schemas = groups.map(group => replaySchema(group, isTrusted))

  const isExplained = (error: ReplayError) => listNames(error).some(name => isChangedElsewhere(error.operation, name))
  const found = [
    ...schemas.flatMap(({ errors }) => errors),
    ...listWrittenTables(history, catalog).filter(({ operation }) => isTrusted(operation)),
  ].filter(error => !isExplained(error))
  const byScript = groupBy(selectMistakes(found, operations, history, catalog), ({ operation }) => operation.script)

  const errors = history.scripts.map(script => {
    const placed = new Map(
      listPlacedOperations(script, catalog.selected).map(operation => [operation.span.start, operation]),
    )
    const own = listScriptErrors(script).filter(error => {
      const operation = placed.get(error.operation.span.start)!
      return operation.role !== 'forward' || !isTrusted(operation) || isExplained({ ...error, operation })
    })
    return [script, [...(byScript.get(script) ?? []), ...own]] as const
  })

  return {
    ...history,
    schemas,
    knows: (operation, name) => isTrusted(operation) && !isChangedElsewhere(operation, name),
    errors: new Map(errors),
  }
})

/** `other` may be a phrase such as `table orders`. */
const listNames = ({ operation, name, other = '' }: ReplayError): readonly string[] => [
  operation.name.value,
  getTargetName(operation).value,
  name,
  other.slice(other.indexOf(' ') + 1),
]

/** The statements of one sequence for one keyspace are replayed together. */
const getGroupKey = (operation: ScriptOperation): string =>
  `${getSequence(operation.script.file.path)}\n${getKeyspaceText(operation)}`

/** Selects the operations that are not replayed with `own`, but may be in its keyspace. */
const selectForeign = (operations: readonly ScriptOperation[] = [], own: ScriptOperation) =>
  operations.filter(other => getGroupKey(other) !== getGroupKey(own) && mayBeIn(other, getOperationKeyspace(own)))

/** Lists for each name where groups first create it, and where they change it although they did not create it. */
const indexByName = memoize(({ files, selected }: TableCatalog) => {
  const scripts = files
    .filter(parsed => parsed.kind === 'cql')
    .sort((a, b) => compareScriptPaths(a.file.path, b.file.path))
  const [created, changed] = [new Map<string, ScriptOperation>(), new Map<string, ScriptOperation>()]
  for (const operation of scripts.flatMap(script => listPlacedOperations(script, selected))) {
    const { verb, objectKind, role, name, attributes, script } = operation
    const key = `${getGroupKey(operation)}\n${getNamespace(operation)} ${name.value}`
    if (role !== 'forward' || objectKind === 'keyspace' || created.has(key)) continue
    if (verb === 'create') created.set(key, operation)
    // A script that drops a table to create it again is a schema of its own.
    if (verb === 'create' && !isNumberedScript(script.file.path)) changed.delete(key)
    const changesColumns = attributes.some(({ kind, name }) => kind === 'column' || name === 'gc_grace_seconds')
    if (removesSomething(operation) || (verb === 'alter' && changesColumns)) changed.set(key, operation)
  }
  const group = (operations: Map<string, ScriptOperation>) =>
    groupBy([...operations.values()], ({ name }) => name.value)
  return { creations: group(created), changes: group(changed) }
})

/** Lists each table that a script writes to as missing. `selectMistakes` keeps those that are. */
function listWrittenTables({ scripts }: History, { selected }: TableCatalog): readonly ReplayError[] {
  return scripts.flatMap(script =>
    listMigrationWrites(script, selected)
      .filter(({ keyspace }) => !isInternalKeyspace(keyspace ?? ''))
      .map(operation => ({
        kind: 'missing-object',
        span: operation.name.span,
        name: operation.name.value,
        other: 'table',
        operation,
        origin: undefined,
      })),
  )
}

/** Migration tools create such tables for themselves. */
const toolTablePattern = /migration|^(?:flyway_)?schema_(?:version|history|update)/

/** Leaves out the missing names that probably come from elsewhere. */
function selectMistakes(
  errors: readonly ReplayError[],
  operations: readonly ScriptOperation[],
  history: History,
  catalog: TableCatalog,
): readonly ReplayError[] {
  const positions = new Map(history.scripts.map((script, i) => [script, i]))
  const isBefore = (a: ScriptOperation, b: ScriptOperation) =>
    (positions.get(a.script)! - positions.get(b.script)! || a.span.start - b.span.start) < 0
  const listCreations = (name: string) => indexByName(catalog).creations.get(name) ?? []

  const isCreated = ({ name, operation }: ReplayError) =>
    selectForeign(listCreations(name), operation).length > 0 ||
    listCreations(name).some(other => getGroupKey(other) === getGroupKey(operation) && isBefore(other, operation))
  const unknown = errors
    .filter(error => error.kind === 'missing-object' && !isCreated(error))
    .filter(({ name }) => !containsPlaceholder(name) && !cqlTypeByForeignName.has(name) && !toolTablePattern.test(name))

  // Another definition of the table may have run first.
  const hasColumn = ({ name, other = '', operation }: ReplayError) =>
    selectForeign(listCreations(other), operation).some(({ attributes }) => attributes.some(part => part.name === name))

  const creations = operations.filter(({ verb, objectKind }) => verb === 'create' && objectKind !== 'keyspace')
  const firstCreations = new Map(creations.toReversed().map(operation => [getGroupKey(operation), operation]))
  const hasOwnSchema = ({ operation }: ReplayError) => {
    const first = firstCreations.get(getGroupKey(operation))
    return first !== undefined && isBefore(first, operation)
  }

  return [
    ...errors.filter(
      error => error.kind !== 'missing-object' && !(error.kind === 'missing-column' && hasColumn(error)),
    ),
    ...[...groupBy(unknown, ({ operation }) => getGroupKey(operation)).values()].flatMap(group =>
      group.every(hasOwnSchema) ? selectTypos(group, creations, history) : [],
    ),
  ]
}

/** A history with more unknown names than this builds on a schema from elsewhere. */
const maxUnknownNames = 10

/**
 * Only consecutive numbers show that a history starts at the beginning. In any other, a script that has a successor has
 * probably run, so a name that it needs exists. One such name shows that the start is missing.
 */
function selectTypos(
  unknown: readonly ReplayError[],
  creations: readonly ScriptOperation[],
  { scripts }: History,
): readonly ReplayError[] {
  const byName = groupBy(unknown, ({ name, other }) => `${other} ${name}`)
  if (byName.size > maxUnknownNames) return []
  const suggested = [...byName.values()].flatMap(group => {
    const { name, other } = group[0]!
    // `orders_v1` is no typo for `orders_v2`.
    const names = creations
      .flatMap(operation => (getNamespace(operation) === other ? operation.name.value : []))
      .filter(candidate => candidate.replace(/_?v?\d/g, '') !== name.replace(/_?v?\d/g, ''))
    const replacement = findClosestName(name, names)
    return group.map(error => ({ ...error, replacement }))
  })
  const { isConsecutive, version } = findMigrationName(scripts[0]!.file.path)!
  // A dotted version such as 1.56 is not a first one.
  const mayBeFirst = /^(?:[01](?:\.[01]){0,9}|\d{4}[\d.]{0,99})$/.test(version)
  const isMistake = ({ replacement, operation }: ReplayError) =>
    isConsecutive || replacement !== undefined || (mayBeFirst && operation.script === scripts.at(-1))
  return suggested.every(isMistake) ? suggested : []
}
