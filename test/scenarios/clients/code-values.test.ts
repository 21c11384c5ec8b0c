/** Tests how the settings in source code are resolved, and how a client is tied to its cluster. */

import { describe, expect, test } from 'vitest'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { isIrrelevantFile } from '../../../server/src/core/syntax/file-kind.ts'
import { parseFixture } from '../../support/fixture.ts'
import { unwrap } from '../../support/unwrap.ts'
import {
  go,
  hosts,
  java,
  judgeStrictly,
  listClientFindings,
  listGaps,
  load,
  node,
  python,
  readClients,
  simulateWrites,
  springData,
  twoDatacenters,
} from './client-fixtures.ts'

const java3 = (code: string, file?: string) => java(code, 'com.datastax.driver.core.*', file)
const judge = (text: string, ...lose: string[]) =>
  unwrap(buildFailureReport(load(text), { lose })).report.clusters[0]!.result
const readColumn = (text: string, column: number) => readClients(text).map(row => row.split(' | ')[column])
const compose = (variables: string) =>
  `#- compose.yaml\nservices:\n  api: { build: app, environment: { ${variables} } }\n`

describe('a host', () => {
  test.each([
    python("HOSTS = ['a']\nCluster(HOSTS)"),
    python("host: str = 'a'\ncontact_points = [host]\nCluster(contact_points=contact_points)"),
    python(
      "self.hosts = os.environ.get('HOSTS', 'a').split(',')\nCluster(self.hosts, port=int(os.getenv('P', '9042')))",
    ),
    python("Cluster([os.getenv('HOST') or 'a'])"),
    python("Cluster([os.environ['HOST']])") + compose('HOST: a'),
    node("const contactPoints = (process.env.HOSTS ?? 'a').split(',')\nnew Client({ contactPoints })"),
    node("new Client({ contactPoints: [process.env.HOST || 'b'] })") + compose('HOST: a'),
    go('const (\nhost = "a"\nother = "b"\n)\ngocql.NewCluster(host)'),
    go('host := os.Getenv("HOST")\nif host == "" {\nhost = "a"\n}\ngocql.NewCluster(host)'),
    go('gocql.NewCluster(strings.Split(os.Getenv("HOSTS"), ",")...)') + compose('HOSTS: a'),
    java3(
      'private static final String HOST = System.getenv().getOrDefault("H", "a");\nCluster.builder().addContactPoint(HOST);',
    ),
  ])('is resolved: %s', text => expect(readColumn(text, 0)).toEqual(['a:9042']))

  test.each([
    python("host = 'a'\nhost = 'b'\nCluster([host])"),
    python("host = 'a'\ndef connect(host):\n  Cluster([host])"),
    python("host = 'a'\nfor host in others:\n  Cluster([host])"),
    python("hosts = ['a']\nhosts.append(other)\nCluster(hosts)"),
    python("host = 'a'\nCluster([settings.host])"),
    python('a = b\nb = a\nCluster(a)'),
    python("Cluster([os.getenv('HOST')])", 'other/db.py') + compose('HOST: a'),
    node("const host = 'a'\nconst open = ({ host }) => new Client({ contactPoints: [host] })"),
    java3('private String host = "a";\nCluster.builder().addContactPoint(host);'),
    java3('Builder builder = Cluster.builder();\nhosts.forEach(builder::addContactPoint);'),
  ])('stays unknown: %s', text => expect(readColumn(text, 0)).toEqual(['?']))

  test('each container with other values is a client', () => {
    const text = `${node("new Client({ contactPoints: ['a'], localDataCenter: process.env.DC })")}${compose('DC: dc1')}  west: { build: app, environment: { DC: dc2 } }\n`
    expect(readColumn(text, 2)).toEqual(['dc1', 'dc2'])
  })
})

