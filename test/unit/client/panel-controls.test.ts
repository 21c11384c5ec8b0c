/** The controls and the ring of the what-if page. */
import { expect, test } from 'vitest'
import { readFolder } from '../../support/read-corpus.ts'
import { openPage } from './open-page.ts'

const schema = (map: string, strategy = 'NetworkTopologyStrategy') => [
  { path: 'schema.cql', text: `CREATE KEYSPACE shop WITH replication = {'class': '${strategy}', ${map}};\n` },
]
const twoSites = schema("'oslo': 3, 'riga': 3")

test('the dots keep the level of the verdict, until another level is tried', async () => {
  const { read, readDots, click, findAll } = await openPage(twoSites, { lose: ['dc:riga'] })
  await click('Levels')
  await click(findAll('[aria-label^="QUORUM from oslo"]')[0]!)
  expect(read('.badge')).toEqual(['OK'])
  expect(read('.count')[0]).toBe('3 replicas up, 2 needed')

  await click('Try QUORUM')
  expect(read('.verdict.fail')[0]).toMatch(/riga down, .*TRIAL ?QUORUM needs 4 of the 6/)
  expect(read('.count')[0]).toBe('3 up in the cluster, 4 needed')
  expect(readDots()[0]).toBe('(●●●○)○○')

  await click(findAll('.levels-menu > button')[0]!)
  expect(read('.overlap')[0]).toContain('4 replicas read + 4 written is more than 6')
  expect(read('.popup button')).toEqual(['Enter the real levels…'])

  await click('End trial')
  expect(read('.badge')).toEqual(['OK'])
  expect(read('.trial')).toEqual([])
})

test('confirming three assumed nodes decides an UNKNOWN, with two of them still down', async () => {
  const { read, readAttribute, click, findAll } = await openPage(twoSites, { lose: ['node:db1', 'node:db2'] })
  expect(read('.step:has(.unknown) button')).toEqual(['Paste nodetool status', 'Confirm 3 nodes'])
  expect(read('[data-datacenter="oslo"] .callout')).toEqual(['How many are there?'])
  await click('More commands')
  expect(read('.popup button')).toContain('Complete foretell.yaml…')

  await click(findAll('.verdict .question')[0]!)
  expect(readAttribute('input:focus', 'aria-label')).toEqual(['Nodes in oslo, assumed'])

  await click('Confirm 3 nodes')
  expect(read('.verdict.fail')[0]).toContain('oslo-1 and oslo-2')
  expect(read('.invitation button')).toEqual(['This is my cluster', 'End trial', 'Reset'])
})

test.each([400, 1024])('only a sketch has a button that writes its files, at a width of %i', async width => {
  const { read, click, post, sent } = await openPage(twoSites, {}, width)
  expect(read('button')).not.toContain('Write the files…')

  await post({ sketch: 'oslo:3,riga:3' })
  await click('Write the files…')
  expect(sent.at(-1)).toEqual({ kind: 'write-sketch' })

  await click('More commands')
  expect(read('.popup button')).not.toContain('Write the files…')
})

test('an RF changes in one datacenter only, and the failed node stays in its own', async () => {
  const { read, readDots, set } = await openPage(schema("'oslo': 2, 'riga': 2"), { lose: ['node:db3'] })
  await set('RF in oslo', 3)
  expect(readDots()).toEqual(['(●●)●', '(●○)'])
  expect(read('.node')).toHaveLength(5)
  expect(read('button')).toEqual(expect.arrayContaining(['Open the plan', 'End trial']))
})

test('a tried remedy shows its nodes on the map', async () => {
  const { read, click } = await openPage(schema("'oslo': 2"), { lose: ['node:db1'] })
  await click('Try it')
  expect(read('.node')).toHaveLength(3)
})

test('a third datacenter lets QUORUM survive the loss of one', async () => {
  const { read, set, click, findAll } = await openPage(twoSites, { lose: ['dc:riga'] })
  await click(findAll('.levels-menu > button')[0]!)
  await set('Write level', 'QUORUM')
  expect(read('.badge')).toEqual(['FAIL'])

  await click('More commands')
  await click('Add a datacenter…')
  await set('Add a datacenter: type its name and press Enter', 'turku')
  expect(read('.datacenter')).toEqual(['oslo', 'riga', 'turku'])
  expect(read('.badge')).toEqual(['OK'])
})

test('nodes that have files cannot be changed', async () => {
  const { readAttribute, findAll } = await openPage(readFolder('samples/lost-quorum'))
  expect(readAttribute('input', 'aria-label')).toEqual(['RF in east', 'RF in west'])
  expect(findAll('.size-menu')).toEqual([])
})

test('SimpleStrategy has one RF and one ring, which is an example and takes no key', async () => {
  const files = schema("'replication_factor': 2", 'SimpleStrategy')
  const { read, set, click, findAll } = await openPage(files, { lose: ['node:db1'] })
  expect(read('.ring')).toEqual([])
  await set('RF', 3)
  await set('Nodes in (unnamed)', 5)
  const verdict = read('.verdict.ok')
  expect(verdict).toHaveLength(1)

  await click('Ring')
  expect(read('.ring h2')).toEqual(['All datacenters'])
  expect(read('.ring .center .value')).toEqual(['Example'])
  expect(read('.ring li')).toHaveLength(3)
  expect(findAll('.rings input')).toEqual([])
  expect(read('.verdict.ok')).toEqual(verdict)
})
