/** What is assumed where no file says otherwise: the serial level, the user, and the statements that code sends. */

import { describe, expect, test } from 'vitest'
import { buildAssertionReport } from '../../../server/src/core/reports/resilience/assertion-report.ts'
import { createSnapshot } from '../../model-check/query-foretell.ts'
import { formatVerdict } from '../../support/verdict-text.ts'
import { runCommand } from '../cli/run-command.ts'
import { createCluster, createKeyspace, type Files, runCheck, runText, simulate } from './simulation-fixtures.ts'

const both = { east: 3, west: 3 }
const schema = `${createKeyspace('shop', both)}CREATE TABLE shop.carts (id int PRIMARY KEY, item text);\n`
const workload =
  'workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [east], strong: local }\n'

function createWorkspace(files: Files, assertion?: string, settings = ''): Files {
  return {
    ...createCluster({ east: 'abc', west: 'abc' }, settings),
    'schema.cql': schema + (settings ? createKeyspace('system_auth', both) : ''),
    'foretell.yaml': `cassandra: "5.0"\n${workload}${assertion ? `assertions:\n  - ${assertion}\n` : ''}`,
    ...files,
  }
}

const listAssertionRules = async (files: Files) =>
  (await runCheck(files)).map(({ rule }) => rule).filter(rule => /^(?:assertions|failure)\//.test(rule))

async function runGate(files: Files, target: string) {
  const { status, output } = await runCommand(
    ['simulate', '--all-up', '--fail-on-outage', '--lose', target],
    Object.entries(files),
  )
  return { status, output: output.replace(/\s+/g, ' ') }
}

const python = (body: string, options = ''): Files => ({
  'app/db.py': `from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
cluster = Cluster(["10.0.0.1"], load_balancing_policy=DCAwareRoundRobinPolicy(local_dc="east")${options})
session = cluster.connect("shop")
session.default_consistency_level = ConsistencyLevel.LOCAL_QUORUM
${body}
`,
})

const java = (body: string, builder = ''): Files => ({
  'app/src/main/java/Shop.java': `import com.datastax.oss.driver.api.core.CqlSession;
class Shop {
  CqlSession session = CqlSession.builder().addContactPoint(new InetSocketAddress("10.0.0.1", 9042))
    .withLocalDatacenter("east").withKeyspace("shop")${builder}.build();
  void run(String other) {
    ${body}
  }
}
`,
})

test('a transaction without a serial level uses SERIAL', async () => {
  const files = createWorkspace({})
  expect(formatVerdict(await simulate(files, '--operation lwt --lose dc:west'))).toMatch(
    /, SERIAL .* fail for clients in east\. .* assumed that clients use SERIAL/,
  )
  for (const assertion of ['shop lwt survives any 1 link', 'shop lwt stays local'])
    expect(await listAssertionRules(createWorkspace({}, assertion))).toEqual(['assertions/failed'])
  expect(await listAssertionRules(createWorkspace({}, 'shop lwt LOCAL_SERIAL survives any 1 link'))).toEqual([])
})

describe('roles', () => {
  const auth = 'authenticator: PasswordAuthenticator\n'
  const login = (user: string) => python('', `, auth_provider=PlainTextAuthProvider(${user}, password)`)

  test.each([
    [{}, auth, []],
    [{}, `${auth}auth_read_consistency_level: QUORUM\n`, ['assertions/failed']],
    [{}, `${auth}auth_read_consistency_level: ONE\n`, ['assertions/undecidable']],
    [login('"cassandra"'), auth, ['assertions/failed']],
    [login('"shop"'), auth, []],
  ])('count for `stays local`, case %#', async (files, settings, rules) => {
    expect(await listAssertionRules(createWorkspace(files, 'shop stays local', settings))).toEqual(rules)
  })

  test.each<Files>([
    java('', '.withCredentials("cassandra", password)'),
    java('', '.withAuthProvider(new ProgrammaticPlainTextAuthProvider("cassandra", password))'),
    {
      'app/db.js': `const cassandra = require('cassandra-driver')
const authProvider = new cassandra.auth.DsePlainTextAuthProvider('cassandra', password)
const client = new cassandra.Client({ contactPoints: ['10.0.0.1'], localDataCenter: 'east', keyspace: 'shop', authProvider })`,
    },
  ])('the superuser fails the gate, case %#', async files => {
    const { status, output } = await runGate(createWorkspace(files, undefined, auth), 'dc:west')
    expect([status, output.includes('the superuser `cassandra` cannot be read')]).toEqual([1, true])
  })

  test.each([
    [{}, 'dc:west', true],
    [login('os.environ["DB_USER"]'), 'dc:west', true],
    [login('os.getenv("DB_USER", "shop")'), 'dc:west', true],
    [login('os.environ["DB_USER"]'), 'west1', false],
    [login('"shop"'), 'dc:west', false],
  ])(
    'an unknown user is an assumption only where the superuser would fail, case %#',
    async (files, target, isAssumed) => {
      const { status, output } = await runGate(createWorkspace(files, undefined, auth), target)
      expect([status, output.includes('This assumes that no client logs in as')]).toEqual([0, isAssumed])
    },
  )

  test('the scorecard and the report of an assertion state that assumption', async () => {
    const files = createWorkspace({}, 'shop survives any 1 link', auth)
    expect((await runText(files, 'resilience')).replace(/\s+/g, ' ')).toContain('no client logs in as the superuser')
    const snapshot = createSnapshot(Object.entries(files).map(([path, text]) => ({ path, text })))
    expect(buildAssertionReport(snapshot)).toMatchObject([
      { verdict: 'kept', because: expect.stringContaining('superuser') },
    ])
  })
})

describe('TRUNCATE', () => {
  test.each([
    python('session.execute("TRUNCATE carts")'),
    python('session.execute("truncate table shop.carts;")'),
    python('session.execute(f"TRUNCATE {table}")'),
    python('session.execute(SimpleStatement("TRUNCATE %s" % table, consistency_level=ConsistencyLevel.ONE))'),
    java('session.execute("TRUNCATE " + other);'),
    java('session.execute(QueryBuilder.truncate("carts").build());'),
    { ...python(''), 'app/reset.py': 'from db import session\nsession.execute("TRUNCATE carts")\n' },
  ])('needs every node, and is named, case %#', async files => {
    const { status, output } = await runGate(createWorkspace(files), 'west1')
    expect(status).toBe(1)
    expect(output).toMatch(/TRUNCATE in \w+\.\w+:\d+ will fail/)
  })

  test.each([
    python('log.error("TRUNCATE failed")'),
    python('status = "Truncate failed"'),
    python('cursor = psycopg2.connect().cursor()\ncursor.execute("TRUNCATE carts")'),
    { ...python(''), 'app/tests/test_db.py': 'from db import session\nsession.execute("TRUNCATE carts")\n' },
  ])('is not seen in a message, in SQL or in a test, case %#', async files => {
    expect((await runGate(createWorkspace(files), 'west1')).status).toBe(0)
  })

  test('fails an assertion without blaming the replication', async () => {
    const files = python('session.execute("TRUNCATE carts")')
    const findings = await runCheck(createWorkspace(files, 'shop survives any 1 node'))
    const messages = findings.flatMap(({ rule, message }) =>
      /^(?:assertions|failure|consistency)\//.test(rule) ? message : [],
    )
    expect(messages).toEqual([expect.stringContaining('TRUNCATE in db.py:6 will fail')])
    expect(await listAssertionRules(createWorkspace(files, 'shop write survives any 1 node'))).toEqual([])
    expect(await listAssertionRules(createWorkspace(files, 'shop stays local'))).toEqual(['assertions/failed'])
    expect(await runText(createWorkspace(files), 'resilience')).not.toContain('survive any one node')
  })
})

describe('a transaction counts', () => {
  const claim = 'INSERT INTO carts (id) VALUES (?) IF NOT EXISTS'

  test.each([
    ['after a comment', python(`session.execute("/* claim */ ${claim}")`)],
    ['after a line comment', python(`session.execute("""\n-- claim\n${claim}""")`)],
    [
      'in a CQL file',
      { ...python('session.prepare(open("sql/claim.cql").read())'), 'app/sql/claim.cql': `-- claim\n${claim};\n` },
    ],
    [
      'in a file with a computed name',
      { ...python('session.prepare(read(f"statements/{name}.cql"))'), 'app/statements/claim.cql': claim },
    ],
    [
      'in a file that another module loads',
      { ...python(''), 'app/texts.py': 'CLAIM = read("claim.cql")\n', 'app/claim.cql': claim },
    ],
    ['in a resource', { ...java('session.prepare(load("/claim.cql"));'), 'app/src/main/resources/claim.cql': claim }],
    [
      'in a YAML file',
      { ...python('texts = yaml.safe_load(open("texts.yaml"))'), 'app/texts.yaml': `claim: >\n  ${claim}\n` },
    ],
    ['in a SQL file', { ...python('session.prepare(read("claim.sql"))'), 'app/claim.sql': claim }],
    ['in a properties file', { ...java(''), 'app/src/main/resources/queries.properties': `claim=${claim}\n` }],
  ])('%s', async (_, files) => {
    const { result, statements } = await simulate(createWorkspace(files), '--lose dc:west')
    expect([result, statements?.map(({ level }) => level)]).toEqual(['fails', ['SERIAL']])
  })

  test('not in a file that no code loads', async () => {
    const files = {
      ...python('run("schema.cql")\ntimer("com.shop.cql")'),
      'runbooks/claim.cql': `${claim};\nTRUNCATE carts;`,
    }
    expect((await simulate(createWorkspace(files), '--lose dc:west')).result).toBe('ok')
  })

  test.each(['claim.cql', 'queries.json'])('as not analyzed if %s cannot be read', async name => {
    const files = createWorkspace(python(`session.prepare(read("${name}"))`))
    expect((await runGate(files, 'west1')).output).toContain(`It may load statements from ${name}`)
  })
})

describe('a level belongs to its statement', () => {
  const all = 'consistency_level=ConsistencyLevel.ALL'

  test.each([
    python(`session.execute(SimpleStatement("CREATE TABLE t (id int PRIMARY KEY)", ${all}))`),
    python(
      'statement = SimpleStatement("ALTER TABLE carts ADD note text")\nstatement.consistency_level = ConsistencyLevel.ALL',
    ),
    python(
      'session.execute(SimpleStatement("SELECT now() FROM system.local", consistency_level=ConsistencyLevel.ONE))',
    ),
    python(`if fresh: session.execute(SimpleStatement("DROP TABLE t", ${all}))`),
    java('session.execute(SchemaBuilder.createTable("t").build().setConsistencyLevel(ConsistencyLevel.ALL));'),
    java(
      'session.execute(SimpleStatement.builder("SELECT * FROM system.peers").setConsistencyLevel(ConsistencyLevel.ONE).build());',
    ),
  ])('a schema change or a health check says nothing about requests, case %#', async files => {
    for (const assertion of ['shop survives any 1 link', 'shop stays local'])
      expect(await listAssertionRules(createWorkspace(files, assertion))).toEqual([])
  })

  test('the level of a read is not that of the writes', async () => {
    const files = createWorkspace(
      python(`session.execute(SimpleStatement("SELECT * FROM carts WHERE id = 1", ${all}))`),
    )
    expect((await simulate(files, '--lose west1 --operation read')).result).toBe('fails')
    expect((await simulate(files, '--lose west1 --operation write')).result).toBe('ok')
  })

  test.each([
    python(
      `def run(query):\n    session.execute(SimpleStatement(query, ${all}))\nquery = "CREATE TABLE t (id int PRIMARY KEY)"`,
    ),
    python(`session.execute(SimpleStatement("DROP TABLE t" if reset else other, ${all}))`),
    java('session.execute(SimpleStatement.newInstance(other).setConsistencyLevel(ConsistencyLevel.ALL));'),
  ])('a level that another statement may get still counts, case %#', async files => {
    expect((await simulate(createWorkspace(files), '--lose west1 --operation write')).result).toBe('fails')
  })
})

test.each([
  ['', '--level LOCAL_QUORUM', 'unknown'],
  ['', '--level LOCAL_ONE', 'ok'],
  [" WITH read_repair = 'NONE'", '--level LOCAL_QUORUM', 'ok'],
])('a read that may repair a table%s with a view, %s, is %s', async (option, level, result) => {
  const files = {
    ...createCluster({ east: 'aabbcc' }, 'materialized_views_enabled: true'),
    'schema.cql': `${createKeyspace('shop', { east: 3 })}CREATE TABLE shop.t (id int PRIMARY KEY, v int)${option};
CREATE MATERIALIZED VIEW shop.by_v AS SELECT * FROM shop.t WHERE v IS NOT NULL AND id IS NOT NULL PRIMARY KEY (v, id);`,
  }
  expect((await simulate(files, `--lose rack:east/a --operation read ${level}`)).result).toBe(result)
})
