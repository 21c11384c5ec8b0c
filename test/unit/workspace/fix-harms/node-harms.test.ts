/** Tests the harms of edits to the files of nodes, with and without saved output and a deployed revision. */

import { expect, test } from 'vitest'
import { createSpan } from '../../../../server/src/core/source/span.ts'
import { isPossibleAfter } from '../../../../server/src/core/workspace/fix-harms/assess-fixes.ts'
import { mayChangeIdentity } from '../../../../server/src/core/workspace/fix-harms/edited-nodes.ts'
import { client } from '../../simulation/verdict-fixtures.ts'
import { assessEdit, createContext, type Edit, formatHarms, listHarms, load, toTextEdits } from './assess-edit.ts'
import { formatHosts, type Host, saveRing } from './harm-fixtures.ts'

type Case = [name: string, fixture: string, edit: Edit, harms: string, deployed?: string]

const expectHarms = (...[, fixture, edit, harms, deployed]: Case): void =>
  expect(formatHarms(listHarms(fixture, edit, deployed))).toBe(harms)

const withSeeds = (...lists: number[][]): string => formatHosts(lists.map(seeds => ({ seeds })))
const withThird = (host: Partial<Host>): string =>
  formatHosts([{ seeds: [1] }, { seeds: [1] }, { seeds: [1], ...host }])
const quote = (seeds: readonly number[]): string => `"${seeds.map(number => `10.20.1.1${number}`)}"`
const reseed = (place: string, from: number[], to: number[]): Edit => [place, quote(from), quote(to)]

const [two, three] = [withSeeds([1], [1]), withThird({})]
const toRack2: Edit = ['db3', 'r1', 'r2']
const toShop: Edit = ['db3', 'prod', 'shop']
const toRandom: Edit = ['db3', 'Murmur3', 'Random']
const twoRings = saveRing([1, 2], 'prod') + saveRing([3])
const changes = 'changes-stored-value db3 from'

test.each<Case>([
  ['a rack', three, toRack2, `${changes} r1 to r2`],
  ['a rack that the node runs with', three + saveRing([1, 2, 3]), toRack2, `certainly ${changes} r1 to r2`],
  ['a rack, back to the running one', withThird({ rack: 'r2' }) + saveRing([1, 2, 3]), ['db3', 'r2', 'r1'], ''],
  ['a rack, back to the one in another ring', withThird({ rack: 'r2' }) + twoRings, ['db3', 'r2', 'r1'], ''],
  ['a rack, back to the deployed one', three, toRack2, '', withThird({ rack: 'r2' })],
  ['a rack that was deployed otherwise', three, toRack2, `${changes} r3 to r2`, withThird({ rack: 'r3' })],
  ['the rack of a new node', three, toRack2, '', two],
  ['an unknown rack', withThird({ rack: '{{ x }}' }), ['db3', '{{ x }}', 'r2'], `${changes} undefined to r2`],
  ['a rack that becomes unknown', three, ['db3', 'r1', '{{ x }}'], ''],
  ['a rack that loses a letter', withThird({ rack: 'r1x' }), ['db3', 'r1x', 'r1'], `${changes} r1x to r1`],
  ['the name of a member', three + saveRing([1, 2, 3], 'prod'), toShop, `certainly ${changes} prod to shop`],
  [
    'a name in another ring',
    withThird({ settings: { cluster_name: 'shop' } }) + twoRings,
    ['db3', 'shop', 'prod'],
    `certainly ${changes} shop to prod`,
  ],
  ['a partitioner', three, toRandom, `${changes} Murmur3Partitioner to RandomPartitioner`],
  [
    'a partitioner in another ring',
    withThird({ settings: { partitioner: 'RandomPartitioner' } }) + twoRings,
    ['db3', 'Random', 'Murmur3'],
    `certainly ${changes} RandomPartitioner to Murmur3Partitioner`,
  ],
  ['a file that becomes readable', withThird({ settings: { cluster_name: '[prod' } }), ['db3', '[prod', 'prod'], ''],
  ['a file that is no script', three, ['db3', 'r1', 'r1\nnote=; DROP TABLE shop.a;'], ''],
  ['a JVM option', `${three}#- hosts/db3/jvm-server.options\n-Xmx8G\n`, ['db3/jvm', '8G', '4G'], ''],
  ['another setting', three, ['db3', 'batch', 'group'], ''],
])('stored values: %s', expectHarms)

