/** Tests the failure simulator on small clusters: explanations, tunnels, forwarded writes and unknown tokens. */

import { describe, expect, it } from 'vitest'
import type { SimulatedCluster } from '../../../../server/src/core/analysis/failure/simulated-cluster.ts'
import {
  type FailureUnit,
  type NetworkModel,
  resolveFailureUnits,
  routeCodes,
} from '../../../../server/src/core/analysis/network/reachability.ts'
import {
  createTopology,
  type RingNode,
  type RingReplication,
} from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing } from '../../../../server/src/core/analysis/ring/token-ring.ts'
import { createPairwiseRoutes, simulateFailure } from '../constructors.ts'

const createNtsReplication = (factors: Record<string, number>): RingReplication => ({
  kind: 'networkTopology',
  rfByDatacenter: new Map(Object.entries(factors).map(([name, rf]) => [name, { total: rf, transient: 0 }])),
})

describe('failure simulation', () => {
  const nodes: RingNode[] = Array.from({ length: 6 }, (_, i) => ({
    name: `db${i + 1}`,
    datacenter: i < 3 ? 'dc1' : 'dc2',
    rack: `r${(i % 3) + 1}`,
    tokens: [BigInt(i) << 60n],
    tokenCount: 1,
  }))
  const topology = createTopology(nodes)
  const cluster: SimulatedCluster = { topology, ring: buildTokenRing(topology), partitioner: 'murmur3', version: '5.0' }
  const shop = { name: 'shop', replication: createNtsReplication({ dc1: 3, dc2: 3 }) }
  const simulateRead = (
    view: SimulatedCluster,
    units: readonly FailureUnit[],
    level: 'LOCAL_QUORUM' | 'QUORUM' | 'EACH_QUORUM',
  ) =>
    simulateFailure(view, [shop], resolveFailureUnits(topology, view.network, units).failure, {
      operations: ['read'],
      levels: [level],
      clientDatacenters: ['dc1'],
    }).outcomes[0]!

  it('explains a verdict with the names of the nodes', () => {
    expect(
      simulateRead(
        cluster,
        [
          { kind: 'node', name: 'db1' },
          { kind: 'node', name: 'db2' },
        ],
        'LOCAL_QUORUM',
      ),
    ).toMatchObject({
      verdict: 'fails',
      required: [{ datacenter: 'dc1', needed: 2, alive: 1 }],
      because:
        'LOCAL_QUORUM needs 2 live replicas in dc1, but ranges on db1, db2 and db3 have only 1, because db1 and db2 are down',
    })
    expect(simulateRead(cluster, [{ kind: 'datacenter', name: 'dc1' }], 'LOCAL_QUORUM').because).toBe(
      'no node is up in dc1 to coordinate; after a failover to dc2 it would succeed',
    )
  })

  it('isolates a datacenter when the tunnel between the gateways is down', () => {
    const size = nodes.length
    const network: NetworkModel = {
      hosts: [...nodes.map(node => node.name), 'gw1', 'gw2'],
      routes: createPairwiseRoutes(
        Int32Array.from({ length: size * size }, (_, i) =>
          nodes[Math.floor(i / size)]!.datacenter === nodes[i % size]!.datacenter
            ? routeCodes.underlay
            : Math.floor(i / size) < 3
              ? 0
              : 1,
        ),
      ),
      chains: [
        { via: [6, 7], tunnels: [false, true, false] },
        { via: [7, 6], tunnels: [false, true, false] },
      ],
      assumptions: [],
    }
    const withGateways = { ...cluster, network }
    const tunnel: FailureUnit = { kind: 'tunnel', between: ['gw2', 'gw1'] }
    expect(simulateRead(withGateways, [tunnel], 'LOCAL_QUORUM').verdict).toBe('survives')
    expect(simulateRead(withGateways, [tunnel], 'EACH_QUORUM')).toMatchObject({
      verdict: 'fails',
      because:
        'EACH_QUORUM needs 2 live replicas in dc2, but ranges on db4, db5 and db6 have none, because db4, db5 and db6 cannot be reached from db1',
    })
    expect(simulateRead(withGateways, [{ kind: 'gateway', name: 'gw1' }], 'QUORUM').verdict).toBe('fails')
    // The explanation names the failed units even without tokens.
    const withoutTokens: SimulatedCluster = {
      topology: createTopology(nodes.map(({ tokens: _, ...node }) => node)),
      partitioner: 'murmur3',
      version: '5.0',
      network,
    }
    expect(simulateRead(withoutTokens, [tunnel], 'EACH_QUORUM').because).toMatch(
      /no range has any with tunnel gw1\/gw2 down$/,
    )
    expect(simulateRead(withoutTokens, [tunnel], 'LOCAL_QUORUM').because).toMatch(
      /has at least 3 with tunnel gw1\/gw2 down$/,
    )
    const gatewayAndNode: FailureUnit[] = [
      { kind: 'gateway', name: 'gw1' },
      { kind: 'node', name: 'db2' },
    ]
    expect(simulateRead(withoutTokens, gatewayAndNode, 'QUORUM').because).toMatch(/with db2 and gateway gw1 down$/)
    expect(simulateRead(withoutTokens, [], 'QUORUM').because).toMatch(/with all nodes up$/)
    expect(
      resolveFailureUnits(topology, network, [
        { kind: 'tunnel', between: ['db1', 'db4'] },
        { kind: 'node', name: 'nobody' },
      ]).unknownUnits,
    ).toHaveLength(2)
  })

  it('depends on the coordinator when only some coordinators reach a replica', () => {
    const size = nodes.length
    const routes = new Int32Array(size * size).fill(routeCodes.underlay)
    // db1 is the only node of dc1 that reaches dc2.
    for (const a of [1, 2]) for (const b of [3, 4, 5]) routes[a * size + b] = routes[b * size + a] = routeCodes.none
    const network: NetworkModel = {
      hosts: nodes.map(node => node.name),
      routes: createPairwiseRoutes(routes),
      chains: [],
      assumptions: [],
    }
    const outcome = simulateRead({ ...cluster, network }, [], 'EACH_QUORUM')
    expect(outcome).toMatchObject({ verdict: 'survives', dependsOnCoordinator: true })
    expect(outcome.because).toContain('db1 succeeds, but db2 fails because it cannot reach db4, db5 and db6')
  })

  it('counts the full replicas of a transient RF that exceeds the node count', () => {
    const twoNodes = createTopology(nodes.slice(0, 2).map(({ tokens: _, ...node }) => node))
    const replication: RingReplication = {
      kind: 'networkTopology',
      rfByDatacenter: new Map([['dc1', { total: 3, transient: 2 }]]),
    }
    const simulateWithDown = (downNodes: readonly number[], level: 'QUORUM' | 'ONE') =>
      simulateFailure(
        { topology: twoNodes, partitioner: 'murmur3', version: '5.0' },
        [{ name: 'k', replication }],
        { hosts: new Set(downNodes), tunnels: new Set() },
        { operations: ['read'], levels: [level] },
      ).outcomes[0]!
    expect(simulateWithDown([], 'QUORUM').verdict).toBe('survives')
    // Either node may be the full replica, and the other node alone cannot serve a read.
    expect(simulateWithDown([0], 'ONE').verdict).toBe('partial')
    const ring = buildTokenRing(createTopology(nodes.slice(0, 2)))
    const withTokens = simulateFailure(
      { topology: ring.topology, ring, partitioner: 'murmur3', version: '5.0' },
      [{ name: 'k', replication }],
      { hosts: new Set([0]), tunnels: new Set() },
      { operations: ['read'], levels: ['ONE'] },
    ).outcomes[0]!
    expect(withTokens).toMatchObject({
      verdict: 'partial',
      required: [
        { needed: 1, alive: 1 },
        { full: true, alive: 0 },
      ],
    })
    expect(withTokens.because).toBe(
      'ONE needs 1 live full replica, but ranges on db1 and db2 have none, because db1 is down',
    )
  })

  it('reports no percentage when the size of the token space is unknown', () => {
    for (const withTokens of [true, false]) {
      const testTopology = createTopology(withTokens ? nodes : nodes.map(({ tokens: _, ...node }) => node))
      const { outcomes, unknown } = simulateFailure(
        {
          topology: testTopology,
          partitioner: 'other',
          version: '5.0',
          ...(withTokens ? { ring: buildTokenRing(testTopology, 'other') } : {}),
        },
        [{ name: 'k', replication: createNtsReplication({ dc1: 2 }) }],
        { hosts: new Set([0]), tunnels: new Set() },
        { operations: ['read'], levels: ['LOCAL_QUORUM'], clientDatacenters: ['dc1'] },
      )
      expect(outcomes[0]).toMatchObject({
        verdict: 'partial',
        ring: { fraction: null, basis: 'unknown', lower: 0, upper: 1 },
      })
      expect(unknown.map(({ fact }) => fact)).toContain('width of the ring')
    }
  })

  it('fails all requests except writes at ANY for a keyspace without replicas', () => {
    const outcomes = simulateFailure(
      cluster,
      [{ name: 'k', replication: createNtsReplication({}) }],
      { hosts: new Set(), tunnels: new Set() },
      { levels: ['ALL', 'EACH_QUORUM', 'ANY'], operations: ['read', 'write'], clientDatacenters: ['dc1'] },
    ).outcomes
    expect(outcomes.map(({ operation, level, verdict }) => `${operation} ${level} ${verdict}`)).toEqual([
      'read ALL fails',
      'read EACH_QUORUM fails',
      'write ANY survives',
      'write ALL fails',
      'write EACH_QUORUM fails',
    ])
    expect(outcomes[0]!.because).toBe(
      'ALL needs 1 live replica, but the keyspace has no replicas; the request times out',
    )
  })

  it('times out the writes whose forwarder cannot reach a replica of its datacenter', () => {
    const size = nodes.length
    const routes = new Int32Array(size * size).fill(routeCodes.underlay)
    routes[3 * size + 4] = routes[4 * size + 3] = routeCodes.none
    const network: NetworkModel = {
      hosts: nodes.map(node => node.name),
      routes: createPairwiseRoutes(routes),
      chains: [],
      assumptions: [],
    }
    const { outcomes } = simulateFailure(
      { ...cluster, network },
      [shop],
      resolveFailureUnits(topology, network, []).failure,
      {
        levels: ['ALL', 'LOCAL_QUORUM'],
        operations: ['read', 'write'],
        clientDatacenters: ['dc1'],
      },
    )
    expect(outcomes.filter(({ failsWith }) => failsWith !== null)).toMatchObject([
      { operation: 'write', level: 'ALL', failsWith: 'timeout', timeouts: { share: expect.closeTo(2 / 3) } },
    ])
  })

  it('evaluates a counter write from the local replica that leads it', () => {
    const size = nodes.length
    const routes = new Int32Array(size * size).fill(routeCodes.underlay)
    // db3 reaches both db1 and db2, so it can coordinate a write to these two replicas.
    routes[1] = routes[size] = routeCodes.none
    const network: NetworkModel = {
      hosts: nodes.map(node => node.name),
      routes: createPairwiseRoutes(routes),
      chains: [],
      assumptions: [],
    }
    const { outcomes } = simulateFailure(
      { ...cluster, network },
      [{ name: 'k', replication: createNtsReplication({ dc1: 2 }) }],
      resolveFailureUnits(topology, network, []).failure,
      { levels: ['LOCAL_QUORUM'], operations: ['write', 'counter'], clientDatacenters: ['dc1'] },
    )
    expect(outcomes.map(({ operation, verdict }) => `${operation} ${verdict}`)).toEqual([
      'write survives',
      'counter partial',
    ])
  })

  it('fails a write that no replica in a remote datacenter can forward to enough others', () => {
    const size = nodes.length
    const routes = new Int32Array(size * size).fill(routeCodes.underlay)
    const network: NetworkModel = {
      hosts: nodes.map(node => node.name),
      routes: createPairwiseRoutes(routes),
      chains: [],
      assumptions: [],
    }
    const listVerdicts = (view: SimulatedCluster) =>
      simulateFailure(
        view,
        [{ name: 'k', replication: createNtsReplication({ dc1: 3, dc2: 2 }) }],
        resolveFailureUnits(topology, network, []).failure,
        {
          levels: ['ALL', 'QUORUM', 'SERIAL'],
          commitLevels: ['ALL'],
          operations: ['read', 'write', 'counter', 'batch', 'lwt'],
          clientDatacenters: ['dc1'],
        },
      ).outcomes.map(({ operation, level, verdict }) => `${operation} ${level} ${verdict}`)
    const healthy = listVerdicts({ ...cluster, network })
    expect(healthy.filter(text => !text.endsWith('survives'))).toEqual([])
    // db4, db5 and db6 cannot reach each other, but dc1 reaches all three.
    for (const [a, b] of [
      [3, 4],
      [4, 5],
      [3, 5],
    ] as const)
      routes[a * size + b] = routes[b * size + a] = routeCodes.none
    const partitioned = { ...cluster, network: { ...network } }
    const expectedFailures = ['write ALL fails', 'counter ALL fails', 'batch ALL fails']
    expect(listVerdicts(partitioned).filter(text => !text.endsWith('survives'))).toEqual(expectedFailures)
    const { ring: _, ...unknownTokens } = partitioned
    expect(listVerdicts(unknownTokens).filter(text => !text.endsWith('survives'))).toEqual(expectedFailures)
    const [write] = simulateFailure(partitioned, [shop], resolveFailureUnits(topology, network, []).failure, {
      levels: ['EACH_QUORUM'],
      operations: ['write'],
      clientDatacenters: ['dc1'],
    }).outcomes
    expect(write!.because).toBe(
      'EACH_QUORUM needs 2 live replicas in dc2, but ranges on db4, db5 and db6 have only 1, because db4, db5 and db6 cannot all reach each other to forward the write; the request times out',
    )
  })

  it('names the nodes with unknown tokens, and gives the same estimates for the same seed', () => {
    const tokenlessTopology = createTopology(nodes.map(({ tokens: _, ...node }) => node))
    const run = (seed: number) =>
      simulateFailure(
        { topology: tokenlessTopology, partitioner: 'murmur3', version: '5.0' },
        [{ name: 'k', replication: createNtsReplication({ dc1: 2 }) }],
        { hosts: new Set([0]), tunnels: new Set() },
        { seed, levels: ['LOCAL_QUORUM'] },
      )
    expect(run(7)).toEqual(run(7))
    expect(run(7).outcomes[0]!.ring.lower).not.toBe(run(8).outcomes[0]!.ring.lower)
    expect(run(7).unknown[0]!.why).toContain('the tokens of db1, db2 and 4 more are unknown')
  })
})

