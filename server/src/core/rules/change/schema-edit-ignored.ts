import type { ClusterEdit } from '../../changes/comparison.ts'
import { canAlter, describeSchemaAttribute, describeSchemaObject } from '../../changes/schema/list-schema-changes.ts'
import type { SchemaChange } from '../../changes/schema/schema-change.ts'
import { groupBy } from '../../collections/group-by.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import { fileEntity } from '../../model/entity.ts'
import { findMigrationName, hasChecksum } from '../../model/keyspace/migration-name.ts'
import { isNumberedScript, isTrackedMigration } from '../../model/keyspace/schema-scripts.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import { defineEditRule, type Violation, type ViolationText } from '../rule.ts'
import { describeChecksumUpdate } from '../shared/migration-tools.ts'
import { locateSchemaChange } from './schema-change-locations.ts'

export default defineEditRule({
  id: 'change/schema-edit-ignored',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  appliesTo: 'production',
  traits: ['never-applied'],
  title: 'CQL file edit that has no effect on a running cluster',
  description: joinParagraphs(
    'Reports a schema edit that a running cluster will never apply:',
    bulletList(
      'An edit of an existing `CREATE … IF NOT EXISTS` statement, such as a new column, without a matching ALTER ' +
        'statement.',
      'An edit of an existing numbered migration script.',
      'A changed primary key, clustering order or column type. No ALTER statement can change these.',
    ),
  ),
  rationale: joinParagraphs(
    'Existing clusters keep the old schema, but new clusters get the edited one. Tests may then pass with a schema ' +
      'that production does not have.',
    '`CREATE … IF NOT EXISTS` changes nothing if the object exists. Migration tools run each script only once, and ' +
      'many fail if its checksum changes.',
  ),
  remedy: joinSentences(
    'Write the change as an ALTER statement in a new CQL migration file.',
    'To change a primary key, clustering order or column type, create a new table or column and copy the data.',
  ),
  sources: ['Cassandra: CreateTableStatement.ifNotExists'],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE IF NOT EXISTS shop.orders (id uuid PRIMARY KEY);
#- edit
#- schema.cql
CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE IF NOT EXISTS shop.orders (id uuid PRIMARY KEY, total decimal);
--                                                           ^^^^^ warning[change/schema-edit-ignored]: ALTER TABLE shop.orders ADD total decimal
`,
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE IF NOT EXISTS shop.orders (id uuid PRIMARY KEY);
#- edit
#- 002_total.cql
ALTER TABLE shop.orders ADD total decimal;
`,
  check: checkEdit,
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  const skipped = edit.schemaChanges.filter(
    ({ skippedBecause, isNewObject, operation }) =>
      !operation.script.isSchemaDump && skippedBecause && !(isNewObject && skippedBecause === 'create'),
  )

  for (const all of groupBy(skipped, ({ operation }) => operation).values()) {
    // The rejected part of a statement has a finding of its own, and no ALTER would be accepted either.
    if (all.some(({ obstacle }) => obstacle?.kind === 'rejected')) continue
    const changes = all.filter(({ obstacle }) => obstacle?.kind !== 'obsolete')
    if (changes.length === 0) {
      yield* checkObsoleteOption(edit, all[0]!)
      continue
    }

    const change =
      changes.find(other => other.action === 'changed' && !canAlter(other)) ??
      changes.find(({ obstacle }) => obstacle) ??
      changes[0]!
    const problem = describeSkippedChange(change, changes.length > 1)
    if (problem === undefined) continue

    const note =
      changes.some(isReviewedAsApplied) &&
      'The full comparison has other findings about this edit. They describe what will happen when you apply the change.'
    yield {
      ...locateEdit(edit, change),
      ...problem,
      detail: joinSentences(problem.detail, note),
    }
  }
}

/** It stands for the finding about the checksum, which also applies to a development cluster. */
function locateEdit(edit: ClusterEdit, change: SchemaChange): Partial<Violation> & Pick<Violation, 'span'> {
  const { file } = change.operation.script
  const { relatedEntities = [], ...place } = locateSchemaChange(edit, change)
  return {
    ...place,
    relatedEntities: [...relatedEntities, fileEntity(file)],
    ...(hasChecksum(file.path) && { appliesTo: 'all' }),
  }
}

/** New clusters need the edit, and the others have nothing to alter. Only the checksum of the script is at stake. */
function* checkObsoleteOption(edit: ClusterEdit, change: SchemaChange): Iterable<Violation> {
  const { path } = change.operation.script.file
  const tool = findMigrationName(path)?.tool
  if (!isTrackedMigration(path) || (tool && !hasChecksum(path))) return
  yield {
    ...locateEdit(edit, change),
    headline: 'Your migration tool may reject this script, because its checksum changed',
    detail: 'A cluster that has run the script needs no statement for the removed option.',
    help: `Keep the edit, and ${describeChecksumUpdate(tool)}`,
  }
}

/** Other rules report what a new value of these options will do, whether or not the edited statement runs. */
const reviewedOptions: ReadonlySet<string> = new Set([
  'replication',
  'gc_grace_seconds',
  'default_time_to_live',
  'compaction',
])

const isReviewedAsApplied = (change: SchemaChange) =>
  change.action === 'changed' && change.attribute.kind === 'option' && reviewedOptions.has(change.attribute.name)

function describeSkippedChange(
  change: SchemaChange,
  hasOthers: boolean,
): (ViolationText & { readonly detail: string }) | undefined {
  const { conditional, script, objectKind } = change.operation
  if (change.action !== 'changed' || change.skippedBecause === 'applied-migration')
    return {
      headline: 'A cluster that has already run this migration will never run the edited statement',
      detail: 'Your migration tool may also reject the file, because its checksum changed.',
      help: 'Restore the file, and put the statement in a new migration',
    }

  if (!canAlter(change))
    return {
      headline: `${capitalize(describeSchemaAttribute(change, String))} will stay the same in a running cluster`,
      detail: 'No CQL statement can change it.',
      help:
        change.attribute.kind === 'column' && change.after
          ? 'Restore the old type, and add a column with a new name'
          : `Restore the old definition, and create a new ${objectKind}${objectKind === 'table' ? ' and copy the data into it' : ''}`,
    }

  const isMigration = !getEmbedding(script.file) && isNumberedScript(script.file.path)
  // A plain CREATE outside the migrations cannot be run again, so it is read as a record of the intended schema.
  if (!conditional && !isMigration) return undefined
  return {
    headline: `This edit of ${describeSchemaObject(change, String)} will have no effect on a running cluster`,
    detail: conditional
      ? '`CREATE … IF NOT EXISTS` does nothing if the object exists.'
      : 'The CREATE statement has already been run.',
    help: `Add ${formatAlter(change, hasOthers)} ${isMigration ? 'to a new migration, and restore this file' : 'to the scripts that you run'}`,
  }
}

function formatAlter(change: Extract<SchemaChange, { action: 'changed' }>, hasOthers: boolean): string {
  const { attribute, after, name, operation } = change
  const start = `ALTER ${operation.objectKind === 'view' ? 'MATERIALIZED VIEW' : operation.objectKind.toUpperCase()} ${name}`
  const first =
    change.obstacle?.kind === 'dependent' ? `a statement that drops ${change.obstacle.object} and then ` : ''
  if (hasOthers) return `${first}${code(start)} statements`
  if (attribute.kind === 'option') return code(`${start} WITH ${attribute.name} = …`)
  return first + code(after ? `${start} ADD ${attribute.name} ${after.display}` : `${start} DROP ${attribute.name}`)
}
