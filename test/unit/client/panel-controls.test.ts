/** The controls and the ring of the what-if page. */
import { expect, test } from 'vitest'
import { readFolder } from '../../support/read-corpus.ts'
import { openPage } from './open-page.ts'

const schema = (map: string, strategy = 'NetworkTopologyStrategy') => [
  { path: 'schema.cql', text: `CREATE KEYSPACE shop WITH replication = {'class': '${strategy}', ${map}};\n` },
]
const twoSites = schema("'oslo': 3, 'riga': 3")

test('the dots keep the level of the verdict, until another level is tried', () => {
  const { read, click, findAll } = openPage(twoSites, { lose: ['dc:riga'] })
  findAll('td[data-id="QUORUM from oslo"]')[0]!.click()
  expect(read('.sentence.ok')).toHaveLength(1)
  expect(read('.count')[0]).toContain('3 up, 2 needed for LOCAL_QUORUM')
  click('Try QUORUM')
  expect(read('.sentence.fail')[0]).toMatch(/riga down, QUORUM/)
  expect(read('.count')[0]).toContain('4 needed for QUORUM')
  expect(read('.overlap')[0]).toContain('4 + 4 > RF 6')
  expect(read('.trial button')).toEqual(['State the real levels…', 'Stop trying'])
  click('Stop trying')
  expect(read('.sentence.ok')).toHaveLength(1)
  expect(read('.trial')).toEqual([])
})

test('confirming three assumed nodes decides an UNKNOWN, with two of them still down', () => {
  const { read, click, findAll } = openPage(twoSites, { lose: ['node:db1', 'node:db2'] })
  expect(read('.sentence.unknown button')).toEqual([
    'Set the nodes of oslo',
    'Complete foretell.yaml…',
    'Paste nodetool status',
  ])
  click('Set the nodes of oslo')
  expect(findAll('input:focus')[0]!.dataset.id).toBe('Nodes in oslo')
  click('assumed · confirm')
  expect(read('.sentence.fail')[0]).toContain('oslo-1 and oslo-2')
  expect(read('.trial button')).toEqual(['This is my cluster', 'Stop trying'])
})

test('an RF changes in one datacenter only, and the failed node stays in its own', () => {
  const { read, set } = openPage(schema("'oslo': 2, 'riga': 2"), { lose: ['node:db3'] })
  set('RF in oslo', 3)
  expect(read('.dots')).toEqual(['●●●', '●○'])
  expect(read('.node')).toHaveLength(5)
  expect(read('.trial button')).toEqual(['Open the plan', 'Stop trying'])
})

test('a tried remedy shows its nodes on the map', () => {
  const { read, click } = openPage(schema("'oslo': 2"), { lose: ['node:db1'] })
  click('Try it')
  expect(read('.node')).toHaveLength(3)
})

test('a third datacenter lets QUORUM survive the loss of one', () => {
  const { read, set } = openPage(twoSites, { lose: ['dc:riga'] })
  set('write level', 'QUORUM')
  expect(read('.sentence.fail')).toHaveLength(1)
  set('add datacenter', 'turku', 'keydown')
  expect(read('.datacenter')).toEqual(['oslo', 'riga', 'turku'])
  expect(read('.sentence.ok')).toHaveLength(1)
})

test('nodes that have files cannot be changed', () => {
  const { findAll } = openPage(readFolder('samples/lost-quorum'))
  expect(findAll('.map input, .keyspaces input').map(({ dataset }) => dataset.id)).toEqual(['RF in east', 'RF in west'])
})

test('SimpleStrategy has one RF and one ring, which is an example and takes no key', () => {
  const { read, set, click, findAll } = openPage(schema("'replication_factor': 2", 'SimpleStrategy'), {
    lose: ['node:db1'],
  })
  expect(read('.token-ring')).toEqual([])
  set('RF', 3)
  set('Nodes in (unnamed)', 5)
  const verdict = read('.sentence.ok')
  expect(verdict).toHaveLength(1)
  click('Show the ring')
  expect(read('.token-ring h2')).toEqual(['All datacenters'])
  expect(read('.rings > h2')[0]).toMatch(/^Example ring/)
  expect(read('.chosen')).toHaveLength(3)
  expect(findAll('.rings [type="text"]')).toEqual([])
  expect(read('.sentence.ok')).toEqual(verdict)
})
