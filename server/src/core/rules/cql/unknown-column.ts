import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { reportQueryErrors } from '../shared/query-violations.ts'

export default defineRule({
  id: 'cql/unknown-column',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  affects: 'nothing',
  fixGround: 'repair',
  title: 'query with an unknown column or field',
  description: joinSentences(
    'Reports a query that names a column that its table lacks, or a field that its type lacks.',
    'In a migration, the rule uses the table as it is at that point.',
  ),
  rationale: joinSentences(
    'Cassandra rejects the query.',
    'It reads a name without double quotes in lowercase, so `userName` does not find the column `"userName"`.',
  ),
  remedy: joinSentences('Correct the name.', 'If the column is new, add it with ALTER TABLE before the query runs.'),
  errorMessages: [
    'Undefined column name …',
    'Unknown field … in value of user defined type …',
    'JSON values map contains unrecognized column: …',
  ],
  sources: ['Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2'],
  invalid: `
#- schema.cql
CREATE TABLE shop.prices (sku text, region text, day date, price decimal, PRIMARY KEY ((sku, region), day));
#- queries.cql
SELECT prize FROM shop.prices WHERE sku = ? AND region = ?;
--     ^^^^^ 💡 error[cql/unknown-column]: has no column prize
`,
  valid: { replace: 'SELECT prize', with: 'SELECT price' },
  check: subject => reportQueryErrors(subject, 'name'),
})
