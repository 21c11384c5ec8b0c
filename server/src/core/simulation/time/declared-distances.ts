/** How far datacenters are apart, as foretell.yaml declares it. */
import type { Cluster } from '../../model/cluster/cluster.ts'

/** Milliseconds there and back; undefined where nobody declares them. */
export function findRoundTripMillis(cluster: Cluster, from: string, to: string): number | undefined {
  const { links, localRoundTripMillis } = cluster.config
  if (from === to) return localRoundTripMillis
  return links.find(
    ({ between: [a, b], roundTripMillis: millis }) =>
      millis !== undefined && ((a === from && b === to) || (a === to && b === from)),
  )?.roundTripMillis
}
