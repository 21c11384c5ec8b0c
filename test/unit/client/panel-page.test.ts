/** Draws the what-if page in a DOM without a browser, and checks what it shows for the answers of the simulation. */

import { expect, test } from 'vitest'
import { parseFixture } from '../../support/fixture.ts'
import { createNetwork, writeNetwork } from '../../support/gateway-networks.ts'
import { estateFiles } from '../../support/lost-site.ts'
import { readFolder } from '../../support/read-corpus.ts'

import { openPage } from './open-page.ts'

const lostQuorum = readFolder('samples/lost-quorum')

test('for a schema alone, the page says once that the nodes are assumed, and tries a higher RF with its plan', () => {
  const { read, click } = openPage(readFolder('samples/booking-service'), { lose: ['node:db4'] })
  expect(read('main')[0]!.match(/5 nodes are assumed/g)).toHaveLength(1)
  expect(read('.node.assumed')).toHaveLength(5)
  expect(read('main')[0]).not.toMatch(/\d %\s*(?:unavailable|of the data)/)
  expect(read('.sentence.fail')).toHaveLength(1)
  click('Try it')
  expect(read('.sentence.ok')).toHaveLength(1)
  expect(read('button')).toContain('Open the plan')
})

test('with all nodes up, the page has the scorecard and the remedy for its weakest point', () => {
  const { read } = openPage(lostQuorum)
  const listConditions = (selector: string) => read(selector).map(text => text.split(',')[0])
  expect(listConditions('.row:has(.fail)')).toEqual(['If any node fails', 'If any rack fails'])
  expect(listConditions('.row:has(.warn)')).toEqual(['If a datacenter fails'])
  expect(listConditions('.row:has(.ok)')).toEqual(['If any link fails'])
  expect(read('.dots')).toEqual(['●●', '●●'])
  expect(read('.node.lost')).toEqual([])
  expect(read('.services')).toEqual([expect.stringMatching(/^Raise carts to RF 3/)])
})

test('a click takes a node down and shows which replicas are up, and another restores it', () => {
  const { read, click } = openPage(lostQuorum)
  click('db1')
  expect(read('.count')).toEqual(['●○ 1 up, 2 needed for LOCAL_QUORUM', '●● 2 up, 2 needed for LOCAL_QUORUM'])
  expect(read('.node.lost')).toEqual(['db1'])
  expect(read('.node.replica')).toEqual(['db1', 'db2'])
  expect(read('.headline')).toEqual([expect.stringMatching(/^FAIL With node db1 down/)])
  click('db1')
  expect(read('.node.lost')).toEqual([])
})

test('a failed datacenter takes its nodes down, but not the link', () => {
  const { read, click } = openPage(lostQuorum)
  click('west')
  expect(read('.node.lost')).toEqual(['db4', 'db5', 'db6'])
  expect(read('.link.cut')).toEqual([])
})

test('a row leads from the failure to a trial, and from there to the plan', () => {
  const { read, click, sent } = openPage(lostQuorum, { weakest: { keyspace: 'carts' } })
  expect(read('.service > .remedy')).toEqual([expect.stringMatching(/^Raise carts to RF 3.*Try it$/)])
  click('Try it')
  expect(read('.dots')).toEqual(['●●○', '●●●'])
  expect(read('.headline')).toEqual([expect.stringMatching(/^OK /)])
  expect(read('.trial button')).toEqual(['Open the plan', 'Stop trying'])
  click('Open the plan')
  expect(sent.at(-1)).toEqual({ kind: 'plan' })
})

test('a failed gateway shows its link and its tunnel as down', () => {
  const { read, click } = openPage(
    [...writeNetwork(createNetwork({ shape: 'mesh', siteCount: 3 }))].map(([path, text]) => ({ path, text })),
  )
  expect(read('.scorecard .row').at(-1)).toMatch(/ link, gateway or tunnel fails, /)
  expect(read('.link .lost')).toEqual([])
  click('⇄ gw-west')
  expect(read('.link.cut .lost')).toEqual([
    'link east – west',
    '1 of 1 tunnel down',
    'link north – west',
    '1 of 1 tunnel down',
  ])
  expect(read('.node.lost')).toEqual([])
})

test('a node that is down now is to be started before it is replaced', () => {
  const { read } = openPage(readFolder('samples/running-cluster'))
  expect(read('.node.dead')).toHaveLength(1)
  expect(read('.down-now')).toEqual([
    expect.stringMatching(/Start 10.1.0.12 again, unless .* 10 d .*Plan replacement$/),
  ])
})

