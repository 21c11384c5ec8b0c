/** Losing a restart batch leaves everything served, as the simulator sees it. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { restartBatches, usualWorkloads } from '../../../server/src/core/analysis/cut-sets/restart-batches.ts'
import type { ClusterView } from '../../../server/src/core/analysis/failure/cluster-view.ts'
import { fullMesh, lossOf, route } from '../../../server/src/core/analysis/network/reachability.ts'
import { routesOfPairs } from '../../../server/src/core/analysis/network/routes.ts'
import { clusterShape, type PlacedReplication } from '../../../server/src/core/analysis/ring/cluster-shape.ts'
import { ringOf } from '../../../server/src/core/analysis/ring/token-ring.ts'
import { simulateLoss } from '../../../server/src/core/simulation/simulated-loss.ts'
import { randomCluster, randomNetwork, randomReplication } from '../random-clusters.ts'

const nts = (factors: Record<string, number>): PlacedReplication => ({
  kind: 'networkTopology',
  factors: new Map(Object.entries(factors).map(([name, all]) => [name, { all, transient: 0 }])),
})

describe('restart batches', () => {
  it('follow racks where there are as many as replicas, also without tokens', () => {
    const nodes = Array.from({ length: 12 }, (_, i) => ({
      name: `n${String(i + 1).padStart(2, '0')}`,
      datacenter: `dc${1 + (i % 2)}`,
      rack: `r${1 + (Math.floor(i / 2) % 3)}`,
      tokenCount: 16,
    }))
    const shape = clusterShape(nodes)
    const plan = restartBatches({ shape, partitioner: 'murmur3', release: '5.0' }, [
      { name: 'shop', replication: nts({ dc1: 3, dc2: 3 }) },
    ])
    expect(plan).toEqual({
      batches: [
        ['n01', 'n02', 'n07', 'n08'],
        ['n03', 'n04', 'n09', 'n10'],
        ['n05', 'n06', 'n11', 'n12'],
      ],
      unserved: [],
      nothingKnown: false,
    })
  })

  it('give up what no single node may leave', () => {
    const nodes = ['a', 'b', 'c'].map(name => ({ name, datacenter: 'dc1', rack: name, tokenCount: 16 }))
    const cluster: ClusterView = { shape: clusterShape(nodes), partitioner: 'murmur3', release: '5.0' }
    const plan = restartBatches(cluster, [
      { name: 'once', replication: nts({ dc1: 1 }) },
      { name: 'thrice', replication: nts({ dc1: 3 }) },
    ])
    expect(plan.batches).toEqual([['a'], ['b'], ['c']])
    expect(new Set(plan.unserved.map(workload => workload.keyspace))).toEqual(new Set(['once']))
  })

  it('are single nodes where no keyspace with copies is known', () => {
    const nodes = ['b', 'a'].map(name => ({ name, datacenter: 'dc1', rack: name, tokenCount: 16 }))
    const cluster: ClusterView = { shape: clusterShape(nodes), partitioner: 'murmur3', release: '5.0' }
    for (const keyspaces of [[], [{ name: 'none', replication: nts({}) }]])
      expect(restartBatches(cluster, keyspaces)).toEqual({
        batches: [['a'], ['b']],
        unserved: [],
        nothingKnown: true,
      })
  })

  it('keep a workload served that only its one coordinator interrupts alone', () => {
    const nodes = ['a', 'b', 'c', 'd'].map((name, i) => ({
      name,
      datacenter: i === 0 ? 'dc1' : 'dc2',
      rack: 'r',
      tokens: [BigInt(i)],
      tokenCount: 1,
    }))
    const shape = clusterShape(nodes)
    for (const ring of [ringOf(shape), undefined]) {
      const cluster: ClusterView = { shape, partitioner: 'murmur3', release: '5.0', ...(ring ? { ring } : {}) }
      const replication = nts({ dc2: 3 })
      const workload = { keyspace: 'k', operation: 'read', level: 'QUORUM', clientDatacenter: 'dc1' } as const
      const plan = restartBatches(cluster, [{ name: 'k', replication }], [workload])
      expect(plan.batches.filter(batch => !batch.includes('a')).every(batch => batch.length === 1)).toBe(true)
      expect(plan.unserved).toEqual([workload])
    }
  })

  it('never take the last coordinators where unknown tokens decide whether one may go', () => {
    const nodes = ['a', 'b', 'c', 'd', 'e'].map(name => ({
      name,
      datacenter: name < 'd' ? 'dc1' : 'dc2',
      rack: 'r',
      tokenCount: 1,
    }))
    const shape = clusterShape(nodes)
    const mesh = fullMesh(shape)
    const [c, e] = [2, 4]
    // Without d, what is on c and d alone is out of reach from e.
    const isCut = (from: number, to: number) => (from === c && to === e) || (from === e && to === c)
    const routes = routesOfPairs(
      Int32Array.from({ length: 25 }, (_, i) => (isCut(Math.floor(i / 5), i % 5) ? route.none : route.tunnel)),
    )
    const cluster: ClusterView = { shape, partitioner: 'murmur3', release: '5.0', network: { ...mesh, routes } }
    const replication = nts({ dc1: 1, dc2: 1 })
    const workload = { keyspace: 'k', operation: 'read', level: 'ONE', clientDatacenter: 'dc2' } as const
    const plan = restartBatches(cluster, [{ name: 'k', replication }], [workload])
    expect(plan.batches.some(batch => batch.includes('d') && batch.includes('e'))).toBe(false)
    expect(plan.unserved).toEqual([workload])
  })

  it('leave every workload served', () => {
    fc.assert(
      fc.property(
        randomCluster(8).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.shape),
            fc.array(randomReplication, { minLength: 1, maxLength: 3 }),
            fc.boolean(),
          ),
        ),
        ([{ shape, nodes }, network, replications, withTokens]) => {
          const known = withTokens ? shape : clusterShape(nodes.map(({ tokens: _, ...node }) => node))
          const cluster: ClusterView = {
            shape: known,
            partitioner: 'murmur3',
            release: '5.0',
            ...(network ? { network } : {}),
            ...(withTokens ? { ring: ringOf(shape) } : {}),
          }
          const keyspaces = replications.map((replication, i) => ({ name: `k${i}`, replication }))
          const plan = restartBatches(cluster, keyspaces)
          expect(plan.batches.flat().sort()).toEqual(nodes.map(node => node.name).sort())
          const given = new Set(plan.unserved.map(each => JSON.stringify(each)))
          const promised = usualWorkloads(cluster, keyspaces).filter(each => !given.has(JSON.stringify(each)))
          for (const batch of plan.batches) {
            const { loss } = lossOf(
              known,
              network,
              batch.map(name => ({ kind: 'node' as const, name })),
            )
            const { outcomes } = simulateLoss(cluster, keyspaces, loss, { operations: ['read'] })
            for (const workload of promised) {
              const outcome = outcomes.find(
                each =>
                  each.keyspace === workload.keyspace &&
                  each.level === workload.level &&
                  each.clientDatacenter === workload.clientDatacenter,
              )
              expect(outcome!.verdict, `${JSON.stringify(workload)} without ${batch}`).toBe('survives')
            }
          }
        },
      ),
      { numRuns: 100 },
    )
  })
})
