/**
 * Limits the outcomes in a sketch of a schema to what holds for every cluster with its replication map.
 *
 * A lost node takes at most one replica of a range, so a request that survives in the sketch survives anywhere. The
 * real cluster may have more nodes, though. A lost node then takes only a part of the data, two lost nodes may share
 * none, and a datacenter still has coordinators.
 */

import { lacksCoordinators } from '../../analysis/failure/failure-summary.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import type { ClusterTopology } from '../../analysis/ring/cluster-topology.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { ExplainedOutcome } from './simulate-failure.ts'

/** Lists the nodes that are down by themselves, and not with their whole datacenter. */
export const listSingleLostNodes = (
  { nodes }: ClusterTopology,
  { hosts, datacenters = [] }: Failure,
): readonly number[] => [...hosts].filter(host => !datacenters.includes(nodes[host]!.datacenter))

/** Checks whether all assumed nodes of a datacenter are down, which says nothing about the other real ones. */
export const mayHaveCoordinators = (topology: ClusterTopology, failure: Failure, datacenter: string): boolean =>
  !failure.datacenters?.includes(datacenter) && lacksCoordinators(topology, failure, datacenter)

/** Returns the failure without its single nodes, and that with only one of them, for each datacenter. */
const reduceFailure = memoizeWithKey(
  (topology: ClusterTopology, failure: Failure) => {
    const single = listSingleLostNodes(topology, failure)
    const others = [...failure.hosts].filter(host => !single.includes(host))
    const keep = (nodes: readonly number[]): Failure => ({ ...failure, hosts: new Set([...others, ...nodes]) })
    const byDatacenter = [...groupBy(single, node => topology.datacenterByNode[node]).values()]
    return { withoutNodes: keep([]), withOneNode: byDatacenter.map(([node]) => keep([node!])) }
  },
  (topology, failure) => [topology, failure],
)

const anyShare = { fraction: null, basis: 'bounds', lower: 0, upper: 1 } as const

/** `findOutcomeIn` returns the limited outcome of the same request in a smaller failure. */
export function limitToReplicationMap(
  outcome: ExplainedOutcome,
  topology: ClusterTopology,
  failure: Failure,
  findOutcomeIn: (failure: Failure) => ExplainedOutcome | undefined,
): ExplainedOutcome {
  const single = listSingleLostNodes(topology, failure)
  if (single.length === 0 || outcome.verdict === 'survives') return outcome
  const { withoutNodes, withOneNode } = reduceFailure(topology, failure)
  const whole = findOutcomeIn(withoutNodes)
  if (whole?.verdict === 'fails') return whole
  const leaveOpen = (because: string): ExplainedOutcome => {
    const { timeouts: _, ...rest } = outcome
    return { ...rest, verdict: 'unknown', failsWith: null, ring: anyShare, because }
  }
  if (single.length > 1)
    return (
      withOneNode.map(findOutcomeIn).find(other => other?.verdict === 'partial' || other?.verdict === 'fails') ??
      leaveOpen('only the real nodes show whether the lost ones share any data')
    )
  const { level, clientDatacenter, operation, required } = outcome
  const needsLocalReplica =
    isLocalLevel(level) ||
    ['ALL', 'EACH_QUORUM'].includes(level) ||
    (topology.datacenters.length === 1 && level !== 'ANY')
  if (mayHaveCoordinators(topology, failure, clientDatacenter) && !needsLocalReplica)
    return leaveOpen(`only the real nodes show whether ${clientDatacenter} has another coordinator`)
  if (outcome.verdict === 'unknown') return leaveOpen(outcome.because)
  if (operation === 'batch' && required.every(({ batchlog, alive, needed }) => batchlog || alive >= needed))
    return leaveOpen(`only the real nodes show whether ${clientDatacenter} has enough others for the batchlog`)
  if (operation === 'truncate') return outcome
  const because = `${level} cannot spare a replica, so the data on a lost node is unavailable`
  // A scan needs every range.
  return { ...outcome, verdict: operation === 'scan' ? 'fails' : 'partial', ring: anyShare, because }
}
