/** Tests the tunnels on the map: their ends, and the marks of those that the files break. */

import { describe, expect, test } from 'vitest'
import { buildClusterMaps } from '../../../../server/src/core/reports/map/cluster-map.ts'
import { load } from '../../../support/ask-panel.ts'
import { exampleInterface, exampleKeys, exampleMesh, examplePeer, setKeyHook } from '../../../support/example-mesh.ts'
import { parseFixture } from '../../../support/fixture.ts'
import {
  analyzeFiles,
  changeRoutes,
  createNetwork,
  editFiles,
  type RouteChanges,
  shapes,
  writeNetwork,
} from '../../../support/gateway-networks.ts'

/** Returns the map, and each mark with the line that it leads to. */
function draw(fixture: string) {
  const { files } = parseFixture(fixture)
  const [map] = buildClusterMaps(load(files))
  const marks = (map!.brokenTunnels ?? []).map(({ ends, title, file, line, shortFile }) => {
    const text = files.find(({ path }) => path === file)!.text.split('\n')[line - 1]!
    return `${ends.join('>')}: ${title} (${shortFile}, ${text.split(' ')[0]})`
  })
  return { map: map!, marks }
}

const keyless = { PrivateKey: undefined, PostUp: setKeyHook }

describe.each([
  ['a mesh', false],
  ['a cluster', true],
])('in %s', (_, withCluster) => {
  const mark = (overrides: Parameters<typeof exampleMesh>[1]) => draw(exampleMesh(3, overrides, withCluster))

  test('working tunnels have their ends, and no mark', () => {
    const { map } = mark({})
    expect(map.brokenTunnels).toBeUndefined()
    expect(map.links.flatMap(({ ends }) => ends.map(pair => pair.join('/')))).toEqual(['db1/db2', 'db1/db3', 'db2/db3'])
    expect(map.links.flatMap(({ tunnels }) => tunnels)).toEqual(['db1/db2', 'db1/db3', 'db2/db3'])
  })

  test.each([
    [{ 3: { peers: { 2: undefined } } }, 'db3>db2: db3 does not list db2 as a peer (db3/wg0.conf, [Interface])'],
    [
      { 3: { peers: { 2: { PublicKey: exampleKeys[3]!.public } } } },
      'db3>db2: db3 has the wrong public key for db2 (db3/wg0.conf, PublicKey)',
    ],
    [
      { 3: { peers: { 2: { AllowedIPs: '10.20.1.99/32' } } } },
      'db3>db2: AllowedIPs of db3 do not send 10.20.1.12 to db2 (db3/wg0.conf, AllowedIPs)',
    ],
    [
      { 2: { peers: { 3: { Endpoint: undefined } } }, 3: { peers: { 2: { Endpoint: '0.0.0.0:51820' } } } },
      'db3>db2: Neither db3 nor db2 has a usable endpoint for the other (db3/wg0.conf, Endpoint)',
    ],
    [
      { 2: { peers: { 3: { PresharedKey: exampleKeys[3]!.private } } } },
      'db3>db2: The preshared keys of db3 and db2 differ (db3/wg0.conf, [Peer])',
    ],
  ])('one mistake marks one tunnel, at the line to change: %j', (overrides, expected) => {
    expect(mark(overrides).marks).toEqual([expected])
  })

  test('a rejected file breaks all its tunnels', () => {
    expect(mark({ 2: { interface: { Colour: 'blue' } } }).marks).toEqual([
      'db2>db1: An error keeps the interface of db2 down (db2/wg0.conf, Colour)',
      'db2>db3: An error keeps the interface of db2 down (db2/wg0.conf, Colour)',
    ])
  })

  test('a mark that rests on matching by address says so', () => {
    const { map } = mark({ 2: { interface: keyless }, 3: { interface: keyless, peers: { 2: undefined } } })
    expect(map.brokenTunnels).toMatchObject([
      { ends: ['db3', 'db2'], note: 'Unconfirmed: peers were matched without keys.' },
    ])
  })

  test('a private key in place of a public one does not reach the map', () => {
    const secret = exampleKeys[1]!.private
    const { map, marks } = mark({ 3: { peers: { 2: { PublicKey: secret } } } })
    expect(marks).toHaveLength(1)
    expect(JSON.stringify(map)).not.toContain(secret.slice(0, 12))
  })
})

