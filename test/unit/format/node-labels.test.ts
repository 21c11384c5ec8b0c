/** A short name is a piece of its host's name that no other host has. */

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { abbreviateNodeNames, shortenHostNames } from '../../../server/src/core/format/node-labels.ts'

test.each([
  ['short names', ['db1', 'db2'], 10, ['db1', 'db2']],
  ['a domain', ['cass-04.us-east-1.internal', 'cass-05.us-east-1.internal'], 10, ['cass-04', 'cass-05']],
  ['no room', ['cass-04.us-east-1.internal', 'cass-05.us-east-1.internal'], 0, ['04', '05']],
  ['a number in each rack', ['prod-sin-a-02.example.net', 'prod-sin-b-02.example.net'], 0, ['a-02', 'b-02']],
  ['equal hosts', ['db1.east.example.com', 'db1.west.example.com'], 10, ['db1.east', 'db1.west']],
  ['one name that is unlike the others', ['cass-lon-1', 'cass-lon-12', 'backup'], 0, ['1', '12', 'backup']],
  ['pods', ['shop-r1-sts-0', 'shop-r2-sts-0'], 8, ['r1-sts-0', 'r2-sts-0']],
  ['a suffix that does not fit', ['shop-r1-sts-0', 'shop-r2-sts-0'], 6, ['r1', 'r2']],
  ['no separators', ['cassandraprod001', 'cassandraprod1002'], 8, ['001', '1002']],
  ['two numbers', ['node1-rack1', 'node4-rack3'], 0, ['rack1', 'rack3']],
  ['addresses', ['10.0.1.5', '10.0.2.16'], 7, ['5', '16']],
  ['addresses with one last octet', ['10.0.1.5', '10.0.2.5'], 0, ['1.5', '2.5']],
  ['hexadecimal ids', ['i-0a1b14', 'i-0a1b15'], 0, ['0a1b14', '0a1b15']],
  [
    'a shared middle',
    ['cass-seed-frankfurt-01', 'cass-storage-frankfurt-01', 'cass-storage-frankfurt-02'],
    0,
    ['seed…01', 'storage…01', 'storage…02'],
  ],
  ['zones', ['cass-02.asia-east1-a.c.shop.internal', 'cass-02.asia-east1-b.c.shop.internal'], 0, ['a', 'b']],
  ['a single node', ['cass-prod-lon-1.example.com'], 8, ['lon-1']],
])('a label keeps the part that differs: %s', (_, names, maxLength, expected) => {
  expect([...abbreviateNodeNames(names, maxLength).values()]).toEqual(expected)
})

test.each([
  [
    ['cass-05.us-east-1.compute.internal', 'cass-33.eu-west-1.compute.internal'],
    ['cass-05', 'cass-33'],
  ],
  [
    ['cassandra-production-fra-01', 'cassandra-production-sin-01'],
    ['fra-01', 'sin-01'],
  ],
  [
    ['cassandra-production-01', 'cassandra-production-02'],
    ['production-01', 'production-02'],
  ],
  [
    ['payments-rome-r1-sts-0', 'payments-rome-r2-sts-0'],
    ['rome-r1-sts-0', 'rome-r2-sts-0'],
  ],
  [
    ['10.100.200.101', 'ip-10-0-1-23.ec2.internal'],
    ['10.100.200.101', 'ip-10-0-1-23'],
  ],
])('in a sentence, %j are %j', (names, expected) => {
  expect([...shortenHostNames(names).values()]).toEqual(expected)
})

test('any names get labels that differ, and that are pieces of them with whole numbers', () => {
  const piece = fc.constantFrom('db', 'a', '1', '12', '0', '-', '.', '/', ':', '.example.com')
  const names = fc.uniqueArray(fc.string({ unit: piece, minLength: 1, maxLength: 8 }), { minLength: 1, maxLength: 5 })
  fc.assert(
    fc.property(names, fc.nat(12), (all, maxLength) => {
      for (const labels of [abbreviateNodeNames(all, maxLength), shortenHostNames(all)]) {
        expect(new Set(labels.values()).size).toBe(all.length)
        for (const [name, label] of [...labels].flatMap(([name, whole]) =>
          whole.split('…').map(part => [name, part] as const),
        ))
          expect(name).toMatch(new RegExp(`(?<!\\d(?=\\d))(?=.)${label.replaceAll('.', '\\.')}(?!(?<=\\d)\\d)`))
        expect([...labels.values()]).not.toContain('')
      }
    }),
    { numRuns: 1000 },
  )
})
