/** What a request needs besides its replicas and the routes to them: its role, and the partners of its views. */

import type { RequestOperation } from '../../analysis/requests/consistency-level.ts'
import { computeBlockFor } from '../../analysis/requests/consistency-level.ts'
import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { findLoginWorkload } from '../../model/keyspace/logins.ts'
import type { KeyspaceViews } from '../../model/keyspace/views.ts'
import { findKeyspaceViews } from '../../model/keyspace/views.ts'
import type { LoginScenario } from '../scenario/login-scenario.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { buildScenario } from '../scenario/scenario.ts'
import { listRoleLevels } from './role-levels.ts'
import type { ClientRequest } from './workload-requests.ts'

/** The read of `system_auth` behind each request. */
export interface RoleRead extends Pick<LoginScenario, 'level' | 'replication' | 'isAssumed' | 'cacheMillis'> {
  readonly kind: 'role'
  readonly operation: 'read'
  readonly isSuperuser: boolean
}

export interface ViewUpdates extends KeyspaceViews {
  readonly kind: 'views'
  /** The request is a read, which writes only to replicas that differ. */
  readonly isReadRepair: boolean
}

export type Dependency = RoleRead | ViewUpdates

/**
 * Which dependencies count. `stated` leaves out a role whose replication is unknown, for advice and comparisons, which
 * guarantee nothing about it. A rule selects the one cause that it reports.
 */
export type DependencyScope = 'all' | 'stated' | 'views' | 'none'

const viewOperations: ReadonlySet<RequestOperation> = new Set(['write', 'batch', 'lwt'])

export function listDependencies(
  basis: Pick<Scenario, 'cluster'> & Partial<Pick<Scenario, 'logins'>>,
  request: ClientRequest,
  scope: DependencyScope = 'all',
): readonly Dependency[] {
  if (scope === 'none' || !request.workload) return []
  const views = findViewUpdates(request, request.workload.keyspace)
  const logins = scope !== 'views' && ('logins' in basis ? basis.logins : findLogins(basis.cluster))
  const roles =
    logins && (scope === 'all' || !logins.isAssumed)
      ? listRoleLevels(request, logins.level).map(level => getRoleRead(logins, level))
      : []
  return views ? [...roles, views] : roles
}

/** Many requests share one object, and with it all that is memoized on it. */
const getRoleRead = memoizeByKey(
  (logins: Omit<LoginScenario, 'assuming'>, level: RoleRead['level']): RoleRead => ({
    ...logins,
    kind: 'role',
    operation: 'read',
    level,
    isSuperuser: level !== logins.level,
  }),
)

/** A read that compares several replicas repairs those that differ, and waits for that write. */
function findViewUpdates(
  { operation, level, replication, client }: ClientRequest,
  keyspace: Keyspace,
): ViewUpdates | undefined {
  const views = findKeyspaceViews(keyspace)
  if (!views) return undefined
  const isReadRepair =
    (operation === 'read' || operation === 'scan') &&
    views.hasReadRepair &&
    computeBlockFor(level, replication, client) > 1
  return isReadRepair || viewOperations.has(operation) ? { kind: 'views', ...views, isReadRepair } : undefined
}

/** Checks whether requests need a role, and the replication of `system_auth` is unknown. */
export const hasUnknownRoles = (cluster: Cluster | undefined): boolean =>
  cluster !== undefined && findLogins(cluster)?.isAssumed === true

/** Saved output can settle a replication that the files leave undecided. */
const findLogins = memoize((cluster: Cluster): Omit<LoginScenario, 'assuming'> | undefined => {
  const logins = findLoginWorkload(cluster)
  const replication = logins?.keyspace && getRingReplication(logins.keyspace)
  if (!replication) return logins && buildScenario(cluster).logins
  return { level: logins.level, cacheMillis: logins.cacheMillis, replication, isAssumed: false }
})
