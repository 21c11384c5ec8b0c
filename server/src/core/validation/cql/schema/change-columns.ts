/** Drops and renames the columns of a replayed table, and records where each old name was removed. */

import type { Located } from '../../../source/span.ts'
import type { SchemaState, SchemaTable } from './schema-state.ts'

export function dropColumn(table: SchemaTable, { value: name, span }: Located<string>, state: SchemaState): void {
  const column = table.columns.get(name)
  if (!column) return
  table.columns.delete(name)
  table.droppedColumns.set(name, column)
  state.removals.set(`table ${table.creation.name.value}.${name}`, { span })
}

export function renameColumn(
  table: SchemaTable,
  from: string,
  { value: to, span }: Located<string>,
  state: SchemaState,
): void {
  const column = table.columns.get(from)
  if (!column || table.columns.has(to)) return
  const rename = (name: string) => (name === from ? to : name)
  table.columns.delete(from)
  table.columns.set(to, { ...column, name: to, span })
  table.partitionKey = table.partitionKey.map(rename)
  table.clusteringKey = table.clusteringKey.map(rename)
  table.descendingColumns = table.descendingColumns.map(rename)
  state.removals.set(`table ${table.creation.name.value}.${from}`, { span, newName: to })
}
