/**
 * What a server tests before and while it serves a request, in its order, as data: live replicas in one or more scopes,
 * the batchlog, every node. Release lines differ in the table below only. Measured on 3.11.19, 4.0.19, 4.1.10, 5.0.9
 * and 6.0-alpha2 (test/conformance/cluster).
 */
import { createSeriesLookup } from '../../catalog/release.ts'
import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import { getTotalRf, type RingReplication } from '../ring/cluster-shape.ts'
import {
  type ConsistencyLevel,
  computeBlockFor,
  getLevelClauses,
  getSerialReadLevel,
  isSerialLevel,
  listAllowedLevels,
  type Operation,
  type ReplicaClause,
  type SerialLevel,
} from './consistency-level.ts'
import { describeUnsupportedLevel } from './refusal-words.ts'

export interface ClientRequest {
  readonly operation: Operation
  /** Of an LWT: the serial level. */
  readonly level: ConsistencyLevel
  /** Of an LWT only; QUORUM when left out. */
  readonly commitLevel?: ConsistencyLevel
  /** `paxos_variant`; v2 exists from 4.1. v1, the default everywhere, when left out. */
  readonly paxos?: 'v1' | 'v2'
  /** Datacenter of the coordinator. */
  readonly datacenter: string
}

export interface ReplicaRequirement {
  readonly kind: 'replicas'
  /** The level that an error names. */
  readonly level: ConsistencyLevel
  /** All must hold. */
  readonly clauses: readonly ReplicaClause[]
  /** What a client gets when a clause is short: at once, or after the request's timeout. */
  readonly errorKind: 'unavailable' | 'timeout'
  /** At least one live replica must be a full one (reads since 4.0; matters with transient replicas only). */
  readonly needsFull: boolean
  /** Errors of EACH_QUORUM give 0 as the number alive since 4.0. */
  readonly reportsAlive: boolean
  /** A counter's write looks for any live replica first, and then names the sum of what is needed. */
  readonly counterBlockFor?: number
  /** The commit of a conditional update: a write. */
  readonly isCommit?: true
  /** Datacenters that are joining: a read does not count their copies, for they hold nothing yet. */
  readonly emptyDatacenters?: readonly string[]
  /** In each other datacenter one replica passes it on to the rest: see network/passed-on-writes.ts. */
  readonly forwarded?: true
}
export interface BatchlogRequirement {
  readonly kind: 'batchlog'
  /** As an error names it, when the coordinator is alone. */
  readonly level: ConsistencyLevel
  readonly required: number
  readonly alive: number
}
export interface AllNodesRequirement {
  readonly kind: 'every node'
}
export type Requirement = ReplicaRequirement | BatchlogRequirement | AllNodesRequirement

/** Whether it is a write that replicas pass on to others. */
export function isForwardedWrite(requirements: readonly Requirement[]): boolean {
  return requirements.some(requirement => requirement.kind === 'replicas' && requirement.forwarded)
}

export type RequirementsResult =
  | { readonly kind: 'checks'; readonly requirements: readonly Requirement[] }
  | { readonly kind: 'refused'; readonly reason: string }

interface RequestBehavior {
  /** An LWT that applied and cannot commit at its level. */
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

/** What a line does, newer ones do too, until the table says otherwise. */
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

/** The checks of a request, in the order in which the server makes them; or why it refuses the request as such. */
export function getRequirements(
  request: ClientRequest,
  replication: RingReplication,
  series: VersionSeries,
): RequirementsResult {
  const { operation, level } = request
  if (!listAllowedLevels(operation).includes(level))
    return { kind: 'refused', reason: describeUnsupportedLevel(operation, level) }
  const behavior = getRequestBehavior(series)!
  const context: RequirementContext = { request, replication, behavior }
  const needsFull = behavior.readsNeedFull && hasTransient(replication)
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

/** Who is asked what, of which data. */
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
  const clauses = getLevelClauses(level, replication, request.datacenter)
  const base: ReplicaRequirement = {
    kind: 'replicas',
    level,
    clauses,
    errorKind: 'unavailable',
    needsFull: false,
    reportsAlive: level !== 'EACH_QUORUM' || replication.kind === 'simple' || behavior.eachQuorumReportsAlive,
  }
  // Nothing is required of a keyspace without any replica, and nobody answers: the request waits for its timeout.
  if (level !== 'ANY' && getTotalRf(replication) === 0 && clauses.every(({ needed }) => needed === 0))
    return { ...base, clauses: [{ datacenter: null, needed: 1 }], errorKind: 'timeout' }
  return { ...base, ...overrides }
}

function isPaxosV2({ request, behavior }: RequirementContext): boolean {
  return request.paxos === 'v2' && behavior.supportsPaxosV2
}

/** After the electorate Paxos v1 reads as an ordinary read does. */
function requireSerialRead(
  context: RequirementContext,
  serial: SerialLevel,
  needsFull: boolean,
): readonly ReplicaRequirement[] {
  return isPaxosV2(context) ? [] : [requireLevel(context, getSerialReadLevel(serial), { needsFull })]
}

function getLwtRequirements(context: RequirementContext, serial: SerialLevel, needsFull: boolean): RequirementsResult {
  const commit = context.request.commitLevel ?? 'QUORUM'
  if (isSerialLevel(commit)) return { kind: 'refused', reason: `${commit} is no commit level` }
  if (commit === 'EACH_QUORUM' && context.replication.kind === 'simple')
    return { kind: 'refused', reason: 'commit level EACH_QUORUM needs NetworkTopologyStrategy' }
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
 * Under Paxos v2 a commit at the quorum of the electorate needs no more, and EACH_QUORUM counts the sum of the quorums
 * over all replicas.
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

function toResult(...requirements: readonly Requirement[]): RequirementsResult {
  return { kind: 'checks', requirements }
}

function hasTransient(replication: RingReplication): boolean {
  if (replication.kind === 'simple') return replication.rf.transient > 0
  return [...replication.rfByDatacenter.values()].some(rf => rf.transient > 0)
}
