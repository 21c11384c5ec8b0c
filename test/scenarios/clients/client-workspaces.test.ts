/** Tests that client files never weaken a result, and that ordinary projects get the right findings. */
import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { getClientResilienceRows } from '../../../server/src/core/plans/safety/step-tolerance.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { buildNodesReport } from '../../../server/src/core/reports/nodes/nodes-report.ts'
import { buildResilienceReport } from '../../../server/src/core/reports/resilience/resilience-report.ts'
import { getRestartPlan } from '../../../server/src/core/simulation/verdict/restart-plan.ts'
import { unwrap } from '../../support/unwrap.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import {
  driverFile,
  listClientFindings,
  listGaps,
  load,
  simulateWrites,
  springFile,
  twoDatacenters,
} from './client-fixtures.ts'

const two = 'basic.request.consistency = TWO'
const remoteNodes = 'load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 2'
const withHosts = (file: string, hosts: string) => file.replace('10.20.1.11, 10.20.1.12', hosts)
const service = (...lines: readonly string[]) =>
  `#- compose.yaml\nservices:\n  web:\n    build: ./shop\n    ${lines.join('\n    ')}\n`

describe('results', () => {
  test('a client at the default level does not widen the restart batches', () => {
    const getBatches = (text: string) => getRestartPlan(load(text).clusters[0]!).batches
    expect(getBatches(twoDatacenters + driverFile())).toEqual(getBatches(twoDatacenters))
  })

  test.each([
    [[two], 2],
    [[two, `advanced.${remoteNodes}`], 4],
  ])('a driver with %j tolerates %d node failures', (lines, count) => {
    const snapshot = load(twoDatacenters + driverFile(...lines))
    const { rows } = unwrap(buildResilienceReport(snapshot, {})).report.clusters[0]!
    const row = rows.find(({ level, clientDatacenter }) => level === 'TWO' && clientDatacenter === 'dc1')
    expect(row!.tolerates.nodes).toBe(count)
    expect(getClientResilienceRows(snapshot.clusters[0]!)[0]!.tolerates.nodes).toBe(count)
  })

  test('execution profiles that share a request list their datacenter once', () => {
    const client = driverFile(two, 'profiles.strict.basic.request.serial-consistency = SERIAL')
    expect(simulateWrites(twoDatacenters + client, 'db1')).toEqual(['TWO from dc1 survives'])
  })

  test('the outage check still covers a keyspace without a client', () => {
    const schema = `${twoDatacenters}CREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};\n`
    const request = { lose: ['db1'], allUp: true, failOnOutage: true }
    const { gate } = unwrap(buildFailureReport(load(schema + driverFile()), request)).report
    expect(gate!.reasons).toEqual([expect.stringContaining('logs')])
  })

  test('the outage check says that a client has only a default level', () => {
    const request = { lose: ['db1'], allUp: true, failOnOutage: true }
    const { gate } = unwrap(buildFailureReport(load(twoDatacenters + driverFile()), request)).report
    expect(gate!.notes).toContainEqual(expect.stringContaining('do not show its requests'))
  })

  test('a client without a keyspace is assumed to use the only one', () => {
    const text = twoDatacenters + driverFile('basic.request.consistency = ALL', 'basic.session-keyspace = null')
    expect(simulateWrites(text, 'dc:dc2')).toEqual(['ALL from dc1 fails'])
    expect(listGaps(text)).toEqual([expect.stringContaining('`shop` is assumed')])
    expect(load(text).findings.filter(({ rule, severity }) => /^failure/.test(rule) && severity !== 'info')).toEqual([])
  })

  test('a level that only old versions of Spring Boot read is unknown', () => {
    const file = springFile('dc1', 'consistency-level: all').replace('cassandra:', 'data.cassandra:')
    expect(simulateWrites(twoDatacenters + file, 'db1')).toEqual([])
  })
})

