/** Tests restart batches. According to the simulator, every workload must succeed while one batch is down. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  listDefaultRestartWorkloads,
  planRestartBatches,
} from '../../../../server/src/core/analysis/cut-sets/restart-batches.ts'
import type { SimulatedCluster } from '../../../../server/src/core/analysis/failure/simulated-cluster.ts'
import { resolveFailureUnits, routeCodes } from '../../../../server/src/core/analysis/network/reachability.ts'
import { createTopology, type RingReplication } from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing } from '../../../../server/src/core/analysis/ring/token-ring.ts'
import { shareOfRuns } from '../../../support/test-size.ts'
import { createFullMesh, createPairwiseRoutes, simulateFailure } from '../constructors.ts'
import { randomCluster, randomNetwork, randomReplication } from '../random-clusters.ts'

const createNtsReplication = (factors: Record<string, number>): RingReplication => ({
  kind: 'networkTopology',
  rfByDatacenter: new Map(Object.entries(factors).map(([name, rf]) => [name, { total: rf, transient: 0 }])),
})

describe('restart batches', () => {
  it('follow the racks when the rack count equals the RF, even without tokens', () => {
    const nodes = Array.from({ length: 12 }, (_, i) => ({
      name: `n${String(i + 1).padStart(2, '0')}`,
      datacenter: `dc${1 + (i % 2)}`,
      rack: `r${1 + (Math.floor(i / 2) % 3)}`,
      tokenCount: 16,
    }))
    const topology = createTopology(nodes)
    const plan = planRestartBatches({ topology, partitioner: 'murmur3', version: '5.0' }, [
      { name: 'shop', replication: createNtsReplication({ dc1: 3, dc2: 3 }) },
    ])
    expect(plan).toEqual({
      batches: [
        ['n01', 'n02', 'n07', 'n08'],
        ['n03', 'n04', 'n09', 'n10'],
        ['n05', 'n06', 'n11', 'n12'],
      ],
      interruptedWorkloads: [],
      hasNoWorkloads: false,
    })
  })

  it('list the workloads that cannot tolerate a single node down', () => {
    const nodes = ['a', 'b', 'c'].map(name => ({ name, datacenter: 'dc1', rack: name, tokenCount: 16 }))
    const cluster: SimulatedCluster = { topology: createTopology(nodes), partitioner: 'murmur3', version: '5.0' }
    const plan = planRestartBatches(cluster, [
      { name: 'once', replication: createNtsReplication({ dc1: 1 }) },
      { name: 'thrice', replication: createNtsReplication({ dc1: 3 }) },
    ])
    expect(plan.batches).toEqual([['a'], ['b'], ['c']])
    expect(new Set(plan.interruptedWorkloads.map(workload => workload.keyspace))).toEqual(new Set(['once']))
  })

  it('contain one node each when no keyspace with replicas is known', () => {
    const nodes = ['b', 'a'].map(name => ({ name, datacenter: 'dc1', rack: name, tokenCount: 16 }))
    const cluster: SimulatedCluster = { topology: createTopology(nodes), partitioner: 'murmur3', version: '5.0' }
    for (const keyspaces of [[], [{ name: 'none', replication: createNtsReplication({}) }]])
      expect(planRestartBatches(cluster, keyspaces)).toEqual({
        batches: [['a'], ['b']],
        interruptedWorkloads: [],
        hasNoWorkloads: true,
      })
  })

  it('protect a workload that only the restart of its only coordinator interrupts', () => {
    const nodes = ['a', 'b', 'c', 'd'].map((name, i) => ({
      name,
      datacenter: i === 0 ? 'dc1' : 'dc2',
      rack: 'r',
      tokens: [BigInt(i)],
      tokenCount: 1,
    }))
    const topology = createTopology(nodes)
    for (const ring of [buildTokenRing(topology), undefined]) {
      const cluster: SimulatedCluster = { topology, partitioner: 'murmur3', version: '5.0', ...(ring ? { ring } : {}) }
      const replication = createNtsReplication({ dc2: 3 })
      const workload = { keyspace: 'k', operation: 'read', level: 'QUORUM', clientDatacenter: 'dc1' } as const
      const plan = planRestartBatches(cluster, [{ name: 'k', replication }], [workload])
      expect(plan.batches.filter(batch => !batch.includes('a')).every(batch => batch.length === 1)).toBe(true)
      expect(plan.interruptedWorkloads).toEqual([workload])
    }
  })

  it('never contain all coordinators when unknown tokens decide whether one can be down', () => {
    const nodes = ['a', 'b', 'c', 'd', 'e'].map(name => ({
      name,
      datacenter: name < 'd' ? 'dc1' : 'dc2',
      rack: 'r',
      tokenCount: 1,
    }))
    const topology = createTopology(nodes)
    const mesh = createFullMesh(topology)
    const [c, e] = [2, 4]
    // With d down, e cannot reach the ranges whose only replicas are c and d.
    const isCut = (from: number, to: number) => (from === c && to === e) || (from === e && to === c)
    const routes = createPairwiseRoutes(
      Int32Array.from({ length: 25 }, (_, i) =>
        isCut(Math.floor(i / 5), i % 5) ? routeCodes.none : routeCodes.tunnel,
      ),
    )
    const cluster: SimulatedCluster = { topology, partitioner: 'murmur3', version: '5.0', network: { ...mesh, routes } }
    const replication = createNtsReplication({ dc1: 1, dc2: 1 })
    const workload = { keyspace: 'k', operation: 'read', level: 'ONE', clientDatacenter: 'dc2' } as const
    const plan = planRestartBatches(cluster, [{ name: 'k', replication }], [workload])
    expect(plan.batches.some(batch => batch.includes('d') && batch.includes('e'))).toBe(false)
    expect(plan.interruptedWorkloads).toEqual([workload])
  })

  it('keep every protected workload available', () => {
    fc.assert(
      fc.property(
        randomCluster(8).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.topology),
            fc.array(randomReplication, { minLength: 1, maxLength: 3 }),
            fc.boolean(),
          ),
        ),
        ([{ topology, nodes }, network, replications, withTokens]) => {
          const simulatedTopology = withTokens ? topology : createTopology(nodes.map(({ tokens: _, ...node }) => node))
          const cluster: SimulatedCluster = {
            topology: simulatedTopology,
            partitioner: 'murmur3',
            version: '5.0',
            ...(network ? { network } : {}),
            ...(withTokens ? { ring: buildTokenRing(topology) } : {}),
          }
          const keyspaces = replications.map((replication, i) => ({ name: `k${i}`, replication }))
          const plan = planRestartBatches(cluster, keyspaces)
          expect(plan.batches.flat().sort()).toEqual(nodes.map(node => node.name).sort())
          const unprotected = new Set(plan.interruptedWorkloads.map(workload => JSON.stringify(workload)))
          const protectedWorkloads = listDefaultRestartWorkloads(cluster, keyspaces).filter(
            workload => !unprotected.has(JSON.stringify(workload)),
          )
          for (const batch of plan.batches) {
            const { failure } = resolveFailureUnits(
              simulatedTopology,
              network,
              batch.map(name => ({ kind: 'node' as const, name })),
            )
            const { outcomes } = simulateFailure(cluster, keyspaces, failure, { operations: ['read'] })
            for (const workload of protectedWorkloads) {
              const outcome = outcomes.find(
                candidate =>
                  candidate.keyspace === workload.keyspace &&
                  candidate.level === workload.level &&
                  candidate.clientDatacenter === workload.clientDatacenter,
              )
              expect(outcome!.verdict, `${JSON.stringify(workload)} without ${batch}`).toBe('survives')
            }
          }
        },
      ),
      { numRuns: shareOfRuns(100) },
    )
  })
})
