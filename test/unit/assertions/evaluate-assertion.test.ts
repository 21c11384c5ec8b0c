/** Tests the parsing of assertions, including spans, and that their results agree with the simulator. */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type FailureUnit, resolveFailureUnits } from '../../../server/src/core/analysis/network/reachability.ts'
import type { ConsistencyLevel } from '../../../server/src/core/analysis/requests/consistency-level.ts'
import { evaluateAssertion } from '../../../server/src/core/assertions/evaluate-assertion.ts'
import { parseAssertion } from '../../../server/src/core/project-config/assertion.ts'
import { getClusterAnalysisInput } from '../../../server/src/core/simulation/scenario/cluster-projection.ts'
import { createSpan, getSpanText, located } from '../../../server/src/core/source/span.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { simulateFailure } from '../analysis/constructors.ts'

const parse = (text: string) => {
  const file = { path: 'foretell.yaml', text: `- "${text}"` }
  return parseAssertion(located(text, createSpan(file, 2, file.text.length)))
}

describe('parsing assertions', () => {
  test('parses a keyspace, a level, client datacenters and a number of failure units', () => {
    const assertion = parse('shop LOCAL_QUORUM from dc1, dc2 survives any 2 racks')
    expect(assertion).toMatchObject({
      kind: 'survives',
      level: 'LOCAL_QUORUM',
      failure: { any: [{ count: 2, unit: 'rack' }], named: [] },
    })
    expect(
      assertion.kind === 'survives' &&
        [assertion.keyspace!, ...assertion.clientDatacenters].map(({ span }) => getSpanText(span)),
    ).toEqual(['shop', 'dc1', 'dc2'])
  })
  test('accepts assertions that omit the optional parts', () => {
    expect(parse('shop survives any 1 datacenter')).toMatchObject({
      clientDatacenters: [],
      failure: { any: [{ count: 1, unit: 'datacenter' }] },
    })
    expect(parse('every keyspace survives any node')).toMatchObject({
      keyspace: undefined,
      failure: { any: [{ count: 1, unit: 'node' }] },
    })
    expect(parse('shop writes at each_quorum survives the loss of datacenter dc2')).toMatchObject({
      operation: 'write',
      level: 'EACH_QUORUM',
      failure: { any: [], named: [{ unit: 'datacenter', name: { value: 'dc2' } }] },
    })
  })
  test('parses several named units, and names that are keywords', () => {
    expect(parse('shop survives nodes db1 and db2')).toMatchObject({
      failure: { named: [{ name: { value: 'db1' } }, { unit: 'node', name: { value: 'db2' } }] },
    })
    expect(parse('node node reaches datacenter dc')).toMatchObject({
      clientDatacenters: { kind: 'one', unit: 'node', name: { value: 'node' } },
      to: { name: { value: 'dc' } },
    })
  })
  test('parses reachability assertions', () => {
    expect(parse('every datacenter reaches every other without any 1 gateway')).toMatchObject({
      kind: 'reaches',
      clientDatacenters: { kind: 'every', unit: 'datacenter' },
      to: { kind: 'every', unit: 'datacenter' },
      failure: { any: [{ count: 1, unit: 'gateway' }] },
    })
    expect(parse('db1 reaches every other node')).toMatchObject({
      clientDatacenters: { kind: 'one', unit: undefined },
      to: { kind: 'every', unit: 'node' },
      failure: { any: [], named: [] },
    })
  })
  test('parses combined failure units, operations and durations', () => {
    expect(parse('shop lwt survives any 1 rack and any 1 gateway for 6h')).toMatchObject({
      operation: 'lwt',
      failure: {
        any: [
          { count: 1, unit: 'rack' },
          { count: 1, unit: 'gateway' },
        ],
      },
      outageSeconds: 21_600,
    })
    expect(parse('shop batches survive any 2 nodes and rack dc1/r1')).toMatchObject({
      operation: 'batch',
      failure: { any: [{ count: 2, unit: 'node' }], named: [{ unit: 'rack', name: { value: 'dc1/r1' } }] },
    })
  })
  test.each([
    ['shop LOCAL_QUORM survives any 1 rack', 'LOCAL_QUORM', 'LOCAL_QUORUM'],
    ['shop form dc1 survives any 1 rack', 'form', 'from'],
    ['shop survives any 1 rak', 'rak', 'rack'],
    ['shop survives any 1 rack and gatway gw1', 'gatway', 'gateway'],
    ['shop survivs any 1 rack', 'survivs', 'survives'],
    ['evry keyspace survives any 1 rack', 'evry', 'every'],
    ['every datacenter reachs every other', 'reachs', 'reaches'],
    ['every datacenter reaches every othr', 'othr', 'other'],
    ['datacentr dc1 reaches dc2', 'datacentr', 'datacenter'],
    ['LOCAL_QUORUM from dc1 survives any 1 rack', 'LOCAL_QUORUM', 'every keyspace LOCAL_QUORUM'],
    ['shop lwt LOCAL_QUORUM survives any 1 rack', 'LOCAL_QUORUM', 'LOCAL_SERIAL'],
  ])('suggests a correction for %s', (text, token, suggestion) => {
    const assertion = parse(text)
    expect(assertion.kind === 'unreadable' && [getSpanText(assertion.span), assertion.replacement]).toEqual([
      token,
      suggestion,
    ])
  })
  test.each([
    ['shop', 'survives'],
    ['shop serves any 1 node', 'survives'],
    ['shop survives', 'any 1'],
    ['shop survives any 0 nodes', 'any 1 rack'],
    ['shop survives any 1 planet', 'any 1 rack'],
    ['shop survives any 1 node today', 'the end of the assertion'],
    ['shop from survives any 1 node', 'a datacenter name'],
    ['every rack reaches every other', 'every datacenter'],
    ['', 'keyspace'],
  ])('%s', (text, expected) => {
    const assertion = parse(text)
    expect(assertion.kind).toBe('unreadable')
    expect(assertion.kind === 'unreadable' && assertion.expected).toContain(expected)
  })
  test('never throws', () => {
    const token = fc.constantFrom(
      'shop',
      'every',
      'keyspace',
      'survives',
      'any',
      '1',
      'node',
      'reaches',
      'from',
      'other',
      'and',
      ',',
      '"',
      'LOCAL_QUORUM',
      'without',
      'datacenter',
    )
    fc.assert(
      fc.property(fc.array(token, { maxLength: 9 }), tokens => void parse(tokens.join(' '))),
      { numRuns: 500, seed: 3 },
    )
    fc.assert(
      fc.property(fc.string(), text => void parse(text)),
      { numRuns: 300, seed: 4 },
    )
  })
})

