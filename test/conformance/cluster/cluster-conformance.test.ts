/**
 * Conformance tests for predicted responses against those recorded from real clusters with nodes down, for every
 * scenario, operation and consistency level.
 */

import { describe, expect, it } from 'vitest'
import { getTokenReplicas, placeReplicas } from '../../../server/src/core/analysis/replicas/replica-placement.ts'
import type {
  ConsistencyLevel,
  RequestOperation,
} from '../../../server/src/core/analysis/requests/consistency-level.ts'
import {
  getRequestRequirements,
  type RequestRequirement,
} from '../../../server/src/core/analysis/requests/request-requirements.ts'
import {
  type CoordinatorView,
  evaluateRequirements,
  type RequestResult,
} from '../../../server/src/core/analysis/requests/request-result.ts'
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { computePartitionKeyToken } from '../../unit/analysis/constructors.ts'
import { readRecording, recordedCluster, ring, topology, toRingReplication } from './recorded-cluster.ts'

function createCoordinatorView(
  replicas: readonly number[],
  downNodes: ReadonlySet<number>,
  datacenter: string,
): CoordinatorView {
  const listReplicas = (dc: string | null) =>
    replicas.filter(node => dc === null || topology.nodes[node]!.datacenter === dc)
  const localNodes = topology.nodes.flatMap((node, i) => (node.datacenter === datacenter ? [i] : []))
  const alive = (dc: string | null) => listReplicas(dc).filter(node => !downNodes.has(node)).length
  return {
    alive,
    fullAlive: alive,
    placed: dc => listReplicas(dc).length,
    localNodes: localNodes.length,
    localAlive: localNodes.filter(node => !downNodes.has(node)).length,
    reachesAllNodes: downNodes.size === 0,
  }
}

const operationsByRecordedName: Record<string, RequestOperation> = {
  read: 'read',
  write: 'write',
  lwt_update: 'lwt',
  lwt_insert: 'lwt',
  counter: 'counter',
  logged_batch: 'batch',
  full_scan: 'scan',
  truncate: 'truncate',
}

function formatResponse(response: RequestResult): string {
  if (response.kind === 'ok') return 'ok'
  if (response.kind === 'truncate error') return 'error:TruncateError'
  if (response.kind === 'timeout') return `timeout:${response.level}`
  return `unavailable:${response.level}:${response.required}/${response.alive}`
}

/**
 * Lists all acceptable responses. When several datacenters lack replicas, EACH_QUORUM names an arbitrary one, so any
 * clause may come first.
 */
function listPossibleResponses(requirements: readonly RequestRequirement[], view: CoordinatorView): Set<string> {
  const responses = new Set([formatResponse(evaluateRequirements(requirements, view))])
  for (const requirement of requirements) {
    if (requirement.kind !== 'replicas') continue
    for (const clause of requirement.clauses) {
      const reordered = { ...requirement, clauses: [clause, ...requirement.clauses.filter(other => other !== clause)] }
      responses.add(
        formatResponse(
          evaluateRequirements(
            requirements.map(other => (other === requirement ? reordered : other)),
            view,
          ),
        ),
      )
    }
  }
  return responses
}

describe('replica placement in the recorded cluster', () => {
  for (const [name, keyspace] of Object.entries(recordedCluster.keyspaces)) {
    it(name, () => {
      const placement = placeReplicas(ring, toRingReplication(keyspace.replication))
      recordedCluster.keys.forEach((key, i) => {
        expect([...getTokenReplicas(placement, BigInt(key.token))], `${name} ${key.token}`).toEqual(
          keyspace.replicas[i],
        )
      })
      for (const [, end, replicas] of keyspace.ring)
        expect([...getTokenReplicas(placement, BigInt(end))], `${name} ${end}`).toEqual(replicas)
    })
  }
  it('computes the recorded tokens of int keys', () => {
    for (const key of recordedCluster.keys) {
      if (key.table === 't')
        expect(computePartitionKeyToken([{ type: 'int', value: String(key.key) }])).toEqual({
          kind: 'token',
          token: BigInt(key.token),
        })
    }
  })
})

for (const version of ['3.11.19', '4.1.10', '5.0.9']) {
  const series = /^\d+\.\d+/.exec(version)![0] as VersionSeries
  const golden: {
    results: string[]
    outcomes: Record<string, Record<string, Record<string, Record<string, Record<string, number>>>>>
  } = readRecording(`outcomes-${version}.json`)
  describe(`recorded outcomes of Cassandra ${version}`, () => {
    for (const [scenario, byDatacenter] of Object.entries(golden.outcomes)) {
      it(scenario, () => {
        const downNodes = new Set(
          scenario === 'none'
            ? []
            : scenario
                .replace('lost:', '')
                .split('+')
                .map(name => topology.nodes.findIndex(node => node.name === name)),
        )
        const mismatches: string[] = []
        let compared = 0
        for (const [datacenter, byKeyspace] of Object.entries(byDatacenter)) {
          for (const [name, byOperation] of Object.entries(byKeyspace)) {
            const replication = toRingReplication(recordedCluster.keyspaces[name]!.replication)
            const placement = placeReplicas(ring, replication)
            for (const [operation, byLevel] of Object.entries(byOperation)) {
              for (const [levels, result] of Object.entries(byLevel)) {
                const [operationName, variant] = operation.split('@paxos_')
                const [level, commitLevel] = levels.split('/') as [ConsistencyLevel, ConsistencyLevel | undefined]
                const request = {
                  operation: operationsByRecordedName[operationName!]!,
                  level,
                  datacenter,
                  ...(commitLevel ? { commitLevel } : {}),
                  ...(variant ? { paxos: variant as 'v2' } : {}),
                }
                const resolved = getRequestRequirements(request, replication, series)
                for (const group of golden.results[result]!.split(' ; ')) {
                  const [expected, sets] = group.split('=') as [string, string]
                  for (const set of sets.split(',')) {
                    compared++
                    let predicted: Set<string>
                    if (resolved.kind === 'refused') predicted = new Set(['error:InvalidRequest'])
                    else if (set !== '*')
                      predicted = listPossibleResponses(
                        resolved.requirements,
                        createCoordinatorView(
                          set.split('+').map(n => Number(n) - 1),
                          downNodes,
                          datacenter,
                        ),
                      )
                    else {
                      predicted = new Set(['ok'])
                      for (let i = 0; i < ring.tokens.length && predicted.has('ok'); i++) {
                        const replicas = [
                          ...placement.replicas.subarray(i * placement.replicaCount, (i + 1) * placement.replicaCount),
                        ]
                        predicted = listPossibleResponses(
                          resolved.requirements,
                          createCoordinatorView(replicas, downNodes, datacenter),
                        )
                      }
                    }
                    if (!expected.split('|').every(response => predicted.has(response))) {
                      mismatches.push(
                        `${datacenter} ${name} ${operation} ${levels} {${set}}: server ${expected}, we ${[...predicted].join(' or ')}`,
                      )
                    }
                  }
                }
              }
            }
          }
        }
        expect(mismatches.slice(0, 20), `${mismatches.length} of ${compared} differ`).toEqual([])
        expect(compared).toBeGreaterThan(500)
      })
    }
  })
}
