/**
 * Tests the estimates for an outage: hint size and delivery, a second outage, remedies, extra reads and higher latency.
 * Also tests when no estimate is given.
 */

import { describe, expect, test } from 'vitest'
import { buildFailureReport, type FailureRequest } from '../../../../server/src/core/reports/failure/failure-report.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { unwrap } from '../../../support/unwrap.ts'
import { createClusterState, readSampleFiles } from '../../plans/plan-fixtures.ts'

interface FixtureOptions {
  readonly workload?: string
  /** Lines to append to the cassandra.yaml of the given nodes. */
  readonly settings?: { readonly lines: string; readonly nodes: readonly string[] }
}

function simulateOutage({ workload = '', settings }: FixtureOptions, request: FailureRequest) {
  const text = `
#- cluster: 2x3
#- foretell.yaml
cassandra: "5.0"
network: { links: [{ between: [dc1, dc2], roundTrip: 80ms }] }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1]${workload} }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`
  const fixture = parseFixture(text)
  const files = fixture.files.map(file =>
    settings?.nodes.some(name => file.path.endsWith(`${name}/cassandra.yaml`))
      ? { ...file, text: `${file.text}${settings.lines}\n` }
      : file,
  )
  const result = unwrap(buildFailureReport(buildSnapshot({ ...fixture, files }), request))
  return { failure: result.report.clusters[0]!, times: result.pages[0]!.costNotes, toDo: result.pages[0]!.advice }
}

const writes = ', writesPerSecond: 1000, meanWriteSize: 300B'
const twoHours = { lose: ['dc:dc2'], forSeconds: 7200 }
const withDc1Settings = (lines: string, nodes = ['db1', 'db2', 'db3']) => ({ settings: { lines, nodes } })

describe('hints for a datacenter that is down', () => {
  test('take longer to deliver than the outage lasted', () => {
    const { times, failure } = simulateOutage({ workload: writes }, twoHours)
    expect(times).toEqual([
      'By the end of the outage, about 2.3 GB of hints are stored on each node in dc1.',
      'After datacenter dc2 is back, hint delivery takes at least 2 hours, because Cassandra divides hinted_handoff_throttle by the number of other nodes (5).',
      expect.stringContaining('run `nodetool sethintedhandoffthrottlekb 5120` on each node in dc1'),
    ])
    expect(failure.numbers.map(({ what, unit, relation }) => [what, unit, relation])).toEqual([
      ['hintsStored', 'B', 'about'],
      ['hintDelivery', 's', 'atLeast'],
    ])
    expect(failure.numbers[1]?.value).toBeCloseTo((1000 * 323 * 7200 * 2) / 3 / (1048576 / 5), 0)
    expect(failure.timeline.at(-1)).toMatchObject({ event: 'hints-delivered' })
  })

  test('are estimated per hour when the duration is unknown', () => {
    const { times } = simulateOutage({ workload: writes }, { lose: ['dc:dc2'] })
    expect(times).toEqual([
      'For each hour that datacenter dc2 is down, hint delivery takes at least 61 min, because Cassandra divides hinted_handoff_throttle by the number of other nodes (5).',
    ])
  })

  test('need a repair when hint storage fills up, and the time until then is reported', () => {
    const { toDo, failure } = simulateOutage(
      { workload: writes, ...withDc1Settings('max_hints_size_per_host: 100MiB') },
      twoHours,
    )
    expect(toDo[0]).toContain(
      'Hint storage is full after about 16 min (max_hints_size_per_host), so this outage needs a repair.',
    )
    expect(failure.timeline.map(({ event }) => event)).toContain('hints-full')
    expect(failure.numbers.map(({ what }) => what)).toContain('repairOwed')
  })

  test('need a repair from the start when only some nodes store them', () => {
    const { toDo, failure } = simulateOutage(
      { workload: writes, ...withDc1Settings('hinted_handoff_enabled: false', ['db2']) },
      twoHours,
    )
    expect(toDo[0]).toContain(
      'Some writes get no hints (hinted_handoff_enabled is false on db2), so this outage needs a repair.',
    )
    expect(failure.timeline[0]).toMatchObject({ after: 0, event: 'hints-stop' })
  })

  test('get no time estimates when no node stores them', () => {
    const { times, toDo } = simulateOutage(
      { workload: writes, ...withDc1Settings('hinted_handoff_enabled: false') },
      twoHours,
    )
    expect(times).toEqual([])
    expect(toDo[0]).toContain('No hints are stored (hinted_handoff_enabled is false on every node)')
  })
})

describe('write load in foretell.yaml', () => {
  test('gives no estimates when it is missing', () => {
    const { failure, times } = simulateOutage({}, twoHours)
    expect([failure.numbers, times]).toEqual([[], []])
  })
  test('is reported as unknown, not guessed, when it is incomplete', () => {
    const { failure, times } = simulateOutage({ workload: ', writesPerSecond: 1000' }, twoHours)
    expect(times).toEqual([])
    expect(failure.unknown).toContainEqual({
      fact: 'how long hints take',
      why: 'the files do not state meanWriteSize for keyspace shop (foretell.yaml)',
    })
  })
})

