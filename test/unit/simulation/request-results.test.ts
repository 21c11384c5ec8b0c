/** Tests the verdict on one failure: what makes it unknown, and what it says beside the result. */

import { expect, test } from 'vitest'
import { failureKinds } from '../../../server/src/core/analysis/network/failure-kinds.ts'
import { addDownNodes } from '../../../server/src/core/simulation/assessment/down-node-impact.ts'
import { getClusterAnalysisInput } from '../../../server/src/core/simulation/scenario/cluster-projection.ts'
import { getTargetKind, parseFailure } from '../../../server/src/core/simulation/scenario/failure-targets.ts'
import {
  addKindDoubts,
  addPlaceDoubt,
  assessFailure,
  canWork,
  isAssumedToSwitch,
  listFailingDefaults,
} from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import {
  listDatacentersLeftByDrivers,
  rankByDatacenter,
  sortByDatacenter,
} from '../../../server/src/core/simulation/verdict/lost-datacenters.ts'
import { isSentBy } from '../../../server/src/core/simulation/verdict/moved-traffic.ts'
import { lacksOnlyLogins } from '../../../server/src/core/simulation/verdict/unknown-logins.ts'
import { exampleHostConfig } from '../../support/example-mesh.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  application,
  cartsTable,
  declare,
  formatDoubts,
  lose,
  type Options,
  oneHost,
  oneSite,
  otherCluster,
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
  unread,
  useShop,
  withUnknownRf,
} from './verdict-fixtures.ts'

/** `lost` has the targets of `--lose` in their full form. */
function assess(fixture: string, lost: string, options?: Options) {
  const subject = prepare(fixture, options)
  const targets = lost.split(' ').filter(Boolean)
  const { named, unknownTargets } = parseFailure(targets, getClusterAnalysisInput(subject.scenario.cluster))
  expect(unknownTargets).toEqual([])

  const failure = addDownNodes(subject.scenario, named.failure)
  const kinds = failureKinds.filter(kind => targets.some(target => getTargetKind(target) === kind))
  return { subject, failure, ...assessFailure(addPlaceDoubt(addKindDoubts(subject, kinds, failure), targets), failure) }
}

const [eastNodes, bothNodes] = [sites({ east: 'abc' }), sites({ east: 'abc', west: 'abc' })]
const [rf3, bothRf3] = [shop({ east: 3 }), shop({ east: 3, west: 3 })]
const [east, both] = [eastNodes + rf3, bothNodes + bothRf3]
const gate: Options = { strict: 'gate' }
const noAuth: Options = { noAuth: true }

const openRack = (node: string): string =>
  `#- ${node}/cassandra-rackdc.properties\ndc=${node.slice(0, -1)}\nrack={{ rack }}\n`
const inEast = (level: string): string => useShop(`read: ${level}, clients: [east]`)
const openLogins = sites({ east: 'abc' }, 'authenticator: "{{ name }}"') + rf3
const unplacedHost = oneHost('{{ site }}')
const rivals = (first: number, second: number): string =>
  `${eastNodes}#- a.cql\n${createKeyspace('shop', { east: first })}#- b.cql\n${createKeyspace('shop', { east: second })}`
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

const withLogins = sites({ east: 'abc', west: 'abc' }, passwords) + bothRf3
const allRoles = withLogins + roles({ east: 3, west: 3 })
const lastKnown = `${oneHost('east')}#- hosts/db1/cassandra.yaml (patch)\n${passwords}\n${shop({ east: 1, west: 3 })}${roles({ east: 1, west: 3 })}`
const movesWest = useShop('read: LOCAL_ONE, clients: [east], failover: [west]')

