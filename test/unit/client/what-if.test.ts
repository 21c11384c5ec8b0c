/** Tests the parts of the what-if panel that need no DOM. */

import { describe, expect, test } from 'vitest'
import { toggleTargets } from '../../../client/panel/failure-targets.ts'
import { abbreviateNodeNames } from '../../../client/panel/map/node-labels.ts'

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
      ['0', '1', '…a-sts-0', '…b-sts-0'],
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

test.each([
  [[], 'link:east/west', ['link:east/west']],
  [['link:west/east', 'node:db1'], 'link:east/west', ['node:db1']],
  [['link:west'], 'link:east/west', []],
  [['gateway:db1'], 'node:db1', []],
])('with %j down, a click on %s leaves %j down', (lose, id, expected) => {
  expect(toggleTargets(lose, [id])).toEqual(expected)
})
