/** Tests which facts an answer asks for, and when no fact would settle it. */

import { expect, test } from 'vitest'
import { requestFacts } from '../../../server/src/core/reports/scenarios/fact-request.ts'
import { listMissingFacts, type UnstatedFact } from '../../../server/src/core/simulation/verdict/missing-facts.ts'
import { load } from '../workspace/fix-harms/assess-edit.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  application,
  cartsTable,
  container,
  declare,
  type Options,
  oneHost,
  passwords,
  prepare,
  program,
  roles,
  saveTokens,
  shop,
  sites,
  unread,
  useShop,
  withUnknownRf,
  writeCart,
} from './verdict-fixtures.ts'

/** Returns words such as `nodes east hosts db1`. A question mark ends a fact that has a default. */
function formatFact(fact: UnstatedFact): string {
  const words = [
    fact.fact,
    'keyspace' in fact && (fact.keyspace ?? 'any'),
    'datacenters' in fact && fact.datacenters.join(),
    'keys' in fact && fact.keys.join(),
    'hosts' in fact && fact.hosts.length > 0 && `hosts ${fact.hosts}`,
    'isRest' in fact && fact.isRest && 'rest',
    'strategy' in fact && fact.strategy,
  ]
  return words.filter(Boolean).join(' ') + (fact.assumed ? '?' : '')
}

type Question = Options & { readonly isOneFailure?: true }

function ask(fixture: string, { isOneFailure, ...options }: Question = {}) {
  const subject = prepare(fixture, options)
  return requestFacts(subject.snapshot, subject.original, subject, isOneFailure)
}

const listFacts = (kind: UnstatedFact['fact'], fixture: string, question?: Question): string =>
  ask(fixture, question)
    .facts.filter(({ fact }) => fact === kind)
    .map(formatFact)
    .join('; ')

const [eastNodes, bothNodes] = [sites({ east: 'abc' }), sites({ east: 'abc', west: 'abc' })]
const east = eastNodes + shop({ east: 3 })
const both = bothNodes + shop({ east: 3, west: 3 })
const twoMaps = shop({ east: 3, west: 3 })
const eastStated = declare('datacenters: { east: { nodes: 3, racks: 3 } }')
const westRack = '#- west3/cassandra-rackdc.properties\ndc=west\nrack={{ rack }}\n'
const saved = saveTokens('UN UN UN', 3, { shop: 'dc1=3' })
const eastOnly: Question = { isOneFailure: true, clientDatacenters: ['east'] }
const unreadNodes: Question = { gaps: [unread('membership')] }
const eastHosts = 'hosts east1,east2,east3'

test.each<[string, string, string, Question?]>([
  ['all nodes in files', east, ''],
  ['a map beyond them', east + createKeyspace('logs', { rome: 3 }), ''],
  ['a schema alone', twoMaps, 'nodes east,west'],
  ['a map for developers beside it', twoMaps + createKeyspace('test', { datacenter1: 1 }), 'nodes east,west'],
  ['SimpleStrategy alone', shop(3), 'nodes'],
  ['a placeholder for a datacenter', shop({ '${DC}': 3 }), 'nodes'],
  ['one host and its seeds', oneHost() + shop({ dc1: 3 }), 'nodes dc1 hosts db1,10.20.1.18,10.20.1.19'],
  ['a container for developers', container, 'nodes?'],
  ['one stated datacenter of two', twoMaps + eastStated, 'nodes west rest'],
  ['the same if only its clients ask', twoMaps + eastStated, '', eastOnly],
  ['the same at QUORUM', twoMaps + eastStated, 'nodes west rest', { ...eastOnly, levels: ['QUORUM'] }],
  ['a count without racks', shop({ east: 3 }) + declare('datacenters: { east: { nodes: 3 } }'), 'nodes east'],
  [
    'names without racks',
    twoMaps + declare('datacenters: { east: { nodes: [a, b, c] }, west: { racks: { r1: [d, e, f] } } }'),
    'nodes east hosts a,b,c',
  ],
  ['an unknown rack', both + westRack, `nodes west ${eastHosts},west1,west2,west3`],
  [
    'the same if only the clients elsewhere ask',
    both + westRack + useShop('read: LOCAL_ONE, clients: [east]'),
    '',
    eastOnly,
  ],
  [
    'the same about any failure',
    both + westRack + useShop('read: LOCAL_ONE, clients: [east]'),
    `nodes west ${eastHosts},west1,west2,west3`,
  ],
  ['an unread list of nodes', east, `nodes east ${eastHosts}`, unreadNodes],
  [
    'the same beside an unread client',
    east + withUnknownRf('logs'),
    `nodes east ${eastHosts}`,
    { gaps: [unread('membership'), unread('clients', { file: 'app.py' })] },
  ],
  ['the same beside a stated count', east + eastStated, '', unreadNodes],
  ['the same beside saved output', saved, '', unreadNodes],
  ['an unread client', east, '', { gaps: [unread('clients')] }],
  [
    'an unknown rack beside a datacenter without nodes',
    twoMaps + declare('datacenters: { east: { nodes: 3 } }'),
    'nodes east,west rest',
  ],
  [
    'names without racks in one of two such datacenters',
    twoMaps + declare('datacenters: { east: { nodes: [a, b, c] }, west: { nodes: 3 } }'),
    'nodes east,west hosts a,b,c',
  ],
])('the nodes that are asked for with %s', (_, fixture, expected, question) => {
  expect(listFacts('nodes', fixture, question)).toBe(expected)
})

