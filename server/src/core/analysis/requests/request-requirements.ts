/**
 * The requirements that Cassandra checks before and during a request, as data and in Cassandra's order: live replicas
 * in one or more scopes, nodes for the batchlog, or every node.
 *
 * All differences between versions are in the table below. Measured on 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2
 * (test/conformance/cluster).
 */
import { createSeriesLookup } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { getTotalRf, hasTransientReplicas, type RingReplication } from '../ring/cluster-topology.ts'
import {
  type ConsistencyLevel,
  computeBlockFor,
  getLiveReplicaConditions,
  getSerialReadLevel,
  isSerialLevel,
  type LiveReplicaCondition,
  listAllowedLevels,
  type RequestOperation,
  type SerialLevel,
} from './consistency-level.ts'
import { describeUnsupportedLevel } from './rejection-messages.ts'

export interface ClientRequest {
  readonly operation: RequestOperation
  /** For an LWT, the serial level. */
  readonly level: ConsistencyLevel
  /** Only for an LWT. Defaults to QUORUM. */
  readonly commitLevel?: ConsistencyLevel | undefined
  /** `paxos_variant`. Defaults to v1, as in every Cassandra version. v2 exists since 4.1. */
  readonly paxos?: 'v1' | 'v2'
  /** The datacenter of the coordinator. */
  readonly datacenter: string
}

export interface ReplicaRequirement {
  readonly kind: 'replicas'
  /** The level that an error message names. */
  readonly level: ConsistencyLevel
  /** All clauses must be met. */
  readonly clauses: readonly LiveReplicaCondition[]
  /** The error for an unmet clause: Unavailable immediately, or a timeout after the request's time limit. */
  readonly errorKind: 'unavailable' | 'timeout'
  /**
   * At least one live replica must be full. Applies to reads since 4.0, and only matters with transient replication.
   */
  readonly needsFull: boolean
  /** Whether the error reports the live replicas. Since 4.0, EACH_QUORUM errors report 0 instead. */
  readonly reportsAlive: boolean
  /**
   * Set for a counter write, which first looks for any live replica. If there is none, the error reports this number,
   * the total of all clauses, as required.
   */
  readonly counterBlockFor?: number
  /** This is the commit of an LWT, which is a write. */
  readonly isCommit?: true
  /** Datacenters whose replicas do not count. Only set to ask whether the empty replicas alone can serve a read. */
  readonly ignoredDatacenters?: readonly string[]
  /** In each remote datacenter, one replica forwards the write to the others. See network/forwarded-writes.ts. */
  readonly forwarded?: true
}
export interface BatchlogRequirement {
  readonly kind: 'batchlog'
  /** The level and the counts that the error reports when the coordinator is the only live node in its datacenter. */
  readonly level: ConsistencyLevel
  readonly required: number
  readonly alive: number
}
export interface AllNodesRequirement {
  readonly kind: 'every node'
}
export type RequestRequirement = ReplicaRequirement | BatchlogRequirement | AllNodesRequirement

/** Returns whether the request is a write that replicas forward within remote datacenters. */
export function isForwardedWrite(requirements: readonly RequestRequirement[]): boolean {
  return requirements.some(requirement => requirement.kind === 'replicas' && requirement.forwarded)
}

export type RequestRequirementsResult =
  | { readonly kind: 'checks'; readonly requirements: readonly RequestRequirement[] }
  | { readonly kind: 'refused'; readonly reason: string }

interface RequestBehavior {
  /** The error for an LWT that was applied but cannot commit at its level. */
  readonly commitErrorKind: 'unavailable' | 'timeout'
  readonly eachQuorumReportsAlive: boolean
  /** Whether a coordinator that is alone in its datacenter writes the batchlog to itself for a logged batch at ANY. */
  readonly allowsLocalBatchlogAtAny: boolean
  readonly batchlogError: { readonly level: ConsistencyLevel; readonly required: number }
  readonly supportsPaxosV2: boolean
  readonly readsNeedFull: boolean
}

const behaviorSince40 = {
  eachQuorumReportsAlive: false,
  commitErrorKind: 'unavailable',
  batchlogError: { level: 'TWO', required: 2 },
  readsNeedFull: true,
} as const

/** Returns the request behavior of a version series. Each entry also applies to later series, up to the next entry. */
export const getRequestBehavior = createSeriesLookup<RequestBehavior>({
  '3.11': {
    commitErrorKind: 'timeout',
    eachQuorumReportsAlive: true,
    allowsLocalBatchlogAtAny: true,
    batchlogError: { level: 'ONE', required: 1 },
    supportsPaxosV2: false,
    readsNeedFull: false,
  },
  '4.0': { ...behaviorSince40, allowsLocalBatchlogAtAny: false, supportsPaxosV2: false },
  '4.1': { ...behaviorSince40, allowsLocalBatchlogAtAny: false, supportsPaxosV2: true },
  '6.0': { ...behaviorSince40, allowsLocalBatchlogAtAny: true, supportsPaxosV2: true },
})

