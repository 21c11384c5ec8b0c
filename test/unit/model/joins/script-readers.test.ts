/** Which database reads a CQL script, and what follows for its findings. */
import { describe, expect, test } from 'vitest'
import { healthy, keyspace, run } from '../../../support/joined-workspace.ts'

const forScylla = "CREATE TABLE feed.posts (id int PRIMARY KEY) WITH caching = {'enabled': 'false'};\n"
const rejected = 'cql/table-option-rejected'
const services = (scylla: string, cassandra: string) => `#- compose.yaml
services:
  fast:
    image: scylladb/scylla:6.1
    volumes: [${scylla}]
  main:
    image: cassandra:5.0.4
    volumes: [${cassandra}]
#- feed.cql
${forScylla}`

describe('a script in a project with both databases', () => {
  const mount = './feed.cql:/feed.cql'

  test('is silent if only ScyllaDB gets it, and nodes says why', () => {
    const { problems, analysis, coverage } = run(services(mount, ''))
    expect(problems).toEqual([])
    expect(analysis.nodes().skipped).toEqual([{ file: 'feed.cql', why: expect.stringContaining('ScyllaDB') }])
    expect(coverage.notAnalyzed).toMatchObject([{ file: 'compose.yaml', otherDatabase: 'ScyllaDB' }])
  })

  test.each([
    ['both get it', mount, mount],
    ['only Cassandra gets it', '', mount],
    ['nothing says which gets it', '', ''],
  ])('keeps its error if %s', (_, scylla, cassandra) => {
    expect(run(services(scylla, cassandra)).problems).toEqual([`error ${rejected}`])
  })

  test('follows the host that a command names', () => {
    const load = (host: string) => run(`${services('', '')}#- load.sh\ncqlsh ${host} -f feed.cql\n`).problems
    expect(load('fast')).toEqual([])
    expect(load('main')).toEqual([`error ${rejected}`])
  })
})

describe('an option of another database', () => {
  const table = "CREATE TABLE shop.t (id int PRIMARY KEY) WITH tombstone_gc = {'mode': 'repair'};\n"

  test('is an error in a script that Cassandra runs', () => {
    const compose = '#- compose.yaml\nservices:\n  db:\n    image: cassandra:5.0.4\n    volumes: [./t.cql:/t.cql]\n'
    expect(run(`${compose}#- t.cql\n${table}`).problems).toEqual([`error ${rejected}`])
  })

  test('is a warning in a migration of a keyspace on Cassandra', () => {
    expect(run(`${healthy}#- db/2_table.cql\n${table}`).problems).toEqual([`warning ${rejected}`])
  })

  test('does not hide the only keyspace of a cluster', () => {
    const { getVerdicts } = run(
      `#- cluster: 1x3\n#- schema.cql\n${keyspace('shop', "'replication_factor': 1")}${table}`,
    )
    expect(getVerdicts()[0]).toContain('node fails')
  })

  test('is no all-clear if there is nothing else to check', () => {
    expect(run(`#- t.cql\n${table}`)).toMatchObject({ findings: [], coverage: { complete: false } })
  })
})

test('a workflow that starts ScyllaDB keeps a schema from failing the build', () => {
  const workflow =
    '#- .github/workflows/ci.yml\njobs:\n  test:\n    services:\n      db:\n        image: scylladb/scylla:6.1\n'
  expect(run(`${workflow}#- feed.cql\n${forScylla}`).problems).toEqual([`warning ${rejected}`])
})

describe('a .cql file with habits from SQL', () => {
  const sql = '#- tables.cql\nCREATE TABLE shop.t (id int PRIMARY KEY, name varchar(20) NOT NULL);\n'

  test('has a mistake if there is only one', () => {
    expect(run(sql.replace(' NOT NULL', '')).problems).toEqual(['error syntax/cql-unreadable'])
  })

  test('has mistakes beside a script that creates a keyspace', () => {
    expect(run(healthy + sql).problems).toEqual(['error syntax/cql-unreadable'])
  })

  test('is otherwise listed as not analyzed', () => {
    expect(run(sql)).toMatchObject({ findings: [], coverage: { notAnalyzed: [{ file: 'tables.cql' }] } })
  })
})

test('a cluster of another database stays unknown itself', () => {
  const nodes = '#- dc1/*/cassandra.yaml (patch)\nauthorizer: com.datastax.bdp.cassandra.auth.DseAuthorizer\n'
  expect(run(healthy).getVerdicts()[0]).toContain('node ok')
  expect(
    run(healthy + nodes.replace('\n', '\nin_memory_max_size_in_mb: 1\nmax_memory_to_lock_mb: 1\n')).getVerdicts()[0],
  ).toContain('node unknown')
})
