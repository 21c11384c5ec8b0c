/** Validates ALTER TYPE and DROP TYPE against the type and the tables and types that use it. */

import { flattenCqlType } from '../../../syntax/cql/column-type.ts'
import { type ColumnDefinition, parseAlterClause } from '../../../syntax/cql/definitions.ts'
import {
  createSchemaError,
  knowsAllChanges,
  listDependents,
  type SchemaError,
  type SchemaState,
  type SchemaTable,
  type SchemaType,
  type ScriptOperation,
} from './schema-state.ts'
import { reportAbsentColumn } from './validate-names.ts'

const hasType = ({ type }: ColumnDefinition, name: string): boolean =>
  flattenCqlType(type).some(part => part.kind === 'user' && part.name === name)

interface TypeUse {
  readonly owner: SchemaTable | SchemaType
  readonly column: ColumnDefinition
}

/** Lists the columns and fields that certainly have a type in theirs. */
function listDirectUses(typeName: string, operation: ScriptOperation, state: SchemaState): readonly TypeUse[] {
  return listDependents(state, `type ${typeName}`)
    .flatMap(name => [state.tables.get(name) ?? [], state.types.get(name) ?? []].flat())
    .filter(owner => owner.isCertain && knowsAllChanges(owner, operation, state))
    .flatMap(owner =>
      ('columns' in owner ? [...owner.columns.values()] : owner.fields)
        .filter(column => hasType(column, typeName))
        .map(column => ({ owner, column })),
    )
}

/** Also lists the uses of the types that contain it. */
function listUses(typeName: string, operation: ScriptOperation, state: SchemaState): readonly TypeUse[] {
  const names = new Set([typeName])
  const uses: TypeUse[] = []
  // The loop also visits the names that it adds.
  for (const name of names)
    for (const use of listDirectUses(name, operation, state)) {
      uses.push(use)
      if ('fields' in use.owner) names.add(use.owner.creation.name.value)
    }
  return uses
}

const nameOwner = ({ owner: { creation } }: TypeUse): string => `${creation.objectKind} ${creation.name.value}`

export function* validateDroppedType(operation: ScriptOperation, state: SchemaState): Iterable<SchemaError> {
  const { value: name, span } = operation.name
  const [use] = listDirectUses(name, operation, state)
  if (use) yield { kind: 'type-in-use', span, name, other: nameOwner(use), earlier: use.column.span }
}

/** Reports what no type allows. */
export function* validateTypeClause(operation: ScriptOperation): Iterable<SchemaError> {
  const { value: name, span } = operation.name
  const { isConditional, retyped } = parseAlterClause(operation)
  if (isConditional || operation.conditional) yield { kind: 'alter-condition', span, name }
  if (retyped) yield createSchemaError('field-type-changed', retyped)
  for (const field of operation.droppedColumns) yield { kind: 'field-dropped', span: field.span, name: field.value }
}

export function* validateAlteredType(
  operation: ScriptOperation,
  [added]: readonly ColumnDefinition[],
  type: SchemaType,
  state: SchemaState,
): Iterable<SchemaError> {
  const { isConditional } = parseAlterClause(operation)
  const other = operation.name.value
  const findField = (name: string) => type.fields.find(field => field.name === name)
  const isKnown = knowsAllChanges(type, operation, state)
  // Cassandra renames all fields at once, so two can swap their names.
  const freed = new Set(operation.renamedColumns.map(({ from }) => from.value))
  for (const { from, to } of operation.renamedColumns) {
    const taken = freed.has(to.value) ? undefined : findField(to.value)
    if (!findField(from.value)) yield* isConditional ? [] : reportAbsentColumn(from, type, operation, state)
    else if (taken && isKnown)
      yield { kind: 'existing-field', span: to.span, name: to.value, other, earlier: taken.span }
  }
  if (!added) return
  const existing = findField(added.name)
  if (!existing) yield* validateAddedField(added, operation, state)
  else if (isKnown && !isConditional)
    yield { ...createSchemaError('existing-field', added, other), earlier: existing.span }
}

function* validateAddedField(
  field: ColumnDefinition,
  operation: ScriptOperation,
  state: SchemaState,
): Iterable<SchemaError> {
  const name = operation.name.value
  const uses = listUses(name, operation, state)
  const containers = uses.flatMap(({ owner }) => ('fields' in owner ? owner.creation.name.value : []))
  const inKey = uses.find(({ owner, column }) => 'columns' in owner && owner.partitionKey.includes(column.name))
  if ([name, ...containers].some(container => hasType(field, container)))
    yield createSchemaError('type-contains-itself', field, name)
  else if (inKey) yield { kind: 'type-in-partition-key', span: field.span, name, other: nameOwner(inKey) }
}
