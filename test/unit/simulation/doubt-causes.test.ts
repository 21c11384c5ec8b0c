/** Tests which finding a doubt leads to, and which split of the network explains a failing request. */

import { expect, test } from 'vitest'
import { assessFailure } from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import { findDoubtCause, findOwnSplit } from '../../../server/src/core/simulation/verdict/doubt-causes.ts'
import { toFixture } from '../../support/cluster-layouts.ts'
import { exampleMesh } from '../../support/example-mesh.ts'
import { changeRoutes, createNetwork, writeNetwork } from '../../support/gateway-networks.ts'
import { formatHosts } from '../workspace/fix-harms/harm-fixtures.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  client,
  lose,
  type Options,
  oneHost,
  oneSite,
  passwords,
  prepare,
  roles,
  shop,
  sites,
  useShop,
  withUnknownRf,
} from './verdict-fixtures.ts'

const patch = (node: string, line: string): string => `#- ${node}/cassandra.yaml (patch)\n${line}\n`
const east = sites({ east: 'abc' }) + shop({ east: 3 })
const open = east + withUnknownRf('logs')
const otherRing = (node: string): string => patch(node, 'partitioner: RandomPartitioner')
const [typo, ringRule] = [patch('east1', 'num_tokns: 4'), 'identity/partitioner-differs']
const wrongMap = createKeyspace('audit', { eats: 3 })
const mapTypo = oneHost('london') + shop({ london: 3 }) + createKeyspace('logs', { londno: 3 })

test.each<[string, string, string | undefined, Options?]>([
  ['a fault without a doubt', east + typo, undefined],
  ['an unknown RF beside a fault', open + patch('east3', 'storage_port: 7100'), undefined],
  ['an unknown RF beside a misspelled map', open + wrongMap, undefined],
  ['a node in another ring', open + otherRing('east3'), ringRule],
  ['the same beside other faults', open + wrongMap + typo + otherRing('east3'), ringRule],
  [
    'a client that is read in part, and has a fault',
    oneSite + client('contact-points = ["10.20.1.11:7000"]', 'request.consistency = ${LEVEL}'),
    'client/wrong-port',
  ],
  [
    'a workload in a misspelled datacenter',
    east + withUnknownRf('logs') + useShop('read: ONE, clients: [eats]'),
    'assertions/names-nothing',
  ],
  ['a misspelled map beside one host', mapTypo, 'replication/unknown-datacenter'],
  ['the same outside the selection', mapTypo + withUnknownRf('audit'), undefined, { keyspaces: ['shop', 'audit'] }],
])('the finding behind the doubts about %s', (_, fixture, rule, options) => {
  expect(findDoubtCause(prepare(fixture, options))?.rule).toBe(rule)
})

const threeSites = (settings = ''): string =>
  sites({ east: 'ab', west: 'ab', north: 'ab' }, settings) + shop({ east: 2, west: 2, north: 2 })
const westApart = threeSites() + otherRing('west2')
const inSite = (site: string): Options => ({ clientDatacenters: [site] })
const noTunnel =
  formatHosts(['a', 'b', 'c'].map(datacenter => ({ seeds: [1], datacenter }))) +
  exampleMesh(3, { 1: { peers: { 2: undefined } } }).replaceAll('#- ', '#- hosts/')
const noRoute = toFixture(
  Object.fromEntries(
    writeNetwork(changeRoutes(createNetwork({ shape: 'mesh', siteCount: 3 }), { 'gw-east>gw-west': '10.99.0.3/32' })),
  ),
)

test.each<[string, string, Options, string | undefined]>([
  ['no split', open, {}, undefined],
  ['a node apart in their site', westApart, inSite('west'), 'outside-ring'],
  ['a node apart elsewhere', westApart, inSite('east'), undefined],
  [
    'the same with QUORUM among them',
    westApart,
    { ...inSite('east'), levels: ['LOCAL_ONE', 'QUORUM'] },
    'outside-ring',
  ],
  ['the same with SimpleStrategy', westApart + shop(3), inSite('east'), 'outside-ring'],
  [
    'the same if their roles cannot be read',
    threeSites(passwords) + roles({ west: 2 }) + otherRing('west2'),
    inSite('east'),
    'outside-ring',
  ],
  ['the same without a request', westApart, { operations: [] }, 'outside-ring'],
  ['no tunnel to their site', noTunnel, inSite('b'), 'split-datacenters'],
  ['no tunnel between two others', noTunnel, inSite('c'), undefined],
  ['no route to their site', noRoute, inSite('west'), 'broken-route'],
  ['no route between two others', noRoute, inSite('north'), undefined],
])('the split that touches the requests with %s', (_, fixture, options, reason) => {
  const subject = prepare(fixture, options)
  const { results } = assessFailure(subject, lose(), true)
  expect(findOwnSplit(subject.scenario.cluster, subject.doubts, results)?.reason).toBe(reason)
})
