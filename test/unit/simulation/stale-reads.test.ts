/** Tests which reads may miss a write, and what keeps a `strong` from being decided. */

import { expect, test } from 'vitest'
import type { ConsistencyLevel } from '../../../server/src/core/analysis/requests/consistency-level.ts'
import { getRingReplication, getWorkloads } from '../../../server/src/core/model/client/workload.ts'
import {
  countOverlap,
  findStrongReadGap,
  hasOneDatacenter,
  keepsStrongReads,
  listStaleReads,
  listStaleStatements,
} from '../../../server/src/core/simulation/verdict/stale-reads.ts'
import { load } from '../workspace/fix-harms/assess-edit.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  application,
  cartsTable,
  oneHost,
  program,
  readCart,
  shop,
  sites,
  useShop,
  withUnknownRf,
  writeCart,
} from './verdict-fixtures.ts'

const findShop = (fixture: string) => load(fixture).clusters[0]!.keyspaces.find(({ name }) => name === 'shop')!

const [eastNodes, bothNodes] = [sites({ east: 'abc' }), sites({ east: 'abc', west: 'abc' })]
const east = eastNodes + shop({ east: 3 }) + cartsTable
const both = bothNodes + shop({ east: 3, west: 3 }) + cartsTable
const local = 'read: LOCAL_QUORUM, write: LOCAL_QUORUM'
const guessed = (level: string): string => application('cart', 'east', level, { 'contact-points': '${HOSTS}' })
const joining = 'datacenters: { west: { state: joining } }\n'

test.each([
  ['quorums', east + useShop(local), []],
  ['ONE', east + useShop('read: ONE, write: ONE'), ['same-datacenter east east']],
  ['local quorums in two sites', both + useShop(local), ['other-datacenter east west', 'other-datacenter west east']],
  ['clients in one of them', both + useShop(`${local}, clients: [west]`), []],
  ['`strong: local`', both + useShop(`${local}, strong: local`), []],
  [
    'ONE in two sites',
    both + useShop('read: ONE, write: ONE'),
    [
      'same-datacenter east east',
      'same-datacenter west west',
      'other-datacenter east west',
      'other-datacenter west east',
    ],
  ],
  ['a weak writer beside an ordinary reader', east + useShop(local, 'write: ONE'), []],
  [
    'the same beside a strong one',
    east + useShop(`${local}, strong: true`, 'write: ONE'),
    ['same-datacenter east east'],
  ],
  ['a joining site', both + useShop('read: QUORUM, write: QUORUM, clients: [east]') + joining, ['joining east east']],
  [
    'a site without known nodes',
    oneHost() + shop({ dc1: 3, rome: 3 }) + useShop(local),
    ['other-datacenter dc1 rome', 'other-datacenter rome dc1'],
  ],
  ['the same with RF 0', oneHost() + shop({ dc1: 3, rome: 0 }) + useShop(local), []],
  ['a site that does not exist', eastNodes + shop({ east: 3, rome: 3 }) + useShop(local), []],
  ['a client that is likely in the only site', east + guessed('one'), ['same-datacenter east east']],
  ['the same with two sites', both + guessed('one'), []],
  ['the same beside a strong reader', east + guessed('one') + useShop(`${local}, strong: true`), []],
  [
    'a level that only a statement sets',
    east + program('app/cart.py', 'ALL', `ONE: ${readCart}`, `ONE: ${writeCart}`),
    [],
  ],
  ['an unknown RF', `${eastNodes}#- schema.cql\n${withUnknownRf('shop')}${useShop('read: ONE, write: ONE')}`, []],
])('the stale reads of the first workload with %s', (_, fixture, expected) => {
  const stale = listStaleReads(getWorkloads(findShop(fixture))[0]!)
  expect(stale.map(({ cause, read, write }) => `${cause} ${read.datacenter} ${write.datacenter}`)).toEqual(expected)
})

const run = (level: string, ...statements: readonly string[]): string => program('app/cart.py', level, ...statements)
const otherTable = 'CREATE TABLE shop.items (id int PRIMARY KEY, total int);\n'
const otherKeyspace = createKeyspace('logs', { east: 3 }) + cartsTable.replace('shop', 'logs')

