/**
 * Conformance tests for the reference model itself against recorded clusters with nodes down, where requests succeeded
 * for all, some or no keys.
 */
import { expect, test } from 'vitest'
import { readRecording, recordedCluster } from '../conformance/cluster/recorded-cluster.ts'
import type { ClusterSpec, Level, Operation, VersionSeries } from './cluster-spec.ts'
import { buildReferenceModel, computeOutcome, resolveFailure } from './model-failure.ts'

/**
 * Indexed by scenario, coordinator's datacenter, keyspace, operation and consistency level (`serial/commit` for a
 * transaction).
 */
type RecordedOutcomes = Record<string, Record<string, Record<string, Record<string, Record<string, number>>>>>

const operations: Readonly<Record<string, Operation>> = {
  read: 'read',
  write: 'write',
  lwt_update: 'lwt',
  counter: 'counter',
  logged_batch: 'batch',
  full_scan: 'scan',
}

function createClusterSpec(series: VersionSeries, paxos: 'v1' | 'v2'): ClusterSpec {
  return {
    version: series,
    partitioner: 'Murmur3Partitioner',
    paxos,
    tokensKnown: true,
    nodes: recordedCluster.nodes.map(({ name, dc, rack, tokens }) => ({
      name,
      datacenter: dc,
      rack,
      address: '',
      tokens: tokens.map(BigInt),
    })),
    keyspaces: Object.entries(recordedCluster.keyspaces).map(([name, { replication }]) => {
      const { class: strategy, ...options } = replication
      const isSimple = strategy!.endsWith('SimpleStrategy')
      return { name, strategy: isSimple ? 'SimpleStrategy' : 'NetworkTopologyStrategy', options }
    }),
    interfaces: [],
    workloads: [],
    assertions: [],
  }
}

/**
 * Converts a recorded result to a verdict: all, some or no keys succeeded. Returns undefined if the server rejected the
 * request itself.
 */
function parseRecordedVerdict(result: string): 'survives' | 'partial' | 'fails' | undefined {
  const groups = result.split(' ; ')
  if (groups.some(text => text.startsWith('error'))) return undefined
  const succeeded = groups.map(text => text.startsWith('ok='))
  if (succeeded.every(Boolean)) return 'survives'
  return succeeded.some(Boolean) ? 'partial' : 'fails'
}

test.each(['3.11.19', '4.1.10', '5.0.9'])('%s', version => {
  const { outcomes, results }: { outcomes: RecordedOutcomes; results: readonly string[] } = readRecording(
    `outcomes-${version}.json`,
  )
  const series = version.slice(0, version.lastIndexOf('.')) as VersionSeries
  const models = {
    v1: buildReferenceModel(createClusterSpec(series, 'v1')),
    v2: buildReferenceModel(createClusterSpec(series, 'v2')),
  }
  const mismatches: string[] = []
  let compared = 0
  for (const [scenario, byDatacenter] of Object.entries(outcomes)) {
    const downNodes = scenario === 'none' ? [] : scenario.replace('lost:', '').split('+')
    for (const [clientDatacenter, byKeyspace] of Object.entries(byDatacenter))
      for (const [keyspaceName, byOperation] of Object.entries(byKeyspace))
        for (const [operationName, byLevel] of Object.entries(byOperation))
          for (const [levels, index] of Object.entries(byLevel)) {
            const model = models[operationName.endsWith('@paxos_v2') ? 'v2' : 'v1']
            const operation = operations[operationName.replace('@paxos_v2', '')]
            const expected = parseRecordedVerdict(results[index]!)
            const keyspace = model.cluster.keyspaces.find(({ name }) => name === keyspaceName)
            if (!operation || !expected || !keyspace) continue
            const [level, commitLevel] = levels.split('/') as [Level, Level | undefined]
            const request = { operation, level, clientDatacenter, ...(commitLevel ? { commitLevel } : {}) }
            const failure = resolveFailure(
              model,
              downNodes.map(name => ({ unit: 'node', name })),
            )
            const { verdict } = computeOutcome(model, keyspace, request, failure)
            compared++
            if (verdict !== expected)
              mismatches.push(
                `${scenario} ${clientDatacenter} ${keyspaceName} ${operationName} ${levels}: ${results[index]}, model ${verdict}`,
              )
          }
  }
  expect(mismatches.slice(0, 20), `${mismatches.length} of ${compared}`).toEqual([])
  expect(compared).toBeGreaterThan(1000)
})
