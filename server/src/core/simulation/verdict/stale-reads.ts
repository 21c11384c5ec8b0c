/**
 * Whether the reads of a workload see the latest write. With `strong`, that covers every expected write of the
 * keyspace, and otherwise only the workload's own. Requests count where their clients are, not where they fail over to.
 */

import {
  type ConsistencyLevel,
  computeBlockFor,
  type DatacenterConsistencyLevel,
  isLocalLevel,
  isStronglyConsistent,
} from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, getTotalRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { type Client, isStated } from '../../model/client/client.ts'
import { listLocalDatacenters } from '../../model/client/client-routing.ts'
import type { ClientStatement } from '../../model/client/client-statements.ts'
import { listClientStatements } from '../../model/client/client-statements.ts'
import { toWorkloadConfig } from '../../model/client/client-workloads.ts'
import { listLevelWorkloads } from '../../model/client/described-clients.ts'
import {
  createDefaultWorkload,
  getRingReplication,
  getWorkloads,
  isConsistencyLevelRejected,
  type Workload,
  type WorkloadOperation,
  type WorkloadUse,
} from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { lacksDatacenter } from '../../model/cluster/exact-counts.ts'
import { toRequestOperation } from '../../model/keyspace/query-operation.ts'
import { isGuessed } from '../../source/basis.ts'
import { knownValue } from '../../source/fact.ts'
import { listKeyspaceRequests, resolveClientDatacenters, useKindByOperation } from '../requests/workload-requests.ts'
import { findJoiningNodes } from '../scenario/joining-nodes.ts'

/** The reads or the writes of a workload from one datacenter. */
export interface Access extends DatacenterConsistencyLevel {
  readonly workload: Workload
  readonly use: WorkloadUse
}

export interface ReadWritePair {
  readonly read: Access
  readonly write: Access
}

export interface StaleRead extends ReadWritePair {
  /** `joining` means that the levels overlap, but not in the replicas that have the writes from before a join. */
  readonly cause: 'same-datacenter' | 'other-datacenter' | 'joining'
}

/** Lists the reads that may miss a write at levels that the files state, those within a datacenter first. */
export function listStaleReads(workload: Workload): readonly StaleRead[] {
  // A client that is only likely in this cluster counts if there is one place for it, and no promise rests on it.
  const takesGuesses =
    !workload.config?.strong && !!getRingReplication(workload.keyspace) && hasOneDatacenter(workload.keyspace)
  const counts = takesGuesses ? hasOwnLevel : isCertain

  const stale = listReadWritePairs(workload)
    .filter(({ read, write }) => counts(read) && counts(write))
    .flatMap(pair => findStaleRead(pair) ?? [])
  const order = ['same-datacenter', 'other-datacenter', 'joining']
  return stale.sort((a, b) => order.indexOf(a.cause) - order.indexOf(b.cause))
}

/** A local level then works in only one place, so nothing is left to assume. */
export function hasOneDatacenter(keyspace: Keyspace): boolean {
  const replication = getRingReplication(keyspace)!
  if (replication.kind === 'simple') return keyspace.cluster!.datacenters.length <= 1
  return [...replication.rfByDatacenter.values()].filter(({ total }) => total > 0).length === 1
}

interface StatementAccess extends Access {
  readonly client: Client
  /** The statement sets the level, and not its session. */
  readonly isOwn: boolean
}

export interface StaleStatement extends StaleRead {
  readonly table: string
  readonly read: StatementAccess
}

/** Lists the reads that may miss a write to their table in one datacenter, where a statement sets one of the levels. */
export function listStaleStatements(keyspace: Keyspace): readonly StaleStatement[] {
  const cluster = keyspace.cluster!
  const statements = cluster.clients
    .flatMap(client => (client.isSetupJob ? [] : listClientStatements(cluster, client)))
    .filter(statement => statement.keyspace === keyspace.name && statement.code.form !== 'truncate')
  return [...groupBy(statements, ({ table }) => table)].flatMap(([table, ofTable]) => {
    if (table === undefined) return []
    const writes = listStatementAccesses(keyspace, ofTable, 'write')
    return listStatementAccesses(keyspace, ofTable, 'read').flatMap(read => {
      const write = writes.find(
        other => (read.isOwn || other.isOwn) && findStaleCause(keyspace, read, other) === 'same-datacenter',
      )
      return write ? { table, read, write, cause: 'same-datacenter' as const } : []
    })
  })
}

