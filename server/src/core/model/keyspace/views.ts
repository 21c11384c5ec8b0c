/** The materialized views that make the writes of a keyspace depend on more nodes than their own replicas. */

import type { ViewFanOut } from '../../analysis/failure/view-writes.ts'
import { memoize } from '../../cache/memoize.ts'
import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { isDeepEqual } from '../../collections/deep-equal.ts'
import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import type { Located } from '../../source/span.ts'
import { parseViewDefinition } from '../../syntax/cql/definitions.ts'
import { listKeyColumns } from '../../validation/cql/schema/schema-state.ts'
import type { Keyspace } from '../cluster/cluster.ts'
import { getKeyspaceSchema } from './keyspace-schema.ts'

export interface KeyspaceViews extends ViewFanOut {
  readonly names: readonly Located<string>[]
  /** False if the table of each view has `read_repair = 'NONE'`. */
  readonly hasReadRepair: boolean
}

/**
 * Returns undefined if no write waits for another node. That holds before Cassandra 4.0, and for a view with the
 * partition key of its table, because each replica is then its own partner.
 */
export const findKeyspaceViews: (keyspace: Keyspace) => KeyspaceViews | undefined = memoize(keyspace => {
  if (
    isCertainlyBefore(keyspace.version, '4.0') ||
    !keyspace.operations.some(({ objectKind }) => objectKind === 'view')
  )
    return undefined

  const { tables } = getKeyspaceSchema(keyspace)
  const views = [...tables.values()].flatMap(({ isView, baseTable, creation }) => {
    if (!isView) return []
    const base = tables.get(baseTable ?? '')
    const key = parseViewDefinition(creation)?.partitionKey.map(({ text }) => text)
    if (base && isDeepEqual(key, base.partitionKey)) return []
    const isKeyFixed = base && key?.every(column => listKeyColumns(base).includes(column))
    return { name: creation.name, baseTable, perInsert: base && key ? 1 : 0, perUpdate: isKeyFixed ? 1 : 2 }
  })
  if (views.length === 0) return undefined

  const byTable = [...groupBy(views, ({ baseTable }) => baseTable).values()]
  const count = (field: keyof ViewFanOut): number =>
    Math.max(...byTable.map(group => sumBy(group, view => view[field])))
  const hasReadRepair = views.some(({ baseTable }) => {
    const option = tables.get(baseTable ?? '')?.options.get('read_repair')?.value
    return option?.kind !== 'constant' || option.text.toUpperCase() !== 'NONE'
  })
  return {
    names: views.map(({ name }) => name),
    hasReadRepair,
    perInsert: count('perInsert'),
    perUpdate: count('perUpdate'),
  }
})
