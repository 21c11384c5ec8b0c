/** Ranges seen by many coordinators: few states and few coordinators, and the same judgement. */
import { expect, test } from 'vitest'
import { coordinatorsAfter } from '../../../server/src/core/analysis/failure/coordinators-after-loss.ts'
import { type Network, nothingLost, route } from '../../../server/src/core/analysis/network/reachability.ts'
import { routesOfPairs } from '../../../server/src/core/analysis/network/routes.ts'
import { rangeStates } from '../../../server/src/core/analysis/replicas/range-states.ts'
import { placementParts } from '../../../server/src/core/analysis/replicas/replica-placement.ts'
import { condensedRanges } from '../../../server/src/core/analysis/requests/condensed-ranges.ts'
import { checksOf } from '../../../server/src/core/analysis/requests/request-checks.ts'
import { judge } from '../../../server/src/core/analysis/requests/verdict-of-ranges.ts'
import { clusterShape, type PlacedReplication } from '../../../server/src/core/analysis/ring/cluster-shape.ts'
import { splitMix64 } from '../../../server/src/core/analysis/ring/drawn-rings.ts'
import { ringOf } from '../../../server/src/core/analysis/ring/token-ring.ts'

const replications: readonly PlacedReplication[] = [
  {
    kind: 'networkTopology',
    factors: new Map([
      ['dc1', { all: 3, transient: 1 }],
      ['dc2', { all: 2, transient: 0 }],
    ]),
  },
  { kind: 'simple', factor: { all: 3, transient: 0 } },
]

test.each([
  ['hardly one', 0.05],
  ['sparse', 0.2],
  ['with holes', 0.9],
  ['nearly full', 0.96],
])('of a mesh that is %s', (_, density) => {
  for (let seed = 1; seed <= 8; seed++) {
    const next = splitMix64(BigInt(seed))
    const random = () => Number(BigInt.asUintN(32, next())) / 2 ** 32
    const shape = clusterShape(
      Array.from({ length: 40 }, (_, i) => ({
        name: `n${i}`,
        datacenter: i % 2 === 0 ? 'dc1' : 'dc2',
        rack: `r${i % 3}`,
        tokenCount: 4,
        tokens: Array.from({ length: 4 }, next),
      })),
    )
    const routes = new Int32Array(1600).fill(route.tunnel)
    for (let a = 0; a < 40; a++)
      for (let b = 0; b < a; b++) if (random() > density) routes[a * 40 + b] = routes[b * 40 + a] = route.none
    const network: Network = {
      hosts: shape.nodes.map(({ name }) => name),
      routes: routesOfPairs(routes),
      chains: [],
      assuming: [],
    }
    const ring = ringOf(shape)
    const passing = coordinatorsAfter({ shape, network }, nothingLost, 'dc1')
    const direct = passing.map(({ passesOn: _, ...group }) => group)
    for (const replication of replications) {
      const parts = placementParts(ring, replication)
      const statesOf = { direct: rangeStates(ring, parts, direct), passing: rangeStates(ring, parts, passing) }
      for (const operation of ['read', 'write', 'batch'] as const)
        for (const level of ['ONE', 'QUORUM', 'LOCAL_QUORUM', 'ALL'] as const) {
          const asked = checksOf({ operation, level, datacenter: 'dc1' }, replication, '5.0')
          if (asked.kind !== 'checks') continue
          const request = { operation, checks: asked.checks }
          const groups = operation === 'read' ? direct : passing
          const states = operation === 'read' ? statesOf.direct : statesOf.passing
          const condensed = condensedRanges(ring, parts, { groups }, request)!
          expect(condensed.states.length).toBeLessThanOrEqual(states.length)
          const one = judge(shape, condensed.states, condensed.groups, request)
          const other = judge(shape, states, groups, request)
          expect([one.verdict, one.dependsOnCoordinator, one.worst.required]).toEqual([
            other.verdict,
            other.dependsOnCoordinator,
            other.worst.required,
          ])
          expect(one.fraction).toBeCloseTo(other.fraction, 9)
        }
    }
  }
})

test('after a loss, as if all ranges were looked at again', () => {
  const size = 120
  const next = splitMix64(7n)
  const shape = clusterShape(
    Array.from({ length: size }, (_, i) => ({
      name: `n${i}`,
      datacenter: i < size / 2 ? 'dc1' : 'dc2',
      rack: `r${i % 3}`,
      tokenCount: 4,
      tokens: Array.from({ length: 4 }, next),
    })),
  )
  const routes = new Int32Array(size * size).fill(route.none)
  for (let a = 0; a < size; a++)
    for (const b of [(a + 1) % size, (a + 2) % size]) routes[a * size + b] = routes[b * size + a] = route.tunnel
  const hosts = shape.nodes.map(({ name }) => name)
  const network: Network = { hosts, routes: routesOfPairs(routes), chains: [], assuming: [] }
  const replication: PlacedReplication = {
    kind: 'networkTopology',
    factors: new Map([
      ['dc1', { all: 3, transient: 0 }],
      ['dc2', { all: 2, transient: 0 }],
    ]),
  }
  const ring = ringOf(shape)
  const atRest = coordinatorsAfter({ shape, network }, nothingLost, 'dc1')
  const tunnel = (a: number, b: number) => a * size + b
  const losses = [
    { hosts: new Set([5]), tunnels: new Set<number>() },
    { hosts: new Set([5, 6, 100]), tunnels: new Set<number>() },
    { hosts: new Set<number>(), tunnels: new Set([tunnel(10, 11), tunnel(59, 60), tunnel(80, 82)]) },
    { hosts: new Set([59]), tunnels: new Set([tunnel(20, 22)]) },
  ]
  for (const loss of losses)
    for (const operation of ['read', 'write'] as const) {
      const asked = checksOf({ operation, level: 'QUORUM', datacenter: 'dc1' }, replication, '5.0')
      if (asked.kind !== 'checks') throw new Error('QUORUM is refused')
      const groups = coordinatorsAfter({ shape, network }, loss, 'dc1')
      const condensed = (coordinators: Parameters<typeof condensedRanges>[2]) => {
        // What is remembered belongs to a ring.
        const own = { ...ring }
        return condensedRanges(own, placementParts(own, replication), coordinators, { operation, ...asked })
      }
      expect(condensed({ groups, atRest })).toEqual(condensed({ groups }))
    }
})