test('a second outage gets no hints while old hints are pending', () => {
  const workload = ', writesPerSecond: 5000, meanWriteSize: 300B'
  const { times } = simulateOutage({ workload }, twoHours)
  expect(times).toContain(
    'If datacenter dc2 goes down again before all hints are delivered, run `nodetool repair -full` on each node that was down, one at a time. A node gets no new hints while its undelivered hints are older than the hint window (hint_window_persistent_enabled). Counted from the start of the first outage, this risk lasts from about 3 hours to at least 12 hours.',
  )
  const nonPersistent = withDc1Settings('hint_window_persistent_enabled: false')
  expect(simulateOutage({ workload, ...nonPersistent }, twoHours).times.join()).not.toContain('no new hints')
})

test('the remaining replicas serve more reads', () => {
  expect(simulateOutage({}, { lose: ['node:db2'] }).times).toEqual([
    'Expect about 50 % more LOCAL_QUORUM reads of keyspace shop on db1 and db3, on average.',
  ])
  // When reads fail, no replica gets extra load.
  expect(simulateOutage({}, { lose: ['node:db2', 'node:db3'] }).times).toEqual([])
})

test('latency increases when the nearest replicas are down', () => {
  const schema = "'dc1': 1, 'dc2': 1, 'dc3': 1"
  const text = `
#- cluster: 3x3
#- foretell.yaml
network:
  links:
    - { between: [dc1, dc2], roundTrip: 90ms }
    - { between: [dc1, dc3], roundTrip: 240ms }
workloads:
  - { keyspace: shop, read: QUORUM, write: QUORUM, clients: [dc1] }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${schema}};
`
  const { pages, report } = unwrap(buildFailureReport(buildSnapshot(parseFixture(text)), { lose: ['dc:dc2'] }))
  expect(pages[0]!.costNotes).toEqual([
    'Reads and writes of keyspace shop at QUORUM from dc1 will take at least 240 ms (before: at least 90 ms), because the nearer replicas are down.',
  ])
  expect(report.clusters[0]!.numbers).toContainEqual(
    expect.objectContaining({ what: 'latencyFloor', value: 240, unit: 'ms', relation: 'atLeast' }),
  )
})

test('an estimate includes its formula and inputs', () => {
  // 2 × 780 MB ÷ (1 MiB/s ÷ 5) is about 7,400 s.
  expect(simulateOutage({ workload: writes }, twoHours).failure.numbers[1]).toMatchObject({
    title: 'Hint delivery after an outage of 2 hours',
    told: 'at least 2 hours',
    formula: '⌈down nodes ÷ max_hints_delivery_threads⌉ × hints per node ÷ (hinted_handoff_throttle ÷ other nodes)',
    inputs: {
      'down nodes': '3',
      max_hints_delivery_threads: '2',
      'hints per node': '780 MB',
      hinted_handoff_throttle: '1 MiB/s',
      'other nodes': '5',
    },
  })
  expect(simulateOutage({}, { lose: ['node:db2'] }).failure.numbers).toMatchObject([
    {
      nodes: ['db1', 'db3'],
      told: 'about 50 %',
      inputs: { 'share of reads during the outage': '100 %', 'share with all nodes up': '67 %' },
    },
  ])
})

describe('a link between datacenters', () => {
  const describeLinkUsage = (workload: string, ...lose: string[]) =>
    simulateOutage({ workload }, { lose }).failure.links.map(({ from, to, told }) => `${from} → ${to}: ${told}`)

  test('carries each write once, regardless of the remote RF', () => {
    expect(describeLinkUsage(writes)).toEqual(['dc1 → dc2: about 300 kB/s'])
    expect(describeLinkUsage(writes, 'node:db4')).toEqual(describeLinkUsage(writes))
  })
  test('carries nothing when the datacenter at either end is down', () => {
    expect(describeLinkUsage(writes, 'dc:dc2')).toEqual([])
    expect(describeLinkUsage(`${writes}, failover: [dc2]`, 'dc:dc1')).toEqual([])
  })
  test('has no estimate without a write size', () => {
    expect(describeLinkUsage(', writesPerSecond: 1000')).toEqual([])
  })
})

test("with one replica per rack, the other node in a failed node's rack gets no extra reads", () => {
  const { snapshot } = createClusterState(readSampleFiles('two-hours-apart'))
  const { numbers } = unwrap(buildFailureReport(snapshot, { lose: ['node:db1'] })).report.clusters[0]!
  expect(numbers.at(-1)).toMatchObject({ told: 'about 25 %', nodes: ['db2', 'db3', 'db5', 'db6'] })
})