test.each<[string, string, lost: string, result: string, logins: string, remark?: string]>([
  ['a node', allRoles + inEast('ONE'), 'node:east1', 'ok', 'east ok'],
  [
    'a node with the only replica of some roles',
    withLogins + roles({ east: 1 }) + inEast('ONE'),
    'node:east1',
    'fails',
    'east fails',
  ],
  ['a node that may have it', withLogins + inEast('ONE'), 'node:east1', 'unknown', 'east unknown', 'only logins'],
  [
    'the same beside an unknown keyspace',
    withLogins +
      withUnknownRf('logs') +
      useShop('read: ONE, clients: [east]', 'read: ONE').replace('shop, read: ONE }', 'logs }'),
    'node:east1',
    'unknown',
    'east unknown',
  ],
  ['a site whose clients move', allRoles + movesWest, 'dc:east', 'ok', 'west ok', 'ordinary role'],
  [
    'the same without roles in the other',
    withLogins + roles({ east: 3 }) + movesWest,
    'dc:east',
    'fails',
    'west fails',
  ],
  ['a site whose clients stay', allRoles + inEast('ONE'), 'dc:east', 'fails', 'east fails'],
  ['the other site', allRoles + inEast('ONE'), 'dc:west', 'ok', 'east ok', 'ordinary role'],
  [
    'the same with a known user',
    withLogins +
      rf3 +
      roles({ east: 3, west: 3 }) +
      application('cart', 'east', 'one', { username: 'cart', password: '${PASSWORD}' }),
    'dc:west',
    'ok',
    'east ok',
  ],
  [
    'the only known node of a site whose clients can move',
    lastKnown + movesWest,
    'node:db1',
    'unknown',
    'east unknown',
  ],
  [
    'the same if only others can',
    lastKnown + useShop('read: LOCAL_ONE, clients: [east]', 'read: LOCAL_ONE, clients: [west], failover: [east]'),
    'node:db1',
    'fails',
    'east fails, west ok',
  ],
  ['a node with an unknown authenticator', openLogins, 'node:east1', 'unknown', '', 'only logins'],
  [
    'a node that a request may need too',
    sites({ east: 'abc' }, passwords) + rivals(2, 3).replace(eastNodes, ''),
    'node:east1',
    'unknown',
    'east unknown',
  ],
])('the logins after losing %s', (_, fixture, lost, result, logins, remark) => {
  const assessment = assess(fixture, lost)
  const own = assessment.results.filter(({ source }) => source === 'login')
  expect([assessment.result, own.map(login => `${login.client} ${login.result}`).join(', ')]).toEqual([result, logins])
  expect([assessment.assumesOrdinaryRole, lacksOnlyLogins(assessment)]).toEqual([
    remark === 'ordinary role',
    remark === 'only logins',
  ])
})

test.each<[string, string, string, string | undefined]>([
  ['works with all nodes up', east + useShop('read: ALL'), 'node:east1', undefined],
  ['never has enough replicas', eastNodes + shop({ east: 2 }) + useShop('read: THREE'), 'node:east1', 'same'],
  ['is asked about without a failure', eastNodes + shop({ east: 2 }) + useShop('read: THREE'), '', undefined],
  [
    'has only a part of its replicas nearby',
    sites({ east: 'ab', west: 'ab' }) + shop(1) + inEast('LOCAL_ONE'),
    'node:east1',
    'worsened',
  ],
  [
    'the same if a remote node is lost',
    sites({ east: 'ab', west: 'ab' }) + shop(1) + inEast('LOCAL_ONE'),
    'node:west1',
    'same',
  ],
])('whether a failing request that %s is chronic', (_, fixture, lost, chronic) => {
  const [request] = assess(fixture, lost).results
  expect([request!.result, request!.chronic]).toEqual(['fails', chronic])
})

const inSites = (name: string, level: string, ...names: readonly string[]): string =>
  names.map(site => application(name, site, level)).join('')
const three = sites({ east: 'ab', west: 'ab', north: 'ab' }) + shop({ east: 2, west: 2, north: 2 })
const cart = inSites('cart', 'local_one', 'east', 'west')

test.each<[string, string, string, string[] | undefined]>([
  ['runs in both sites', both + cart, 'dc:east', ['west']],
  ['runs in three', three + inSites('cart', 'local_one', 'east', 'west', 'north'), 'dc:east', ['north', 'west']],
  [
    'shares one of two other sites with another',
    three + inSites('cart', 'local_one', 'east', 'west', 'north') + inSites('till', 'one', 'east', 'west'),
    'dc:east',
    ['west'],
  ],
  ['shares no other site with another', three + cart + inSites('till', 'one', 'east', 'north'), 'dc:east', []],
  ['is a workload of both sites', both + useShop('read: ONE, clients: [east, west]'), 'dc:east', ['west']],
  ['runs in one site', both + inSites('cart', 'local_one', 'east'), 'dc:east', undefined],
  ['shares its level with one that does', both + cart + inSites('till', 'local_one', 'east'), 'dc:east', undefined],
  [
    'has only a stranger in the other site',
    both + inSites('cart', 'one', 'east') + inSites('till', 'one', 'west'),
    'dc:east',
    undefined,
  ],
  ['brings a level that fails there', both + cart + inSites('cart', 'quorum', 'east'), 'dc:east', undefined],
  ['has a level there that fails', both + cart + inSites('cart', 'quorum', 'west'), 'dc:east', undefined],
  ['cannot log in there', withLogins + roles({ east: 3 }) + cart, 'dc:east', undefined],
  ['can log in there', allRoles + cart, 'dc:east', ['west']],
  ['stands beside an unknown keyspace', both + withUnknownRf('logs') + cart, 'dc:east', undefined],
  ['only lacks replicas', both + inSites('cart', 'local_quorum', 'east', 'west'), 'node:east1 node:east2', undefined],
])('where the traffic of an application can move that %s', (_, fixture, lost, targets) => {
  const assessment = assess(fixture, lost)
  expect([assessment.result, assessment.trafficMovesTo?.toSorted()]).toEqual(['fails', targets])
  expect(canWork(assessment)).toBe(targets !== undefined)
})

