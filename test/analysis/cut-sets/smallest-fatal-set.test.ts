/** Smallest fatal sets against the plain way: trying every combination of units, smallest first. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { resilienceRows } from '../../../server/src/core/analysis/cut-sets/smallest-fatal-set.ts'
import { type UnitKind, unitKinds } from '../../../server/src/core/analysis/cut-sets/unit-rows.ts'
import { nodesTalk } from '../../../server/src/core/analysis/network/reach-after-loss.ts'
import {
  gatewaysOf,
  type Loss,
  type Network,
  route,
  tunnelName,
  tunnelsOf,
} from '../../../server/src/core/analysis/network/reachability.ts'
import { routesOfPairs } from '../../../server/src/core/analysis/network/routes.ts'
import { placeReplicas } from '../../../server/src/core/analysis/replicas/replica-placement.ts'
import type { ConsistencyLevel, Operation } from '../../../server/src/core/analysis/requests/consistency-level.ts'
import { answerTo } from '../../../server/src/core/analysis/requests/request-answer.ts'
import { checksOf } from '../../../server/src/core/analysis/requests/request-checks.ts'
import {
  type ClusterShape,
  clusterShape,
  type PlacedReplication,
} from '../../../server/src/core/analysis/ring/cluster-shape.ts'
import { ringOf, type TokenRing } from '../../../server/src/core/analysis/ring/token-ring.ts'
import { randomCluster, randomNetwork, randomReplication } from '../random-clusters.ts'

interface Unit {
  readonly name: string
  readonly hosts: readonly number[]
  readonly tunnel?: number
}

function unitsFor(kind: UnitKind, shape: ClusterShape, network: Network | undefined, client: string): Unit[] {
  const group = (nameOf: (i: number) => string | undefined) => {
    const found = new Map<string, number[]>()
    shape.nodes.forEach((_, i) => {
      const name = nameOf(i)
      if (name !== undefined) found.set(name, [...(found.get(name) ?? []), i])
    })
    return [...found].map(([name, hosts]) => ({ name, hosts }))
  }
  switch (kind) {
    case 'nodes':
      return group(i => shape.nodes[i]!.name)
    case 'racks':
      return group(i => `${shape.nodes[i]!.datacenter}/${shape.nodes[i]!.rack}`)
    case 'datacenters':
      return group(i => (shape.nodes[i]!.datacenter === client ? undefined : shape.nodes[i]!.datacenter))
    case 'gateways':
      return network ? gatewaysOf(network).map(host => ({ name: network.hosts[host]!, hosts: [host] })) : []
    case 'tunnels':
      return network
        ? tunnelsOf(network).map(tunnel => ({
            name: tunnelName(network.hosts, tunnel),
            hosts: [],
            tunnel,
          }))
        : []
  }
}

/**
 * Whether some range is unserved from the client's datacenter; when no coordinator is left, as its former ones would
 * see it.
 */