const unreadScript: Question = { gaps: [unread('replication', { keyspaces: ['shop'] })] }
const withLogins = sites({ east: 'abc' }, passwords) + shop({ east: 3 })
const openLogins = sites({ east: 'abc' }, 'authenticator: "{{ name }}"') + shop({ east: 3 })
const stated = shop({ east: 3 }) + eastStated
const useLogs = declare('workloads: [{ keyspace: shop, read: ONE }, { keyspace: logs, read: ONE }]')

test.each<[string, string, string, Question?]>([
  ['a script', east, ''],
  ['no script', bothNodes, 'replication any east,west'],
  ['an unknown RF', east + withUnknownRf('logs'), 'replication logs east'],
  ['no other keyspace beside it', `${eastNodes}#- schema.cql\n${withUnknownRf('logs')}`, 'replication logs east'],
  ['the same outside the selection', east + withUnknownRf('logs'), '', { keyspaces: ['shop'] }],
  ['an unknown RF of unused roles', east + withUnknownRf('system_auth'), '', { keyspaces: ['shop', 'system_auth'] }],
  [
    'SimpleStrategy with an unknown RF',
    east + createKeyspace('logs', 7).replace('7', '${RF}'),
    'replication logs east SimpleStrategy',
  ],
  ['SimpleStrategy in another keyspace', eastNodes + shop(3) + withUnknownRf('logs'), 'replication logs east'],
  ['a script for developers', container + shop(1), 'replication shop'],
  [
    'an unread script for one keyspace',
    east + createKeyspace('logs', { east: 3 }),
    'replication shop east',
    unreadScript,
  ],
  [
    'the same beside a stated replication',
    east + declare('keyspaces: { shop: { replication: { east: 3 } } }'),
    '',
    { ...unreadScript, strict: 'gate' },
  ],
  ['the same beside saved output', saved, '', unreadScript],
  ['a workload of a missing keyspace', east + useLogs, 'replication logs east'],
  ['the same if saved output has all keyspaces', saved + useLogs, ''],
  ['a workload in a missing datacenter', east + useShop('read: ONE, clients: [rome]'), '', { levels: ['ONE'] }],
  ['logins', withLogins, 'replication system_auth east'],
  ['logins and their replication', withLogins + roles({ east: 3 }), ''],
  ['logins that are assumed to be off', stated, ''],
  ['the same for the gate', stated, 'replication system_auth east', { strict: 'gate' }],
  ['logins that saved output does not show', saveTokens('UN UN UN', 3) + shop({ dc1: 3 }), ''],
  ['input that may also hide a tunnel', east, '', { gaps: [unread('replication network')] }],
])('the replication that is asked for with %s', (_, fixture, expected, question) => {
  expect(listFacts('replication', fixture, question)).toBe(expected)
})

const cart = application('cart', 'east', 'one')
const transaction = cartsTable + program('app/cart.py', 'ONE', writeCart, `${writeCart} IF EXISTS`)
const unreadClient: Question = { gaps: [unread('clients')] }

