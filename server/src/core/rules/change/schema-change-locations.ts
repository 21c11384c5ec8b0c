/** What the rules about CQL migrations share. */
import type { ClusterEdit } from '../../changes/comparison.ts'
import type { AttributeChange } from '../../changes/schema/list-schema-changes.ts'
import type { SchemaChange } from '../../changes/schema/schema-change.ts'
import { unique } from '../../collections/lists.ts'
import { statementEntity } from '../../model/entity.ts'
import type { Span } from '../../source/span.ts'
import type { Violation } from '../rule.ts'
import { getLineNumber } from '../shared/line-edits.ts'

/** Returns the location and the entities of a finding about a schema change. */
export function locateSchemaChange(
  { after: cluster }: ClusterEdit,
  { span, name, operation }: SchemaChange,
): Pick<Violation, 'span' | 'entities' | 'relatedEntities'> {
  const statement = statementEntity(operation.script, `${operation.verb} ${operation.objectKind} ${name}`)
  return {
    span,
    entities: cluster ? [cluster, statement] : [statement],
    relatedEntities: cluster?.keyspaces.filter(keyspace => keyspace.name === name.split('.')[0]) ?? [],
  }
}

/** Lists the changes of one option on tables and views that already have data. */
export function listOptionChanges({ schemaChanges }: ClusterEdit, option: string): readonly AttributeChange[] {
  return schemaChanges
    .filter(change => change.action === 'changed')
    .filter(({ attribute, isNewObject }) => !isNewObject && attribute.kind === 'option' && attribute.name === option)
}

export const listPlaces = (spans: readonly Span[]): readonly string[] =>
  unique(spans.map(span => `${span.file.path}:${getLineNumber(span)}`))