/** Lists one access for each stated level and datacenter. A client of unknown place may be beside any replica. */
function listStatementAccesses(
  keyspace: Keyspace,
  statements: readonly ClientStatement[],
  kind: WorkloadOperation,
): readonly StatementAccess[] {
  const sources = statements.flatMap(({ client, profiles, queryClass }) =>
    useKindByOperation[toRequestOperation(queryClass)] === kind ? profiles.map(profile => ({ client, profile })) : [],
  )
  const accesses = sources.flatMap(({ client, profile }) => {
    const { consistency, origin } = profile
    if (!isStated(consistency) || isConsistencyLevelRejected(kind, consistency.value)) return []
    const uses = [{ level: consistency.value, kinds: [kind], span: consistency.span }]
    const clients = listLocalDatacenters(keyspace.cluster!, client, profile)
    const workload = { ...createDefaultWorkload(keyspace), uses, clients }
    return listAccesses(workload, kind).map(access => ({ ...access, client, isOwn: origin !== undefined }))
  })
  const alike = groupBy(accesses, ({ level, datacenter, isOwn }) => `${level} ${isOwn} ${datacenter}`)
  return [...alike.values()].map(([first]) => first!)
}

/** The level of a statement holds only for its table, so `listStaleStatements` compares it. */
const hasOwnLevel = ({ workload: { levelsAssumed, config } }: Access): boolean =>
  !levelsAssumed && config?.levelsFrom?.profile.requests !== 'statements'

const isCertain = (access: Access): boolean =>
  hasOwnLevel(access) && !isGuessed(access.workload.config?.levelsFrom?.client)

function findStaleRead({ read, write }: ReadWritePair): StaleRead | undefined {
  const cause = findStaleCause(read.workload.keyspace, read, write)
  return cause && { read, write, cause }
}

/** Returns undefined if the read is certain to see the write. */
export function findStaleCause(
  keyspace: Keyspace,
  read: DatacenterConsistencyLevel,
  write: DatacenterConsistencyLevel,
): StaleRead['cause'] | undefined {
  const replication = getRingReplication(keyspace)!
  if (!isStronglyConsistent(replication, read, write))
    return read.datacenter === write.datacenter ? 'same-datacenter' : 'other-datacenter'
  const joining = findJoiningNodes(keyspace.cluster!).datacenters
  return isStronglyConsistent(replication, read, write, joining) ? undefined : 'joining'
}

/** Counts R, W and RF for a read and a write from one datacenter. With `isLocal`, they are that datacenter's. */
export function countOverlap(
  replication: RingReplication,
  { level: read, datacenter }: DatacenterConsistencyLevel,
  write: ConsistencyLevel,
): { readonly readCount: number; readonly writeCount: number; readonly rf: number; readonly isLocal: boolean } {
  const isLocal =
    replication.kind !== 'simple' && [read, write].every(level => isLocalLevel(level) || level === 'EACH_QUORUM')
  const count = (level: ConsistencyLevel): number =>
    level === 'ANY'
      ? 0
      : computeBlockFor(isLocal && level === 'EACH_QUORUM' ? 'LOCAL_QUORUM' : level, replication, datacenter)
  const rf = isLocal ? getDatacenterRf(replication, datacenter) : getTotalRf(replication)
  return { readCount: count(read), writeCount: count(write), rf, isLocal }
}

export function listReadWritePairs(workload: Workload): readonly ReadWritePair[] {
  const strong = workload.config?.strong
  const writers = strong ? unique([workload, ...listExpectedWorkloads(workload.keyspace)]) : [workload]
  const writes = writers.flatMap(writer => listAccesses(writer, 'write'))
  return listAccesses(workload, 'read').flatMap(read =>
    writes.filter(write => strong !== 'local' || write.datacenter === read.datacenter).map(write => ({ read, write })),
  )
}

const listExpectedWorkloads = (keyspace: Keyspace): readonly Workload[] =>
  unique([...getWorkloads(keyspace), ...listKeyspaceRequests(keyspace).map(({ workload }) => workload)])

const findUse = ({ uses }: Workload, kind: WorkloadOperation): WorkloadUse | undefined =>
  uses.find(({ kinds }) => kinds.includes(kind))