/** Creates six nodes with tokens in two datacenters, with the given racks and replication factors. */
function createCluster(
  racks: readonly number[],
  factors: readonly [number, number],
  tokens: readonly number[],
  extraFiles = '',
) {
  const files = racks.map((rack, i) => {
    const datacenter = i < 3 ? 1 : 2
    return `#- dc${datacenter}/db${i + 1}/cassandra.yaml
cluster_name: prod
num_tokens: 1
initial_token: ${tokens[i]}
listen_address: 10.20.${datacenter}.${11 + (i % 3)}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.2.11"
#- dc${datacenter}/db${i + 1}/cassandra-rackdc.properties
dc=dc${datacenter}
rack=r${rack}
`
  })
  const schema = `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${factors[0]}, 'dc2': ${factors[1]}};\n`
  return buildSnapshot(parseFixture(`${files.join('')}${schema}${extraFiles}`)).clusters[0]!
}

function listCombinations<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]]
  return items.flatMap((first, i) => listCombinations(items.slice(i + 1), size - 1).map(rest => [first, ...rest]))
}

test('an assertion about any N nodes or racks passes exactly when every such failure succeeds in the simulator', () => {
  fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 6, maxLength: 6 }),
      fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 3 })),
      fc.uniqueArray(fc.integer({ min: -1e9, max: 1e9 }), { minLength: 6, maxLength: 6 }),
      fc.constantFrom<ConsistencyLevel>('LOCAL_QUORUM', 'QUORUM', 'ONE', 'EACH_QUORUM', 'ALL'),
      fc.constantFrom('node', 'rack'),
      fc.integer({ min: 1, max: 2 }),
      (racks, factors, tokens, level, unit, unitCount) => {
        const cluster = createCluster(racks, factors, tokens)
        const { topology, simulated, keyspaces } = getClusterAnalysisInput(cluster)
        const units: FailureUnit[] =
          unit === 'node'
            ? topology.nodes.map(({ name }) => ({ kind: 'node', name }))
            : topology.racks.map(({ datacenter, name }) => ({
                kind: 'rack',
                datacenter: topology.datacenters[datacenter]!,
                rack: name,
              }))
        const failures = listCombinations(units, unitCount).map(
          failedUnits => resolveFailureUnits(topology, undefined, failedUnits).failure,
        )
        const survives = failures.every(failure => {
          const [outcome] = simulateFailure(simulated, keyspaces, failure, {
            operations: ['read'],
            levels: [level],
            clientDatacenters: ['dc1'],
          }).outcomes
          return outcome!.verdict === 'survives'
        })
        const assertion = parse(`shop reads at ${level} from dc1 survives any ${unitCount} ${unit}`)
        const result = assertion.kind === 'unreadable' ? undefined : evaluateAssertion(cluster, assertion)
        expect(result?.kind).toBe(survives ? 'holds' : 'failed')
      },
    ),
    { numRuns: 120, seed: 5 },
  )
})

