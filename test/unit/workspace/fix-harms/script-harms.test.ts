/** Tests the harms of edits to CQL scripts. `«old|new»` marks an edit. */

import { expect, test } from 'vitest'
import { createSpan } from '../../../../server/src/core/source/span.ts'
import { formatDescribeCluster } from '../../../support/saved-outputs.ts'
import { assessEdit, formatHarms, load } from './assess-edit.ts'
import { runningNodes } from './harm-fixtures.ts'

const editPattern = /«([^|]*)\|([^»]*)»/g
const unmark = (marked: string): string => marked.replace(editPattern, '$1')

function assessScript(marked: string, others = '', deployed?: string): string {
  const snapshot = load(`#- cassandra: 5.0\n${others}#- schema.cql\n${unmark(marked)}\n`)
  const { file } = snapshot.findFile('schema.cql')!
  const edits = [...marked.matchAll(editPattern)].map(({ index, 1: old, 2: newText }) => {
    const start = unmark(marked.slice(0, index)).length
    return { span: createSpan(file, start, start + old!.length), newText: newText! }
  })
  // A rule may list its edits in any order.
  return formatHarms(assessEdit(snapshot, edits.reverse(), deployed))
}

const insert = 'INSERT INTO shop.a (id) VALUES (1);'

test.each([
  ['«DORP|DROP» KEYSPACE shop;', 'keyspace shop'],
  ['DROP «TABEL|TABLE» shop.a;', 'table a'],
  ['«DORP|DROP» INDEX shop.a;', ''],
  ['«TRUNCAT|TRUNCATE» shop.a;', 'all rows of table a'],
  ['ALTER TABLE shop.a «DORP|DROP» note;', 'column note of table a'],
  ['ALTER TABLE shop.a DROP«;| note;»', 'column note of table a'],
  ['DROP TABLE «shop a;|shop.a;»\nDROP TABLE shop.a;', 'table a'],
  ['«-- |»DROP TABLE shop.a;', 'table a'],
  ['«#|--» Unused\nDROP TABLE shop.a;', 'table a'],
  ['DROP TABLE shop.a«|;»\nDROP TABLE shop.b;', 'table a table b'],
  ['DROP TABLE shop.a;«| DROP TABLE shop.b;»', 'table b'],
  ['«DORP|DROP» TABLE shop.a;\nDROP TABLE shop.b;\n«DORP|DROP» TABLE shop.c;', 'table a table c'],
  ['DROP TABLE shop.a;«DORP|DROP» TABLE shop.a;\nDROP TABLE shop.a;', 'table a'],
  ['USE shop;\n«DORP|DROP» TABLE shop.a;\nDROP TABLE shop.a;', 'table a'],
  ['USE «shpo|shop»;\nTRUNCATE a;', 'all rows of table a'],
  [`${insert}\nDELETE «FORM|FROM» shop.a WHERE id = 1;\n${insert}\nDROP TABLE shop.b;`, 'rows of table a'],
  [`${insert}\nDROP TABLE shop.b;\n${insert}\nDROP «TABEL|TABLE» shop.a;\n${insert}`, 'table a'],
])('what %j starts to delete', (script, deleted) => {
  expect(assessScript(`${script}\nCREATE TABLE shop.z (id int PRIMARY KEY);`)).toBe(
    deleted && `deletes-data ${deleted}`,
  )
})

const define = (head: string, map: string, strategy = 'NetworkTopology'): string =>
  `${head.replace(' ', ' KEYSPACE ')} WITH replication = {'class': '${strategy}Strategy'${map}};\n`
const create = (map: string): string => define('CREATE shop', `, ${map}`)
const alter = (map: string, name = 'shop'): string => define(`ALTER ${name}`, `, ${map}`)
const nodes = '#- cluster: 2x2\n'
const logins = `${nodes}#- */*/cassandra.yaml (patch)\nauthenticator: PasswordAuthenticator\n`
const running = `#- cluster: 1x4\n#- saved.txt\n${formatDescribeCluster(runningNodes, { logs: 'dc1=1', shop: 'dc1=2' }, 'prod')}`
const raise = create("'dc1': «1|2»")
const repaired = "'dc1': 2«,|»"
/** Edits around a script, which make all of it a part of the fix. */
const surround = (script: string): string => `«| »${script}«| »`

