/** What Foretell says about the cluster metadata service of Cassandra 6.0, whose members it does not simulate. */

import { summarizeFailure } from '../../analysis/failure/failure-summary.ts'
import { hasMetadataService } from '../../catalog/cassandra-version.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { GateInput } from '../verdict/outage-gate.ts'

export const lostMetadataMajority =
  'Changes of the schema and the ring need a majority of the cluster metadata service, which may be gone.'

/** Requests do not need the service, so their verdict stands. */
export function describeMetadataLoss({ subject, failure }: GateInput): string | undefined {
  const { cluster } = subject.scenario
  if (!hasMetadataService(cluster.version.series)) return undefined

  const { topology, network } = getClusterAnalysisInput(cluster)
  const { datacenters } = summarizeFailure(topology, network, failure)
  return datacenters.length > 0 && datacenters.length < cluster.datacenters.length ? lostMetadataMajority : undefined
}
