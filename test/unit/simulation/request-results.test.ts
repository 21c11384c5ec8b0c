/** Tests what the verdict on one failure says about its requests, beside the result. */

import { expect, test } from 'vitest'
import {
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
import {
  application,
  cartsTable,
  formatDoubts,
  lose,
  type Options,
  oneHost,
  passwords,
  prepare,
  program,
  readCart,
  remoteDriver,
  roles,
  shop,
  sites,
  unread,
  useShop,
  withUnknownRf,
} from './verdict-fixtures.ts'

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
  [
    'that site, if the clients of a third one move',
    sites({ east: 'abc', west: 'abc', north: 'abc' }, passwords) +
      shop({ east: 3, west: 3, north: 3 }) +
      roles({ east: 3, west: 3, north: 3 }) +
      useShop('read: LOCAL_ONE, clients: [east]', 'read: LOCAL_ONE, clients: [north], failover: [west]'),
    'dc:east dc:north',
    'fails',
    'east fails, west ok',
  ],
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
