/**
 * Builds the table of minimum latencies of a keyspace, by consistency level and client datacenter, from the links that
 * foretell.yaml declares. The table is empty if no round-trip time is declared.
 */

import type { TimedRequest } from '../../analysis/estimates/minimum-latency.ts'
import { memoize } from '../../cache/memoize.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { getRingReplication, listReplicaDatacenters } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { copyCluster } from '../../model/cluster/copy-cluster.ts'
import type { LinkConfig } from '../../project-config/project-config.ts'
import { listKeyspaceRequests } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { requestOperationNouns } from '../wording/operation-nouns.ts'
import { toTimedRequest } from './latency-estimates.ts'
import { computeRequestMinLatency, type MinLatencyResult } from './min-latency.ts'

export interface LatencyRow {
  /** For example, `QUORUM reads and writes`. */
  readonly label: string
  readonly latencies: readonly { readonly client: string; readonly latency: MinLatencyResult }[]
}

type RequestKind = Pick<TimedRequest, 'operation' | 'level' | 'serial'>

/** The requests in the table of every keyspace, from the fastest to the slowest. */
const tableRequests: readonly (RequestKind & { readonly label: string })[] = [
  { label: 'LOCAL_QUORUM reads and writes', operation: 'write', level: 'LOCAL_QUORUM', serial: 'SERIAL' },
  { label: 'QUORUM reads and writes', operation: 'write', level: 'QUORUM', serial: 'SERIAL' },
  { label: 'EACH_QUORUM reads and writes', operation: 'write', level: 'EACH_QUORUM', serial: 'SERIAL' },
  { label: 'LOCAL_SERIAL transactions', operation: 'lwt', level: 'LOCAL_QUORUM', serial: 'LOCAL_SERIAL' },
  { label: 'SERIAL reads', operation: 'serialRead', level: 'SERIAL', serial: 'SERIAL' },
  { label: 'SERIAL transactions', operation: 'lwt', level: 'QUORUM', serial: 'SERIAL' },
]

export const computeLatencyTable: (keyspace: Keyspace) => readonly LatencyRow[] = memoize(keyspace => {
  const { cluster } = keyspace
  const replication = getRingReplication(keyspace)
  if (!cluster || !replication || replication.kind === 'simple' || !hasRoundTripTimes(cluster)) return []
  const clients = listReplicaDatacenters(cluster, replication)
  if (clients.length < 2) return []
  const { paxos = 'v1' } = getClusterAnalysisInput(cluster).simulated
  return tableRequests.map(({ label, ...request }) => ({
    label,
    latencies: clients.flatMap(client => {
      const latency = computeRequestMinLatency(cluster, replication, { ...request, paxos, clientDatacenter: client })
      return latency ? [{ client, latency }] : []
    }),
  }))
})

const hasRoundTripTimes = ({ config }: Cluster) => config.links.some(({ roundTripMillis }) => roundTripMillis)

export function formatMinLatency(latency: MinLatencyResult): string {
  if (latency.kind === 'unavailable') return 'unavailable'
  if (latency.kind === 'undeclared') return `unknown (no round-trip time between ${latency.between.join(' and ')})`
  const { minMillis } = latency.time
  if (minMillis === 0) return 'none'
  return formatEstimate({ value: minMillis, unit: 'ms', relation: 'atLeast' })
}

/**
 * Lists the declared requests that would be faster if the link had no latency, as text such as `QUORUM reads of
 * keyspace shop, clients in dc1: at least 80 ms`.
 */
export function listRequestsDelayedByLink(cluster: Cluster, link: LinkConfig): readonly string[] {
  const { paxos = 'v1' } = getClusterAnalysisInput(cluster).simulated
  const withInstantLink = copyCluster(cluster, {
    config: {
      ...cluster.config,
      links: cluster.config.links.map(candidate =>
        candidate === link ? { ...candidate, roundTripMillis: 0 } : candidate,
      ),
    },
  })
  return cluster.keyspaces.flatMap(keyspace => {
    const replication = getRingReplication(keyspace)
    if (!replication) return []
    return listKeyspaceRequests(keyspace).flatMap(request => {
      const timed = request.isDeclared && toTimedRequest(request, paxos)
      if (!timed) return []
      const actual = computeRequestMinLatency(cluster, replication, timed)
      const ideal = computeRequestMinLatency(withInstantLink, replication, timed)
      if (actual?.kind !== 'floor' || ideal?.kind !== 'floor' || ideal.time.minMillis >= actual.time.minMillis)
        return []
      const latency = formatEstimate({ value: actual.time.minMillis, unit: 'ms', relation: 'atLeast' })
      const label = requestOperationNouns[request.operation]
      return [`${request.level} ${label} of keyspace ${keyspace.name}, clients in ${request.client}: ${latency}`]
    })
  })
}
