/**
 * How long a request takes at the very least: the round trips that it cannot do without, over the links between the
 * coordinator and the replicas that have to answer. A floor, which no machine can beat; never "the latency". All times
 * are milliseconds.
 */
import {
  type ConsistencyLevel,
  computeBlockFor,
  computeQuorum,
  getLevelClauses,
  getSerialReadLevel,
  type ReplicaClause,
  type SerialLevel,
} from '../requests/consistency-level.ts'
import { getDatacenterRf, getTotalRf, type RingReplication } from '../ring/cluster-shape.ts'

export const timedOperations = ['read', 'write', 'batch', 'counter', 'lwt', 'lwtNotApplied', 'serialRead'] as const
export type TimedOperation = (typeof timedOperations)[number]

/** Where the replicas of a keyspace are, and how far apart. */
export interface LatencyModel {
  readonly replication: Extract<RingReplication, { kind: 'networkTopology' }>
  /** Replicas that do not answer, by datacenter. */
  readonly failedReplicas: ReadonlyMap<string, number>
  /** Inside a datacenter, ms; 0 when nobody says. */
  readonly localMillis: number
  /** Between two datacenters, ms; undefined: no way, so that replicas there do not answer. */
  readonly getRoundTrip: (from: string, to: string) => number | undefined
  /** The driver asks a replica where there is one in its datacenter. */
  readonly tokenAware: boolean
}

export interface TimedRequest {
  readonly operation: TimedOperation
  /** Of an LWT, the commit level; of a serial read, the serial one. */
  readonly level: ConsistencyLevel
  readonly serial: SerialLevel
  readonly paxos: 'v1' | 'v2'
  readonly clientDatacenter: string
}

export interface MinLatency {
  readonly minMillis: number
  /**
   * Round trips one after another, those inside a datacenter included; 0 where the coordinator alone has the answer.
   */
  readonly roundTrips: number
  /** Of an LWT, until it is decided: without the commit. */
  readonly consensusMillis?: number
  /** Of a counter, when the least favourable of the replicas leads that may be drawn. */
  readonly worstLeaderMillis?: number
}

/**
 * The floor of a request; undefined when the replicas that are left cannot serve it.
 *
 * Source: ReplicaPlans.forWrite, contactForRead; StorageProxy.mutateAtomically, findSuitableReplica, doPaxos;
 * Paxos.cas.
 */
export function computeMinLatency(model: LatencyModel, request: TimedRequest): MinLatency | undefined {
  const { operation, level, clientDatacenter } = request
  switch (operation) {
    case 'read':
    case 'write':
      return toSingleTripLatency(computeLevelWait(model, level, clientDatacenter))
    case 'batch':
      return computeBatchLatency(model, request)
    case 'counter':
      return computeCounterLatency(model, request)
    case 'lwt':
    case 'lwtNotApplied':
    case 'serialRead':
      return computePaxosLatency(model, request)
  }
}

/**
 * A read whose replicas disagree: digests, full data, repair writes; without read repair two trips, each time anew.
 *
 * Source: DigestResolver, BlockingReadRepair, ReadRepairStrategy.
 */
export function computeDigestMismatchMillis(readMillis: number, readRepair: 'blocking' | 'none'): number {
  return readMillis * (readRepair === 'blocking' ? 3 : 2)
}

const toSingleTripLatency = (millis: number | undefined): MinLatency | undefined =>
  millis === undefined ? undefined : { minMillis: millis, roundTrips: millis > 0 ? 1 : 0 }

/** The batchlog is written in the coordinator's datacenter first; its cleanup is not waited for. */
function computeBatchLatency(model: LatencyModel, { level, clientDatacenter }: TimedRequest): MinLatency | undefined {
  const wait = computeLevelWait(model, level, clientDatacenter)
  return wait === undefined ? undefined : { minMillis: model.localMillis + wait, roundTrips: 2 }
}

/**
 * A counter is led by a replica drawn among the live ones of the coordinator's datacenter, even if the coordinator is
 * one; where there is none by the nearest, which a local level does not allow.
 */
function computeCounterLatency(model: LatencyModel, { level, clientDatacenter }: TimedRequest): MinLatency | undefined {
  const localReplicas = countLiveReplicas(model, clientDatacenter)
  const leaderModel = { ...model, tokenAware: true }
  if (localReplicas > 0) {
    const wait = computeLevelWait(leaderModel, level, clientDatacenter)
    if (wait === undefined) return undefined
    const best = model.tokenAware ? 0 : model.localMillis
    const worst = model.tokenAware && localReplicas === 1 ? 0 : model.localMillis
    return {
      minMillis: best + wait,
      roundTrips: (best > 0 ? 1 : 0) + (wait > 0 ? 1 : 0),
      worstLeaderMillis: worst + wait,
    }
  }
  if (level === 'LOCAL_ONE' || level === 'LOCAL_QUORUM') return undefined
  const [nearest] = listResponses(model, clientDatacenter)
  const wait = nearest && computeLevelWait(leaderModel, level, nearest.datacenter)
  if (wait === undefined) return undefined
  const minMillis = nearest!.millis + wait
  return { minMillis, roundTrips: wait > 0 ? 2 : 1, worstLeaderMillis: minMillis }
}

