/** Tests replica placement against a naive oracle, and basic properties of token rings. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  computeEffectiveOwnership,
  getReplicasAtRingPosition,
  listReplicatedRanges,
  placeReplicas,
} from '../../../../server/src/core/analysis/replicas/replica-placement.ts'
import { createTopology, type RingReplication } from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import {
  buildTokenRing,
  findRingPosition,
  resolveTokenRing,
  type TokenRing,
} from '../../../../server/src/core/analysis/ring/token-ring.ts'
import { randomCluster, randomReplication } from '../random-clusters.ts'

/** Computes the replicas of one range by walking the ring, directly from the definition of the strategy. */
function computeExpectedReplicas(ring: TokenRing, replication: RingReplication, position: number): number[] {
  const { nodes } = ring.topology
  const walk = [...ring.owners.slice(position), ...ring.owners.slice(0, position)]
  const chosen: number[] = []
  const getScope = (node: number) => (replication.kind === 'simple' ? '' : nodes[node]!.datacenter)
  for (const node of walk) {
    const rf =
      replication.kind === 'simple'
        ? replication.rf.total
        : (replication.rfByDatacenter.get(getScope(node))?.total ?? 0)
    const chosenInScope = chosen.filter(other => getScope(other) === getScope(node))
    if (chosen.includes(node) || chosenInScope.length >= rf) continue
    const getRack = (other: number) => (replication.kind === 'simple' ? `${other}` : nodes[other]!.rack)
    const rackCount = new Set(walk.filter(other => getScope(other) === getScope(node)).map(getRack)).size
    const repeats = chosenInScope.length - new Set(chosenInScope.map(getRack)).size
    if (!chosenInScope.some(other => getRack(other) === getRack(node)) || repeats < rf - rackCount) chosen.push(node)
  }
  return chosen
}

describe('replica placement', () => {
  it('matches the oracle', () => {
    fc.assert(
      fc.property(randomCluster(10), randomReplication, ({ topology }, replication) => {
        const ring = buildTokenRing(topology)
        const placement = placeReplicas(ring, replication)
        for (let i = 0; i < ring.owners.length; i++)
          expect(getReplicasAtRingPosition(placement, i)).toEqual(computeExpectedReplicas(ring, replication, i))
      }),
      { numRuns: 500 },
    )
  })

  it('marks the last replicas of a datacenter as transient', () => {
    const nodes = ['a', 'b', 'c', 'd'].map((name, i) => ({
      name,
      datacenter: 'dc1',
      rack: 'r',
      tokens: [BigInt(i)],
      tokenCount: 1,
    }))
    const ring = buildTokenRing(createTopology(nodes))
    const placement = placeReplicas(ring, {
      kind: 'networkTopology',
      rfByDatacenter: new Map([['dc1', { total: 3, transient: 1 }]]),
    })
    expect([...placement.transient!.subarray(0, 3)]).toEqual([0, 0, 1])
    // When the RF exceeds the node count, the transient replicas are dropped first.
    const oversized = placeReplicas(ring, {
      kind: 'networkTopology',
      rfByDatacenter: new Map([['dc1', { total: 5, transient: 1 }]]),
    })
    expect(oversized.transient).toBeUndefined()
  })

  it('gives ownership shares that add up to the replica count', () => {
    fc.assert(
      fc.property(randomCluster(8), randomReplication, ({ topology }, replication) => {
        const placement = placeReplicas(buildTokenRing(topology), replication)
        expect(computeEffectiveOwnership(placement)!.reduce((sum, share) => sum + share, 0)).toBeCloseTo(
          placement.replicaCount,
          9,
        )
      }),
    )
  })
})

describe('token ring', () => {
  it('names the nodes whose tokens are unknown', () => {
    const nodes = [
      { name: 'a', datacenter: 'd', rack: 'r', tokenCount: 4 },
      { name: 'b', datacenter: 'd', rack: 'r', tokens: [1n], tokenCount: 1 },
    ]
    expect(resolveTokenRing(nodes)).toEqual({ kind: 'unknown', nodes: ['a'] })
  })
  it('keeps the first owner of a duplicate token and reports the collision', () => {
    const nodes = ['a', 'b'].map(name => ({ name, datacenter: 'd', rack: 'r', tokens: [5n], tokenCount: 1 }))
    const ring = buildTokenRing(createTopology(nodes))
    expect([...ring.owners]).toEqual([0])
    expect(ring.collisions).toEqual([{ token: 5n, nodes: [0, 1] }])
  })
  it('sorts signed tokens and wraps around', () => {
    const nodes = [7n, -9223372036854775808n, 9223372036854775807n, -1n].map((token, i) => ({
      name: `n${i}`,
      datacenter: 'd',
      rack: 'r',
      tokens: [token],
      tokenCount: 1,
    }))
    const ring = buildTokenRing(createTopology(nodes))
    expect([...ring.owners]).toEqual([1, 3, 0, 2])
    expect(ring.shares!.reduce((a, b) => a + b)).toBeCloseTo(1, 12)
    expect([-5n, -1n, 0n, 8n].map(token => findRingPosition(ring, token))).toEqual([1, 1, 2, 3])
    expect(
      [...listReplicatedRanges(placeReplicas(ring, { kind: 'simple', rf: { total: 1, transient: 0 } }))][0],
    ).toEqual({
      after: 9223372036854775807n,
      upTo: -9223372036854775808n,
      replicas: ['n1'],
    })
  })
  it('supports RandomPartitioner tokens', () => {
    const nodes = [0n, 1n << 126n].map((token, i) => ({
      name: `n${i}`,
      datacenter: 'd',
      rack: 'r',
      tokens: [token],
      tokenCount: 1,
    }))
    expect([...buildTokenRing(createTopology(nodes), 'random').shares!]).toEqual([0.5, 0.5])
    expect(buildTokenRing(createTopology(nodes), 'other').shares).toBeUndefined()
  })
})
