import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { reportQueryErrors } from '../shared/query-violations.ts'

export default defineRule({
  id: 'cql/query-rejected',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  affects: 'nothing',
  fixGround: 'repair',
  title: 'query that Cassandra rejects',
  description: joinSentences(
    'Reports a SELECT, INSERT, UPDATE, DELETE or BATCH that Cassandra rejects for its table.',
    'The rule checks keys, values, ORDER BY, GROUP BY, DISTINCT, static columns, counters, conditions, batches and TTLs.',
  ),
  rationale: joinSentences(
    'The query fails every time that it runs.',
    'In a migration, the earlier statements stay applied.',
  ),
  remedy: joinSentences(
    'Change the query as the finding describes.',
    'If the table in the workspace is out of date, update its schema.',
  ),
  errorMessages: [
    'Some partition key parts are missing: …',
    'Some clustering keys are missing: …',
    'Unmatched column names/values',
    'Non PRIMARY KEY columns found in where clause: …',
    'PRIMARY KEY part … found in SET part',
    'ORDER BY is only supported when the partition key is restricted by an EQ or an IN',
    'Cannot include a counter statement in a logged batch',
    'Batch with conditions cannot span multiple tables',
  ],
  sources: ['Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2'],
  invalid: `
#- schema.cql
CREATE TABLE shop.prices (sku text, region text, day date, price decimal, PRIMARY KEY ((sku, region), day));
#- queries.cql
UPDATE shop.prices SET price = 9.5 WHERE sku = ? AND day = ?;
--                                 ^^^^^ error[cql/query-rejected]: it is part of the partition key (sku, region)
`,
  moreInvalid: [
    `
#- schema.cql
CREATE TABLE shop.prices (sku text PRIMARY KEY, price decimal);
#- queries.cql
SELECT price FROM shop.prices WHERE sku = 5;
--                                        ^ 💡 error[cql/query-rejected]
`,
  ],
  valid: { replace: 'AND day', with: 'AND region = ? AND day' },
  fixed: { replace: 'sku = 5', with: "sku = '5'" },
  check: subject => reportQueryErrors(subject, 'other'),
})
