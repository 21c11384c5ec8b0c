/** Tests the verdict and the remarks of the what-if panel for a mesh without Cassandra. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { askWhatIf } from '../../../../server/src/core/reports/what-if/ask-what-if.ts'
import { load } from '../../../support/ask-panel.ts'
import { exampleInterface, exampleMesh, examplePeer } from '../../../support/example-mesh.ts'
import { parseFixture } from '../../../support/fixture.ts'

const hub = `#- hub/wg0.conf\n${exampleInterface(1)}${examplePeer(2)}${examplePeer(3)}${examplePeer(4)}`
const spoke = (name: string, n: number, AllowedIPs = '10.20.1.0/24') =>
  `#- ${name}/wg0.conf\n${exampleInterface(n)}${examplePeer(1, { AllowedIPs })}`
const star = hub + spoke('ci', 2) + spoke('nas', 3) + spoke('web', 4)

const ask = (fixture: string, ...lose: string[]) =>
  runToCompletion(askWhatIf(load(parseFixture(fixture).files), { cluster: 'wg0', lose })).answer!

function read(fixture: string, ...lose: string[]): readonly string[] {
  const { status, headline, sentences } = ask(fixture, ...lose).banner!
  return [`${status} ${headline}`, ...sentences.map(phrases => phrases.map(({ text }) => text).join(''))]
}

test('a cut tunnel isolates a spoke, and the contact of the others rests on forwarding', () => {
  expect(read(star, 'tunnel:hub/nas')).toEqual([
    'FAIL With its tunnel cut, nas loses all contact',
    '3 other pairs of hosts have contact.',
    'Foretell assumed that hub forwards packets.',
    'This covers 10.20.1.0/24, not networks behind the hosts.',
  ])

  const { isolated, banner } = ask(star, 'tunnel:hub/nas')
  expect(isolated).toEqual(['nas'])
  expect(banner!.sentences[1]).toContainEqual({ text: 'hub forwards packets', style: 'assumed', subject: 'network' })
})

test('the remark on a hub has the failure that shows it, and is gone once that is played', () => {
  const { remarks } = ask(star)
  expect(read(star).slice(0, 2)).toEqual(['OK All 4 hosts have contact', 'Foretell assumed that hub forwards packets.'])
  expect(remarks).toEqual([{ kind: 'warning', title: 'hub is a single point of failure', target: 'node:hub' }])

  expect(read(star, remarks![0]!.target!)[0]).toBe('FAIL With hub down, ci, nas and web lose all contact')
  expect(ask(star, 'node:hub').remarks).toEqual([])
})

test.each([
  [['node:db1'], 'OK With db1 down, all 3 remaining hosts have contact'],
  [['tunnel:db1/db2'], 'FAIL With tunnel db1/db2 cut, db1 and db2 lose contact'],
  [['node:db1', 'node:db2', 'node:db3', 'node:db4'], 'FAIL Every host of the mesh is down'],
])('a full mesh without %j', (lose, headline) => {
  expect(read(exampleMesh(4), ...lose)[0]).toBe(headline)
})

test('a pair that the files separate stays in the verdict during another failure', () => {
  const broken = exampleMesh(4, { 3: { peers: { 2: undefined } } })
  expect(read(broken).slice(0, 2)).toEqual(['FAIL db2 and db3 have no contact', '5 other pairs of hosts have contact.'])
  expect(read(broken, 'tunnel:db1/db4')[1]).toBe('Even before this failure, db2 and db3 have no contact.')
})

test('spokes that only allow their hub are a warning, as in simulate', () => {
  const narrow = hub + ['ci', 'nas', 'web'].map((name, index) => spoke(name, index + 2, '10.20.1.11/32')).join('')
  expect(read(narrow)[0]).toBe('WARN 3 pairs of hosts are not set up to reach each other')
})

test('without the files of its peers, nothing is promised about them', () => {
  expect(read(hub)[0]).toBe('OK hub reaches every other host')
  expect(read(hub)[1]).toMatch(/^Foretell assumed that .* matching files/)

  const { banner, remarks } = ask(hub, 'node:hub')
  expect(banner).toMatchObject({ status: 'UNKNOWN', headline: expect.stringContaining('may lose all contact') })
  expect(remarks).toMatchObject([{ kind: 'question' }])
})

test('a cause that no tunnel is marked for gets a remark', () => {
  const { banner, remarks } = ask(exampleMesh(3, { 3: { interface: { Address: '10.20.1.13/24, 10.20.1.12/24' } } }))
  expect(banner!.status).toBe('FAIL')
  expect(remarks![0]!.title).toBe('Packets are lost, because db3 also has the address 10.20.1.12')
})