test('two nodes need a tunnel, but two hosts that do not list each other may not', () => {
  const apart = { 2: { peers: { 3: undefined } }, 3: { peers: { 2: undefined } } }
  expect(draw(exampleMesh(3, apart, true)).marks).toEqual([expect.stringMatching(/does not list db[23] as a peer/)])
  expect(draw(exampleMesh(3, apart)).marks).toEqual([])
})

test('a section that matches no host is not taken for a missing one', () => {
  const stray = { PublicKey: exampleKeys[3]!.public, AllowedIPs: '10.9.9.9/32', Endpoint: '198.51.100.9:51820' }
  const other = { ...stray, PublicKey: `${'B'.repeat(42)}A=`, AllowedIPs: '10.9.9.8/32', Endpoint: undefined }
  const { marks } = draw(exampleMesh(3, { 2: { peers: { 3: other } }, 3: { peers: { 2: stray } } }, true))
  expect(marks).toEqual([expect.stringMatching(/has no peer that sends 10\.20\.1\.1[23] to db[23]/)])
})

test('the spokes of a hub have no tunnel between them to mark', () => {
  const hub = `#- hub/wg0.conf\n${exampleInterface(1)}${examplePeer(2)}${examplePeer(3)}`
  const spoke = (n: number, AllowedIPs: string) =>
    `#- s${n}/wg0.conf\n${exampleInterface(n)}${examplePeer(1, { AllowedIPs })}`

  expect(draw(hub + spoke(2, '10.20.1.0/24') + spoke(3, '10.20.1.0/24')).marks).toEqual([])
  expect(draw(hub + spoke(2, '10.20.1.11/32') + spoke(3, '10.20.1.11/32')).marks).toEqual([])
  expect(draw(hub + spoke(2, '10.20.1.0/24') + spoke(3, '10.20.1.11/32')).map.brokenTunnels).toMatchObject([
    { ends: ['s3', 'hub'] },
  ])
})

describe('with gateways', () => {
  const drawSites = (shape: (typeof shapes)[number], changes: RouteChanges = {}) =>
    buildClusterMaps(analyzeFiles(writeNetwork(changeRoutes(createNetwork({ shape, siteCount: 2 }), changes))))[0]!

  test.each(shapes)('a working network has no mark: %s', shape => {
    expect(drawSites(shape).brokenTunnels).toBeUndefined()
  })

  test.each([{ 'gw-east>gw-west': undefined }, { 'gw-east>gw-west': '10.99.0.3/32' }])(
    'both ends of the only tunnel stay on the map: %j',
    changes => {
      const { brokenTunnels, sites } = drawSites('mesh', changes)
      expect(brokenTunnels).toMatchObject([{ ends: ['gw-east', 'gw-west'], shortFile: 'gw-east/wg0.conf' }])
      expect(sites.map(({ name, gateways }) => [name, ...gateways])).toEqual([
        ['east', 'gw-east'],
        ['west', 'gw-west'],
      ])
    },
  )

  test('a hub that is down is drawn, with only its own tunnels marked', () => {
    const files = editFiles(writeNetwork(createNetwork({ shape: 'star', siteCount: 2 })), (text, path) =>
      path.includes('hub') ? text.replace('[Interface]\n', '[Interface]\nColour = blue\n') : text,
    )
    const { brokenTunnels, sites } = buildClusterMaps(analyzeFiles(files))[0]!
    expect(brokenTunnels!.map(({ ends }) => ends[0])).toEqual(['hub', 'hub', 'hub', 'hub'])
    expect(sites[0]).toMatchObject({ name: '', gateways: ['hub'] })
  })
})