const weakReader = bothNodes + shop({ east: 2, west: 2 }) + cartsTable + program('app/cart.py', '', readCart)

test.each<[string, string[], Options]>([
  ['node:east1', ['east'], {}],
  ['', [], {}],
  ['node:east1', [], { levels: ['ONE'] }],
  ['node:east1', [], gate],
  ['node:east1', [], { ignoredKeyspaces: ['shop'] }],
  ['node:east1', [], { clientDatacenters: ['west'] }],
])('after losing "%s", an unused LOCAL_QUORUM is said to fail in %j with %j', (lost, clients, options) => {
  const { subject, failure } = assess(weakReader, lost, options)
  expect([...new Set(listFailingDefaults(subject, failure).map(({ client }) => client))]).toEqual(clients)
})

test.each([
  ['explains it, and the requests fail too', true, 'ALL', 'fails', ''],
  ['explains it, but the requests work', true, 'ONE', 'unknown', 'saved-error'],
  ['does not explain it', false, 'ALL', 'fails', 'saved-error'],
])('the verdict beside an error if the saved state %s', (_, isExplained, level, result, doubts) => {
  const subject = prepare(east + useShop(`read: ${level}`))
  const error = { reason: 'saved-error', file: 'saved.txt', level: 'ALL', isExplained } as const
  const assessment = assessFailure({ ...subject, doubts: [error] }, lose(0))
  expect([assessment.result, formatDoubts(assessment.doubts)]).toEqual([result, doubts])
})

test('a doubt marks only the requests that fail as far as the files show', () => {
  const { results } = assess(east + useShop('read: ONE, write: ALL'), 'node:east1', { gaps: [unread('replication')] })
  expect(results.map(({ result, isDoubted }) => [result, isDoubted])).toEqual([
    ['ok', false],
    ['unknown', true],
  ])
})

test('no request has a result if the datacenter of the lost node decides', () => {
  const { results } = assess(unplacedHost + shop({ east: 3, west: 2 }), 'node:db1')
  expect(results.map(({ result }) => result)).toEqual(['unknown', 'unknown', 'unknown', 'unknown'])
})

test('clients that keep their datacenter come first, then those that leave it, then those that are lost with it', () => {
  const workloads = useShop(
    'read: ONE, clients: [east]',
    'read: TWO, clients: [east], failover: [west]',
    'read: ALL, clients: [west]',
  )
  const results = sortByDatacenter(assess(both + workloads, 'dc:east').results)
  expect(results.map(request => `${request.level} ${rankByDatacenter(request)}`)).toEqual(['ALL 0', 'TWO 1', 'ONE 2'])
  expect(results.filter(isAssumedToSwitch)).toEqual([])
})

test.each([
  ['TWO', 'dc:east', ['east']],
  ['TWO', 'dc:west', []],
  ['QUORUM', 'dc:east', []],
])('at %s without %s, a driver saves the clients of %j', (level, lost, names) => {
  expect(listDatacentersLeftByDrivers(assess(both + remoteDriver(level), lost).results)).toEqual(names)
})

test('a request is sent by every profile of its application, and by no other', () => {
  const { scenario, expected } = prepare(both + cart + application('till', 'east', 'two'))
  const request = expected.requests.find(({ level, client }) => level === 'LOCAL_ONE' && client === 'west')!
  const { cluster } = scenario
  expect(cluster.clients.map(client => isSentBy(cluster, request, client))).toEqual([true, true, false])
})
