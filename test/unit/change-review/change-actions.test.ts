/** Tests that each kind of change has one action, and that `diff` and `plan` both give it. */
import { beforeAll, expect, test } from 'vitest'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import type { FileEditor } from '../../support/file-editor.ts'
import { commitFiles, commitNewCluster, commitSample, type MemoryRepository } from '../cli/memory-repository.ts'
import { askForPlan, hasCheckMark, setReplication, yamls } from './edit-plan/typed-edits.ts'

let files: readonly SourceFile[]
beforeAll(async () => {
  const repository = await commitNewCluster('east:4')
  repository.write('tables.cql', 'CREATE TABLE app.users (id int PRIMARY KEY, name text);\n')
  repository.replace(yamls, /$/, 'uuid_sstable_identifiers_enabled: true\n')
  files = repository.listFiles()
})

const set = (line: string) => (editor: FileEditor) => editor.replace(yamls, /$/, `${line}\n`)
const change = (paths: RegExp, from: string | RegExp, to: string) => (editor: FileEditor) =>
  editor.replace(paths, from, to)
const addOption = (line: string) => (editor: FileEditor) => editor.write('hosts/db1/jvm-server.options', `${line}\n`)

async function ask(repository: MemoryRepository) {
  const diff = await repository.foretell('diff', '--format', 'json')
  const changes: { action: string; command?: string; nodes: string[]; key: string }[] = JSON.parse(diff.output).changes
  return { changes, diffStatus: diff.status, plan: await askForPlan(repository) }
}

test.each([
  ['none', 'a setting of the first start', set('auto_bootstrap: true\nallocate_tokens_for_keyspace: app'), undefined],
  [
    'statement',
    'a table option',
    change(/tables/, ');', ") WITH comment = 'people';"),
    /ALTER TABLE app.users WITH comment = 'people'/,
  ],
  [
    'command',
    'a throughput',
    set('compaction_throughput: 128MiB/s'),
    /nodetool setcompactionthroughput 128 on each node/,
  ],
  ['command', 'a timeout in seconds', set('read_request_timeout: 8s'), /nodetool settimeout read 8000/],
  ['command', 'the seeds', change(yamls, '10.1.0.11,10.1.0.12', '10.1.0.11,10.1.0.13'), /nodetool reloadseeds/],
  ['command', 'an MTU', change(/wg0/, 'MTU = 1420', 'MTU = 1380'), /ip link set dev wg0 mtu 1380/],
  ['command', 'a keepalive', change(/wg0/, /Keepalive = 25/g, 'Keepalive = 15'), /wg syncconf|systemctl reload/],
  ['restart', 'a plain setting', change(yamls, 'compression: dc', 'compression: all'), /^restart db1,.*db4/],
  ['restart', 'an added directory', change(yamls, 'cassandra/data\n', 'cassandra/data\n  - /mnt/more\n'), /^restart/],
  ['restart', 'a metrics agent', addOption('-javaagent:/opt/metrics.jar'), /^restart db1$/],
  ['procedure', 'an RF', (editor: FileEditor) => setReplication(editor, "'east': 4"), /repair -full/],
])('the action %s applies %s', async (action, _, edit, work) => {
  const repository = commitFiles(files)
  edit(repository)
  const { changes, diffStatus, plan } = await ask(repository)

  expect(new Set(changes.map(other => other.action))).toEqual(new Set([action]))
  expect([diffStatus, plan.status]).toEqual([0, 0])
  expect(plan.work).toEqual(work ? expect.arrayContaining([expect.stringMatching(work)]) : [])
  expect(plan.work.some(line => line.startsWith('restart'))).toBe(action === 'restart')
})

test.each([
  ['refused', 'a rack', change(/db2\/cassandra-rackdc/, 'rack=r2', 'rack=r9'), 1],
  ['refused', 'SSTable names', change(yamls, 'identifiers_enabled: true', 'identifiers_enabled: false'), 1],
  ['manual', 'the storage port', set('storage_port: 7005'), 0],
  ['manual', 'the client transport', set('start_native_transport: false'), 0],
  ['manual', 'a Java option of the ring', addOption('-Dcassandra.load_ring_state=false'), 0],
  [
    'manual',
    'a primary key',
    change(/tables/, 'int PRIMARY KEY, name text', 'int, day date, PRIMARY KEY (id, day)'),
    0,
  ],
])('the action %s gives %s no step', async (action, _, edit, status) => {
  const repository = commitFiles(files)
  edit(repository)
  const { changes, diffStatus, plan } = await ask(repository)

  expect(new Set(changes.map(other => other.action))).toEqual(new Set([action]))
  expect([diffStatus, plan.status, plan.work, plan.report.summary[0]!.kind]).toEqual([status, 1, [], 'bad'])
})

test('only a directory that is left has its files moved', async () => {
  const repository = commitFiles(files)
  repository.replace(yamls, 'cassandra/data\n', 'cassandra/data\n  - /mnt/more\n')
  expect((await askForPlan(repository)).work.join()).not.toContain('rsync')
  expect((await repository.foretell('plan')).output).not.toContain('only after it stops')

  repository.replace(yamls, '  - /var/lib/cassandra/data\n', '')
  const { output } = await repository.foretell('plan')
  expect(output).toMatch(
    /only after it stops[\s\S]*stop cassandra[\s\S]*rsync .* \/var\/lib\/cassandra\/data\/ \/mnt\/more/,
  )
})

