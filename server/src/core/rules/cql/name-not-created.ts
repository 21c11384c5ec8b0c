/** Reports a name in a migration that no earlier script creates. */

import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { listSchemaErrors } from '../../model/keyspace/replay-history.ts'
import { defineRule } from '../rule.ts'
import { isAboutUnknownName, toSchemaViolation } from './schema-error-messages.ts'

export default defineRule({
  id: 'cql/name-not-created',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'name in a migration that no script creates',
  description: joinParagraphs(
    'Reports a table, column, type, field or index that a migration needs, and that no earlier script creates.',
    'The rule applies only to a complete history, and not to one that builds on a schema from elsewhere.',
  ),
  rationale: joinSentences(
    'Cassandra rejects the statement, unless someone has created the object by other means.',
    'Even then, the migration fails on a new cluster.',
  ),
  remedy: joinSentences(
    'Correct the name.',
    'If the object was created by hand, add its statement to a script, with IF NOT EXISTS where CQL allows it.',
  ),
  errorMessages: ['Unknown type …', 'Column … was not found in table …'],
  sources: ['Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2'],
  invalid: `
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY, total int);
#- migrations/V2__note.cql
ALTER TABLE oders ADD note text;
--          ^^^^^ 💡 warning[cql/name-not-created]: no earlier script creates table oders
`,
  valid: `
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY, total int);
#- migrations/V2__note.cql
ALTER TABLE orders ADD note text;
`,
  check({ parsed, tables }) {
    const errors = parsed.kind === 'cql' && !parsed.isSchemaDump ? listSchemaErrors(parsed, tables) : []
    return errors.filter(isAboutUnknownName).map(error => toSchemaViolation(error, 'Cassandra'))
  },
})
