import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { joinSentences } from '../../format/message-template.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { defineRule } from '../rule.ts'
import { adviseOnClusteringOrder } from '../shared/clustering-order.ts'
import { offerReplacement } from '../shared/line-edits.ts'
import { isAboutPrimaryKey, listTableErrors } from '../shared/table-errors.ts'

export default defineRule({
  id: 'cql/invalid-primary-key',
  formerId: 'repair/removed-table-option',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  affects: 'nothing',
  fixGround: 'repair',
  title: 'primary key that Cassandra rejects',
  description: joinSentences(
    'Reports a table without a primary key, or with one that names an unknown column.',
    'It also reports a clustering order or a static column that does not fit the key.',
  ),
  rationale: 'Cassandra rejects the statement, so the table is not created.',
  remedy:
    'Correct the key. `CLUSTERING ORDER BY` lists the clustering columns, in their order and without the partition key.',
  errorMessages: [
    'No PRIMARY KEY specifed',
    "Unknown column '…' referenced in PRIMARY KEY for table '…'",
    'Only clustering key columns can be defined in CLUSTERING ORDER directive',
    'Static columns are only useful (and thus allowed) if the table has at least one clustering column',
  ],
  sources: ['Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2'],
  invalid: `
#- schema.cql
CREATE TABLE shop.orders (customer uuid, placed timestamp, PRIMARY KEY (custmer, placed));
--                                                                      ^^^^^^^ 💡 error[cql/invalid-primary-key]: unknown column
`,
  valid: { replace: 'custmer', with: 'customer' },
  *check(subject) {
    for (const { error, table, violation } of listTableErrors(subject)) {
      if (!isAboutPrimaryKey(error)) continue
      const { kind, option, span } = error
      const column =
        kind === 'unknown-key-column'
          ? findClosestName(
              option,
              table.columns.map(({ name }) => name.text),
            )
          : undefined
      yield {
        ...violation,
        cause: kind === 'unknown-key-column' ? `${span.file.path} ${table.span.start}` : undefined,
        fixes: () =>
          kind === 'clustering-order'
            ? adviseOnClusteringOrder(table).fixes
            : offerReplacement(span, column && formatCqlIdentifier(column)),
      }
    }
  },
})
