/** Completion for the names that a workspace declares: keyspaces, tables, views, types, fields, indexes and roles. */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { compareScriptPaths } from '../../model/keyspace/migration-name.ts'
import { getOperationKeyspace, mayBeIn, type ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import { getTableCatalog, indexTableCatalog } from '../../model/keyspace/table-catalog.ts'
import { resolveNamedTable } from '../../model/keyspace/table-lookup.ts'
import { getSpanText } from '../../source/span.ts'
import { isCqlWord } from '../../syntax/cql/cursor.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { findNameAt, findQualifier, type StatementContext, type Suggestion } from './suggestion.ts'

const suggestNames = (labels: readonly string[], detail: string): readonly Suggestion[] =>
  unique(labels).map(label => ({ label, kind: 'name', detail, insertText: label }))

export const suggestKeyspaces = ({ snapshot }: StatementContext): readonly Suggestion[] =>
  suggestNames(
    snapshot.keyspaces.map(({ name }) => formatCqlIdentifier(name)),
    'keyspace',
  )

/** A new table, view or type needs its keyspace, unless a USE has selected one and the script never writes it. */
export function suggestQualifiers({
  snapshot,
  tokens,
  trace,
  word,
  keyspace,
}: StatementContext): readonly Suggestion[] {
  const isObjectName = isCqlWord(tokens[0], 'create') && [...trace.slots.keys()].every(index => index === tokens.length)
  if (!isObjectName || !['table', 'view', 'type'].includes(trace.objectKind ?? '')) return []

  // Editors match loosely, so they would offer `shop` for a table named `sp`.
  const typed = getSpanText(word).toLowerCase()
  const isWanted = (name: string) => keyspace === undefined || word.file.text.slice(0, word.start).includes(` ${name}.`)
  const names = snapshot.keyspaces.filter(
    ({ name, isSystem }) => !isSystem && name.toLowerCase().startsWith(typed) && isWanted(name),
  )
  return suggestNames(
    names.map(({ name }) => formatCqlIdentifier(name)),
    'keyspace',
  ).map(item => ({ ...item, insertText: `${item.label}.` }))
}

/** Leaves out the keyspace where it is implied. Returns undefined if the name is not in the keyspace `qualifier`. */
function formatName(
  name: string,
  keyspace: string | undefined,
  qualifier: string | undefined,
  current: string | undefined,
): string | undefined {
  if (keyspace === undefined || keyspace === (qualifier ?? current)) return formatCqlIdentifier(name)
  return qualifier === undefined ? [keyspace, name].map(formatCqlIdentifier).join('.') : undefined
}

/** Suggests the tables and views of one keyspace, or else all of them, qualified unless they are in `current`. */
export function suggestTables(
  snapshot: Snapshot,
  qualifier: string | undefined,
  current?: string,
  only?: 'table' | 'view',
): readonly Suggestion[] {
  const catalog = getTableCatalog(snapshot)
  const names = [...indexTableCatalog(catalog).operationsByTable].flatMap(([name, operations]) => {
    const kind = operations.some(({ objectKind }) => objectKind === 'view') ? 'view' : 'table'
    if (name === '' || kind !== (only ?? kind)) return []

    return unique(operations.map(getOperationKeyspace)).flatMap(keyspace => {
      const label = formatName(name, keyspace, qualifier, current)
      if (label === undefined) return []
      const isDropped =
        operations.some(({ verb }) => verb === 'drop') &&
        resolveNamedTable(catalog, name, { keyspace }).definitions.length === 0
      return isDropped ? [] : label
    })
  })
  return suggestNames(names, only ?? 'table')
}

/** Lists, for each type or index that exists in the end, the operations on it since it was created. */
export function listHistories(
  { snapshot, word }: StatementContext,
  kind: 'type' | 'index',
): readonly (readonly ScriptedOperation[])[] {
  const { sharedOperations, operationsByTable } = indexTableCatalog(getTableCatalog(snapshot))
  const candidates =
    kind === 'type' ? sharedOperations : [...sharedOperations, ...[...operationsByTable.values()].flat()]
  const isBeingTyped = ({ span }: ScriptedOperation) =>
    span.file.path === word.file.path && span.start <= word.start && word.start <= span.end
  const operations = candidates
    .filter(operation => operation.objectKind === kind && !isBeingTyped(operation))
    .sort((a, b) => compareScriptPaths(a.script.file.path, b.script.file.path) || a.span.start - b.span.start)

  const groups = groupBy(operations, operation => `${getOperationKeyspace(operation)}\n${operation.name.value}`)
  return [...groups.values()]
    .map(group => group.slice(group.findLastIndex(({ verb }) => verb === 'drop') + 1))
    .filter(history => history.some(({ verb }) => verb === 'create'))
}

export function suggestObjects(context: StatementContext, kind: 'type' | 'index'): readonly Suggestion[] {
  const qualifier = findQualifier(context)
  const labels = listHistories(context, kind).flatMap(
    ([first]) => formatName(first!.name.value, getOperationKeyspace(first!), qualifier, context.keyspace) ?? [],
  )
  return suggestNames(labels, kind)
}

/** Suggests the fields of the type that an ALTER TYPE names. */
export function suggestFields(context: StatementContext): readonly Suggestion[] {
  const { keyspace, name } = findNameAt(context, 'user-type')
  const history = listHistories(context, 'type').find(
    ([first]) => first!.name.value === name && mayBeIn(first!, keyspace),
  )

  const fields = new Set<string>()
  for (const { attributes, renamedColumns } of history ?? []) {
    for (const field of attributes) fields.add(field.name)
    for (const { from, to } of renamedColumns) if (fields.delete(from.value)) fields.add(to.value)
  }
  return [...fields]
    .map(formatCqlIdentifier)
    .map((label, rank) => ({ label, kind: 'key', detail: 'field', insertText: label, rank }))
}

export function suggestRoles({ snapshot }: StatementContext): readonly Suggestion[] {
  const names = [...snapshot.parsed.values()]
    .flatMap(parsed => (parsed.kind === 'cql' ? parsed.statements : []))
    .flatMap(statement =>
      statement.kind === 'create-role' && statement.name?.placeholder === false ? statement.name.text : [],
    )
  return suggestNames(names.map(formatCqlIdentifier), 'role')
}