/**
 * Returns a request's requirements in the order in which Cassandra checks them, or the reason why it rejects the
 * request.
 */
export function getRequestRequirements(
  request: ClientRequest,
  replication: RingReplication,
  series: VersionSeries,
): RequestRequirementsResult {
  const { operation, level } = request
  if (!listAllowedLevels(operation).includes(level))
    return { kind: 'refused', reason: describeUnsupportedLevel(operation, level) }

  const behavior = getRequestBehavior(series)!
  const context: RequirementContext = { request, replication, behavior }
  const needsFull = behavior.readsNeedFull && hasTransientReplicas(replication)

  switch (operation) {
    case 'read':
    case 'scan':
      if (!isSerialLevel(level)) return toResult(requireLevel(context, level, { needsFull }))
      return toResult(requireLevel(context, level), ...requireSerialRead(context, level, needsFull))
    case 'write':
      return toResult(requireLevel(context, level, forwarded))
    case 'counter':
      return toResult(
        requireLevel(context, level, {
          counterBlockFor: computeBlockFor(level, replication, request.datacenter),
          ...forwarded,
        }),
      )
    case 'batch': {
      const batchlog: BatchlogRequirement = {
        kind: 'batchlog',
        ...behavior.batchlogError,
        alive: level === 'ANY' ? 1 : 0,
      }
      return toResult(
        ...(level === 'ANY' && behavior.allowsLocalBatchlogAtAny ? [] : [batchlog]),
        requireLevel(context, level, forwarded),
      )
    }
    case 'truncate':
      return toResult({ kind: 'every node' })
    case 'lwt':
      return getLwtRequirements(context, level as SerialLevel, needsFull)
  }
}

const forwarded = { forwarded: true } as const

/** A request with the keyspace's replication and the version's behavior. */
interface RequirementContext {
  readonly request: ClientRequest
  readonly replication: RingReplication
  readonly behavior: RequestBehavior
}

function requireLevel(
  context: RequirementContext,
  level: ConsistencyLevel,
  overrides: Partial<ReplicaRequirement> = {},
): ReplicaRequirement {
  const { replication, behavior, request } = context
  const clauses = getLiveReplicaConditions(level, replication, request.datacenter)
  const base: ReplicaRequirement = {
    kind: 'replicas',
    level,
    clauses,
    errorKind: 'unavailable',
    needsFull: false,
    reportsAlive: level !== 'EACH_QUORUM' || replication.kind === 'simple' || behavior.eachQuorumReportsAlive,
  }
  // A keyspace without replicas requires none, but no node responds either, so the request times out.
  if (level !== 'ANY' && getTotalRf(replication) === 0 && clauses.every(({ needed }) => needed === 0))
    return { ...base, clauses: [{ datacenter: null, needed: 1 }], errorKind: 'timeout' }
  return { ...base, ...overrides }
}

function isPaxosV2({ request, behavior }: RequirementContext): boolean {
  return request.paxos === 'v2' && behavior.supportsPaxosV2
}

/** After checking the electorate, Paxos v1 performs an ordinary read. */
function requireSerialRead(
  context: RequirementContext,
  serial: SerialLevel,
  needsFull: boolean,
): readonly ReplicaRequirement[] {
  return isPaxosV2(context) ? [] : [requireLevel(context, getSerialReadLevel(serial), { needsFull })]
}

function getLwtRequirements(
  context: RequirementContext,
  serial: SerialLevel,
  needsFull: boolean,
): RequestRequirementsResult {
  const commit = context.request.commitLevel ?? 'QUORUM'
  if (isSerialLevel(commit))
    return { kind: 'refused', reason: `${commit} is not supported as a commit consistency level` }
  if (commit === 'EACH_QUORUM' && context.replication.kind === 'simple')
    return { kind: 'refused', reason: 'a commit at EACH_QUORUM needs NetworkTopologyStrategy' }
  const commitRequirements = isPaxosV2(context)
    ? requirePaxosV2Commit(context, commit, serial)
    : [requireLevel(context, commit, { errorKind: context.behavior.commitErrorKind, isCommit: true })]
  return toResult(
    requireLevel(context, serial),
    ...requireSerialRead(context, serial, needsFull),
    ...commitRequirements,
  )
}

/**
 * With Paxos v2, a commit at the electorate's quorum adds no requirement, and EACH_QUORUM counts the sum of the quorums
 * across all replicas.
 */
function requirePaxosV2Commit(
  context: RequirementContext,
  commit: ConsistencyLevel,
  serial: SerialLevel,
): readonly ReplicaRequirement[] {
  if (commit === getSerialReadLevel(serial)) return []
  if (commit !== 'EACH_QUORUM') return [requireLevel(context, commit, { errorKind: 'timeout', isCommit: true })]
  const needed = computeBlockFor(commit, context.replication, context.request.datacenter)
  return [
    requireLevel(context, commit, { errorKind: 'timeout', isCommit: true, clauses: [{ datacenter: null, needed }] }),
  ]
}

function toResult(...requirements: readonly RequestRequirement[]): RequestRequirementsResult {
  return { kind: 'checks', requirements }
}
