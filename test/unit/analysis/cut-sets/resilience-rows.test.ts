/**
 * Tests minimal cut sets against a brute-force search that tries every combination of failure units, smallest first.
 */

const failureUnitKinds = Object.values(cutSetKinds).filter(kind => kind !== undefined)

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { computeResilienceRows } from '../../../../server/src/core/analysis/cut-sets/resilience-rows.ts'
import { cutSetKinds } from '../../../../server/src/core/analysis/network/failure-kinds.ts'
import { type NetworkModel, routeCodes } from '../../../../server/src/core/analysis/network/reachability.ts'
import type { ConsistencyLevel } from '../../../../server/src/core/analysis/requests/consistency-level.ts'
import { createTopology, type RingReplication } from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing, type TokenRing } from '../../../../server/src/core/analysis/ring/token-ring.ts'
import { shareOfRuns } from '../../../support/test-size.ts'
import { createPairwiseRoutes } from '../constructors.ts'
import { randomCluster, randomNetwork, randomReplication } from '../random-clusters.ts'
import { isCutSet, listCombinations, listFailureUnits } from './brute-force.ts'

const levels: ConsistencyLevel[] = [
  'ONE',
  'TWO',
  'QUORUM',
  'LOCAL_QUORUM',
  'LOCAL_ONE',
  'EACH_QUORUM',
  'ALL',
  'SERIAL',
  'LOCAL_SERIAL',
]

const requests = [
  ...levels.map(level => ({ operation: 'read' as const, level })),
  ...(['ANY', 'ONE', 'QUORUM', 'LOCAL_ONE'] as const).map(level => ({ operation: 'batch' as const, level })),
  ...(['ONE', 'TWO', 'QUORUM', 'EACH_QUORUM', 'ALL'] as const).map(level => ({ operation: 'write' as const, level })),
  ...(['ONE', 'QUORUM', 'LOCAL_QUORUM'] as const).map(level => ({ operation: 'scan' as const, level })),
]

