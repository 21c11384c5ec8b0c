/** Which warnings are faults, and so keep a gate closed. */
import { describe, expect, test } from 'vitest'
import { ruleById } from '../../../server/src/core/findings/rule-by-id.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { exampleMesh } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { createKeyspace, patchNodes, topology, tryFirstFix, writeSeeds } from './first-fix.ts'

/** Lists the severity of each finding of a rule, and whether the rule has a fault. */
function assess(rule: string, fixture: string) {
  const { findings, faults } = buildSnapshot(parseFixture(fixture))
  const severities = findings.filter(finding => finding.rule === rule).map(({ severity }) => severity)
  return [...new Set(severities), faults.standing.some(fault => fault.rule === rule)]
}

test.each([
  'deploy/broadcast-address-missing',
  'jvm/startup-refused',
  'jvm/young-generation-fills-heap',
  'mesh/address-not-allowed',
  'mesh/duplicate-address',
  'mesh/endpoint-on-neither-side',
  'mesh/endpoint-out-of-reach',
  'mesh/leaks-around-the-tunnel',
  'mesh/missing-pair',
  'mesh/missing-route',
  'mesh/one-sided-peer',
  'mesh/preshared-key-mismatch',
  'mesh/route-without-peer',
  'mesh/subnet-not-routed',
  'mesh/wrong-public-key',
  'reach/broken-route',
  'reach/bypasses-tunnel',
  'reach/ipv6-on-ipv4-only-java',
  'reach/seed-not-covered',
])('the warning in the examples of %s is a fault', rule => {
  const { invalid, moreInvalid = [] } = ruleById.get(rule)!
  const example = [invalid, ...moreInvalid].find(text => text.includes(`warning[${rule}]`))!
  expect(assess(rule, example)).toEqual(['warning', true])
})

test('a line that two clients share is a fault of both', () => {
  const compose = `#- compose.yaml
x-database: &database { SPRING_CASSANDRA_CONTACT_POINTS: "10.20.1.11:7000", SPRING_CASSANDRA_LOCAL_DATACENTER: dc1 }
services:
  shop: { image: example/shop, environment: { <<: *database, SPRING_CASSANDRA_KEYSPACE_NAME: shop } }
  stock: { image: example/stock, environment: { <<: *database, SPRING_CASSANDRA_KEYSPACE_NAME: stock } }`
  const { standing } = buildSnapshot(parseFixture(`#- cluster: 1x1\n${compose}`)).faults
  expect(standing.filter(({ rule }) => rule === 'client/wrong-port')).toMatchObject([
    { reach: { clients: [{ keyspace: { value: 'shop' } }, { keyspace: { value: 'stock' } }] } },
  ])
})

describe('a client', () => {
  const client = (points: string, more = '') => `#- schema.cql
${createKeyspace(`${topology}, 'dc1': 3`)}#- app/application.conf
datastax-java-driver {
  basic.contact-points = [${points.replaceAll(/db(\d)(:\d+)/g, '"10.20.1.1$1$2"')}]
  basic.load-balancing-policy.local-datacenter = dc1
  ${more}
}
`
  const whole = '#- cluster: 1x3\n'
  const onlyFirst = `${whole}#- removed: dc1/db2\n#- removed: dc1/db3\n`

  test.each([
    ['another contact point is right', whole, 'db1:7000, db2:9042', false],
    [
      'another node is known to use that port',
      whole + patchNodes('native_transport_port: 9142', 'dc1/db2'),
      'db1:9142, db2:9142',
      false,
    ],
    ['no file shows that the other node uses that port', onlyFirst, 'db1:9142, db2:9142', true],
    ['the other node has another port', onlyFirst, 'db1:9142, db2:9042', false],
  ])('on a wrong port, if %s', (_, nodes, points, isFault) => {
    expect(assess('client/wrong-port', nodes + client(points))).toEqual(['warning', isFault])
  })

  const tls = patchNodes(
    'client_encryption_options: { enabled: true, keystore: a.p12, keystore_password: x }',
    'dc1/db2',
  )
  const ring = createRunningNodes(['UN', 'UN', 'UN']).map((node, i) => ({ ...node, address: `10.20.1.1${i + 1}` }))

  test.each([
    ['another node has TLS', whole + tls, false],
    ['no file shows that another has it', `${onlyFirst}#- status.txt\n${formatStatus(ring)}\n`, true],
  ])('with TLS for a node without it, if %s', (_, nodes, isFault) => {
    const withTls = client('db1:9042, db2:9042', 'advanced.ssl-engine-factory.class = DefaultSslEngineFactory')
    expect(assess('client/tls-mismatch', nodes + withTls)).toEqual(['warning', isFault])
  })
})

test.each([
  ['a host', {}, false, ['error', true]],
  ['an example', { PrivateKey: '<private-key>' }, false, ['info', false]],
  ['a node whose private key is filled in later', { PrivateKey: '<private-key>' }, true, ['error', true]],
])('a drafted peer of %s', (_, lines, isNode, expected) => {
  const mesh = exampleMesh(2, { 1: { interface: lines, peers: { 2: { PublicKey: '<public-key-of-db2>' } } } }, isNode)
  expect(assess('wireguard/unfilled-values', mesh)).toEqual(expected)
})

test('a seed that is an endpoint does not hide another that no peer allows', () => {
  const fixture = exampleMesh(2, {}, true) + patchNodes(writeSeeds('192.0.2.2:7000,10.20.1.19'), 'dc1/db1')
  expect(getFindings('reach/seed-not-covered', fixture).map(({ headline }) => headline)).toEqual([
    'Seed 192.0.2.2 is a WireGuard endpoint, where Cassandra does not listen',
    'Node db1 cannot reach seed 10.20.1.19, because no WireGuard peer allows that address',
  ])
  expect(tryFirstFix('reach/seed-not-covered', fixture)).toMatchObject({
    lines: ['- seeds: "10.20.1.12:7000,10.20.1.19"'],
    safe: false,
  })
})