const [on, off] = ['true', 'false'].map(value => withThird({ settings: { auto_bootstrap: value } })) as [string, string]
const turnOn: Edit = ['db3', 'false', 'true']
const ownSeed = withThird({ seeds: [1, 3] })
const dropOwnSeed = reseed('db3', [1, 3], [1])

test.each<Case>([
  ['turned off', on, ['db3', 'true', 'false'], 'skips-bootstrap'],
  ['left off', off, ['db3', 'false', 'no'], ''],
  ['turned on', off, turnOn, 'bootstraps-late db3'],
  ['turned on before the node joins', off + saveRing([1, 2]), turnOn, ''],
  ['deployed off', off, turnOn, 'bootstraps-late db3', off],
  ['deployed on', off, turnOn, '', on],
  ['on a new node', off, turnOn, '', two],
  ['a node stops being its own seed', ownSeed, dropOwnSeed, 'bootstraps-late db3'],
  ['it was not deployed as one', ownSeed, dropOwnSeed, '', three],
  ['it stays one', ownSeed, reseed('db3', [1, 3], [3, 1]), ''],
  ['the others list it too', withSeeds([1, 3], [1, 3], [1, 3]), dropOwnSeed, ''],
  [
    'every node is a seed',
    withSeeds([1, 2], [1, 2]),
    reseed('db', [1, 2], [1]),
    'bootstraps-late db1, bootstraps-late db2',
  ],
  ['one node lists all', withThird({ seeds: [1, 2, 3] }), reseed('db3', [1, 2, 3], [1]), 'bootstraps-late db3'],
  ['a lone node gets another seed', withSeeds([1]), reseed('db1', [1], [9]), ''],
])('bootstrap: %s', expectHarms)

const addThird = reseed('db1', [1], [1, 3])

test.each<Case>([
  ['that may not have joined', three, addThird, 'makes-seed db3'],
  ['in the saved ring', three + saveRing([1, 2, 3]), addThird, ''],
  ['outside the saved ring', three + saveRing([1, 2]), addThird, 'certainly makes-seed db3'],
  [
    'that was listed all along under a misspelled key',
    ownSeed.replaceAll('- seeds:', '- seds:'),
    ['db', 'seds', 'seeds'],
    '',
  ],
  ['that is deployed', three, addThird, '', three],
  ['that is not deployed', three, addThird, 'certainly makes-seed db3', two],
  ['that another node lists already', withSeeds([1], [1, 3], [1]), addThird, ''],
  ['that starts to list itself', withSeeds([1], [1, 3], [1]), reseed('db3', [1], [1, 3]), 'makes-seed db3'],
])('a new seed %s', expectHarms)

const island = withThird({ seeds: [3] })
const join = reseed('db3', [3], [1])
const joins = 'joins-rings db3 to db1'
const pair = withSeeds([1], [1], [1], [4], [4])
const joinPair = reseed('db', [4], [1, 4])

