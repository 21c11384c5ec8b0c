/** The keyspaces of a scenario: the replication that each gets, and why some cannot be simulated. */

import { type RingReplication, unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { describeRivals, listPossibleKeyspaces } from '../../model/keyspace/competing-definitions.ts'
import { createBlankKeyspace, toCqlReplication } from '../../model/members/stated-keyspaces.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { toAnalysisReplication } from './cluster-projection.ts'

export function buildKeyspace(
  original: Cluster,
  owner: Cluster,
  name: string,
  replication: RingReplication | undefined,
): Keyspace {
  const { span } = original.nodes[0]!
  const keyspace: Keyspace =
    original.keyspaces.find(candidate => candidate.name === name) ??
    createBlankKeyspace(name, span, { cluster: owner, version: original.version })
  return {
    ...keyspace,
    cluster: owner,
    ...(replication && { replication: toCqlReplication(replication, span), rivals: undefined }),
  }
}

/** Lists a user keyspace with each map that may be in effect, if all of them can be simulated. */
export function listReadings(keyspace: Keyspace, cluster: Cluster): readonly Keyspace[] {
  const readings = keyspace.isSystem ? [] : listPossibleKeyspaces(keyspace)
  return readings.every(reading => findSkipReason(reading, cluster) === undefined) ? readings : []
}

export const describeReading = ({ name, statement }: Keyspace): string =>
  `Each replication that keyspace ${name} may have is tried. The numbers are for the one in ${getOriginPath(statement)}.`

export function findSkipReason(keyspace: Keyspace, cluster: Cluster): string | undefined {
  if (keyspace.rivals) return describeRivals(keyspace.rivals, cluster)
  const result = toAnalysisReplication(keyspace)
  if (!result.ok) return `its replication is unknown (${result.error})`
  const replication = result.value
  if (replication.kind === 'local') return 'it uses LocalStrategy'
  if (replication.kind === 'unrecognised')
    return replication.name === ''
      ? 'no file states its replication'
      : `its strategy (${replication.name}) is unknown or not supported`
  if (!getRingReplication(keyspace)) return 'its replication depends on the Cassandra version, which is unknown'
  return needsUnplacedNodes(keyspace, cluster) ? 'its replicas are on nodes whose datacenter is unknown' : undefined
}

/**
 * Returns true if, without the nodes of the placeholder datacenter, the keyspace would seem to lack replicas that it
 * really has.
 */
export function needsUnplacedNodes(keyspace: Keyspace, { datacenters }: Cluster): boolean {
  const replication = toAnalysisReplication(keyspace)
  if (!replication.ok || replication.value.kind !== 'networkTopology') return false
  if (!datacenters.some(({ name }) => name === unknownDatacenter)) return false
  const countNodes = (name: string) => datacenters.find(datacenter => datacenter.name === name)?.nodes.length ?? 0
  return [...replication.value.rfByDatacenter].some(
    ([name, { total }]) => name !== unknownDatacenter && countNodes(name) < total,
  )
}
