/** Declared requests that go on after a loss, and have farther to go: the near copies are gone. */

import type { Loss } from '../../analysis/network/reachability.ts'
import type { TimedRequest } from '../../analysis/time/request-time.ts'
import { addTo } from '../../collections/groups.ts'
import { formatDuration } from '../../format/duration.ts'
import { say } from '../../format/say.ts'
import { capitalize } from '../../format/words.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { placedReplication } from '../../model/keyspace/workload.ts'
import { projectCluster } from '../cluster-projection.ts'
import { operationNouns } from '../operation-words.ts'
import { type ClientRequest, requestsOfKeyspace } from '../workload-requests.ts'
import { roundTripMillis } from './declared-distances.ts'
import { type ForetoldNumber, sourcesOfNumbers, toldAmount } from './foretold-number.ts'
import { requestFloor } from './request-floors.ts'

/** A request of a client as the arithmetic takes it; undefined for what has no floor of its own. */
export function timedRequest(
  { operation, level, commitLevel, client }: ClientRequest,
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

interface RequestAfterLoss {
  readonly keyspace: string
  readonly request: ClientRequest
  readonly beforeMillis: number
  readonly afterMillis: number
  readonly rounds: number
}

function* floorsOf(cluster: Cluster, loss: Loss): Generator<RequestAfterLoss> {
  const { paxos = 'v1' } = projectCluster(cluster).view
  for (const keyspace of cluster.keyspaces) {
    const replication = placedReplication(keyspace)
    for (const request of replication ? requestsOfKeyspace(keyspace) : []) {
      const timed = request.isDeclared && timedRequest(request, paxos)
      if (!timed) continue
      const before = requestFloor(cluster, replication!, timed)
      const after = requestFloor(cluster, replication!, timed, loss)
      if (before?.kind !== 'floor' || after?.kind !== 'floor') continue
      const [beforeMillis, afterMillis] = [before.time.floorMillis, after.time.floorMillis]
      yield { keyspace: keyspace.name, request, beforeMillis, afterMillis, rounds: after.time.roundTrips }
    }
  }
}

const atLeast = (value: number) => toldAmount(value, 'ms', 'atLeast')

function floorNumber(cluster: Cluster, { keyspace, request, afterMillis, rounds }: RequestAfterLoss): ForetoldNumber {
  const { client, operation, level } = request
  const trips = cluster.datacenters.flatMap(({ name }) => {
    const millis = roundTripMillis(cluster, client, name)
    return millis ? [[`round trip to ${name}`, formatDuration(millis)]] : []
  })
  return {
    what: 'latencyFloor',
    title: `Minimum latency of ${level} ${operationNouns[operation]} of keyspace ${keyspace} from ${client}`,
    keyspace,
    datacenter: client,
    ...atLeast(afterMillis),
    limitedBy: 'the round trips between datacenters',
    formula: 'sum over the rounds: round trip to the farthest replica that has to respond',
    inputs: { rounds: String(rounds), ...Object.fromEntries(trips) },
    source: sourcesOfNumbers.rounds,
    assuming: [],
  }
}

export function slowerRequests(
  cluster: Cluster,
  loss: Loss,
): { readonly numbers: readonly ForetoldNumber[]; readonly says: readonly string[]; readonly unknown: readonly [] } {
  // What waits for no link has no number that is worth telling.
  const floors = [...floorsOf(cluster, loss)].filter(({ afterMillis }) => afterMillis > 0)
  const told = new Map<string, string[]>()
  for (const { keyspace, request, beforeMillis, afterMillis } of floors) {
    if (afterMillis <= beforeMillis) continue
    const before = beforeMillis > 0 ? ` (before: ${atLeast(beforeMillis).told})` : ''
    const after = atLeast(afterMillis).told
    const text = `of keyspace ${keyspace} at ${request.level} from ${request.client} will take ${after}${before}`
    addTo(told, text, operationNouns[request.operation])
  }
  return {
    numbers: floors.map(floor => floorNumber(cluster, floor)),
    says: [...told].map(([text, words]) => capitalize(say`${words} ${text}, because the nearer replicas are down.`)),
    unknown: [],
  }
}
