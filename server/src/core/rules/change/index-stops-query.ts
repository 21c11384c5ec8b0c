import { lazy } from '../../cache/memoize.ts'
import { type ClusterEdit, listEdits, type ModelComparison } from '../../changes/comparison.ts'
import type { ModelRevision } from '../../changes/model-revision.ts'
import { isInNewMigration, isOnNewTable } from '../../changes/schema/release-order.ts'
import { isSameObject } from '../../changes/schema/running-schema.ts'
import type { SchemaChange } from '../../changes/schema/schema-change.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { listTableUses } from '../../model/client/table-uses.ts'
import { createIndexUserSearch } from '../../model/client/working-reads.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { listPlaces, locateSchemaChange } from './schema-change-locations.ts'

export default defineRule({
  id: 'change/index-stops-query',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'new index that stops a query until it is built',
  description: joinSentences(
    'Reports a new or replaced index on a column that a query of the base revision restricts.',
    'If a new migration indexes an existing table, it also reports the queries that your change adds.',
    'A query that the primary key serves, or that the index cannot serve, is not affected.',
  ),
  rationale: joinSentences(
    'Cassandra uses an index as soon as it exists, and fails the query until every replica has built it.',
    'That also stops a query with ALLOW FILTERING, and one that has another index on the column.',
    'The build reads the whole table.',
  ),
  remedy: joinSentences(
    'Create the index while the query may fail, or first deploy code that does not restrict the column.',
    'Deploy a new query only after the build.',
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
  *checkRevisions(comparison) {
    const { before, after } = comparison
    const getOldSearch = lazy(() => createIndexUserSearch(before))
    const getNewSearch = lazy(() => createIndexUserSearch(after))

    for (const { edit, change } of listNewIndexes(comparison)) {
      const { operation } = change
      const running = getOldSearch()(operation).map(span => findInRevision(span, after))
      const isBuilt = isInNewMigration(operation, comparison) && !isOnNewTable(change, edit)
      const added = isBuilt ? getNewSearch()(operation).filter(span => isNewQuery(span, comparison)) : []
      const queries = [...running, ...added]
      if (queries.length === 0) continue

      const places = listPlaces(queries)
      yield {
        ...locateSchemaChange(edit, change),
        headline: `The ${places.length > 1 ? 'queries' : 'query'} at ${formatList(places, 3)} will fail until this index is built`,
        detail: 'Cassandra uses the index at once, and each node builds it from the whole table.',
        help:
          running.length > 0
            ? 'Create the index while such failures are acceptable, or first deploy code that does not restrict the column'
            : 'Run this migration on its own, and deploy the new code only after every node has built the index',
        related: queries
          .filter(({ file }) => file === after.parsed.get(file.path)?.file)
          .map(span => ({ span, message: 'the query' })),
      }
    }
  },
})

interface NewIndex {
  readonly edit: ClusterEdit
  readonly change: SchemaChange
}

/** Lists each statement once, however many clusters run it. */
function listNewIndexes(comparison: ModelComparison): readonly NewIndex[] {
  const indexes = listEdits(comparison).flatMap(edit => {
    const changes = edit.schemaChanges.filter(
      ({ operation: { verb, objectKind, role }, skippedBecause }) =>
        verb === 'create' && objectKind === 'index' && role === 'forward' && !skippedBecause,
    )

    // If a script with the whole schema repeats the index, the migration is what builds it on a running cluster.
    const findMigration = ({ operation }: SchemaChange): SchemaChange | undefined =>
      changes.find(other => isSameObject(other.operation, operation) && isInNewMigration(other.operation, comparison))
    return changes
      .filter(({ action }) => action === 'created')
      .map(change => ({
        edit,
        change: isInNewMigration(change.operation, comparison) ? change : (findMigration(change) ?? change),
      }))
  })
  return [...groupBy(indexes, ({ change }) => change.operation.span).values()].map(([first]) => first!)
}

/** A query of the base that needs the index fails already, so the edit makes it no worse. Only code is released. */
function isNewQuery(span: Span, { before, after }: ModelComparison): boolean {
  const text = getSpanText(span)
  const isInApplication = listTableUses(after).some(use => use.span === span)
  return isInApplication && !listTableUses(before).some(use => getSpanText(use.span) === text)
}

/** The edit may move the query, or remove it while the old code still runs. */
function findInRevision(span: Span, { parsed }: ModelRevision): Span {
  const file = parsed.get(span.file.path)?.file
  const text = getSpanText(span)
  const start = file?.text.startsWith(text, span.start) ? span.start : (file?.text.indexOf(text) ?? -1)
  return start < 0 ? span : createSpan(file!, start, start + text.length)
}
