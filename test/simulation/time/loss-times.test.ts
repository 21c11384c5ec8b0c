/** How long a loss has to be paid for: hints, a second loss, what helps, more reads, longer ways; and when nothing is told. */

import { describe, expect, test } from 'vitest'
import { buildFailureReport, type FailureRequest } from '../../../server/src/core/reports/failure-report.ts'
import { buildSnapshot } from '../../check.ts'
import { parseFixture } from '../../fixture.ts'
import { createClusterState, readSampleFiles } from '../../plans/plan-of.ts'
import { unwrap } from '../../unwrap.ts'

interface FixtureOptions {
  readonly workload?: string
  /** Lines in the cassandra.yaml of these nodes. */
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

describe('hints of a lost datacenter', () => {
  test('take longer back than in', () => {
    const { times, failure } = simulateOutage({ workload: writes }, twoHours)
    expect(times).toEqual([
      'By the end of the outage, about 2.3 GB of hints are stored on each node in dc1.',
      'Once datacenter dc2 is back, hint delivery takes at least 2 h, because hinted_handoff_throttle is divided by the 5 other nodes.',
      expect.stringContaining('run `nodetool sethintedhandoffthrottlekb 5120` on each node in dc1'),
    ])
    expect(failure.numbers.map(({ what, unit, relation }) => [what, unit, relation])).toEqual([
      ['hintsStored', 'B', 'about'],
      ['hintDelivery', 's', 'atLeast'],
    ])
    expect(failure.numbers[1]?.value).toBeCloseTo((1000 * 323 * 7200 * 2) / 3 / (1048576 / 5), 0)
    expect(failure.timeline.at(-1)).toMatchObject({ event: 'hints-delivered' })
  })

  test('of an unknown time are told by the hour', () => {
    const { times } = simulateOutage({ workload: writes }, { lose: ['dc:dc2'] })
    expect(times).toEqual([
      'For each hour that datacenter dc2 is down, hint delivery takes at least 61 min, because hinted_handoff_throttle is divided by the 5 other nodes.',
    ])
  })

  test('that are full are a repair owed, and the time is named', () => {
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

  test('that only some nodes keep are a repair owed at once', () => {
    const { toDo, failure } = simulateOutage(
      { workload: writes, ...withDc1Settings('hinted_handoff_enabled: false', ['db2']) },
      twoHours,
    )
    expect(toDo[0]).toContain(
      'Some writes get no hints (hinted_handoff_enabled is false on db2), so this outage needs a repair.',
    )
    expect(failure.timeline[0]).toMatchObject({ after: 0, event: 'hints-stop' })
  })

  test('that nobody keeps have no times', () => {
    const { times, toDo } = simulateOutage(
      { workload: writes, ...withDc1Settings('hinted_handoff_enabled: false') },
      twoHours,
    )
    expect(times).toEqual([])
    expect(toDo[0]).toContain('No hints are stored (hinted_handoff_enabled is false on every node)')
  })
})

describe('what is not declared', () => {
  test('gives no numbers at all', () => {
    const { failure, times } = simulateOutage({}, twoHours)
    expect([failure.numbers, times]).toEqual([[], []])
  })
  test('in half is asked for, and never filled in', () => {
    const { failure, times } = simulateOutage({ workload: ', writesPerSecond: 1000' }, twoHours)
    expect(times).toEqual([])
    expect(failure.unknown).toContainEqual({
      fact: 'how long hints take',
      why: 'foretell.yaml does not state meanWriteSize of shop',
    })
  })
})

test('a second loss is not hinted while old hints wait', () => {
  const workload = ', writesPerSecond: 5000, meanWriteSize: 300B'
  const { times } = simulateOutage({ workload }, twoHours)
  expect(times).toContain(
    'A second outage that starts between about 3 h and at least 12 h after the first gets no hints (hint_window_persistent_enabled). Run a repair after such an outage.',
  )
  const nonPersistent = withDc1Settings('hint_window_persistent_enabled: false')
  expect(simulateOutage({ workload, ...nonPersistent }, twoHours).times.join()).not.toContain('second outage')
})

test('the copies that are left answer more reads', () => {
  expect(simulateOutage({}, { lose: ['node:db2'] }).times).toEqual([
    'Expect about 50 % more LOCAL_QUORUM reads of keyspace shop on db1 and db3, on average.',
  ])
  // Where reads stop, nobody answers more.
  expect(simulateOutage({}, { lose: ['node:db2', 'node:db3'] }).times).toEqual([])
})

test('requests whose near copies are gone have farther to go', () => {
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

test('a number comes with what gives it again', () => {
  // 2 × 780 MB ÷ (1 MiB/s ÷ 5) are 7,400 s.
  expect(simulateOutage({ workload: writes }, twoHours).failure.numbers[1]).toMatchObject({
    title: 'Hint delivery after an outage of 2 h',
    told: 'at least 2 h',
    formula: '⌈lost nodes ÷ threads⌉ × hints for each ÷ (throttle ÷ other nodes)',
    inputs: { 'lost nodes': '3', threads: '2', 'hints for each': '780 MB', throttle: '1 MiB/s', 'other nodes': '5' },
  })
  expect(simulateOutage({}, { lose: ['node:db2'] }).failure.numbers).toMatchObject([
    {
      nodes: ['db1', 'db3'],
      told: 'about 50 %',
      inputs: { 'share of all reads now': '100 %', 'share before': '67 %' },
    },
  ])
})

describe('a link', () => {
  const describeLinkUsage = (workload: string, ...lose: string[]) =>
    simulateOutage({ workload }, { lose }).failure.links.map(({ from, to, told }) => `${from} → ${to}: ${told}`)

  test('carries one copy of each write, whatever the factor behind it', () => {
    expect(describeLinkUsage(writes)).toEqual(['dc1 → dc2: about 300 kB/s'])
    expect(describeLinkUsage(writes, 'node:db4')).toEqual(describeLinkUsage(writes))
  })
  test('to what is lost carries nothing', () => {
    expect(describeLinkUsage(writes, 'dc:dc2')).toEqual([])
    expect(describeLinkUsage(`${writes}, failover: [dc2]`, 'dc:dc1')).toEqual([])
  })
  test('has no number without a write size', () => {
    expect(describeLinkUsage(', writesPerSecond: 1000')).toEqual([])
  })
})

test('with a copy in each rack the mate of a lost node answers no more', () => {
  const { snapshot } = createClusterState(readSampleFiles('two-hours-apart'))
  const { numbers } = unwrap(buildFailureReport(snapshot, { lose: ['node:db1'] })).report.clusters[0]!
  expect(numbers.at(-1)).toMatchObject({ told: 'about 25 %', nodes: ['db2', 'db3', 'db5', 'db6'] })
})
