/** Finds why Cassandra would reject the ALTER statement that corresponds to an edit of a CREATE statement. */

import { findTableOption } from '../../catalog/cql-table-options.ts'
import type { ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import { parseViewDefinition } from '../../syntax/cql/definitions.ts'
import { listIndexedColumns } from '../../validation/cql/schema/validate-dependents.ts'
import type { RejectionLookup } from './find-rejection.ts'
import { isSameObject, type RunningSchema } from './running-schema.ts'
import type { AlterObstacle, SchemaEffect } from './schema-change.ts'

export interface ObstacleContext {
  /** The statements that the cluster has run, and its schema after the new ones. */
  readonly applied: readonly ScriptedOperation[]
  readonly schema: RunningSchema
  readonly findRejection: RejectionLookup
}

export function findAlterObstacle(
  effect: SchemaEffect,
  create: ScriptedOperation,
  context: ObstacleContext,
): AlterObstacle | undefined {
  if (effect.action !== 'changed') return undefined
  const { attribute, after } = effect
  if (after) return isRejected(effect, create, context) ? { kind: 'rejected' } : undefined
  if (attribute.kind === 'column') return findDependent(attribute.name, create, context)
  const option = findTableOption(attribute.name)
  const isObsolete = attribute.kind === 'option' && create.objectKind !== 'keyspace' && (!option || option.until)
  return isObsolete ? { kind: 'obsolete' } : undefined
}

/** An option is rejected by a mistake in its own text, and a column by any mistake before the options. */
function isRejected(
  { attribute, after }: Extract<SchemaEffect, { readonly action: 'changed' }>,
  { span, attributes }: ScriptedOperation,
  { findRejection }: ObstacleContext,
): boolean {
  const withName = ({ span: value, name }: (typeof attributes)[number]) => ({
    ...value,
    start: span.start + Math.max(0, span.file.text.slice(span.start, value.start).toLowerCase().lastIndexOf(name)),
  })
  if (attribute.kind === 'option') return findRejection(withName(after!)) !== undefined
  const option = attributes.find(({ kind }) => kind === 'option')
  return findRejection({ ...span, end: option ? withName(option).start : span.end }) !== undefined
}

function findDependent(
  column: string,
  table: ScriptedOperation,
  { applied, schema }: ObstacleContext,
): AlterObstacle | undefined {
  const dependent = applied.find(operation => {
    const { verb, objectKind, keyspace } = operation
    if (verb !== 'create' || (objectKind !== 'index' && objectKind !== 'view') || !schema.find(operation)) return false
    const isOnTable = (name = '') => isSameObject({ ...table, keyspace, name: { ...table.name, value: name } }, table)
    if (objectKind === 'view') return isOnTable(parseViewDefinition(operation)?.baseTable.text)
    const index = listIndexedColumns(operation)
    return isOnTable(index?.table.value) && index!.columns.some(({ value }) => value === column)
  })
  return dependent && { kind: 'dependent', object: `${dependent.objectKind} ${dependent.name.value}` }
}
