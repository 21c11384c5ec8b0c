/** Tests that the advice for a node that has started with a mistake can be followed to its end. */

import { describe, expect, test } from 'vitest'
import { getFindings } from '../../../support/check.ts'
import { findAdvice, formatHosts, formatSchema, type Host, saveRing } from './harm-fixtures.ts'

const healthy: Host = { seeds: [1, 2] }
const withLast = (count: number, host: Partial<Host>, version = '5.0'): string =>
  `#- cassandra: ${version}\n${formatHosts([...Array<Host>(count - 1).fill(healthy), { ...healthy, ...host }])}`

describe.each([
  ['seeds/lists-differ', { seeds: [1, 2, 4] }],
  ['seeds/auto-bootstrap-off', { settings: { auto_bootstrap: 'false' } }],
])('a node that may have joined without data, in %s,', (rule, host) => {
  const getHelp = (files: string) => findAdvice(rule, withLast(4, host) + files).help

  test('is repaired before any cleanup', () => {
    expect(getHelp(formatSchema(3))).toMatch(
      /If db4 has already joined .* `nodetool repair -full` on it before any cleanup\. Until then, reads below a quorum can miss rows$/,
    )
  })

  test('is decommissioned at RF 1', () => {
    expect(getHelp(formatSchema(1))).toMatch(
      /before any cleanup: .*`nodetool decommission`.* does not list it, \(\d\) stop it, \(\d\) empty/,
    )
  })

  test('learns both ways if the RF is unknown', () => {
    expect(getHelp('')).toMatch(/repair -full.* as at RF 1, run `nodetool decommission`/)
  })

  test('needs only the fix if it has not joined', () => {
    expect(getHelp(formatSchema(3) + saveRing([1, 2, 3]))).not.toContain('joined')
  })

  test('needs only the fix if the mistake is not deployed', () => {
    const [finding] = getFindings(
      rule,
      `${withLast(4, {})}#- edit\n${formatHosts([healthy, healthy, healthy, { ...healthy, ...host }])}`,
    )
    expect(finding!.help).not.toContain('joined')
  })
})

test('a node that lists itself is not chosen as the second seed', () => {
  const hosts = formatHosts([{ seeds: [1] }, { seeds: [1, 2], rack: 'r2' }, { seeds: [1], rack: 'r3' }])
  expect(findAdvice('seeds/lists-differ', hosts).titles[0]).toMatch(/^Use only 10.20.1.11 and 10.20.1.13 as seeds/)
})

test.each([
  [4, 3, '5.0', /R1, \(1\) remove it .*\(`nodetool decommission`\)/],
  [3, 3, '5.0', /R1, \(1\) run `nodetool repair -full` on it, .*\(`nodetool decommission --force`\)/],
  [3, 2, '5.0', /R1, \(1\) remove it .*\(`nodetool decommission --force`\)/],
  [3, 3, '3.11', /R1, \(1\) run `nodetool repair -full` on it, .*\(`nodetool decommission`\)/],
])('with %i nodes and RF %i, Cassandra %s accepts the decommission', (count, rf, version, advice) => {
  const fixture = withLast(count, { rack: 'R1' }, version) + formatSchema(rf)
  expect(findAdvice('topology/names-nearly-equal', fixture).help).toMatch(advice)
})

test('the removal of one of three nodes gets a decommission that is accepted, and its cost', () => {
  const [finding] = getFindings(
    'change/nodes-removed',
    `${withLast(3, {})}${formatSchema(3)}#- edit\n#- removed: hosts/db3`,
  )
  expect(finding!.help).toMatch(
    /repair -full` on every node, one at a time, and then `nodetool decommission --force` on db3.* fewer nodes than replicas/,
  )
})

test('a keyspace at RF 1 does not keep a node in its own ring', () => {
  expect(findAdvice('seeds/islands', withLast(4, { seeds: [4] }) + formatSchema(1)).help).toMatch(
    /only if `nodetool status` on db1 does not list it, \(2\) back up any rows .* empty its data.* write those rows again$/,
  )
})

test('the nodes of a separate ring all stop before one starts again', () => {
  const hosts = formatHosts([healthy, healthy, healthy, { seeds: [4] }, { seeds: [4] }])
  expect(findAdvice('seeds/islands', hosts).help).toMatch(/stop them all, \(4\) empty .* start them one at a time/)
})
