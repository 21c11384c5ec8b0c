/** Tests the code that asks more of a cluster than its literals show, and so must not pass the outage check. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { isIrrelevantFile } from '../../../server/src/core/syntax/file-kind.ts'
import { unwrap } from '../../support/unwrap.ts'
import {
  driverFile,
  hosts,
  java,
  listClientFindings,
  listGaps,
  load,
  python,
  twoDatacenters,
} from './client-fixtures.ts'
import { check, file, schema } from './query-fixtures.ts'

const cluster = `${twoDatacenters}CREATE TABLE shop.users (id text PRIMARY KEY, name text);\n`
const inPython = (code: string) => python(`session = Cluster([${hosts}]).connect('shop')\n${code}`)
const inJava = (code: string) => driverFile() + java(`class Db { void save() {\n${code}\nsession.execute(s);\n} }`)
const inKotlin = (code: string) =>
  driverFile() + java(`fun save() {\n${code}\nsession.execute(s)\n}`, undefined, 'Db.kt')
const insert = '"INSERT INTO users (id) VALUES (?)"'
const update = '"UPDATE users SET name = ? WHERE id = ?"'

/** Counts the statements that fail without the other datacenter. */
const countFailing = (text: string): number =>
  unwrap(buildFailureReport(load(cluster + text), { lose: ['dc:dc2'] })).report.clusters[0]!.statements?.length ?? 0

describe('a condition in a constant', () => {
  test.each([
    inPython(`ONCE = " IF NOT EXISTS"\nsession.prepare(${insert} + ONCE)`),
    inPython(`ADD = ${insert}\nsession.prepare(f"{ADD} IF NOT EXISTS")`),
    inPython(`ADD = ${insert}\nONCE = "if not exists"\nsession.prepare("{} {}".format(ADD, ONCE))`),
    inPython(`ADD = ${insert}\nONCE = "IF NOT EXISTS"\nsession.prepare(" ".join([ADD, ONCE]))`),
    inPython(`SET = ${update}\nsession.prepare(SET + " IF name = 'a'")`),
    inPython(`SAME = " IF name = ?"\nq = ${update}\nif careful:\n  q += SAME\nsession.prepare(q)`),
    inPython('session.prepare(queries.RENAME + " IF name = ?")'),
    inPython(`session.prepare(${insert} + cql.ONCE)`) + file('app/words.py', 'ONCE = " IF NOT EXISTS"'),
    inJava(
      `final String ONCE = " IF NOT EXISTS";\nfinal String ADD = ${insert};\nvar s = session.prepare(ADD + ONCE);`,
    ),
    inJava(`final String ONCE = " IF NOT EXISTS";\nvar s = session.prepare(${insert} + (isNew ? ONCE : ""));`),
    inKotlin('val once = "IF EXISTS"\nval s = session.prepare("DELETE FROM users WHERE id = ? $once")'),
  ])('makes a transaction: %s', text => expect(countFailing(text)).toBe(1))

  test.each([
    inPython(
      `ONCE = "IF NOT EXISTS"\nsession.prepare(${insert})\nsession.execute(f"CREATE TABLE {ONCE} t (a int PRIMARY KEY)")`,
    ),
    inPython('q = "DROP TABLE"\nif lenient:\n  q += " IF EXISTS "'),
    inPython(`session.prepare(${insert})\nusage = "skip the row if exists"`),
    inPython(`TTL = " USING TTL 5"\nsession.prepare(${insert} + TTL)`),
    inPython(`ONCE = " IF NOT EXISTS"\nSimpleStatement(${insert} + ONCE, serial_consistency_level=CL.LOCAL_SERIAL)`),
  ])('is not seen where there is none at SERIAL: %s', text => expect(countFailing(text)).toBe(0))
})