test.each([
  ['a weak read', run('QUORUM', `ONE: ${readCart}`, writeCart), ['carts ONE QUORUM']],
  ['a weak write', run('QUORUM', readCart, `ONE: ${writeCart}`), ['carts QUORUM ONE']],
  [
    'the same twice',
    run('QUORUM', readCart, readCart.replace('total', 'id'), `ONE: ${writeCart}`),
    ['carts QUORUM ONE'],
  ],
  ['a weak read of writes at ALL', run('ALL', `ONE: ${readCart}`, writeCart), []],
  ['levels that only the session sets', run('ONE', readCart, writeCart), []],
  ['two weak reads', run('QUORUM', `ONE: ${readCart}`, `LOCAL_ONE: ${readCart}`), []],
  ['a write to another table', otherTable + run('QUORUM', `ONE: ${readCart}`, writeCart.replace('carts', 'items')), []],
  [
    'a write to another keyspace',
    otherKeyspace + run('QUORUM', `ONE: ${readCart}`, writeCart.replace('carts', 'logs.carts')),
    [],
  ],
  ['a TRUNCATE', run('QUORUM', `ONE: ${readCart}`, 'TRUNCATE carts'), []],
  ["a write at the driver's default", run('', `ONE: ${readCart}`, writeCart), []],
  ['a read that Cassandra rejects', run('QUORUM', `ANY: ${readCart}`, writeCart), []],
])('the stale statements with %s', (_, code, expected) => {
  const stale = listStaleStatements(findShop(east + code))
  expect(stale.map(({ table, read, write }) => `${table} ${read.level} ${write.level}`)).toEqual(expected)
})

test('a statement is not compared with the writes from another site', () => {
  const writer = program('till/till.py', 'LOCAL_QUORUM', writeCart).replace('east', 'west')
  expect(listStaleStatements(findShop(both + run('ALL', `LOCAL_QUORUM: ${readCart}`) + writer))).toEqual([])
})

test.each([
  [eastNodes, 3, true],
  [bothNodes, 3, false],
  [bothNodes, { east: 3, west: 0 }, true],
  [bothNodes, { east: 3, west: 1 }, false],
])('whether a local level has only one place, case %#', (nodes, map, expected) => {
  expect(hasOneDatacenter(findShop(nodes + shop(map)))).toBe(expected)
})

test.each<[ConsistencyLevel, ConsistencyLevel, Record<string, number> | number, number, number, number, boolean]>([
  ['LOCAL_ONE', 'LOCAL_QUORUM', { east: 3, west: 2 }, 1, 2, 3, true],
  ['LOCAL_ONE', 'EACH_QUORUM', { east: 3, west: 2 }, 1, 2, 3, true],
  ['ONE', 'EACH_QUORUM', { east: 3, west: 2 }, 1, 4, 5, false],
  ['LOCAL_ONE', 'QUORUM', { east: 3, west: 2 }, 1, 3, 5, false],
  ['ALL', 'ANY', { east: 3, west: 2 }, 5, 0, 5, false],
  ['LOCAL_ONE', 'LOCAL_QUORUM', 4, 1, 3, 4, false],
])('the replicas that %s and %s wait for with %j', (level, write, map, readCount, writeCount, rf, isLocal) => {
  const replication = getRingReplication(findShop(shop(map)))!
  expect(countOverlap(replication, { level, datacenter: 'east' }, write)).toEqual({
    readCount,
    writeCount,
    rf,
    isLocal,
  })
})

