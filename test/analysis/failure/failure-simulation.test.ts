/**
 * The simulator's promises: more losses never help, bounds hold for every ring, expected lies within its interval,
 * sentences name nodes.
 */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { ClusterView } from '../../../server/src/core/analysis/failure/cluster-view.ts'
import {
  type LossUnit,
  lossOf,
  type Network,
  route,
  tunnelName,
  tunnelsOf,
} from '../../../server/src/core/analysis/network/reachability.ts'
import { routesOfPairs } from '../../../server/src/core/analysis/network/routes.ts'
import type { Operation } from '../../../server/src/core/analysis/requests/consistency-level.ts'
import {
  clusterShape,
  type PlacedReplication,
  type RingNode,
} from '../../../server/src/core/analysis/ring/cluster-shape.ts'
import { ringOf } from '../../../server/src/core/analysis/ring/token-ring.ts'
import type { Outcome } from '../../../server/src/core/simulation/simulated-loss.ts'
import { simulateLoss } from '../../../server/src/core/simulation/simulated-loss.ts'
import { randomCluster, randomNetwork, randomReplication } from '../random-clusters.ts'

const operations: Operation[] = ['read', 'write', 'lwt', 'counter', 'batch', 'scan', 'truncate']
const nts = (factors: Record<string, number>): PlacedReplication => ({
  kind: 'networkTopology',
  factors: new Map(Object.entries(factors).map(([name, all]) => [name, { all, transient: 0 }])),
})
const keyOf = (o: Outcome) => [o.operation, o.level, o.commitLevel, o.clientDatacenter].join(' ')

