/** Tests how clients are read, tied to containers and clusters, simulated and compared. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { listClientMoveEdits } from '../../../server/src/core/plans/edits/client-edits.ts'
import { redactLine } from '../../../server/src/core/source/redact-secrets.ts'
import { parseHocon } from '../../../server/src/core/syntax/hocon/parse-hocon.ts'
import { listConfigurationPaths } from '../../../server/src/core/workspace/snapshot.ts'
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

const localQuorum = 'basic.request.consistency = LOCAL_QUORUM'
const two = 'basic.request.consistency = TWO'
const failover = 'advanced.load-balancing-policy.dc-failover'
const remoteNodes = `${failover}.max-nodes-per-remote-dc = 2`
const localLevels = `${failover}.allow-for-local-consistency-levels = true`

describe('failover', () => {
  test.each([
    [[], 'LOCAL_ONE from dc1 fails'],
    [[two], 'TWO from dc1 fails'],
    [[two, remoteNodes], 'TWO from dc1 survives'],
    [[localQuorum, remoteNodes], 'LOCAL_QUORUM from dc1 fails'],
    [[localQuorum, localLevels], 'LOCAL_QUORUM from dc1 fails'],
    [[localQuorum, remoteNodes, localLevels], 'LOCAL_QUORUM from dc1 survives'],
  ])('%j: %s', (lines, result) => {
    expect(simulateWrites(twoDatacenters + driverFile(...lines), 'dc:dc1')).toEqual([result])
  })

  test('the one retry reaches another datacenter only if a single local node is up', () => {
    const client = driverFile(localQuorum, remoteNodes, localLevels)
    expect(simulateWrites(twoDatacenters + client, 'db1', 'db2')).toEqual(['LOCAL_QUORUM from dc1 survives'])
    const large = twoDatacenters.replace('2x3', '2x4').replace("'dc1': 3", "'dc1': 4")
    expect(simulateWrites(large + client, 'db1', 'db2')).toEqual(['LOCAL_QUORUM from dc1 fails'])
  })

  test('the driver does not replace a remote node that is down', () => {
    const oneNode = twoDatacenters + driverFile(localQuorum, `${failover}.max-nodes-per-remote-dc = 1`, localLevels)
    const twoNodes = twoDatacenters + driverFile(localQuorum, remoteNodes, localLevels)
    expect(simulateWrites(oneNode, 'dc:dc1')).toEqual(['LOCAL_QUORUM from dc1 survives'])
    expect(simulateWrites(oneNode, 'db4')).toEqual(['LOCAL_QUORUM from dc1 survives'])
    expect(simulateWrites(oneNode, 'dc:dc1', 'db4')).toEqual(['LOCAL_QUORUM from dc1 unknown'])
    expect(simulateWrites(oneNode, 'db1', 'db2', 'db4')).toEqual(['LOCAL_QUORUM from dc1 unknown'])
    expect(simulateWrites(oneNode, 'dc:dc1', 'db4', 'db5')).toEqual(['LOCAL_QUORUM from dc1 fails'])
    expect(simulateWrites(twoNodes, 'dc:dc1', 'db4')).toEqual(['LOCAL_QUORUM from dc1 survives'])

    const assertion = '#- foretell.yaml\nassertions: [shop survives datacenter dc1 and any 1 node]\n'
    const listMessages = (text: string) =>
      load(text + assertion)
        .findings.map(wordFinding)
        .flatMap(({ rule, message }) => (rule.startsWith('assert') ? message : []))
    expect(listMessages(oneNode)).toEqual([expect.stringContaining('only `max-nodes-per-remote-dc` nodes in dc2')])
    expect(listMessages(twoNodes)).toEqual([])
  })

  test('the driver may pick a datacenter without replicas, unless another is preferred', () => {
    const three = twoDatacenters.replace('2x3', '3x3')
    const lines = [localQuorum, remoteNodes, localLevels]
    expect(simulateWrites(three + driverFile(...lines), 'dc:dc1')).toEqual(['LOCAL_QUORUM from dc1 fails'])
    const preferring = driverFile(...lines, `${failover}.preferred-remote-dcs = [dc2]`)
    expect(simulateWrites(three + preferring, 'dc:dc1')).toEqual(['LOCAL_QUORUM from dc1 survives'])
  })

  test('an execution profile shares the failover decision of the default profile', () => {
    const client = driverFile(localQuorum, remoteNodes, `profiles.reports.${two}`)
    expect(simulateWrites(twoDatacenters + client, 'dc:dc1').toSorted()).toEqual([
      'LOCAL_QUORUM from dc1 fails',
      'TWO from dc1 fails',
    ])
  })
})

test.each([
  ['read: ALL, write: ALL, clients: [dc2]', ['ALL from dc2 fails', 'TWO from dc1 survives']],
  ['writesPerSecond: 10', ['TWO from dc1 survives']],
  ['failover: []', ['TWO from dc1 fails']],
  ['write: LOCAL_ONE', ['LOCAL_ONE from dc1 fails', 'TWO from dc1 survives']],
  ['write: ONE, clients: [dc1]', ['ONE from dc1 survives', 'TWO from dc1 survives']],
])('foretell.yaml with %s keeps the requests that the client states: %s', (fields, results) => {
  const config = `#- foretell.yaml\nworkloads: [{ keyspace: shop, ${fields} }]\n`
  expect(simulateWrites(twoDatacenters + config + driverFile(two, remoteNodes), 'dc:dc1')).toEqual(results)
})

describe('environment', () => {
  const service = (...lines: readonly string[]) => `#- compose.yaml\nservices:\n  web:\n    ${lines.join('\n    ')}\n`
  const deployment = (container: string) => `#- deploy/shop.yaml
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec: { template: { spec: { containers: [{ name: main, image: example/app, ${container} }] } } }
`
  const configMap = (data: string) =>
    `---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\ndata: ${data}\n`

  test.each([
    ['a variable', service('build: ./shop', 'environment: [SPRING_CASSANDRA_LOCALDATACENTER=dc1]')],
    ['an image of another name', service('image: example/web', 'environment: [SPRING_CASSANDRA_LOCAL_DATACENTER=dc1]')],
    ['an argument', service('image: example/shop:1', 'command: --spring.cassandra.local-datacenter=dc1')],
    [
      'a system property',
      deployment('env: [{ name: JAVA_OPTS, value: -Xmx1g -Dspring.cassandra.localDatacenter=dc1 }]'),
    ],
    [
      'a ConfigMap',
      deployment('envFrom: [{ configMapRef: { name: settings } }]') +
        configMap('{ SPRING_CASSANDRA_LOCAL_DATACENTER: dc1 }'),
    ],
    [
      'a profile',
      `${deployment('env: [{ name: SPRING_PROFILES_ACTIVE, value: prod }]')}
#- shop/src/main/resources/application-prod.properties
spring.cassandra.local-datacenter=dc1
`,
    ],
    [
      'a mounted file',
      `${service('build: ./shop', 'volumes: [./etc/application.yml:/app/config/application.yml]')}
#- etc/application.yml
spring.cassandra.local-datacenter: dc1
`,
    ],
  ])('%s overrides the file', (_, files) => {
    const text = twoDatacenters + springFile('datacenter1') + files
    expect(listClientFindings(text)).toEqual([])
    expect(simulateWrites(text, 'dc:dc1')).toEqual(['LOCAL_ONE from dc1 fails'])
  })

  test('a wrong variable is reported where it is set', () => {
    const client = driverFile('basic.load-balancing-policy.local-datacenter = ${?DC}')
    expect(listClientFindings(twoDatacenters + client + service('build: ./shop', 'environment: { DC: DC1 }'))).toEqual([
      'error client/unknown-datacenter compose.yaml',
    ])
  })

  test.each([
    ['a default without a container', springFile('${DC:datacenter1}')],
    ['an unread Secret', springFile('datacenter1') + deployment('envFrom: [{ secretRef: { name: other } }]')],
    ['a config server', `${springFile('datacenter1')}  config.import: "configserver:"\n`],
    ['a missing include', driverFile('basic.load-balancing-policy.local-datacenter = x', 'include "site"')],
  ])('a value that %s may replace is only an info', (_, files) => {
    expect(listClientFindings(twoDatacenters + files)).toEqual([
      expect.stringMatching(/^info client\/unknown-datacenter/),
    ])
  })

  test.each(['${DC}', '@datacenter@', '"{{ dc }}"'])('%s is tried in each datacenter', value => {
    const text = twoDatacenters + springFile(value)
    expect(listClientFindings(text)).toEqual([])
    expect(listGaps(text)).toEqual([])
    expect(simulateWrites(text, 'dc:dc2')).toContain('LOCAL_ONE from dc2 fails')
  })
})

test('only a contact point without a port gets the shared port', () => {
  const file = springFile('dc1', 'port: 9142').replace('10.20.1.11,', '${HOST:db1}:9042,')
  expect(load(file).clients[0]!.contactPoints.map(({ port }) => port.kind === 'known' && port.value)).toEqual([
    9042, 9142,
  ])
})

describe('clusters', () => {
  const client = (hosts: string) => springFile('west').replace('10.20.1.11, 10.20.1.12', hosts)
  const operator = `#- dc.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east, namespace: data }
spec: { clusterName: store, serverType: cassandra, serverVersion: 4.1.5, size: 3 }
`
  const status = `#- status.txt
Datacenter: east
================
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address   Load      Tokens  Owns (effective)  Host ID                               Rack
UN  10.9.0.1  1.10 GiB  16      100.0%            11111111-1111-4111-8111-111111111111  r1
UN  10.9.0.2  1.20 GiB  16      100.0%            22222222-2222-4222-8222-222222222222  r2
`

  test.each([
    [operator, 'store-east-service.data.svc.cluster.local', 1],
    [operator, 'store-east-service.other', 0],
    [status, '10.9.0.1, 10.9.0.2', 1],
    [twoDatacenters, 'db1, db2', 1],
    [twoDatacenters, 'db1.staging.example.org', 0],
    [twoDatacenters, 'localhost', 1],
  ])('contact points %#', (cluster, hosts, count) => {
    expect(load(cluster + client(hosts)).clusters[0]!.clients).toHaveLength(count)
  })

  test('only a client that may belong to a cluster here is listed as not analyzed', () => {
    expect(listGaps(twoDatacenters + client('localhost'))).toEqual([])
    expect(listGaps(twoDatacenters + client('db.example.org'))).toEqual([expect.stringContaining('was not checked')])
  })
})

test('files without Cassandra settings are no input', () => {
  const snapshot = load(
    `#- a/application.yml
spring.datasource.url: [ # not Cassandra
#- a/application.conf
akka { # datastax-java-driver
#- b/application.properties
spring.data.cassandra.repositories.type=none
`,
  )
  expect([listConfigurationPaths(snapshot), snapshot.findings, snapshot.coverage.notAnalyzed]).toEqual([[], [], []])
})

describe('bad input', () => {
  const doubling = Array.from({ length: 60 }, (_, i) => `v${i + 1} = \${v${i}}\${v${i}}\n`).join('')
  test.each([
    [driverFile('basic {'), 'syntax error'],
    [`${driverFile('basic.request.timeout = ${a}')}a = \${b}\nb = \${a}\n`, 'cycle'],
    [`${driverFile('basic.request.timeout = ${v60}')}v0 = x\n${doubling}`, 'limit'],
    [driverFile('include "application.conf"'), 'not read'],
    [springFile('${spring.cassandra.local-datacenter}'), 'cycle'],
  ])('is listed as not analyzed %#', (files, reason) => {
    expect(listGaps(twoDatacenters + files)).toContainEqual(expect.stringContaining(reason))
  })

  test('the HOCON parser returns members or an error within the file', () => {
    const tokens = fc.constantFrom(
      ...'a . = : += { } [ ] , " """ \\ ${ ${? # // / include required( ) \n'.split(' '),
      ' ',
    )
    fc.assert(
      fc.property(fc.array(tokens, { maxLength: 20 }), parts => {
        const text = parts.join('')
        const { members, errorSpan } = parseHocon({ path: 'application.conf', text })
        expect(!errorSpan || (members.length === 0 && errorSpan.end <= text.length)).toBe(true)
      }),
    )
  })
})

describe('diff', () => {
  const compare = (before: string, after: string) => buildChangeReport(load(before), load(after), undefined)
  const base = twoDatacenters + springFile('dc1', 'request.timeout: 2s', 'password: tiger123')

  test('lists a changed setting, and ignores other properties and spellings', () => {
    const { changes, coverage } = compare(
      base,
      `${base.replace('2s', '5s').replace('keyspace-name', 'keyspaceName')}server.port: 80\n`,
    )
    expect(changes.map(({ description }) => description)).toEqual(['Client `shop`: timeout changes from 2 s to 5 s.'])
    expect(coverage.complete).toBe(true)
  })

  test('lists a changed password as not analyzed, without its value', () => {
    const { changes, coverage } = compare(base, base.replace('tiger123', 'tiger456'))
    expect(changes).toEqual([])
    expect(coverage.notAnalyzed.map(({ reason }) => reason)).toEqual([
      expect.stringContaining('`spring.cassandra.password`'),
    ])
    expect(JSON.stringify(coverage)).not.toContain('tiger')
    expect(redactLine('auth-provider { username = shop, password = "tiger123" }')).not.toContain('tiger')
  })

  test.each([
    ['#- removed: dc1\n', 'removes its datacenter dc1'],
    ['#- dc1/*/cassandra.yaml (patch)\nauthenticator: PasswordAuthenticator\n', 'a password'],
  ])('warns about %j', (edit, words) => {
    const { added } = compare(base, base + edit)
    expect(added.filter(({ rule }) => rule === 'change/client-broken').map(finding => formatMessage(finding))).toEqual([
      expect.stringContaining(words),
    ])
  })

  test.each(['authenticator: PasswordAuthenticator', 'client_encryption_options: { enabled: true, optional: false }'])(
    'does not blame an edit for `%s`, which the nodes had before',
    setting => {
      const before = `${twoDatacenters}${springFile('dc1')}#- dc1/*/cassandra.yaml (patch)\n${setting}\n`
      const { added } = compare(before, `${before}concurrent_reads: 48\n`)
      expect(added.map(({ rule }) => rule)).not.toContain('change/client-broken')
    },
  )
})

test('a plan moves the local datacenter and the contact points', () => {
  const edits = listClientMoveEdits(load(twoDatacenters + driverFile()).clusters[0]!, {
    from: 'dc1',
    to: 'dc2',
    isPermanent: true,
  })
  expect(edits.map(({ newText }) => newText)).toEqual(['dc2', '10.20.2.11', '10.20.2.12'])
})
