/** Tests clients that are set up in source code. */

import { describe, expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { getLineText } from '../../../server/src/core/source/line-index.ts'
import { isIrrelevantFile } from '../../../server/src/core/syntax/file-kind.ts'
import { isEvidenceOfClusterOrMesh } from '../../../server/src/core/syntax/workspace-evidence.ts'
import { redactQuotedLine } from '../../../server/src/core/workspace/quoting/quoted-lines.ts'
import { checkFix } from '../../support/check.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { unwrap } from '../../support/unwrap.ts'
import {
  driverFile,
  go,
  hosts,
  java,
  listClientFindings,
  listGaps,
  load,
  node,
  python,
  readClients,
  simulateWrites,
  springData,
  springFile,
  twoDatacenters,
} from './client-fixtures.ts'

describe('settings', () => {
  test.each([
    [
      python("c = Cluster(['a', 'B'], 9043)\nc.connect('Shop')"),
      'a:9043,b:9043 | Shop | absent | inferring | LOCAL_ONE',
    ],
    [python("Cluster([('a', 1), host]).connect(keyspace=name)"), 'a:1,? | unknown | absent | inferring | LOCAL_ONE'],
    [python("cluster = Cluster(['a'])\nsqlite3.connect('file')"), 'a:9042 | absent | absent | inferring | LOCAL_ONE'],
    [python("Cluster(['a'], **options)"), 'a:unknown | unknown | unknown | inferring | unknown'],
    [python("Cluster(['a'], load_balancing_policy=create())"), 'a:9042 | absent | absent | custom | LOCAL_ONE'],
    [python("connection.setup(['a'], 'shop', consistency=CL.ONE)"), 'a:9042 | shop | absent | inferring | ONE'],
    [
      python(`p = ExecutionProfile(load_balancing_policy=DCAwareRoundRobinPolicy('x', used_hosts_per_remote_dc=0),
  consistency_level=ConsistencyLevel.TWO)
Cluster(contact_points=['a'], execution_profiles={EXEC_PROFILE_DEFAULT: p})
SimpleStatement(q, consistency_level=ConsistencyLevel.ALL)`),
      'a:9042 | absent | x | inferring | TWO,statements at ALL',
    ],
    [
      node(`new Client({ contactPoints: ['a:1', 'b'], localDataCenter: 'x', keyspace, protocolOptions: { port: 2 },
  queryOptions: { consistency: types.consistencies.localQuorum } })
new pg.Client({ port: 5432 })`),
      'a:1,b:2 | unknown | x | default | LOCAL_QUORUM',
    ],
    [node("new Client({ contactPoints: ['a'], ...rest })"), 'a:unknown | unknown | unknown | default | unknown'],
    [
      go('c := gocql.NewCluster("a", "b")\nc.Keyspace = "shop"\nserver.Port = 80'),
      'a:9042,b:9042 | shop | absent | basic | QUORUM',
    ],
    [
      go(`c := gocql.NewCluster(hosts...)
c.Consistency = gocql.LocalOne
c.PoolConfig.HostSelectionPolicy = gocql.TokenAwareHostPolicy(gocql.DCAwareRoundRobinPolicy("x"))
s.Query(q).Consistency(gocql.EachQuorum).Exec()`),
      '? | absent | x | preferring | LOCAL_ONE,statements at EACH_QUORUM',
    ],
    [
      java(`var s = CqlSession.builder()
  .addContactPoints(List.of(new InetSocketAddress("a", 1), InetSocketAddress.createUnresolved("b", port)))
  .withLocalDatacenter("x").withKeyspace(CqlIdentifier.fromCql("shop"))
  .withConfigLoader(loader().withString(DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM").build()).build();`),
      'a:1,b:unknown | shop | x | default | QUORUM',
    ],
    [
      java(
        'Cluster.builder().addContactPoints("a", "b").withPort(1).build().connect("shop");',
        'com.datastax.driver.core.*',
      ),
      'a:1,b:1 | shop | absent | inferring | LOCAL_ONE',
    ],
    [
      java(
        `protected String getKeyspaceName() { return "shop"; }
protected String getContactPoints() { return "a,b"; }
protected String getLocalDataCenter() { return "x"; }`,
        springData,
      ),
      'a:9042,b:9042 | shop | x | inferring | LOCAL_ONE',
    ],
    [
      java(
        'override fun getKeyspaceName() = "shop"\noverride fun getContactPoints(): String = "a"',
        springData,
        'Db.kt',
      ),
      'a:9042 | shop | absent | inferring | LOCAL_ONE',
    ],
  ])('%s', (text, expected) => expect(readClients(text)).toEqual([expected]))

  test.each(['NAME', "os.getenv('DC')", "'x' + suffix", "f'{name}'", "'x'\n  if test else 'dc1'", "'x'.upper()"])(
    'the datacenter %s is unknown',
    value => {
      const text =
        twoDatacenters + python(`Cluster([${hosts}], load_balancing_policy=DCAwareRoundRobinPolicy(${value}))`)
      expect(listClientFindings(text)).toEqual([])
      expect(load(text).clients[0]!.profiles[0].loadBalancing.localDatacenter.kind).toBe('unknown')
    },
  )

  test('two sessions do not share their settings', () => {
    const text = node(`new Client({ contactPoints: ['a'], localDataCenter: 'x' })
new Client({ contactPoints: ['b'], localDataCenter: 'y' })`)
    expect(readClients(text)).toEqual([
      'a:9042 | absent | x | default | LOCAL_ONE',
      'b:9042 | absent | y | default | LOCAL_ONE',
    ])
  })

  test("a builder falls back on the driver's file", () => {
    const text =
      driverFile('basic.request.consistency = ALL') + java('CqlSession.builder().withLocalDatacenter("dc2");')
    expect(readClients(text)[1]).toBe('10.20.1.11:9042,10.20.1.12:9042 | shop | dc2 | default | ALL')
    expect(readClients(driverFile() + java('CqlSession.builder().build();'))).toHaveLength(1)
  })
})

describe('a wrong datacenter', () => {
  const cluster = `c := gocql.NewCluster(${hosts})`
  const policy = 'c.PoolConfig.HostSelectionPolicy = gocql.DCAwareRoundRobinPolicy("x")'
  test.each([
    [node(`new Client({ contactPoints: [${hosts}], localDataCenter: 'x' })`), ['error']],
    [go(`${cluster}\n${policy}`), ['warning']],
    [go(`${cluster}\n${policy}\nc.HostFilter = gocql.DataCentreHostFilter("x")`), ['error']],
  ])('%s', (text, severities) => {
    const findings = listClientFindings(twoDatacenters + text)
    expect(findings.map(finding => finding.split(' client/unknown-datacenter')[0])).toEqual(severities)
  })

  test('has a fix for every place that names it', () => {
    const text = `#- cluster: 1x3\n${go(`${cluster}\n${policy}\nc.HostFilter = gocql.DataCentreHostFilter("x")`)}`
    checkFix('client/unknown-datacenter', text, text.replaceAll('"x"', '"dc1"'))
  })

  test('is quoted without the other strings and the comment of its line', () => {
    const line = "connect('x', login('admin', 'hunter2')) # or hunter3"
    const file = { path: 'db.py', text: `import cassandra\n${line}\n` }
    expect(redactQuotedLine(file, 1, { start: 9, end: 10 })).toBe(
      "connect('x', login('•••••', '•••••••')) • •• •••••••",
    )
  })
})

describe('simulation', () => {
  test("gocql's default fails with either datacenter", () => {
    const text = twoDatacenters + go(`c := gocql.NewCluster(${hosts})\nc.Keyspace = "shop"`)
    expect(simulateWrites(text, 'dc:dc2')).toContainEqual(expect.stringMatching(/^QUORUM from dc1.* fails$/))
  })

  test.each([
    ['a level that the session states replaces', 's.default_consistency_level = ConsistencyLevel.ONE', 'ok'],
    ["the driver's default does not replace", '', 'fails'],
    ['the level of one statement does not replace', 'SimpleStatement(q, consistency_level=CL.ONE)', 'fails'],
  ])('in a strict result, %s the assumed LOCAL_QUORUM', (_name, line, expected) => {
    const text = python(`s = Cluster([${hosts}]).connect('shop')\n${line}`)
    const { report } = unwrap(buildFailureReport(load(twoDatacenters + text), { lose: ['db1', 'db2'], strict: 'gate' }))
    expect(report.clusters[0]!.result).toBe(expected)
  })

  test("Spring Data's annotation adds requests to the client of its module", () => {
    const text =
      twoDatacenters + springFile('dc1') + java('@Consistency(ConsistencyLevel.ALL) Order find();', springData)
    expect(simulateWrites(text, 'db6')).toContain('ALL from dc1 fails')
  })

  test('a statement is of a kind that accepts its level', () => {
    const text = python(`Cluster([${hosts}]).connect('shop')
a.consistency_level = ConsistencyLevel.ANY
b.consistency_level = ConsistencyLevel.SERIAL`)
    expect(load(twoDatacenters + text).findings.filter(({ severity }) => severity === 'error')).toEqual([])
  })
})

describe('what is not understood', () => {
  const workload = (level: string) => `#- foretell.yaml\nworkloads: [{ keyspace: shop, read: ${level} }]\n`
  test.each([
    python('Cluster(hosts)'),
    python(`Cluster([${hosts}]).connect('shop').default_consistency_level = level`),
    python('') + python('', 'app/models.py'),
    '#- app/Db.cs\nusing Cassandra;\n',
    '#- app/Cargo.toml\n[dependencies]\nscylla = "1"\n',
    "#- app/Gemfile\ngem 'cassandra-driver'\n",
  ])('is listed once, until a workload describes it: %s', text => {
    expect(listGaps(twoDatacenters + text)).toEqual([expect.stringContaining('as a workload in foretell.yaml')])
    expect(listGaps(twoDatacenters + text + workload('ONE'))).toEqual([])
  })

  test('a literal level needs a workload at that level', () => {
    const text = twoDatacenters + python('Cluster(hosts)\nq.consistency_level = ConsistencyLevel.ALL')
    expect(listGaps(text + workload('ONE'))).toEqual([expect.stringContaining('Describe its requests at ALL')])
    expect(listGaps(text + workload('ALL'))).toEqual([])
  })

  test.each([
    python('Cluster(hosts)', 'app/test_db.py'),
    python('Cluster(hosts)', 'examples/db.py'),
    python('', 'vendor/db.py'),
    python("Cluster(cloud={'secure_connect_bundle': path})"),
    "#- app/db.py\n# from cassandra.cluster import Cluster\nCluster(['10.20.1.11'])\n",
  ])('is no client: %s', text => {
    expect(listGaps(twoDatacenters + text)).toEqual([])
    expect(load(twoDatacenters + text).clusters[0]!.clients).toEqual([])
  })
})

test.each([
  ['db.py', "from sklearn import Cluster\nCluster(['cassandra'])"],
  ['db.js', "new Client({ contactPoints: ['cassandra'] })"],
  ['Cargo.toml', 'description = "Not for Cassandra"'],
])('%s without a driver is dropped and starts no server', (path, text) => {
  expect(isIrrelevantFile({ path, text })).toBe(true)
  expect(isEvidenceOfClusterOrMesh({ path, text })).toBe(false)
})

test.each([
  ['db.py', 'import cassandra'],
  ['db.js', "require('cassandra-driver')"],
  ['db.go', 'import "github.com/gocql/gocql"'],
  ['db.go', 'import gocql "github.com/apache/cassandra-gocql-driver/v2"'],
  ['Db.java', 'import com.datastax.driver.core.Cluster;'],
  ['Db.kt', 'import com.datastax.oss.driver.api.core.CqlSession'],
  ['Db.scala', 'import com.datastax.spark.connector._'],
  ['Db.cs', 'using Cassandra;'],
])('the scan keeps %s with %s', (path, text) => expect(isIrrelevantFile({ path, text })).toBe(false))

test('a literal level has the quorum hover and the lens', () => {
  const snapshot = load(
    twoDatacenters + go(`c := gocql.NewCluster(${hosts})\nc.Keyspace = "shop"\nc.Consistency = gocql.Two`),
  )
  const offset = snapshot.parsed.get('app/db.go')!.file.text.indexOf('gocql.Two')
  expect(getHover(snapshot, 'app/db.go', offset)?.markdown).toContain('Keyspace **shop**')
  expect(getCodeLenses(snapshot, 'app/db.go').map(({ span }) => span.start)).toEqual([offset])
})

test('the findings on many keyspace statements share one redacted copy of their file', () => {
  const create = (name: string) =>
    `run("CREATE KEYSPACE ${name} WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}", "secret")`
  const { findings } = load(`#- cluster: 1x3\n#- schema.py\n${create('a')}\n${create('b')}\n`)
  const [first, second] = findings.filter(({ rule }) => rule === 'replication/single-copy').map(({ span }) => span.file)
  expect(second).toBe(first)
  expect(getLineText(first!, 1)).toMatch(/^ +CREATE KEYSPACE b .*\} +$/)
})
