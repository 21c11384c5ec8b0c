/** Tells the usual design from others. It has RF 3 in each datacenter, three racks, and a local consistency level. */

import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { hasDatacenter } from '../model/cluster/added-nodes.ts'
import { recommendedRf } from '../rules/shared/factor-plan.ts'
import { type Goal, isAboutLevels } from './goals.ts'
import { findSpareDatacenter } from './layout-candidates.ts'
import { findFactors, listLevelChanges, type RemedyChange } from './remedy-change.ts'

/** The usual design survives any one node, rack, link or datacenter. An assertion or a zone can ask for more. */
export const justifiesUnusual = ({ isAssertion, kinds }: Goal): boolean => isAssertion || kinds.includes('zone')

/** A goal that is only about levels, such as fresh reads everywhere, has no usual design. */
export function isUnusual(goal: Goal, change: RemedyChange): boolean {
  if (isAboutLevels(goal)) return false
  const { keyspace, requests } = goal
  const { replication, read, write, addNodes = [] } = change
  const cluster = keyspace.cluster!
  const factors = findFactors(keyspace)

  const usualRf = Math.max(recommendedRf, ...(factors?.values() ?? []))
  if (Object.values(replication ?? {}).some(rf => rf > usualRf)) return true

  // Across two datacenters, a level such as QUORUM fails when one of them, or the link between them, is lost.
  const sites = replication ? Object.keys(replication).length : (factors?.size ?? cluster.datacenters.length)
  const isGlobal = [read, write].some(level => level && !isLocalLevel(level))
  if (sites <= 2 && isGlobal && cluster.datacenters.length > 1) return true

  // EACH_QUORUM is chosen for local reads, so QUORUM is no step toward the usual level.
  if (sites > 2 && isGlobal && listLevelChanges(keyspace, change).some(({ level }) => level === 'EACH_QUORUM'))
    return true

  // Nobody buys machines for a third datacenter, unless it has replicas or clients already. Nor for a second, if
  // one stands ready.
  const isUsed = (name: string): boolean =>
    !factors || factors.has(name) || requests.some(({ client }) => client === name)
  return addNodes.some(
    ({ datacenter }) =>
      !isUsed(datacenter) &&
      (sites > 2 || (!hasDatacenter(cluster, datacenter) && findSpareDatacenter(keyspace) !== undefined)),
  )
}

/** Checks whether the next finding would ask for the rest of the usual design. Such a change is a last resort. */
export function stopsHalfway(goal: Goal, { replication, addNodes = [], read, write }: RemedyChange): boolean {
  if (isAboutLevels(goal) || justifiesUnusual(goal)) return false
  const before = findFactors(goal.keyspace)
  const after = replication ? new Map(Object.entries(replication)) : before
  if (addNodes.some(({ datacenter }) => (after?.get(datacenter) ?? recommendedRf) < recommendedRf)) return true

  // After SimpleStrategy, QUORUM across two datacenters needs both of them.
  const keepsQuorum = !read && !write && goal.requests.some(({ level }) => level === 'QUORUM')
  return !before && after?.size === 2 && keepsQuorum
}
