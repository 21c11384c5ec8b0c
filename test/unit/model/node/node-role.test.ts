/** Tests which files count as a node or host, how nodes are named, and how the other files are reported to the user. */
import { describe, expect, test } from 'vitest'
import { formatMessage } from '../../../../server/src/core/findings/finding.ts'
import { buildSnapshot, checkOnly, getFindings } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

/** Returns a complete cassandra.yaml. */
const createYaml = (address: string, cluster = 'shop') => `cluster_name: ${cluster}
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
disk_failure_policy: stop
endpoint_snitch: RackInferringSnitch
listen_address: ${address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${address}"
`

const analyze = (text: string) => buildSnapshot(parseFixture(text))

describe('a cassandra.yaml fragment', () => {
  const fragments = `#- conf/cassandra_encryption.yaml
transparent_data_encryption_options:
  enabled: true
  key_alias: testing:1
  key_provider:
    - class_name: org.apache.cassandra.security.JKSKeyProvider
#- conf/auth_cassandra.yaml
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
authenticator_user: u
`
  test('is not a node and causes no findings about missing settings', () => {
    const { nodes, findings, omitted } = analyze(fragments)
    expect(nodes).toEqual([])
    expect(findings).toEqual([])
    expect(omitted.notNodes.map(({ file }) => file)).toEqual([
      'conf/auth_cassandra.yaml',
      'conf/cassandra_encryption.yaml',
    ])
  })

  test('does not affect the name of the node next to it', () => {
    expect(
      analyze(`#- hosts/db1/cassandra.yaml\n${createYaml('10.0.0.1')}#- hosts/db1/cassandra-auth.yaml
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
`).nodes.map(({ name }) => name),
    ).toEqual(['db1'])
  })
})

describe('test resource files', () => {
  const createModule = (name: string) => `#- ${name}/src/test/resources/cassandra.yaml\n${createYaml('127.0.0.1')}`
  test('do not form or join a cluster', () => {
    const { clusters, findings, omitted } = analyze(
      `${createModule('core')}${createModule('search')}#- deploy/db1/cassandra.yaml\n${createYaml('10.0.0.1')}`,
    )
    expect(clusters.map(({ nodes }) => nodes.map(({ name }) => name))).toEqual([['db1']])
    expect(findings.filter(({ span }) => span.file.path.includes('src/test'))).toEqual([])
    expect(omitted.notNodes.map(({ why }) => why)).toEqual(['is a test resource', 'is a test resource'])
  })

  test('are still checked for settings that Cassandra rejects', () => {
    checkOnly(
      'settings',
      `#- cassandra: 4.1
#- core/src/test/resources/cassandra.yaml
${createYaml('127.0.0.1')}concurrent_reads: many
#                 ^^^^ info[settings/wrong-type]
`,
    )
  })

  test('form a cluster when a foretell.yaml is next to them', () => {
    const text = `#- testdata/prod/foretell.yaml\ncassandra: "4.1"\n#- testdata/prod/db1/cassandra.yaml\n`
    expect(analyze(`${text}${createYaml('10.0.0.1')}`).nodes).toHaveLength(1)
  })
})

test('a base file above per-node files is not a node', () => {
  const { nodes, clusters, omitted } = analyze(`#- cassandra/base_cassandra.yaml
${createYaml('localhost')}#- cassandra/10-138-0-3/cassandra.yaml
${createYaml('10.138.0.3')}#- cassandra/10-138-0-4/cassandra.yaml
${createYaml('10.138.0.4')}`)
  expect(nodes.map(({ name }) => name)).toEqual(['10-138-0-3', '10-138-0-4'])
  expect(clusters.flatMap(({ datacenters }) => datacenters.map(({ name }) => name))).toEqual(['138'])
  expect(omitted.notNodes.map(({ file }) => file)).toEqual(['cassandra/base_cassandra.yaml'])
})

test('three or more default files of different versions are not nodes', () => {
  const countNodes = (count: number) => {
    const files = Array.from(
      { length: count },
      (_, i) => `#- releases/4.${i}/cassandra.yaml\n${createYaml('localhost')}`,
    )
    return analyze(files.join('').replaceAll('cluster_name: shop', "cluster_name: 'Test Cluster'")).nodes.length
  }
  expect([1, 2, 3].map(countNodes)).toEqual([1, 2, 0])
})

