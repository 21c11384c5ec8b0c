/** The rules for tables, indexes and views across scripts, and for risky values of options and settings. */
import { describe, expect, test } from 'vitest'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../support/check.ts'
import { findAll } from './rule-results.ts'

const keyspace = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}; USE shop;"
const orders = 'CREATE TABLE shop.orders (id uuid PRIMARY KEY, customer uuid, note text)'
const view = `CREATE MATERIALIZED VIEW shop.by_customer AS SELECT * FROM orders
  WHERE customer IS NOT NULL AND id IS NOT NULL PRIMARY KEY (customer, id);`

const listMessages = (rule: string, text: string) =>
  findAll(text)
    .filter(finding => finding.rule === rule)
    .map(finding => formatMessage(finding))
const createFixture = (files: Record<string, string>) =>
  Object.entries(files)
    .map(([path, text]) => `#- ${path}\n${text}`)
    .join('\n')

describe('cql/schema-rejected', () => {
  const findErrors = (files: Record<string, string>) => listMessages('cql/schema-rejected', createFixture(files))

  test('follows a table through numbered migrations', () => {
    expect(
      findErrors({
        '1_init.cql': `${keyspace} ${orders};`,
        '2_grace.cql': 'ALTER TABLE shop.orders WITH gc_grace_seconds = 0;',
        '10_view.cql': view,
      }),
    ).toEqual([expect.stringContaining('has gc_grace_seconds = 0')])
  })

  test.each<[string, Record<string, string>]>([
    [
      'scripts whose order is a guess',
      { 'a.cql': `${keyspace} ${orders}; ${view}`, 'b.cql': 'ALTER TABLE shop.orders DROP note;' },
    ],
    [
      'a column that another tool may have added',
      { '1.cql': `${keyspace} ${orders};`, '2.cql': 'CREATE INDEX ON shop.orders (total);' },
    ],
    [
      'a table with two definitions',
      {
        '1.cql': `${keyspace} CREATE TABLE hits (id uuid PRIMARY KEY, n counter);`,
        '2.cql': 'CREATE TABLE IF NOT EXISTS shop.hits (id uuid PRIMARY KEY, n bigint);',
        '3.cql': 'ALTER TABLE shop.hits ADD note text;',
      },
    ],
    [
      'a counter that replaces the last one',
      { 'a.cql': 'CREATE TABLE t (k int PRIMARY KEY, n counter); ALTER TABLE t DROP n; ALTER TABLE t ADD m counter;' },
    ],
    ['conditional columns', { 'a.cql': `${orders}; ALTER TABLE shop.orders ADD IF NOT EXISTS note text;` }],
    [
      'a name with and without its keyspace',
      { 'a.cql': `${orders}; ALTER TABLE orders ADD n int; CREATE INDEX ON shop.orders (n);` },
    ],
    [
      'tables of two keyspaces',
      { 'a.cql': `CREATE TABLE stats.orders (id uuid PRIMARY KEY, n counter); ${orders}; ${view}` },
    ],
    ['a templated type', { 'a.cql': 'CREATE TABLE t (k {{ key_type }} PRIMARY KEY, n counter, m {{ type }});' }],
    ['an included script', { 'a.cql': `${orders};\nSOURCE 'more.cql';\nCREATE INDEX ON shop.orders (total);` }],
  ])('reports nothing for %s', (_, files) => {
    expect(findErrors(files)).toEqual([])
  })

  test('reports an error once, and nothing that follows from it', () => {
    const script = `${keyspace} CREATE TABLE t (k int PRIMARY KEY, n counter, a text); CREATE INDEX ON t (a);`
    expect(findAll(`#- a.cql\n${script}`).filter(({ severity }) => severity === 'error')).toHaveLength(1)
  })
})

describe('cql/ttl-overflow', () => {
  const findOverflows = (setup: string) =>
    listMessages('cql/ttl-overflow', `${setup}\n#- a.cql\n${keyspace} ${orders} WITH default_time_to_live = 630720000;`)

  test('depends on the compatibility mode and the overflow policy', () => {
    const cluster = '#- cluster: 1x3\n#- cassandra: 5.0'
    const policy = '#- dc1/db1/jvm-server.options\n-Dcassandra.expiration_date_overflow_policy=CAP'
    expect(findOverflows(cluster)).toEqual([expect.stringContaining('CASSANDRA_4')])
    expect(findOverflows(`${cluster}\n${policy}`)).toEqual([])
    expect(findOverflows('#- cassandra: 5.0')).toEqual([])
    expect(findOverflows('#- cassandra: 4.1')).toHaveLength(1)
  })
})

describe('cql/risky-data-model', () => {
  const findRisks = (files: Record<string, string>) => listMessages('cql/risky-data-model', createFixture(files))

  test.each([
    [view, 'can drift'],
    ["CREATE CUSTOM INDEX ON orders (note) USING 'org.apache.cassandra.index.sasi.SASIIndex';", 'SASI'],
    ['ALTER TABLE orders ADD tags list<text>;', 'Column tags'],
    ['CREATE INDEX ON orders (note); CREATE INDEX ON orders (customer);', 'secondary index'],
  ])('reports %s once', (statement, message) => {
    expect(findRisks({ 'a.cql': `${keyspace} ${orders}; ${statement}` })).toEqual([expect.stringContaining(message)])
  })

  test('reports only what remains after the last migration', () => {
    const created = `${keyspace} ${orders}; CREATE INDEX by_note ON orders (note); ${view}`
    const dropped = 'DROP INDEX shop.by_note; DROP MATERIALIZED VIEW shop.by_customer;'
    expect(findRisks({ '1.cql': created, '2.cql': dropped })).toEqual([])
  })

  test('accepts storage-attached indexes and frozen lists', () => {
    const statements = "CREATE INDEX ON orders (note) USING 'sai'; ALTER TABLE orders ADD tags frozen<list<text>>;"
    expect(findRisks({ 'a.cql': `${keyspace} ${orders}; ${statements}` })).toEqual([])
  })

  test('checks a script that names no keyspace', () => {
    expect(findRisks({ 'tables.cql': 'CREATE TABLE flags (active boolean PRIMARY KEY);' })).toHaveLength(1)
  })

  test('gives no advice on a view that Cassandra rejects as disabled', () => {
    const fixture = `#- cluster: 1x3\n#- cassandra: 4.1\n#- a.cql\n${keyspace} ${orders}; ${view}`
    expect(getFindings('cql', fixture).map(({ rule }) => rule)).toEqual(['cql/feature-switched-off'])
  })
})

