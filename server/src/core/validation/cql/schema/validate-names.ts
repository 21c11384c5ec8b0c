/** Validates that the names in a statement exist, and that the name of a new object is free. */

import { containsPlaceholder } from '../../../source/placeholder.ts'
import type { Located } from '../../../source/span.ts'
import { findClosestName } from '../../../strings/closest-name.ts'
import { parseIndexDefinition } from '../../../syntax/cql/definitions.ts'
import {
  getNamespace,
  knowsAllChanges,
  type SchemaError,
  type SchemaNamespace,
  type SchemaState,
  type SchemaTable,
  type SchemaType,
  type ScriptOperation,
  selectObjects,
} from './schema-state.ts'

export function* validateNewName(operation: ScriptOperation, state: SchemaState): Iterable<SchemaError> {
  const { value: name, span } = operation.name
  const creation = selectObjects(state, getNamespace(operation)).get(name)?.creation
  if (creation && !operation.conditional && state.isTrusted(operation))
    yield { kind: 'existing-object', span, name, other: creation.objectKind, earlier: creation.name.span }
}

/** The same name on the same table may be a script that runs again. On another table, it is always a mistake. */
export function findIndexConflict(operation: ScriptOperation, state: SchemaState): SchemaError | undefined {
  const { value: name, span } = operation.name
  const table = parseIndexDefinition(operation)?.table
  const earlier = state.indexes.get(name)
  if (!table || !earlier || earlier.table.text === table.text || !knowsAllChanges(earlier, operation, state))
    return undefined

  // An index without a name is located at its table, and gets a free name.
  if (span.start === table.span.start || containsPlaceholder(name + table.text + earlier.table.text)) return undefined
  const error = { span, name, earlier: earlier.creation.name.span }
  return operation.conditional
    ? { ...error, kind: 'index-skipped', other: earlier.table.text }
    : { ...error, kind: 'existing-object', other: 'index' }
}

export function* validateReference(
  namespace: SchemaNamespace,
  { value: name, span }: Located<string>,
  operation: ScriptOperation,
  state: SchemaState,
): Iterable<SchemaError> {
  if (selectObjects(state, namespace).has(name) || !state.isTrusted(operation)) return
  const earlier = state.removals.get(`${namespace} ${name}`)?.span
  yield { kind: earlier ? 'dropped-object' : 'missing-object', span, name, other: namespace, earlier }
}

/** Explains why a table or type lacks a column or field, if the replayed statements show that it does. */
export function* reportAbsentColumn(
  { value: name, span }: Located<string>,
  owner: SchemaTable | SchemaType,
  operation: ScriptOperation,
  state: SchemaState,
): Iterable<SchemaError> {
  if (!knowsAllChanges(owner, operation, state)) return
  const { creation } = owner
  const other = creation.name.value
  const removal = state.removals.get(`${getNamespace(creation)} ${other}.${name}`)
  const names = 'columns' in owner ? owner.columns.keys() : owner.fields.map(field => field.name)
  const replacement = removal ? removal.newName : findClosestName(name, names)
  const error = { span, name, other, earlier: removal?.span, replacement }
  if (creation.script === operation.script) yield { ...error, kind: 'unknown-column' }
  else if (removal) yield { ...error, kind: removal.newName ? 'renamed-column' : 'dropped-column' }
  else yield { ...error, kind: 'missing-column' }
}