describe('an assumed cluster', () => {
  const client = (points: string, datacenter = "'dc1'") =>
    node(`new Client({ contactPoints: ${points}, localDataCenter: ${datacenter}, keyspace: 'shop' })`)

  test.each(['hosts', "[process.env.HOST || 'localhost']"])(
    'settles the verdict for %s, and a strict result keeps the default requests',
    points => {
      expect(judge(twoDatacenters + client(points), 'db1')).toBe('ok')
      expect(judgeStrictly(twoDatacenters + client(points), 'db1', 'db2')).toBe('fails')
    },
  )

  test.each(["['elsewhere']", "['elsewhere', other]"])('is not assumed by a strict result for %s', points => {
    expect(judgeStrictly(twoDatacenters + client(points), 'db1')).toBe('unknown')
  })

  test('gives a warning at most, which names the assumption', () => {
    const finding = load(twoDatacenters + client('hosts', "'DC1'")).findings.find(
      ({ rule }) => rule === 'client/unknown-datacenter',
    )
    expect(finding).toMatchObject({
      severity: 'warning',
      detail: expect.stringContaining('assumed to use this cluster'),
    })
  })

  test('is the only one with the keyspace', () => {
    const stack = (folder: string, keyspace: string) => `#- ${folder}/compose.yaml
services: { db: { image: "cassandra:5.0", environment: { CASSANDRA_CLUSTER_NAME: ${folder} } } }
#- ${folder}/schema.cql
CREATE KEYSPACE ${keyspace} WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
`
    const count = (other: string) =>
      load(stack('a', other) + stack('b', 'shop') + client('hosts')).clusters.map(({ clients }) => clients.length)
    expect([count('logs'), count('shop')]).toEqual([
      [0, 1],
      [0, 0],
    ])
  })

  test('an unknown datacenter is tried in each that has replicas', () => {
    const text = twoDatacenters + client('hosts', 'name')
    expect(['db1', 'dc:dc1', 'dc:dc2'].map(target => judge(text, target))).toEqual(['ok', 'fails', 'fails'])
    expect(judge(text.replace(", 'dc2': 3", ''), 'dc:dc2')).toBe('ok')
  })
})

describe('a level outside the known places', () => {
  const sessions =
    python(`Cluster([${hosts}]).connect('shop')`) +
    java3(`Cluster.builder().addContactPoints(${hosts}).build().connect("shop");`) +
    node(`new Client({ contactPoints: [${hosts}], localDataCenter: 'dc1', keyspace: 'shop' })`) +
    go(`c := gocql.NewCluster(${hosts})\nc.Keyspace = "shop"`)

  test.each([
    '#- app/users.py\nfrom db import ConsistencyLevel\nSimpleStatement(query, None, ConsistencyLevel.ALL)',
    '#- app/users.py\nclass User(Model):\n  __consistency__ = ALL',
    "#- app/settings.py\nOPTIONS = {'consistency': 'ALL'}",
    '#- app/users.js\nrun(query, { consistency: types.consistencies.all })',
    '#- app/levels.go\nimport "github.com/gocql/gocql"\nconst strong = gocql.All',
    '#- app/levels.go\nc.Consistency.UnmarshalText([]byte("ALL"))',
    java3('@Table(name = "orders", writeConsistency = "ALL") class Order {}', 'Order.java'),
    java3('map.put(TypedDriverOption.REQUEST_CONSISTENCY, "ALL");', 'Options.java'),
    java3('import static com.datastax.driver.core.ConsistencyLevel.ALL;\nrun(query, ALL);', 'Run.java'),
  ])('counts: %s', file => {
    expect(parseFixture(file).files.filter(isIrrelevantFile)).toEqual([])
    expect(judge(twoDatacenters + sessions + file, 'db6')).toBe('fails')
  })

  test.each([
    java3('@OneToMany(cascade = CascadeType.ALL) List<Item> items = rows.all();', 'Order.java'),
    '#- app/users.ts\nfunction run(consistency: any) { return Promise.all(rows) }',
    "#- app/users.py\n# ConsistencyLevel.ALL\nprint('the consistency is not ALL')\nkind = 'SERIAL'",
    '#- app/test_users.py\nlevel = ConsistencyLevel.ALL',
    '#- vendor/users.py\nlevel = ConsistencyLevel.ALL',
  ])('does not count: %s', file => expect(judge(twoDatacenters + sessions + file, 'db6')).toBe('ok'))

  test.each(['LEVELS = [CL.ONE, CL.QUORUM, CL.ALL]', 'if level == ConsistencyLevel.ALL: pass', 'kind = Queue.QUORUM'])(
    'is listed: %s',
    line => {
      expect(listGaps(`${twoDatacenters}${sessions}#- app/users.py\n${line}`)).toEqual([
        expect.stringContaining('A consistency level'),
      ])
    },
  )
})

