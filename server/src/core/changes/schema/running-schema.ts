/** The schema of a running cluster, as far as the statements that it has run show it. */

import { addToGroup } from '../../collections/group-by.ts'
import type { SchemaAttribute, SchemaOperation } from '../../syntax/cql/schema-operations.ts'

export type SchemaAttributes = ReadonlyMap<string, SchemaAttribute>

export interface SchemaObject {
  readonly keyspace: string | undefined
  readonly attributes: Map<string, SchemaAttribute>
  /** Undefined if the files only alter the object, and some other tool created it. */
  creation: SchemaOperation | undefined
}

export interface RunningSchema {
  find(operation: SchemaOperation): SchemaObject | undefined
  apply(operation: SchemaOperation): void
}

export const getAttributeKey = ({ kind, name }: Pick<SchemaAttribute, 'kind' | 'name'>): string => `${kind} ${name}`

export const indexAttributes = ({ attributes }: SchemaOperation): SchemaAttributes =>
  new Map(attributes.map(attribute => [getAttributeKey(attribute), attribute]))

/** Checks whether two operations can be about the same object. A name without a keyspace can be in any keyspace. */
export function isSameObject(a: SchemaOperation, b: SchemaOperation): boolean {
  return getObjectKey(a) === getObjectKey(b) && isSameKeyspace(a.keyspace, b.keyspace)
}

export const getObjectKey = ({ objectKind, name }: SchemaOperation): string => `${objectKind} ${name.value}`

const isSameKeyspace = (a: string | undefined, b: string | undefined) => a === b || a === undefined || b === undefined

export function createRunningSchema(operations: readonly SchemaOperation[]): RunningSchema {
  const objectsByKey = new Map<string, SchemaObject[]>()
  const find = (operation: SchemaOperation) => {
    const candidates = objectsByKey.get(getObjectKey(operation)) ?? []
    return (
      candidates.find(({ keyspace }) => keyspace === operation.keyspace) ??
      candidates.find(({ keyspace }) => isSameKeyspace(keyspace, operation.keyspace))
    )
  }
  const removeWhere = (key: string, isRemoved: (object: SchemaObject) => boolean) =>
    objectsByKey.set(key, objectsByKey.get(key)?.filter(object => !isRemoved(object)) ?? [])
  const apply = (operation: SchemaOperation) => {
    const { verb, objectKind, name, keyspace } = operation
    const existing = find(operation)
    if (verb === 'drop') {
      removeWhere(getObjectKey(operation), object => object === existing)
      if (objectKind === 'keyspace')
        for (const key of objectsByKey.keys()) removeWhere(key, object => object.keyspace === name.value)
    } else if (verb === 'create' || verb === 'alter') {
      const object = existing ?? { keyspace, attributes: new Map(), creation: undefined }
      if (!existing) addToGroup(objectsByKey, getObjectKey(operation), object)
      if (verb === 'create') define(object, operation)
      else alter(object, operation)
    }
  }
  for (const operation of operations) apply(operation)
  return { find, apply }
}

/** A script that alters an object may sort before the script that creates it. The altered values still apply. */
function define(object: SchemaObject, operation: SchemaOperation): void {
  if (object.creation) return
  object.creation = operation
  for (const [key, attribute] of indexAttributes(operation))
    if (!object.attributes.has(key)) object.attributes.set(key, attribute)
}

function alter({ attributes }: SchemaObject, operation: SchemaOperation): void {
  const getColumnKey = (name: string) => getAttributeKey({ kind: 'column', name })
  for (const [key, attribute] of indexAttributes(operation)) attributes.set(key, attribute)
  for (const { value } of operation.droppedColumns) attributes.delete(getColumnKey(value))
  for (const { from, to } of operation.renamedColumns) {
    const column = attributes.get(getColumnKey(from.value))
    attributes.delete(getColumnKey(from.value))
    if (column) attributes.set(getColumnKey(to.value), { ...column, name: to.value })
  }
}
