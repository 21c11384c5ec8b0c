/** Tests which queries in source code are checked against their tables, and how the others are counted. */

import { describe, expect, test } from 'vitest'
import { redactQuotedLine } from '../../../server/src/core/workspace/quoting/quoted-lines.ts'
import { go, java, node, python, springData } from './client-fixtures.ts'
import { check, file, schema } from './query-fixtures.ts'

const typo = '"SELECT nmae FROM users"'
const filter = '"SELECT * FROM users WHERE name = ?"'
const wrapped = file('app/reports.py', `def names(db):\n  return db.query(${typo})`)
const execute = (argument: string) => python(`session.execute(${argument})`)

describe('the recipient', () => {
  test.each([
    python(`from pyspark.sql import SparkSession\nsession.prepare(${typo})`),
    python(`import psycopg2\nsession.execute(${typo})`),
    python(`import sqlalchemy\nSimpleStatement(${typo})`),
    python(`import sqlite3\ndb = cluster.connect()\ndb.execute(${typo})`),
    python(`cursor = cluster.connect()\ncursor.execute(${typo})`),
    python('import psycopg2\nrun("SELECT nmae FROM users ALLOW FILTERING")'),
    python('') + file('app/users.py', `from db import session\nsession.execute(${typo})`),
    python('') + file('app/api/users.py', `from ..db import get_session\nget_session().execute(${typo})`),
    python('') + file('job.py', `import pyspark\nfrom app import db\ndb.session.execute(${typo})`),
    file('users.py', `def find(session):\n  session.execute(${typo})`),
    file('users.py', 'from shared import session\nsession.execute("SELECT nmae FROM users WHERE id = %s", [id])'),
    file('cassandra/queries.py', `FIND = ${typo}`),
    node('') + file('app/users.ts', `import { client } from './db.js'\nclient.execute(${typo})`),
    file('users.js', `const db = require('./db')\ndb.execute(${typo}, [], { prepare: true })`),
    file('users.js', `const { run } = require('./cassandra/connector')\nrun([{ query: ${typo} }])`),
    node(`import pg from 'pg'\ncassandraClient.execute(${typo})`),
    file('users.go', `func find() { r.session.Query(${typo}).Scan(&name) }`),
    go(`import "database/sql"\ns.Query(${typo}).Iter()`),
    java(`import java.sql.Timestamp;\n@Query(value = ${typo}) User find();`, springData),
    java(`import java.sql.Connection;\ncqlTemplate.queryForList(${typo});`),
    file('Users.kt', `fun find() = session.execute(${typo})`),
    file('Job.scala', `import com.datastax.spark.connector._\nc.withSessionDo { session => session.execute(${typo}) }`),
    file('Users.cs', `using Cassandra;\nmapper.Fetch<User>(${typo});`),
    file('Users.cs', `await _session.PrepareAsync(${typo});`),
    wrapped,
    wrapped + file('app/audit.py', 'import psycopg2\ncur.execute("DELETE FROM events")'),
    python(`from reports import run\nrun(${typo})`),
    file('store/queries.go', `const findUser = ${typo}`),
    java(`@Query(${typo}) User find();`, springData) + file('pg/schema.sql', 'CREATE TABLE users (id serial);'),
  ])('is Cassandra: %s', text => expect(check(text)).toBe('nmae 1/1'))

  test.each([
    python(`spark.sql(${typo})`),
    python(`query = ${typo}\nframe = self.session.sql(query)`),
    python(`import psycopg2\ncur.execute(${typo})`),
    python(`conn.cursor().execute(${typo})`),
    python(`session = sqlite3.connect(path)\nsession.execute(${typo})`),
    python(`session.execute(text(${typo}))`),
    python(`pd.read_sql(${typo}, engine)`),
    node(`await prisma.$queryRawUnsafe(${typo})`),
    node('await sql`SELECT nmae FROM users`'),
    node(`pgPool.query(${typo})`),
    go(`rows, err := db.Query(${typo})`),
    go(`db.QueryRowContext(ctx, ${typo}).Scan(&name)`),
    java(`connection.prepareStatement(${typo});`),
    java(`jdbcTemplate.query(${typo}, mapper);`),
    java(`session.createNativeQuery(${typo});`),
    file('Users.cs', `using Cassandra;\nnew NpgsqlCommand(${typo}, connection);`),
    file('Users.java', `// Not in Cassandra\nimport org.springframework.data.jpa.repository.Query;\n@Query(${typo})`),
  ])('is another database: %s', text => expect(check(text)).toBe('0/0'))

  test.each([
    python(`import sqlalchemy\nsession.execute(${typo})`),
    python(`import psycopg2\nrun(${typo})`),
    python(`from reports import run\nrun(${typo})`) + file('app/reports.py', 'import psycopg2'),
    node('run("SELECT nmae FROM users WHERE id = $1")'),
    file('users.py', `def rename(session):\n  session.execute(${typo})\n  session.commit()`),
    file('users.py', 'def find(session):\n  session.execute("SELECT nmae FROM users WHERE id = :id", values)'),
    python('') +
      file('billing/db.py', 'import sqlite3') +
      file('billing/users.py', `from db import session\nsession.execute(${typo})`),
    python('import sqlalchemy') + file('app/users.py', `from db import session\nsession.execute(${typo})`),
    file('app/orm.py', 'import sqlalchemy') +
      file('app/users.py', `from orm import Session\nwith Session() as session:\n  session.execute(${typo})`),
    file('app/turso.ts', "import { createClient } from '@libsql/client'") +
      file('app/users.ts', `import { client } from './turso'\nclient.execute(${typo})`),
    wrapped + file('pg/schema.sql', 'CREATE TABLE users (id serial, nmae text);'),
    wrapped + file('app/models.py', 'import sqlalchemy\nclass User(Base):\n  __tablename__ = "users"'),
    wrapped + file('app/audit.py', 'import psycopg2\ncur.execute("DELETE FROM users")'),
    java(`store.insert(${typo});`) + file('db/V1__users.sql', 'CREATE TABLE `users` (nmae TEXT) ENGINE=InnoDB;'),
    java(`store.insert(${typo});`, undefined, 'MysqlUsers.java'),
  ])('is open: %s', text => expect(check(text)).toBe('0/1'))
})