describe('findings', () => {
  test('a variable of the container wins over those that were not read', () => {
    const compose = service('env_file: missing.env', 'environment: [SPRING_CASSANDRA_LOCAL_DATACENTER=DC1]')
    expect(listClientFindings(twoDatacenters + springFile('dc1') + compose)).toEqual([
      'error client/unknown-datacenter compose.yaml',
    ])
  })

  test('SPRING_APPLICATION_JSON wins over other variables', () => {
    const compose = service(
      'environment:',
      `  SPRING_APPLICATION_JSON: '{"spring": {"cassandra.localDatacenter": "dc2"}}'`,
      '  SPRING_CASSANDRA_LOCAL_DATACENTER: dc1',
    )
    expect(simulateWrites(twoDatacenters + springFile('x') + compose, 'dc:dc1')).toEqual([
      'LOCAL_ONE from dc2 survives',
    ])
  })

  test.each([
    ['datacenter1', 'prod', 'dc1'],
    ['dc1', 'test', 'datacenter1'],
  ])('%s is no mistake if profile %s sets %s', (base, profile, value) => {
    const file = `#- shop/src/main/resources/application-${profile}.yml\nspring.cassandra.local-datacenter: ${value}\n`
    const text = twoDatacenters + springFile(base) + file
    expect(listClientFindings(text)).toEqual([])
    expect(simulateWrites(text, 'dc:dc1')).toEqual(['LOCAL_ONE from dc1 fails'])
  })

  test.each([
    ['local-datacenter=dc1 ', 'without spaces around it'],
    ['ssl=false', 'Set `ssl` to `true`'],
  ])('the advice for %j fits Spring Boot 2', (line, advice) => {
    const files = `#- dc1/*/cassandra.yaml (patch)
client_encryption_options: { enabled: true, keystore: node.jks, keystore_password: changeit }
#- app/application.properties
spring.data.cassandra.${line}
spring.data.cassandra.contact-points=db1,db2
`
    const messages = load(twoDatacenters + files).findings.map(finding => formatMessage(finding))
    expect(messages).toContainEqual(expect.stringContaining(advice))
  })

  test('failover options in the wrong section are reported', () => {
    expect(listClientFindings(twoDatacenters + driverFile(two, `basic.${remoteNodes}`))).toEqual([
      'warning client/failover-without-effect application.conf',
    ])
  })

  test.each([
    ['ring-0.ring:9142, ring-1.ring:9142', ['error client/wrong-port application.yml']],
    ['ring:9142', []],
  ])('only a service can map the port of %s', (hosts, findings) => {
    const manifest = `#- ring.yaml
apiVersion: v1
kind: Service
metadata: { name: ring }
spec: { clusterIP: None, selector: { app: ring } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ring }
spec:
  serviceName: ring
  replicas: 2
  template:
    metadata: { labels: { app: ring } }
    spec: { containers: [{ name: db, image: "cassandra:5.0", env: [{ name: CASSANDRA_SEEDS, value: ring-0.ring }] }] }
`
    expect(listClientFindings(manifest + withHosts(springFile('datacenter1'), hosts))).toEqual(findings)
  })
})

describe('a development project', () => {
  const compose = (port: string) => `#- compose.yaml
services:
  db:
    image: cassandra:5.0
    ports: [${port}]
    environment: { CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch, CASSANDRA_DC: east }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
`
  const wrong = withHosts(springFile('datacenter1'), 'localhost')
  const production =
    '#- shop/src/main/resources/application-prod.yml\nspring.cassandra.contact-points: db.example.org\n'

  test.each([
    ['"9042:9042"', '', 1],
    ['{ published: 9042, target: 9042 }', '', 1],
    ['"9043:9042"', '', 0],
    ['"9042"', '', 0],
    ['"9042:9042"', production, 0],
  ])('localhost leads to a node only through its published port %#', (port, files, count) => {
    expect(listClientFindings(compose(port) + wrong + files)).toHaveLength(count)
  })

  test('a new profile does not disconnect the client', () => {
    const before = compose('"9042:9042"') + withHosts(springFile('east'), 'localhost')
    expect(buildChangeReport(load(before), load(before + production), undefined).added).toEqual([])
  })

  test.each(['db', 'localhost', '${HOST:localhost}'])('with the contact point %s is quiet', host => {
    const text = compose('"9042:9042"') + withHosts(springFile('east', 'username: cassandra'), host)
    expect([listClientFindings(text), listGaps(text)]).toEqual([[], []])
  })
})