test.each<Case>([
  ['an island', island, join, joins],
  ['an island that keeps its seed', pair, joinPair, 'joins-rings db4 db5 to db1 as seed'],
  ['two equal islands', withSeeds([1], [2]), reseed('db2', [2], [1]), 'joins-rings db2 to db1 undecided'],
  ['an island that stays apart', island, reseed('db3', [3], [3, 9]), ''],
  ['a node that had no seed to start with', withThird({ seeds: [9] }), reseed('db3', [9], [1]), ''],
  ['a new island', island, join, '', two],
  ['a partly deployed island', pair, joinPair, 'joins-rings db4 db5 to db1 as seed', withSeeds([1], [1], [1], [4])],
  ['an island in the saved ring', island + saveRing([1, 3]), join, ''],
  ['an island outside the saved ring', island + saveRing([1, 2]), join, joins],
  [
    'an island whose own ring is saved',
    withSeeds([1], [1], [1], [4]) + saveRing([4]),
    reseed('db4', [4], [1]),
    'certainly joins-rings db4 to db1',
  ],
  ['two islands outside the saved ring', withSeeds([1], [1], [3], [4]) + saveRing([4]), join, joins],
  [
    'an island with one node in the saved ring',
    withSeeds(...Array(6).fill([1]), [7], [7]) + saveRing([7]),
    reseed('db', [7], [1]),
    'certainly joins-rings db7 db8 to db1 undecided',
  ],
  [
    'an island whose saved ring may have one of the others',
    withSeeds(...Array(6).fill([1]), [7]).replace('10.20.1.16', 'db6.example.com') + saveRing([7, 9]),
    reseed('db7', [7], [1]),
    'joins-rings db7 to db1',
  ],
  ['an island that listed a further seed', withThird({ seeds: [3, 9] }), reseed('db3', [3, 9], [1]), joins],
  ['two saved rings', island + twoRings, join, `certainly ${joins}`],
  [
    'one node of the smaller saved ring',
    pair + saveRing([1, 2, 3]) + saveRing([4, 5]),
    reseed('db5', [4], [1]),
    'certainly joins-rings db4 db5 to db1 as seed',
  ],
  ['an edit within the larger saved ring', island + twoRings, reseed('db1', [1], [1, 2]), ''],
])('joining rings: %s', expectHarms)

const migration = '#- db/V1__carts.cql\nCREATE TABLE shop.carts (id int PRIMARY KEY);\n'

test.each<[string, string, Edit, string, boolean]>([
  ['a deployed migration', migration, ['V1', 'int', 'text'], migration, true],
  ['a new migration', migration, ['V1', 'int', 'text'], two, false],
  ['a deployed rack', three, toRack2, three, true],
  ['the rack of a new node', three, toRack2, two, false],
  ['a node that was deployed without bootstrap', off, turnOn, off, true],
  ['a node that was deployed with it', off, turnOn, on, false],
  ['a skipped bootstrap', on, ['db3', 'true', 'false'], on, true],
  ['a deployed island', island, join, island, true],
  ['an island that was deployed in the ring', island, join, three, false],
  ['the same against saved output', island + twoRings, join, three, true],
  ['an island that was partly in the ring', pair, joinPair, withSeeds([1], [1], [1], [4], [1]), true],
  [
    'a deployed island of the first node',
    withSeeds([1], [2], [2]),
    reseed('db1', [1], [2]),
    withSeeds([1], [2], [2]),
    true,
  ],
])('whether a comparison keeps the harm for %s', (_, fixture, edit, deployed, expected) => {
  const [snapshot, base] = [load(fixture), load(deployed)]
  const harms = assessEdit(snapshot, toTextEdits(snapshot, edit))
  expect(harms.map(harm => isPossibleAfter(base, harm, createContext(snapshot, [], base)))).toEqual([expected])
})

test('all edits of a fix count, in each file and on each node', () => {
  const snapshot = load(withThird({ rack: '{{ x }}', settings: { auto_bootstrap: 'true' } }))
  const edits: Edit[] = [
    ['db3', 'batch', 'group'],
    ['db3', 'true', 'false'],
    ['db3', '{{ x }}', 'r2'],
    ['db1', 'prod', '"prod"'],
  ]
  const harms = assessEdit(
    snapshot,
    edits.flatMap(edit => toTextEdits(snapshot, edit)),
  )
  expect(formatHarms(harms)).toBe(`${changes} undefined to r2, skips-bootstrap`)
})

