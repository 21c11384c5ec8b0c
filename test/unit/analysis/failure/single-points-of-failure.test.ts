/**
 * Tests the analysis of single failures against the simulator. A failure must be reported exactly when the simulator
 * finds an unavailable range after it.
 */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { findSinglePointsOfFailure } from '../../../../server/src/core/analysis/failure/failure-point-search.ts'
import { findRacksWithAllReplicas } from '../../../../server/src/core/analysis/failure/replica-concentration.ts'
import type {
  SingleFailureKind,
  SingleFailureQuery,
} from '../../../../server/src/core/analysis/failure/single-points-of-failure.ts'
import { type FailureUnit, resolveFailureUnits } from '../../../../server/src/core/analysis/network/reachability.ts'
import type { ConsistencyLevel } from '../../../../server/src/core/analysis/requests/consistency-level.ts'
import { getRequestRequirements } from '../../../../server/src/core/analysis/requests/request-requirements.ts'
import {
  type ClusterTopology,
  createTopology,
  type RingReplication,
} from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing, type TokenRing } from '../../../../server/src/core/analysis/ring/token-ring.ts'
import { simulateFailure } from '../constructors.ts'
import { randomCluster, randomReplication } from '../random-clusters.ts'

const levels: readonly ConsistencyLevel[] = [
  'ONE',
  'TWO',
  'QUORUM',
  'ALL',
  'LOCAL_ONE',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'SERIAL',
  'LOCAL_SERIAL',
]

function createQuery(
  topology: ClusterTopology,
  ring: TokenRing | undefined,
  replication: RingReplication,
  level: ConsistencyLevel,
  clientDatacenter: string,
): SingleFailureQuery {
  const requirements = getRequestRequirements(
    { operation: 'read', level, datacenter: clientDatacenter },
    replication,
    '5.0',
  )
  return {
    topology,
    ring,
    replication,
    requirements: requirements.kind === 'checks' ? requirements.requirements : [],
    isComplete: true,
    datacentersWithUnknownRacks: new Set(),
    clientDatacenter,
  }
}

/** Lists the failure units of one kind, with their datacenters, whose failure leaves the clients a coordinator. */
function listFailureUnits(
  topology: ClusterTopology,
  kind: SingleFailureKind,
  client: string,
): readonly { readonly datacenter: string; readonly unit: FailureUnit }[] {
  const candidates: { datacenter: string; unit: FailureUnit }[] =
    kind === 'node'
      ? topology.nodes.map(({ name, datacenter }) => ({ datacenter, unit: { kind, name } }))
      : kind === 'datacenter'
        ? topology.datacenters.filter(name => name !== client).map(name => ({ datacenter: name, unit: { kind, name } }))
        : topology.racks.map(({ datacenter, name }) => ({
            datacenter: topology.datacenters[datacenter]!,
            unit: { kind: 'rack', datacenter: topology.datacenters[datacenter]!, rack: name },
          }))
  const coordinators = topology.nodesByDatacenter[topology.datacenters.indexOf(client)]!
  return candidates.filter(({ unit }) => {
    const { failure } = resolveFailureUnits(topology, undefined, [unit])
    return coordinators.some(node => !failure.hosts.has(node))
  })
}

const getUnitName = (unit: FailureUnit) => (unit.kind === 'rack' ? unit.rack : 'name' in unit ? unit.name : '')
const hasMultipleRacks = (topology: ClusterTopology, datacenter: string) =>
  new Set(topology.nodes.filter(node => node.datacenter === datacenter).map(({ rack }) => rack)).size > 1

function isUnavailable(
  topology: ClusterTopology,
  ring: TokenRing,
  replication: RingReplication,
  level: ConsistencyLevel,
  client: string,
  failedUnits: readonly FailureUnit[],
): boolean {
  const { failure } = resolveFailureUnits(topology, undefined, failedUnits)
  const { outcomes } = simulateFailure(
    { topology, ring, partitioner: 'murmur3', version: '5.0' },
    [{ name: 'shop', replication }],
    failure,
    {
      operations: ['read'],
      levels: [level],
      clientDatacenters: [client],
    },
  )
  return outcomes[0]!.verdict !== 'survives'
}

const scenario = fc.tuple(randomCluster(), randomReplication, fc.constantFrom(...levels), fc.nat(1))