/**
 * Paxos v1: prepare, an ordinary read, propose (also of an empty proposal), commit. v2 reads while it prepares, and
 * needs no proposal where nothing is written.
 */
function computePaxosLatency(model: LatencyModel, request: TimedRequest): MinLatency | undefined {
  const { operation, serial, paxos, clientDatacenter } = request
  const voteMillis = computeLevelWait(model, serial, clientDatacenter)
  const readMillis = computeLevelWait(model, getSerialReadLevel(serial), clientDatacenter)
  if (voteMillis === undefined || readMillis === undefined) return undefined
  const applies = operation === 'lwt'
  const voteRounds = paxos === 'v2' && !applies ? 1 : 2
  const consensusMillis = voteRounds * voteMillis + (paxos === 'v1' ? readMillis : 0)
  const rounds = voteRounds + (paxos === 'v1' ? 1 : 0)
  if (!applies) return { minMillis: consensusMillis, roundTrips: rounds }
  const commitMillis = computeCommitWait(model, request)
  if (commitMillis === undefined) return undefined
  return { minMillis: consensusMillis + commitMillis, roundTrips: rounds + 1, consensusMillis }
}

/**
 * v1 does not wait for a commit at ANY, v2 for one answer; and v2 counts the quorums of EACH_QUORUM together, whoever
 * answers.
 *
 * Source: StorageProxy.commitPaxos, PaxosCommit, ConsistencyLevel.blockFor.
 */
function computeCommitWait(model: LatencyModel, { level, paxos, clientDatacenter }: TimedRequest): number | undefined {
  if (paxos === 'v1') return level === 'ANY' ? 0 : computeLevelWait(model, level, clientDatacenter)
  if (level !== 'ANY' && level !== 'EACH_QUORUM') return computeLevelWait(model, level, clientDatacenter)
  const needed = computeBlockFor(level, model.replication, clientDatacenter)
  return computeClauseWait(model, { datacenter: null, needed }, clientDatacenter)
}

/** Until the last answer that a level needs; undefined when too few can answer. */
export function computeLevelWait(model: LatencyModel, level: ConsistencyLevel, from: string): number | undefined {
  // The nearest replica answers; the coordinator's own hint counts only where none is left.
  if (level === 'ANY') return listResponses(model, from)[0]?.millis ?? 0
  let wait = 0
  for (const clause of getLevelClauses(level, model.replication, from)) {
    const clauseWait = computeClauseWait(model, clause, from)
    if (clauseWait === undefined) return undefined
    wait = Math.max(wait, clauseWait)
  }
  return wait
}

function computeClauseWait(
  model: LatencyModel,
  { datacenter, needed }: ReplicaClause,
  from: string,
): number | undefined {
  const { replication } = model
  const placed = datacenter === null ? getTotalRf(replication) : getDatacenterRf(replication, datacenter)
  const count = needed === 'majority of placed' ? computeQuorum(placed) : needed
  const responses = listResponses(model, from).filter(
    response => datacenter === null || response.datacenter === datacenter,
  )
  return count === 0 ? 0 : responses[count - 1]?.millis
}

interface ReplicaResponse {
  readonly datacenter: string
  readonly millis: number
}

/** When each replica that is left can have answered a coordinator of a datacenter, the first ones first. */
function listResponses(model: LatencyModel, from: string): readonly ReplicaResponse[] {
  const responses: ReplicaResponse[] = []
  for (const datacenter of model.replication.rfByDatacenter.keys()) {
    const millis = datacenter === from ? model.localMillis : model.getRoundTrip(from, datacenter)
    if (millis === undefined) continue
    const isCoordinator = datacenter === from && model.tokenAware
    for (let replica = 0; replica < countLiveReplicas(model, datacenter); replica++)
      responses.push({ datacenter, millis: isCoordinator && replica === 0 ? 0 : millis })
  }
  return responses.sort((a, b) => a.millis - b.millis)
}

function countLiveReplicas({ replication, failedReplicas }: LatencyModel, datacenter: string): number {
  return Math.max(0, getDatacenterRf(replication, datacenter) - (failedReplicas.get(datacenter) ?? 0))
}

/**
 * The part of a request that has to fit into one timeout, whose clock starts with the request: everything, but for a
 * v2 LWT, whose commit has a time of its own.
 *
 * Source: AbstractPaxosCallback.await, Paxos.cas (proposeDeadline, commitDeadline).
 */
export function getMillisWithinTimeout(latency: MinLatency, { operation, paxos }: TimedRequest): number {
  return operation === 'lwt' && paxos === 'v2' ? latency.consensusMillis! : latency.minMillis
}

/** A packet that goes over several links, there and back. */
export function sumRoundTrips(legs: readonly number[]): number {
  return legs.reduce((sum, leg) => sum + leg, 0)
}
