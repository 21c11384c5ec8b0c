/** What certainly stops a first start is an error, what may stop it is on the list, and advice names its cost. */
import { describe, expect, test } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runOnFixture } from '../../support/run-fixture.ts'

function check(fixture: string, notDeployed = true) {
  const files = parseFixture(fixture).files.map(({ path, text }) => ({ path, text }))
  const report = analyse(files, { notDeployed }).check
  const getSeverity = (rule: string) => report.findings.find(finding => finding.rule === rule)?.severity
  return { ...report, getSeverity }
}

const three = '#- cluster: 1x3\n'
const keyspace = (name: string, factors = "'dc1': 3", verb = 'CREATE') =>
  `${verb} KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const python = '#- app/web.py\nfrom cassandra.cluster import Cluster\nCluster(["10.20.1.11"]).connect("Depot")\n'
const capitals = `${three}#- schema.cql\n${keyspace('Depot')}${python}`
const withLogin = (statement: string, user: string, more = '') => `${three}#- dc1/*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- schema.cql
${keyspace('system_auth', "'dc1': 3", 'ALTER')}${keyspace('depot')}${statement};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.load-balancing-policy.local-datacenter = dc1
  basic.session-keyspace = depot
  advanced.auth-provider { class = PlainTextAuthProvider, username = ${user}, password = \${PASSWORD} }
  ${more}
}
`
const createRole = (name: string) => `CREATE ROLE ${name} WITH LOGIN = true AND PASSWORD = '\${PASSWORD}'`

describe('what stops a first start', () => {
  const node = `${three}#- app/index.js
const cassandra = require('cassandra-driver')
const client = new cassandra.Client({ contactPoints: ['10.20.1.11', '10.20.1.12'] })
`
  test.each([
    ['client/keyspace-not-created', capitals, 'warning'],
    ['client/unknown-datacenter', node, 'info'],
    ['client/authentication-mismatch', withLogin(createRole('depotApp'), 'depotApp'), 'warning'],
    ['security/role-without-login', withLogin("CREATE ROLE app WITH PASSWORD = 'a'", 'app'), 'warning'],
  ])('%s is an error only then', (rule, fixture, usual) => {
    expect([check(fixture).getSeverity(rule), check(fixture).firstStart]).toEqual(['error', undefined])
    expect(check(fixture, false).getSeverity(rule)).toBe(usual)
  })

  test('an overruled finding keeps its severity, and is not on the list', () => {
    const { getSeverity, firstStart } = check(
      `${capitals}#- foretell.yaml\nrules:\n  client/keyspace-not-created: warning\n`,
    )
    expect(getSeverity('client/keyspace-not-created')).toBe('warning')
    expect(JSON.stringify(firstStart)).not.toMatch(/can stop the start|CREATE KEYSPACE/)
  })

  test('on a laptop, it keeps its severity and joins the list', () => {
    const compose = '#- compose.yaml\nservices:\n  db:\n    image: cassandra:5.0\n    ports: ["9042:9042"]\n'
    const client = python.replace('10.20.1.11', '127.0.0.1')
    const { getSeverity, firstStart } = check(
      `${compose}#- schema.cql\n${keyspace('Depot', "'datacenter1': 1")}${client}`,
    )
    expect(getSeverity('client/keyspace-not-created')).toBe('warning')
    expect(firstStart!.checklist[0]).toMatch(/^The finding at app\/web.py:2 can stop the start/)
  })

  test('what a variable may mend joins the list', () => {
    const override = `advanced.auth-provider.username = \${?DB_USER}`
    const { getSeverity, firstStart } = check(withLogin(createRole('depotApp'), 'depotApp', override))
    expect(getSeverity('client/authentication-mismatch')).toBe('info')
    expect(firstStart!.checklist[0]).toContain('cannot log in as depotApp')
  })

  test('a fault that a baseline hides fails the run, and has no order beside it', async () => {
    const entry = check(capitals).findings.find(({ rule }) => rule === 'client/keyspace-not-created')!.id
    const baseline = `#- foretell.yaml\nbaseline: known.json\n#- known.json\n${JSON.stringify({ version: 2, findings: [entry] })}\n`
    const { status, output } = await runOnFixture('check --not-deployed', capitals + baseline)
    expect([status, output]).toEqual([1, expect.stringContaining('Do not start')])
    expect(output).not.toContain('Start the nodes')
  })
})

