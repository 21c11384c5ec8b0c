/**
 * Tests that datacenters and nodes marked as joining or new in foretell.yaml are treated as empty by every front end.
 */

import { describe, expect, test } from 'vitest'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { buildResilienceReport } from '../../../server/src/core/reports/resilience/resilience-report.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { unwrap } from '../../support/unwrap.ts'

const joining = `
#- cluster: 2x3
#- foretell.yaml
datacenters: { dc2: { state: joining } }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1], failover: [dc2] }
assertions:
  - shop survives datacenter dc1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`

const simulateVerdicts = (text: string, lose: readonly string[], operation: string) =>
  new Map(
    unwrap(
      buildFailureReport(buildSnapshot(parseFixture(text)), {
        lose,
        operation,
        keyspace: 'shop',
      }),
    ).report.clusters[0]!.outcomes.map(({ level, clientDatacenter, verdict, freshness, required, because }) => [
      `${level} from ${clientDatacenter}`,
      { verdict, freshness, required, because },
    ]),
  )

describe('a joining datacenter', () => {
  test('accepts writes', () => {
    const outcomes = simulateVerdicts(joining, ['dc:dc1'], 'write')
    expect(outcomes.get('LOCAL_QUORUM from dc2')?.verdict).toBe('survives')
  })

  test('serves local reads with no rows', () => {
    expect(simulateVerdicts(joining, [], 'read').get('LOCAL_QUORUM from dc2')).toEqual({
      verdict: 'fails',
      freshness: 'empty',
      required: [{ datacenter: 'dc2', needed: 2, alive: 3, joining: true }],
      because:
        'datacenter dc2 is joining and has no data until nodetool rebuild has finished, so a read at LOCAL_QUORUM succeeds with no rows',
    })
  })

  test.each([
    ['read', 'LOCAL_QUORUM from dc1', [], 'survives', undefined],
    ['read', 'ONE from dc1', [], 'fails', 'empty'],
    ['read', 'THREE from dc1', [], 'fails', 'empty'],
    ['read', 'QUORUM from dc1', [], 'survives', 'stale'],
    ['read', 'SERIAL from dc2', [], 'survives', 'stale'],
    ['read', 'EACH_QUORUM from dc2', [], 'survives', undefined],
    ['read', 'ALL from dc1', [], 'survives', undefined],
    ['lwt', 'LOCAL_SERIAL from dc2', [], 'fails', 'empty'],
    ['write', 'QUORUM from dc1', [], 'survives', undefined],
    ['read', 'ONE from dc1', ['dc:dc2'], 'survives', undefined],
    ['read', 'THREE from dc1', ['db4'], 'survives', 'stale'],
    ['read', 'QUORUM from dc1', ['db1', 'db2'], 'survives', 'stale'],
    ['read', 'QUORUM from dc1', ['db4', 'db5'], 'survives', undefined],
    ['read', 'QUORUM from dc2', ['dc:dc1'], 'fails', undefined],
    ['read', 'LOCAL_QUORUM from dc2', ['db4', 'db5'], 'fails', undefined],
  ])('%s at %s without %j %s with freshness %s', (operation, request, lose, verdict, freshness) => {
    expect(simulateVerdicts(joining, lose, operation).get(request)).toMatchObject({ verdict, freshness })
  })

  test('counts as live for a read that may miss a write', () => {
    const { required, because } = simulateVerdicts(joining, [], 'read').get('QUORUM from dc1')!
    expect(required).toEqual([{ datacenter: null, needed: 4, alive: 6 }])
    expect(because).toContain('it may miss a write, because datacenter dc2 is joining')
  })

  test('fails an assertion about reads that it may answer alone', () => {
    const withAssertion = joining.replace('shop survives datacenter dc1', 'shop read ONE from dc1 survives any 1 node')
    expect(getFindings('assertions/failed', withAssertion).map(({ message }) => message)).toEqual([
      expect.stringContaining('succeeds with no rows'),
    ])
  })

  test.each([
    ['read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc2]', ['read-may-be-empty']],
    ['read: ONE, write: ALL, clients: [dc1]', ['read-may-be-empty']],
    ['read: ONE, write: ALL', ['read-may-be-empty']],
    ['read: LOCAL_QUORUM, write: LOCAL_QUORUM', []],
    ['read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1]', []],
    ['read: QUORUM, write: QUORUM, clients: [dc1]', ['non-local-level', 'read-may-miss-write']],
    ['read: ALL, write: ALL, clients: [dc1]', ['non-local-level']],
  ])('is reported once for %s', (workload, rules) => {
    const text = joining.replace(/read: .*\[dc2\]/, workload)
    const reported = buildSnapshot(parseFixture(text)).findings.map(({ rule }) => rule)
    expect(reported.filter(rule => rule.startsWith('consistency/')).sort()).toEqual(
      rules.map(name => `consistency/${name}`),
    )
  })

  test('has clients that are not advised to use a local level yet', () => {
    const text = joining.replace(/read: .*\[dc2\]/, 'read: QUORUM, write: ONE, clients: [dc2]')
    const helps = ['non-local-level', 'read-may-miss-write'].flatMap(name =>
      getFindings(`consistency/${name}`, text).map(({ help }) => help),
    )
    expect(helps).toEqual([
      expect.stringContaining('Keep QUORUM until `nodetool rebuild` has finished'),
      expect.stringContaining('Keep ONE until `nodetool rebuild` has finished'),
      'If reads must see the latest write, read and write at QUORUM. Requests at QUORUM can fail while another datacenter is down',
    ])
  })

  test('is not a usable failover target', () => {
    const outcome = simulateVerdicts(joining, ['dc:dc1'], 'read').get('LOCAL_QUORUM from dc1')!
    expect(outcome.because).toBe(
      'no node is up in dc1 to coordinate; after a failover to dc2 it could succeed with no rows, because a joining datacenter has no data yet',
    )
    expect(getFindings('assertions/failed', joining)).toHaveLength(1)
    expect(getFindings('assertions/failed', joining.replace('state: joining', 'role: operational'))).toEqual([])
  })

  test('is named in the finding when clients would fail over to it', () => {
    const withoutAssertions = joining.replace(/assertions:\n.*\n/, '')
    const findings = getFindings('failure/lost-with-one-datacenter', withoutAssertions)
    expect(findings.map(({ message }) => message)).toEqual([
      expect.stringContaining('even after a failover. Datacenter dc2 is joining and has no data yet'),
    ])
  })

  test('is treated like any other datacenter when the whole cluster is new', () => {
    const newCluster = joining.replace('dc2: { state: joining }', 'dc1: { state: new }, dc2: { state: new }')
    expect(simulateVerdicts(newCluster, [], 'read').get('QUORUM from dc2')?.verdict).toBe('survives')
  })
})

test('a new node in a datacenter with data counts as neither a replica nor a coordinator', () => {
  const text = joining
    .replace('dc2: { state: joining }', '')
    .replace('datacenters:', 'nodes: { db3: { state: new } }\ndatacenters:')
  const snapshot = buildSnapshot(parseFixture(text))
  const [row] = unwrap(
    buildResilienceReport(snapshot, { level: 'LOCAL_QUORUM', operation: 'read', clientDatacenter: 'dc1' }),
  ).report.clusters[0]!.rows
  expect(row!.smallestFatal.nodes).toMatchObject({ size: 1 })
  const { outcomes } = unwrap(buildFailureReport(snapshot, { lose: [], level: 'LOCAL_QUORUM', operation: 'read' }))
    .report.clusters[0]!
  expect(outcomes[0]!.assuming).toContain('db3 is new and has no data yet.')
})
