/**
 * Assigns a datacenter, for a simulation, to nodes whose datacenter is unknown.
 *
 * If the files name at most one datacenter, the nodes are assumed to be in it. Otherwise any guess could produce a
 * false all-clear, so they form a placeholder datacenter that holds no NetworkTopologyStrategy replicas, and results
 * are widened by `downgradeForUnplacedNodes`.
 */

import type { Failure } from '../../analysis/network/reachability.ts'
import { type ClusterTopology, type Replication, unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { toDatacenterName } from '../../model/names.ts'
import type { ExplainedOutcome } from '../assessment/simulate-failure.ts'

export interface AssumedDatacenters {
  /** The cluster's datacenters, with every node in one of them. */
  readonly datacenters: readonly Datacenter[]
  readonly assumption: string
  /** True if the nodes form the placeholder datacenter and real datacenters exist too. */
  readonly hasUnplacedNodes: boolean
}

/**
 * Assigns every node a datacenter. `namedDatacenters` are the datacenters that the replication of any keyspace
 * names. Returns undefined if no assumption is needed.
 */
export function assumeDatacenters(
  cluster: Cluster,
  namedDatacenters: readonly string[],
): AssumedDatacenters | undefined {
  const { datacenters, nodesWithoutDatacenter: nodes } = cluster
  if (nodes.length === 0) return undefined

  const candidates = unique([...datacenters.map(({ name }) => name), ...namedDatacenters])
  const name = toDatacenterName(candidates.length === 1 ? candidates[0]! : unknownDatacenter)
  const existing = datacenters.find(datacenter => datacenter.name === name)
  const assumed: Datacenter = {
    kind: 'datacenter',
    name,
    cluster,
    racks: [],
    config: undefined,
    span: nodes[0]!.span,
    ...existing,
    nodes: [...(existing?.nodes ?? []), ...nodes],
  }

  const hasUnplacedNodes = datacenters.length > 0 && !existing
  const location = name === unknownDatacenter ? 'one datacenter' : `datacenter ${name}`
  const consequence = hasUnplacedNodes
    ? 'Results that depend on it are reported as unknown.'
    : msg`${nodes.length === 1 ? 'It is' : 'They are'} assumed to be in ${location}.`
  return {
    datacenters: [...datacenters.filter(datacenter => datacenter !== existing), assumed],
    assumption: msg`The datacenter of ${nodes} is unknown. ${consequence}`,
    hasUnplacedNodes,
  }
}

/**
 * Downgrades an outcome to unknown if unplaced nodes could change it. An unplaced node that is down can take at most
 * one replica from each range, whichever datacenter it is in. A request therefore succeeds for certain only if it has
 * that many replicas to spare.
 */
export function downgradeForUnplacedNodes(
  outcome: ExplainedOutcome,
  replication: Replication,
  topology: ClusterTopology,
  failure: Failure,
): ExplainedOutcome {
  const down = [...failure.hosts].flatMap(host =>
    topology.nodes[host]?.datacenter === unknownDatacenter ? topology.nodes[host] : [],
  )
  const hasSpareReplicas = outcome.required.every(({ needed, alive }) => needed === 0 || alive - needed >= down.length)
  if (replication.kind !== 'networkTopology' || outcome.verdict !== 'survives' || outcome.failsWith || hasSpareReplicas)
    return outcome
  return {
    ...outcome,
    verdict: 'unknown',
    ring: { fraction: null, basis: 'bounds', lower: 0, upper: 1 },
    because: msg`${down} may hold replicas, and [its|their] datacenter is unknown`,
  }
}
