/** Tests `foretell nodes`: clusters, nodes, settings with their locations, and skipped files. */
import { expect, test } from 'vitest'
import { exampleCluster } from '../../../support/example-cluster.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

const encryptionOptions = 'server_encryption_options: { internode_encryption: all, keystore_password: Krokodil7 }'
const fixture = parseFixture(
  `${exampleCluster('2x1', { 'dc1/db1': { commitlog_sync_period: `20s\n${encryptionOptions}` } })}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1, 'dc2': 1};
#- templates/cassandra.yaml.j2
cluster_name: {{ name }}
listen_address: {{ address }}
`,
)
const files = fixture.files.map(({ path, text }) => [path, text] as const)
const runNodes = (...args: readonly string[]) => runCommand(['nodes', ...args], files)

test('JSON output has the values of settings, or the reason why a value is unknown', async () => {
  const settings =
    'commitlog_sync_period,num_tokens,concurrent_reads,trickle_fsync,server_encryption_options.keystore_password'
  const { output, status } = await runNodes('--format', 'json', '--settings', settings)
  expect(status).toBe(0)
  const report = JSON.parse(output)
  expect(Object.keys(report)).toEqual([
    'version',
    'clusters',
    'meshes',
    'templates',
    'notNodes',
    'skipped',
    'inputs',
    'coverage',
  ])
  expect(report.templates).toEqual([{ file: 'templates/cassandra.yaml.j2', why: expect.any(String) }])
  const [cluster] = report.clusters
  expect(cluster).toMatchObject({ datacenters: ['dc1', 'dc2'], release: { stated: expect.any(Boolean) } })
  expect(cluster.keyspaces).toEqual([
    {
      name: 'shop',
      replication: { class: 'NetworkTopologyStrategy', dc1: 1, dc2: 1 },
      file: 'schema.cql',
      line: 1,
    },
  ])
  const [node] = cluster.nodes
  expect(node).toMatchObject({ name: 'db1', datacenter: 'dc1', form: 'files', files: expect.any(Array) })
  expect(node.settings.commitlog_sync_period).toEqual({
    value: '20s',
    from: [{ file: 'dc1/db1/cassandra.yaml', line: expect.any(Number) }],
  })
  expect(node.settings.concurrent_reads).toEqual({ value: 32, from: [] })
  expect(node.settings.trickle_fsync.value).toBe(false)
  expect(node.settings['server_encryption_options.keystore_password'].value).toEqual({
    unknown: 'a secret is not shown',
  })
  expect(output).not.toContain('Krokodil7')
})

test('text output has a table of nodes, a table per setting, and the skipped files', async () => {
  const { output } = await runNodes('--settings', 'commitlog_sync_period')
  expect(output).toContain('  db1 (seed)  dc1         r1    10.20.1.11  dc1/db1/ (2 files)\n')
  expect(output).toMatch(/Setting commitlog_sync_period\n.*\n {2}db1 +20s +dc1\/db1\/cassandra.yaml:\d+\n/)
  expect(output).toContain('  shop      RF dc1: 1, dc2: 1  schema.cql:1\n')
  expect(output).toContain('- templates/cassandra.yaml.j2: ')
})

test('--verbose lists every file of a node', async () => {
  expect((await runNodes('--verbose')).output).toContain('dc1/db1/cassandra-rackdc.properties')
})

test('rejects a setting that no Cassandra version has', async () => {
  expect(await runNodes('--settings', 'num_tokenz')).toMatchObject({
    status: 2,
    errorOutput: 'foretell: Unknown setting "num_tokenz". Did you mean "num_tokens"?\n',
  })
})

test('reports that there are no nodes when it finds only WireGuard files', async () => {
  const { output } = await runCommand(['nodes'], [['gw1/wg0.conf', '[Interface]\nAddress = 10.0.0.1/24\n']])
  expect(output).toBe('No Cassandra nodes were found, only 1 WireGuard file.\n')
})

test('text output gives each reason once, and JSON lists each file', async () => {
  const templates = ['a', 'b'].map(name => [`${name}/cassandra.yaml.j2`, files.at(-1)![1]] as const)
  const { output } = await runCommand(['nodes'], templates)
  expect(output.match(/a\/cassandra.yaml.j2 and b\/cassandra.yaml.j2: [Ii]t/g)).toHaveLength(2)
  const report = JSON.parse((await runCommand(['nodes', '--format', 'json'], templates)).output)
  expect([report.templates.length, report.coverage.notAnalyzed.length]).toEqual([2, 2])
})

test('an endpoint that the files do not show is unknown, not none', async () => {
  const peer = `[Peer]\nPublicKey = ${'a'.repeat(42)}A=\nAllowedIPs = 10.0.0.1/32\nEndpoint = \${HUB}:51820\n`
  const { output } = await runCommand(['nodes'], [['db2/wg0.conf', `[Interface]\nAddress = 10.0.0.2/24\n${peer}`]])
  expect(output.match(/10\.0\.0\.\d +unknown/g)).toHaveLength(2)
})
