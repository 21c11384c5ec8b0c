/** Input that was not analyzed makes unknown only the answers that it could change. */

import { describe, expect, test } from 'vitest'
import { createCluster, createKeyspace, type Files, runText, simulate } from './simulation-fixtures.ts'

const createCompose = (count: number, keys: string, seeds = 'db1'): string =>
  `services:\n${Array.from({ length: count }, (_, i) => `  db${i + 1}: { ${keys}, environment: { CASSANDRA_SEEDS: "${seeds}" } }\n`).join('')}`
const loseNode = async (files: Files, options = '--lose db1'): Promise<string> =>
  (await simulate(files, options)).result

describe.each(['image: registry.example/team/cassandra-custom:4.1', 'image: cassandra:4.1, env_file: .env'])(
  '%s',
  keys => {
    test.each([
      [3, 2, 'fails'],
      [2, 3, 'fails'],
      [3, 3, 'ok'],
    ])('%i containers at RF %i: %s', async (count, rf, result) => {
      expect(
        await loseNode({ 'compose.yaml': createCompose(count, keys), 'schema.cql': createKeyspace('shop', rf) }),
      ).toBe(result)
    })

    test('RF 3 exceeds two containers, unless their seeds lead to more nodes', async () => {
      const check = (seeds: string, ports = '') =>
        runText(
          { 'compose.yaml': createCompose(2, keys + ports, seeds), 'schema.cql': createKeyspace('shop', 3) },
          'check',
        )
      expect(await check('db1')).toContain('factor-exceeds-nodes')
      expect(await check('db1,10.9.0.4')).toContain('factor-exceeds-nodes')
      expect(await check('db1,10.9.0.4', ', ports: [7000]')).not.toContain('factor-exceeds-nodes')
    })
  },
)

test('a missing file of variables may name the seeds of a larger cluster', async () => {
  const files = {
    'compose.yaml': 'services:\n  db1: { image: cassandra:4.1, env_file: .env, ports: ["7000:7000"] }\n',
    'schema.cql': createKeyspace('shop', 3),
  }
  expect(await runText(files, 'check')).not.toContain('factor-exceeds-nodes')
  expect(await runText(files, 'simulate --lose db1')).toMatch(/^OK .*at least 3 nodes/s)
})

test.each([
  ['docker run -d --name "$1" cassandra:5.0', 2, 'fails'],
  ['docker run -d --name "$1" cassandra:5.0', 3, 'ok'],
  ['docker run -d --name a cassandra:5.0\ndocker run -d --name b cassandra:5.0', 3, 'ok'],
  ['docker run -d cassandra:5.0\ncqlsh -f schema.cql', 2, 'fails'],
  ['docker run -d --name "$1" cassandra:5.0\ncqlsh -f "$2"', 2, 'unknown'],
])('the script %j beside RF %i: %s', async (script, rf, result) => {
  expect(await loseNode({ 'up.sh': `${script}\n`, 'schema.cql': createKeyspace('shop', rf) })).toBe(result)
})

describe('a broken statement', () => {
  const cluster = { ...createCluster({ east: 'abc' }), 'schema.cql': createKeyspace('shop', { east: 3 }) }
  const broken = (name: string): string => `ALTER KEYSPACE ${name} WITH replication = {'class' 'SimpleStrategy'};\n`

  test.each([
    ['another keyspace', 'other.cql', broken('logs'), 'ok'],
    ['a column named schema', 'other.cql', 'CREATE TABLE shop.t (id int PRIMARY KEY schema text);\n', 'ok'],
    ['the same keyspace', 'other.cql', broken('SHOP'), 'unknown'],
    ['the roles', 'other.cql', broken('system_auth'), 'unknown'],
    ['an illegible name', 'other.cql', broken('IF EXIST shop'), 'unknown'],
    ['a swallowed statement', 'other.cql', `${broken('logs').replace(';', '')}DROP KEYSPACE shop;\n`, 'unknown'],
    ['a later statement', 'schema.cql', broken('logs') + cluster['schema.cql'], 'unknown'],
    ['a history that stops', 'V2__logs.cql', broken('logs'), 'unknown'],
  ])('with %s', async (_, path, text, result) => {
    expect(await loseNode({ ...cluster, [path]: text }, '--lose rack:east/a --keyspace shop')).toBe(result)
  })

  test('blocks an OK for all keyspaces, but overturns no failure of another', async () => {
    const files = { ...cluster, 'other.cql': broken('logs') }
    expect(await loseNode(files, '--lose rack:east/a')).toBe('unknown')
    expect(await loseNode(files, '--lose rack:east/a --level ALL')).toBe('fails')
  })
})

test('a log beside a script does not take it from the declared nodes', async () => {
  const files = {
    'deploy/compose.yaml': createCompose(3, 'image: cassandra:4.1'),
    'app/schema.cql': createKeyspace('shop', 2),
    'app/debug.log':
      'INFO  [main] 2024-03-01 10:00:00,000 Config.java:1163 - Node configuration:[authenticator=AllowAllAuthenticator; cluster_name=laptop; listen_address=192.168.7.7; num_tokens=16; write_request_timeout=2000ms]\n',
  }
  expect(await runText(files, 'nodes')).toContain('laptop')
  expect((await simulate(files, '--lose db1')).headline).toContain('keyspace shop fail')
})

test('the scorecard of an open cluster keeps the failure that a simulation proves', async () => {
  const files = {
    'compose.yaml': createCompose(3, 'image: cassandra:4.1', 'db1,10.9.0.4'),
    'schema.cql': createKeyspace('shop', 2),
    'app/Db.cs': 'using Cassandra;\n',
  }
  expect(await loseNode(files)).toBe('fails')
  expect(await runText(files, 'resilience')).toMatch(/FAIL +If .*node.*keyspace shop fail/)
})

test("a Python driver's default level vetoes a higher RF only if a statement uses it", async () => {
  const code = `from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
from cassandra.query import SimpleStatement
session = Cluster(["10.0.0.1"]).connect("shop")
session.execute(SimpleStatement("SELECT id FROM items WHERE id = 2", consistency_level=ConsistencyLevel.QUORUM))
`
  const schema = `${createKeyspace('shop', { east: 2 })}CREATE TABLE shop.items (id int PRIMARY KEY);\n`
  const writer = [
    'contact-points=10.0.0.1',
    'local-datacenter=east',
    'keyspace-name=shop',
    'request.consistency=quorum',
  ]
    .map(line => `spring.cassandra.${line}\n`)
    .join('')
  const run = (text: string) =>
    runText(
      {
        ...createCluster({ east: 'abc' }),
        'schema.cql': schema,
        'reader/app.py': text,
        'writer/src/main/resources/application.properties': writer,
      },
      'resilience',
    )
  expect(await run(code)).toContain('raise the replication factor of shop to 3')
  expect(await run(`${code}session.execute("SELECT id FROM items WHERE id = 1")\n`)).toMatch(/could\s+then\s+miss/)
})
