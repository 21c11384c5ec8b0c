/**
 * Conformance tests for the simulator's verdicts against recorded clusters, where requests succeeded for all, some or
 * no keys.
 */

import { describe, expect, it } from 'vitest'
import { resolveFailureUnits } from '../../../server/src/core/analysis/network/reachability.ts'
import type {
  ConsistencyLevel,
  RequestOperation,
} from '../../../server/src/core/analysis/requests/consistency-level.ts'
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { simulateFailure } from '../../unit/analysis/constructors.ts'
import { readRecording, recordedCluster, ring, topology, toRingReplication } from './recorded-cluster.ts'

const keyspaces = Object.entries(recordedCluster.keyspaces).map(([name, { replication }]) => ({
  name,
  replication: toRingReplication(replication),
}))
const operationsByRecordedName: Record<string, RequestOperation> = {
  read: 'read',
  write: 'write',
  lwt_update: 'lwt',
  counter: 'counter',
  logged_batch: 'batch',
  full_scan: 'scan',
}

for (const version of ['3.11.19', '4.1.10', '5.0.9']) {
  const series = /^\d+\.\d+/.exec(version)![0] as VersionSeries
  const golden: {
    results: string[]
    outcomes: Record<string, Record<string, Record<string, Record<string, Record<string, number>>>>>
  } = readRecording(`outcomes-${version}.json`)
  describe(`verdicts for Cassandra ${version}`, () => {
    for (const [scenario, byDatacenter] of Object.entries(golden.outcomes)) {
      for (const paxos of ['v1', 'v2'] as const) {
        if (paxos === 'v2' && series === '3.11') continue
        it(`match the recording of scenario ${scenario} with Paxos ${paxos}`, () => {
          const downNodes =
            scenario === 'none'
              ? []
              : scenario
                  .replace('lost:', '')
                  .split('+')
                  .map(name => ({ kind: 'node' as const, name }))
          const { failure, unknownUnits } = resolveFailureUnits(topology, undefined, downNodes)
          expect(unknownUnits).toEqual([])
          const { outcomes } = simulateFailure(
            { topology, ring, partitioner: 'murmur3', version: series, paxos },
            keyspaces,
            failure,
            {
              operations: ['read', 'write', 'lwt', 'counter', 'batch', 'scan'],
              commitLevels: [
                'ANY',
                'ONE',
                'QUORUM',
                'ALL',
                'LOCAL_QUORUM',
                'LOCAL_ONE',
                'EACH_QUORUM',
              ] satisfies ConsistencyLevel[],
            },
          )
          const mismatches: string[] = []
          let compared = 0
          for (const outcome of outcomes) {
            for (const [name, operation] of Object.entries(operationsByRecordedName)) {
              if (operation !== outcome.operation) continue
              const levels = outcome.commitLevel ? `${outcome.level}/${outcome.commitLevel}` : outcome.level
              const result =
                byDatacenter[outcome.clientDatacenter]?.[outcome.keyspace]?.[
                  paxos === 'v2' ? `${name}@paxos_v2` : name
                ]?.[levels]
              if (result === undefined) continue
              const succeeded = golden.results[result]!.split(' ; ').map(group => group.startsWith('ok='))
              const expected = succeeded.every(Boolean) ? 'survives' : succeeded.some(Boolean) ? 'partial' : 'fails'
              compared++
              if (outcome.verdict !== expected) {
                mismatches.push(
                  `${outcome.clientDatacenter} ${outcome.keyspace} ${name} ${levels}: ${golden.results[result]} but ${outcome.verdict}: ${outcome.because}`,
                )
              }
            }
          }
          expect(mismatches.slice(0, 10), `${mismatches.length} of ${compared}`).toEqual([])
          expect(compared).toBeGreaterThan(50)
        })
      }
    }
  })
}
