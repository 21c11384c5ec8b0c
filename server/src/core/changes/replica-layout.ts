/** The input of the data-safety check: a cluster's nodes, the replication of its keyspaces, and their clients. */

import type { ConsistencyLevel } from '../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../analysis/ring/cluster-topology.ts'
import { memoize } from '../cache/memoize.ts'
import { isSince } from '../catalog/cassandra-version.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { prepareClients } from '../model/client/prepare-clients.ts'
import { getRingReplication, getWorkloads, listReplicaDatacenters } from '../model/client/workload.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { hasAllRacks, isClusterComplete } from '../model/cluster/knowledge.ts'
import { areLoginsOff, authKeyspaceName, findLoginWorkload } from '../model/keyspace/logins.ts'
import { selectKeyspaceRequests } from '../simulation/requests/select-requests.ts'
import { omitAssumedInJoining } from '../simulation/requests/workload-requests.ts'
import { findJoiningNodes } from '../simulation/scenario/joining-nodes.ts'

/** The reads or writes that the clients of one datacenter make at one consistency level. */
export interface ClientAccess {
  readonly level: ConsistencyLevel
  readonly datacenter: string
  /** `assumed` is a driver's default, or LOCAL_QUORUM where nothing shows a consistency level. */
  readonly origin: 'declared' | 'assumed' | 'login'
}

export interface KeyspaceLayout {
  readonly replication: RingReplication
  /** The files do not set the replication of this system keyspace, so it is Cassandra's default. */
  readonly isAssumed: boolean
  readonly reads: readonly ClientAccess[]
  readonly writes: readonly ClientAccess[]
}

export interface ReplicaLayout {
  readonly datacenterByNode: ReadonlyMap<string, string>
  /** Whether every node is known. If so, a datacenter has at most as many replicas as nodes. */
  readonly isComplete: boolean
  /** Whether SimpleStrategy and NetworkTopologyStrategy choose the same nodes. */
  readonly isPlacementSameInBothStrategies: boolean
  /** Datacenters that foretell.yaml declares as not rebuilt yet. */
  readonly joiningDatacenters: ReadonlySet<string>
  /** User keyspaces with known replication, and `system_auth` if logins are on, or defined and not known to be off. */
  readonly keyspaces: ReadonlyMap<string, KeyspaceLayout>
}

export const getReplicaLayout: (cluster: Cluster) => ReplicaLayout = memoize(cluster => ({
  datacenterByNode: new Map(
    cluster.datacenters.flatMap(({ name, nodes }) => nodes.map(node => [node.name, name] as const)),
  ),
  ...describeRing(cluster),
  keyspaces: indexLayouts(cluster, cluster.keyspaces, !areLoginsOff(cluster)),
}))

/** Returns the layout with one keyspace and without the nodes, which costs far less in a large cluster. */
export function getKeyspaceLayout(cluster: Cluster, name: string): Omit<ReplicaLayout, 'datacenterByNode'> {
  const selected = cluster.keyspaces.filter(keyspace => keyspace.name === name)
  return { ...describeRing(cluster), keyspaces: indexLayouts(cluster, selected, name === authKeyspaceName) }
}

function describeRing(cluster: Cluster): Omit<ReplicaLayout, 'datacenterByNode' | 'keyspaces'> {
  const { datacenters } = cluster
  return {
    isComplete: isClusterComplete(cluster),
    isPlacementSameInBothStrategies:
      datacenters.length === 1 &&
      datacenters.every(
        ({ cluster, name, racks, nodes }) => hasAllRacks(cluster, name) && [1, nodes.length].includes(racks.length),
      ),
    joiningDatacenters: findJoiningNodes(cluster).datacenters,
  }
}

function indexLayouts(cluster: Cluster, selected: readonly Keyspace[], withRoles: boolean): ReplicaLayout['keyspaces'] {
  const keyspaces = new Map<string, KeyspaceLayout>()
  for (const keyspace of selected) {
    const replication = keyspace.isSystem ? undefined : getRingReplication(keyspace)
    if (!replication) continue
    const list = (kind: 'read' | 'write') => listAccesses(keyspace, kind)
    keyspaces.set(keyspace.name, { replication, isAssumed: false, reads: list('read'), writes: list('write') })
  }

  const auth = withRoles && getAuthLayout(cluster)
  return auth ? keyspaces.set(authKeyspaceName, auth) : keyspaces
}

/**
 * Returns the keyspace with its clients as `resilience` shows them, each tried wherever it may be. A client that leaves
 * its datacenter or keyspace open would otherwise go unprotected.
 */
export const withTriedClients = (keyspace: Keyspace): Keyspace =>
  (keyspace.cluster && indexTriedKeyspaces(keyspace.cluster).get(keyspace.name)) ?? keyspace

const indexTriedKeyspaces = memoize(
  (cluster: Cluster) => new Map(prepareClients(cluster, 'answer').keyspaces.map(keyspace => [keyspace.name, keyspace])),
)

/** Tried clients only add accesses. The assumed LOCAL_QUORUM, which an answer may leave out, still counts. */
function listAccesses(keyspace: Keyspace, operation: 'read' | 'write'): readonly ClientAccess[] {
  const accesses = unique([keyspace, withTriedClients(keyspace)])
    .filter(variant => getWorkloads(variant).length > 0)
    .flatMap(variant =>
      omitAssumedInJoining(variant.cluster!, selectKeyspaceRequests(variant, { operations: [operation] })),
    )
    .map(
      ({ level, client, source, workload }): ClientAccess => ({
        level,
        datacenter: client,
        origin: source === 'default' || workload.levelsAssumed ? 'assumed' : 'declared',
      }),
    )
  return [...groupBy(accesses, access => JSON.stringify(access)).values()].map(([first]) => first!)
}

/** Roles are written at LOCAL_ONE before 4.1, and since then at `auth_write_consistency_level` (EACH_QUORUM). */
function getAuthLayout(cluster: Cluster): KeyspaceLayout | undefined {
  const logins = findLoginWorkload(cluster)
  const keyspace = logins ? logins.keyspace : cluster.keyspaces.find(({ name }) => name === authKeyspaceName)
  const assumed: RingReplication | undefined = logins && {
    kind: 'simple',
    rf: { total: logins.defaultRf, transient: 0 },
  }
  const replication = keyspace ? getRingReplication(keyspace) : assumed
  if (!replication) return undefined
  if (!logins) return { replication, isAssumed: false, reads: [], writes: [] }
  const joining = findJoiningNodes(cluster).datacenters
  const datacenters = listReplicaDatacenters(cluster, replication).filter(name => !joining.has(name))
  const list = (level: ConsistencyLevel) =>
    datacenters.map((datacenter): ClientAccess => ({ level, datacenter, origin: 'login' }))
  return {
    replication,
    isAssumed: !keyspace,
    reads: list(logins.level),
    writes: list(isSince(cluster.version.series, '4.1') ? 'EACH_QUORUM' : 'LOCAL_ONE'),
  }
}
