/** Tests the verdict on one failure, and what makes it unknown. */

import { expect, test } from 'vitest'
import { exampleHostConfig } from '../../support/example-mesh.ts'
import {
  assess,
  both,
  bothNodes,
  bothRf3,
  east,
  eastNodes,
  gate,
  inEast,
  openLogins,
  rf3,
  rivals,
  unplacedHost,
} from './assessed-failure.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  application,
  cartsTable,
  declare,
  formatDoubts,
  type Options,
  oneHost,
  oneSite,
  otherCluster,
  passwords,
  program,
  readCart,
  roles,
  saveShares,
  saveTokens,
  shop,
  sites,
  unread,
  useShop,
} from './verdict-fixtures.ts'

const noAuth: Options = { noAuth: true }

const openRack = (node: string): string =>
  `#- ${node}/cassandra-rackdc.properties\ndc=${node.slice(0, -1)}\nrack={{ rack }}\n`
const rivalSites = `${bothNodes}#- a.cql\n${createKeyspace('shop', { east: 3 })}#- b.cql\n${createKeyspace('shop', { east: 3, west: 3 })}`
const image: Options = { gaps: [unread('membership', { kind: 'setup' })] }
const hub = `${oneSite}#- dc1/db1/wg0.conf\n${exampleHostConfig(1, 2, { peers: { 2: { AllowedIPs: '10.20.1.0/24' } } }).replace('[Peer]', '[Peer]\n# db2')}`
const twoKeyspaces = east + createKeyspace('logs', { east: 3 })
const withoutKeyspace = (level: string): string => application('cart', 'east', level, { 'keyspace-name': '${NAME}' })
const excerpt = (line: string): string =>
  `${rf3}#- cassandra.yaml\ncluster_name: prod\nnum_tokens: 16\n${line}\n${declare('datacenters: { east: { racks: { a: [east1], b: [east2], c: [east3] } } }')}`
const stalledJoin = saveTokens('UN UN UN DJ', 3, { shop: 'dc1=3' })
const serial = application('cart', 'east', 'one', { 'request.serial-consistency': 'local_serial' })

