import { type ClusterEdit, listEdits, type ModelComparison } from '../../changes/comparison.ts'
import { describeSchemaObject } from '../../changes/schema/list-schema-changes.ts'
import { getReleaseOrder } from '../../changes/schema/release-order.ts'
import { isSameObject } from '../../changes/schema/running-schema.ts'
import type { SchemaChange } from '../../changes/schema/schema-change.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { listTableUses } from '../../model/client/table-uses.ts'
import { isNumberedScript } from '../../model/keyspace/schema-scripts.ts'
import { listScriptedOperations } from '../../model/keyspace/scripted-operations.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'
import { listPlaces, locateSchemaChange } from './schema-change-locations.ts'

export default defineRule({
  id: 'change/breaks-running-release',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'migration that removes what the running release uses',
  description: joinParagraphs(
    joinSentences(
      'Reports a new migration that drops or renames something that a query or a mapped entity of the base revision needs.',
      'The base stands for the release that is running. If an older one runs, compare with its tag.',
    ),
    'The rule ignores tests, and entities that no other code stores. A query that your change keeps gets `client/query-rejected` instead.',
  ),
  rationale: joinSentences(
    'A migration usually runs before the last old instance of the application stops.',
    'The queries of that instance fail at once, even if they are prepared.',
    'You also cannot roll the application back afterward.',
  ),
  remedy: joinParagraphs(
    numberedList(
      'Release the code that no longer uses the table, column or index.',
      'Wait until no old instance runs.',
      'Drop it in a later release.',
    ),
    joinSentences(
      'No order makes a rename work for both releases.',
      'If you stop the application for its migrations, turn this rule off.',
    ),
  ),
  sources: [
    'Cassandra: CreateTableStatement, AlterTableStatement, CreateIndexStatement, CreateViewStatement, CQL3Type',
    'Measured with Cassandra 5.0.9',
  ],
  invalid: `
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY, total decimal, coupon text);
#- app/orders.py
from cassandra.query import SimpleStatement
find = SimpleStatement("SELECT total, coupon FROM orders WHERE id = %s")
#- edit
#- app/orders.py
from cassandra.query import SimpleStatement
find = SimpleStatement("SELECT total FROM orders WHERE id = %s")
#- migrations/V2__coupon.cql
-- foretell: ignore change/data-dropped all coupons have expired
ALTER TABLE orders DROP coupon;
--                      ^^^^^^ warning[change/breaks-running-release]: app/orders.py:2
`,
  valid: { replace: 'SELECT total, coupon FROM', with: 'SELECT total FROM' },
  check: () => [],
  *checkRevisions(comparison) {
    const removals = listRemovals(comparison)
    const indexUses = new Set(removals.filter(isIndex).flatMap(({ uses }) => uses))
    const otherUses = new Set(removals.filter(removal => !isIndex(removal)).flatMap(({ uses }) => uses))

    // An index must be dropped before its column, so those two statements get one finding.
    for (const removal of removals) {
      const { uses } = removal
      if (isIndex(removal) && uses.every(use => otherUses.has(use))) continue
      yield describeRemoval(removal, !isIndex(removal) && uses.some(use => indexUses.has(use)), comparison)
    }
  },
})

/** One statement. It has several changes if it drops several columns, or runs on several clusters. */
interface Removal {
  readonly changes: readonly SchemaChange[]
  readonly uses: readonly Span[]
}

const isIndex = ({ changes }: Removal): boolean => changes[0]!.operation.objectKind === 'index'

function listRemovals(comparison: ModelComparison): readonly Removal[] {
  const conflicts = getReleaseOrder(comparison)
    .breaking.filter(({ change }) => isMigration(change))
    .map(({ change, uses }) => ({ change, uses: uses.filter(use => !isStillRejected(use, change, comparison)) }))
    .filter(({ uses }) => uses.length > 0)

  return [...groupBy(conflicts, ({ change }) => change.operation.span).values()].map(group => ({
    changes: group.map(({ change }) => change),
    uses: group.flatMap(({ uses }) => uses),
  }))
}

/** A script without a number is usually for a new cluster, unless it only alters what exists. */
function isMigration({ operation: { script }, skippedBecause }: SchemaChange): boolean {
  if (skippedBecause) return false
  return isNumberedScript(script.file.path) || listScriptedOperations(script).every(({ verb }) => verb === 'alter')
}

/** If the edit leaves such a query in its file, the error there comes first. */
function isStillRejected({ file }: Span, change: SchemaChange, { after }: ModelComparison): boolean {
  const { objectKind, name } = change.operation
  const rejected = listTableUses(after).filter(({ span, isRejected }) => isRejected && span.file.path === file.path)
  if (objectKind !== 'table' && objectKind !== 'view') return rejected.length > 0
  return rejected.some(
    ({ table, columns }) => table === name.value && (!('column' in change) || columns.has(change.column)),
  )
}

function describeRemoval({ changes, uses }: Removal, hasIndex: boolean, comparison: ModelComparison): Violation {
  const change = changes[0]!
  const edit = listEdits(comparison).find(({ schemaChanges }) => schemaChanges.includes(change))!

  const columns = unique(changes.flatMap(other => ('column' in other ? other.column : [])))
  const noun = `${change.operation.objectKind === 'type' ? 'field' : 'column'}${columns.length > 1 ? 's' : ''}`
  const object = columns.length > 0 ? `${noun} ${formatList(columns, 3)}` : describeSchemaObject(change, String)
  return {
    ...locateSchemaChange(edit, change),
    headline: `This will break the running release, which uses ${object} at ${formatList(listPlaces(uses), 2)}`,
    detail: joinSentences(
      'The base revision stands for the running release, and the line numbers are those of the base.',
      'Its requests will fail until its last instance stops, and again after a rollback.',
    ),
    help: chooseHelp(change, edit, hasIndex),
  }
}

/** A tool may migrate while the application starts, so only a later release is certain to follow the code. */
function chooseHelp({ action, operation }: SchemaChange, { schemaChanges }: ClusterEdit, hasIndex: boolean): string {
  const { objectKind } = operation
  if (action === 'column-renamed')
    return 'Keep the old name, or stop the application during the migration, because no order works for both releases'

  const isCreatedAgain = schemaChanges.some(
    other => other.action === 'created' && isSameObject(other.operation, operation),
  )
  if (action === 'dropped' && isCreatedAgain)
    return `Give the new ${objectKind} another name, and drop the old one in a later release`

  const statements = hasIndex ? 'this statement and the DROP INDEX' : 'this statement'
  return `Move ${statements} to a later release, which you deploy once no running instance uses what it drops`
}