function isFatal(
  ring: TokenRing,
  network: Network | undefined,
  replication: PlacedReplication,
  client: string,
  { operation, level }: { readonly operation: Operation; readonly level: ConsistencyLevel },
  units: readonly Unit[],
): boolean {
  const { shape } = ring
  const loss: Loss = {
    hosts: new Set(units.flatMap(unit => unit.hosts)),
    tunnels: new Set(units.flatMap(unit => (unit.tunnel === undefined ? [] : [unit.tunnel]))),
  }
  const nodes = shape.nodes.flatMap((node, i) => (node.datacenter === client ? [i] : []))
  const live = nodes.filter(node => !loss.hosts.has(node))
  const checks = checksOf({ operation, level, datacenter: client }, replication, '5.0')
  if (checks.kind === 'refused') throw new Error(checks.why)
  const placement = placeReplicas(ring, replication)
  const sees = (from: number) => {
    const others: Loss = { hosts: new Set([...loss.hosts].filter(host => host !== from)), tunnels: loss.tunnels }
    return shape.nodes.map((_, to) => !loss.hosts.has(to) && nodesTalk({ network }, others, from, to))
  }
  const views = (live.length > 0 ? live : nodes).map(sees)
  const owners = shape.ownersOfDatacenter[shape.datacenters.indexOf(client)]!
  const serves = (view: readonly boolean[], position: number) => {
    const members = [...placement.replicas.subarray(position * placement.copies, (position + 1) * placement.copies)]
    const within = (dc: string | null) => members.filter(node => dc === null || shape.nodes[node]!.datacenter === dc)
    const alive = (dc: string | null) => within(dc).filter(node => view[node]).length
    // One of the replicas in each other datacenter passes a write on.
    const taking = (dc: string | null) =>
      shape.datacenters
        .filter(name => dc === null || dc === name)
        .map(name => {
          const reached = within(name).filter(node => view[node])
          if (name === client) return reached.length
          const passed = reached.map(a => reached.filter(b => nodesTalk({ network }, loss, a, b)).length)
          return Math.max(0, ...passed)
        })
        .reduce((a, b) => a + b, 0)
    const answer = answerTo(checks.checks, {
      alive,
      taking,
      fullAlive: alive,
      placed: dc => within(dc).length,
      // A datacenter of one node has no second one for the batchlog.
      localNodes: owners.length < 2 ? 0 : owners.length,
      localAlive: owners.filter(node => view[node]).length,
      everyNode: true,
    })
    return answer.kind === 'ok'
  }
  const positions = [...ring.owners.keys()]
  return operation === 'scan'
    ? !views.some(view => positions.every(position => serves(view, position)))
    : positions.some(position => !views.some(view => serves(view, position)))
}

function combinations<T>(items: readonly T[], size: number): T[][] {
  if (size === 0) return [[]]
  return items.flatMap((item, i) => combinations(items.slice(i + 1), size - 1).map(rest => [item, ...rest]))
}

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

