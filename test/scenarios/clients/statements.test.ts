/** Tests the statements in source code: as requests, in reports, and against their tables. */

import { describe, expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { formatHelp } from '../../../server/src/core/findings/finding.ts'
import { renderFailureMarkdown } from '../../../server/src/core/reports/failure/failure-document.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { isIrrelevantFile } from '../../../server/src/core/syntax/file-kind.ts'
import { redactQuotedLine } from '../../../server/src/core/workspace/quoting/quoted-lines.ts'
import { parseFixture } from '../../support/fixture.ts'
import { unwrap } from '../../support/unwrap.ts'
import {
  driverFile,
  go,
  hosts,
  java,
  listGaps,
  load,
  node,
  python,
  springData,
  springFile,
  twoDatacenters,
} from './client-fixtures.ts'

const cluster = `${twoDatacenters}CREATE TABLE shop.users (id text PRIMARY KEY, email text, name text);
CREATE INDEX ON shop.users (email);
CREATE TABLE shop.visits (id text PRIMARY KEY, total counter);
CREATE KEYSPACE audit WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
CREATE TABLE audit.events (id text PRIMARY KEY);
`
const inPython = (code: string) => python(`session = Cluster([${hosts}]).connect('shop')\n${code}`)
const inNode = (code: string) =>
  node(`const client = new Client({ contactPoints: [${hosts}], localDataCenter: 'dc1', keyspace: 'shop' })\n${code}`)
const inGo = (code: string) =>
  go(
    `c := gocql.NewCluster(${hosts})\nc.Keyspace = "shop"\nc.Consistency = gocql.LocalOne\nc.HostFilter = gocql.DataCentreHostFilter("dc1")\n${code}`,
  )
const inJava = (code: string) => springFile('dc1') + java(code, springData)
const inModule = (code: string) => `${inPython('')}#- app/users.py\nfrom db import session\n${code}\n`
const claim = '"INSERT INTO users (id) VALUES (?) IF NOT EXISTS"'

const simulate = (text: string, ...lose: string[]) => unwrap(buildFailureReport(load(cluster + text), { lose }))
const getReport = (text: string, ...lose: string[]) => simulate(text, ...lose).report.clusters[0]!
const listFailing = (text: string, ...lose: string[]) =>
  (getReport(text, ...lose).statements ?? []).map(({ says }) => says)

test.each([
  ['SELECT * FROM users WHERE id = %s', 'read on users'],
  ['SELECT * FROM users WHERE email = %s', 'index query on users'],
  ['select * from audit.events', 'scan on events'],
  ['DELETE FROM users WHERE id = %(id)s', 'write on users'],
  ["UPDATE users SET name = 'x if exists' WHERE id = ?", 'write on users'],
  ['UPDATE visits SET total = total + ? WHERE id = ?', 'counter write on visits'],
  ["BEGIN BATCH DELETE FROM users WHERE id = 'a'; DELETE FROM users WHERE id = 'b'; APPLY BATCH", 'logged batch'],
])('%s is a request', (query, kind) => {
  expect(listFailing(inPython(`session.execute("${query}")`), 'dc:dc1')).toEqual([`${kind} at LOCAL_ONE`])
})

describe('a transaction', () => {
  test.each([
    inPython(`session.execute(${claim})`),
    inPython('session.execute(f"UPDATE {table} SET {changes} WHERE id = ? IF version = ?")'),
    inPython('query = "INSERT INTO users (id) VALUES (?)"\nif new:\n  query += " IF NOT EXISTS"'),
    inPython(`a = SimpleStatement(${claim}, serial_consistency_level=CL.LOCAL_SERIAL)\na = SimpleStatement(${claim})`),
    inModule('User.if_not_exists().create(id=name)'),
    inModule('run("update users set name = ? where id = ? if name = ?")'),
    inModule('run("DELETE FROM users WHERE id = ? "\n  "IF EXISTS")'),
    inNode('users.insert(user, { ifNotExists: true })'),
    inGo(`s.Query(${claim}, id).\nScanCAS(&old)`),
    inGo('s.Query(text, id).MapScanCAS(old)'),
    inNode('users.update(user, { when: { name } })'),
    inJava('@Version\nprivate Long revision;'),
    inJava(`@Query(${claim}) boolean claim(String id);`),
    inJava('template.insert(user, InsertOptions.builder().withIfNotExists().build());'),
    `${inPython(`session.execute(${claim})`)}#- foretell.yaml\nworkloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM }]`,
  ])('uses SERIAL: %s', text => {
    expect(parseFixture(text).files.filter(isIrrelevantFile)).toEqual([])
    expect(listFailing(text, 'dc:dc2')).toEqual([expect.stringContaining('at SERIAL (the default)')])
  })

  test.each([
    inPython(`session.default_serial_consistency_level = CL.LOCAL_SERIAL\nsession.execute(${claim})`),
    inPython(`query = ${claim}\ninsert = session.prepare(query)\ninsert.serial_consistency_level = CL.LOCAL_SERIAL`),
    inNode(`client.execute(${claim}, [id], { serialConsistency: types.consistencies.localSerial })`),
    inNode(
      `const options = { serialConsistency: types.consistencies.localSerial }\nclient.execute(${claim}, [id], options)`,
    ),
    inGo(`ok, err := s.Query(${claim}, id).SerialConsistency(gocql.LocalSerial).ScanCAS()`),
    inJava(
      `var s = SimpleStatement.newInstance(${claim})\n  .setSerialConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL);`,
    ),
    inPython(
      `from cassandra.query import SimpleStatement\nquery = ${claim}\nSimpleStatement(query, serial_consistency_level=CL.LOCAL_SERIAL)`,
    ),
  ])('uses LOCAL_SERIAL: %s', text => {
    expect(getReport(text, 'dc:dc2').result).toBe('ok')
    expect(listFailing(text, 'db1', 'db2')).toEqual(['transaction on users at LOCAL_SERIAL'])
  })

  test.each([
    inPython('session.execute("CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY)")'),
    inPython(`print(${claim})\n# ${claim}`),
    inPython('help = "Update the row where needed if exists"'),
    inPython('session.execute("SELECT * FROM system.local")'),
    inJava('CreateKeyspaceSpecification.createKeyspace("shop")\n  .ifNotExists();'),
    `${inPython('')}#- app/test_users.py\nsession.execute(${claim})`,
    inModule('import sqlalchemy\nsession.execute("SELECT * FROM users")'),
    inModule('run("DELETE FROM jobs WHERE id = 1; DROP TABLE IF EXISTS jobs")'),
    inModule('run("BEGIN IF EXISTS (SELECT 1 FROM jobs WHERE id = 1) THEN RETURN; END IF; END")'),
  ])('is not: %s', text => expect(listFailing(text, 'dc:dc1')).toEqual([]))

  test('is listed if a LOCAL_SERIAL elsewhere may be for it', () => {
    const text = inPython(
      `run(${claim})\ndef run(text):\n  SimpleStatement(text, serial_consistency_level=CL.LOCAL_SERIAL)`,
    )
    expect(listGaps(cluster + text)).toEqual([expect.stringContaining('its serial level is unknown')])
  })

  test.each([
    inPython(`SimpleStatement(${claim}, serial_consistency_level=level)`),
    driverFile('profiles.local.basic.request.serial-consistency = LOCAL_SERIAL') +
      java(`SimpleStatement.newInstance(${claim}).setExecutionProfileName(name);`),
  ])('has an unknown serial level: %s', text => expect(getReport(text, 'dc:dc2').result).toBe('unknown'))

  test('commits at its ordinary level', () => {
    const text = inPython(
      `SimpleStatement(${claim}, consistency_level=CL.ALL, serial_consistency_level=CL.LOCAL_SERIAL)`,
    )
    expect(listFailing(text, 'db6')).toEqual(['transaction on users at LOCAL_SERIAL, committed at ALL'])
  })

  test('has one finding, whose help is safe with round robin', () => {
    const listInCode = (text: string) =>
      load(cluster + text).findings.filter(({ span }) => getSpanText(span).startsWith('IF'))
    expect(listInCode(inPython(`run(${claim})`))).toMatchObject([
      { rule: 'client/default-serial-level', severity: 'warning' },
    ])
    const [finding] = listInCode(go(`c := gocql.NewCluster(${hosts})\ns.Query(${claim})`))
    expect(formatHelp(finding!)).toMatch(
      /datacenter-aware policy, set `SerialConsistency` to LOCAL_SERIAL,? and write at LOCAL_QUORUM/,
    )
  })

  test('is not blamed for the level of its commit', () => {
    const { findings } = load(cluster + inPython(`SimpleStatement(${claim}, consistency_level=CL.ALL)`))
    const spans = findings.flatMap(({ rule, span }) => (rule === 'failure/lost-with-one-node' ? getSpanText(span) : []))
    expect(spans).toEqual(['CL.ALL'])
  })

  test('has a hover', () => {
    const snapshot = load(cluster + inPython(`session.execute(${claim})`))
    const offset = snapshot.parsed.get('app/db.py')!.file.text.indexOf('IF NOT')
    expect(getHover(snapshot, 'app/db.py', offset)?.markdown).toMatch(
      /SERIAL needs a majority of the 6 replicas: .* = 4/,
    )
  })
})

test('a level on a statement is for that line and its keyspace', () => {
  const { statements, workloads } = getReport(
    inPython('run("SELECT * FROM users")\nSimpleStatement("SELECT * FROM audit.events", None, CL.ALL)'),
    'db6',
  )
  expect(statements).toMatchObject([{ file: 'app/db.py', line: 4, operation: 'scan', level: 'ALL', result: 'fails' }])
  expect(workloads.filter(({ keyspace, after }) => keyspace === 'shop' && after !== 'survives')).toEqual([])
})

test('the tables of a client show its keyspace', () => {
  expect(getReport(python('Cluster(hosts).connect(name).execute("SELECT * FROM users")'), 'db1').result).toBe('ok')
})

test('the report lists five statements', () => {
  const markdown = renderFailureMarkdown(simulate(inPython(`run(${claim})\n`.repeat(7)), 'dc:dc2'))
  expect(markdown.match(/db\.py:\d/g)).toEqual([3, 4, 5, 6, 7].map(line => `db.py:${line}`))
  expect(markdown).toContain('2 more')
})

describe('validation', () => {
  const filter = `"SELECT * FROM users WHERE name = 'a'"`
  const listMarked = (text: string) =>
    load(cluster + text).findings.flatMap(({ rule, span }) =>
      rule === 'client/query-rejected' ? getSpanText(span) : [],
    )

  test.each([
    inPython('session.execute("""\n  SELECT nmae\n  FROM users""")'),
    inPython('query = ("SELECT id, "\n  "nmae FROM users")\nsession.prepare(query)'),
    inJava('String query = "SELECT id,\\n" + "nmae FROM users";\nsession.execute(query);'),
    inModule('session.execute("SELECT nmae FROM users")'),
    inGo('query := `SELECT nmae FROM users`\ns.Query(query).Exec()'),
  ])('reports %s', text => expect(listMarked(text)).toEqual(['nmae']))

  test.each([
    inPython(`session.execute(${filter} + suffix)`),
    inPython(`query = ${filter}\nif slow:\n  query += " ALLOW FILTERING"\nsession.execute(query)`),
    inPython(`scan(${filter}, allow_filtering=True)`),
    inPython('session.execute("SELECT COLUMNS FROM users".replace("COLUMNS", names))'),
    inPython('report("SELECT * FROM orders o JOIN items i ON o.id = i.id")'),
    inPython(`session.execute("CREATE INDEX ON users (name)")\nsession.execute(${filter})`),
    inPython(`session.execute("CREATE TABLE users (name text PRIMARY KEY)")\nsession.execute(${filter})`),
    inPython(`import psycopg2\ncursor.execute(${filter})`),
    python(`session.execute(${filter})`, 'app/test_db.py'),
  ])('skips %s', text => expect(listMarked(text)).toEqual([]))

  test('reports a misspelled keyword before the table', () => {
    expect(listMarked(inNode("client.execute('SELECT * FORM users')"))).toEqual(['FORM'])
  })

  test('an excerpt hides the values of a statement', () => {
    const file = {
      path: 'db.py',
      text: `import cassandra\nrun("""UPDATE users\nSET nmae = 'hunter2' WHERE id = 1""", "key")\n`,
    }
    expect(redactQuotedLine(file, 2, { start: 4, end: 8 })).toBe(`SET nmae = '•••••••' WHERE id = 1""", "•••")`)
  })
})
