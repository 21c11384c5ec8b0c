/** Tests that symbolic links are followed inside the workspace, and that each node is counted once. */
import { execFileSync } from 'node:child_process'
import { lstatSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { listFiles, readWorkspaceFile } from '../../../server/src/entry/disk-files.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { createTempFolder, type TempFolder } from './temp-folder.ts'

const cluster = Object.fromEntries(healthyCluster(1, 3))
const db1Yaml = cluster['dc1/db1/cassandra.yaml']!
const sharedYaml = db1Yaml.replace(/listen_address.*\nrpc_address.*/, 'listen_interface: eth0')
const linkAll = (name: string, to: string) => Object.fromEntries([1, 2, 3].map(n => [`dc1/db${n}/${name}`, { to }]))
const withoutDb3 = Object.fromEntries(Object.entries(cluster).filter(([path]) => !path.includes('db3')))

async function readNodes(folder: TempFolder) {
  const { clusters, coverage } = JSON.parse((await folder.foretell('nodes', '--format', 'json')).output)
  const names = JSON.stringify(clusters).match(
    /(?<="(?:node|name)":")db\d|(?<="(?:node|name)":")(?:common|current|store)/g,
  )
  const { summary } = JSON.parse((await folder.foretell('check', '--format', 'json')).output)
  return { names: [...new Set(names)].sort(), count: summary.nodes, notAnalyzed: coverage.notAnalyzed }
}

test.each([
  [
    'a link to a file with another name',
    { ...cluster, 'store/first.yaml': db1Yaml, 'dc1/db1/cassandra.yaml': { to: '../../store/first.yaml' } },
  ],
  [
    'links to a shared file',
    { ...cluster, 'common/cassandra.yaml': sharedYaml, ...linkAll('cassandra.yaml', '../../common/cassandra.yaml') },
  ],
  [
    'a link to the file of another node',
    { ...cluster, 'dc1/db2/cassandra-rackdc.properties': { to: '../db1/cassandra-rackdc.properties' } },
  ],
  [
    'a link to a variant in the same folder',
    { ...cluster, 'dc1/db1/cassandra-5.0.yaml': db1Yaml, 'dc1/db1/cassandra.yaml': { to: 'cassandra-5.0.yaml' } },
  ],
  ['a shortcut to the file of one node', { ...cluster, 'cassandra.yaml': { to: 'dc1/db1/cassandra.yaml' } }],
  [
    'an alias of a folder with links',
    {
      ...cluster,
      'common/cassandra.yaml': sharedYaml,
      ...linkAll('cassandra.yaml', '../../common/cassandra.yaml'),
      current: { to: 'dc1' },
    },
  ],
  ['an alias of a folder', { ...cluster, current: { to: 'dc1' } }],
  ['loops', { ...cluster, 'dc1/up': { to: '..' }, 'a/b': { to: '../b' }, 'b/a': { to: '../a' }, self: { to: 'self' } }],
  [
    'a node folder that is stored elsewhere',
    { ...withoutDb3, 'store/cassandra.yaml': cluster['dc1/db3/cassandra.yaml']!, 'dc1/db3': { to: '../store' } },
  ],
  [
    'unrelated broken links',
    { ...cluster, 'nginx.conf': { to: 'gone' }, result: { to: '/' }, 'ci.yml': { to: 'gone' } },
  ],
])('finds three nodes with %s', async (_, files) => {
  expect(await readNodes(createTempFolder(files))).toEqual({ names: ['db1', 'db2', 'db3'], count: 3, notAnalyzed: [] })
})

test('lists a link that dangles or leaves the workspace, without reading it or reporting its contents', async () => {
  const outside = createTempFolder({ 'cassandra.yaml': 'outside_key: 1\n' })
  const folder = createTempFolder({
    ...cluster,
    '.git/config': 'token',
    'dc1/db1/cassandra-rackdc.properties': { to: 'gone' },
    'dc1/db1/jvm.options': { to: '../../.git/config' },
    'dc1/db2/cassandra.yaml': { to: join(outside.path, 'cassandra.yaml') },
    'dc1/db4': { to: outside.path },
  })
  const { coverage, findings } = JSON.parse((await folder.foretell('check', '--format', 'json')).output)
  expect(coverage.notAnalyzed.map(({ file }: { file: string }) => file)).toEqual([
    'dc1/db1/cassandra-rackdc.properties',
    'dc1/db1/jvm.options',
    'dc1/db2/cassandra.yaml',
    'dc1/db4',
  ])
  expect(findings.filter(({ severity }: { severity: string }) => severity === 'error')).toEqual([])
  const path = join(folder.path, 'dc1/db2/cassandra.yaml')
  expect(listFiles(folder.path, path)).toEqual([path])
  expect(readWorkspaceFile(folder.path, path)).toEqual({ text: '', readError: expect.stringContaining('outside') })
})

test('applies a foretell.yaml that is a link', async () => {
  const folder = createTempFolder({
    ...cluster,
    'policy.txt': 'longestOutage: soon\n',
    'foretell.yaml': { to: 'policy.txt' },
  })
  expect((await folder.foretell('check', '--format', 'concise')).output).toContain('foretell.yaml:1:16: error')
})

test('checks and fixes a shared file through its links, and keeps the links', async () => {
  const folder = createTempFolder({
    ...cluster,
    'common/cassandra.yaml': `${sharedYaml}max_hint_window_in_ms: 10800000\n`,
    ...linkAll('cassandra.yaml', '../../common/cassandra.yaml'),
  })
  const argv = ['check', '--cassandra', '5.0', 'common/cassandra.yaml']
  expect((await folder.foretell(...argv)).output).toContain('max_hint_window_in_ms')
  expect((await folder.foretell(...argv, '--fix')).output).not.toContain('Cannot fix')
  expect(readFileSync(join(folder.path, 'common/cassandra.yaml'), 'utf8')).toContain('max_hint_window: ')
  expect(lstatSync(join(folder.path, 'dc1/db1/cassandra.yaml')).isSymbolicLink()).toBe(true)
})

test('follows the same links in a Git revision', async () => {
  const folder = createTempFolder({
    ...cluster,
    'common/cassandra.yaml': sharedYaml,
    ...linkAll('cassandra.yaml', '../../common/cassandra.yaml'),
    '.gitignore': 'private\n',
    'private/db2.properties': cluster['dc1/db2/cassandra-rackdc.properties']!,
    'dc1/db2/cassandra-rackdc.properties': { to: '../../private/db2.properties' },
    'dc1/db3/jvm.options': { to: 'gone' },
    'dc1/up': { to: '..' },
    current: { to: 'dc1' },
  })
  const git = (...args: string[]) =>
    execFileSync('git', ['-C', folder.path, '-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args])
  git('init', '--quiet')
  git('add', '.')
  git('commit', '--quiet', '--no-gpg-sign', '--message', 'Add the cluster')
  const { output } = await folder.foretell('diff', '--base', 'HEAD', '--format', 'json')
  expect(JSON.parse(output).changes).toEqual([])
  writeFileSync(
    join(folder.path, 'common/cassandra.yaml'),
    sharedYaml.replace('cluster_name: prod', 'cluster_name: live'),
  )
  expect(await folder.foretell('diff', '--base', 'HEAD')).toMatchObject({
    status: 1,
    output: expect.stringContaining('Nodes db1, db2 and db3 will not start'),
  })
})