describe('smallest fatal sets', () => {
  it('are those that trying every combination finds', () => {
    fc.assert(
      fc.property(
        randomCluster(5).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.shape),
            randomReplication,
            fc.constantFrom(...requests),
            fc.nat(1),
          ),
        ),
        ([{ shape }, network, replication, request, which]) => {
          const ring = ringOf(shape)
          const client = shape.datacenters[which % shape.datacenters.length]!
          const [row] = resilienceRows(
            { shape, ring, partitioner: 'murmur3', release: '5.0', ...(network ? { network } : {}) },
            [{ name: 'k', replication }],
            { operations: [request.operation], levels: [request.level], clientDatacenters: [client] },
          )
          for (const kind of unitKinds) {
            const units = unitsFor(kind, shape, network, client).sort((a, b) => (a.name < b.name ? -1 : 1))
            const got = row!.smallestFatal[kind]
            let found: string[][] = []
            let size = 0
            const upTo = Math.min(units.length, 5)
            for (; size <= upTo; size++) {
              found = combinations(units, size)
                .filter(set => isFatal(ring, network, replication, client, request, set))
                .map(set => set.map(unit => unit.name))
              if (found.length > 0) break
            }
            if (found.length > 0)
              expect({ kind, ...got }).toEqual({
                kind,
                size,
                count: found.length,
                sets: found.slice(0, 10),
                basis: 'exact',
              })
            else if (units.length <= upTo) expect({ kind, size: got.size }).toEqual({ kind, size: null })
            else expect(got.size ?? 99, kind).toBeGreaterThan(upTo)
          }
        },
      ),
      { numRuns: 600 },
    )
  })

  it('of a logged batch count the nodes of its datacenter, too', () => {
    const nodes = ['a', 'b', 'c', 'd'].map((name, i) => ({
      name,
      datacenter: i < 3 ? 'dc1' : 'dc2',
      rack: 'r',
      tokens: [BigInt(i)],
      tokenCount: 1,
    }))
    const shape = clusterShape(nodes)
    const keyspaces = [
      {
        name: 'k',
        replication: { kind: 'networkTopology', factors: new Map([['dc2', { all: 1, transient: 0 }]]) } as const,
      },
    ]
    const ask = (ring: TokenRing | undefined) =>
      resilienceRows({ shape, partitioner: 'murmur3', release: '5.0', ...(ring ? { ring } : {}) }, keyspaces, {
        operations: ['batch'],
        levels: ['ANY', 'ONE'],
        clientDatacenters: ['dc1'],
      })
    const [any, one] = ask(ringOf(shape))
    expect(any!.smallestFatal.nodes).toEqual({
      size: 2,
      count: 3,
      sets: [
        ['a', 'b'],
        ['a', 'c'],
        ['b', 'c'],
      ],
      basis: 'exact',
    })
    expect(one!.smallestFatal.nodes).toEqual({ size: 1, count: 1, sets: [['d']], basis: 'exact' })
    expect(ask(undefined)[0]!.smallestFatal.nodes.size).toBe(2)
  })

  it('without tokens are no larger than with any, and the same where they are exact', () => {
    fc.assert(
      fc.property(
        randomCluster(7).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.shape),
            randomReplication,
            fc.constantFrom(...requests),
            fc.nat(1),
          ),
        ),
        ([{ shape, nodes }, network, replication, { operation, level }, which]) => {
          const client = shape.datacenters[which % shape.datacenters.length]!
          const blind = clusterShape(nodes.map(({ tokens: _, ...node }) => node))
          const common = { partitioner: 'murmur3', release: '5.0', ...(network ? { network } : {}) } as const
          const filter = { operations: [operation], levels: [level], clientDatacenters: [client] }
          const [exact] = resilienceRows(
            { ...common, shape, ring: ringOf(shape) },
            [{ name: 'k', replication }],
            filter,
          )
          const [free] = resilienceRows({ ...common, shape: blind }, [{ name: 'k', replication }], filter)
          for (const kind of unitKinds) {
            const [a, b] = [free!.smallestFatal[kind], exact!.smallestFatal[kind]]
            if (a.basis === 'exact') expect({ kind, size: a.size }).toEqual({ kind, size: b.size })
            else expect(a.size ?? a.atLeast, kind).toBeLessThanOrEqual(b.size ?? b.atLeast ?? 99)
            expect(free!.tolerates[kind], kind).toBeLessThanOrEqual(exact!.tolerates[kind])
            for (const set of a.sets) expect(b.count === 1 ? b.sets : [set]).toContainEqual(set)
          }
        },
      ),
      { numRuns: 600 },
    )
  })

  it('are as large as the copies that are needed, though some pair has no path', () => {
    const nodes = Array.from({ length: 9 }, (_, i) => ({
      name: `n${i + 1}`,
      datacenter: `dc${Math.floor(i / 3) + 1}`,
      rack: `r${(i % 3) + 1}`,
      tokens: [BigInt(i)],
      tokenCount: 1,
    }))
    const shape = clusterShape(nodes)
    const factors = new Map(shape.datacenters.map(name => [name, { all: 3, transient: 0 }]))
    const routes = new Int32Array(81).fill(route.tunnel)
    // n5 and n9 do not list each other.
    routes[4 * 9 + 8] = routes[8 * 9 + 4] = route.none
    const network: Network = {
      hosts: nodes.map(node => node.name),
      routes: routesOfPairs(routes),
      chains: [],
      assuming: [],
    }
    const rows = resilienceRows(
      { shape, ring: ringOf(shape), network, partitioner: 'murmur3', release: '5.0' },
      [{ name: 'k', replication: { kind: 'networkTopology', factors } }],
      { operations: ['read'], levels: ['ONE', 'TWO', 'THREE'], clientDatacenters: ['dc1'] },
    )
    expect(rows.map(({ smallestFatal: { nodes, racks } }) => [nodes.size, nodes.count, racks.size])).toEqual([
      [9, 1, 9],
      [8, 9, 8],
      [7, 36, 7],
    ])
    expect(rows.map(({ tolerates }) => tolerates.nodes)).toEqual([8, 7, 6])
  })

  it('count no node as a coordinator that has yet to join', () => {
    // b is reached by c, and so is the new node d; only b may be asked.
    const nodes = [
      { name: 'a', datacenter: 'dc1', rack: 'r', tokens: [0n], tokenCount: 1 },
      { name: 'b', datacenter: 'dc2', rack: 'r', tokens: [1n], tokenCount: 1 },
      { name: 'd', datacenter: 'dc2', rack: 'r', tokens: [], tokenCount: 0, coordinates: false as const },
    ]
    const shape = clusterShape(nodes)
    const routes = new Int32Array(9).fill(route.tunnel)
    const network: Network = { hosts: ['a', 'b', 'd'], routes: routesOfPairs(routes), chains: [], assuming: [] }
    const factors = new Map([['dc1', { all: 1, transient: 0 }]])
    const [row] = resilienceRows(
      { shape, ring: ringOf(shape), network, partitioner: 'murmur3', release: '5.0' },
      [{ name: 'k', replication: { kind: 'networkTopology', factors } }],
      { operations: ['read'], levels: ['ONE'], clientDatacenters: ['dc2'] },
    )
    expect(row!.smallestFatal.tunnels).toMatchObject({ size: 1, sets: [['a/b']] })
  })

  it('say how far a search went that ended before an answer', () => {
    // Every node of dc1 is behind a gateway of its own, and so is every node of dc2: 14 gateways.
    const nodes = Array.from({ length: 14 }, (_, i) => ({
      name: `n${i + 1}`,
      datacenter: i < 7 ? 'dc1' : 'dc2',
      rack: 'r',
      tokens: [BigInt(i)],
      tokenCount: 1,
    }))
    const shape = clusterShape(nodes)
    const size = nodes.length
    const chains = nodes.flatMap((_, a) =>
      nodes.map((_, b) => ({ via: [size + a, size + b], tunnels: [false, true, false] })),
    )
    const network: Network = {
      hosts: [...nodes.map(node => node.name), ...nodes.map(node => `gw-${node.name}`)],
      routes: routesOfPairs(Int32Array.from({ length: size * size }, (_, i) => i)),
      chains,
      assuming: [],
    }
    const factors = new Map([['dc2', { all: 7, transient: 0 }]])
    const [row] = resilienceRows(
      { shape, ring: ringOf(shape), network, partitioner: 'murmur3', release: '5.0' },
      [{ name: 'k', replication: { kind: 'networkTopology', factors } }],
      { operations: ['read'], levels: ['ONE'], clientDatacenters: ['dc1'] },
    )
    expect(row!.smallestFatal.gateways).toEqual({ size: null, atLeast: 7, count: null, sets: [], basis: 'bounds' })
    expect(row!.tolerates.gateways).toBe(6)
  })

  it('names gateways and their tunnel also without tokens', () => {
    const shape = clusterShape(
      Array.from({ length: 10 }, (_, i) => ({
        name: `n${i}`,
        datacenter: i < 5 ? 'dc1' : 'dc2',
        rack: `r${i}`,
        tokenCount: 16,
      })),
    )
    const size = shape.nodes.length
    const network: Network = {
      hosts: [...shape.nodes.map(node => node.name), 'gw1', 'gw2'],
      routes: routesOfPairs(
        Int32Array.from({ length: size * size }, (_, i) =>
          Math.floor(i / size) < 5 === i % size < 5 ? route.underlay : Math.floor(i / size) < 5 ? 0 : 1,
        ),
      ),
      chains: [
        { via: [10, 11], tunnels: [false, true, false] },
        { via: [11, 10], tunnels: [false, true, false] },
      ],
      assuming: [],
    }
    const replication: PlacedReplication = {
      kind: 'networkTopology',
      factors: new Map([
        ['dc1', { all: 3, transient: 0 }],
        ['dc2', { all: 3, transient: 0 }],
      ]),
    }
    const [quorum, local] = resilienceRows(
      { shape, network, partitioner: 'murmur3', release: '5.0' },
      [{ name: 'k', replication }],
      { operations: ['read'], levels: ['QUORUM', 'LOCAL_QUORUM'], clientDatacenters: ['dc1'] },
    )
    expect(quorum!.smallestFatal.gateways).toEqual({ size: 1, count: null, sets: [['gw1'], ['gw2']], basis: 'exact' })
    expect(quorum!.smallestFatal.tunnels).toEqual({ size: 1, count: null, sets: [['gw1/gw2']], basis: 'exact' })
    expect(quorum!.smallestFatal.nodes).toMatchObject({ size: 3, sets: [], basis: 'exact' })
    expect(local!.smallestFatal.tunnels).toEqual({ size: null, count: 0, sets: [], basis: 'exact' })
    expect(quorum!.tolerates).toMatchObject({ gateways: 0, tunnels: 0, nodes: 2 })
  })
})