const formatService = (name: string, rack: string): string => `  ${name}:
    image: cassandra:5.0
    environment: { CASSANDRA_SEEDS: a, CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch, CASSANDRA_RACK: ${rack} }
`
const compose = `#- compose.yaml\nservices:\n${formatService('a', 'r1')}${formatService('b', '&rack r2')}${formatService('c', '*rack')}`

test('an edit of a Compose file changes the node that it declares', () => {
  expect(formatHarms(listHarms(compose, ['compose', 'r1', 'r3']))).toBe('changes-stored-value a from r1 to r3')
})

test('an edit of a Compose file is assessed beside a member that has no files', () => {
  const fixture = compose + two + saveRing([1, 2, 3])
  expect(formatHarms(listHarms(fixture, ['compose', 'r1', 'r3']))).toBe('changes-stored-value a from r1 to r3')
})

test('an edit of a template keeps its harm beside an edit of a file of no node', () => {
  const template =
    '#- templates/cassandra.yaml.j2\ncluster_name: prod\nauto_bootstrap: true\nlisten_address: {{ ip }}\n'
  const snapshot = load(template + client())
  const edits = [...toTextEdits(snapshot, ['j2', 'true', 'false']), ...toTextEdits(snapshot, ['app', 'dc1', 'dc2'])]
  expect(formatHarms(assessEdit(snapshot, edits))).toBe('skips-bootstrap')
})

test('an edit of a rendered file changes all nodes that share the variable', () => {
  const snapshot = load(compose)
  const { file } = snapshot.nodes[1]!.rackdc!
  const span = createSpan(file, file.text.indexOf('r2'), file.text.indexOf('r2') + 2)
  expect(formatHarms(assessEdit(snapshot, [{ span, newText: 'r3' }]))).toBe(
    'changes-stored-value b from r2 to r3, changes-stored-value c from r2 to r3',
  )
})

test.each([
  ['a: «1»', '2', false],
  ['«a»: 1', 'num_tokens', true],
  ['num_tokens: 1«»', '6', true],
  ['num_tokens: 1«»', '\na: 1', false],
  ['num_tokens: 1«6»', '\na: 1', true],
  ['num_tokens: 1\n«»', 'a: 1', false],
  ['num_tokens: 1\na: «1»', '2', false],
  ['a: 1\n«# »num_tokens: 1', '', true],
  ['num_tokens: 1\n«# a: 1»\n', 'a: 2', false],
  ['a: 1\n«# num_tokens: 1»\n', 'num_tokens: 2', true],
  ['seed_provider:\n«# a: 1»\n', '  a: 2', true],
  ['a:\n  # num_tokens\n  b: «1»', '2', false],
  ['a: 1\ndata_file_directories:\n\n# Disks\n- «/a»', '/b', true],
  ['«a: 1\nnum_tokens: 1»', '', true],
  ['«a: 1\nb: 1»', '', false],
  ['initial_location_provider: «A»', 'B', true],
  ['seed_provider:\n  - class_name: «A»', 'B', true],
  ['crypto_provider:\n  - class_name: «A»', 'B', false],
  ['  - «/a»', '/b', true],
])('whether replacing the marked part of %j with %j needs a closer look', (marked, newText, expected) => {
  const file = { path: 'cassandra.yaml', text: marked.replace(/[«»]/g, '') }
  expect(mayChangeIdentity({ span: createSpan(file, marked.indexOf('«'), marked.indexOf('»') - 1), newText })).toBe(
    expected,
  )
})

test.each([
  ['a', false],
  ['data_file_directories', true],
])('whether the edits in a long list under %s need a closer look', (key, expected) => {
  const file = { path: 'cassandra.yaml', text: `num_tokens: 1\n${key}:${'\n  - x'.repeat(300)}` }
  const spans = [...file.text.matchAll(/x/g)].map(({ index }) => createSpan(file, index, index + 1))
  expect(spans.map(span => mayChangeIdentity({ span, newText: 'y' }))).toEqual(Array(300).fill(expected))
})

test('a node that an edit renames is not compared with another', () => {
  expect(listHarms(compose, ['compose', '  c:', '  d:'])).toEqual([])
})
