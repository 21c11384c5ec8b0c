/**
 * Tests that condensing the range states of many coordinators into fewer states and groups does not change the result.
 */

import { expect, test } from 'vitest'
import { getLiveCoordinators } from '../../../../server/src/core/analysis/failure/live-coordinators.ts'
import { type NetworkModel, noFailure, routeCodes } from '../../../../server/src/core/analysis/network/reachability.ts'
import { computeRangeStates } from '../../../../server/src/core/analysis/replicas/range-states.ts'
import { getPlacementParts } from '../../../../server/src/core/analysis/replicas/replica-placement.ts'
import { condenseTokenRanges } from '../../../../server/src/core/analysis/requests/condensed-ranges.ts'
import { evaluateRequestOnRanges } from '../../../../server/src/core/analysis/requests/range-evaluation.ts'
import { getRequestRequirements } from '../../../../server/src/core/analysis/requests/request-requirements.ts'
import { createTopology, type RingReplication } from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import { createSplitMix64 } from '../../../../server/src/core/analysis/ring/sampled-rings.ts'
import { buildTokenRing } from '../../../../server/src/core/analysis/ring/token-ring.ts'
import { shareOfRuns } from '../../../support/test-size.ts'
import { createPairwiseRoutes } from '../constructors.ts'

const replications: readonly RingReplication[] = [
  {
    kind: 'networkTopology',
    rfByDatacenter: new Map([
      ['dc1', { total: 3, transient: 1 }],
      ['dc2', { total: 2, transient: 0 }],
    ]),
  },
  { kind: 'simple', rf: { total: 3, transient: 0 } },
]

test.each([
  ['hardly one', 0.05],
  ['sparse', 0.2],
  ['with holes', 0.9],
  ['nearly full', 0.96],
])('gives the same result after condensing, for a mesh that is %s', (_, density) => {
  for (let seed = 1; seed <= shareOfRuns(8); seed++) {
    const next = createSplitMix64(BigInt(seed))
    const random = () => Number(BigInt.asUintN(32, next())) / 2 ** 32
    const topology = createTopology(
      Array.from({ length: 40 }, (_, i) => ({
        name: `n${i}`,
        datacenter: i % 2 === 0 ? 'dc1' : 'dc2',
        rack: `r${i % 3}`,
        tokenCount: 4,
        tokens: Array.from({ length: 4 }, next),
      })),
    )
    const routes = new Int32Array(1600).fill(routeCodes.tunnel)
    for (let a = 0; a < 40; a++)
      for (let b = 0; b < a; b++) if (random() > density) routes[a * 40 + b] = routes[b * 40 + a] = routeCodes.none
    const network: NetworkModel = {
      hosts: topology.nodes.map(({ name }) => name),
      routes: createPairwiseRoutes(routes),
      chains: [],
      assumptions: [],
    }
    const ring = buildTokenRing(topology)
    const forwarding = getLiveCoordinators({ topology, network }, noFailure, 'dc1')
    const direct = forwarding.map(({ forwarderReach: _, ...group }) => group)
    for (const replication of replications) {
      const parts = getPlacementParts(ring, replication)
      const statesByMode = {
        direct: computeRangeStates(ring, parts, direct),
        passing: computeRangeStates(ring, parts, forwarding),
      }
      for (const operation of ['read', 'write', 'batch'] as const)
        for (const level of ['ONE', 'QUORUM', 'LOCAL_QUORUM', 'ALL'] as const) {
          const resolved = getRequestRequirements({ operation, level, datacenter: 'dc1' }, replication, '5.0')
          if (resolved.kind !== 'checks') continue
          const request = { operation, requirements: resolved.requirements }
          const groups = operation === 'read' ? direct : forwarding
          const states = operation === 'read' ? statesByMode.direct : statesByMode.passing
          const condensed = condenseTokenRanges(ring, parts, { groups }, request)!
          expect(condensed.states.length).toBeLessThanOrEqual(states.length)
          const actual = evaluateRequestOnRanges(topology, condensed.states, condensed.groups, request)
          const expected = evaluateRequestOnRanges(topology, states, groups, request)
          expect([actual.verdict, actual.dependsOnCoordinator, actual.worst.required]).toEqual([
            expected.verdict,
            expected.dependsOnCoordinator,
            expected.worst.required,
          ])
          expect(actual.fraction).toBeCloseTo(expected.fraction, 9)
        }
    }
  }
})

test('gives the same result after a failure with and without reusing the healthy state', () => {
  const size = 120
  const next = createSplitMix64(7n)
  const topology = createTopology(
    Array.from({ length: size }, (_, i) => ({
      name: `n${i}`,
      datacenter: i < size / 2 ? 'dc1' : 'dc2',
      rack: `r${i % 3}`,
      tokenCount: 4,
      tokens: Array.from({ length: 4 }, next),
    })),
  )
  const routes = new Int32Array(size * size).fill(routeCodes.none)
  for (let a = 0; a < size; a++)
    for (const b of [(a + 1) % size, (a + 2) % size]) routes[a * size + b] = routes[b * size + a] = routeCodes.tunnel
  const hosts = topology.nodes.map(({ name }) => name)
  const network: NetworkModel = { hosts, routes: createPairwiseRoutes(routes), chains: [], assumptions: [] }
  const replication: RingReplication = {
    kind: 'networkTopology',
    rfByDatacenter: new Map([
      ['dc1', { total: 3, transient: 0 }],
      ['dc2', { total: 2, transient: 0 }],
    ]),
  }
  const ring = buildTokenRing(topology)
  const healthy = getLiveCoordinators({ topology, network }, noFailure, 'dc1')
  const getTunnelId = (a: number, b: number) => a * size + b
  const failures = [
    { hosts: new Set([5]), tunnels: new Set<number>() },
    { hosts: new Set([5, 6, 100]), tunnels: new Set<number>() },
    { hosts: new Set<number>(), tunnels: new Set([getTunnelId(10, 11), getTunnelId(59, 60), getTunnelId(80, 82)]) },
    { hosts: new Set([59]), tunnels: new Set([getTunnelId(20, 22)]) },
  ]
  for (const failure of failures)
    for (const operation of ['read', 'write'] as const) {
      const resolved = getRequestRequirements({ operation, level: 'QUORUM', datacenter: 'dc1' }, replication, '5.0')
      if (resolved.kind !== 'checks') throw new Error('QUORUM is refused')
      const groups = getLiveCoordinators({ topology, network }, failure, 'dc1')
      const condense = (coordinators: Parameters<typeof condenseTokenRanges>[2]) => {
        // Results are cached per ring, so a copy starts with an empty cache.
        const ringCopy = { ...ring }
        return condenseTokenRanges(ringCopy, getPlacementParts(ringCopy, replication), coordinators, {
          operation,
          ...resolved,
        })
      }
      expect(condense({ groups, healthyGroups: healthy })).toEqual(condense({ groups }))
    }
})
