/** Tests which capture of a cluster counts if there are several, and which files are read around a named one. */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createRunningNodes, formatDescribeCluster, formatStatus } from '../../support/saved-outputs.ts'
import { declareNode, type Files, healthy, oneDown, save } from '../cli/commands/running-cluster-files.ts'
import { runCommand } from '../cli/run-command.ts'
import { createTempFolder } from './temp-folder.ts'

const capture = save(healthy)['cluster.txt']
const gate = ['--lose', '10.1.0.1', '--fail-on-outage', '--no-auth']
const createClient = (address: string) => `datastax-java-driver.basic {
  contact-points = ["${address}:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = dc1
  request.consistency = ALL
}
`
const client = { 'app/application.conf': createClient('10.1.0.2') }
const workload = 'workloads:\n  - { keyspace: shop, read: ALL, write: ALL, clients: [dc1] }\n'
const simulate = (files: Files, path: string) => createTempFolder(files).foretell('simulate', path, ...gate)

describe('a named capture', () => {
  test('is checked for the clients around it', async () => {
    expect((await simulate({ 'cluster.txt': capture }, 'cluster.txt')).status).toBe(0)
    expect((await simulate({ 'cluster.txt': capture, ...client }, 'cluster.txt')).status).toBe(1)
  })

  test.each<[Files, number]>([
    [{ 'notes.md': '' }, 0],
    [client, 1],
    [{ 'foretell.yaml': workload }, 1],
  ])('outside the working directory, or piped, gets its files (%#)', async (files, status) => {
    const outside = join(createTempFolder({ 'tmp.x1Y2z3': capture }).path, 'tmp.x1Y2z3')
    expect((await simulate(files, outside)).status).toBe(status)
    const piped = await runCommand(['simulate', '-', ...gate], Object.entries(files), { standardInput: capture })
    expect(piped.status).toBe(status)
  })

  test('joins the nodes and workloads of a foretell.yaml in a subfolder', async () => {
    const nodes = healthy.map(({ address, rack }, i) => declareNode(`db${i + 1}`, address, rack, 'prod/'))
    const files = Object.assign({ 'cluster.txt': capture }, ...nodes)
    expect((await simulate({ ...files, 'prod/foretell.yaml': '' }, 'cluster.txt')).status).toBe(0)
    expect((await simulate({ ...files, 'prod/foretell.yaml': workload }, 'cluster.txt')).status).toBe(1)
  })

  test.each<[string, Files]>([
    ['another replication', { 'a.txt': formatDescribeCluster(healthy, { shop: 'dc1=1' }) }],
    ['a failed capture', { 'a.txt': "nodetool: Failed to connect to '127.0.0.1:7199'\n" }],
    ['an empty capture', { 'cluster-1.txt': capture, 'cluster-2.txt': '' }],
    ['the same addresses', { 'staging/a.txt': formatStatus(createRunningNodes(['UN', 'DN'], 1, 'b')) }],
  ])('is not failed by other output with %s', async (_, files) => {
    expect(await simulate({ 'cluster.txt': capture, ...files }, 'cluster.txt')).toMatchObject({ status: 0 })
  })

  test('does not hide a node that a file of the same moment shows as down', async () => {
    const files = { 'cluster.txt': capture, 'a.txt': save(oneDown)['cluster.txt'] }
    expect(await simulate(files, 'cluster.txt')).toMatchObject({ status: 1 })
  })

  test('is not completed by older output', async () => {
    expect((await simulate({ 'old.txt': capture, 'new.txt': formatStatus(healthy) }, 'new.txt')).status).toBe(1)
    expect((await simulate({ 'old.txt': capture, 'new.txt': '' }, 'new.txt')).status).toBe(2)
  })

  test('selects its cluster', async () => {
    const others = createRunningNodes(['UN', 'DN'], 1, 'b').map((node, i) => ({ ...node, address: `10.2.0.${i + 1}` }))
    const folder = createTempFolder({
      'cluster.txt': capture,
      'billing/cluster.txt': formatStatus(others) + formatDescribeCluster(others, { shop: 'dc1=2' }, 'billing'),
      'billing/application.conf': createClient('10.2.0.1'),
    })
    expect((await folder.foretell('simulate', 'cluster.txt', ...gate)).status).toBe(0)
    for (const command of [['nodes'], ['resilience'], ['plan', 'rolling-restart']]) {
      const { output } = await folder.foretell(...command, 'cluster.txt')
      expect(output).toContain('Cluster orders')
      expect(output).not.toContain('Cluster billing')
    }
  })
})

describe('beside an older capture in a folder', () => {
  const listGaps = async (files: Files) => {
    const { output } = await createTempFolder({ 'cluster-old.txt': capture, ...files }).foretell(
      'nodes',
      '--format',
      'json',
    )
    const gaps: { file: string; reason: string }[] = JSON.parse(output).coverage.notAnalyzed
    return gaps.map(({ file, reason }) => `${file}: ${reason}`)
  }
  const sshError = 'ssh: connect to host db1 port 22: Connection refused\n'

  test.each<[Files, RegExp]>([
    [{ 'cluster.txt': '' }, /^cluster.txt: It is empty/],
    [{ 'status.txt': '\n' }, /^status.txt: It is empty/],
    [{ '2026-05-02/cluster.txt': '' }, /It is empty/],
    [{ 'a.txt': sshError }, /^a.txt: It has an error/],
    [{ 'a.out': 'bash: nodetool: command not found\n' }, /^a.out: It has an error/],
    [{ 'a.txt': 'error: Authentication failed! Credentials required\n-- StackTrace --\n' }, /It has an error/],
    [{ 'cluster-old.txt': capture + sshError }, /^cluster-old.txt: It has an error/],
    [{ 'a.txt': capture, '.gitignore': 'a.txt' }, /^a.txt: .*Git ignores/],
    [{ 'out/cluster.txt': capture, '.gitignore': 'out/' }, /^out.cluster.txt: .*Git ignores/],
    [{ 'a.log': 'Waiting for the node\n'.repeat(4000) + capture }, /^a.log: .*starts too far/],
  ])('a failed or unread one is not analyzed (%#)', async (files, expected) => {
    expect(await listGaps(files)).toEqual([expect.stringMatching(expected)])
  })

  test('unrelated and excluded files are no gaps', async () => {
    const files = {
      'requirements.txt': '',
      'app.log': '',
      'cluster.log': '',
      'logs/status.txt': '',
      'deploy.log': sshError,
      'build.txt': 'bash: mvn: command not found\n',
      'status.txt': 'All systems are operational.\n',
      'cluster-2.txt': '',
      'cluster-3.txt': capture,
      'foretell.yaml': 'exclude: [cluster-2.txt, cluster-3.txt]\n',
    }
    expect(await listGaps(files)).toEqual([])
  })
})
