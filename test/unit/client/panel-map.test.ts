/** The map of the what-if page: its nodes at each size, its tunnels, and the replicas that it shares with the ring. */

import { describe, expect, test } from 'vitest'
import { exampleMesh } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { createRunningNodes, formatRing } from '../../support/saved-outputs.ts'
import { createKeyspace } from '../simulation/simulation-fixtures.ts'
import { openPage } from './open-page.ts'

/** Returns the files of nodes db1 and up, which are spread over the datacenters and over three racks in each. */
function createFiles(count: number, siteCount: number) {
  const nodes = Array.from({ length: count }, (_, index) => {
    const place = `dc=dc${(index % siteCount) + 1}\nrack=r${(Math.floor(index / siteCount) % 3) + 1}\n`
    const settings = `cluster_name: prod
num_tokens: 16
listen_address: 10.0.${index >> 7}.${(index % 128) + 1}
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: 10.0.0.1 }] }]
`
    return [
      { path: `db${index + 1}/cassandra.yaml`, text: settings },
      { path: `db${index + 1}/cassandra-rackdc.properties`, text: place },
    ]
  })
  return [...nodes.flat(), { path: 'schema.cql', text: createKeyspace('shop', { dc1: 3, dc2: 3 }) }]
}

test.each([
  [6, 2, 'box'],
  [40, 3, 'number'],
  [198, 6, 'cell'],
])('each of %i nodes in %i datacenters is a %s that takes it down', async (count, siteCount, style) => {
  const { readAttribute, click } = await openPage(createFiles(count, siteCount), {}, 546)
  const names = Array.from({ length: count }, (_, index) => `db${index + 1}`)
  expect(readAttribute(`.map .node.${style}`, 'data-host').sort()).toEqual(names.sort())

  await click(`node db${count}`)
  expect(readAttribute('.node.down', 'data-host')).toEqual([`db${count}`])
})

test('1,000 nodes have a bar for each rack, with cells for those that are down or found', async () => {
  const { read, readAttribute, click, set, findAll } = await openPage(createFiles(1000, 2), { lose: ['node:db1'] })
  expect(read('.bar')).toEqual(['166 up', '167 up', '166 up', '167 up', '167 up', '166 up'])
  expect(readAttribute('.map .node', 'data-host')).toEqual(['db1'])
  expect(read('.node.cell.down')).toHaveLength(1)

  await click('Find a node')
  await set('Find a node or address on the map', 'db1000')
  expect(readAttribute('.node.found', 'data-host')).toEqual(['db1000'])

  await click(findAll('.bar > button')[0]!)
  expect(read('.popup .node')).toHaveLength(167)
})

test('a search can still be cleared in a cluster that is too small to offer one', async () => {
  const small = parseFixture('#- cluster: 1x3').files.map(({ path, text }) => ({
    path: `small/${path}`,
    text: text.replace('prod', 'small'),
  }))
  const large = createFiles(26, 2).map(file => ({ ...file, path: `large/${file.path}` }))
  const { read, click, set, findAll } = await openPage([...large, ...small], { cluster: 'prod' })
  await click('Find a node')
  await set('Find a node or address on the map', 'db26')
  await click(findAll('.cluster > button')[0]!)
  await click('small')
  expect(read('.search output')).toEqual(['none found'])

  await click('Find a node')
  expect(read('.searched, .search')).toEqual([])
})

describe.each([
  ['a mesh', false, 'Tunnels'],
  ['a cluster', true, '3 WireGuard tunnels'],
])('in %s', (_, withCluster, list) => {
  const open = (overrides = {}) => openPage(parseFixture(exampleMesh(3, overrides, withCluster)).files)

  test('a missing peer is marked, and both its mark and its step lead to the file', async () => {
    const { read, readAttribute, click, findAll, sent, getMessage } = await open({ 3: { peers: { 2: undefined } } })
    expect(readAttribute('.tunnel.broken', 'data-tunnel')).toEqual(['db3/db2'])
    expect(readAttribute('.tunnel-mark', 'aria-label')).toEqual([expect.stringContaining('db3 does not list host db2')])
    expect(read('.badge')).not.toEqual(['OK'])

    await click(findAll('.tunnel-mark.broken')[0]!)
    await click('Open')
    const { id, places } = getMessage().now.answer!.faults![0]!
    expect(sent.slice(1)).toEqual(Array(2).fill({ kind: 'open-fault', id }))
    expect(places[0]!.file).toMatch(/db3\/wg0.conf$/)
  })

  test('the list cuts a tunnel without moving its row, and the mark on its line restores it', async () => {
    const { read, readAttribute, click, findAll, sent } = await open()
    await click(list)
    await click('tunnel db2 – db3')
    expect(sent.at(-1)).toMatchObject({ lose: ['tunnel:db2/db3'] })
    expect(read('.tunnel-list .item')).toEqual(['db1 – db2', 'db1 – db3', 'db2 – db3 cut'])
    expect(readAttribute('.tunnel.cut', 'data-tunnel')).toEqual(['db2/db3'])

    await click(findAll('.tunnel-mark.cut')[0]!)
    expect(read('.tunnel.cut, .tunnel-mark')).toEqual([])
  })
})

