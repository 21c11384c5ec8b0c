/** Tests which failure decides each row of a scorecard, and which units the row blames. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { computeScorecard, findWeakestRow } from '../../../server/src/core/simulation/verdict/scorecard.ts'
import { describeRowParts } from '../../../server/src/core/simulation/wording/row-parts.ts'
import { formatUnitName } from '../../../server/src/core/simulation/wording/unit-names.ts'
import { exampleHostConfig } from '../../support/example-mesh.ts'
import { formatHosts } from '../workspace/fix-harms/harm-fixtures.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  application,
  cartsTable,
  declare,
  type Options,
  oneHost,
  oneSite,
  passwords,
  prepare,
  program,
  readCart,
  remoteDriver,
  roles,
  saveShares,
  saveTokens,
  shop,
  sites,
  useShop,
  withUnknownRf,
} from './verdict-fixtures.ts'

function score(fixture: string, options?: Options) {
  const subject = prepare(fixture, options)
  return { subject, ...runToCompletion(computeScorecard(subject)) }
}

const [east, both] = [sites({ east: 'abc' }), sites({ east: 'abc', west: 'abc' })]
const rf3 = shop({ east: 3, west: 3 })
const inBoth = application('cart', 'east', 'local_quorum') + application('cart', 'west', 'local_quorum')
const staleSeed = formatHosts(['a', 'b', 'a', 'b'].map(rack => ({ seeds: [1, 9], rack })))
const scattered = formatHosts(['a', 'b', 'a', 'b'].map(datacenter => ({ seeds: [1, 2, 9], datacenter }))) + shop(2)
const quorumIn = (site: string): string => useShop(`read: QUORUM, clients: [${site}]`)
const localIn = (site: string): string => useShop(`read: LOCAL_QUORUM, clients: [${site}]`)

test.each<[string, string, string, string | undefined, Options?]>([
  ['one datacenter', east + shop({ east: 3 }), 'node ok, rack ok', undefined],
  ['one rack', sites({ east: 'aaa' }) + shop({ east: 3 }), 'node ok', undefined],
  ['two racks', sites({ east: 'abb' }) + shop({ east: 3 }), 'node ok, rack fails east/b', 'rack'],
  [
    'one site with a single rack',
    sites({ east: 'aaa', west: 'abc' }) + rf3 + localIn('west'),
    'node ok, rack ok, datacenter fails west, link ok',
    'datacenter',
  ],
  [
    'RF 2 in the second site',
    both + shop({ east: 3, west: 2 }),
    'node fails west1, rack fails west/a, datacenter ok, link ok',
    'node',
  ],
  [
    'a quorum of both sites',
    both + rf3 + quorumIn('east'),
    'node ok, rack ok, datacenter fails west, link fails east/west',
    'datacenter',
  ],
  [
    'clients that fail only with their own site',
    both + shop({ east: 1, west: 3 }) + useShop('read: ONE, clients: [east]'),
    'node ok, rack ok, datacenter fails east, link ok',
    'datacenter',
  ],
  [
    'an application in each site',
    both + rf3 + inBoth,
    'node ok, rack ok, datacenter fails east moved, link ok',
    undefined,
  ],
  [
    'a second application in one site',
    both + rf3 + inBoth + application('till', 'west', 'local_one'),
    'node ok, rack ok, datacenter fails west, link ok',
    'datacenter',
  ],
  [
    'a request that always fails',
    east + shop({ east: 2 }) + useShop('read: THREE'),
    'node fails east1, rack fails east/a',
    undefined,
  ],
  [
    'one that always fails beside one that a later unit breaks',
    both +
      shop({ east: 3, west: 2 }) +
      useShop('read: LOCAL_QUORUM', 'read: ALL').replace('shop, read: ALL', 'logs, read: THREE') +
      `#- logs.cql\n${createKeyspace('logs', { east: 1 })}`,
    'node fails west1, rack fails west/a, datacenter fails east, link fails east/west',
    undefined,
  ],
  ['an unknown keyspace', east + shop({ east: 3 }) + withUnknownRf('logs'), 'node unknown, rack unknown', undefined],
  [
    'one WireGuard file of four',
    `${oneSite}#- dc1/db1/wg0.conf\n${exampleHostConfig(1, 4)}`,
    'node ok, rack ok, gateway unknown, tunnel unknown',
    undefined,
  ],
  ['one host and its seeds', oneHost() + shop({ dc1: 3 }), 'node ok', undefined],
  [
    'SimpleStrategy with one replica and unknown tokens',
    east + shop(1) + useShop('read: ONE'),
    'node fails east1, rack fails east/a',
    'node',
  ],
  [
    'a down node whose neighbors share its data',
    saveTokens('UN UN UN DN UN UN UN', 1, { shop: 'dc1=3' }),
    'node fails 10.1.0.2',
    'node',
    { noAuth: true },
  ],
  [
    'shares from which RF 2 is derived',
    saveShares('UN UN UN UN', 2, 50),
    'node fails 10.1.0.1, rack fails dc1/r1',
    'node',
    { noAuth: true },
  ],
  [
    'shares that may be those of system_traces',
    saveShares('UN UN UN UN', 2, 50, '90 KiB'),
    'node unknown, rack unknown',
    undefined,
    { noAuth: true },
  ],
  [
    'roles with an unknown replication',
    sites({ east: 'abc' }, passwords) + shop({ east: 3 }),
    'node unknown, rack unknown',
    undefined,
  ],
  [
    'roles with one replica',
    sites({ east: 'abc' }, passwords) + shop({ east: 3 }) + roles({ east: 1 }),
    'node fails east1, rack fails east/a',
    'node',
  ],
  [
    'a rack that may have any node',
    `${east}${shop({ east: 3 })}#- east3/cassandra-rackdc.properties\ndc=east\nrack={{ rack }}\n`,
    'node ok, rack unknown',
    undefined,
  ],
  ['a cluster that may have more racks', staleSeed + shop({ dc1: 3 }), 'node unknown, rack unknown', undefined],
  [
    'more racks than can be tried',
    shop({ east: 1 }) + declare('datacenters: { east: { nodes: 301, racks: 301 } }'),
    'node unknown, rack unknown',
    undefined,
    { levels: ['ANY'] },
  ],
  [
    'a quorum of two scattered replicas, which some node must break',
    scattered,
    'node fails, datacenter unknown, link unknown',
    'node',
    { levels: ['QUORUM'] },
  ],
  ['the same at ONE', scattered, 'node unknown, datacenter unknown, link unknown', undefined, { levels: ['ONE'] }],
  [
    'the same quorum beside an unknown keyspace',
    scattered + withUnknownRf('logs'),
    'node unknown, datacenter unknown, link unknown',
    undefined,
    { levels: ['QUORUM'] },
  ],
  [
    'a down node that breaks one level, and later units another',
    saveTokens('UN UN UN DN UN UN UN', 1, { shop: 'dc1=3' }) + useShop('read: ALL', 'read: ONE'),
    'node fails 10.1.0.1',
    undefined,
    { noAuth: true },
  ],
])('the rows for %s', (_, fixture, expected, weakest, options) => {
  const scorecard = score(fixture, options)
  const rows = scorecard.rows.map(({ kind, result, unit, assessment, trafficMovesTo }) =>
    [kind, result, assessment.result === 'fails' && unit && formatUnitName(unit), trafficMovesTo && 'moved']
      .filter(Boolean)
      .join(' '),
  )
  expect([rows.join(', '), findWeakestRow(scorecard)?.kind]).toEqual([expected, weakest])
})

const three = sites({ east: 'abc', west: 'abc', north: 'abc' })
const zones = declare('nodes: { east1: { zone: a }, east2: { zone: b }, east3: { zone: b } }')

test.each<[string, string, string, string, Options?]>([
  ['every node breaks the same request', both + rf3 + useShop('read: ALL, clients: [east]'), 'node', 'any node'],
  ['every node breaks the requests beside it', both + shop({ east: 2, west: 2 }), 'node', 'any node'],
  ['every rack does', both + shop({ east: 2, west: 2 }), 'rack', 'any rack'],
  ['only the nodes of one site do', both + shop({ east: 3, west: 2 }), 'node', 'any node in west'],
  ['only the racks of one site do', both + shop({ east: 3, west: 2 }), 'rack', 'any rack in west'],
  ['the other site has no clients', both + shop({ east: 2, west: 2 }) + localIn('east'), 'rack', 'any rack in east'],
  ['two sites of three are alike', three + shop({ east: 2, west: 2, north: 3 }), 'node', 'a node such as east1'],
  ['the same for racks', three + shop({ east: 2, west: 2, north: 3 }), 'rack', 'a rack such as east/a'],
  [
    'the other site breaks another keyspace',
    both + shop({ east: 2, west: 3 }) + createKeyspace('logs', { east: 3, west: 2 }),
    'rack',
    'any rack in east',
  ],
  [
    'the other site breaks another level',
    both +
      shop({ east: 2, west: 2 }) +
      useShop('read: LOCAL_QUORUM, clients: [east]', 'read: LOCAL_ONE, clients: [west]'),
    'rack',
    'any rack in east',
  ],
  ['one rack has two replicas', sites({ east: 'abb' }) + shop({ east: 3 }), 'rack', 'rack east/b'],
  ['one zone has', east + shop({ east: 3 }) + zones, 'zone', 'zone b'],
  [
    'a quorum needs the larger site',
    both + shop({ east: 1, west: 3 }) + useShop('read: QUORUM, clients: [east], failover: [west]'),
    'datacenter',
    'datacenter west',
  ],
  [
    'a quorum needs both sites',
    both + rf3 + useShop('read: QUORUM, clients: [east], failover: [west]'),
    'datacenter',
    'any datacenter',
  ],
  ['there is one link', both + rf3 + quorumIn('east'), 'link', 'link east/west'],
  ['a tunnel decides', `${oneSite}${useShop('read: ALL')}#- mesh: 4\n`, 'tunnel', 'a tunnel such as db1/db2'],
  [
    'only the neighbors of a down node do',
    saveTokens('DN UN UN UN UN UN UN', 1, { shop: 'dc1=3' }),
    'node',
    'a node such as 10.1.0.2',
    { noAuth: true },
  ],
  [
    'all nodes are its neighbors',
    saveTokens('DN UN UN UN', 1, { shop: 'dc1=3' }),
    'node',
    'any node',
    { noAuth: true },
  ],
  ['all nodes are in one rack', sites({ east: 'aaa' }) + shop({ east: 2 }), 'node', 'any node'],
  [
    'the other site has clients that the same keyspace spares',
    both + shop({ east: 2, west: 3 }) + useShop('read: LOCAL_QUORUM, write: LOCAL_ONE'),
    'rack',
    'any rack in east',
  ],
  [
    'only a later keyspace has RF 2 in both sites',
    both + rf3 + createKeyspace('tags', { east: 2, west: 2 }),
    'rack',
    'any rack',
  ],
  [
    'only the writes fail in both sites',
    both + shop({ east: 2, west: 2 }) + useShop('read: LOCAL_ONE, write: LOCAL_QUORUM'),
    'rack',
    'any rack',
  ],
  [
    'each site has clients of its own that stop with it',
    both +
      rf3 +
      useShop('read: ONE, clients: [east, west]', 'read: TWO, clients: [east]', 'read: THREE, clients: [west]'),
    'datacenter',
    'datacenter east',
  ],
  [
    'a rack is lost beside a down node',
    saveTokens('DN UN UN UN UN UN', 3, { shop: 'dc1=3' }),
    'rack',
    'a rack such as dc1/r2',
    { noAuth: true },
  ],
])('the units that a row blames if %s', (_, fixture, kind, expected, options) => {
  const { subject, rows, current } = score(fixture, options)
  const { isAny, units, place = '' } = describeRowParts(subject, rows.find(row => row.kind === kind)!, current)
  expect(`${isAny ? 'any ' : ''}${units}${place}`).toBe(expected)
})

test.each([
  ['assumed clients', both + rf3, ['datacenter switch']],
  ['assumed clients of a keyspace in one site of three', three + shop({ west: 3, north: 3 }), ['datacenter switch']],
  ['a declared failover', both + rf3 + useShop('read: ONE, clients: [east], failover: [west]'), []],
  [
    "a driver's failover beside assumed clients",
    both + rf3 + remoteDriver('TWO'),
    ['datacenter switch', 'datacenter driver'],
  ],
])('what the rows that are OK rest on with %s', (_, fixture, expected) => {
  expect(
    score(fixture).rows.flatMap(({ kind, needsSwitch, needsDriver }) => [
      ...(needsSwitch ? [`${kind} switch`] : []),
      ...(needsDriver ? [`${kind} driver`] : []),
    ]),
  ).toEqual(expected)
})

const unread = withUnknownRf('logs')
const enough = 'the known replicas of keyspace shop are enough for'
const unknown = 'the result is unknown'

test.each<[string, string, string, string, Options?]>([
  ['RF 3', east + shop({ east: 3 }) + unread, 'node', `${enough} every level but ALL and THREE, but ${unknown}`],
  [
    'RF 2',
    east + shop({ east: 2 }) + unread,
    'node',
    `${enough} LOCAL_ONE and ONE, but ${unknown}`,
    { levels: ['ONE'] },
  ],
  ['two sites', both + rf3 + unread, 'node', `${enough} every level but ALL, but ${unknown}`],
  [
    'a lost site',
    both + rf3 + unread,
    'datacenter',
    `${enough} LOCAL_ONE, ONE, LOCAL_QUORUM, TWO and THREE in the surviving datacenters, but ${unknown}`,
  ],
  ['an assumed keyspace', `${east}#- schema.cql\n${unread}`, 'node', unknown],
  [
    'a node that may be in another ring',
    `${east}${shop({ east: 3 })}${unread}#- east3/cassandra.yaml (patch)\npartitioner: RandomPartitioner\n`,
    'node',
    unknown,
  ],
  [
    'logins',
    sites({ east: 'abc' }, passwords) + shop({ east: 3 }),
    'node',
    'keyspace shop has enough replicas for LOCAL_QUORUM, but logins may fail',
  ],
  [
    'a site with fewer replicas',
    both + shop({ east: 3, west: 2 }) + unread,
    'node',
    `${enough} LOCAL_ONE, ONE, QUORUM, TWO and THREE, but ${unknown}`,
    { levels: ['ONE'] },
  ],
  ['one replica, which only ANY can spare', east + shop({ east: 1 }) + unread, 'node', unknown, { levels: ['ANY'] }],
])('what an unknown row still tells with %s', (_, fixture, kind, expected, options) => {
  const { subject, rows, current } = score(fixture, options)
  expect(describeRowParts(subject, rows.find(row => row.kind === kind)!, current).effect).toBe(expected)
})

const leftover = createKeyspace('logs', { east: 1 })
const withLeftover = (level: string): string =>
  east +
  shop({ east: 3 }) +
  leftover +
  declare(`workloads: [{ keyspace: shop, read: ${level} }, { keyspace: logs, read: TWO }]`)

test.each([
  ['every request', east + shop({ east: 1 }) + useShop('read: TWO'), 'requests still fail'],
  [
    'one request, beside one that survives',
    withLeftover('ONE'),
    'nothing else breaks, but the requests above still fail',
  ],
  ['one request, beside one that the node breaks', withLeftover('ALL'), 'ALL reads of keyspace shop fail'],
])('what a lost node adds if %s fails anyway', (_, fixture, effect) => {
  const { subject, rows, current } = score(fixture)
  expect(describeRowParts(subject, rows[0]!, current).effect).toBe(effect)
})

test('a row that is OK names what would fail at an unused LOCAL_QUORUM, also if only a later unit shows it', () => {
  const { rows } = score(sites({ east: 'abb' }) + shop({ east: 3 }) + cartsTable + program('app/cart.py', '', readCart))
  expect(rows.map(row => [row.kind, row.result, row.failingDefaults!.map(({ operation }) => operation)])).toEqual([
    ['node', 'ok', []],
    ['rack', 'ok', ['read', 'write']],
  ])
})

test('of the failures that are OK, one that the superuser would not survive stands for the row', () => {
  const { rows } = score(sites({ east: 'abc', west: 'abcd' }, passwords) + rf3 + roles({ east: 3, west: 4 }))
  const { result, unit, assessment } = rows.find(({ kind }) => kind === 'datacenter')!
  expect([result, formatUnitName(unit!), assessment.assumesOrdinaryRole]).toEqual(['ok', 'west', true])
})