test('RackInferringSnitch infers nothing from a loopback address', () => {
  expect(analyze(`#- cassandra.yaml\n${createYaml('127.0.0.1')}`).nodes[0]?.location.datacenter.kind).toBe('unknown')
})

describe('WireGuard files', () => {
  const server = `#- server/wg0.conf
[Interface]
PrivateKey = kPwDXE3/Y9+NIiYiFEfqtK/YKstNvSzZPFCA3aQBdXw=
Address = 10.9.0.1/24
ListenPort = 51820
[Peer]
PublicKey = lvi2IClLaDrGAS3QBE9fQjoGL2se7KrS9KT5QMX6wAI=
AllowedIPs = 10.9.0.2/32
`
  test('with only peer sections are fragments of another file', () => {
    const text = `${server}#- clients/a/server.a.conf
[Peer]
PublicKey = lvi2IClLaDrGAS3QBE9fQjoGL2se7KrS9KT5QMX6wAI=
AllowedIPs = 10.9.0.2/32
`
    const { meshes, omitted } = analyze(text)
    expect(meshes.flatMap(({ hosts }) => hosts.map(({ name }) => name))).toEqual(['server'])
    expect(omitted.notNodes.map(({ name }) => name)).toEqual(['server.a'])
    expect(getFindings('mesh', text)).toEqual([])
  })

  test('are not rejected for AmneziaWG keys', () => {
    const keys = 'Jc = 4\nJmin = 40\nJmax = 70\nS1 = 15\nS2 = 20\nH1 = 1\nH2 = 2\nH3 = 3\nH4 = 4\n'
    const text = server.replace('Address', `${keys}Address`)
    expect(getFindings('wireguard/refused-line', text)).toEqual([])
    const parsed = analyze(text).parsed.get('server/wg0.conf')
    expect(parsed?.kind === 'wireguard' && parsed.amneziaKeys.map(({ value }) => value)).toHaveLength(9)
  })
})

test('numbered rackdc files next to one cassandra.yaml make one node each', () => {
  const rackdcFiles = [1, 2, 3].map(rack => `#- files/cassandra-rackdc.properties.${rack}\ndc=east\nrack=r${rack}\n`)
  const shared = createYaml('10.0.0.1')
    .replace('listen_address: 10.0.0.1', 'listen_address:')
    .replace('RackInferringSnitch', 'GossipingPropertyFileSnitch')
  const { clusters, findings } = analyze(`#- files/cassandra.yaml\n${shared}${rackdcFiles.join('')}`)
  expect(clusters.map(({ datacenters }) => datacenters.map(({ name, racks }) => [name, racks.length]))).toEqual([
    [['east', 3]],
  ])
  expect(findings.filter(({ severity }) => severity === 'error').map(finding => formatMessage(finding))).toEqual([])
})

describe('a node is named', () => {
  test.each([
    ['after its folder', 'hosts/db1/conf/cassandra.yaml', '10.0.0.1', 'db1'],
    ['not after a folder that is called after its content', 'templates/cassandra.yaml', '10.0.0.1', '10.0.0.1'],
    ['after its cluster where it has no address', 'files/etc/cassandra.yaml', '', 'shop'],
  ])('%s', (_, path, address, name) => {
    expect(analyze(`#- ${path}\n${createYaml(address)}`).nodes.map(node => node.name)).toEqual([name])
  })
})

test('lists each skipped file with a reason', () => {
  const { omitted } = analyze(`#- foretell.yaml
exclude: [attic/**]
#- attic/cassandra.yaml
${createYaml('10.0.0.1')}#- playbooks/cassandra.yml
- hosts: all
#- playbooks/cassandra.yaml
- hosts: all
#- .github/workflows/cassandra.yaml
jobs: {}
#- helm/cassandra-values.yaml
persistence: {}
#- shop/cassandra.yaml
contact_points: [db1]
#- templates/cassandra.yaml.j2
${createYaml('{{ address }}')}`)
  expect(omitted.skipped).toEqual([
    { file: 'attic/cassandra.yaml', why: 'foretell.yaml excludes it' },
    { file: 'shop/cassandra.yaml', why: 'is named like a cassandra.yaml, but contains no Cassandra settings' },
  ])
  expect(omitted.templates).toEqual([{ file: 'templates/cassandra.yaml.j2', why: 'its name ends in .j2' }])
})
