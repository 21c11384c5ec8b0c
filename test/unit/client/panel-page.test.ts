/** Draws the what-if page in a DOM without a browser, and checks what it shows for the answers of the simulation. */

import { expect, test } from 'vitest'
import { parseFixture } from '../../support/fixture.ts'
import { createNetwork, writeNetwork } from '../../support/gateway-networks.ts'
import { estateFiles } from '../../support/lost-site.ts'
import { readFolder } from '../../support/read-corpus.ts'

import { openPage } from './open-page.ts'

const lostQuorum = readFolder('samples/lost-quorum')

test('for a schema alone, the page says once that the nodes are assumed, and tries a higher RF with its plan', async () => {
  const { read, click } = await openPage(readFolder('samples/booking-service'), { lose: ['node:db4'] })
  expect(read('main')[0]!.match(/nodes are assumed/g)).toHaveLength(1)
  expect(read('.node.assumed')).toHaveLength(5)
  expect(read('main')[0]).not.toMatch(/\d %\s*(?:unavailable|of the data)/)
  expect(read('.verdict.fail .badge')).toEqual(['FAIL'])

  await click('Try it')
  expect(read('.verdict.ok .badge')).toEqual(['OK'])
  expect(read('button')).toContain('Open the plan')
})

test('with all nodes up, the page has the scorecard and the remedy for its weakest point', async () => {
  const { read, readAttribute, readDots } = await openPage(lostQuorum)
  const listConditions = (selector: string) => readAttribute(selector, 'data-tip').map(text => text!.split(',')[0])
  expect(read('.badge')).toEqual(['AT RISK'])
  expect(listConditions('.kind:has(.fail)')).toEqual(['If any node or rack is lost', 'If any node or rack is lost'])
  expect(listConditions('.kind:has(.warn)')).toEqual(['If a datacenter is lost'])
  expect(listConditions('.kind:has(.ok)')).toEqual(['Requests survive a cut link between the datacenters.'])
  expect(readDots()).toEqual(['(●●)', '(●●)'])
  expect(read('.node.down')).toEqual([])
  expect(read('.step')).toEqual([expect.stringMatching(/^Raise carts to RF 3/)])
})

test('a click takes a node down and shows which replicas are up, and another restores it', async () => {
  const { read, readDots, click } = await openPage(lostQuorum)
  await click('db1')
  expect(read('.count')).toEqual(['1 replica up, 2 needed', '2 replicas up, 2 needed'])
  expect(readDots()).toEqual(['(●○)', '(●●)'])
  expect(read('.node.down')).toEqual(['db1'])
  expect(read('.node.replica')).toEqual(['db1', 'db2'])
  expect(read('.headline')).toEqual([expect.stringMatching(/^FAIL With db1 down/)])

  await click('db1')
  expect(read('.node.down')).toEqual([])
})

test('a failed datacenter takes its nodes down, but not the link', async () => {
  const { read, readAttribute, click } = await openPage(lostQuorum)
  await click('west')
  expect(read('.node.down')).toEqual(['db4', 'db5', 'db6'])
  expect(readAttribute('.map .link', 'class')).toEqual(['link'])
})

test('a step leads from the failure to a trial, and from there to the plan', async () => {
  const { read, readDots, click, sent } = await openPage(lostQuorum, { weakest: { keyspace: 'carts' } })
  expect(read('.step.remedy')).toEqual([expect.stringMatching(/^Raise carts to RF 3.*Try it$/)])

  await click('Try it')
  expect(readDots()).toEqual(['(●●)○', '(●●)●'])
  expect(read('.headline')).toEqual([expect.stringMatching(/^OK .* TRIAL$/)])
  expect(read('.step.remedy button')).toEqual(['Details', 'Open the plan', 'Undo'])

  await click('Open the plan')
  expect(sent.at(-1)).toEqual({ kind: 'plan' })
})

test('a failed gateway shows its links and its tunnels as down', async () => {
  const { read, readAttribute, click } = await openPage(
    [...writeNetwork(createNetwork({ shape: 'mesh', siteCount: 3 }))].map(([path, text]) => ({ path, text })),
  )
  expect(readAttribute('.kind', 'data-kind').slice(-3)).toEqual(['link', 'gateway', 'tunnel'])
  expect(read('.link.unrouted, .tunnel.idle')).toEqual([])

  await click('gw-west')
  expect(readAttribute('.link.unrouted button', 'aria-label')).toEqual([
    'link north – west, no route',
    'link east – west, no route',
  ])
  expect(readAttribute('.tunnel.idle', 'data-tunnel')).toEqual(['gw-east/gw-west', 'gw-north/gw-west'])
  expect(read('.node.down')).toEqual(['gw-west'])
})

test('a node that is down now is to be started before it is replaced', async () => {
  const { read } = await openPage(readFolder('samples/running-cluster'))
  expect(read('.node.dead')).toHaveLength(1)
  expect(read('.step')).toEqual([expect.stringMatching(/Start 10.1.0.12 again, unless .* 10 days .*Plan replacement$/)])
})