test.each([
  ['a higher RF', raise, nodes, 'dc1 2'],
  ['a higher RF without nodes', raise, '', 'dc1 2 no plan'],
  ['a higher RF in an isolated file', raise, '#- isolated\n', 'dc1 2 no plan'],
  ['the RF that is running', raise, running, ''],
  ['another RF than is running', create("'dc1': «2|3»"), running, 'dc1 3'],
  ['a keyspace without a name', alter("'dc1': «1|2»", ''), nodes, ''],
  ['a quoted RF', create("'dc1': «2|'2'»"), nodes, ''],
  ['a removed datacenter', create("'dc1': 2«, 'dc2': 2|»"), nodes, 'dc2'],
  ['a datacenter without replicas', create("'dc1': 2«|, 'dc2': 0»"), nodes, ''],
  ['the same on Cassandra 3.11', create("'dc1': 2«|, 'dc2': 0»"), `#- cassandra: 3.11\n${nodes}`, ''],
  ['an RF that is spelled out', create("«'replication_factor': 2|'dc1': 2, 'dc2': 2»"), nodes, ''],
  [
    'a default RF that is spelled out',
    define('CREATE logs', ", 'dc1': 2") + define('CREATE shop', "«|, 'dc1': 1, 'dc2': 1»"),
    nodes,
    '',
  ],
  ['an RF that a later statement sets too', raise + alter("'dc1': 2"), nodes, 'dc1 2'],
  ['the RF of SimpleStrategy', define('CREATE shop', ", 'replication_factor': «1|2»", 'Simple'), nodes, '2'],
  [
    'another strategy',
    define('CREATE shop', ", 'replication_factor': 2", '«Simple|NetworkTopology»'),
    nodes,
    'dc1 2 new strategy',
  ],
  ['a CREATE that starts to work', create(repaired), nodes, ''],
  ['a CREATE with a rejected RF', create("'dc1': «'two'|2»"), nodes, ''],
  [
    'an ALTER that starts to work',
    define('CREATE logs', ", 'dc1': 2") + create("'dc1': 1") + alter(repaired),
    nodes,
    'dc1 2',
  ],
  ['an ALTER without a map', 'ALTER KEYSPACE shop WITH durable_writes = «false|true»;', nodes, ''],
  ['a keyspace that is unknown', `${create("'dc1': 1")}«|${alter("'dc1': 2", 'logs')}»`, logins, 'dc1 2 no plan'],
  [
    'roles that are in use',
    `${create("'dc1': 1")}«|${alter("'dc1': 2", 'system_auth')}»`,
    logins,
    'dc1 2 new strategy',
  ],
  [
    'roles that are not',
    `${create("'dc1': 1")}«|${alter("'dc1': 2", 'system_auth')}»`,
    nodes,
    'dc1 2 new strategy no plan',
  ],
  [
    'one of several statements',
    surround(raise + alter("'dc1': 1") + alter("'dc1': 2") + define('CREATE logs', ", 'dc1': 2")),
    nodes,
    'dc1 2',
  ],
])('which replicas move for %s', (_, script, others, move) => {
  expect(assessScript(script, others)).toBe(move && `moves-replicas ${move}`)
})

const resident = `${nodes}#- foretell.yaml\nassertions: [shop is stored only in dc1]\n`
const spread = create("'dc1': 2«|, 'dc2': 2»")

test.each([
  ['a new datacenter', spread, true],
  ['a datacenter that the map had', create("'dc1': «1|2», 'dc2': 2"), false],
  ['a datacenter that was not named', create("«'replication_factor': 2|'dc1': 2, 'dc2': 2»"), true],
  ['a statement that stays as it is', surround(create("'replication_factor': 2")), false],
  [
    'a datacenter that only other statements had',
    surround(spread + alter("'dc2': 2") + define('CREATE logs', ", 'dc2': 2")),
    true,
  ],
])('whether the residency forbids %s', (_, script, expected) => {
  expect(assessScript(script, resident).includes('certainly breaks-residency')).toBe(expected)
})

test('going back to the deployed script moves nothing, but can still delete data or break the residency', () => {
  expect(assessScript(`${spread}«DORP|DROP» TABLE shop.a;`, resident, nodes)).toBe(
    'deletes-data table a, certainly breaks-residency',
  )
})
