/**
 * Tests that datacenters and nodes marked as joining or new in foretell.yaml are treated as empty by every front end.
 */

import { describe, expect, test } from 'vitest'
import { buildFailureReport } from '../../server/src/core/reports/failure-report.ts'
import { buildResilienceReport } from '../../server/src/core/reports/resilience-report.ts'
import { buildSnapshot, getFindings } from '../check.ts'
import { parseFixture } from '../fixture.ts'
import { unwrap } from '../unwrap.ts'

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
    ).report.clusters[0]!.outcomes.map(({ level, clientDatacenter, verdict, because }) => [
      `${level} from ${clientDatacenter}`,
      { verdict, because },
    ]),
  )

describe('a joining datacenter', () => {
  test('accepts writes', () => {
    const outcomes = simulateVerdicts(joining, ['dc:dc1'], 'write')
    expect(outcomes.get('LOCAL_QUORUM from dc2')?.verdict).toBe('survives')
  })

  test('fails reads, with an explanation', () => {
    const outcomes = simulateVerdicts(joining, [], 'read')
    expect(outcomes.get('LOCAL_QUORUM from dc2')).toEqual({
      verdict: 'fails',
      because: 'dc2 is joining, so its replicas respond but have no data until nodetool rebuild has finished',
    })
    // The nearest replicas respond, and they are empty.
    expect(outcomes.get('ONE from dc2')?.verdict).toBe('fails')
    expect(outcomes.get('LOCAL_QUORUM from dc1')?.verdict).toBe('survives')
    expect(outcomes.get('QUORUM from dc1')?.verdict).toBe('fails')
  })

  test('may respond to remote reads that are not restricted to their own datacenter', () => {
    const outcomes = simulateVerdicts(joining, [], 'read')
    expect(outcomes.get('LOCAL_ONE from dc1')?.verdict).toBe('survives')
    expect(outcomes.get('ONE from dc1')).toEqual({
      verdict: 'unknown',
      because:
        'only reads at LOCAL_ levels are certain to stay in dc1; dc2 is joining and has no data until nodetool rebuild has finished',
    })
    expect(simulateVerdicts(joining, ['dc:dc2'], 'read').get('ONE from dc1')?.verdict).toBe('survives')
    const withAssertion = joining.replace('shop survives datacenter dc1', 'shop read ONE from dc1 survives any 1 node')
    expect(getFindings('assertions/undecidable', withAssertion).map(({ message }) => message)).toEqual([
      expect.stringContaining('dc2 is joining and may answer reads without data until `nodetool rebuild` has finished'),
    ])
  })

  test('is not a usable failover target', () => {
    const outcome = simulateVerdicts(joining, ['dc:dc1'], 'read').get('LOCAL_QUORUM from dc1')!
    expect(outcome.because).toBe(
      'no node is up in dc1 to coordinate; after a failover to dc2 it would also fail; dc2 is joining and has no data until nodetool rebuild has finished',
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
