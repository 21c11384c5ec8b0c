/**
 * Tells from the `Owns` column whether a joining node replaces a dead one. `nodetool status` hides that dead node, so
 * its share is missing from the column.
 */

import { sumBy, unique } from '../../collections/lists.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { KeyspaceRecord } from '../../syntax/saved-output/saved-output.ts'
import { lacksOwners } from '../../syntax/saved-output/status.ts'
import type { NodeView } from './observed.ts'

export type JoinKind = 'join' | 'replacement' | 'unknown'

export function judgeJoin(views: readonly NodeView[], keyspaces: readonly KeyspaceRecord[]): JoinKind {
  const kinds = views.map(view => judgeView(view, keyspaces))
  return (['replacement', 'join'] as const).find(kind => kinds.includes(kind)) ?? 'unknown'
}

function judgeView({ record, output }: NodeView, keyspaces: readonly KeyspaceRecord[]): JoinKind {
  if (record.mode !== 'joining' || output.isIncomplete || !['status', 'ring'].includes(output.kind)) return 'unknown'
  const owners = output.nodes.filter(({ mode }) => mode !== 'joining')
  const isOnlyJoiner = owners.length === output.nodes.length - 1
  if (lacksOwners(owners)) return isOnlyJoiner ? 'replacement' : 'unknown'

  // A dead node that was alone in its rack owned a whole replica, so only the RF shows that it is missing.
  const local = owners.filter(({ datacenter }) => datacenter?.value === record.datacenter?.value)
  const rf = findSharedFactor(keyspaces, output.keyspaceArgument, record.datacenter?.value)
  if (!rf || !output.isOwnershipEffective || !local.every(({ ownership }) => ownership)) return 'unknown'
  const owned = Math.round(sumBy(local, ({ ownership }) => ownership!.value))
  if (owned === rf) return 'join'
  return isOnlyJoiner && owned === rf - 1 && local.length >= rf ? 'replacement' : 'unknown'
}

/** Without a keyspace on its command line, nodetool shows the ownership that all user keyspaces share. */
function findSharedFactor(
  keyspaces: readonly KeyspaceRecord[],
  named: string | undefined,
  datacenter: string | undefined,
): number | undefined {
  const shown = keyspaces.filter(({ name }) =>
    named === undefined ? !isInternalKeyspace(name.value) : name.value === named,
  )
  const [factor, other] = unique(
    shown.map(({ options }) => options.find(({ key }) => key.value === datacenter)?.value.value),
  )
  return other === undefined && factor !== undefined ? Number(factor) : undefined
}
