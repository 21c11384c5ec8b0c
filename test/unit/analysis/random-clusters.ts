/**
 * Generators of small random clusters for property tests: locations, tokens, replication, and networks with gateways.
 */

import fc from 'fast-check'
import {
  type GatewayChain,
  type NetworkModel,
  routeCodes,
} from '../../../server/src/core/analysis/network/reachability.ts'
import {
  createRouteTableFromNodeGroups,
  getRouteBetweenNodes,
} from '../../../server/src/core/analysis/network/route-table.ts'
import {
  type ClusterTopology,
  createTopology,
  type RingNode,
  type RingReplication,
} from '../../../server/src/core/analysis/ring/cluster-topology.ts'
import { createPairwiseRoutes } from './constructors.ts'

export interface RandomCluster {
  readonly nodes: readonly RingNode[]
  readonly topology: ClusterTopology
}

const token = fc.bigInt({ min: -(1n << 63n) + 1n, max: (1n << 63n) - 1n })

export const randomCluster = (maxNodes = 7): fc.Arbitrary<RandomCluster> =>
  fc
    .record({
      places: fc.array(fc.record({ datacenter: fc.nat(1), rack: fc.nat(2) }), { minLength: 1, maxLength: maxNodes }),
      tokenCount: fc.integer({ min: 1, max: 3 }),
    })
    .chain(({ places: locations, tokenCount }) =>
      fc
        .uniqueArray(token, { minLength: locations.length * tokenCount, maxLength: locations.length * tokenCount })
        .map(tokens => {
          const nodes = locations.map((location, i) => ({
            name: `n${i + 1}`,
            datacenter: `dc${location.datacenter + 1}`,
            rack: `r${location.rack + 1}`,
            tokens: tokens.slice(i * tokenCount, (i + 1) * tokenCount),
            tokenCount,
          }))
          return { nodes, topology: createTopology(nodes) }
        }),
    )

export const randomReplication: fc.Arbitrary<RingReplication> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.tuple(fc.nat(4), fc.nat(3)).map(
      ([a, b]): RingReplication => ({
        kind: 'networkTopology',
        rfByDatacenter: new Map(
          [
            a > 0 ? [['dc1', { total: a, transient: 0 }] as const] : [],
            b > 0 ? [['dc2', { total: b, transient: 0 }] as const] : [],
          ].flat(),
        ),
      }),
    ),
  },
  {
    weight: 1,
    arbitrary: fc
      .integer({ min: 1, max: 4 })
      .map((rf): RingReplication => ({ kind: 'simple', rf: { total: rf, transient: 0 } })),
  },
)

/** Generates no network, a full mesh, one gateway per datacenter, a hub, or an arbitrary mix of routes. */
export function randomNetwork(topology: ClusterTopology): fc.Arbitrary<NetworkModel | undefined> {
  const size = topology.nodes.length
  const hosts = [...topology.nodes.map(node => node.name), 'gw1', 'gw2']
  const createNetwork = (
    getRoute: (a: number, b: number) => number,
    chains: readonly GatewayChain[],
  ): NetworkModel => ({
    hosts,
    chains,
    assumptions: [],
    routes: createPairwiseRoutes(
      Int32Array.from({ length: size * size }, (_, i) => getRoute(Math.floor(i / size), i % size)),
    ),
  })
  const getDatacenter = (node: number) => topology.nodes[node]!.datacenter
  const mesh = createNetwork(() => routeCodes.tunnel, [])
  const crossDatacenterMesh = createNetwork(
    (a, b) => (getDatacenter(a) === getDatacenter(b) ? routeCodes.underlay : routeCodes.tunnel),
    [],
  )
  const dedicatedGateways = createNetwork(
    (a, b) => (getDatacenter(a) === getDatacenter(b) ? routeCodes.underlay : getDatacenter(a) === 'dc1' ? 0 : 1),
    [
      { via: [size, size + 1], tunnels: [false, true, false] },
      { via: [size + 1, size], tunnels: [false, true, false] },
    ],
  )
  const findFirstNode = (name: string) => topology.nodes.findIndex(node => node.datacenter === name)
  const [g1, g2] = [findFirstNode('dc1'), findFirstNode('dc2')]
  const nodeGateways =
    g1 < 0 || g2 < 0
      ? mesh
      : createNetwork(
          (a, b) => {
            if (getDatacenter(a) === getDatacenter(b)) return routeCodes.underlay
            const [localGateway, remoteGateway] = getDatacenter(a) === 'dc1' ? [g1, g2] : [g2, g1]
            if (a === localGateway && b === remoteGateway) return routeCodes.tunnel
            const chainOffset = getDatacenter(a) === 'dc1' ? 0 : 3
            return a === localGateway ? chainOffset + 1 : b === remoteGateway ? chainOffset + 2 : chainOffset
          },
          [
            { via: [g1, g2], tunnels: [false, true, false] },
            { via: [g2], tunnels: [true, false] },
            { via: [g1], tunnels: [false, true] },
            { via: [g2, g1], tunnels: [false, true, false] },
            { via: [g1], tunnels: [true, false] },
            { via: [g2], tunnels: [false, true] },
          ],
        )
  const hub = createNetwork(
    (a, b) => (a === 0 || b === 0 ? routeCodes.tunnel : 0),
    [{ via: [0], tunnels: [true, true] }],
  )
  const mixed = fc
    .array(fc.constantFrom(routeCodes.tunnel, routeCodes.underlay, routeCodes.tunnel, routeCodes.none, 0), {
      minLength: size * size,
      maxLength: size * size,
    })
    .map(pairRoutes =>
      createNetwork(
        (a, b) => pairRoutes[Math.min(a, b) * size + Math.max(a, b)]!,
        [{ via: [size], tunnels: [true, true] }],
      ),
    )
  const anyNetwork = fc.oneof(
    fc.constant(undefined),
    fc.constant(mesh),
    fc.constant(crossDatacenterMesh),
    fc.constant(dedicatedGateways),
    fc.constant(nodeGateways),
    fc.constant(hub),
    mixed,
  )
  return fc
    .tuple(anyNetwork, fc.boolean())
    .map(([network, isGrouped]) => (network && isGrouped ? groupEquivalentNodes(network) : network))
}

/** Returns the same routes, stored between groups of nodes that have identical routes to and from all other nodes. */
function groupEquivalentNodes(network: NetworkModel): NetworkModel {
  const way = (from: number, to: number) => getRouteBetweenNodes(network.routes, from, to)
  const nodes = network.routes.groups.flat()
  const isEquivalent = (a: number, b: number) =>
    way(a, b) === way(b, a) &&
    nodes.every(
      other => other === a || other === b || (way(a, other) === way(b, other) && way(other, a) === way(other, b)),
    )
  const groups: number[][] = []
  for (const node of nodes) {
    const existing = groups.find(group => group.every(other => isEquivalent(node, other)))
    if (existing) existing.push(node)
    else groups.push([node])
  }
  const routes = createRouteTableFromNodeGroups(groups, (from, to) =>
    way(groups[from]![0]!, groups[to]![from === to ? 1 : 0] ?? 0),
  )
  return { ...network, routes }
}
