/** Tests the text search for the tables that a file names. */

import { expect, test } from 'vitest'
import {
  listCreatedTables,
  listMentionedTables,
  listSearchedTables,
} from '../../../server/src/core/syntax/table-users.ts'

test.each([
  'run("SELECT * FROM Users")',
  'run(f"INSERT INTO {keyspace}.users(id) VALUES (1)")',
  'run("UPDATE " + config.keyspace() + ".users SET a = 1")',
  'run("""SELECT *\n  FROM\n  shop."users";""")',
  '__tablename__ = "users"',
  '@Table(name = "users")',
  '@Table("users")',
])('%s names a table', text => expect(listMentionedTables({ path: 'a.py', text })).toContain('users'))

test.each(['CREATE TABLE IF NOT EXISTS %s.users(id int)', 'create table `users` (id int)'])('%s creates it', text =>
  expect(listCreatedTables({ path: 'a.sql', text })).toEqual(['users']),
)

test('the tables of SQL alone start no second pass', () => {
  const sql = { path: 'V1__orders.sql', text: 'CREATE TABLE orders (id serial);' }
  expect([...listSearchedTables([sql])]).toEqual([])
  expect([...listSearchedTables([sql, { path: 'a.cql', text: 'CREATE TABLE users (id int);' }])]).toEqual(['users'])
})
