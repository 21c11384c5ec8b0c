/**
 * The floors of a keyspace as a table: what its requests wait for over the declared links, by level and from where.
 * Nothing where no round trip is declared.
 */
import type { TimedRequest } from '../../analysis/time/request-time.ts'
import { memo } from '../../cache/memo.ts'
import { sayTold } from '../../format/told-number.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { placedReplication } from '../../model/keyspace/workload.ts'
import type { DeclaredLink } from '../../model/project-config/declared.ts'
import { projectCluster } from '../cluster-projection.ts'
import { operationNouns } from '../operation-words.ts'
import { datacentersWithCopies, requestsOfKeyspace } from '../workload-requests.ts'
import { type RequestFloor, requestFloor } from './request-floors.ts'
import { timedRequest } from './slower-requests.ts'

export interface FloorRow {
  /** `QUORUM reads and writes`. */
  readonly what: string
  readonly floors: readonly { readonly client: string; readonly floor: RequestFloor }[]
}

type Asked = Pick<TimedRequest, 'operation' | 'level' | 'serial'>

/** What is asked of each keyspace, from what waits least to what waits longest. */
const rows: readonly (Asked & { readonly what: string })[] = [
  { what: 'LOCAL_QUORUM reads and writes', operation: 'write', level: 'LOCAL_QUORUM', serial: 'SERIAL' },
  { what: 'QUORUM reads and writes', operation: 'write', level: 'QUORUM', serial: 'SERIAL' },
  { what: 'EACH_QUORUM reads and writes', operation: 'write', level: 'EACH_QUORUM', serial: 'SERIAL' },
  { what: 'LOCAL_SERIAL transactions', operation: 'lwt', level: 'LOCAL_QUORUM', serial: 'LOCAL_SERIAL' },
  { what: 'SERIAL reads', operation: 'serialRead', level: 'SERIAL', serial: 'SERIAL' },
  { what: 'SERIAL transactions', operation: 'lwt', level: 'QUORUM', serial: 'SERIAL' },
]

export const keyspaceFloors: (keyspace: Keyspace) => readonly FloorRow[] = memo(keyspace => {
  const { cluster } = keyspace
  const replication = placedReplication(keyspace)
  if (!cluster || !replication || replication.kind === 'simple' || !saysRoundTrips(cluster)) return []
  const clients = datacentersWithCopies(cluster, replication)
  if (clients.length < 2) return []
  const { paxos = 'v1' } = projectCluster(cluster).view
  return rows.map(({ what, ...asked }) => ({
    what,
    floors: clients.flatMap(client => {
      const floor = requestFloor(cluster, replication, { ...asked, paxos, clientDatacenter: client })
      return floor ? [{ client, floor }] : []
    }),
  }))
})

const saysRoundTrips = ({ declared }: Cluster) => declared.links.some(({ roundTripMillis }) => roundTripMillis)

export function sayFloor(floor: RequestFloor): string {
  if (floor.kind === 'unavailable') return 'unavailable'
  if (floor.kind === 'undeclared') return `unknown (no round-trip time between ${floor.between.join(' and ')})`
  const { floorMillis } = floor.time
  if (floorMillis === 0) return 'none'
  return sayTold({ value: floorMillis, unit: 'ms', relation: 'atLeast' })
}

/** The longest floor of the declared requests, else of those that are usual; undefined where all stay at home. */
export function worstFloor(keyspace: Keyspace): { readonly what: string; readonly millis: number } | undefined {
  const { cluster } = keyspace
  const replication = placedReplication(keyspace)
  if (!cluster || !replication || !saysRoundTrips(cluster)) return undefined
  const { paxos = 'v1' } = projectCluster(cluster).view
  const declared = requestsOfKeyspace(keyspace).flatMap(request => {
    const timed = request.isDeclared && timedRequest(request, paxos)
    const floor = timed && requestFloor(cluster, replication, timed)
    return floor && floor.kind === 'floor' ? [{ what: request.level as string, millis: floor.time.floorMillis }] : []
  })
  const usual = keyspaceFloors(keyspace).flatMap(({ what, floors }) =>
    floors.flatMap(({ floor }) => (floor.kind === 'floor' ? [{ what, millis: floor.time.floorMillis }] : [])),
  )
  const [worst] = [...(declared.length > 0 ? declared : usual)].sort((a, b) => b.millis - a.millis)
  return worst && worst.millis > 0 ? worst : undefined
}

/** Declared requests that would be quicker if the link took no time: `reads of shop at QUORUM from dc1`. */
export function requestsWaitingFor(cluster: Cluster, link: DeclaredLink): readonly string[] {
  const { paxos = 'v1' } = projectCluster(cluster).view
  const quicker: Cluster = {
    ...cluster,
    declared: {
      ...cluster.declared,
      links: cluster.declared.links.map(each => (each === link ? { ...each, roundTripMillis: 0 } : each)),
    },
  }
  return cluster.keyspaces.flatMap(keyspace => {
    const replication = placedReplication(keyspace)
    if (!replication) return []
    return requestsOfKeyspace(keyspace).flatMap(request => {
      const timed = request.isDeclared && timedRequest(request, paxos)
      if (!timed) return []
      const now = requestFloor(cluster, replication, timed)
      const then = requestFloor(quicker, replication, timed)
      if (now?.kind !== 'floor' || then?.kind !== 'floor' || then.time.floorMillis >= now.time.floorMillis) return []
      const floor = sayTold({ value: now.time.floorMillis, unit: 'ms', relation: 'atLeast' })
      const what = operationNouns[request.operation]
      return [`${what} of ${keyspace.name} at ${request.level} from ${request.client}: ${floor}`]
    })
  })
}