describe('cql/risky-table-option', () => {
  const findRisks = (statements: string) =>
    listMessages('cql/risky-table-option', `#- cassandra: 3.11\n#- a.cql\n${keyspace} ${orders} ${statements};`)

  test.each([
    ["compaction = {'class': 'TimeWindowCompactionStrategy'}", 'no default TTL'],
    ["compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': false}", 'Compaction is disabled'],
    ["compaction = {'class': 'LeveledCompactionStrategy', 'sstable_size_in_mb': 5}", 'SSTables of 5 MiB'],
    ["caching = {'keys': 'ALL', 'rows_per_partition': 'ALL'}", 'whole partition'],
    ["caching = {'keys': 'NONE'}", 'key cache'],
    ["compression = {'enabled': 'false'}", 'Compression is disabled'],
    ["compression = {'class': 'LZ4Compressor', 'chunk_length_in_kb': 256}", '256 KiB'],
    ['crc_check_chance = 0', 'checksums'],
    ["speculative_retry = 'ALWAYS'", 'extra replica'],
    ['bloom_filter_fp_chance = 0.5', 'about 50%'],
    ['bloom_filter_fp_chance = 0.0001', 'memory'],
    ['read_repair_chance = 0.1', 'every datacenter'],
  ])('reports %s', (option, message) => {
    expect(findRisks(`WITH ${option}`)).toEqual([expect.stringContaining(message)])
  })

  test.each([
    "WITH speculative_retry = 'ALWAYS'; ALTER TABLE orders WITH speculative_retry = '99PERCENTILE'",
    "WITH compaction = {'class': 'TimeWindowCompactionStrategy'} AND default_time_to_live = {{ ttl }}",
    "WITH crc_check_chance = {{ chance }} AND caching = {'keys': 'ALL', 'rows_per_partition': '10'}",
  ])('accepts %s', statements => {
    expect(findRisks(statements)).toEqual([])
  })
})

describe('security/role-password', () => {
  const findPasswords = (statement: string) =>
    listMessages('security/role-password', `#- a.cql\n${keyspace}\n${statement}`)

  test.each([
    ["CREATE USER ops WITH PASSWORD 'hunter2' SUPERUSER;", 'superuser ops'],
    ["ALTER ROLE app WITH SUPERUSER = false AND PASSWORD = 'hunter2';", 'role app'],
  ])('reports %s without the password', (statement, message) => {
    expect(findPasswords(statement)).toEqual([expect.stringContaining(message)])
    expect(findPasswords(statement).join()).not.toContain('hunter2')
  })

  test('accepts a hashed password and a role without one', () => {
    expect(findPasswords("CREATE ROLE a WITH HASHED PASSWORD = 'abc'; CREATE ROLE b WITH SUPERUSER = true;")).toEqual(
      [],
    )
  })
})

describe('risky settings', () => {
  const findRisks = (settings: string, version = '5.0') =>
    findAll(`#- cluster: 1x3\n#- cassandra: ${version}\n#- dc1/*/cassandra.yaml (patch)\n${settings}`)
      .filter(({ rule }) => rule === 'settings/safeguard-disabled' || rule === 'settings/costly-value')
      .map(finding => formatMessage(finding))
  const authentication = 'authenticator: PasswordAuthenticator\nauthorizer: CassandraAuthorizer'

  test.each([
    ['batch_size_fail_threshold: 50MiB', '50 MiB'],
    ['read_request_timeout: 120s\nwrite_request_timeout: 120s\nrequest_timeout: 120s', '2 min'],
    ['compaction_throughput: 0MiB/s', 'not throttled'],
    ['snapshot_before_compaction: true', 'disk will fill up'],
    ['concurrent_writes: 4', '4 writes'],
    ['native_transport_max_threads: 4', '4 client requests'],
    ['row_cache_size: 2GiB', 'row cache'],
    [`${authentication}\npermissions_validity: 0ms`, 'Permissions are not cached'],
    [`${authentication}\nroles_validity: 0ms`, 'Every login'],
    [`${authentication}\npermissions_validity: 1d`, 'Revoked access'],
  ])('reports %s once for all nodes', (settings, message) => {
    expect(findRisks(settings)).toEqual([expect.stringContaining(message)])
  })

  test('uses the old name of a setting', () => {
    expect(findRisks('compaction_throughput_mb_per_sec: 0', '4.0')).toEqual([
      expect.stringContaining('compaction_throughput_mb_per_sec is 0'),
    ])
  })

  test('ignores a cache that is not in use', () => {
    expect(findRisks('authorizer: AllowAllAuthorizer\npermissions_validity: 0ms')).toEqual([])
  })
})
