/** The changes that let roles be read: more replicas of `system_auth` first, and then a lower level for it. */

import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { isVersionCertainlySince } from '../catalog/cassandra-version.ts'
import { getRingReplication } from '../model/client/workload.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { isClusterComplete } from '../model/cluster/knowledge.ts'
import { findLoginWorkload } from '../model/keyspace/logins.ts'
import { canChangeReplicas, commonRfs } from './layout-candidates.ts'
import { type Factors, findFactors, isSetByOperator, type RemedyChange } from './remedy-change.ts'

export const authReadSetting = 'auth_read_consistency_level'

/** Returns `system_auth` if requests depend on it, and its replication is known. */
export function findRoleKeyspace(cluster: Cluster): Keyspace | undefined {
  const keyspace = findLoginWorkload(cluster)?.keyspace
  return keyspace && getRingReplication(keyspace) && keyspace
}

/** `cluster` already has the rest of the change, in which the keyspace of the goal gets `replication`. */
export function listRoleCandidates(cluster: Cluster, replication: Factors = {}): readonly RemedyChange[] {
  const keyspace = findRoleKeyspace(cluster)
  if (!keyspace) return []
  const { level, isLevelAssumed } = findLoginWorkload(cluster)!
  const hasSetting = !isLevelAssumed && isVersionCertainlySince(cluster.version, '4.1')
  const levels = (hasSetting ? (['LOCAL_QUORUM', 'LOCAL_ONE'] as const) : [])
    .filter(to => !isLocalLevel(level) || (to === 'LOCAL_ONE' && level !== to))
    .map(authRead => ({ authRead }))
  const replications = listReplications(keyspace, replication).map(authReplication => ({ authReplication }))
  return [...replications, ...levels.flatMap(level => [level, ...replications.map(other => ({ ...other, ...level }))])]
}

/** The RF of the other keyspace comes first, because one plan can then change both. */
function listReplications(keyspace: Keyspace, other: Factors): readonly Factors[] {
  const cluster = keyspace.cluster!
  if (isSetByOperator(keyspace) || !canChangeReplicas({ keyspace }) || !isClusterComplete(cluster)) return []
  const current = findFactors(keyspace)
  const raise = (getRf: (datacenter: string) => number): Factors =>
    Object.fromEntries(
      cluster.datacenters.map(({ name, nodes }) => {
        const rf = commonRfs.findLast(rf => rf <= Math.min(getRf(name), nodes.length)) ?? 0
        return [name, Math.max(rf, current?.get(name) ?? 0)]
      }),
    )
  const all = [...(current ? [raise(name => other[name] ?? 0)] : []), ...commonRfs.map(rf => raise(() => rf))]
  // From 4.1, Cassandra rejects a replication of system_auth that omits a datacenter.
  const valid = all.filter(
    factors =>
      Object.values(factors).every(rf => rf > 0) &&
      Object.entries(factors).some(([name, rf]) => rf !== current?.get(name)) &&
      (current || new Set(Object.values(factors)).size === 1),
  )
  return [...new Map(valid.map(factors => [JSON.stringify(factors), factors])).values()]
}
