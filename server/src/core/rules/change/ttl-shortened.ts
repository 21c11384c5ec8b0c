import type { ClusterEdit } from '../../changes/comparison.ts'
import { describeSchemaObject } from '../../changes/schema/list-schema-changes.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinSentences } from '../../format/message-template.ts'
import { defineEditRule, type Violation } from '../rule.ts'
import { listOptionChanges, locateSchemaChange } from './schema-change-locations.ts'

export default defineEditRule({
  id: 'change/ttl-shortened',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'new or shorter default TTL',
  description: 'Reports an existing table that gets a default_time_to_live, or a shorter one.',
  rationale: joinSentences(
    'Every value that is written without its own TTL will be deleted after that time, and no error shows it.',
    'Existing values keep their TTL, so an old row loses only the columns that are updated.',
    'Raising the default later does not extend the values that were written in between.',
  ),
  remedy: joinSentences(
    'Check the value, which is in seconds.',
    'To confirm it, add the comment `-- foretell: ignore change/ttl-shortened REASON` on the line above it.',
  ),
  sources: [
    'Cassandra: CreateTableStatement, AlterTableStatement, CreateIndexStatement, CreateViewStatement, CQL3Type',
  ],
  invalid: `
#- 001_init.cql
CREATE TABLE shop.orders (id uuid PRIMARY KEY, total decimal);
#- edit
#- 002_ttl.cql
ALTER TABLE shop.orders WITH default_time_to_live = 86400;
--                                                  ^^^^^ warning[change/ttl-shortened]: after 1 day
`,
  valid: `
#- 001_init.cql
CREATE TABLE shop.carts (id uuid PRIMARY KEY) WITH default_time_to_live = 3600;
#- edit
#- 002_ttl.cql
ALTER TABLE shop.carts WITH default_time_to_live = 86400;
`,
  check: checkEdit,
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  for (const change of listOptionChanges(edit, 'default_time_to_live')) {
    const [oldSeconds, newSeconds] = [Number(change.before?.normalized ?? 0), Number(change.after?.normalized)]
    if (!(newSeconds > 0 && (oldSeconds === 0 || newSeconds < oldSeconds))) continue
    const oldPeriod = oldSeconds === 0 ? 'never' : formatDuration(oldSeconds * 1000)
    yield {
      ...locateSchemaChange(edit, change),
      headline: `New writes to ${describeSchemaObject(change, String)} will expire after ${formatDuration(newSeconds * 1000)}${change.before ? ` instead of ${oldPeriod}` : ''}`,
      detail: 'This applies to every value that is written without its own TTL. Existing values keep theirs.',
      help: 'Make sure that no client needs the data for longer',
    }
  }
}
