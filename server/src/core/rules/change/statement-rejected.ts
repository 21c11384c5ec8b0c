import type { ClusterEdit } from '../../changes/comparison.ts'
import type { SchemaRejection } from '../../changes/schema/find-rejection.ts'
import { describeSchemaObject } from '../../changes/schema/list-schema-changes.ts'
import type { SchemaChange } from '../../changes/schema/schema-change.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineEditRule, type Violation } from '../rule.ts'
import { locateSchemaChange } from './schema-change-locations.ts'

export default defineEditRule({
  id: 'change/statement-rejected',
  scope: 'change',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  traits: ['rejected-at-once'],
  title: 'new CQL statement that the existing schema rejects',
  description: joinParagraphs(
    'Reports a new statement that conflicts with the schema of the base revision:',
    bulletList(
      'It adds a column or field that exists.',
      'It is in a numbered migration, and creates an object again without IF NOT EXISTS.',
      'It alters or indexes a table, or drops, renames or indexes a column, that your files do not create.',
    ),
    joinSentences(
      'The last case is a warning, because some other tool may have created the table or column.',
      'So is a conflict with a script in another folder.',
    ),
  ),
  rationale: 'A migration tool stops at the rejected statement, and later migrations do not run until you repair it.',
  remedy: 'Correct the name, or remove the statement. To change the type of a column, add a column with a new name.',
  errorMessages: ['Column with name … already exists', 'Column … was not found in table …'],
  sources: [
    'Cassandra: CreateTableStatement, AlterTableStatement, CreateIndexStatement, CreateViewStatement, CQL3Type',
  ],
  invalid: `
#- 001_init.cql
CREATE TABLE shop.orders (id uuid PRIMARY KEY, total int);
#- edit
#- 002_total.cql
ALTER TABLE shop.orders ADD total bigint;
--                          ^^^^^ error[change/statement-rejected]: already has
`,
  moreInvalid: [
    `
#- 001_init.cql
CREATE TABLE shop.orders (id uuid PRIMARY KEY, total int);
#- edit
#- 002_note.cql
ALTER TABLE shop.oders ADD note text;
--               ^^^^^ warning[change/statement-rejected]: no table oders
`,
  ],
  valid: { replace: 'ADD total', with: 'ADD total_cents' },
  check: checkEdit,
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  for (const change of edit.schemaChanges) {
    if (change.action !== 'rejected' || change.reason === 'reported' || change.isWithinScript) continue
    const [reason, help] = describeRejection(change, change.reason)
    yield {
      ...locateSchemaChange(edit, change),
      effect: change.isCertain ? 'refuses' : 'breaks-later',
      headline: `Cassandra ${change.isCertain ? 'will' : 'may'} reject this statement because ${reason}`,
      help,
    }
  }
}

function describeRejection(
  change: Extract<SchemaChange, { action: 'rejected' }>,
  reason: Exclude<SchemaRejection['reason'], 'reported'>,
): readonly [string, string] {
  const { subject, operation } = change
  const object = describeSchemaObject(change, String)
  const part = operation.objectKind === 'type' ? 'field' : 'column'
  switch (reason) {
    case 'existing-object':
      return [`${object} already exists`, 'Choose another name, or use ALTER to change what exists']
    case 'existing-column':
      return [`${object} already has a ${part} ${subject}`, `Remove the statement, or add a ${part} with a new name`]
    case 'missing-table':
      return [`your files create no table ${subject}`, 'Correct the name, or make sure that the table exists']
    case 'missing-column':
      return [`your files create no ${part} ${subject} there`, `Correct the name, or make sure that the ${part} exists`]
  }
}
