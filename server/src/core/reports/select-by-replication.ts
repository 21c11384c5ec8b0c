/** Applies `--replication` to the clusters of a workspace. */

import type { Result } from '../control-flow/result.ts'
import { err, ok } from '../control-flow/result.ts'
import { formatUnknownName } from '../help/unknown-name.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { parseReplicationOption } from '../simulation/scenario/replication-option.ts'

/** Selects the clusters that have, or may have, every datacenter that the replication names. */
export function selectByReplication(
  clusters: readonly Cluster[],
  text: string | undefined,
): Result<readonly Cluster[]> {
  if (text === undefined) return ok(clusters)
  const parsed = parseReplicationOption(text)
  if (!parsed.ok) return parsed
  const replication = parsed.value
  if (replication.kind !== 'networkTopology' || clusters.length === 0) return ok(clusters)
  const findMissing = ({ datacenters, nodesWithoutDatacenter }: Cluster) =>
    [...replication.rfByDatacenter.keys()].find(
      name => nodesWithoutDatacenter.length === 0 && !datacenters.some(datacenter => datacenter.name === name),
    )
  const matching = clusters.filter(cluster => findMissing(cluster) === undefined)
  if (matching.length > 0) return ok(matching)
  const largest = clusters.reduce((a, b) => (b.datacenters.length > a.datacenters.length ? b : a))
  const names = largest.datacenters.map(({ name }) => name)
  return err(formatUnknownName('datacenter', findMissing(largest)!, names))
}
