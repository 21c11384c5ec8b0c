/** Tests a query in source code together with the code that completes and sends it. */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { unwrap } from '../../support/unwrap.ts'
import { go, hosts, java, load, node, python, springData, twoDatacenters } from './client-fixtures.ts'
import { check, file, schema } from './query-fixtures.ts'

describe('a table', () => {
  const typo = python('session.execute("SELECT nmae FROM users")')
  const model = file(
    'app/models.py',
    'from cassandra.cqlengine.models import Model\nclass Person(Model):\n  __table_name__ = "users"',
  )

  test.each([
    python('# ALTER TABLE users ADD nmae text', 'app/setup.py'),
    python(
      'log.info("create table users (again)")\nreport("alter table users failed")\nstep("Create index")',
      'app/setup.py',
    ),
    file(
      'crm/v1.sql',
      'CREATE TABLE users (id SERIAL, a VARCHAR(9) NOT NULL);\nALTER TABLE users ADD FOREIGN KEY (a) REFERENCES b (c);',
    ),
    file('values.yaml', 'cassandra:\n  # Create index on users\n  name: Alter table users later'),
    model,
  ])('stays known beside %s', other => expect(check(typo + other)).toBe('nmae 1/1'))

  test.each([
    python('session.execute("ALTER TABLE users ADD " + column)', 'app/setup.py'),
    python('run("USE shop; ALTER TABLE users ADD nmae text")', 'app/setup.py'),
    model + python('sync_table(models.Person)', 'app/setup.py'),
    model + python('for m in models: sync_table(m)', 'app/setup.py'),
  ])('is unknown beside %s', other => expect(check(typo + other)).toBe('0/1'))
})

test('a field excuses no error before it', () => {
  expect(check(python('session.execute(f"SELECT * FROM users ALLOW FILTERING LIMIT {n}")'))).toBe('LIMIT 1/1')
})

describe('filtering', () => {
  const query = '"SELECT * FROM visits WHERE at = 1"'

  test.each([
    python(`def ask(text):\n  return session.execute(text)\ndef find():\n  return ask(${query})`),
    python(`FIND = ${query}`),
    python(
      `def a():\n  q = ${query}\n  log.info("sending " + q + "!")\n  ask(q)\ndef b():\n  q = make()\n  q += " LIMIT 1"`,
    ),
    node(`const queries = { find: ${query} }`),
    java(`cqlTemplate.queryForObject(${query}, Visit.class);`),
  ])('is checked in %s', text => expect(check(text)).toBe('at = 1 1/1'))

  test.each([
    python(`def ask(text):\n  return session.execute(text + suffix)\ndef find():\n  return ask(${query})`),
    python(`q = ${query}\nif page:\n  q = q + more\nask(q)`),
    python(`q = ${query}\nq = f"{q} {more}"\nask(q)`),
    python(`parts = [${query}]\nif page:\n  parts.append(more)\nask(" ".join(parts))`),
    python(`ask(${query}, allow_filtering=True)`),
    python(`def base():\n  return ${query}\nask(base() + more)`),
    python(`FIND = ${query}`) + python('session.execute(db.FIND + " AND page = %s", [page])', 'app/main.py'),
    python(`scan(${query})`) + file('app/scan.py', 'def scan(q):\n  return run(f"{q} ALLOW FILTERING")'),
    java(`StringBuilder q = new StringBuilder(${query});\nif (a) q.append(more);`),
  ])('is not checked, and not counted as checked, in %s', text => expect(check(text)).toBe('0/1'))
})

