/**
 * Gives nodes whose datacenter is unknown a place in a simulation.
 *
 * If the files name at most one datacenter, the nodes are assumed to be in it. Otherwise any guess could produce a
 * false all-clear, so they form a placeholder datacenter that holds no NetworkTopologyStrategy replicas, and results
 * are widened by `allowForUnplacedNodes`.
 */
import type { Loss } from '../analysis/network/reachability.ts'
import { type ClusterShape, type Replication, unknownDatacenter } from '../analysis/ring/cluster-shape.ts'
import { say } from '../format/say.ts'
import type { Cluster, Datacenter } from '../model/cluster/cluster.ts'
import { datacenterName } from '../model/names.ts'
import type { Outcome } from './simulated-loss.ts'

export interface AssumedDatacenters {
  /** The cluster's datacenters, with every node in one of them. */
  readonly datacenters: readonly Datacenter[]
  readonly assumption: string
  /** The nodes form the placeholder datacenter beside others that exist. */
  readonly hasUnplacedNodes: boolean
}

/** `namedDatacenters` are those that the replication of some keyspace names. Undefined if no assumption is needed. */
export function assumeDatacenters(
  cluster: Cluster,
  namedDatacenters: readonly string[],
): AssumedDatacenters | undefined {
  const { datacenters, nodesWithoutDatacenter: nodes } = cluster
  if (nodes.length === 0) return undefined
  const candidates = [...new Set([...datacenters.map(({ name }) => name), ...namedDatacenters])]
  const name = datacenterName(candidates.length === 1 ? candidates[0]! : unknownDatacenter)
  const existing = datacenters.find(datacenter => datacenter.name === name)
  const assumed: Datacenter = {
    kind: 'datacenter',
    name,
    cluster,
    racks: [],
    declared: undefined,
    span: nodes[0]!.span,
    ...existing,
    nodes: [...(existing?.nodes ?? []), ...nodes],
    racksUnknown: true,
  }
  const hasUnplacedNodes = datacenters.length > 0 && !existing
  const place = name === unknownDatacenter ? 'one datacenter' : `datacenter ${name}`
  const consequence = hasUnplacedNodes
    ? 'Results that depend on it are reported as unknown.'
    : say`${nodes.length === 1 ? 'It is' : 'They are'} assumed to be in ${place}.`
  return {
    datacenters: [...datacenters.filter(datacenter => datacenter !== existing), assumed],
    assumption: say`The datacenter of ${nodes} is unknown. ${consequence}`,
    hasUnplacedNodes,
  }
}

/**
 * An unplaced node that is down can take at most one replica from each range, whichever datacenter it is in. A request
 * therefore succeeds for certain only if it has that many replicas to spare.
 */
export function allowForUnplacedNodes(
  outcome: Outcome,
  replication: Replication,
  shape: ClusterShape,
  loss: Loss,
): Outcome {
  const down = [...loss.hosts].flatMap(host =>
    shape.nodes[host]?.datacenter === unknownDatacenter ? shape.nodes[host] : [],
  )
  const hasSpareReplicas = outcome.required.every(({ needed, alive }) => needed === 0 || alive - needed >= down.length)
  if (replication.kind !== 'networkTopology' || outcome.verdict !== 'survives' || hasSpareReplicas) return outcome
  return {
    ...outcome,
    verdict: 'unknown',
    ring: { fraction: null, basis: 'bounds', lower: 0, upper: 1 },
    because: say`${down} may hold replicas, and [its|their] datacenter is unknown`,
  }
}