describe('single failures', () => {
  test.each(['node', 'rack', 'datacenter'] as const)(
    '%s: with known tokens, reports the same units as the simulator',
    kind => {
      fc.assert(
        fc.property(scenario, ([{ nodes, topology }, replication, level, clientIndex]) => {
          const client = topology.datacenters[clientIndex % topology.datacenters.length]!
          const ring = buildTokenRing(createTopology(nodes))
          if (isUnavailable(topology, ring, replication, level, client, [])) return
          const results = findSinglePointsOfFailure(createQuery(ring.topology, ring, replication, level, client), kind)
          for (const datacenter of topology.datacenters) {
            if (kind === 'rack' && !hasMultipleRacks(topology, datacenter)) continue
            const breaking = listFailureUnits(topology, kind, client)
              .filter(
                candidate =>
                  candidate.datacenter === datacenter &&
                  isUnavailable(topology, ring, replication, level, client, [candidate.unit]),
              )
              .map(({ unit }) => getUnitName(unit))
            const localResult = results.find(result => result.datacenter === datacenter)
            if (kind === 'node') {
              // Nodes whose failure leaves no coordinator are not simulated.
              const simulatedCount = listFailureUnits(topology, kind, client).filter(
                candidate => candidate.datacenter === datacenter,
              ).length
              if (simulatedCount > 0) expect(localResult !== undefined).toBe(breaking.length > 0)
            } else {
              const simulatedNames = new Set(
                listFailureUnits(topology, kind, client)
                  .filter(candidate => candidate.datacenter === datacenter)
                  .map(({ unit }) => getUnitName(unit)),
              )
              expect([...(localResult?.units ?? [])].filter(name => simulatedNames.has(name)).sort()).toEqual(
                [...breaking].sort(),
              )
            }
          }
        }),
        { numRuns: 150, seed: 7 },
      )
    },
  )

  test.each(['node', 'rack', 'datacenter'] as const)(
    '%s: without tokens, a certain result holds in every ring, and no result means that no failure breaks the request',
    kind => {
      fc.assert(
        fc.property(scenario, ([{ nodes, topology }, replication, level, clientIndex]) => {
          const client = topology.datacenters[clientIndex % topology.datacenters.length]!
          const ring = buildTokenRing(createTopology(nodes))
          if (replication.kind === 'simple' || isUnavailable(topology, ring, replication, level, client, [])) return
          const results = findSinglePointsOfFailure(createQuery(topology, undefined, replication, level, client), kind)
          for (const datacenter of topology.datacenters) {
            if (kind === 'rack' && !hasMultipleRacks(topology, datacenter)) continue
            const candidates = listFailureUnits(topology, kind, client).filter(
              candidate => candidate.datacenter === datacenter,
            )
            const unitCount =
              kind === 'rack'
                ? topology.racks.filter(rack => topology.datacenters[rack.datacenter] === datacenter).length
                : candidates.length
            const breaking = candidates.filter(candidate =>
              isUnavailable(topology, ring, replication, level, client, [candidate.unit]),
            )
            const localResult = results.find(result => result.datacenter === datacenter)
            if (!localResult) expect(breaking).toEqual([])
            else if (localResult.certainty === 'certain' && candidates.length === unitCount && kind !== 'node')
              expect(breaking.length).toBeGreaterThan(0)
            if (localResult && kind === 'rack')
              for (const { unit } of breaking) expect(localResult.units).toContain(getUnitName(unit))
          }
        }),
        { numRuns: 150, seed: 8 },
      )
    },
  )

  test('SimpleStrategy: a rack has all replicas of some range exactly when its failure breaks ONE', () => {
    fc.assert(
      fc.property(randomCluster(), fc.integer({ min: 2, max: 3 }), ({ nodes, topology }, rf) => {
        const ring = buildTokenRing(createTopology(nodes))
        const replication: RingReplication = { kind: 'simple', rf: { total: rf, transient: 0 } }
        const concentration = findRacksWithAllReplicas(ring, replication)
        const breaking = topology.racks.flatMap((rack, i) => {
          const datacenter = topology.datacenters[rack.datacenter]!
          const client = topology.datacenters.find(name =>
            topology.nodes.some(node => node.datacenter === name && (name !== datacenter || node.rack !== rack.name)),
          )
          return client !== undefined &&
            isUnavailable(topology, ring, replication, 'ONE', client, [{ kind: 'rack', datacenter, rack: rack.name }])
            ? [i]
            : []
        })
        const reportedRacks = concentration.racks.filter(rack =>
          topology.nodes.some(
            node =>
              node.datacenter !== topology.datacenters[topology.racks[rack]!.datacenter] ||
              node.rack !== topology.racks[rack]!.name,
          ),
        )
        expect([...reportedRacks].sort()).toEqual([...breaking].sort())
      }),
      { numRuns: 100, seed: 9 },
    )
  })
})
