import { lazy } from '../../cache/memoize.ts'
import type { ModelRevision } from '../../changes/model-revision.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { createIndexUserSearch } from '../../model/client/working-reads.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { getLineNumber } from '../shared/line-edits.ts'
import { locateSchemaChange } from './schema-change-locations.ts'

export default defineRule({
  id: 'change/index-stops-query',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'new index that stops a query until it is built',
  description: joinSentences(
    'Reports a new or replaced index on a column that a query of the base revision restricts.',
    'A query that the primary key serves, or that the index cannot serve, is not affected.',
  ),
  rationale: joinSentences(
    'Cassandra uses an index as soon as it exists, and fails the query until every replica has built it.',
    'That also stops a query with ALLOW FILTERING, and one that has another index on the column.',
    'The build reads the whole table.',
  ),
  remedy: joinSentences(
    'Create the index while the query may fail, or first deploy code that does not restrict the column.',
    '`nodetool compactionstats` shows the build.',
  ),
  errorMessages: ['INDEX_NOT_AVAILABLE'],
  sources: ['Measured with Cassandra 5.0.9'],
  invalid: `
#- migrations/V1__orders.cql
CREATE TABLE orders (customer int, id int, note text, status text, PRIMARY KEY (customer, id));
#- queries.cql
SELECT id FROM orders WHERE customer = 7 AND note = 'gift' ALLOW FILTERING;
#- edit
#- migrations/V2__index.cql
CREATE INDEX by_note ON orders (note);
--           ^^^^^^^ warning[change/index-stops-query]: queries.cql:1
`,
  valid: { replace: 'CREATE INDEX by_note ON orders (note);', with: 'CREATE INDEX by_status ON orders (status);' },
  check: () => [],
  *checkRevisions({ before, after, clusters, outsideClusters }) {
    const getSearch = lazy(() => createIndexUserSearch(before))
    const reported = new Set<Span>()
    for (const edit of [...clusters, outsideClusters])
      for (const change of edit.schemaChanges) {
        const { action, operation, skippedBecause } = change
        if (action !== 'created' || operation.objectKind !== 'index' || skippedBecause || operation.role !== 'forward')
          continue
        const queries = reported.has(operation.span)
          ? []
          : getSearch()(operation).map(span => findInRevision(span, after))
        reported.add(operation.span)
        if (queries.length === 0) continue
        const places = queries.map(span => `${span.file.path}:${getLineNumber(span)}`)
        yield {
          ...locateSchemaChange(edit, change),
          headline: `The ${places.length > 1 ? 'queries' : 'query'} at ${formatList(places, 3)} will fail until this index is built`,
          detail: 'Cassandra uses the index at once, and each node builds it from the whole table.',
          help: 'Create the index while such failures are acceptable, or first deploy code that does not restrict the column',
          related: queries
            .filter(({ file }) => file === after.parsed.get(file.path)?.file)
            .map(span => ({ span, message: 'the query' })),
        }
      }
  },
})

/** The edit may move the query, or remove it while the old code still runs. */
function findInRevision(span: Span, { parsed }: ModelRevision): Span {
  const file = parsed.get(span.file.path)?.file
  const text = getSpanText(span)
  const start = file?.text.startsWith(text, span.start) ? span.start : (file?.text.indexOf(text) ?? -1)
  return start < 0 ? span : createSpan(file!, start, start + text.length)
}
