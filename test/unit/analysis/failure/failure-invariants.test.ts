/**
 * Property tests of the failure simulator: a larger failure never improves availability, bounds hold for every ring,
 * and an expected value lies within its interval.
 */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { SimulatedCluster } from '../../../../server/src/core/analysis/failure/simulated-cluster.ts'
import {
  type FailureUnit,
  formatTunnelName,
  listUsedTunnels,
  resolveFailureUnits,
} from '../../../../server/src/core/analysis/network/reachability.ts'
import type { RequestOperation } from '../../../../server/src/core/analysis/requests/consistency-level.ts'
import { createTopology } from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing } from '../../../../server/src/core/analysis/ring/token-ring.ts'
import type { ExplainedOutcome } from '../../../../server/src/core/simulation/assessment/simulate-failure.ts'
import { shareOfRuns } from '../../../support/test-size.ts'
import { simulateFailure } from '../constructors.ts'
import { randomCluster, randomNetwork, randomReplication } from '../random-clusters.ts'

const operations: RequestOperation[] = ['read', 'write', 'lwt', 'counter', 'batch', 'scan', 'truncate']
const getOutcomeKey = (outcome: ExplainedOutcome) =>
  [outcome.operation, outcome.level, outcome.commitLevel, outcome.clientDatacenter].join(' ')

describe('failure simulation', () => {
  it('never reports more availability for a larger failure', () => {
    fc.assert(
      fc.property(
        randomCluster(7).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.topology),
            randomReplication,
            fc.array(fc.nat(99), { maxLength: 3 }),
            fc.array(fc.nat(99), { minLength: 1, maxLength: 2 }),
            fc.constantFrom('v1' as const, 'v2' as const),
          ),
        ),
        ([{ topology }, network, replication, initialPicks, extraPicks, paxos]) => {
          const cluster: SimulatedCluster = {
            topology,
            ring: buildTokenRing(topology),
            partitioner: 'murmur3',
            version: '5.0',
            paxos,
            ...(network ? { network } : {}),
          }
          const pickUnit = (n: number): FailureUnit => {
            const tunnels = network ? listUsedTunnels(network) : []
            if (n % 3 === 0 && network && tunnels.length > 0) {
              const between = formatTunnelName(network.hosts, tunnels[n % tunnels.length]!).split('/') as [
                string,
                string,
              ]
              return { kind: 'tunnel', between }
            }
            return { kind: 'node', name: topology.nodes[n % topology.nodes.length]!.name }
          }
          const simulate = (units: readonly FailureUnit[]) =>
            simulateFailure(
              cluster,
              [{ name: 'k', replication }],
              resolveFailureUnits(topology, network, units).failure,
              { operations },
            ).outcomes
          const before = new Map(simulate(initialPicks.map(pickUnit)).map(outcome => [getOutcomeKey(outcome), outcome]))
          for (const outcome of simulate([...initialPicks, ...extraPicks].map(pickUnit))) {
            // If no replica is up in the clients' datacenter, a remote replica leads the counter write and may reach
            // more nodes.
            if (outcome.operation === 'counter') continue
            expect(outcome.ring.fraction!, getOutcomeKey(outcome)).toBeLessThanOrEqual(
              before.get(getOutcomeKey(outcome))!.ring.fraction! + 1e-9,
            )
          }
        },
      ),
      { numRuns: shareOfRuns(120) },
    )
  })

  it('without tokens, agrees with the exact result of every ring and keeps estimates within their interval', () => {
    fc.assert(
      fc.property(
        randomCluster(7).chain(cluster =>
          fc.tuple(
            fc.constant(cluster),
            randomNetwork(cluster.topology),
            randomReplication,
            fc.array(fc.nat(99), { maxLength: 3 }),
          ),
        ),
        ([{ topology, nodes }, network, replication, downPicks]) => {
          const tokenlessTopology = createTopology(nodes.map(({ tokens: _, ...node }) => node))
          const common = { partitioner: 'murmur3', version: '5.0', ...(network ? { network } : {}) } as const
          const { failure } = resolveFailureUnits(
            topology,
            network,
            downPicks.map(n => ({ kind: 'node' as const, name: topology.nodes[n % topology.nodes.length]!.name })),
          )
          const keyspaces = [{ name: 'k', replication }]
          const exact = new Map(
            simulateFailure({ ...common, topology, ring: buildTokenRing(topology) }, keyspaces, failure, {
              operations,
            }).outcomes.map(o => [getOutcomeKey(o), o]),
          )
          for (const outcome of simulateFailure({ ...common, topology: tokenlessTopology }, keyspaces, failure, {
            operations,
          }).outcomes) {
            const { lower, fraction, upper, basis } = outcome.ring
            expect(lower).toBeLessThanOrEqual(fraction!)
            expect(fraction!).toBeLessThanOrEqual(upper)
            if (exact.get(getOutcomeKey(outcome))!.dependsOnCoordinator)
              expect(outcome.dependsOnCoordinator, getOutcomeKey(outcome)).toBe(true)
            if (basis === 'expected') expect(['partial', 'unknown']).toContain(outcome.verdict)
            else
              expect({ key: getOutcomeKey(outcome), verdict: outcome.verdict }).toEqual({
                key: getOutcomeKey(outcome),
                verdict: exact.get(getOutcomeKey(outcome))!.verdict,
              })
          }
        },
      ),
      { numRuns: shareOfRuns(25) },
    )
  })
})
