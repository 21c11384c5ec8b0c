/**
 * Estimates the minimum latency of declared requests during a failure, and reports those that still succeed but become
 * slower because the nearest replicas are down.
 */

import type { TimedRequest } from '../../analysis/estimates/minimum-latency.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { formatDuration } from '../../format/duration.ts'
import { msg } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { type ClientRequest, listKeyspaceRequests } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { requestOperationNouns } from '../wording/operation-nouns.ts'
import { type ClusterEstimate, createEstimate, formulaSources } from './cluster-estimate.ts'
import { computeRequestMinLatency } from './min-latency.ts'
import { findRoundTripMillis } from './round-trip-times.ts'

/**
 * Converts a client request to the input of the latency calculation. Returns undefined for operations that have no
 * minimum latency of their own.
 */
export function toTimedRequest(
  { operation, level, commitLevel, client }: Pick<ClientRequest, 'operation' | 'level' | 'commitLevel' | 'client'>,
  paxos: 'v1' | 'v2',
): TimedRequest | undefined {
  const isSerial = level === 'SERIAL' || level === 'LOCAL_SERIAL'
  const common = { serial: isSerial ? level : 'SERIAL', paxos, clientDatacenter: client } as const
  if (operation === 'lwt') return { ...common, operation, level: commitLevel ?? 'QUORUM' }
  if (operation === 'read') return { ...common, operation: isSerial ? 'serialRead' : 'read', level }
  return operation === 'write' || operation === 'batch' || operation === 'counter'
    ? { ...common, operation, level }
    : undefined
}

interface LatencyChange {
  readonly keyspace: string
  readonly request: ClientRequest
  readonly beforeMillis: number
  readonly afterMillis: number
  readonly rounds: number
}

function* listLatencyChanges(cluster: Cluster, failure: Failure): Generator<LatencyChange> {
  const { paxos = 'v1' } = getClusterAnalysisInput(cluster).simulated
  for (const keyspace of cluster.keyspaces) {
    const replication = getRingReplication(keyspace)
    for (const request of replication ? listKeyspaceRequests(keyspace) : []) {
      const timed = request.isDeclared && toTimedRequest(request, paxos)
      if (!timed) continue
      const before = computeRequestMinLatency(cluster, replication!, timed)
      const after = computeRequestMinLatency(cluster, replication!, timed, failure)
      if (before?.kind !== 'floor' || after?.kind !== 'floor') continue
      const [beforeMillis, afterMillis] = [before.time.minMillis, after.time.minMillis]
      yield { keyspace: keyspace.name, request, beforeMillis, afterMillis, rounds: after.time.roundTrips }
    }
  }
}

const createLowerBound = (value: number) => createEstimate(value, 'ms', 'atLeast')

function toLatencyEstimate(
  cluster: Cluster,
  { keyspace, request, afterMillis, rounds }: LatencyChange,
): ClusterEstimate {
  const { client, operation, level } = request
  const roundTrips = cluster.datacenters.flatMap(({ name }) => {
    const millis = findRoundTripMillis(cluster, client, name)
    return millis ? [[`round trip to ${name}`, formatDuration(millis)]] : []
  })
  return {
    what: 'latencyFloor',
    title: `Minimum latency of ${level} ${requestOperationNouns[operation]} of keyspace ${keyspace} from ${client}`,
    keyspace,
    datacenter: client,
    ...createLowerBound(afterMillis),
    limitedBy: 'the round trips between datacenters',
    formula: 'sum over all rounds of the round trip to the farthest replica that must respond',
    inputs: { rounds: String(rounds), ...Object.fromEntries(roundTrips) },
    source: formulaSources.rounds,
    assuming: [],
  }
}

export function estimateLatencies(
  cluster: Cluster,
  failure: Failure,
): {
  readonly estimates: readonly ClusterEstimate[]
  readonly messages: readonly string[]
  readonly unknown: readonly []
} {
  // A request that waits for no link has no latency worth reporting.
  const changes = [...listLatencyChanges(cluster, failure)].filter(({ afterMillis }) => afterMillis > 0)
  const operationsByText = new Map<string, string[]>()
  for (const { keyspace, request, beforeMillis, afterMillis } of changes) {
    if (afterMillis <= beforeMillis) continue
    const before = beforeMillis > 0 ? ` (before: ${createLowerBound(beforeMillis).told})` : ''
    const after = createLowerBound(afterMillis).told
    const text = `of keyspace ${keyspace} at ${request.level} from ${request.client} will take ${after}${before}`
    addToGroup(operationsByText, text, requestOperationNouns[request.operation])
  }
  return {
    estimates: changes.map(change => toLatencyEstimate(cluster, change)),
    messages: [...operationsByText].map(([text, operations]) =>
      capitalize(msg`${operations} ${text}, because the nearer replicas are down.`),
    ),
    unknown: [],
  }
}