test('a lost site leads with what fails elsewhere, and its own clients are gray', () => {
  const { read } = openPage(estateFiles, { cluster: 'core', lose: ['dc:fra'] })
  expect(read('.headline')[0]).toMatch(/QUORUM on keyspace shipments fails in ams/)
  expect(read('.services > p.quiet')).toEqual([expect.stringMatching(/^Clients in fra that do not fail over/)])
  expect(read('.tab:has(.fail)')).toEqual([expect.stringMatching(/^shipments/)])
  expect(read('.tab')[0]).toMatch(/^shipments/)
  expect(read('.tab:has(.own-site)')).toEqual(['carts'])
  expect(read('.statements li')).toEqual([expect.stringContaining('shipping/store.py')])
  expect(read('.service .remedy')[0]).toMatch(/LOCAL_QUORUM.*shipments/)
})

test('the failure stays when the cluster changes, also across a cluster that lacks it', () => {
  const { read, click, selectCluster } = openPage(estateFiles, { cluster: 'core', lose: ['dc:fra'] })
  selectCluster('archive')
  expect(read('.node.lost')).toEqual([])
  selectCluster('cache')
  expect(read('.headline')[0]).toMatch(/With datacenter fra down/)
  click('Reset failures')
  selectCluster('core')
  expect(read('.node.lost')).toEqual([])
})

const createKeyspace = (name: string, factors: string): string =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`

const createFiles = (size: string, rest: string) => parseFixture(`#- cluster: ${size}\n#- schema.cql\n${rest}`).files

test('a redraw keeps every element, and a kept button acts on the new answer', () => {
  const { findAll, refresh, click, sent } = openPage(lostQuorum, { lose: ['node:db1'] })
  const before = findAll('main *')
  const [button] = findAll('.remedy button')
  button!.focus()
  refresh(['node:db1'])
  expect(findAll('main *').filter((element, index) => element !== before[index])).toHaveLength(0)
  refresh(['node:db2'])
  expect(button!.ownerDocument.activeElement === button).toBe(true)
  click('Try it')
  expect(sent.at(-1)).toMatchObject({ trial: { lose: ['node:db2'] } })
})

test('in a large cluster, a datacenter is collapsed unless a part of it is down', () => {
  const { read, click, refresh } = openPage(createFiles('3x9', createKeyspace('shop', "'dc1': 3, 'dc2': 3")))
  const countShown = () => read('.racks:not([hidden]) .node').length
  expect(countShown()).toBe(0)
  refresh(['dc:dc1', 'node:db10'])
  expect(read('.site .more')).toEqual(['9 nodes down', '1 of 9 nodes down', '9 nodes up'])
  expect(countShown()).toBe(9)
  click('9 nodes up')
  refresh(['node:db10'])
  expect(countShown()).toBe(18)
})

test('a datacenter without replicas has no dots, even for a level that counts the whole cluster', () => {
  const workload = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: QUORUM, write: QUORUM, clients: [dc1] }\n'
  const { read } = openPage(createFiles('2x3', createKeyspace('shop', "'dc1': 3") + workload))
  expect(read('.count')).toEqual([expect.stringMatching(/^●●● /), 'No replicas'])
})

test('each failure has a row with its remedy, and a trial says what it leaves failing', () => {
  const files = createFiles('1x3', createKeyspace('carts', "'dc1': 2") + createKeyspace('logs', "'dc1': 1"))
  const { read, click } = openPage(files, { lose: ['node:db1'] })
  expect(read('.sentence > *')).toEqual([
    expect.stringMatching(/^FAIL/),
    'Assumed: that consistency level.',
    expect.stringMatching(/carts.*logs/),
  ])
  expect(read('.service > .remedy')).toEqual([expect.stringContaining('carts'), expect.stringContaining('logs')])
  expect(read('[data-id="section timeline"]')[0]).toContain('db1 needs a repair')
  click('Try it')
  expect(read('.trial')[0]).toContain('Still failing: keyspace logs.')
})

test('an application that also runs in the surviving site gets a warning, and nothing of it is red', () => {
  const workload =
    '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1, dc2] }\n'
  const files = createFiles('2x3', createKeyspace('shop', "'dc1': 3, 'dc2': 3") + workload)
  const { read } = openPage(files, { lose: ['dc:dc1'] })
  expect(read('.sentence.warn')).toEqual([expect.stringMatching(/^WARN .*works if its traffic moves to dc2/)])
  expect(read('.clients li.warn')).toHaveLength(1)
  expect(read('.service, .clients .fail, td.fail:not(.unused)')).toEqual([])
})

test('an OK has its warning right below it', () => {
  const workload = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: QUORUM, write: QUORUM }\n'
  const files = createFiles('1x3', createKeyspace('shop', "'dc1': 3") + createKeyspace('logs', "'dc1': 1") + workload)
  const { read } = openPage(files, { lose: ['node:db1'] })
  expect(read('.sentence.ok .warn')).toEqual([expect.stringMatching(/^WARN Keyspace logs/)])
  expect(read('.services .warn')).toEqual([])
})