test.each([
  [go('c := gocql.NewCluster("a")\nif dev {\n\tc.Consistency = gocql.One\n}'), 'QUORUM,statements at ONE'],
  [go('if s == nil {\n\tc := gocql.NewCluster("a")\n\tc.Consistency = gocql.One\n}'), 'ONE'],
  [
    python("Cluster(['a'], execution_profiles={'strong': ExecutionProfile(consistency_level=CL.ALL)})"),
    'LOCAL_ONE,statements at ALL',
  ],
  [
    java3(
      'Cluster.builder().withQueryOptions(new QueryOptions().setFetchSize(1).setConsistencyLevel(ConsistencyLevel.TWO));',
    ),
    'TWO',
  ],
  [
    java3('QueryOptions o = new QueryOptions();\no.setConsistencyLevel(ConsistencyLevel.TWO);\nCluster.builder();'),
    'TWO',
  ],
])('the default level of %s', (text, levels) => expect(readColumn(text, 4)).toEqual([levels]))

describe('frameworks', () => {
  const graph = `${twoDatacenters}#- janusgraph.properties\nstorage.backend=cql\nstorage.hostname=10.20.1.11,10.20.1.12\nstorage.cql.keyspace=shop\n`

  test('JanusGraph and Spring Data default to datacenter1', () => {
    const config = java(
      'class Db extends AbstractCassandraConfiguration {\nString getKeyspaceName() { return "shop"; }\nString getContactPoints() { return "10.20.1.11,10.20.1.12"; } }',
      springData,
    )
    expect(listClientFindings(graph + config)).toEqual([
      'info client/unknown-datacenter janusgraph.properties',
      'info client/unknown-datacenter Db.java',
    ])
  })

  test('JanusGraph needs QUORUM at any level', () => {
    const levels = ['read', 'write'].map(kind => `storage.cql.${kind}-consistency-level=LOCAL_QUORUM\n`).join('')
    expect(simulateWrites(`${graph}${levels}storage.cql.local-datacenter=dc1\n`, 'dc:dc2')).toContain(
      'QUORUM from dc1 fails',
    )
  })
})

test('a failover that is not simulated is unknown, unless it could not help', () => {
  const text =
    twoDatacenters +
    python(`s = Cluster([${hosts}], load_balancing_policy=DCAwareRoundRobinPolicy('dc1', n)).connect('shop')`)
  expect(judge(text, 'dc:dc1')).toBe('unknown')
  expect(judge(`${text}s.default_consistency_level = CL.QUORUM`, 'dc:dc1')).toBe('fails')
})

test('round robin does not stay local', () => {
  const client = go(`c := gocql.NewCluster(${hosts})\nc.Keyspace = "shop"\nc.Consistency = gocql.LocalQuorum`)
  const rules = load(`${twoDatacenters}${client}#- foretell.yaml\nassertions: [shop stays local]`).findings.map(
    ({ rule }) => rule,
  )
  expect(rules).toEqual(expect.arrayContaining(['assertions/failed', 'client/remote-coordinators']))
  expect(rules).not.toContain('consistency/read-may-miss-write')
})

test.each([
  python("Cluster(['a'], auth_provider=PlainTextAuthProvider(username=os.getenv('USER', 'ROLE'), password=secret))"),
  node("new Client({ contactPoints: ['a'], credentials: { username: 'ROLE', password } })"),
  go('c := gocql.NewCluster("a")\nc.Authenticator = gocql.PasswordAuthenticator{Username: "ROLE"}'),
  java('CqlSession.builder().withAuthCredentials("ROLE", secret);'),
  java3('Cluster.builder().withCredentials("ROLE", secret);'),
  '#- janusgraph.properties\nstorage.backend=cql\nstorage.hostname=a\nstorage.username=ROLE\n',
])('the default superuser is recognized: %s', text => {
  const read = (role: string) => load(twoDatacenters + text.replace('ROLE', role)).clients[0]!.user
  expect([read('cassandra'), read('shop')]).toMatchObject([{ value: 'cassandra' }, { value: 'shop' }])
})