describe('values that the files do not settle', () => {
  const withDefault = twoDatacenters + springFile('${DC:dc1}', 'request.consistency: local_quorum')
  const simulate = (text: string) =>
    unwrap(buildFailureReport(load(text), { lose: ['db4'], allUp: true, failOnOutage: true })).report

  test('the default of a placeholder is an assumption, on which the outage check does not pass', () => {
    const { clusters, gate } = simulate(withDefault)
    const text = 'Client `shop` is assumed to use local datacenter dc1, but `DC` may set another value.'
    expect(clusters[0]!.assuming).toContain(text)
    expect(unwrap(buildResilienceReport(load(withDefault), {})).report.clusters[0]!.assuming).toContain(text)
    expect(gate!.reasons).toEqual([expect.stringContaining(text)])
  })

  test.each([service(), '#- foretell.yaml\nworkloads: [{ keyspace: shop, clients: [dc1] }]\n'])(
    '%j settles it',
    file => {
      const { clusters, gate } = simulate(withDefault + file)
      expect(clusters[0]!.assuming.filter(text => text.includes('`DC`'))).toEqual([])
      expect(gate!.passed).toBe(true)
    },
  )

  const assertWith = (client: string, assertion: string, workload = '') =>
    load(`${client}#- foretell.yaml\nassertions: ["${assertion}"]\nworkloads: [${workload}]\n`)
      .findings.filter(({ rule }) => rule.startsWith('assertions/'))
      .map(wordFinding)
      .map(({ rule, message }) => `${rule} ${message}`)
  const withLevel = twoDatacenters + springFile('dc1', 'request.consistency: ${CL:local_quorum}')
  const withSerial =
    twoDatacenters +
    springFile('dc1', 'request.consistency: local_quorum', 'request.serial-consistency: ${S:local_serial}')
  const withFailover =
    twoDatacenters + driverFile(two, `advanced.${remoteNodes}`, `advanced.${remoteNodes.replace('2', '${?REMOTE}')}`)

  test.each([
    ['shop survives datacenter dc2', 'datacenter dc1, but `DC` may set another value. Set `clients`', withDefault],
    ['shop survives any 1 node', 'LOCAL_QUORUM, but `CL` may set another value. Set `read` and `write`', withLevel],
    ['shop stays local', '`CL`', withLevel],
    ['shop survives datacenter dc2', '`S`', withSerial],
    ['shop survives datacenter dc1', '`REMOTE` may set another value. Set `failover`', withFailover],
  ])('"%s" does not pass on an assumed value: %s', (assertion, text, client) => {
    const findings = assertWith(client, assertion)
    expect(findings).toEqual([expect.stringMatching(/^assertions\/undecidable/)])
    expect(findings[0]).toContain(text)
  })

  test.each([
    ['shop survives any 1 node', '', withDefault],
    ['shop stays local', '', withDefault],
    ['shop from dc1 survives datacenter dc2', '', withDefault],
    ['shop survives datacenter dc2', '{ keyspace: shop, clients: [dc1] }', withDefault],
    ['shop LOCAL_QUORUM survives any 1 node', '', withLevel],
    ['shop survives any 1 node', '{ keyspace: shop, read: ONE, write: ONE }', withLevel],
  ])('"%s" passes with any value, given the workloads [%s]', (assertion, workload, client) => {
    expect(assertWith(client, assertion, workload)).toEqual([])
  })

  test('a client keeps its consistency level when foretell.yaml replaces its default datacenter', () => {
    const client = withDefault.replace('local_quorum', 'quorum')
    expect(assertWith(client, 'shop survives datacenter dc1', '{ keyspace: shop, clients: [dc2] }')).toEqual([
      expect.stringMatching(/^assertions\/failed/),
    ])
  })

  test('a predicted failure names the assumed datacenter', () => {
    const { findings } = load(withDefault.replace("'dc1': 3", "'dc1': 2"))
    expect(formatMessage(findings.find(({ rule }) => rule === 'failure/lost-with-one-node')!)).toContain('`DC` may set')
  })

  test.each(["'dc2': 3", "'dc1': 7, 'dc2': 3"])('a default datacenter gives no error with %s', factors => {
    const listErrors = (text: string) =>
      load(text.replace("'dc1': 3, 'dc2': 3", factors)).findings.filter(
        ({ severity, span }) => severity === 'error' && span.file.path.endsWith('application.yml'),
      )
    expect(listErrors(withDefault)).toEqual([])
    expect(listErrors(withDefault.replace('${DC:dc1}', 'dc1'))).not.toEqual([])
  })

  test.each(['file("/etc/site.conf")', 'required(url("file:///etc/site.conf"))'])('include %s', source => {
    const after = `${twoDatacenters + driverFile(two)}include ${source}\n`
    expect(listGaps(after)).toContainEqual(expect.stringContaining('included file was not read'))
    expect(simulateWrites(after, 'dc:dc2')).toEqual([])
    const before = twoDatacenters + driverFile(two).replace('\n', `\ninclude ${source}\n`)
    expect(listGaps(before)).toEqual([expect.stringContaining('included file was not read')])
    expect(simulateWrites(before, 'dc:dc2')).toEqual(['TWO from dc1 survives'])
    expect(listClientFindings(after).concat(listClientFindings(before))).toEqual([])
  })
})

