/** Brute-force reference for minimal cut sets, which enumerates failures and evaluates each one. */
import type { FailureUnitKind } from '../../../../server/src/core/analysis/cut-sets/failure-units.ts'
import { canNodesCommunicate } from '../../../../server/src/core/analysis/network/coordinator-groups.ts'
import {
  type Failure,
  formatTunnelName,
  listGateways,
  listUsedTunnels,
  type NetworkModel,
  noFailure,
} from '../../../../server/src/core/analysis/network/reachability.ts'
import { placeReplicas } from '../../../../server/src/core/analysis/replicas/replica-placement.ts'
import type {
  ConsistencyLevel,
  RequestOperation,
} from '../../../../server/src/core/analysis/requests/consistency-level.ts'
import { getRequestRequirements } from '../../../../server/src/core/analysis/requests/request-requirements.ts'
import { evaluateRequirements } from '../../../../server/src/core/analysis/requests/request-result.ts'
import type { ClusterTopology, RingReplication } from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import type { TokenRing } from '../../../../server/src/core/analysis/ring/token-ring.ts'

interface FailureUnit {
  readonly name: string
  readonly hosts: readonly number[]
  readonly tunnel?: number
}

export function listFailureUnits(
  kind: FailureUnitKind,
  topology: ClusterTopology,
  network: NetworkModel | undefined,
  clientDatacenter: string,
): FailureUnit[] {
  const groupNodes = (getGroupName: (i: number) => string | undefined) => {
    const hostsByName = new Map<string, number[]>()
    topology.nodes.forEach((_, i) => {
      const name = getGroupName(i)
      if (name !== undefined) hostsByName.set(name, [...(hostsByName.get(name) ?? []), i])
    })
    return [...hostsByName].map(([name, hosts]) => ({ name, hosts }))
  }
  switch (kind) {
    case 'nodes':
      return groupNodes(i => topology.nodes[i]!.name)
    case 'racks':
      return groupNodes(i => `${topology.nodes[i]!.datacenter}/${topology.nodes[i]!.rack}`)
    case 'datacenters':
      return groupNodes(i =>
        topology.nodes[i]!.datacenter === clientDatacenter ? undefined : topology.nodes[i]!.datacenter,
      )
    case 'gateways':
      return network ? listGateways(network).map(host => ({ name: network.hosts[host]!, hosts: [host] })) : []
    case 'tunnels':
      return network
        ? listUsedTunnels(network).map(tunnel => ({
            name: formatTunnelName(network.hosts, tunnel),
            hosts: [],
            tunnel,
          }))
        : []
  }
}

/**
 * Checks whether a request for some range fails on some coordinator with some forwarder. If all coordinators are down,
 * only the live replicas count.
 */
export function isCutSet(
  ring: TokenRing,
  network: NetworkModel | undefined,
  replication: RingReplication,
  clientDatacenter: string,
  { operation, level }: { readonly operation: RequestOperation; readonly level: ConsistencyLevel },
  units: readonly FailureUnit[],
): boolean {
  const { topology } = ring
  const failure: Failure = {
    hosts: new Set(units.flatMap(unit => unit.hosts)),
    tunnels: new Set(units.flatMap(unit => (unit.tunnel === undefined ? [] : [unit.tunnel]))),
  }
  const coordinators = topology.nodes.flatMap((node, i) => (node.datacenter === clientDatacenter ? [i] : []))
  const liveCoordinators = coordinators.filter(node => !failure.hosts.has(node))
  const requirements = getRequestRequirements({ operation, level, datacenter: clientDatacenter }, replication, '5.0')
  if (requirements.kind === 'refused') throw new Error(requirements.reason)
  const placement = placeReplicas(ring, replication)
  const computeView = (from: number) =>
    topology.nodes.map((_, to) => canNodesCommunicate({ network }, failure, from, to))
  const listSeenUp = (from: number) => {
    const connected = new Set([from])
    for (const node of connected)
      for (const [to, isReached] of computeView(node).entries()) if (isReached) connected.add(to)
    return [...connected].filter(to => canNodesCommunicate({ network }, noFailure, from, to))
  }
  const views =
    liveCoordinators.length > 0
      ? liveCoordinators.map(from => ({ view: computeView(from), seenUp: listSeenUp(from) }))
      : [{ view: topology.nodes.map((_, node) => !failure.hosts.has(node)), seenUp: undefined }]
  const owners = topology.ownersByDatacenter[topology.datacenters.indexOf(clientDatacenter)]!
  const isAvailable = ({ view, seenUp }: (typeof views)[number], position: number) => {
    const replicas = [
      ...placement.replicas.subarray(position * placement.replicaCount, (position + 1) * placement.replicaCount),
    ]
    const listReplicas = (dc: string | null) =>
      replicas.filter(node => dc === null || topology.nodes[node]!.datacenter === dc)
    const alive = (dc: string | null) => listReplicas(dc).filter(node => view[node]).length
    // In each remote datacenter, one replica forwards the write to the others.
    const receiving = (dc: string | null) =>
      topology.datacenters
        .filter(name => dc === null || dc === name)
        .map(name => {
          const reached = listReplicas(name).filter(node => view[node])
          if (name === clientDatacenter || !seenUp) return reached.length
          const forwardedCounts = listReplicas(name)
            .filter(node => seenUp.includes(node))
            .map(a => reached.filter(b => view[a] && canNodesCommunicate({ network }, failure, a, b)).length)
          return Math.min(reached.length, ...forwardedCounts)
        })
        .reduce((a, b) => a + b, 0)
    const result = evaluateRequirements(requirements.requirements, {
      alive,
      receiving,
      fullAlive: alive,
      placed: dc => listReplicas(dc).length,
      // A datacenter with one node has no second node for the batchlog.
      localNodes: owners.length < 2 ? 0 : owners.length,
      localAlive: owners.filter(node => view[node]).length,
      reachesAllNodes: true,
    })
    return result.kind === 'ok'
  }
  const positions = [...ring.owners.keys()]
  return positions.some(position => views.some(view => !isAvailable(view, position)))
}

export function listCombinations<T>(items: readonly T[], size: number): T[][] {
  if (size === 0) return [[]]
  return items.flatMap((item, i) => listCombinations(items.slice(i + 1), size - 1).map(rest => [item, ...rest]))
}
