/** Tests the parts of the what-if panel and its picker that need neither a browser nor VS Code. */

import { describe, expect, test } from 'vitest'
import {
  buildAvailabilityRows,
  getAvailabilityCellKey,
  getRowGroupLabel,
  selectOutcome,
} from '../../client/panel/matrix-rows.ts'
import { abbreviateNodeNames } from '../../client/panel/node-labels.ts'
import { findTypedTarget } from '../../client/src/typed-target.ts'
import { buildFailureReport } from '../../server/src/core/reports/failure-report.ts'
import { buildSnapshot } from '../check.ts'
import { parseFixture } from '../fixture.ts'

describe('node labels', () => {
  test.each([
    ['short names', [['db1', 'db2']], 10, ['db1', 'db2']],
    [
      'a shared prefix',
      [['cass-prod-lon-1', 'cass-prod-lon-20'], ['cass-prod-nyc-1']],
      10,
      ['…lon-1', '…lon-20', '…nyc-1'],
    ],
    ['a shared domain', [['db1.prod.example.com', 'db2.prod.example.com']], 10, ['db1', 'db2']],
    [
      'a prefix for each datacenter',
      [
        ['payments-london-r1-sts-0', 'payments-london-r1-sts-1'],
        ['payments-newyork-a-sts-0', 'payments-newyork-b-sts-0'],
      ],
      12,
      ['…0', '…1', '…a-sts-0', '…b-sts-0'],
    ],
    [
      'one name that is unlike the others',
      [['cass-prod-lon-1', 'cass-prod-lon-12', 'backup']],
      10,
      ['…rod-lon-1', '…od-lon-12', 'backup'],
    ],
    ['a suffix that does not fit', [['shop-r1-sts-0', 'shop-r2-sts-0']], 8, ['…r1', '…r2']],
    ['no separators', [['cassandraprod001', 'cassandraprod002']], 8, ['…prod001', '…prod002']],
    ['a single node', [['cass-prod-lon-1.example.com']], 8, ['…d-lon-1']],
  ])('keep the part that differs: %s', (_, sites, maxLength, expected) => {
    expect([...abbreviateNodeNames(sites, maxLength).values()]).toEqual(expected)
  })
})

describe('the selected cell', () => {
  const snapshot = buildSnapshot(
    parseFixture(`#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE payments WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE KEYSPACE sessions WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
`),
  )
  function select(lose: string[], levels: string[], key?: string, isKeyStale = false) {
    const result = buildFailureReport(snapshot, { lose })
    if (!result.ok) throw new Error(result.error)
    const outcomes = result.value.report.clusters[0]!.outcomes.filter(
      ({ operation, level }) => operation === 'read' && ['LOCAL_ONE', 'LOCAL_QUORUM', 'ALL'].includes(level),
    )
    return getAvailabilityCellKey(selectOutcome(outcomes, { key, isKeyStale, levels })!)
  }
  const [passing, failing] = ['payments read LOCAL_QUORUM dc1', 'sessions read LOCAL_QUORUM dc1']

  test('is the failing one at a level that clients use, or else at the weakest level', () => {
    expect(select([], ['LOCAL_QUORUM'])).toBe(passing)
    expect(select(['db1'], ['ALL'])).toBe('payments read ALL dc1')
    expect(select(['db1'], ['LOCAL_ONE'])).toBe(failing)
  })

  test("is the user's choice, until another failure breaks something else", () => {
    expect(select(['db1'], ['LOCAL_QUORUM'], passing)).toBe(passing)
    expect(select(['db1'], ['LOCAL_QUORUM'], passing, true)).toBe(failing)
    expect(select(['db1', 'db2'], ['LOCAL_QUORUM'], failing, true)).toBe(failing)
  })
})

test.each([
  ['lon1', 'node:lon1'],
  [' LON10 ', 'node:lon10'],
  ['london', 'dc:london'],
  ['nyc', 'node:nyc1'],
  ['lon1/nyc1', 'tunnel:lon1/nyc1'],
  ['lon', undefined],
  ['', undefined],
])('the picker resolves the typed text "%s" to %s', (text, expected) => {
  const ids = ['dc:london', 'rack:london/r1', 'node:lon10', 'node:lon1', 'node:nyc1', 'tunnel:lon1/nyc1']
  const targets = [{}, ...ids.map(id => ({ id, name: id.split(':')[1]! }))]
  expect(findTypedTarget<{ id?: string; name?: string }>(targets, text)?.id).toBe(expected)
})

test('the assumed keyspace has its own rows in the matrix', () => {
  const outcomes = ['system_traces', '(assumed)'].map(keyspace => ({ keyspace, level: 'ONE', clientDatacenter: 'dc1' }))
  const { groups } = buildAvailabilityRows(outcomes as unknown as Parameters<typeof buildAvailabilityRows>[0])
  expect(groups.map(group => getRowGroupLabel(group, 4))).toEqual(['system_traces', 'Assumed keyspace'])
})