test('a lost site leads with what fails elsewhere, and its own clients are gray', async () => {
  const { read, click } = await openPage(estateFiles, { cluster: 'core', lose: ['dc:fra'] })
  expect(read('.verdict')[0]).toMatch(/shipments fails in ams QUORUM needs 4 of the 6 replicas/)
  expect(read('.step:has(.unused)')).toEqual([expect.stringMatching(/^Clients in fra that do not fail over/)])
  expect(read('.keyspace:has(.fail)')).toEqual(['shipments'])
  expect(read('.keyspace[aria-pressed="true"]')).toEqual(['shipments'])
  expect(read('.keyspace:has(.unused)')).toEqual(['carts'])
  expect(read('.step.remedy')[0]).toMatch(/LOCAL_QUORUM.*shipments/)

  await click('Details')
  expect(read('.statements li')).toEqual([expect.stringContaining('shipping/store.py')])
})

test('the failure stays when the cluster changes, also across a cluster that lacks it', async () => {
  const { read, click, findAll } = await openPage(estateFiles, { cluster: 'core', lose: ['dc:fra'] })
  const selectCluster = async (name: string) => {
    await click(findAll('.cluster > button')[0]!)
    await click(name)
  }

  await selectCluster('archive')
  expect(read('.node.down')).toEqual([])
  await selectCluster('cache')
  expect(read('.headline')[0]).toMatch(/With fra down/)

  await click('Reset')
  await selectCluster('core')
  expect(read('.node.down')).toEqual([])
})

const createKeyspace = (name: string, factors: string): string =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`

const createFiles = (size: string, rest: string) => parseFixture(`#- cluster: ${size}\n#- schema.cql\n${rest}`).files

test('a redraw keeps every element, and a kept button acts on the new answer', async () => {
  const { find, findAll, refresh, click, sent } = await openPage(lostQuorum, { lose: ['node:db1'] })
  const before = findAll('main *')
  const button = find('Try it')
  button.focus()

  await refresh(['node:db1'])
  expect(findAll('main *').filter((element, index) => element !== before[index])).toHaveLength(0)
  await refresh(['node:db2'])
  expect(button.ownerDocument.activeElement === button).toBe(true)

  await click(button)
  expect(sent.at(-1)).toMatchObject({ trial: { lose: ['node:db2'] } })
})

test('in a large cluster, no datacenter folds, whatever is down', async () => {
  const { read, refresh } = await openPage(createFiles('3x9', createKeyspace('shop', "'dc1': 3, 'dc2': 3")))
  const countBySite = (selector: string) =>
    ['dc1', 'dc2', 'dc3'].map(site => read(`[data-datacenter="${site}"] ${selector}`).length)
  expect(countBySite('.node')).toEqual([9, 9, 9])

  await refresh(['dc:dc1', 'node:db10'])
  expect(countBySite('.node')).toEqual([9, 9, 9])
  expect(countBySite('.node.down')).toEqual([9, 1, 0])
})

test('a datacenter without replicas has no dots, even for a level that counts the whole cluster', async () => {
  const workload = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: QUORUM, write: QUORUM, clients: [dc1] }\n'
  const { read, readDots } = await openPage(createFiles('2x3', createKeyspace('shop', "'dc1': 3") + workload))
  expect(read('.count')).toEqual(['3 up in the cluster, 2 needed', 'No replicas of shop'])
  expect(readDots()).toEqual(['(●●)●'])
})

test('each failure has a step with its remedy, and a trial says what it leaves failing', async () => {
  const files = createFiles('1x3', createKeyspace('carts', "'dc1': 2") + createKeyspace('logs', "'dc1': 1"))
  const { read, click } = await openPage(files, { lose: ['node:db1'] })
  expect(read('.verdict')[0]).toMatch(
    /^FAIL .* carts fails .* assumed that clients use LOCAL_QUORUM. Keyspace logs fails too.$/,
  )
  expect(read('.step.remedy')).toEqual([expect.stringContaining('carts'), expect.stringContaining('logs')])

  await click('Try it')
  expect(read('.step.remedy')[0]).toContain('Still failing: keyspace logs.')
})

test('an application that also runs in the surviving site gets a warning, and nothing of it is red', async () => {
  const workload =
    '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1, dc2] }\n'
  const files = createFiles('2x3', createKeyspace('shop', "'dc1': 3, 'dc2': 3") + workload)
  const { read, click } = await openPage(files, { lose: ['dc:dc1'] })
  await click('Levels')
  expect(read('.verdict.warn')).toEqual([expect.stringMatching(/^WARN .*works if traffic moves to dc2/)])
  expect(read('.clients .warn')).toHaveLength(1)
  expect(read('.levels .sign.warn')).not.toEqual([])
  expect(read('.card.fail, .sign.fail')).toEqual([])
})

test('an OK with a warning is amber, and has the warning right below its headline', async () => {
  const workload = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: QUORUM, write: QUORUM }\n'
  const files = createFiles('1x3', createKeyspace('shop', "'dc1': 3") + createKeyspace('logs', "'dc1': 1") + workload)
  const { read } = await openPage(files, { lose: ['node:db1'] })
  expect(read('.verdict.warn .conditions')).toEqual([expect.stringMatching(/^Keyspace logs: .* is unavailable/)])
  expect(read('.steps .warn')).toEqual([])
})