test.each([
  [createRole("'depotApp'"), 'depotApp'],
  [createRole('"depotApp"'), 'depotApp'],
  [createRole('depotApp'), 'depotapp'],
  [createRole('other'), 'depotApp'],
  [`${createRole('depotApp')};\n${createRole('"depotApp"')}`, 'depotApp'],
  ["CREATE USER depotApp WITH PASSWORD 'a'", 'depotApp'],
])('after %s, a login as %s is not reported', (statement, user) => {
  expect(check(withLogin(statement, user)).getSeverity('client/authentication-mismatch')).toBeUndefined()
})

describe('a name of another host', () => {
  const findStale = (names: readonly string[], line = (name: string) => `hints_directory: /srv/${name}/hints`) => {
    const patches = names.map((name, index) => `#- dc1/db${index + 1}/cassandra.yaml (patch)\n${line(name)}\n`)
    const { findings } = check(`#- cluster: 1x${names.length}\n${patches.join('')}`)
    return findings.flatMap(({ rule, headline }) => (rule === 'identity/unfinished-copy' ? headline : []))
  }

  test('is reported where the siblings have their own', () => {
    expect(findStale(['db1', 'db2', 'db2'])).toEqual([expect.stringMatching(/^Host db3 names host db2/)])
  })

  test.each([
    ['each has its own', ['db1', 'db2', 'db3']],
    ['all share one', ['db1', 'db1', 'db1']],
    ['most share one', ['db1', 'db1', 'db1', 'db1', 'db5']],
    ['it is no host', ['db1', 'db2', 'db22']],
  ])('is not reported if %s', (_, names) => {
    expect(findStale(names)).toEqual([])
  })
})

test('the bulk fix does not choose between -Xms and -Xmx', async () => {
  const heaps = ['12G', '12G', '6G'].map(
    (max, index) => `#- dc1/db${index + 1}/jvm-server.options\n-Xms12G\n-Xmx${max}\n`,
  )
  const { output } = await runOnFixture('check --not-deployed --fix', three + heaps.join(''))
  expect(output).toContain('Two lines conflict')
})

test('LOCAL_QUORUM at RF 2 names the failure that it stops surviving', () => {
  const client = `#- app/web.py
from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
from cassandra.policies import DCAwareRoundRobinPolicy
from cassandra.query import SimpleStatement
session = Cluster(["10.20.1.11"], load_balancing_policy=DCAwareRoundRobinPolicy(local_dc="dc1")).connect("depot")
session.execute(SimpleStatement("INSERT INTO bins (id) VALUES (1)", consistency_level=ConsistencyLevel.QUORUM))
`
  const findHelp = (size: number) =>
    check(
      `#- cluster: 2x${size}\n#- schema.cql\n${keyspace('depot', `'dc1': ${size}, 'dc2': ${size}`)}${client}`,
    ).findings.find(({ rule }) => rule === 'failure/lost-with-one-datacenter')!.help
  expect(findHelp(2)).toMatch(/^Use LOCAL_QUORUM.*one node is down, unless you also raise the RF to 3/)
  expect(findHelp(3)).not.toContain('one node')
})

test.each([
  ['a wrong level', 'basic.request.consistency = LOCAL_QUORM', true],
  ['a wrong timeout', 'basic.request.timeout = 2 secs', false],
  ['TLS that the nodes lack', 'advanced.ssl-engine-factory.class = DefaultSslEngineFactory', false],
])('advice on the RF beside %s', (_, line, waits) => {
  const fixture = withLogin(createRole('app'), 'app', `basic.request.consistency = LOCAL_QUORUM\n${line}`)
  const { findings } = check(fixture.replace(keyspace('depot'), keyspace('depot', "'dc1': 2")))
  expect(findings.some(({ help }) => help.startsWith('First fix'))).toBe(waits)
})
