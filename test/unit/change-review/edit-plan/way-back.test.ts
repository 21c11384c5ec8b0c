/** Tests that the Undo of a step has the work of the reverse edit, and names the files that it returns to. */
import { beforeAll, expect, test } from 'vitest'
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import type { FileEditor } from '../../../support/file-editor.ts'
import { commitFiles, commitNewCluster } from '../../cli/memory-repository.ts'
import { askForPlan, encryptNodes, yamls } from './typed-edits.ts'

type Edit = (editor: FileEditor) => void

let files: readonly SourceFile[]
beforeAll(async () => {
  files = (await commitNewCluster('east:3')).listFiles()
})

const set =
  (lines: string): Edit =>
  editor =>
    editor.replace(yamls, /$/, `${lines}\n`)
const addDisk: Edit = editor => editor.replace(yamls, 'cassandra/data\n', 'cassandra/data\n  - /mnt/more\n')
const openModule: Edit = editor =>
  editor.write('hosts/db1/jvm-server.options', '--add-opens java.base/java.io=ALL-UNNAMED\n')

async function plan(edits: readonly Edit[], prepare?: Edit) {
  const draft = commitFiles(files)
  prepare?.(draft)
  const repository = commitFiles(draft.listFiles())
  for (const edit of edits) edit(repository)

  const asked = await askForPlan(repository)
  const { steps } = asked.report
  return { ...asked, steps, undos: steps.map(({ undo }) => undo.map(action => action.do).join(' ')) }
}

test.each<[string, Edit, RegExp]>([
  [
    'a moved directory',
    editor => editor.replace(yamls, '/var/lib/cassandra/data\n', '/mnt/new\n'),
    /stop Cassandra if it runs.*rsync .* \/mnt\/new\/ \/var\/lib\/cassandra\/data`.*start/,
  ],
  ['an added disk', addDisk, /stop Cassandra if it runs.*rsync .* \/mnt\/more\/ \/var\/lib\/cassandra\/data`.*start/],
  [
    'a directory for the system tables',
    set('local_system_data_file_directory: /mnt/system'),
    /stop Cassandra if it runs.*rsync .* \/mnt\/system\/ \/var\/lib\/cassandra\/data`.*start/,
  ],
  ['a command for a new line', set('read_request_timeout: 8s'), /`nodetool settimeout read 5000`/],
  ['change data capture', set('cdc_enabled: true'), /^First make sure: No consumer needs .* Deploy the files/],
  ['a port for clients', set('native_transport_port: 9142'), /^Move the clients away.* Deploy the files/],
])('the Undo of %s has the work of the reverse edit', async (_, edit, work) => {
  const { steps, undos } = await plan([edit])
  expect(steps.map(({ irreversible }) => irreversible)).toEqual([false])
  expect(undos[0]).toMatch(work)
})

test.each<[string, Edit, string]>([
  ['Paxos purging', set('paxos_state_purging: gc_grace'), 'wrong results'],
  ['larger values', set('max_value_size: 512MiB'), 'read as corrupt'],
  ['a Java module', openModule, 'needs these modules'],
])('a step for %s cannot be undone, because its reverse is manual', async (_, edit, reason) => {
  const { steps, undos, report } = await plan([edit])
  expect(steps.map(({ irreversible }) => irreversible)).toEqual([true])
  expect(undos[0]).toContain(reason)
  expect(report.outline).toContain('Step 1 is the point of no return.')
})

test.each([
  ['gc_grace', 1],
  ['legacy', 0],
])('deleting `paxos_state_purging: %s` needs what writing its default needs', async (value, status) => {
  const line = `paxos_state_purging: ${value}`
  expect((await plan([editor => editor.replace(yamls, `${line}\n`, '')], set(line))).status).toBe(status)
})

test('the Undo of a stage names the step whose files it returns to', async () => {
  const { undos } = await plan([encryptNodes])
  expect(undos.map(undo => /as they were ([^.]+)/.exec(undo)?.[1])).toEqual([
    'before this step',
    'after step 1',
    'after step 2',
  ])
})

test('an added disk does not go with a stage, whose Undo moves no files', async () => {
  const { steps, undos } = await plan([encryptNodes, addDisk])
  expect(steps.slice(0, 3).map(({ edits }) => edits[0]!.where.includes('`data_file_directories'))).toEqual([
    true,
    true,
    true,
  ])
  expect(undos[3]).toMatch(/after step 3\. Move the files from \/mnt\/more/)
})

const upgrade =
  (from: string, to: string): Edit =>
  editor =>
    editor.replace(/^foretell\.yaml/, `cassandra: "${from}`, `cassandra: "${to}`)

test('a Java module that the new version may need arrives with it', async () => {
  const { steps, work } = await plan([upgrade('5.0', '6.0'), openModule])
  expect(steps.some(step => step.do.includes('canary'))).toBe(true)
  expect(work.join()).not.toContain('--add-opens')
})

test('another authenticator is simulated and deployed with its own class', async () => {
  const useClass =
    (from: string, to: string): Edit =>
    editor =>
      editor.replace(yamls, `authenticator: ${from}`, `authenticator: ${to}`)
  const { steps } = await plan(
    [useClass('AllowAllAuthenticator', 'org.example.Ldap')],
    useClass('PasswordAuthenticator', 'AllowAllAuthenticator'),
  )

  const simulated = JSON.stringify(steps.map(step => step.files))
  expect(simulated).toContain('org.example.Ldap')
  expect(simulated).not.toContain('PasswordAuthenticator')
})

test('nodes that get different modes of TLS have no steps, because no simulated state has them', async () => {
  const { steps, status, text } = await plan([
    encryptNodes,
    editor => editor.replace(/db3\/cassandra\.yaml/, 'encryption: all', 'encryption: rack'),
  ])
  expect([steps, status]).toEqual([[], 1])
  expect(text).toContain('end with other values of `server_encryption_options.internode_encryption`')
})
