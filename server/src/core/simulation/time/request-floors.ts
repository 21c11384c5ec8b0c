/** The floors of a keyspace's requests over the declared links: how long each level waits at the very least. */
import { coordinatorsAfter } from '../../analysis/failure/coordinators-after-loss.ts'
import { type Loss, nothingLost } from '../../analysis/network/reachability.ts'
import type { PlacedReplication } from '../../analysis/ring/cluster-shape.ts'
import { type Distances, type RequestTime, requestTime, type TimedRequest } from '../../analysis/time/request-time.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { projectCluster } from '../cluster-projection.ts'
import { roundTripMillis } from './declared-distances.ts'

/** `unavailable`: too few replicas can answer. `undeclared`: it hangs on a link whose round trip nobody declares. */
export type RequestFloor =
  | { readonly kind: 'floor'; readonly time: RequestTime }
  | { readonly kind: 'unavailable' }
  | { readonly kind: 'undeclared'; readonly between: readonly [string, string] }

/** SimpleStrategy puts copies anywhere: nothing is known of its floors, and the answer is undefined. */
export function requestFloor(
  cluster: Cluster,
  replication: PlacedReplication,
  request: TimedRequest,
  loss: Loss = nothingLost,
): RequestFloor | undefined {
  if (replication.kind === 'simple') return undefined
  const from = request.clientDatacenter
  const lost = new Map(
    [...replication.factors].flatMap(([name, { all }]) => (isCutOff(cluster, loss, from, name) ? [[name, all]] : [])),
  )
  const names = [...replication.factors.keys()]
  const distances = (undeclared: number): Distances => ({
    replication,
    lost,
    localMillis: cluster.declared.localRoundTripMillis ?? 0,
    between: (one, other) => roundTripMillis(cluster, one, other) ?? undeclared,
    tokenAware: true,
  })
  const nearest = requestTime(distances(0), request)
  const farthest = requestTime(distances(Number.MAX_SAFE_INTEGER), request)
  if (!nearest || !farthest) return { kind: 'unavailable' }
  if (nearest.floorMillis === farthest.floorMillis) return { kind: 'floor', time: nearest }
  const missing = names.find(name => name !== from && roundTripMillis(cluster, from, name) === undefined)
  return { kind: 'undeclared', between: [from, missing ?? names[0]!] }
}

/** No coordinator of the one datacenter reaches a node of the other: of partial losses some keys notice nothing. */
export function isCutOff(cluster: Cluster, loss: Loss, from: string, to: string): boolean {
  if (loss.hosts.size === 0 && loss.tunnels.size === 0) return false
  const { view } = projectCluster(cluster)
  const there = view.shape.ownersOfDatacenter[view.shape.datacenters.indexOf(to)] ?? []
  const classes = coordinatorsAfter(view, loss, from)
  return there.length > 0 && there.every(node => classes.every(({ reaches }) => reaches[node] === 0))
}