test.each([
  ['rpc_address: 10.30.1.11', ['error client/wrong-port application.yml']],
  ['rpc_address: localhost', ['error client/wrong-port application.yml']],
  ['rpc_address: 0.0.0.0\nbroadcast_rpc_address: 10.30.1.11', []],
  ['rpc_address: 10.30.1.11\nbroadcast_rpc_address: 10.20.1.11', []],
  ['rpc_address: db1.example.org', []],
])('a contact point at listen_address, with %j', (settings, findings) => {
  const client = withHosts(springFile('dc1'), '10.20.1.11')
  const text = `${twoDatacenters}#- dc1/db1/cassandra.yaml (patch)\n${settings}\n${client}`
  expect(listClientFindings(text).filter(line => line.includes('wrong-port'))).toEqual(findings)
})

test.each([
  ['SERIAL', [expect.stringContaining('SERIAL reads. From datacenter dc1, they need at least 450 ms')]],
  ['LOCAL_SERIAL', []],
])('the timeout of a client at %s is compared with its reads', (level, messages) => {
  const links = '#- foretell.yaml\nnetwork: { links: [{ between: [dc1, dc2], roundTrip: 150ms }] }\n'
  const client = driverFile(`basic.request { consistency = ${level}, timeout = 400ms }`)
  const findings = load(twoDatacenters + links + client).findings.filter(
    ({ rule }) => rule === 'client/timeout-too-short',
  )
  expect(findings.map(finding => formatMessage(finding))).toEqual(messages)
})

test('`nodes` lists each execution profile of a client', () => {
  const snapshot = load(twoDatacenters + driverFile('profiles.audit.basic.request.consistency = ALL', 'n = 1e+5'))
  const common = { name: 'shop', keyspace: 'shop', localDatacenter: 'dc1', line: 2 }
  expect(buildNodesReport(snapshot, snapshot.clusters, []).clusters[0]!.clients).toMatchObject([
    { ...common, executionProfile: null, level: 'LOCAL_ONE', levelStated: false },
    { ...common, executionProfile: 'audit', level: 'ALL', levelStated: true },
  ])
})

describe('a client that leads to no cluster', () => {
  const workload = '#- foretell.yaml\nworkloads: [{ keyspace: shop, read: ONE, write: ONE }]\n'
  const lost = (...lines: readonly string[]) =>
    twoDatacenters + withHosts(springFile('dc1', ...lines), 'db.example.org')
  const passes = (text: string, request = {}) =>
    unwrap(buildFailureReport(load(text), { lose: ['db1'], allUp: true, failOnOutage: true, ...request })).report.gate!
      .passed

  test('is assumed to use the only cluster if its hosts are unknown', () => {
    const open = (level: string) =>
      twoDatacenters + withHosts(springFile('dc1', `request.consistency: ${level}`), '${HOSTS}')
    expect([passes(open('one')), passes(open('all')), passes(open('one'), { lose: ['db1', 'db2'] })]).toEqual([
      true,
      false,
      false,
    ])
  })

  test('is settled by a workload or a level, unless it states its own level', () => {
    expect([passes(lost()), passes(lost() + workload), passes(lost(), { level: 'ONE' })]).toEqual([false, true, true])
    expect(passes(lost('request.consistency: all') + workload)).toBe(false)
  })
})

test.each([springFile('nowhere'), withHosts(springFile('dc1'), 'db.example.org')])(
  'an example is no client %#',
  file => {
    const text = twoDatacenters + file.replace('shop/', 'examples/shop/')
    expect([load(text).clusters[0]!.clients, listGaps(text)]).toEqual([[], []])
  },
)
