import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { reportQueryErrors } from '../shared/query-violations.ts'

export default defineRule({
  id: 'cql/query-needs-filtering',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  affects: 'nothing',
  title: 'query that no key or index can serve',
  description: joinSentences(
    'Reports a SELECT whose restrictions neither the primary key nor an index can serve.',
    'A query that may use a custom index, such as SASI, is not checked.',
  ),
  rationale: joinSentences(
    'Cassandra finds rows by the whole partition key, and then by the clustering columns in their order.',
    'It rejects any other search, because it would have to scan rows and discard those that do not match.',
  ),
  remedy: joinSentences(
    'Restrict the key columns that the finding names, or query a table whose key fits the search.',
    'ALLOW FILTERING permits the scan, which reads the whole table unless the query names a partition or uses an index.',
  ),
  errorMessages: [
    'Cannot execute this query as it might involve data filtering and thus may have unpredictable performance',
    'PRIMARY KEY column … cannot be restricted as preceding column … is not restricted',
  ],
  sources: ['Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2'],
  invalid: `
#- schema.cql
CREATE TABLE shop.prices (sku text, region text, day date, price decimal, PRIMARY KEY ((sku, region), day));
#- queries.cql
SELECT price FROM shop.prices WHERE sku = ?;
--                                  ^^^^^^^ error[cql/query-needs-filtering]: it is part of the partition key (sku, region)
`,
  valid: { replace: 'sku = ?', with: "sku = ? AND region = ? AND day > '2026-01-01'" },
  check: subject => reportQueryErrors(subject, 'filtering'),
})