describe('the call of a query', () => {
  const add = (markers = '?, ?') => `"INSERT INTO users (id, name) VALUES (${markers})"`
  const read = (columns: string) => `session.Query("SELECT ${columns} FROM visits")`

  test.each([
    [python(`session.execute(${add()}, [a, b])`), '?'],
    [python(`s = SimpleStatement(${add(':a, :b')})\nsession.execute(s, values)`), ':a'],
    [python(`session.prepare(${add('%s, %s')})`), '%s'],
    [python(`session.execute(${add('%s, %d')}, (a, b))`), '%d'],
    [python(`session.execute(${add("%s, '5%'")}, (a,))`), '%'],
    [python(`session.execute(${add("%s, '%s'")}, (1, b))`), '%s'],
    [python(`session.execute(${add("%s, '%s'")}, row)`), '%s'],
    [python(`session.execute(${add("%(a)s, 'Dr. %(b)s'")}, {"b": b, "a": 1})`), '%(b)s'],
    [python(`session.execute(${add('%s, %r')}, (a, b))`), '%r'],
    [python(`batch.add(${add('%s, %s')}, (a,))`), 'add'],
    [python(`session.execute(${add('%(a)s, %(b)s')}, {"a": 1})`), '%(b)s'],
    [python(`self.add = session.prepare(${add()})\ndef f(self):\n  self.add.bind([a, b, c])`), 'bind'],
    [python('SimpleStatement("SELECT * FROM users", consistency_level=CL.ANY)'), 'CL.ANY'],
    [node(`const values = [a]\nawait client.execute(${add()}, values)`), 'execute'],
    [node(`client.execute(${add('$1, $2')}, [a, b], { prepare: true })`), '$1'],
    [node(`client.execute(${add(':id, :name')}, { id }, { prepare: true })`), ':name'],
    [node(`client.batch([{ query: ${add()}, params: [a] }])`), 'params'],
    [go(`session.Query(${add("?, '?'")}, a, *b).Exec()`), 'Query'],
    [go(`${read('*')}.WithContext(ctx).Scan(&a, &b)`), 'Scan'],
    [go(`r.db.Query(${add()}, a).Exec()`), 'Query'],
    [node(`db.execute(${add()}, [a], { prepare: true })`), 'execute'],
    [go(`iter := ${read('page')}.Iter()\nfor iter.Scan(&a, &b) {}`), 'Scan'],
    [java(`void f(String a) { session.execute(${add()}, a); }`), 'execute'],
    [java(`Db() { this.add = session.prepare(${add()}); }\nvoid f() { add.bind(a, b, c); }`), 'bind'],
    [java(`@Query(${add('?1, ?2')})\nvoid add(@Param("a") String a, String b);`, springData), '?2'],
  ])('does not fit in %s', (text, marked) => expect(check(text)).toBe(`${marked} 1/1`))

  test.each([
    python(`q = ${add()}\nq = session.prepare(q)\nsession.execute(q, [a])`),
    python(`q = ${add('%s, %s')}\nq %= row\nsession.execute(q)`),
    python(`if a:\n  q = other\nelse:\n  q = ${add('%s, %s')}\nif a:\n  session.execute(q, [a])`),
    python('session.execute("SELECT * FROM users WHERE id IN (" + ",".join(markers) + ")", [a, b])'),
    python(`db.execute(${add()}, [a, b])`),
    python(`session.execute(${add("'%s', '%s'")}, (uuid.uuid4(), 7))`),
    python(`session.execute(${add("'a', '%s'")})`),
    python(`session.execute(${add("%s, 'why? 5%%'")}, [a])`),
    python(`session.execute(${add("'%s', '%d'")} % (a, b))`),
    python(`session.execute(${add('%s, %s')}, (values))`),
    python(`session.execute(${add('%s, %s')}, [v for v in row])`),
    python(`session.execute(${add('%s, %s')}, timeout=5, parameters=(*row,))`),
    python(`session.execute(${add('%(a)s, %(a)s')}, {"a": 1, "spare": 2})`),
    python(`def a():\n  q = ${add('%s, %s')}\n  session.execute(q, row)\ndef b(q):\n  session.prepare(q)`),
    node(`const values = [a]\nvalues.push(b)\nclient.execute(${add()}, values)`),
    node(`client.execute(${add(':id, :name')}, { id, ...rest })`),
    go(`session.Query(${add()}, values...).Exec()`),
    go(`q := session.Query(${add()})\nq.Bind(a, b).Exec()`),
    go(`${read('page, writetime(visitor)')}.Scan(nil, &a)`),
    go(`${read('JSON *')}.Scan(&a)`),
    go(`iter := ${read('page')}.Iter()\niter.Scan(&a)\niter = other()\niter.Scan(&a, &b)`),
    go('session.Query("SELECT * FROM points").Scan(&a, &x, &y)') +
      file('points.cql', 'CREATE TABLE points (id int PRIMARY KEY, at tuple<int, int>);'),
    java(`void f(String... a) { session.execute(${add()}, a); }`),
    java(`session.execute(${add()}, a, new HashMap<A, B>());`),
    java(`session.execute(session.prepare(SimpleStatement.newInstance(${add()})).bind("a"));`),
  ])('fits in %s', text => expect(check(text)).toBe('1/1'))
})

test('constants, comments and log lines change no finding and no verdict', () => {
  const queries = [
    'SELECT nmae FROM users WHERE id = ?',
    'SELECT id , name FROM shop.users WHERE name = ?',
    'SELECT name FROM usres WHERE id = ?',
    'UPDATE visits SET visitor = ? WHERE page = ?',
    'UPDATE users SET name = ? WHERE id = ? IF name = ?',
    'INSERT INTO users ( id , name ) VALUES ( ? , ? ) IF NOT EXISTS',
    'INSERT INTO users ( id , name ) VALUES ( ? )',
    'DELETE FROM users WHERE id = ?',
  ]
  const joiners: readonly ((before: string, after: string) => string)[] = [
    (before, after) => [before && `"${before}"`, 'PART', after && `"${after}"`].filter(Boolean).join(' + '),
    (before, after) => `f"${before}{PART}${after}"`,
    (before, after) => `"${before}{}${after}".format(PART)`,
    (before, after) => `"${before}%s${after}" % PART`,
  ]
  const remarks = [
    '# CREATE TABLE usres (id int)',
    'log.info("alter table users add nmae")',
    'print("sending " + PART)',
  ]
  const analyze = (head: string, query: string) => {
    const code = `${head}\nsession = Cluster([${hosts}]).connect('shop')\nsession.execute(session.prepare(${query}), [a, b])`
    const snapshot = load(twoDatacenters + schema.replace('schema.cql', 'tables.cql') + python(code))
    const { result } = unwrap(buildFailureReport(snapshot, { lose: ['dc:dc2'] })).report.clusters[0]!
    return [
      result,
      snapshot.countQueries(() => true).checked,
      ...snapshot.findings.map(({ rule, severity }) => `${severity} ${rule}`).sort(),
    ]
  }
  const expected = new Map(queries.map(query => [query, analyze('', `"${query}"`)]))
  const property = fc.property(
    fc.constantFrom(...queries),
    fc.nat(),
    fc.nat(),
    fc.constantFrom(...joiners),
    fc.subarray(remarks),
    (query, a, b, join, lines) => {
      const words = query.split(/( )/)
      const [start, end] = [a % words.length, b % words.length].sort((x, y) => x - y) as [number, number]
      const head = [`PART = "${words.slice(start, end + 1).join('')}"`, ...lines].join('\n')
      expect(analyze(head, join(words.slice(0, start).join(''), words.slice(end + 1).join('')))).toEqual(
        expected.get(query),
      )
    },
  )
  fc.assert(property, { seed: 7, numRuns: 100 })
}, 120_000)