test.each([
  ['data_file_directories', 'data', (path: string) => `[${path}]`],
  ['commitlog_directory', 'commitlog', (path: string) => path],
])('a container that mounts its %s at another path only restarts', async (key, folder, format) => {
  const write = (path: string) =>
    [
      {
        path: 'compose.yaml',
        text: `services:
  db:
    image: cassandra:5.0
    volumes: ['./cassandra.yaml:/etc/cassandra/cassandra.yaml', './${folder}:${path}']
`,
      },
      { path: 'cassandra.yaml', text: `${files.find(file => yamls.test(file.path))!.text}` },
    ].map(file => ({
      ...file,
      text: file.text.replace(new RegExp(`^${key}:.*\\n(?:  - .*\\n)*`, 'm'), `${key}: ${format(path)}\n`),
    }))
  const repository = commitFiles(write(`/var/lib/cassandra/${folder}`))
  for (const { path, text } of write('/srv/moved')) repository.write(path, text)

  const { changes, plan } = await ask(repository)
  expect(changes).toContainEqual(expect.objectContaining({ key, action: 'restart' }))
  expect(plan.report.findings.map(({ rule }) => rule)).not.toContain('change/directory-moved')
})

test('`diff` offers the plan for a procedure, and not for a command', async () => {
  const repository = commitFiles(files)
  set('compaction_throughput: 128MiB/s')(repository)
  expect((await repository.foretell('diff')).output).not.toContain('foretell plan')

  repository.replace(
    yamls,
    /$/,
    'client_encryption_options: { enabled: true, optional: true, keystore: /srv/node.p12, keystore_password: tangerine }\n',
  )
  expect((await repository.foretell('diff')).output).toContain('foretell plan')
})

test('a node that restarts anyway gets no command, and the others do', async () => {
  const repository = commitFiles(files)
  set('compaction_throughput: 128MiB/s')(repository)
  addOption('-javaagent:/opt/metrics.jar')(repository)
  const { changes, plan } = await ask(repository)

  const throughput = changes.filter(({ key }) => key === 'compaction_throughput')
  expect(throughput.map(({ action, nodes }) => `${action} ${nodes}`).sort()).toEqual([
    'command db2,db3,db4',
    'restart db1',
  ])
  expect(plan.work).toContain('nodetool setcompactionthroughput 128 on nodes db2, db3 and db4')
  expect(plan.work).toContain('restart db1')
})

test('a value that is no whole number in the unit of its command needs a restart', async () => {
  const repository = commitFiles(files)
  set('compaction_throughput: 1500KiB/s')(repository)
  expect((await ask(repository)).changes.map(({ action }) => action)).toEqual(['restart'])
})

test('a container is recreated for a setting that has a command, and for its young generation', async () => {
  const operator = commitSample('k8ssandra-two-datacenters')
  operator.replace(/cluster\.yaml/, '5s', '6s')
  expect((await ask(operator)).changes.map(({ action }) => action)).toEqual(['restart'])

  const compose = commitSample('compose-two-datacenters')
  compose.replace(/compose/, /(?<=HEAP_NEWSIZE: ).*/, '300M')
  const { changes, plan } = await ask(compose)
  expect(changes).toMatchObject([{ action: 'restart', key: '-Xmn' }])
  expect(JSON.stringify(plan.report.steps)).toContain('--force-recreate')
})

test('a manual change takes the check mark from the others, but not their steps', async () => {
  const repository = commitFiles(files)
  change(yamls, 'compression: dc', 'compression: all')(repository)
  expect(hasCheckMark(await askForPlan(repository))).toBe(true)

  set('storage_port: 7005')(repository)
  const plan = await askForPlan(repository)
  expect([plan.status, hasCheckMark(plan)]).toEqual([1, false])
  expect(plan.work).toContain('Deploy your files, but with `storage_port: 7000`.')
})

test('a restart that no node can take back is the point of no return', async () => {
  const repository = await commitNewCluster('east:3', '--network', 'none')
  set('uuid_sstable_identifiers_enabled: true')(repository)
  expect((await askForPlan(repository)).report.steps).toMatchObject([{ irreversible: true }])
  expect((await repository.foretell('diff')).output).toMatch(/This\s+cannot\s+be\s+undone/)
})

test('a file that Git ignores has its own note, and is not counted among the unedited ones', async () => {
  const terraform = 'resource "aws_instance" "cassandra" {\n  count = 3\n}\n'
  const repository = commitFiles([...files, { path: 'infra/main.tf', text: terraform }])
  set('compaction_throughput: 128MiB/s')(repository)
  expect((await repository.foretell('diff')).output).toContain('As before, 1 unedited file was not fully analyzed.')

  repository.options.ignoredPath = 'infra/main.tf'
  const { output } = await repository.foretell('diff')
  expect(output).toContain('cannot tell whether infra/main.tf was edited')
  expect(output).not.toContain('As before')
})
