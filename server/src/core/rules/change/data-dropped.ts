import type { ClusterEdit } from '../../changes/comparison.ts'
import { describeSchemaObject } from '../../changes/schema/list-schema-changes.ts'
import type { SchemaChange } from '../../changes/schema/schema-change.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinParagraphs, msg, numberedList } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineEditRule, type Violation } from '../rule.ts'
import { locateSchemaChange } from './schema-change-locations.ts'

export default defineEditRule({
  id: 'change/data-dropped',
  scope: 'change',
  effects: ['loses-data', 'breaks-later'],
  certainty: 'proven',
  title: 'new DROP or TRUNCATE statement that deletes data',
  description: joinParagraphs(
    'Reports a new statement that truncates a table, or drops a keyspace, table, materialized view or column. The ' +
      'rule ignores rollback scripts, and objects that are new in your change.',
    'The finding is normally an error. It is a warning for a DELETE in a migration, or if the statement drops a ' +
      'view, the file is a cleanup script, or the cluster is one development node.',
  ),
  rationale:
    'DROP and TRUNCATE delete the data on all replicas in all datacenters, and no statement undoes them. With ' +
    '`auto_snapshot: true`, each node keeps a snapshot of a dropped or truncated table. A dropped column gets no ' +
    'snapshot.',
  remedy: joinParagraphs(
    numberedList(
      'Make sure that no client uses the data.',
      'Take a backup.',
      'To confirm the statement, add the comment `-- foretell: ignore change/data-dropped REASON` on the line above ' +
        'it.',
    ),
  ),
  sources: ['cassandra.yaml: auto_snapshot', 'Cassandra: DropKeyspaceStatement'],
  invalid: `
#- cluster: 1x3
#- 001_init.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, total decimal);
#- edit
#- 002_drop_orders.cql
DROP TABLE shop.orders;
--              ^^^^^^ error[change/data-dropped]: all its data
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- edit
#- 002_drop_by_day.cql
DROP MATERIALIZED VIEW shop.by_day;
--                          ^^^^^^ warning[change/data-dropped]: Queries
`,
  ],
  valid: `
#- cluster: 1x3
#- 001_init.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- 002_carts.cql
DROP TABLE IF EXISTS shop.carts;
CREATE TABLE shop.carts (id uuid PRIMARY KEY, total decimal);
`,
  check: checkEdit,
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  for (const changes of groupBy(edit.schemaChanges, ({ operation }) => operation).values()) {
    const change = changes.find(({ action }) => action !== 'rejected') ?? changes[0]!
    const columns = changes.flatMap(other => (other.action === 'column-dropped' ? other.column : []))
    const loss = change.isNewObject ? undefined : describeLoss(change, columns)
    if (loss === undefined) continue
    const { objectKind, role } = change.operation
    const isMinor =
      objectKind === 'view' ||
      change.action === 'rows-deleted' ||
      role === 'cleanup' ||
      (edit.after && isDevelopmentCluster(edit.after))
    yield {
      ...locateSchemaChange(edit, change),
      effect: isMinor ? 'breaks-later' : 'loses-data',
      headline: role === 'cleanup' ? `If someone runs this script, it will ${loss}` : `This statement will ${loss}`,
      ...(objectKind === 'view'
        ? { detail: 'Queries that read the view will fail.', help: 'Make sure that no client uses the view' }
        : {
            detail: describeBackup(edit, change),
            help: 'Make sure that no client needs the data, and take a backup first',
          }),
    }
  }
}

function describeLoss(change: SchemaChange, columns: readonly string[]): string | undefined {
  const { objectKind } = change.operation
  if (objectKind === 'type' || objectKind === 'index') return undefined
  const object = describeSchemaObject(change, String)
  switch (change.action) {
    case 'dropped':
      return objectKind === 'view' ? `delete ${object}` : `delete ${object} and all its data on every node`
    case 'truncated':
      return `delete all rows of ${object} on every node`
    case 'rows-deleted':
      return `delete the matching data from ${object}`
    case 'column-dropped':
      return columns.length > 1
        ? `delete columns ${formatList(columns, 5)} of ${object} and their values in every row`
        : `delete column ${change.column} of ${object} and its values in every row`
    default:
      return undefined
  }
}

function describeBackup({ after: cluster }: ClusterEdit, { action }: SchemaChange): string {
  if (action === 'rows-deleted') return 'Cassandra takes no snapshot.'
  if (action === 'column-dropped')
    return 'Cassandra takes no snapshot, and adding the column again does not restore the values.'
  const settings = (cluster?.nodes ?? []).map(
    node => [node, knownValue(getBooleanSetting(node, 'auto_snapshot'))] as const,
  )
  const without = settings.flatMap(([node, isEnabled]) => (isEnabled === false ? [node] : []))
  if (without.length > 0) return msg`[Node|Nodes] ${without} will keep no snapshot, because auto_snapshot is false.`
  return cluster && settings.every(([, isEnabled]) => isEnabled)
    ? 'Only the snapshot that each node takes (auto_snapshot) will remain.'
    : 'The nodes keep a snapshot only if auto_snapshot is true.'
}