function listAccesses(workload: Workload, kind: WorkloadOperation): readonly Access[] {
  const use = findUse(workload, kind)
  const replication = getRingReplication(workload.keyspace)
  if (!use || !replication) return []
  const { level } = use
  return listDatacenters(workload, replication, level).map(datacenter => ({ workload, use, level, datacenter }))
}

/** The overlap depends only on the replication, so a datacenter without known nodes counts too. */
function listDatacenters(workload: Workload, replication: RingReplication, level: ConsistencyLevel): readonly string[] {
  const cluster = workload.keyspace.cluster!
  const { clients } = resolveClientDatacenters(cluster, replication, workload)
  if (workload.clients.length > 0) return clients
  const named = replication.kind === 'simple' ? [] : [...replication.rfByDatacenter.keys()]
  const possible = named.filter(name => getDatacenterRf(replication, name) > 0 && !lacksDatacenter(cluster, name))
  const all = unique([...clients, ...possible])
  return all.length > 0 || isLocalLevel(level) ? all : ['']
}

/** Checks whether every `strong` of the keyspace holds if a use gets another level. */
export function keepsStrongReads(keyspace: Keyspace, use: WorkloadUse, level: ConsistencyLevel): boolean {
  const change = (access: Access): Access => (access.use === use ? { ...access, level } : access)
  return getWorkloads(keyspace)
    .filter(({ config }) => config?.strong)
    .flatMap(listReadWritePairs)
    .every(({ read, write }) => !findStaleRead({ read: change(read), write: change(write) }))
}

/** What is unknown about a `strong`. */
export type StrongReadGap =
  | { readonly kind: 'replication' | 'read-level' | 'write-level' | 'commit-level' | 'datacenter' }
  | { readonly kind: 'client'; readonly client: Client; readonly level: ConsistencyLevel }

/** Returns undefined if the workload has no `strong`, or if that is certain to hold or to be violated. */
export function findStrongReadGap(workload: Workload): StrongReadGap | undefined {
  const { keyspace, config } = workload
  if (!config?.strong || listStaleReads(workload).length > 0) return undefined
  if (!getRingReplication(keyspace)) return { kind: 'replication' }

  // To show that reads see every write, the level and the place of the reads must be known, and then the levels of the
  // writes. The first one that is missing is the gap.
  const workloads = listExpectedWorkloads(keyspace)
  if (workload.levelsAssumed || !workloads.some(other => other.config?.strong && findUse(other, 'read')))
    return { kind: 'read-level' }
  if (!findUse(workload, 'read')) return undefined
  const reads = listAccesses(workload, 'read')
  if (reads.length === 0) return { kind: 'datacenter' }

  const pairs = listReadWritePairs(workload)
  const isCovered = ({ datacenter }: Access): boolean =>
    config.strong === true || reads.some(read => read.datacenter === datacenter)
  // A lightweight transaction commits at the level of its client's writes.
  if (workloads.some(other => !findUse(other, 'write') && listAccesses(other, 'serial').some(isCovered)))
    return { kind: 'commit-level' }
  if (pairs.length === 0 || pairs.some(({ write }) => write.workload.levelsAssumed)) return { kind: 'write-level' }

  // No stale read is certain here, so one that is found rests on a level that a client may or may not use.
  const stale = pairs.find(findStaleRead)
  if (!stale) return findUnplacedWriter(keyspace, pairs)
  const statement = isCertain(stale.write) ? stale.read : stale.write
  return { kind: 'client', client: statement.workload.config!.levelsFrom!.client, level: statement.level }
}

/** Finds a client without a known keyspace or datacenter that states a level which a read may miss. */
function findUnplacedWriter({ cluster, name }: Keyspace, pairs: readonly ReadWritePair[]): StrongReadGap | undefined {
  for (const client of cluster!.clients) {
    if (client.isSetupJob || (knownValue(client.keyspace) ?? name) !== name) continue
    for (const profile of client.profiles) {
      const { consistency, requests } = profile
      if (!isStated(consistency) || requests === 'reads' || toWorkloadConfig(cluster!, { client, profile })) continue
      const level = consistency.value
      const isDescribed = listLevelWorkloads(cluster!, name).some(
        ({ read, write }) => read === level || write === level,
      )
      if (!isDescribed && pairs.some(({ read, write }) => findStaleRead({ read, write: { ...write, level } })))
        return { kind: 'client', client, level }
    }
  }
  return undefined
}