test('a click on a line cuts that tunnel', async () => {
  const { readAttribute, click, findAll, sent } = await openPage(parseFixture(exampleMesh(3)).files)
  await click(findAll('[data-tunnel="db1/db3"] .hit')[0]!)
  expect(sent.at(-1)).toMatchObject({ lose: ['tunnel:db1/db3'] })
  expect(readAttribute('.tunnel', 'class')).toEqual(['tunnel up', 'tunnel cut', 'tunnel up'])
})

describe('the ring', () => {
  const schema = `${createKeyspace('shop', { dc1: 3 })}CREATE TABLE shop.carts (id text PRIMARY KEY);\n`
  const files = [
    { path: 'ring.txt', text: formatRing(createRunningNodes(Array(6).fill('UN'))) },
    { path: 'schema.cql', text: schema },
  ]

  test('numbers the same replicas as the map, for each range', async () => {
    const { read, readAttribute, click } = await openPage(files, { lose: ['node:10.1.0.2'] })
    const listOnMap = () =>
      [1, 2, 3, 4].flatMap(number => readAttribute(`.node:has([data-number="${number}"])`, 'data-host'))
    await click('Ring')

    const seen = new Set<string>()
    for (let range = 0; range < 6; range++) {
      expect(read('.ring li b')).toEqual(listOnMap())
      expect(read('.ring .number')).toEqual(['1', '2', '3'])
      seen.add(String(listOnMap()))
      await click('Next range')
    }
    expect(seen.size).toBe(6)
    expect(read('.node.replica')).toEqual([])

    await click('Timeline')
    expect(listOnMap()).toEqual([])
    expect(read('.node.replica')).toHaveLength(3)
  })

  test('shows a key only beside its own replicas', async () => {
    const { read, click, set, findAll } = await openPage(files)
    await click('Ring')
    await set(findAll('.key')[0]!, 'anna')
    expect(read('.count')).toEqual([expect.stringMatching(/^This key: /)])

    await click('Next range')
    expect(read('.count')).toEqual([expect.stringMatching(/^This range: /)])
    expect(findAll('.key')[0]).toHaveProperty('value', '')
  })
})

test('the headline names one or two lost nodes by their short names, and the map keeps their labels', async () => {
  const files = createFiles(14, 2).map(file => ({
    ...file,
    path: file.path.replace(/^db(\d+)/, 'cassandra-production-db$1.example.net'),
  }))
  const { read, click } = await openPage(files, { lose: ['node:cassandra-production-db5.example.net'] })
  expect(read('.headline h1')[0]).toMatch(/^With production-db5 down, /)

  await click('7')
  expect(read('.headline h1')).toEqual(['With production-db5 and production-db7 down, shop fails in dc1'])
  expect(read('.node.down').sort()).toEqual(['5', '7'])
})

test('a kind that can fail is not selected while a harmless node is down', async () => {
  const files = [
    ...createFiles(6, 2).slice(0, -1),
    { path: 'schema.cql', text: createKeyspace('shop', { dc1: 3, dc2: 2 }) },
  ]
  const { read, click } = await openPage(files, { lose: ['node:db1'] })
  expect(read('.badge, .kind[aria-pressed="true"]')).toEqual(['OK'])

  await click('Reset')
  await click('db4')
  expect(read('.badge, .kind[aria-pressed="true"]')).toEqual(['FAIL', 'Lose a node FAIL'])
})
