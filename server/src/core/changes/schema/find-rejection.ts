/** Decides whether the schema of a running cluster makes Cassandra reject a new statement. */

import { findMigrationName } from '../../model/keyspace/migration-name.ts'
import { isNumberedScript } from '../../model/keyspace/schema-scripts.ts'
import type { ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import { isRendered } from '../../source/rendered-file.ts'
import { dirName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { hasColumnCondition } from '../../validation/cql/schema/validate-alteration.ts'
import { listIndexedColumns } from '../../validation/cql/schema/validate-dependents.ts'
import { createRunningSchema, getAttributeKey, type RunningSchema, type SchemaObject } from './running-schema.ts'

export interface SchemaRejection {
  /** `reported` stands for whatever a finding of `check` says. */
  readonly reason: 'existing-object' | 'existing-column' | 'missing-table' | 'missing-column' | 'reported'
  /** The column, or else the object. */
  readonly subject: string
  readonly span: Span
  /** The statement that the cluster has run is in the same folder, so both are for the same cluster. */
  readonly isCertain: boolean
  /** The same script creates the table, so `check` reports the rejection too. */
  readonly isWithinScript: boolean
}

export type RejectionLookup = (statement: Span) => SchemaRejection | undefined

/** The statement needs something that the files do not create. Otherwise it creates something that exists. */
export const isAboutMissing = ({ reason, isCertain }: SchemaRejection): boolean =>
  reason === 'missing-table' || reason === 'missing-column' || (reason === 'reported' && !isCertain)

/**
 * Finds the rejected statements among `added`, which run in order after `applied`. Each folder may hold the schema of
 * another environment, so the definitions in a statement's own folder come first.
 */
export function findRejections(
  applied: readonly ScriptedOperation[],
  added: readonly ScriptedOperation[],
): ReadonlyMap<ScriptedOperation, SchemaRejection> {
  const whole = createRunningSchema(applied)
  const byFolder = new Map<string, RunningSchema>()
  const rejections = new Map<ScriptedOperation, SchemaRejection>()
  for (const operation of added) {
    const folder = getFolder(operation)
    const own = byFolder.get(folder) ?? createRunningSchema(applied.filter(other => getFolder(other) === folder))
    byFolder.set(folder, own)
    const rejection = findRejection(operation, own, whole, applied)
    const isOutOfOrder = rejection && isAboutMissing(rejection) && isAddedElsewhere(rejection, operation, added)
    if (rejection && !isOutOfOrder) rejections.set(operation, rejection)
    else for (const schema of [own, whole]) schema.apply(operation)
  }
  return rejections
}

const getFolder = ({ script }: ScriptedOperation) =>
  findMigrationName(script.file.path)?.folder ?? dirName(script.file.path)

const getVersion = ({ script }: ScriptedOperation) => findMigrationName(script.file.path)?.version
const isMigration = ({ script: { file } }: ScriptedOperation) => !isRendered(file) && isNumberedScript(file.path)

/** Only migrations have a known order, so any other new script may run first. */
function isAddedElsewhere(
  { subject }: SchemaRejection,
  operation: ScriptedOperation,
  added: readonly ScriptedOperation[],
): boolean {
  return added.some(
    other =>
      other.script !== operation.script &&
      !(
        isMigration(other) &&
        isMigration(operation) &&
        getFolder(other) === getFolder(operation) &&
        getVersion(other) !== getVersion(operation)
      ) &&
      (other.name.value === subject || other.attributes.some(({ name }) => name === subject)),
  )
}

function findRejection(
  operation: ScriptedOperation,
  own: RunningSchema,
  whole: RunningSchema,
  applied: readonly ScriptedOperation[],
): SchemaRejection | undefined {
  const { verb, objectKind, name, conditional, script } = operation
  const index = verb === 'create' && objectKind === 'index' ? listIndexedColumns(operation) : undefined

  // A CREATE without IF NOT EXISTS fails if an earlier migration of the same folder has created the object.
  if (
    verb === 'create' &&
    !conditional &&
    isMigration(operation) &&
    isCreatedByMigration(own.find(operation), operation)
  )
    return { reason: 'existing-object', subject: name.value, span: name.span, isCertain: true, isWithinScript: false }

  // Any other rejection concerns the object that an ALTER changes, or the table of a new index. It is looked up in the
  // statement's own folder (`own`), and then in all scripts (`whole`), which may be for other environments.
  if (verb !== 'alter' && !index) return undefined
  const target = index ? { ...operation, objectKind: 'table' as const, name: index.table } : operation
  const isCertain = own.find(target)?.creation !== undefined
  const object = (isCertain ? own : whole).find(target)
  if (!object?.creation) {
    const isMissing = !object && target.objectKind === 'table' && (index || !conditional) && hasTables(target, applied)
    const { value: subject, span } = target.name
    return isMissing ? { reason: 'missing-table', subject, span, isCertain: false, isWithinScript: false } : undefined
  }

  // Only a column that already exists is a certain rejection. One that is missing from the files may have been added by
  // hand or by another tool.
  const conflict = findColumnConflict(operation, object, index?.columns)
  const isWithinScript = target.objectKind === 'table' && object.creation.span.file.path === script.file.path
  return conflict && { ...conflict, isCertain: isCertain && conflict.reason === 'existing-column', isWithinScript }
}

/** A file without a number may be a record of the whole schema, and tables without a keyspace may be namesakes. */
function isCreatedByMigration(object: SchemaObject | undefined, { keyspace }: ScriptedOperation): boolean {
  return (
    object?.creation !== undefined && object.keyspace === keyspace && isNumberedScript(object.creation.span.file.path)
  )
}

/** If the files create no table of a keyspace, some other tool does. */
function hasTables({ keyspace }: ScriptedOperation, applied: readonly ScriptedOperation[]): boolean {
  return applied.some(other => other.verb === 'create' && other.objectKind === 'table' && other.keyspace === keyspace)
}

function findColumnConflict(
  operation: ScriptedOperation,
  { attributes }: SchemaObject,
  indexed: ScriptedOperation['droppedColumns'] | undefined,
): Pick<SchemaRejection, 'reason' | 'subject' | 'span'> | undefined {
  if (!indexed && hasColumnCondition(operation)) return undefined
  const exists = (name: string) => attributes.has(getAttributeKey({ kind: 'column', name }))
  const repeated = operation.attributes.find(({ kind, name }) => kind === 'column' && exists(name))
  if (repeated) return { reason: 'existing-column', subject: repeated.name, span: repeated.span }
  const renamed = operation.renamedColumns.map(({ from }) => from)
  const missing = (indexed ?? [...operation.droppedColumns, ...renamed]).find(({ value }) => !exists(value))
  return missing && { reason: 'missing-column', subject: missing.value, span: missing.span }
}
