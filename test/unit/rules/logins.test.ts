/** With authentication enabled, `check` evaluates reads of system_auth at the version's auth consistency level. */
import { describe, expect, test } from 'vitest'
import { exampleCluster } from '../../support/example-cluster.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { applyEachFix, findAll } from './rule-results.ts'

const rule = 'replication/system-keyspace-not-per-datacenter'

interface Options {
  readonly version?: string
  readonly settings?: Readonly<Record<string, string>>
  readonly size?: number
}

function cluster(schema: string, { version, settings = {}, size = 3 }: Options): string {
  const node = {
    authenticator: 'PasswordAuthenticator',
    commitlog_sync_period: undefined,
    commitlog_sync_period_in_ms: '10000',
    ...settings,
  }
  const nodes = Object.fromEntries(Array.from({ length: size }, (_, index) => [`dc1/db${index + 1}`, node]))
  return `${version ? `#- cassandra: ${version}\n` : ''}${exampleCluster(`1x${size}`, nodes, schema)}`
}

const alter = (rf: number) =>
  `#- schema.cql\nALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};\n`
const userSchema =
  "#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"

/** Lists all findings about system_auth, from any rule. */
const listAuthMessages = (workspace: string) =>
  findAll(workspace)
    .map(wordFinding)
    .filter(({ message }) => message.includes('system_auth'))
    .map(wordFinding)
    .map(({ severity, message }) => `${severity}: ${message}`)

describe('explicit replication', () => {
  test.each(['4.1', '5.0', '6.0'])('RF 2 blocks logins on %s', version => {
    expect(listAuthMessages(cluster(alter(2), { version }))).toEqual([
      expect.stringMatching(
        /^warning: Logins at LOCAL_QUORUM .*RF 2 in dc1.*level to LOCAL_ONE.*Raise the replication factor of system_auth to 3/,
      ),
    ])
    expect(applyEachFix(rule, cluster(alter(2), { version }))[0]!.text).toContain("'dc1': 3")
  })

  test.each([
    { version: '3.11' },
    { version: '4.0' },
    { version: '5.0', settings: { auth_read_consistency_level: 'LOCAL_ONE' } },
  ])('RF 2 blocks only the default superuser with %j', options => {
    expect(listAuthMessages(cluster(alter(2), options))).toEqual([expect.stringMatching(/^info: .*default superuser/)])
  })

  test.each(['3.11', '5.0'])('RF 1 blocks logins and RF 3 does not on %s', version => {
    expect(listAuthMessages(cluster(alter(1), { version }))).toEqual([expect.stringMatching(/^warning: .*RF 1 in dc1/)])
    expect(listAuthMessages(cluster(alter(3), { version }))).toEqual([])
  })

  test('RF 2 is a note while the version is unknown', () => {
    expect(listAuthMessages(cluster(alter(2), {}))).toEqual([expect.stringMatching(/^info: /)])
  })

  test.each([
    'org.apache.cassandra.auth.PasswordAuthenticator',
    '\n  class_name: org.apache.cassandra.auth.PasswordAuthenticator',
  ])('the authenticator may be written as %j', authenticator => {
    expect(listAuthMessages(cluster(alter(2), { version: '5.0', settings: { authenticator } }))).toHaveLength(1)
  })

  test('nothing is reported without authentication', () => {
    const settings = { authenticator: 'AllowAllAuthenticator' }
    expect(listAuthMessages(cluster(alter(1), { version: '5.0', settings }))).toEqual([])
  })

  test('no replication factor is advised for ALL', () => {
    const settings = { auth_read_consistency_level: 'ALL' }
    expect(listAuthMessages(cluster(alter(3), { version: '5.0', settings }))).toEqual([
      expect.stringContaining('no replication factor helps'),
    ])
  })

  test('RF 3 on one node blocks every login', () => {
    expect(listAuthMessages(cluster(alter(3), { version: '5.0', size: 1 }))).toEqual([
      expect.stringMatching(/^warning: .*even with every node up/),
    ])
  })

  test('two nodes get no fix that would make logins depend on both', () => {
    const workspace = cluster(alter(1), { version: '5.0', size: 2 })
    expect(listAuthMessages(workspace)).toEqual([
      expect.stringContaining('Add a node to dc1 in a new rack, then raise'),
    ])
    expect(applyEachFix(rule, workspace)).toEqual([])
  })

  test('a declared workload for system_auth does not duplicate the finding', () => {
    const workload = '#- foretell.yaml\nworkloads:\n  - { keyspace: system_auth, read: LOCAL_QUORUM, clients: [dc1] }\n'
    expect(listAuthMessages(cluster(alter(2) + workload, { version: '5.0' }))).toHaveLength(1)
  })
})

describe('default replication', () => {
  test('is a note that states the assumption, because the statement is often run manually', () => {
    const workspace = cluster(userSchema, { version: '5.0' })
    expect(listAuthMessages(workspace)).toEqual([expect.stringMatching(/^info: No file sets .* its default .* RF 1/)])
    expect(applyEachFix(rule, workspace)[0]!.findings.map(finding => finding.rule)).not.toContain(rule)
  })

  test('is a note if the schema is kept elsewhere', () => {
    expect(listAuthMessages(cluster('', { version: '5.0' }))).toEqual([
      expect.stringMatching(/^info: No file sets .* its default .* RF 1/),
    ])
  })

  test('follows default_keyspace_rf', () => {
    expect(listAuthMessages(cluster(userSchema, { version: '5.0', settings: { default_keyspace_rf: '3' } }))).toEqual(
      [],
    )
  })

  test('applies to the Bitnami image, which enables authentication', () => {
    const service = (name: string) =>
      `  ${name}:\n    image: bitnami/cassandra:4.1\n    environment:\n      CASSANDRA_SEEDS: db1,db2\n`
    const schema = userSchema.replace('dc1', 'datacenter1')
    expect(
      listAuthMessages(`#- compose.yaml\nservices:\n${['db1', 'db2', 'db3'].map(service).join('')}${schema}`),
    ).toEqual([expect.stringMatching(/^info: .*some logins will fail whenever a node is down/)])
  })
})

describe('K8ssandra', () => {
  const resource = (version: string, sizes: readonly number[], auth = true) => `#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: billing }
spec:
  auth: ${auth}
  cassandra:
    serverVersion: ${version}
    datacenters:
${sizes.map((size, index) => `      - { metadata: { name: dc${index + 1} }, size: ${size} }\n`).join('')}`

  test('a datacenter of two nodes blocks logins there', () => {
    expect(listAuthMessages(resource('5.0.2', [3, 2]))).toEqual([
      expect.stringMatching(/^warning: .*system_auth has RF 2 in dc2\. .*Use at least 3 nodes/),
    ])
  })

  test.each([
    ['three nodes', resource('5.0.2', [3])],
    ['a datacenter of one node', resource('5.0.2', [3, 1])],
    ['two nodes on 4.0', resource('4.0.13', [2])],
    ['two nodes without authentication', resource('5.0.2', [2], false)],
  ])('%s is not reported', (_, workspace) => expect(listAuthMessages(workspace)).toEqual([]))
})