describe('parameters and fields', () => {
  test.each([
    java('@Query("SELECT * FROM visits WHERE page = :token AND at >= :from AND at < :to LIMIT :limit")', springData),
    java('@Query("SELECT * FROM visits WHERE page = :#{#visit.page} AND at = ?#{[1]} LIMIT ?2")', springData),
    java('session.execute(String.format("SELECT * FROM %s.visits WHERE page = %2$s LIMIT %d", a, b, c));'),
    execute('"SELECT * FROM visits LIMIT {}".format(n)'),
    execute('"SELECT * FROM visits WHERE page = {page!r} AND at = {0:d}".format(n, page=page)'),
    execute('"UPDATE users SET tags = {{{0}}} WHERE id = %(id)s".format(tags), values'),
    execute(`"UPDATE users SET teams = {{'a'}, {'b'}}, tags = {} WHERE id = 'a :from'"`),
    execute('f"INSERT INTO visits (page, at, visitor) VALUES ({values})"'),
    execute('f"SELECT * FROM users WHERE id = %s{suffix}", values'),
    execute(`f"SELECT * FROM users WHERE id = 'a'{suffix}"`),
    go('s.Query(fmt.Sprintf("SELECT %s FROM visits WHERE page IN (%[2]v)", a, b))'),
    file('Users.cs', 'using Cassandra;\nsession.Execute($"SELECT * FROM visits LIMIT {n}");'),
  ])('are values: %s', text => expect(check(text)).toBe('1/1'))

  test.each([
    [execute('"DELETE FROM visits WHERE page = %s OR page = %s", pages'), 'OR'],
    [execute('"UPDATE visits SET visitor = %s AND at = %s WHERE page = %s", values'), 'AND'],
    [execute('"SELCT * FROM users WHERE id = %s", [id]'), 'SELCT'],
    [execute(`f"SELECT * FROM users WHERE name = '{name}'"`), "name = '{name}'"],
    [execute('"SELECT * FROM users WHERE name = %s" % quote'), 'name = %s'],
    [execute('"SELECT nmae FROM visits WHERE page = ? ORDER BY at {1}".format(a, b)'), 'nmae'],
    [execute('f"UPDATE users SET {changes} WHERE di = ?"'), 'di'],
    [execute('"""\n-- by key\nSELECT nmae FROM users""".strip()'), 'nmae'],
    [java('@Query("SELECT * FROM visits WHERE page = :#{#page} AND ta = :from")', springData), 'ta'],
    [python(`query: str = ${filter}\nprint(query)\nsession.prepare(query)`), 'name = ?'],
  ])('hide no mistake: %s', (text, marked) => expect(check(text)).toBe(`${marked} 1/1`))
})

describe('a query that the program may extend', () => {
  test.each([
    ['run("SELECT nmae FROM users WHERE id = ?")', 'nmae 1/1'],
    ['run("DELETE FROM visits WHERE page = ? OR page = ?")', 'OR 1/1'],
    ['run("INSERT INTO visits (page, at) VALUES (?)")', 'VALUES 1/1'],
    [`run(${filter})`, 'name = ? 1/1'],
    [`session.execute(f"SELECT * FROM users WHERE name = 'a'{suffix}")`, '0/1'],
    ['run("DELETE FROM visits WHERE at = ?")', 'WHERE 1/1'],
    ['view.append("SELECT * FROM visits WHERE visitor IS NOT NULL")', '0/1'],
    ['run("SELECT * FROM users WHERE column_")', '0/1'],
    ['run("SELECT * FROM users WHERE id IN (IDS)")', '0/1'],
    ['run("UPDATE users SET ")', '0/1'],
    ['run("UPDATE users SET name = ?, WHERE id = ?")', 'WHERE 1/1'],
    ['run("SELECT * FROM visits WHERE page = ? at = ?")', 'at 1/1'],
    ['run("SELECT * FROM visits CONDITIONS LIMIT 1")', '0/1'],
    ['show("Delete member from users")\nshow("Select one from users")', '0/0'],
  ])('%s', (code, expected) => expect(check(python(code))).toBe(expected))
})

