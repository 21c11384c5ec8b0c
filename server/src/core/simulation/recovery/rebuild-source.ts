/** The datacenter from which `nodetool rebuild` should copy the data, for helps, plans and recovery advice. */

import { sumBy } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { RfByDatacenter } from '../../model/keyspace/plain-factors.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { findJoiningNodes } from '../scenario/joining-nodes.ts'

/**
 * Finds the candidate that has the data of all these keyspaces. A datacenter with known nodes comes first, and then the
 * one with the most replicas.
 */
export function findRebuildSource(
  cluster: Cluster | undefined,
  keyspaces: readonly RfByDatacenter[],
  candidates: readonly string[],
): string | undefined {
  // A rebuild from a datacenter that is still joining would succeed without the data.
  const joining = cluster && findJoiningNodes(cluster).datacenters
  const sources = candidates.filter(name => !joining?.has(name) && keyspaces.every(factors => factors.get(name)))

  const known = new Set<string>(cluster?.datacenters.map(({ name }) => name))
  const countReplicas = (name: string): number => sumBy(keyspaces, factors => factors.get(name) ?? 0)
  return sources.sort(
    (a, b) =>
      Number(known.has(b)) - Number(known.has(a)) || countReplicas(b) - countReplicas(a) || compareAscending(a, b),
  )[0]
}
