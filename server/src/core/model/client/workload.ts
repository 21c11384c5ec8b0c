/**
 * The workloads of a keyspace: the datacenters and consistency levels at which clients read and write it.
 *
 * Workloads come from foretell.yaml and from the configuration of clients. The default is LOCAL_QUORUM in every
 * datacenter that has replicas and nodes.
 */

import { type ConsistencyLevel, isConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { getReplicationKey, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Span } from '../../source/span.ts'
import { getEffectiveReplicationFactors } from '../../validation/cql/replication-map.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { isStated } from './client.ts'
import { type EffectiveWorkloadConfig, listWorkloadConfigs, showsKeyspace } from './client-workloads.ts'

export type WorkloadOperation = 'read' | 'write' | 'serial'

/** A consistency level and the kinds of requests that use it. Reads and writes at the same level are one use. */
export interface WorkloadUse {
  readonly level: ConsistencyLevel
  readonly kinds: readonly WorkloadOperation[]
  /** The span of the level in foretell.yaml or in a client's file. Undefined if the level is assumed. */
  readonly span: Span | undefined
}

export interface Workload {
  readonly keyspace: Keyspace
  /** Undefined if neither foretell.yaml nor a client describes a workload for the keyspace. */
  readonly config: EffectiveWorkloadConfig | undefined
  readonly uses: readonly WorkloadUse[]
  /** The consistency levels are Foretell's assumption or a client's default, or the client's keyspace is assumed. */
  readonly levelsAssumed: boolean
  /** The datacenters of the clients. Empty if a configured workload does not list them. */
  readonly clients: readonly string[]
  readonly failover: readonly string[]
}

/**
 * Returns the keyspace's workloads in the order of foretell.yaml. There is no default workload for a system keyspace,
 * or for a strategy whose replica placement is unknown.
 */
export const getWorkloads: (keyspace: Keyspace) => readonly Workload[] = memoize(keyspace => {
  const { cluster } = keyspace
  const configured = (cluster ? listWorkloadConfigs(cluster) : []).filter(
    workload => workload.keyspace === keyspace.name,
  )
  if (configured.length > 0) return configured.map(workload => createWorkload(keyspace, workload))
  return cluster && !keyspace.isSystem && getRingReplication(keyspace) ? [createDefaultWorkload(keyspace)] : []
})

/** Returns the workload that is assumed where nothing replaces it. It has no clients if the replication is unknown. */
export function createDefaultWorkload(keyspace: Keyspace): Workload {
  const replication = getRingReplication(keyspace)
  const clients = keyspace.cluster && replication ? listReplicaDatacenters(keyspace.cluster, replication) : []
  const use: WorkloadUse = { level: 'LOCAL_QUORUM', kinds: ['read', 'write'], span: undefined }
  return { keyspace, config: undefined, uses: [use], levelsAssumed: true, clients, failover: [] }
}

/**
 * Lists the datacenters that have replicas. For SimpleStrategy, which can place them anywhere, lists all datacenters.
 */
export function listReplicaDatacenters(cluster: Cluster, replication: RingReplication): readonly string[] {
  return cluster.datacenters
    .map(({ name }) => name as string)
    .filter(name => replication.kind === 'simple' || (replication.rfByDatacenter.get(name)?.total ?? 0) > 0)
}

/** Lists the consistency levels that foretell.yaml and clients configure for the keyspace. */
export function listConfiguredLevels(keyspace: Keyspace): readonly ConsistencyLevel[] {
  return getWorkloads(keyspace).flatMap(({ config, uses }) => (config ? uses.map(({ level }) => level) : []))
}

function createWorkload(keyspace: Keyspace, config: EffectiveWorkloadConfig): Workload {
  const byLevel = new Map<ConsistencyLevel, { readonly kinds: WorkloadOperation[]; readonly span: Span | undefined }>()
  for (const kind of ['read', 'write', 'serial'] as const) {
    const level = config[kind]
    if (level === undefined || !isConsistencyLevel(level) || isConsistencyLevelRejected(kind, level)) continue
    const existing = byLevel.get(level)
    if (existing) existing.kinds.push(kind)
    else byLevel.set(level, { kinds: [kind], span: config.spans.get(kind) })
  }
  const configuredLevel = config.read ?? config.write ?? config.serial
  const source = config.levelsFrom
  if (configuredLevel === undefined) byLevel.set('LOCAL_QUORUM', { kinds: ['read', 'write'], span: undefined })
  return {
    keyspace,
    config,
    uses: [...byLevel].map(([level, use]) => ({ level, ...use })),
    levelsAssumed: source
      ? !isStated(source.profile.consistency) || !showsKeyspace(keyspace.cluster!, source.client)
      : configuredLevel === undefined,
    clients: unique(config.clients),
    failover: config.failover,
  }
}

/**
 * Checks whether the server rejects a consistency level for reads, plain writes or conditional updates, even with every
 * node up.
 */
export function isConsistencyLevelRejected(kind: WorkloadOperation, level: string): boolean {
  if (kind === 'read') return level === 'ANY'
  const isSerial = level === 'SERIAL' || level === 'LOCAL_SERIAL'
  return kind === 'write' ? isSerial : !isSerial
}

/**
 * Returns the keyspace's replication with the replication factors of its own cluster. Returns undefined if they are
 * unknown or differ between the candidate versions.
 */
export const getRingReplication: (keyspace: Keyspace) => RingReplication | undefined = memoize(keyspace => {
  const { replication, version } = keyspace
  if (replication.kind === 'simple') {
    if (replication.rf.kind !== 'known') return undefined
    const { total, transient } = replication.rf.value
    return { kind: 'simple', rf: { total, transient } }
  }
  if (replication.kind !== 'network-topology') return undefined
  if (replication.otherDatacenters.kind !== 'absent' && !keyspace.cluster) return undefined
  const names = keyspace.cluster?.datacenters.map(({ name }) => name as string) ?? []
  const perSeries = version.candidates.map((series): RingReplication | undefined => {
    const factors = getEffectiveReplicationFactors(replication, names, series)
    return (
      factors && {
        kind: 'networkTopology',
        rfByDatacenter: new Map([...factors].map(([name, { total, transient }]) => [name, { total, transient }])),
      }
    )
  })
  const [first] = perSeries
  if (!first || perSeries.some(candidate => !candidate || getReplicationKey(candidate) !== getReplicationKey(first)))
    return undefined
  return first
})
