/** The faults in the files, as the page shows them. */

import { expect, test } from 'vitest'
import { ask } from '../../support/ask-panel.ts'
import { analyzeFiles, editFiles, type Files } from '../../support/gateway-networks.ts'
import { createBrokenFiles, createHealthyFiles, plant } from '../../support/planted-faults.ts'
import { openPage } from './open-page.ts'

const healthy = createHealthyFiles()
const open = (files: Files) => openPage([...files].map(([path, text]) => ({ path, text })))
const unstartable = plant(plant(healthy, 'misspelled key', 'por2'), 'misspelled key', 'por3')

test('a healthy cluster has no mark', async () => {
  const { read } = await open(healthy)
  expect(read('.badge')).toEqual(['OK'])
  expect(read('.fault-mark')).toEqual([])
})

test('nodes that will not start are marked, and no failure that stops one is an OK', async () => {
  const { read, readAttribute, click, sent } = await open(unstartable)
  expect(read('.headline')).toEqual(['AT RISK Nodes por2 and por3 will not start again'])
  expect(read('.conditions')[0]).toContain('Requests work now, but will fail in porto if both stop.')
  expect(readAttribute('.node.faulty', 'data-host')).toEqual(['por2', 'por3'])
  expect(readAttribute('.kind.warn', 'data-kind')).toEqual(['node', 'rack', 'datacenter'])
  expect(read('.step.fault .note')).toEqual([
    'porto/por2/cassandra.yaml:12 and porto/por3/cassandra.yaml:12 Rename to concurrent_writes, in both files.',
  ])
  expect(read('.step.fault .primary')).toEqual(['Apply fix'])

  await click('Open')
  await click('Apply fix')
  expect(sent.slice(1).map(({ kind }) => kind)).toEqual(['open-fault', 'fix'])
})

test('a marked node can be taken down, and the verdict is no OK whichever node is', async () => {
  const { read, click } = await open(unstartable)
  await click('far1')
  expect(read('.badge')).toEqual(['AT RISK'])

  await click('por2')
  expect(read('.badge')).toEqual(['WARN'])
  expect(read('.node.down .fault-mark')).toHaveLength(1)
  expect(read('main')[0]).not.toContain('foretell check')
})

test('a wrong address is one mark, with quiet tunnels and the count of its own node', async () => {
  const { read, readAttribute } = await open(plant(healthy, 'mistyped address', 'por3'))
  expect(read('.headline')).toEqual(['FAIL A mistake on por3 makes some requests fail in porto'])
  expect(readAttribute('.node.faulty', 'data-host')).toEqual(['por3'])
  expect([read('.tunnel.broken').length, read('.tunnel-mark').length]).toEqual([5, 0])
  expect(read('.scorecard')).toEqual(['Once requests work again, this row will show which failures they survive.'])
  expect(read('.quorum.fail .count')[0]).toMatch(/^por3 reaches 1\b.*, 2 needed$/)
  expect(read('.step')).toHaveLength(1)
})

