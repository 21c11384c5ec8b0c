/** Tests the schema statements of programs: their own mistakes, and the tables that they give to queries. */

import { describe, expect, test } from 'vitest'
import { redactQuotedLine } from '../../../server/src/core/workspace/quoting/quoted-lines.ts'
import { go, java, python } from './client-fixtures.ts'
import { check, file } from './query-fixtures.ts'

const run = (...statements: readonly string[]) => statements.map(text => `session.execute(f"${text}")`).join('\n')
const loans = 'CREATE TABLE IF NOT EXISTS loans (reader text, day int, title text, PRIMARY KEY (reader, day))'
const read = (query = 'SELECT book FROM loans') => python(run(query), 'app/loans.py')

describe('a schema statement', () => {
  test.each([
    [python(run('CREATE TABLE loans (id int PRIMARY KEY title text)')), 'title'],
    [python(run('CREATE TABLE {keyspace}.loans (id int, PRIMARY KEY (id)')), ')'],
    [python(run('CREATE TABLE loans (id int, PRIMARY KEY (di))')), 'di'],
    [python(run('CREATE TABLE loans (id int PRIMARY KEY, n counter, title text)')), 'title'],
    [python(run('CREATE TABLE loans (id int PRIMARY KEY) WITH default_ttl = 5')), 'default_ttl'],
    [python(run('CREATE TYPE address (zip text, zip int)')), 'zip'],
    [python(run('ALTER TABLE users ADD COLUMN age int')), 'int'],
    [python(run('ALTER TABLE users DROP id')), 'id'],
    [python(run('CREATE INDEX ON users (nmae)')), 'nmae'],
    [
      python(
        run(
          loans,
          'CREATE MATERIALIZED VIEW by_title AS SELECT * FROM loans WHERE title IS NOT NULL AND reader IS NOT NULL PRIMARY KEY (title, reader)',
        ),
      ),
      'loans',
    ],
    [go('tables := []string{`CREATE TABLE loans (id int PRIMARY KEY title text)`}'), 'title'],
  ])('is rejected: %s', (text, marked) => expect(check(text)).toBe(`${marked} 0/0`))

  test.each([
    python('START = "CREATE TABLE loans (id int PRIMARY KEY, "'),
    python(run('CREATE TABLE loans (id int PRIMARY KEY, {columns})')),
    python('show("Create table failed (code 7)")'),
    python('migrate("CREATE TABLE loans (id serial NOT NULL, title varchar(20))")'),
    python('cursor.execute("CREATE TABLE loans (id integer NOT NULL)")'),
    python(run("CREATE TABLE loans (id int PRIMARY KEY) WITH tombstone_gc = {{'mode': 'repair'}}")),
    python(run('ALTER TABLE users ADD name text', 'ALTER TABLE users DROP legacy')),
    python(run('ALTER TABLE users WITH read_repair_chance = 0')),
    python(run('CREATE INDEX ON users (age)', 'ALTER TABLE users ADD age int')),
    python(run('CREATE TABLE loans (id int PRIMARY KEY title text)'), 'tests/setup.py'),
  ])('is no mistake: %s', text => expect(check(text)).toBe('0/0'))

  test('that creates a keyspace leaves the table of the same name known', () => {
    const keyspace = "CREATE KEYSPACE users WITH replication = {{'class': 'SimpleStrategy', 'replication_factor': 1}}"
    expect(check(python(run(keyspace, 'SELECT nmae FROM shop.users')))).toBe('nmae 1/1')
  })

  test('is quoted without the other strings of its line', () => {
    const text = 'login("hunter2").run("CREATE TABLE t (id int PRIMARY KEY n int)")\n'
    expect(redactQuotedLine({ path: 'schema.py', text }, 0, { start: 57, end: 58 })).toMatch(
      /^login\("•+"\)\.run\("CREATE TABLE/,
    )
  })
})

describe('a table that a program creates', () => {
  test.each([
    python(run(loans)),
    python(run(loans.replace('loans', '{keyspace}.loans'))),
    java(`session.execute("${loans.replace('loans', '" + keyspace + ".loans')}");`),
    python(run(`${loans} WITH default_time_to_live = {ttl}`)),
    python(run('DROP TABLE IF EXISTS loans', loans, loans, 'ALTER TABLE loans ADD title text')),
    python(run(loans, 'ALTER TABLE {table} ADD note text', 'ALTER TABLE {table} WITH gc_grace_seconds = 1')),
    python(run(loans.replace('title', 'book'), 'ALTER TABLE loans DROP book')),
    python(run(loans.replace('title', 'book'))) + python(run('ALTER TABLE loans DROP book'), 'app/v2.py'),
    python(`from db import session\n${run(loans)}`, 'app/setup.py'),
    file('app/tables.py', `TABLES = ["${loans}"]`),
    python(`${run(loans)}\nsync_table(Reader)`),
  ])('is known: %s', text => expect(check(text + read())).toBe('book 1/1'))

  test.each([
    python(run('ALTER TABLE loans ADD book text', loans)),
    python(run(loans)) + python(run('ALTER TABLE loans ADD book text', 'ALTER TABLE loans DROP book'), 'app/v2.py'),
    python(run(loans)) + file('more.cql', 'ALTER TABLE shop.loans ADD book text;'),
  ])('gains columns: %s', text => expect(check(text + read())).toBe('1/1'))

  test.each([
    python(run(loans), 'tests/setup.py'),
    python(run(loans.replace('title text', '{columns}'))),
    python(run(loans, 'ALTER TABLE loans ADD {name} text')),
    python(run(loans, 'ALTER TABLE loans {change}')),
    python(run(loans, 'ALTER TABLE {table} ADD book text')),
    python(run(loans, 'ALTER TABLE {table} ADD {name} {kind}')),
    python(run(loans, 'ALTER TABLE loans RENAME day TO book')),
    python(`${run(loans)}\nsync_table(Loans)`),
    python(run(loans)) + java('SchemaBuilder.alterTable("loans").addColumn("book", TEXT);'),
    python(`cursor.execute("${loans}")`),
  ])('stays unknown: %s', text => expect(check(text + read())).toBe('0/1'))

  test('has its indexes', () => {
    const query = read("SELECT day FROM loans WHERE title = 'a'")
    expect(check(python(run(loans)) + query)).toBe("title = 'a' 1/1")
    expect(check(python(run('CREATE INDEX ON loans (title)', loans)) + query)).toBe('1/1')
  })

  test('may have the column that the same file drops', () =>
    expect(
      check(python(run(loans)) + python(run('SELECT book FROM loans', 'ALTER TABLE loans DROP book'), 'app/v2.py')),
    ).toBe('0/1'))

  test('makes a near miss of another name', () =>
    expect(check(python(run(loans)) + read('SELECT day FROM laons'))).toBe('laons 0/1'))
})