describe('failures without tokens', () => {
  const keyspaces = [{ dc1: 2, dc2: 3 }, { dc1: 2, dc2: 1 }, { dc2: 3 }].map((factors, index) => ({
    name: `ks${index}`,
    replication: createNtsReplication(factors),
  }))
  const createCluster = (): SimulatedCluster => ({
    topology: createTopology(
      Array.from({ length: 16 }, (_, i) => ({
        name: `db${i}`,
        datacenter: i < 8 ? 'dc1' : 'dc2',
        rack: `r${i % 4}`,
        tokenCount: i === 3 ? 8 : 4,
      })),
    ),
    partitioner: 'murmur3',
    version: '5.0',
  })
  const simulate = (cluster: SimulatedCluster, hosts: readonly number[], selected = keyspaces) =>
    simulateFailure(cluster, selected, { hosts: new Set(hosts), tunnels: new Set() }).outcomes

  it('do not depend on the failures and keyspaces that were simulated before', () => {
    const shared = createCluster()
    for (const hosts of [[0], [5], [3], [8], [0, 4], [1, 2], [2, 9]])
      expect(simulate(shared, hosts)).toEqual(keyspaces.flatMap(one => simulate(createCluster(), hosts, [one])))
  })

  it('share their estimates only if the nodes are interchangeable', () => {
    const cluster = createCluster()
    const estimate = (node: number) => simulate(cluster, [node]).find(({ ring }) => ring.basis === 'expected')!.ring
    expect(estimate(5)).toBe(estimate(0))
    expect(estimate(3).fraction).toBeLessThan(estimate(0).fraction!)
  })
})

it('a ring sorts tokens whose upper halves are equal, and keeps the first claim of a token', () => {
  const claims = [
    [0xffffffffn, -1n, 1n << 32n],
    [5n, -(1n << 63n), -0xffffffffn],
    [0x80000000n, 5n],
  ]
  const { tokens, collisions } = buildTokenRing(
    createTopology(
      claims.map((tokens, i) => ({ name: `db${i}`, datacenter: 'dc1', rack: 'r1', tokens, tokenCount: 1 })),
    ),
  )
  expect([...tokens]).toEqual([-(1n << 63n), -0xffffffffn, -1n, 5n, 0x80000000n, 0xffffffffn, 1n << 32n])
  expect(collisions).toEqual([{ token: 5n, nodes: [1, 2] }])
})