describe('simulation', () => {
  it('more losses never help', () => {
    fc.assert(
      fc.property(
        randomCluster(7).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.shape),
            randomReplication,
            fc.array(fc.nat(99), { maxLength: 3 }),
            fc.array(fc.nat(99), { minLength: 1, maxLength: 2 }),
            fc.constantFrom('v1' as const, 'v2' as const),
          ),
        ),
        ([{ shape }, network, replication, some, more, paxos]) => {
          const cluster: ClusterView = {
            shape,
            ring: ringOf(shape),
            partitioner: 'murmur3',
            release: '5.0',
            paxos,
            ...(network ? { network } : {}),
          }
          const unit = (n: number): LossUnit => {
            const tunnels = network ? tunnelsOf(network) : []
            if (n % 3 === 0 && network && tunnels.length > 0) {
              const between = tunnelName(network.hosts, tunnels[n % tunnels.length]!).split('/') as [string, string]
              return { kind: 'tunnel', between }
            }
            return { kind: 'node', name: shape.nodes[n % shape.nodes.length]!.name }
          }
          const simulate = (units: readonly LossUnit[]) =>
            simulateLoss(cluster, [{ name: 'k', replication }], lossOf(shape, network, units).loss, { operations })
              .outcomes
          const before = new Map(simulate(some.map(unit)).map(outcome => [keyOf(outcome), outcome]))
          for (const outcome of simulate([...some, ...more].map(unit))) {
            // Where no replica of the clients' datacenter lives, another leads a counter, and may reach more.
            if (outcome.operation === 'counter') continue
            expect(outcome.ring.fraction!, keyOf(outcome)).toBeLessThanOrEqual(
              before.get(keyOf(outcome))!.ring.fraction! + 1e-9,
            )
          }
        },
      ),
      { numRuns: 120 },
    )
  })

  it('bounds contain the exact answer of every ring, and expected lies within its interval', () => {
    fc.assert(
      fc.property(
        randomCluster(7).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.shape),
            randomReplication,
            fc.array(fc.nat(99), { maxLength: 3 }),
          ),
        ),
        ([{ shape, nodes }, network, replication, lost]) => {
          const blind = clusterShape(nodes.map(({ tokens: _, ...node }) => node))
          const common = { partitioner: 'murmur3', release: '5.0', ...(network ? { network } : {}) } as const
          const { loss } = lossOf(
            shape,
            network,
            lost.map(n => ({ kind: 'node' as const, name: shape.nodes[n % shape.nodes.length]!.name })),
          )
          const keyspaces = [{ name: 'k', replication }]
          const exact = new Map(
            simulateLoss({ ...common, shape, ring: ringOf(shape) }, keyspaces, loss, { operations }).outcomes.map(o => [
              keyOf(o),
              o,
            ]),
          )
          for (const outcome of simulateLoss({ ...common, shape: blind }, keyspaces, loss, { operations }).outcomes) {
            const { lower, fraction, upper, basis } = outcome.ring
            expect(lower).toBeLessThanOrEqual(fraction!)
            expect(fraction!).toBeLessThanOrEqual(upper)
            if (exact.get(keyOf(outcome))!.dependsOnCoordinator)
              expect(outcome.dependsOnCoordinator, keyOf(outcome)).toBe(true)
            if (basis === 'expected') expect(['partial', 'unknown']).toContain(outcome.verdict)
            else
              expect({ key: keyOf(outcome), verdict: outcome.verdict }).toEqual({
                key: keyOf(outcome),
                verdict: exact.get(keyOf(outcome))!.verdict,
              })
          }
        },
      ),
      { numRuns: 25 },
    )
  })

  const nodes: RingNode[] = Array.from({ length: 6 }, (_, i) => ({
    name: `db${i + 1}`,
    datacenter: i < 3 ? 'dc1' : 'dc2',
    rack: `r${(i % 3) + 1}`,
    tokens: [BigInt(i) << 60n],
    tokenCount: 1,
  }))
  const shape = clusterShape(nodes)
  const cluster: ClusterView = { shape, ring: ringOf(shape), partitioner: 'murmur3', release: '5.0' }
  const shop = { name: 'shop', replication: nts({ dc1: 3, dc2: 3 }) }
  const ask = (view: ClusterView, units: readonly LossUnit[], level: 'LOCAL_QUORUM' | 'QUORUM' | 'EACH_QUORUM') =>
    simulateLoss(view, [shop], lossOf(shape, view.network, units).loss, {
      operations: ['read'],
      levels: [level],
      clientDatacenters: ['dc1'],
    }).outcomes[0]!

  it('says why, with names', () => {
    expect(
      ask(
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
    expect(ask(cluster, [{ kind: 'datacenter', name: 'dc1' }], 'LOCAL_QUORUM').because).toBe(
      'no node is up in dc1 to coordinate; after a failover to dc2 it would succeed',
    )
  })

  it('a lost gateway tunnel cuts a datacenter off', () => {
    const size = nodes.length
    const network: Network = {
      hosts: [...nodes.map(node => node.name), 'gw1', 'gw2'],
      routes: routesOfPairs(
        Int32Array.from({ length: size * size }, (_, i) =>
          nodes[Math.floor(i / size)]!.datacenter === nodes[i % size]!.datacenter
            ? route.underlay
            : Math.floor(i / size) < 3
              ? 0
              : 1,
        ),
      ),
      chains: [
        { via: [6, 7], tunnels: [false, true, false] },
        { via: [7, 6], tunnels: [false, true, false] },
      ],
      assuming: [],
    }
    const lost = { ...cluster, network }
    const tunnel: LossUnit = { kind: 'tunnel', between: ['gw2', 'gw1'] }
    expect(ask(lost, [tunnel], 'LOCAL_QUORUM').verdict).toBe('survives')
    expect(ask(lost, [tunnel], 'EACH_QUORUM')).toMatchObject({
      verdict: 'fails',
      because:
        'EACH_QUORUM needs 2 live replicas in dc2, but ranges on db4, db5 and db6 have none, because db4, db5 and db6 cannot be reached from db1',
    })
    expect(ask(lost, [{ kind: 'gateway', name: 'gw1' }], 'QUORUM').verdict).toBe('fails')
    // Without tokens, too, what is lost is named.
    const blind: ClusterView = {
      shape: clusterShape(nodes.map(({ tokens: _, ...node }) => node)),
      partitioner: 'murmur3',
      release: '5.0',
      network,
    }
    expect(ask(blind, [tunnel], 'EACH_QUORUM').because).toMatch(/no range has any with tunnel gw1\/gw2 down$/)
    expect(ask(blind, [tunnel], 'LOCAL_QUORUM').because).toMatch(/has at least 3 with tunnel gw1\/gw2 down$/)
    const both: LossUnit[] = [
      { kind: 'gateway', name: 'gw1' },
      { kind: 'node', name: 'db2' },
    ]
    expect(ask(blind, both, 'QUORUM').because).toMatch(/with db2 and gateway gw1 down$/)
    expect(ask(blind, [], 'QUORUM').because).toMatch(/with all nodes up$/)
    expect(
      lossOf(shape, network, [
        { kind: 'tunnel', between: ['db1', 'db4'] },
        { kind: 'node', name: 'nobody' },
      ]).unknownUnits,
    ).toHaveLength(2)
  })

  it('depends on the coordinator where only some reach a replica', () => {
    const size = nodes.length
    const routes = new Int32Array(size * size).fill(route.underlay)
    // db1 is the only node of dc1 that reaches dc2.
    for (const a of [1, 2]) for (const b of [3, 4, 5]) routes[a * size + b] = routes[b * size + a] = route.none
    const network: Network = {
      hosts: nodes.map(node => node.name),
      routes: routesOfPairs(routes),
      chains: [],
      assuming: [],
    }
    const outcome = ask({ ...cluster, network }, [], 'EACH_QUORUM')
    expect(outcome).toMatchObject({ verdict: 'survives', dependsOnCoordinator: true })
    expect(outcome.because).toContain('db1 succeeds, but db2 fails because it cannot reach db4, db5 and db6')
  })

  it('counts as many full copies of a transient factor as there are nodes for', () => {
    const two = clusterShape(nodes.slice(0, 2).map(({ tokens: _, ...node }) => node))
    const replication: PlacedReplication = {
      kind: 'networkTopology',
      factors: new Map([['dc1', { all: 3, transient: 2 }]]),
    }
    const from = (lost: readonly number[], level: 'QUORUM' | 'ONE') =>
      simulateLoss(
        { shape: two, partitioner: 'murmur3', release: '5.0' },
        [{ name: 'k', replication }],
        { hosts: new Set(lost), tunnels: new Set() },
        { operations: ['read'], levels: [level] },
      ).outcomes[0]!
    expect(from([], 'QUORUM').verdict).toBe('survives')
    // Either node may be the one with the full copy: then the other serves no read.
    expect(from([0], 'ONE').verdict).toBe('partial')
    const ring = ringOf(clusterShape(nodes.slice(0, 2)))
    const known = simulateLoss(
      { shape: ring.shape, ring, partitioner: 'murmur3', release: '5.0' },
      [{ name: 'k', replication }],
      { hosts: new Set([0]), tunnels: new Set() },
      { operations: ['read'], levels: ['ONE'] },
    ).outcomes[0]!
    expect(known).toMatchObject({
      verdict: 'partial',
      required: [
        { needed: 1, alive: 1 },
        { full: true, alive: 0 },
      ],
    })
    expect(known.because).toBe(
      'ONE needs 1 live full replica, but ranges on db1 and db2 have none, because db1 is down',
    )
  })

  it('gives no share of a ring whose width nobody knows', () => {
    for (const withTokens of [true, false]) {
      const own = clusterShape(withTokens ? nodes : nodes.map(({ tokens: _, ...node }) => node))
      const { outcomes, unknown } = simulateLoss(
        { shape: own, partitioner: 'other', release: '5.0', ...(withTokens ? { ring: ringOf(own, 'other') } : {}) },
        [{ name: 'k', replication: nts({ dc1: 2 }) }],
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

  it('says of a keyspace without any copy that nothing answers', () => {
    const none = simulateLoss(
      cluster,
      [{ name: 'k', replication: nts({}) }],
      { hosts: new Set(), tunnels: new Set() },
      { levels: ['ALL', 'EACH_QUORUM', 'ANY'], operations: ['read', 'write'], clientDatacenters: ['dc1'] },
    ).outcomes
    expect(none.map(({ operation, level, verdict }) => `${operation} ${level} ${verdict}`)).toEqual([
      'read ALL fails',
      'read EACH_QUORUM fails',
      'write ANY survives',
      'write ALL fails',
      'write EACH_QUORUM fails',
    ])
    expect(none[0]!.because).toBe('ALL needs 1 live replica, but the keyspace has no replicas')
  })

  it('says that a write is passed on by one node of another datacenter', () => {
    const size = nodes.length
    const routes = new Int32Array(size * size).fill(route.underlay)
    routes[3 * size + 4] = routes[4 * size + 3] = route.none
    const network: Network = {
      hosts: nodes.map(node => node.name),
      routes: routesOfPairs(routes),
      chains: [],
      assuming: [],
    }
    const { outcomes } = simulateLoss({ ...cluster, network }, [shop], lossOf(shape, network, []).loss, {
      levels: ['ALL', 'LOCAL_QUORUM'],
      operations: ['read', 'write'],
      clientDatacenters: ['dc1'],
    })
    const assuming = outcomes.filter(each => each.assuming.length > 0)
    expect(assuming.map(({ operation, level }) => `${operation} ${level}`)).toEqual(['write ALL'])
    expect(assuming[0]!.assuming[0]).toContain('forwarded in dc2 by the replica that reaches the most others')
  })

  it('judges a counter by the replicas of the clients, one of which writes it first', () => {
    const size = nodes.length
    const routes = new Int32Array(size * size).fill(route.underlay)
    // db3 reaches both, and can serve a write that db1 and db2 hold.
    routes[1] = routes[size] = route.none
    const network: Network = {
      hosts: nodes.map(node => node.name),
      routes: routesOfPairs(routes),
      chains: [],
      assuming: [],
    }
    const { outcomes } = simulateLoss(
      { ...cluster, network },
      [{ name: 'k', replication: nts({ dc1: 2 }) }],
      lossOf(shape, network, []).loss,
      { levels: ['LOCAL_QUORUM'], operations: ['write', 'counter'], clientDatacenters: ['dc1'] },
    )
    expect(outcomes.map(({ operation, verdict }) => `${operation} ${verdict}`)).toEqual([
      'write survives',
      'counter partial',
    ])
  })

  it('calls no write served that no replica of another datacenter can pass on', () => {
    const size = nodes.length
    const routes = new Int32Array(size * size).fill(route.underlay)
    const network: Network = {
      hosts: nodes.map(node => node.name),
      routes: routesOfPairs(routes),
      chains: [],
      assuming: [],
    }
    const verdicts = (view: ClusterView) =>
      simulateLoss(view, [{ name: 'k', replication: nts({ dc1: 3, dc2: 2 }) }], lossOf(shape, network, []).loss, {
        levels: ['ALL', 'QUORUM', 'SERIAL'],
        commitLevels: ['ALL'],
        operations: ['read', 'write', 'counter', 'batch', 'lwt'],
        clientDatacenters: ['dc1'],
      }).outcomes.map(({ operation, level, verdict }) => `${operation} ${level} ${verdict}`)
    const whole = verdicts({ ...cluster, network })
    expect(whole.filter(text => !text.endsWith('survives'))).toEqual([])
    // db4 and db5, db5 and db6, db4 and db6 do not talk; from dc1 all are reached.
    for (const [a, b] of [
      [3, 4],
      [4, 5],
      [3, 5],
    ] as const)
      routes[a * size + b] = routes[b * size + a] = route.none
    const parted = { ...cluster, network: { ...network } }
    const fails = ['write ALL fails', 'counter ALL fails', 'batch ALL fails']
    expect(verdicts(parted).filter(text => !text.endsWith('survives'))).toEqual(fails)
    const { ring: _, ...unknownTokens } = parted
    expect(verdicts(unknownTokens).filter(text => !text.endsWith('survives'))).toEqual(fails)
    const [write] = simulateLoss(parted, [shop], lossOf(shape, network, []).loss, {
      levels: ['EACH_QUORUM'],
      operations: ['write'],
      clientDatacenters: ['dc1'],
    }).outcomes
    expect(write!.because).toBe(
      'EACH_QUORUM needs 2 live replicas in dc2, but ranges on db4, db5 and db6 have only 1, because db4, db5 and db6 cannot all reach each other to forward the write',
    )
  })

  it('names missing tokens, and the same seed gives the same numbers', () => {
    const blind = clusterShape(nodes.map(({ tokens: _, ...node }) => node))
    const run = (seed: number) =>
      simulateLoss(
        { shape: blind, partitioner: 'murmur3', release: '5.0' },
        [{ name: 'k', replication: nts({ dc1: 2 }) }],
        { hosts: new Set([0]), tunnels: new Set() },
        { seed, levels: ['LOCAL_QUORUM'] },
      )
    expect(run(7)).toEqual(run(7))
    expect(run(7).outcomes[0]!.ring.lower).not.toBe(run(8).outcomes[0]!.ring.lower)
    expect(run(7).unknown[0]!.why).toContain('the tokens of db1, db2 and 4 more are unknown')
  })
})
