/** The values that fixes write, and the text that they must leave alone. */

import { describe, expect, test } from 'vitest'
import { formatHelp, listFixes } from '../../../server/src/core/findings/finding.ts'
import routeWithoutPeer from '../../../server/src/core/rules/mesh/route-without-peer.ts'
import { buildTracedSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { topology, tryFirstFix } from './first-fix.ts'

describe('the MTU', () => {
  const host = (mtu: string) => `#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
${mtu}
[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
`

  test.each([
    ['nothing else gives one', '', '', 1380],
    ['a neighbor has one', '#- mesh: 2\n', '', 1420],
    ['the network is stated', '', '#- foretell.yaml\nnetwork: { underlayMtu: 1460 }', 1400],
  ])('where %s', (_, before, after, mtu) => {
    expect(tryFirstFix('mtu/above-underlay', before + host('MTU = 1500') + after)?.lines).toEqual([`MTU = ${mtu}`])
  })
})

describe('the heap', () => {
  const node = (flags: string, project = 'cassandra: "4.1"') =>
    `#- cluster: 1x1\n#- foretell.yaml\n${project}\n#- dc1/db1/jvm-server.options\n${flags.replaceAll(' ', '\n')}`
  const [g1, cms] = ['-XX:+UseG1GC', '-XX:+UseConcMarkSweepGC']

  test.each([
    [`-Xms40G -Xmx40G ${g1}`, '-Xms31G -Xmx31G'],
    ['-Xms40G -Xmx40G', '-Xms16G -Xmx16G'],
    [`-Xms32G -Xmx32G -Xmn16G ${cms}`, '-Xms16G -Xmx16G -Xmn8G'],
    [`-Xms48G -Xmx48G -Xmn18G ${cms}`, '-Xms16G -Xmx16G -Xmn6G'],
    [`-Xms32G -Xmx32G -Xmn800M ${cms}`, '-Xms16G -Xmx16G'],
    [`-Xms32G -Xmx32G -XX:NewSize=16G ${cms}`, undefined],
  ])('%s becomes %s', (flags, lines) => {
    expect(tryFirstFix('jvm/compressed-oops-lost', node(flags))?.lines.join(' ')).toBe(lines)
  })

  test('the title names a young generation that shrinks too', () => {
    expect(tryFirstFix('jvm/large-heap', node(`-Xms24G -Xmx24G -Xmn12G ${cms}`))?.title).toContain(
      'Set the heap size to 16G and the young generation to 8G',
    )
  })

  test.each([
    ['jvm/compressed-oops-lost', '48GiB', '24G'],
    ['jvm/heap-beyond-memory', '48GiB', '24G'],
    ['jvm/heap-beyond-memory', '9011MiB', '4G'],
    ['jvm/heap-beyond-memory', '3300MiB', '1536M'],
  ])('%s gives a host with %s a round size that fits', (rule, memory, size) => {
    const fixture = node(`-Xms32G -Xmx32G ${g1}`, `memory: ${memory}`)
    expect(tryFirstFix(rule, fixture)?.lines).toEqual([`-Xms${size}`, `-Xmx${size}`])
  })
})

describe('seeds', () => {
  const seeds = (glob: string, ...hosts: number[]) => `#- ${glob}/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${hosts.map(host => `10.20.1.${10 + host}`).join()}"
`
  const services = (...lists: string[]) =>
    `#- compose.yaml\nservices:\n${lists
      .map(
        (list, index) =>
          `  n${index + 1}: { image: cassandra:5.0, container_name: box-${index + 1}, environment: ["CASSANDRA_SEEDS=${list}"] }\n`,
      )
      .join('')}`

  test('two names of one container are one seed', () => {
    expect(getFindings('seeds/lists-differ', services('n1,n2', 'box-1,n2', 'box-2,box-1'))).toEqual([])
  })

  test('a seed keeps its place and its name, although another file has a service of that name', () => {
    const other = '#- compose-demo.yaml\nservices:\n  n1: { image: cassandra:5.0 }\n'
    const fix = tryFirstFix('seeds/lists-differ', services('box-1', 'box-1', 'box-1,n2') + other)
    expect(fix?.title).toMatch(/^Use only box-1 and n2 as seeds/)
    expect(fix?.caution).toBeUndefined()
  })

  test('a seed that most lists name stays, even as the third of its datacenter', () => {
    const fixture = `#- cluster: 2x4\n${seeds('*/*', 1, 2, 3)}${seeds('dc2/db8', 1, 2)}`
    expect(tryFirstFix('seeds/lists-differ', fixture)?.lines).toEqual([
      '- seeds: "10.20.1.11,10.20.1.12,10.20.2.11,10.20.2.12,10.20.1.13"',
    ])
  })

  test('taking a seed away is a choice, and adding one is none', () => {
    const withList = (...hosts: number[]) => `#- cluster: 1x4\n${seeds('dc1/db4', ...hosts)}`
    expect(tryFirstFix('seeds/lists-differ', withList(1, 2, 3))?.caution).toBe('guess')
    expect(tryFirstFix('seeds/lists-differ', withList(1))).not.toHaveProperty('caution', 'guess')
  })

  test.each([
    ['is new', '#- foretell.yaml\nnodes: { db2: { state: new } }', 13],
    ['replaces another', '#- dc1/db2/jvm-server.options\n-Dcassandra.replace_address_first_boot=10.20.1.19', 13],
    [
      'is as new as all',
      '#- foretell.yaml\nnodes: { db1: { state: new }, db2: { state: new }, db3: { state: new } }',
      12,
    ],
  ])('the second seed, where db2 %s', (_, more, host) => {
    expect(tryFirstFix('seeds/too-few', `#- cluster: 1x3\n${seeds('*/*', 1)}${more}`)?.lines).toEqual([
      `- seeds: "10.20.1.11,10.20.1.${host}"`,
    ])
  })
})

describe('a chosen value beside shipped ones', () => {
  const cluster = (key: string, shipped: string, chosen: string, node = 'db1') =>
    `#- cluster: 1x5\n#- */*/cassandra.yaml (patch)\n${key}: ${shipped}\n#- dc1/${node}/cassandra.yaml (patch)\n${key}: ${chosen}\n`

  test.each(['db1', 'db5'])('the name of %s wins, and nobody is told to delete data', node => {
    const { findings } = buildTracedSnapshot(parseFixture(cluster('cluster_name', 'Test Cluster', 'ledger', node)))
    const finding = findings.find(({ rule }) => rule === 'identity/cluster-name-differs')!

    expect(formatHelp(finding)).toContain('Set cluster_name to ledger')
    expect(formatHelp(finding)).toContain('keep the data of all nodes')
    expect(formatHelp(finding)).toContain(
      `If the cluster already runs as Test Cluster, give that name to ${node} instead`,
    )
    const written = findings.flatMap(finding =>
      listFixes(finding).flatMap(({ edits }) => edits.map(edit => edit.newText)),
    )
    expect(written).toContain('ledger')
    expect(written).not.toContain('Test Cluster')
  })

  test('the shipped name wins where saved output shows its nodes in the ring', () => {
    const rows = [1, 2, 3, 4].map(
      n => `UN  10.20.1.1${n}  1 GiB  16  25.0%  0000000${n}-0000-4000-8000-000000000000  r${n}\n`,
    )
    const status = `#- status.txt
Datacenter: dc1
===============
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address  Load  Tokens  Owns (effective)  Host ID  Rack
${rows.join('')}`
    const fixture = cluster('cluster_name', 'Test Cluster', 'ledger', 'db5') + status
    expect(getFindings('identity/cluster-name-differs', fixture).map(({ span }) => span.file.path)).toEqual([
      'dc1/db5/cassandra.yaml',
    ])
  })

  test('the nodes that still have SimpleSnitch are the ones that differ', () => {
    const { findings } = buildTracedSnapshot(
      parseFixture(cluster('endpoint_snitch', 'SimpleSnitch', 'GossipingPropertyFileSnitch', 'db5')),
    )
    const blamed = findings.filter(({ rule }) => rule.startsWith('snitch/')).map(({ span }) => span.file.path)
    expect(blamed).not.toEqual([])
    expect(blamed).not.toContain('dc1/db5/cassandra.yaml')
    const written = findings.flatMap(finding =>
      listFixes(finding).flatMap(({ edits }) => edits.map(edit => edit.newText)),
    )
    expect(written).not.toContain('SimpleSnitch')
  })

  test('a timeout is reset only to a value that someone chose, and only as a guess', () => {
    const rule = 'drift/differs-in-datacenter'
    expect(tryFirstFix(rule, cluster('write_request_timeout', '2000ms', '9s'))).toBeUndefined()
    expect(tryFirstFix(rule, cluster('write_request_timeout', '3s', '9s'))?.caution).toBe('guess')
  })
})

describe('contact points in YAML', () => {
  const key = 'SPRING_CASSANDRA_CONTACT_POINTS'
  const compose = (environment: string) => `#- compose.yaml
services:
  a: { image: cassandra:5.0, environment: ["CASSANDRA_SEEDS=a,b"] }
  b: { image: cassandra:5.0, environment: ["CASSANDRA_SEEDS=a,b"] }
  app:
    image: example/app
    environment: ${environment}
`
  const local = 'SPRING_CASSANDRA_LOCAL_DATACENTER'

  test.each([
    [`{ ${key}: a, ${local}: datacenter1 }`, `${key}: "a,b",`],
    [`{${local}: datacenter1, ${key}: a:9042}`, `${key}: "a:9042,b:9042"}`],
    [`[${key}=a, ${local}=datacenter1]`, `["${key}=a,b",`],
    [`["${key}=a", ${local}=datacenter1]`, `["${key}=a,b",`],
    [`{\n      ${local}: datacenter1,\n      ${key}: a # the first\n      }`, `${key}: "a,b" # the first`],
    [`\n      ${key}: a\n      ${local}: datacenter1`, `${key}: a,b`],
    [`\n      ${key}: \${HOSTS:-a}\n      ${local}: datacenter1`, `${key}: \${HOSTS:-a,b}`],
  ])('%s', (environment, written) => {
    expect(tryFirstFix('client/fragile-contact-points', compose(environment))?.lines[0]).toContain(written)
  })

  test.each([
    ['[10.20.1.11]', '[10.20.1.11,10.20.1.12]'],
    ['["10.20.1.11"]', '["10.20.1.11", "10.20.1.12"]'],
    ['"10.20.1.11"', '"10.20.1.11,10.20.1.12"'],
    ['10.20.1.11', '"10.20.1.11,10.20.1.12"'],
  ])('%s in application.yml', (value, written) => {
    const file = (points: string) => `spring: { cassandra: { contact-points: ${points}, local-datacenter: dc1 } }`
    const fixture = `#- cluster: 1x2\n#- app/application.yml\n${file(value)}`
    expect(tryFirstFix('client/fragile-contact-points', fixture)?.lines).toEqual([file(written)])
  })
})

describe('a replication map', () => {
  const script = (map: string, keyspace = 'CREATE KEYSPACE shop') =>
    `#- schema.cql\n${keyspace} WITH replication = ${map};\n`
  const logins = '#- cluster: 2x3\n#- */*/cassandra.yaml (patch)\nauthenticator: PasswordAuthenticator\n'

  test('keeps its comments and its layout when the strategy changes', () => {
    const map =
      "{\n  'class' : 'SimpleStrategy', // from the tutorial\n  'replication_factor' : /* audit */ 3 -- copies\n}"
    expect(tryFirstFix('replication/simple-strategy', `#- cluster: 2x3\n${script(map)}`)?.lines).toEqual([
      "'class' : 'NetworkTopologyStrategy', // from the tutorial",
      "'dc1': 3, 'dc2' : /* audit */ 3 -- copies",
    ])
  })

  test('keeps them when its datacenters are listed', () => {
    const map = `{\n  ${topology},\n  'replication_factor': 3, -- everywhere\n  'dc2': 2 -- standby\n}`
    expect(tryFirstFix('replication/implicit-factor', `#- cluster: 2x3\n${script(map)}`)?.lines).toEqual([
      "'dc1': 3, -- everywhere",
    ])
  })

  test('keeps them for system_auth', () => {
    const map = `{\n  ${topology},\n  'dc1': 1, 'dc2': 3 -- roles\n}`
    const fixture = logins + script(map, 'ALTER KEYSPACE system_auth')
    expect(tryFirstFix('replication/system-keyspace-not-per-datacenter', fixture)?.lines).toEqual([
      "'dc1': 3, 'dc2': 3 -- roles",
    ])
  })

  test.each([
    ['2x3', "'replication_factor': 2", "'dc1': 2, 'dc2': 2"],
    ['2x3', "'replication_factor': 2, 'dc2': 3", "'dc1': 2, 'dc2': 3"],
    ['1x3', "'replication_factor': 1, 'dc1': 3", "'dc1': 3"],
    ['1x3', "'dc1': 3, 'replication_factor': 1", "'dc1': 3"],
  ])('names no datacenter twice for 3.11: %s with %s', (shape, written, fixed) => {
    const fixture = `#- cassandra: 3.11\n#- cluster: ${shape}\n${script(`{${topology}, ${written}}`)}`
    const fix = tryFirstFix('replication/statement-refused', fixture)
    expect(fix?.lines).toEqual([`CREATE KEYSPACE shop WITH replication = {${topology}, ${fixed}};`])
    expect(fix?.safe).toBe(!written.includes("'dc"))
  })

  test.each([
    ['schema.cql', true],
    ['shop/src/main/resources/schema.cql', false],
    ['migrations/V1__shop.cql', false],
  ])('system_auth is appended to %s: %s', (path, isAppended) => {
    const fixture = logins + script(`{${topology}, 'dc1': 3, 'dc2': 3}`).replace('schema.cql', path)
    expect(tryFirstFix('replication/system-keyspace-not-per-datacenter', fixture) !== undefined).toBe(isAppended)
  })

  test.each([
    ['datacenter1', undefined],
    ['DC2', undefined],
    ['US_East_1', undefined],
    ['us-esat-1', undefined],
    ['us-east', undefined],
    ['us-east-2', 'guess'],
    ['us-west-1', 'guess'],
    ['lagos', 'guess'],
  ])('replacing the datacenter %s with us-east-1 has the caution %s', (name, caution) => {
    const nodes = '#- cluster: 1x3\n#- */*/cassandra-rackdc.properties\ndc=us-east-1\nrack=r1\n'
    const fix = tryFirstFix('replication/unknown-datacenter', nodes + script(`{${topology}, '${name}': 3}`))
    expect([fix?.title, fix?.caution]).toEqual(["Change the datacenter name to 'us-east-1'", caution])
  })
})

test('a keyspace of another site is not moved to the datacenter that other keyspaces name correctly', () => {
  const create = (name: string, site: string) =>
    `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', '${site}': 3};\n`
  const fixture = `#- cluster: 1x3\n#- schema.cql\n${create('shop', 'dc1')}${create('africa', 'lagos')}`
  expect(tryFirstFix('replication/unknown-datacenter', fixture)).toBeUndefined()
})

test('a peer without a name is named by its line', () => {
  expect(tryFirstFix('mesh/route-without-peer', routeWithoutPeer.invalid)?.title).toBe(
    'Route 192.168.20.0/24 to the peer on line 7',
  )
})

describe('a key that no version has', () => {
  const fixKey = (lines: string) =>
    tryFirstFix(
      'settings/unknown-key',
      `#- cassandra: 4.1\n#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\n${lines}`,
    )

  test.each([
    ['gossip_interval_ms: 500 # faster', ['# gossip_interval_ms: 500 # faster']],
    ['wan_mode:\n  # why\n  links:\n    - a\n  burst: 2', ['# wan_mode:', '# links:', '# - a', '# burst: 2']],
  ])('is commented out: %s', (lines, written) => {
    const fix = fixKey(lines)
    expect([fix?.lines, fix?.caution]).toEqual([written, undefined])
  })

  test.each([
    'enable_audit_trail: true',
    'encrypt_sstables: true',
    'require_login_password: true',
    'dynamic_data_masking_enable: true',
    'storage_compatibility_mod: NONE',
    'dc: oslo',
    'max_heap_size: 8G',
    'nodesync: { enabled: false }',
    'roll_cycle: HOURLY',
    'audit_logging_options:\n  enabled: true\n  concurrent_reads: 64',
  ])('is left to the user: %s', lines => {
    expect(fixKey(lines)?.caution).toBe('guess')
  })

  test('is commented out in the resource of an operator', () => {
    const fixture = `#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: prod
  serverType: cassandra
  serverVersion: 4.1.5
  size: 3
  config:
    cassandra-yaml:
      num_tokens: 16
      gossip_interval_ms: 500
`
    expect(tryFirstFix('settings/unknown-key', fixture)?.lines).toEqual(['# gossip_interval_ms: 500'])
  })
})
