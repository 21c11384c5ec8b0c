/** Looks up the round-trip times between datacenters that foretell.yaml declares. */
import type { Cluster } from '../../model/cluster/cluster.ts'

/** Returns the round-trip time in milliseconds, or undefined if foretell.yaml does not declare it. */
export function findRoundTripMillis(cluster: Cluster, from: string, to: string): number | undefined {
  const { links, localRoundTripMillis } = cluster.config
  if (from === to) return localRoundTripMillis
  return links.find(
    ({ between: [a, b], roundTripMillis: millis }) =>
      millis !== undefined && ((a === from && b === to) || (a === to && b === from)),
  )?.roundTripMillis
}
