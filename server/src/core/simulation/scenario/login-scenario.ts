/** The logins of a scenario, with Cassandra's defaults for what the files do not state. */

import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { authKeyspaceName, type LoginWorkload } from '../../model/keyspace/logins.ts'
import { formatReplication } from './replication-option.ts'

export interface LoginScenario extends Pick<LoginWorkload, 'cacheMillis'> {
  readonly level: ConsistencyLevel
  readonly replication: RingReplication
  /** No file states the replication, so it is Cassandra's default. */
  readonly isAssumed: boolean
  readonly assuming: readonly string[]
}

export const createSimpleStrategy = (rf: number): RingReplication => ({
  kind: 'simple',
  rf: { total: rf, transient: 0 },
})

export const describeDefaultAuthReplication = (replication: RingReplication): string =>
  'Foretell cannot find the replication of system_auth in your files, ' +
  `so it assumes the default (${formatReplication(replication)}).`

export function buildLoginScenario(
  original: Cluster,
  logins: LoginWorkload,
  keyspaces: readonly Keyspace[],
  isReplaced: boolean,
): LoginScenario {
  const keyspace = logins.keyspace || isReplaced ? keyspaces.find(({ name }) => name === authKeyspaceName) : undefined
  const replication = (keyspace && getRingReplication(keyspace)) ?? createSimpleStrategy(logins.defaultRf)
  const { level, isLevelAssumed, cacheMillis } = logins
  const assuming = [
    ...(keyspace ? [] : [describeDefaultAuthReplication(replication)]),
    ...(isLevelAssumed
      ? [`Logins read system_auth at ${level}, the default of Cassandra ${original.version.series}.`]
      : []),
  ]
  return { level, replication, isAssumed: !keyspace, cacheMillis, assuming }
}