test.each<[string, string, lost: string, result: string, doubts: string, Options?]>([
  ['a known rack', both, 'rack:east/a', 'ok', ''],
  ['a rack beside a node without one', both + openRack('east3'), 'rack:east/a', 'unknown', 'unknown-racks east3'],
  ['a node beside it', both + openRack('east3'), 'node:east1', 'ok', ''],
  ['a rack in another datacenter', both + openRack('west3'), 'rack:east/a', 'ok', ''],
  ['a rack that no request needs', both + openRack('west3') + inEast('LOCAL_QUORUM'), 'rack:west/a', 'ok', ''],
  [
    'the same for the gate',
    both + openRack('west3') + inEast('LOCAL_QUORUM'),
    'rack:west/a',
    'unknown',
    'unknown-racks west3',
    gate,
  ],
  ['the same at QUORUM', both + openRack('west3') + inEast('QUORUM'), 'rack:west/a', 'unknown', 'unknown-racks west3'],
  ['a rack of assumed nodes', oneHost() + shop({ dc1: 3 }), 'rack:dc1/r1', 'unknown', 'missing-nodes'],
  [
    'a stated rack beside assumed nodes',
    bothRf3 + declare('datacenters: { east: { racks: { a: [e1], b: [e2], c: [e3] } } }'),
    'rack:east/a',
    'ok',
    '',
  ],
  [
    'a zone that other nodes may be in',
    east + declare('nodes: { east1: { zone: a }, east2: { zone: b } }'),
    'zone:a',
    'unknown',
    'unknown-zones east3',
  ],
  ['a node that the only WireGuard file routes through', hub, 'node:db2', 'unknown', 'possible-gateway db2'],
  ['another node there', hub, 'node:db3', 'ok', ''],
  ['a node that may be in either of two equal datacenters', unplacedHost + bothRf3, 'node:db1', 'ok', ''],
  ['the same if one has RF 2', unplacedHost + shop({ east: 3, west: 2 }), 'node:db1', 'unknown', 'unknown-place db1'],
  ['a whole datacenter there', unplacedHost + shop({ east: 3, west: 2 }), 'dc:west', 'ok', ''],
  ['a node whose datacenter is known', oneHost('east') + shop({ east: 3, west: 2 }), 'node:db1', 'ok', ''],
  ['a node with an unknown authenticator', openLogins, 'node:east1', 'unknown', 'unknown-authentication'],
  ['the same with enough replicas of the roles', openLogins + roles({ east: 3 }), 'node:east1', 'ok', '', gate],
  ['the same with too few', openLogins + roles({ east: 1 }), 'node:east1', 'unknown', 'unknown-authentication', gate],
  ['the same with nothing down', openLogins, '', 'ok', '', gate],
  [
    'two nodes of saved output, which shows no authenticator',
    saveTokens('UN UN UN', 3, { shop: 'dc1=3' }) + useShop('read: ONE'),
    'node:10.1.0.1 node:10.1.0.2',
    'ok',
    '',
  ],
  [
    'a node if two scripts both spare it',
    rivals(3, 4).replace(eastNodes, sites({ east: 'abcd' })),
    'node:east1',
    'ok',
    '',
  ],
  ['a node if neither does', rivals(1, 2), 'node:east1', 'fails', ''],
  ['a node if only one does', rivals(2, 3), 'node:east1', 'unknown', 'skipped-keyspace'],
  ['one node of an unread image', east, 'node:east1', 'ok', '', image],
  ['two nodes of it', east + useShop('read: ONE'), 'node:east1 node:east2', 'unknown', 'not-analyzed', image],
  [
    'the same if it adds no node',
    east + useShop('read: ONE'),
    'node:east1 node:east2',
    'ok',
    '',
    { gaps: [unread('network', { kind: 'setup' })] },
  ],
  [
    'a needed node beside an unread client',
    eastNodes + shop({ east: 2 }),
    'node:east1',
    'fails',
    'not-analyzed',
    { gaps: [unread('clients')] },
  ],
  [
    'the same beside an unread script',
    eastNodes + shop({ east: 2 }),
    'node:east1',
    'unknown',
    'not-analyzed',
    { gaps: [unread('clients', { line: 1 }), unread('replication')] },
  ],
  [
    'two nodes of a rack that the shares leave open',
    saveShares('UN UN UN UN', 2, 50) + useShop('read: ONE'),
    'node:10.1.0.1 node:10.1.0.3',
    'unknown',
    'unknown-strategy',
    noAuth,
  ],
  ['one node there', saveShares('UN UN UN UN', 2, 50) + useShop('read: ONE'), 'node:10.1.0.1', 'ok', '', noAuth],
  [
    'one node in each of two racks there',
    saveShares('UN UN UN UN UN UN', 3, 33.3) + useShop('read: ONE'),
    'node:10.1.0.1 node:10.1.0.2',
    'unknown',
    '',
    noAuth,
  ],
  [
    'two nodes of a rack if any placement spares them',
    saveShares('UN UN UN UN UN UN', 3, 50) + useShop('read: ONE'),
    'node:10.1.0.1 node:10.1.0.4',
    'ok',
    '',
    noAuth,
  ],
  ['a node that a client of any keyspace needs', twoKeyspaces + withoutKeyspace('all'), 'node:east1', 'fails', ''],
  [
    'a node that it needs in only one',
    east +
      createKeyspace('logs', { east: 2 }) +
      application('audit', 'east', 'one', { 'keyspace-name': 'logs' }) +
      withoutKeyspace('quorum'),
    'node:east1',
    'unknown',
    'not-analyzed',
  ],
  [
    'a node that only an unused serial level needs',
    eastNodes + shop({ east: 2 }) + serial,
    'node:east1',
    'unknown',
    'unseen-requests',
  ],
  ['the same for the gate', eastNodes + shop({ east: 2 }) + serial, 'node:east1', 'fails', '', gate],
  [
    'the same in a question about transactions',
    eastNodes + shop({ east: 2 }) + serial,
    'node:east1',
    'fails',
    '',
    { operations: ['lwt'] },
  ],
  ['the same if other requests fail too', eastNodes + shop({ east: 1 }) + serial, 'node:east1', 'fails', ''],
  ['nothing while a joining node is down', stalledJoin, '', 'unknown', 'stalled-join 10.1.0.4', noAuth],
  ['a node that writes then need', stalledJoin, 'node:10.1.0.1', 'fails', '', noAuth],
  ['a site in which only one of two scripts has replicas', rivalSites, 'dc:west', 'unknown', 'skipped-keyspace'],
  ['a node there', rivalSites, 'node:west1', 'ok', ''],
  [
    'the same if clients there would log in',
    `${rivalSites}#- */cassandra.yaml (patch)\n${passwords}\n#- roles.cql\n${roles({ east: 3, west: 3 })}`,
    'node:west1',
    'unknown',
    'skipped-keyspace',
  ],
  ['a node of unknown place and another', unplacedHost + bothRf3, 'node:db1 dc:west', 'unknown', 'unknown-place db1'],
  ['a node of unknown place in the only datacenter', unplacedHost + rf3, 'node:db1', 'ok', ''],
  [
    'a node that a client needs which may use another cluster',
    east +
      otherCluster +
      application('cart', 'east', 'all', { 'contact-points': '${HOSTS}', 'keyspace-name': '${NAME}' }),
    'node:east1',
    'unknown',
    'not-analyzed',
  ],
  [
    'a node if only another has an unknown authenticator',
    `${east}#- east3/cassandra.yaml (patch)\nauthenticator: "{{ name }}"\n`,
    'node:east1',
    'unknown',
    'unknown-authentication',
    gate,
  ],
  ['a node with an excerpt that has no authenticator', excerpt(''), 'node:east1', 'ok', '', gate],
  [
    'the same with an unknown one',
    excerpt('authenticator: "{{ name }}"'),
    'node:east1',
    'unknown',
    'unknown-authentication',
    gate,
  ],
  [
    'a node that two scripts spare, beside an unread client',
    rivalSites,
    'node:west1',
    'unknown',
    'not-analyzed',
    { gaps: [unread('clients')] },
  ],
  [
    'the same beside a keyspace that fails',
    `${rivalSites}${createKeyspace('logs', { west: 1 })}`,
    'node:west1',
    'fails',
    '',
  ],
  [
    'the same if all clients of both log in',
    `${rivals(3, 4).replace(eastNodes, sites({ east: 'abcd' }, passwords))}#- roles.cql\n${roles({ east: 3 })}`,
    'node:east1',
    'ok',
    '',
  ],
  [
    'a node with the roles, beside an unread script of another keyspace',
    sites({ east: 'abc' }, passwords) + rf3 + roles({ east: 1 }),
    'node:east1',
    'fails',
    '',
    { gaps: [unread('replication', { keyspaces: ['audit'] })], keyspaces: ['shop'] },
  ],
  [
    'a node that a declared level needs, if the shares may be of system_traces',
    saveShares('UN UN UN UN', 2, 50, '90 KiB') + useShop('read: ALL'),
    'node:10.1.0.1',
    'fails',
    '',
    noAuth,
  ],
  [
    'a node that the only client needs, which may use another cluster',
    eastNodes +
      shop({ east: 2 }) +
      cartsTable +
      otherCluster +
      program('app/cart.py', 'ALL', readCart).replace('"10.0.0.1"', 'host'),
    'node:east1',
    'fails',
    '',
  ],
])('the verdict on losing %s', (_, fixture, lost, result, doubts, options) => {
  const assessment = assess(fixture, lost, options)
  expect([assessment.result, formatDoubts(assessment.doubts)]).toEqual([result, doubts])
})