describe('a query without a known table', () => {
  test.each([
    [execute('"UPDATE loans SET title = %s, WHERE id = %s", values'), 'WHERE 1/1'],
    [execute('"SELECT title FROM loans WHERE id = %s LIMIT", values'), 'T 1/1'],
    [execute('"INSERT INTO loans (id, title) VALUES (%s)", values'), 'VALUES 1/1'],
    [execute('"INSERT INTO loans (id, title) VALUES (%s)" % values'), '0/1'],
    [execute('f"INSERT INTO {table} (id) VALUES (?, ?)"'), 'VALUES 1/1'],
    [execute('f"INSERT INTO loans (id, {columns}) VALUES (1, 2, 3)"'), '0/1'],
    [execute('"INSERT INTO loans" + columns + "VALUES (1, 2)"'), '0/1'],
    [execute('"SELECT name FROM usres"'), 'usres 0/1'],
    [python('FIND = "SELECT title, FROM loans"'), 'FROM 1/1'],
    [python('FIND = "SELECT l.title FROM loans l WHERE l.id = ?"'), '0/1'],
    [python('START = "UPDATE loans SET title = ?,"'), '0/1'],
    [python('show("Update failed, id=" + id)'), '0/0'],
    [file('app/reports.py', 'db.query("SELECT title, FROM loans WHERE id IN (SELECT id FROM users)")'), '0/0'],
    [file('users.py', 'session.execute("SELECT l.title FROM loans l")'), '0/0'],
  ])('%s', (text, expected) => expect(check(text)).toBe(expected))

  test('has its values counted in a script too', () =>
    expect(check(file('seed.cql', 'INSERT INTO shop.loans (id, title) VALUES (1);'))).toBe('VALUES 0/0'))
})

describe('the table', () => {
  const otherDefinition = file('old/schema.cql', 'CREATE TABLE shop.users (id text PRIMARY KEY, login text);')
  const create = (columns: string) => `session.execute("CREATE TABLE IF NOT EXISTS visits (" +\n"${columns})")\n`
  const find = 'session.execute("SELECT nmae FROM visits")'

  test.each([
    [otherDefinition + execute('"SELECT login, name, nmae FROM users"'), 'nmae 1/1'],
    [python(create('page TEXT, at INT, visitor TEXT, PRIMARY KEY (page, at)') + find), 'nmae 1/1'],
    [python(create('nmae text PRIMARY KEY'), 'tests/setup.py') + python(find), 'nmae 1/1'],
    [python(create('nmae text PRIMARY KEY') + find), '1/1'],
    [python(`session.execute("ALTER TABLE visits ADD nmae text")\n${find}`), '1/1'],
    [file('mysql/v2/name.sql', 'ALTER TABLE visits ADD nmae text;') + python(find), 'nmae 1/1'],
    [
      file('index.cql', 'CREATE INDEX ON visits (visitor);') +
        file('k8s/cassandra-init.yaml', 'script: |\n  CREATE INDEX ON visits(visitor);') +
        python(find),
      'nmae 1/1',
    ],
    [file('db/name.sql', 'ALTER TABLE visits ADD nmae text;') + python(find), '0/1'],
    [execute('"SELECT nmae FROM orders"'), '0/1'],
    [execute('f"SELECT nmae FROM {table}"'), '0/1'],
  ])('%s', (text, expected) => expect(check(text)).toBe(expected))
})

test.each([
  ['indentation', execute(`"${' '.repeat(300)}SELECT nmae FROM users"`), 'nmae 1/1'],
  ['uses of a name', python(`query = ${typo}\n${'session.execute(query)\n'.repeat(201)}`), 'nmae 1/1'],
  [
    'definitions',
    Array.from({ length: 30 }, (_, i) => schema.replace('schema', `s${i}/schema`)).join('') + execute(typo),
    '0/1',
  ],
  ['changes', file('more.cql', "ALTER TABLE shop.users WITH comment = '';\n".repeat(500)) + execute(typo), '0/1'],
])('no limit on %s hides a query', (_, text, expected) => expect(check(text)).toBe(expected))

test('an excerpt of C# hides the other strings of the line', () => {
  const text = `using Cassandra;\nLogin("hunter2").Execute(${typo});\n`
  expect(redactQuotedLine({ path: 'Users.cs', text }, 1, { start: 33, end: 37 })).not.toContain('hunter2')
})