test.each<[string, string, string, Question?]>([
  ['no client', east, 'levels shop read,write?'],
  ['two sites', both, 'levels shop read,write,clients?'],
  ['no keyspace', eastNodes, 'levels any read,write?'],
  ['a workload', east + useShop('read: ONE'), ''],
  ['a client', east + cart, ''],
  [
    'a keyspace beside that of the client',
    east + createKeyspace('logs', { east: 3 }) + cart,
    'levels shop read,write?; levels logs read,write?',
  ],
  [
    'an ignored keyspace',
    east + createKeyspace('logs', { east: 3 }),
    'levels shop read,write?',
    { ignoredKeyspaces: ['logs'] },
  ],
  [
    'an unread client',
    east + cart,
    'levels shop read,write',
    { gaps: [unread('replication', { file: 'a.cql' }), unread('clients')] },
  ],
  ['the same beside a workload', east + useShop('read: ONE'), '', unreadClient],
  ['the same beside a transaction', east + transaction + cart, 'levels shop read,write,serial', unreadClient],
  [
    'the same beside plain writes',
    east + cartsTable + program('app/cart.py', 'ONE', writeCart),
    'levels shop read,write',
    unreadClient,
  ],
  [
    'a start script that may set a level',
    east + cart,
    'levels shop read,write',
    { gaps: [unread('membership clients', { kind: 'start', maySet: ['clients'] })] },
  ],
  ['an unread script', east + cart, '', { gaps: [unread('replication')] }],
  ['an unknown RF', `${eastNodes}#- schema.cql\n${withUnknownRf('logs')}`, 'levels logs read,write?'],
])('the levels that are asked for with %s', (_, fixture, expected, question) => {
  expect(listFacts('levels', fixture, question)).toBe(expected)
})

const unreadSetup: Question = { gaps: [unread('clients', { file: 'app.py' }), unread('membership authentication')] }

test.each<[string, string, string, Question?]>([
  ['no authenticator', east, ''],
  ['an unknown one', openLogins, 'authentication'],
  ['nodes without files', stated, 'authentication?'],
  ['the same for the gate', stated, 'authentication', { strict: 'gate' }],
  ['saved output', saved, 'authentication?'],
  ['unread nodes that may have one', east, 'authentication', unreadSetup],
  ['the same beside nodes without files', stated, 'authentication', unreadSetup],
  ['the same if it is stated', east + declare('authentication: false'), '', unreadSetup],
  ['unread nodes that cannot', east, '', unreadNodes],
  ['an unread setting of known nodes', east, '', { gaps: [unread('authentication')] }],
])('whether authentication is asked for with %s', (_, fixture, expected, question) => {
  expect(listFacts('authentication', fixture, question)).toBe(expected)
})

test.each([
  ['no JVM file', '', ''],
  ['JVM options', '#- east1/jvm-server.options\n-Xmx8G\n', 'memory?'],
  ['a start script', '#- east1/cassandra-env.sh\nMAX_HEAP_SIZE=8G\n', 'memory?'],
  ['a stated size', `#- east1/jvm-server.options\n-Xmx8G\n${declare('memory: 32GiB')}`, ''],
])('whether memory is asked for with %s', (_, files, expected) => {
  expect(listFacts('memory', east + files)).toBe(expected)
})

test('a cluster that cannot be simulated is asked for its replication and levels', () => {
  expect(listMissingFacts(load(eastNodes).clusters[0]!, []).map(formatFact)).toEqual([
    'replication any east',
    'levels any read,write',
  ])
})

const otherRing = '#- east3/cassandra.yaml (patch)\npartitioner: RandomPartitioner\n'
const rejected = useShop('read: ANY')

test.each<[string, string, boolean, Question?]>([
  ['no doubt', east, false],
  ['an unknown RF', east + withUnknownRf('logs'), false],
  ['a misspelled datacenter', east + useShop('read: ONE, clients: [east, rome]'), true],
  ['a missing keyspace', east + useLogs, false, { gaps: [] }],
  ['a node in another ring', east + otherRing, true],
  ['a level that Cassandra rejects', east + rejected, true, { gaps: [] }],
  ['the same beside an unread script', east + rejected, false, unreadScript],
  ['an unread tunnel', east, true, { gaps: [unread('network')] }],
  [
    'the same beside an unread script',
    east,
    false,
    { gaps: [unread('network', { file: 'wg0.conf' }), unread('replication')] },
  ],
  ['the same beside an unknown keyspace list', eastNodes, true, { gaps: [unread('network')] }],
  ['the same beside roles with an unknown RF', withLogins, false, { gaps: [unread('network')] }],
  ['unread nodes', east, false, unreadNodes],
  ['unread nodes beside a saved list', saved, true, unreadNodes],
  ['an unread image there', saved, false, { gaps: [unread('membership', { kind: 'setup' })], strict: 'gate' }],
  ['an unread start script there', saved, false, { gaps: [unread('membership', { kind: 'start' })], strict: 'gate' }],
  ['an unread script there', saved, false, unreadScript],
  [
    'saved output that is cut off',
    `${saved}#- more.txt\n${saved.slice(13)}`,
    true,
    { gaps: [unread('replication', { file: 'saved.txt' })] },
  ],
])('whether no fact settles an answer with %s', (_, fixture, expected, question) => {
  expect(ask(fixture, question).settlesNothing).toBe(expected)
})