describe('minimal cut sets', () => {
  it('match the result of a brute-force search', () => {
    fc.assert(
      fc.property(
        randomCluster(5).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.topology),
            randomReplication,
            fc.constantFrom(...requests),
            fc.nat(1),
          ),
        ),
        ([{ topology }, network, replication, request, clientIndex]) => {
          const ring = buildTokenRing(topology)
          const clientDatacenter = topology.datacenters[clientIndex % topology.datacenters.length]!
          const [row] = computeResilienceRows(
            { topology, ring, partitioner: 'murmur3', version: '5.0', ...(network ? { network } : {}) },
            [{ name: 'k', replication }],
            { operations: [request.operation], levels: [request.level], clientDatacenters: [clientDatacenter] },
          )
          for (const kind of failureUnitKinds) {
            const units = listFailureUnits(kind, topology, network, clientDatacenter).sort((a, b) =>
              a.name < b.name ? -1 : 1,
            )
            const actual = row!.smallestFatal[kind]
            let expectedSets: string[][] = []
            let size = 0
            const maxSize = Math.min(units.length, 5)
            for (; size <= maxSize; size++) {
              expectedSets = listCombinations(units, size)
                .filter(set => isCutSet(ring, network, replication, clientDatacenter, request, set))
                .map(set => set.map(unit => unit.name))
              if (expectedSets.length > 0) break
            }
            // Whether the batchlog goes to a node that is cut off is left open.
            if (request.operation === 'batch' && network && actual.count === null)
              expect(actual.size ?? actual.atLeast, kind).toBeLessThanOrEqual(expectedSets.length > 0 ? size : 99)
            else if (expectedSets.length > 0)
              expect({ kind, ...actual }).toEqual({
                kind,
                size,
                count: expectedSets.length,
                sets: expectedSets.slice(0, 10),
                basis: 'exact',
              })
            else if (units.length <= maxSize) expect({ kind, size: actual.size }).toEqual({ kind, size: null })
            else expect(actual.size ?? 99, kind).toBeGreaterThan(maxSize)
          }
        },
      ),
      { numRuns: shareOfRuns(600) },
    )
  })

  it("of a logged batch include the batchlog nodes in the coordinator's datacenter", () => {
    const nodes = ['a', 'b', 'c', 'd'].map((name, i) => ({
      name,
      datacenter: i < 3 ? 'dc1' : 'dc2',
      rack: 'r',
      tokens: [BigInt(i)],
      tokenCount: 1,
    }))
    const topology = createTopology(nodes)
    const keyspaces = [
      {
        name: 'k',
        replication: {
          kind: 'networkTopology',
          rfByDatacenter: new Map([['dc2', { total: 1, transient: 0 }]]),
        } as const,
      },
    ]
    const computeRows = (ring: TokenRing | undefined) =>
      computeResilienceRows(
        { topology, partitioner: 'murmur3', version: '5.0', ...(ring ? { ring } : {}) },
        keyspaces,
        {
          operations: ['batch'],
          levels: ['ANY', 'ONE'],
          clientDatacenters: ['dc1'],
        },
      )
    const [atAny, atOne] = computeRows(buildTokenRing(topology))
    expect(atAny!.smallestFatal.nodes).toEqual({
      size: 2,
      count: 3,
      sets: [
        ['a', 'b'],
        ['a', 'c'],
        ['b', 'c'],
      ],
      basis: 'exact',
    })
    expect(atOne!.smallestFatal.nodes).toEqual({ size: 1, count: 1, sets: [['d']], basis: 'exact' })
    expect(computeRows(undefined)[0]!.smallestFatal.nodes.size).toBe(2)
  })

  it('without tokens are no larger than with any tokens, and have the same size when reported as exact', () => {
    fc.assert(
      fc.property(
        randomCluster(7).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.topology),
            randomReplication,
            fc.constantFrom(...requests),
            fc.nat(1),
          ),
        ),
        ([{ topology, nodes }, network, replication, { operation, level }, clientIndex]) => {
          const clientDatacenter = topology.datacenters[clientIndex % topology.datacenters.length]!
          const tokenlessTopology = createTopology(nodes.map(({ tokens: _, ...node }) => node))
          const common = { partitioner: 'murmur3', version: '5.0', ...(network ? { network } : {}) } as const
          const filter = { operations: [operation], levels: [level], clientDatacenters: [clientDatacenter] }
          const [withTokens] = computeResilienceRows(
            { ...common, topology, ring: buildTokenRing(topology) },
            [{ name: 'k', replication }],
            filter,
          )
          const [withoutTokens] = computeResilienceRows(
            { ...common, topology: tokenlessTopology },
            [{ name: 'k', replication }],
            filter,
          )
          for (const kind of failureUnitKinds) {
            const [estimated, actual] = [withoutTokens!.smallestFatal[kind], withTokens!.smallestFatal[kind]]
            if (estimated.basis === 'exact') expect({ kind, size: estimated.size }).toEqual({ kind, size: actual.size })
            else
              expect(estimated.size ?? estimated.atLeast, kind).toBeLessThanOrEqual(actual.size ?? actual.atLeast ?? 99)
            expect(withoutTokens!.tolerates[kind], kind).toBeLessThanOrEqual(withTokens!.tolerates[kind])
            for (const set of estimated.sets) expect(actual.count === 1 ? actual.sets : [set]).toContainEqual(set)
          }
        },
      ),
      { numRuns: shareOfRuns(600) },
    )
  })

  it('depend only on the number of required replicas, even if one pair of nodes has no route', () => {
    const nodes = Array.from({ length: 9 }, (_, i) => ({
      name: `n${i + 1}`,
      datacenter: `dc${Math.floor(i / 3) + 1}`,
      rack: `r${(i % 3) + 1}`,
      tokens: [BigInt(i)],
      tokenCount: 1,
    }))
    const topology = createTopology(nodes)
    const rfByDatacenter = new Map(topology.datacenters.map(name => [name, { total: 3, transient: 0 }]))
    const routes = new Int32Array(81).fill(routeCodes.tunnel)
    // n5 and n9 do not list each other as peers.
    routes[4 * 9 + 8] = routes[8 * 9 + 4] = routeCodes.none
    const network: NetworkModel = {
      hosts: nodes.map(node => node.name),
      routes: createPairwiseRoutes(routes),
      chains: [],
      assumptions: [],
    }
    const rows = computeResilienceRows(
      { topology, ring: buildTokenRing(topology), network, partitioner: 'murmur3', version: '5.0' },
      [{ name: 'k', replication: { kind: 'networkTopology', rfByDatacenter } }],
      { operations: ['read'], levels: ['ONE', 'TWO', 'THREE'], clientDatacenters: ['dc1'] },
    )
    expect(rows.map(({ smallestFatal: { nodes, racks } }) => [nodes.size, nodes.count, racks.size])).toEqual([
      [9, 1, 9],
      [8, 9, 8],
      [7, 36, 7],
    ])
    expect(rows.map(({ tolerates }) => tolerates.nodes)).toEqual([8, 7, 6])
  })

  it('do not count a node that has not joined yet as a coordinator', () => {
    // Both b and the new node d reach the replica, but only b can coordinate.
    const nodes = [
      { name: 'a', datacenter: 'dc1', rack: 'r', tokens: [0n], tokenCount: 1 },
      { name: 'b', datacenter: 'dc2', rack: 'r', tokens: [1n], tokenCount: 1 },
      { name: 'd', datacenter: 'dc2', rack: 'r', tokens: [], tokenCount: 0, coordinates: false as const },
    ]
    const topology = createTopology(nodes)
    const routes = new Int32Array(9).fill(routeCodes.tunnel)
    const network: NetworkModel = {
      hosts: ['a', 'b', 'd'],
      routes: createPairwiseRoutes(routes),
      chains: [],
      assumptions: [],
    }
    const rfByDatacenter = new Map([['dc1', { total: 1, transient: 0 }]])
    const [row] = computeResilienceRows(
      { topology, ring: buildTokenRing(topology), network, partitioner: 'murmur3', version: '5.0' },
      [{ name: 'k', replication: { kind: 'networkTopology', rfByDatacenter } }],
      { operations: ['read'], levels: ['ONE'], clientDatacenters: ['dc2'] },
    )
    expect(row!.smallestFatal.tunnels).toMatchObject({ size: 1, sets: [['a/b']] })
  })

  it('report a lower bound when the search stops without a result', () => {
    // Every node in dc2 is behind its own gateway, so all seven must fail.
    const nodes = Array.from({ length: 14 }, (_, i) => ({
      name: `n${i + 1}`,
      datacenter: i < 7 ? 'dc1' : 'dc2',
      rack: 'r',
      tokens: [BigInt(i)],
      tokenCount: 1,
    }))
    const topology = createTopology(nodes)
    const size = nodes.length
    const chains = nodes.flatMap((_, a) =>
      nodes.map((_, b) => ({ via: [size + Math.max(a, b)], tunnels: [true, false] })),
    )
    const network: NetworkModel = {
      hosts: [...nodes.map(node => node.name), ...nodes.map(node => `gw-${node.name}`)],
      routes: createPairwiseRoutes(Int32Array.from({ length: size * size }, (_, i) => i)),
      chains,
      assumptions: [],
    }
    const rfByDatacenter = new Map([['dc2', { total: 7, transient: 0 }]])
    const [row] = computeResilienceRows(
      { topology, ring: buildTokenRing(topology), network, partitioner: 'murmur3', version: '5.0' },
      [{ name: 'k', replication: { kind: 'networkTopology', rfByDatacenter } }],
      { operations: ['read'], levels: ['ONE'], clientDatacenters: ['dc1'] },
    )
    expect(row!.smallestFatal.gateways).toEqual({ size: null, atLeast: 7, count: null, sets: [], basis: 'bounds' })
    expect(row!.tolerates.gateways).toBe(6)
  })

  it('name the gateways and their tunnel even without tokens', () => {
    const topology = createTopology(
      Array.from({ length: 10 }, (_, i) => ({
        name: `n${i}`,
        datacenter: i < 5 ? 'dc1' : 'dc2',
        rack: `r${i}`,
        tokenCount: 16,
      })),
    )
    const size = topology.nodes.length
    const network: NetworkModel = {
      hosts: [...topology.nodes.map(node => node.name), 'gw1', 'gw2'],
      routes: createPairwiseRoutes(
        Int32Array.from({ length: size * size }, (_, i) =>
          Math.floor(i / size) < 5 === i % size < 5 ? routeCodes.underlay : Math.floor(i / size) < 5 ? 0 : 1,
        ),
      ),
      chains: [
        { via: [10, 11], tunnels: [false, true, false] },
        { via: [11, 10], tunnels: [false, true, false] },
      ],
      assumptions: [],
    }
    const replication: RingReplication = {
      kind: 'networkTopology',
      rfByDatacenter: new Map([
        ['dc1', { total: 3, transient: 0 }],
        ['dc2', { total: 3, transient: 0 }],
      ]),
    }
    const [quorum, localQuorum] = computeResilienceRows(
      { topology, network, partitioner: 'murmur3', version: '5.0' },
      [{ name: 'k', replication }],
      { operations: ['read'], levels: ['QUORUM', 'LOCAL_QUORUM'], clientDatacenters: ['dc1'] },
    )
    expect(quorum!.smallestFatal.gateways).toEqual({ size: 1, count: null, sets: [['gw1'], ['gw2']], basis: 'exact' })
    expect(quorum!.smallestFatal.tunnels).toEqual({ size: 1, count: null, sets: [['gw1/gw2']], basis: 'exact' })
    expect(quorum!.smallestFatal.nodes).toMatchObject({ size: 3, sets: [], basis: 'exact' })
    expect(localQuorum!.smallestFatal.tunnels).toEqual({ size: null, count: 0, sets: [], basis: 'exact' })
    expect(quorum!.tolerates).toMatchObject({ gateways: 0, tunnels: 0, nodes: 2 })
  })
})
