/** How far datacenters are apart, as foretell.yaml declares it. */
import type { Cluster } from '../../model/cluster/cluster.ts'

/** Milliseconds there and back; undefined where nobody declares them. */
export function roundTripMillis(cluster: Cluster, one: string, other: string): number | undefined {
  const { links, localRoundTripMillis } = cluster.declared
  if (one === other) return localRoundTripMillis
  return links.find(
    ({ between: [a, b], roundTripMillis: millis }) =>
      millis !== undefined && ((a === one && b === other) || (a === other && b === one)),
  )?.roundTripMillis
}