test('with a failover, clients move to the other datacenter when all nodes of their own are down', () => {
  const failover = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: ONE, clients: [dc1], failover: [dc2] }\n'
  fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 1, max: 2 }), { minLength: 6, maxLength: 6 }),
      fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 3 })),
      fc.uniqueArray(fc.integer({ min: -1e9, max: 1e9 }), { minLength: 6, maxLength: 6 }),
      fc.constantFrom<ConsistencyLevel>('LOCAL_QUORUM', 'LOCAL_ONE', 'ONE'),
      fc.constantFrom('any 1 datacenter', 'any 1 rack', 'any 2 racks', 'any 1 rack and any 1 node'),
      (racks, factors, tokens, level, failureText) => {
        const cluster = createCluster(racks, factors, tokens, failover)
        const { topology, simulated, keyspaces } = getClusterAnalysisInput(cluster)
        const units: Record<string, FailureUnit[]> = {
          node: topology.nodes.map(({ name }) => ({ kind: 'node', name })),
          rack: topology.racks.map(({ datacenter, name }) => ({
            kind: 'rack',
            datacenter: topology.datacenters[datacenter]!,
            rack: name,
          })),
          datacenter: topology.datacenters.map(name => ({ kind: 'datacenter', name })),
        }
        const listSubsetsUpTo = (items: readonly FailureUnit[], maxSize: number) =>
          Array.from({ length: maxSize + 1 }, (_, size) => listCombinations(items, size)).flat()
        const failedSets = [...failureText.matchAll(/any (\d) ([a-z]+?)s?\b/g)].reduce<
          readonly (readonly FailureUnit[])[]
        >(
          (sets, [, size, unit]) =>
            sets.flatMap(set => listSubsetsUpTo(units[unit!]!, Number(size)).map(subset => [...set, ...subset])),
          [[]],
        )
        const survives = failedSets.every(set => {
          const failure = resolveFailureUnits(topology, undefined, set).failure
          const isDatacenterDown = topology.nodesByDatacenter[0]!.every(node => failure.hosts.has(node))
          const [outcome] = simulateFailure(simulated, keyspaces, failure, {
            operations: ['read'],
            levels: [level],
            clientDatacenters: [isDatacenterDown ? 'dc2' : 'dc1'],
          }).outcomes
          return outcome!.verdict === 'survives'
        })
        const assertion = parse(`shop reads at ${level} survives ${failureText}`)
        const result = assertion.kind === 'unreadable' ? undefined : evaluateAssertion(cluster, assertion)
        expect(result?.kind).toBe(survives ? 'holds' : 'failed')
      },
    ),
    { numRuns: 60, seed: 6 },
  )
})