describe('a constant in a query', () => {
  test.each([
    python('T = "users"\nsession.execute(f"SELECT nmae FROM {T}")'),
    python('T = "users"\nsession.execute("SELECT nmae FROM %s" % T)'),
    python('T = "users"\nFIND = "SELECT nmae FROM {t}"\nsession.execute(FIND.format(t=T))'),
    python('class A:\n  table = "users"\n  def f(self):\n    session.execute("SELECT nmae FROM " + self.table)'),
    python('K = "shop"\nT = K + ".users"\nC = ("id, "\n"nmae")\nsession.execute(f"SELECT {C} FROM {T}")'),
    java(
      'class A { static final String T = "users"; void f() { session.execute(String.format("SELECT nmae FROM %s", A.T)); } }',
    ),
    file(
      'db.go',
      'const (\n\ttable = "users"\n)\nfunc f() { session.Query(fmt.Sprintf("SELECT nmae FROM %v", table)).Exec() }',
    ),
  ])('is filled in: %s', text => expect(check(text)).toBe('nmae 1/1'))

  test.each([
    't = "users"\nt = "visits"',
    't = os.getenv("TABLE", "users")',
    't = "users" if a else b',
    't = "users".upper()',
    't = "users"\nfor key, t in tables: pass',
    't = "users"\ndef f(t): pass',
    'def a():\n  t = "users"\ndef b():\n  t, x = find()',
    't = f"{t}"',
  ])('stays unknown after %s', code => {
    expect(check(python(`${code}\nsession.execute(f"SELECT nmae FROM {t}")`))).toBe('0/1')
  })

  test('is not overwritten by a fix', () => {
    const { findings } = load(schema + python('NAME = "nmae"\nsession.execute("SELECT " + NAME + " FROM users")'))
    expect(findings.filter(({ rule }) => rule === 'client/query-rejected').map(finding => listFixes(finding))).toEqual([
      [],
    ])
  })
})

describe('a setter of the Java driver 4', () => {
  const claim = '"INSERT INTO users (id) VALUES (?) IF NOT EXISTS"'
  const create = `SimpleStatement.newInstance(${claim}, id)`
  const set = 'setSerialConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL)'
  const isReported = (text: string) =>
    listClientFindings(cluster + text)
      .join()
      .includes('warning client/setter-discarded')

  test.each([
    inJava(`SimpleStatement s = ${create};\ns.${set};`),
    inJava(`Statement<?> s = ${create};\ns.${set}\n.setIdempotent(true);`),
    inJava(`var s = session.prepare(${claim}).bind(id);\ns.${set};`),
    inKotlin(`val s = ${create}\ns.${set}`),
  ])('has no effect if its result is discarded: %s', text => {
    expect([countFailing(text), isReported(text)]).toEqual([1, true])
  })

  test.each([
    inJava(`SimpleStatement s = ${create};\ns = s.${set};`),
    inJava(`SimpleStatement s =\n${create}\n.${set};`),
    inJava(`var b = SimpleStatement.builder(${claim});\nb.${set};`),
    inKotlin(`val s = ${create}.let { t: SimpleStatement ->\nt.${set}\n}`),
    driverFile() + java(`Statement s = new SimpleStatement(${claim});\ns.${set};`, 'com.datastax.driver.core.Session'),
  ])('works in %s', text => expect([countFailing(text), isReported(text)]).toEqual([0, false]))

  test.each([inKotlin(`val s = ${create}.apply { ${set} }`), inJava(`var s = wrap(${claim});\ns.${set};`)])(
    'leaves the level unknown if the result may be lost: %s',
    text => expect([listGaps(cluster + text).length, isReported(text)]).toEqual([1, false]),
  )
})

test.each(['com.datastax.kafkaconnector.DseSinkConnector', 'io.confluent.connect.cassandra.CassandraSinkConnector'])(
  'a sink of the class %s is an unread client',
  name => {
    const text = JSON.stringify({ 'connector.class': name, contactPoints: 'localhost' })
    expect(isIrrelevantFile({ path: 'sink.json', text })).toBe(false)
    expect(isIrrelevantFile({ path: 'sink.json', text: text.replace(name, 'JdbcSinkConnector') })).toBe(true)
    expect(listGaps(cluster + file('sink.json', text))).toEqual([expect.stringContaining('settings of a client')])
  },
)