test('of several faults, the blocking one leads with its condition, and the others share a row', async () => {
  const { read, readAttribute, click } = await open(createBrokenFiles())
  expect(readAttribute('.node.faulty', 'data-host').sort()).toEqual(['far2', 'far3', 'por3'])
  expect(read('.keyspace:has(.fault-mark)')).toEqual(['tides'])
  expect(read('.tunnel-mark')).toHaveLength(1)
  expect(read('.card[data-datacenter="porto"] .count')[0]).toMatch(/2 needed but tides fails$/)

  expect(read('.step')).toHaveLength(2)
  expect(read('.step.fault .note')[0]).toContain('only if far3 last ran with faro, or its data directory is empty.')
  expect(read('.step.fault .primary')).toEqual(['Open'])

  await click('The files have 4 more mistakes')
  expect(read('.other-faults li')).toHaveLength(4)
  expect(read('main')[0]).not.toMatch(/foretell check|topology\//)
})

test('a fault behind the first has its own fix', async () => {
  const { read, click } = await open(plant(plant(healthy, 'mistyped address', 'por3'), 'misspelled key', 'far1'))
  await click('The files have 1 more mistake')
  expect(read('.other-faults li')[0]).toMatch(/Rename to concurrent_writes\. Apply fix$/)
})

test('a suppressed finding marks nothing, and requests still fail', () => {
  const files = new Map(plant(healthy, 'blocked port', 'por3'))
  files.set(
    'foretell.yaml',
    'cassandra: "5.0"\nrules:\n  reach/storage-port-blocked: "off"\n  reach/missing-path: "off"\n',
  )
  const { faults, banner } = ask(analyzeFiles(files), {})
  expect([faults, banner.status]).toEqual([undefined, 'FAIL'])
})

test('a mesh without Cassandra marks the host whose file is refused', async () => {
  const files = [...plant(healthy, 'misspelled WireGuard key', 'por1')].filter(([path]) => path.endsWith('.conf'))
  const { readAttribute, read } = await open(new Map(files))
  expect(readAttribute('.node.faulty', 'data-host')).toEqual(['por1'])
  expect(read('.tunnel-mark')).toEqual([])
})

test('a certain risk comes before the doubt about logins, which keeps every tick gray', async () => {
  const files = editFiles(healthy, (text, path) =>
    path.endsWith('/cassandra.yaml')
      ? `${text}authenticator: PasswordAuthenticator\n`
      : text.replace(/(tides .*'porto': )3/, '$012'),
  )
  const { read } = await open(files)
  expect(read('.headline')).toEqual(['AT RISK RF 2 in porto leaves tides no node to spare'])
  expect(read('.step .title')).toEqual(['Raise tides to RF 3 in porto', 'No file shows how system_auth is replicated'])
  expect(read('.panel.doubted .keyspace:has(.sign.ok)')).toEqual(['cargo'])
})

test.each(['address outside the tunnel', 'public address', 'loopback address'] as const)(
  'a warning is the cause if it cuts a node off: %s',
  mistake => {
    const { banner, faults } = ask(analyzeFiles(plant(healthy, mistake, 'por3')), {})
    expect(banner.headline).toBe('A mistake on por3 makes some requests fail in porto')
    expect(faults).toMatchObject([{ hosts: ['por3'], places: [{ file: 'porto/por3/cassandra.yaml' }] }])
  },
)

test('an address outside the tunnel is no mistake if all nodes have one, or if the peers route it', () => {
  const beside = editFiles(healthy, (text, path) => (path.endsWith('.yaml') ? text.replaceAll('10.99', '10.98') : text))
  const routed = editFiles(plant(healthy, 'address outside the tunnel', 'por3'), text =>
    text.replace('AllowedIPs = 10.99.0.43/32', '$&, 10.98.0.43/32'),
  )

  for (const snapshot of [beside, routed].map(analyzeFiles)) {
    expect(snapshot.findings.map(({ rule }) => rule)).not.toContain('reach/bypasses-tunnel')
    expect(ask(snapshot, {}).banner.status).toBe('OK')
  }
})

test('the first step is for the node that the headline names', () => {
  const files = plant(plant(healthy, 'missing peer', 'por2'), 'misspelled key', 'por3')
  const { banner, faults } = ask(analyzeFiles(files), {})
  expect(banner.headline).toBe('Node por3 will not start again')
  expect(faults!.map(({ hosts }) => hosts)).toEqual([['por3'], []])
})

test.each([
  ['two nodes', healthy, ['node:por1', 'node:por2']],
  ['a datacenter', healthy, ['dc:porto']],
  ['too many replicas', plant(healthy, 'too many replicas'), []],
])('the advice for %s names its plan, but not the command line', (_, files, lose) => {
  const { phases, advice, faults } = ask(analyzeFiles(files), { lose })
  const text = JSON.stringify([phases, advice, faults])
  expect(text).toContain(' plan')
  expect(text).not.toMatch(/foretell plan|--dc/)
})