test.each<[string[], 'read' | 'write', ConsistencyLevel, boolean]>([
  [['read: ALL, write: QUORUM, strong: true'], 'read', 'QUORUM', true],
  [['read: ALL, write: QUORUM, strong: true'], 'read', 'ONE', false],
  [['read: ALL, write: QUORUM, strong: true'], 'write', 'ONE', true],
  [['read: ALL, write: QUORUM'], 'read', 'ONE', true],
  [['write: ALL', 'read: ALL, strong: true', 'read: ONE, strong: true'], 'write', 'QUORUM', false],
])('whether %j stays strong if its first %s level becomes %s', (entries, kind, level, expected) => {
  const keyspace = findShop(east + useShop(...entries))
  const use = getWorkloads(keyspace)[0]!.uses.find(({ kinds }) => kinds.includes(kind))!
  expect(keepsStrongReads(keyspace, use, level)).toBe(expected)
})

const strong = `${local}, strong: true`
const [inEast, locallyInEast] = [`${strong}, clients: [east]`, `${local}, strong: local, clients: [east]`]
const withoutKeyspace = (level: string): string =>
  createKeyspace('logs', { east: 3 }) + application('cart', 'east', level, { 'keyspace-name': '' })

test.each([
  ['quorums', east + useShop(strong), ''],
  ['no promise', east + useShop('read: ONE'), ''],
  ['a certain violation', east + useShop('read: ONE, write: ONE, strong: true', 'serial: SERIAL'), ''],
  ['an unknown RF', `${eastNodes}#- schema.cql\n${withUnknownRf('shop')}${useShop(strong)}`, 'replication'],
  ['no level', east + useShop('strong: true'), 'read-level'],
  ['no level beside a strong reader', east + useShop('strong: true, clients: [east]', strong), 'read-level'],
  ['a writer beside an ordinary reader', east + useShop('write: ALL, strong: true', 'read: ONE'), 'read-level'],
  ['a writer beside a strong reader', east + useShop('write: ALL, strong: true', 'read: ONE, strong: true'), ''],
  ['clients in a site that does not exist', east + useShop(`${strong}, clients: [rome]`), 'datacenter'],
  ['no writer', east + useShop('read: ONE, strong: true'), 'write-level'],
  ['a writer without a level', both + useShop(inEast, 'clients: [west]'), 'write-level'],
  [
    'remote transactions without a commit level',
    both + useShop(inEast, 'serial: SERIAL, clients: [west]'),
    'commit-level',
  ],
  ['the same for local reads', both + useShop(locallyInEast, 'serial: SERIAL, clients: [west]'), ''],
  [
    'transactions in one of the sites that read',
    both + useShop(`${local}, strong: local`, 'serial: SERIAL, clients: [west]'),
    'commit-level',
  ],
  ['transactions in both sites', both + useShop(locallyInEast, 'serial: SERIAL'), 'commit-level'],
  ['transactions with a commit level', east + useShop(strong, 'serial: SERIAL, write: QUORUM'), ''],
  ['a weak client that may use another cluster', east + guessed('one') + useShop(inEast), 'client ONE'],
  ['a weak client without a keyspace', east + withoutKeyspace('one') + useShop(inEast), 'client ONE'],
  [
    'a client without a keyspace at the level of these reads',
    both + withoutKeyspace('local_quorum') + useShop('read: LOCAL_QUORUM, write: EACH_QUORUM, strong: true'),
    '',
  ],
  ['a strong client without a keyspace', east + withoutKeyspace('all') + useShop(inEast), ''],
  ['a weak client that a workload describes', east + withoutKeyspace('one') + useShop(inEast, 'read: ONE'), ''],
  ['a client without a level', east + withoutKeyspace('') + useShop(inEast), ''],
  [
    'a weak client of another keyspace',
    east +
      application('cart', 'east', 'one', { 'keyspace-name': 'logs', 'local-datacenter': '${DC}' }) +
      useShop(inEast),
    '',
  ],
  [
    'a weak client whose quorum may lack local replicas',
    both + withoutKeyspace('quorum') + useShop('read: LOCAL_QUORUM, write: EACH_QUORUM, strong: true'),
    'client QUORUM',
  ],
])('what keeps `strong` undecided with %s', (_, fixture, expected) => {
  const gap = findStrongReadGap(getWorkloads(findShop(fixture))[0]!)
  expect(gap?.kind === 'client' ? `client ${gap.level}` : (gap?.kind ?? '')).toBe(expected)
})
