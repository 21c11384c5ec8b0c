/** The server shows the files as they are on disk, although the client reports none of these changes. */
import { describe, expect, test } from 'vitest'
import type { WorkspaceEdit } from 'vscode-languageserver'
import { createFolder, startOnDisk } from '../disk-session.ts'
import { getPosition } from '../lsp-session.ts'
import { createNodeYaml, createTwoDcFiles } from '../two-datacenters.ts'

const yaml = 'dc2/db23/cassandra.yaml'
const [healthy, misspelled] = [createNodeYaml(2, 3), `${createNodeYaml(2, 3)}concurrent_reds: 32\n`]
const typo = 'settings/unknown-key'
const keyspace = "CREATE KEYSPACE audit WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"

async function start(files: Readonly<Record<string, string>> = {}, script = '') {
  const disk = createFolder({ ...createTwoDcFiles(), ...files })
  disk.shell(script)
  return { ...disk, lsp: await startOnDisk(disk.folder) }
}

describe('an idle server', () => {
  test('follows a tree that was renamed, and then an edit in it', async () => {
    const { lsp, shell, write } = await start()
    shell('mv dc2 west')
    expect(await lsp.idle()).toMatchObject({ nodes: 6, errors: 0 })

    write('west/db23/cassandra.yaml', misspelled)
    await lsp.idle()
    expect(lsp.listRules('west/db23/cassandra.yaml')).toContain(typo)
  })

  test.each([
    ['a new tree of folders', `mkdir -p a/b/c; echo "${keyspace}" > a/b/c/audit.cql`],
    ['a file that was unrelated until it got a statement', `echo "${keyspace}" >> notes.sql`],
    ['a folder in the place of a file', `rm logo.png; mkdir logo.png; echo "${keyspace}" > logo.png/audit.cql`],
    ['a link whose target appears', `mkdir hidden/release; echo "${keyspace}" > hidden/release/audit.cql`],
    ['a folder that is no longer ignored', `echo "${keyspace}" > hidden/audit.cql; : > .gitignore`],
    ['an ignored file that Git now tracks', `echo "${keyspace}" > hidden/audit.cql; git add -f hidden/audit.cql`],
  ])('finds %s', async (_, script) => {
    const files = { 'notes.sql': '-- Nothing yet.\n', 'logo.png': '', '.gitignore': 'hidden/\n', 'hidden/.keep': '' }
    const { lsp, shell } = await start(files, 'git init -q; ln -s hidden/release current')
    expect(await lsp.firstPass).toMatchObject({ keyspaces: 1 })
    shell(script)
    expect(await lsp.idle()).toMatchObject({ keyspaces: 2 })
  })

  test('drops a folder that Git now ignores, also if its file has a tab', async () => {
    const { lsp, write } = await start({ 'old/audit.cql': keyspace })
    expect(await lsp.open('old/audit.cql', keyspace)).toMatchObject({ keyspaces: 2 })
    write('.gitignore', 'old/\n')
    expect(await lsp.idle()).toMatchObject({ keyspaces: 1 })
  })

  test('drops a script that Git now excludes', async () => {
    const { lsp, write } = await start({ 'scratch.cql': keyspace }, 'git init -q')
    write('.git/info/exclude', 'scratch.cql\n')
    expect(await lsp.idle()).toMatchObject({ keyspaces: 1 })
  })

  test('does not analyze again for a file that it does not read', async () => {
    const { lsp, write } = await start()
    write('build.log', 'compiling\n')
    write(yaml, healthy)
    let passes = 0
    void lsp.idle().then(() => passes++)
    await lsp.request('foretell/initialConfig', {})
    await lsp.request('foretell/losableThings', {})
    expect(passes).toBe(0)
  })
})

test('a saved mistake stays when its tab closes', async () => {
  const { lsp, write } = await start()
  await lsp.open(yaml, healthy)
  await lsp.edit(yaml, misspelled)
  write(yaml, misspelled)
  await lsp.runAndWait(() =>
    lsp.client.sendNotification('textDocument/didSave', { textDocument: { uri: lsp.uri(yaml) } }),
  )
  await lsp.close(yaml)
  expect(lsp.listRules(yaml)).toContain(typo)
})

test('the report of a deletion is not believed while the file is there', async () => {
  const { lsp, write } = await start()
  write(yaml, misspelled)
  const changes = [
    { uri: lsp.uri('dc2/db23'), type: 3 },
    { uri: lsp.uri(yaml), type: 3 },
  ]
  const status = await lsp.runAndWait(() => lsp.client.sendNotification('workspace/didChangeWatchedFiles', { changes }))
  expect(status).toMatchObject({ nodes: 6, errors: 1 })
})

describe('a document', () => {
  test('leaves with its file, and counts again while it has unsaved edits', async () => {
    const { lsp, shell } = await start()
    await lsp.open(yaml, healthy)
    shell('rm -r dc2/db23')
    expect(await lsp.idle()).toMatchObject({ nodes: 5 })
    expect(await lsp.edit(yaml, misspelled)).toMatchObject({ nodes: 6 })
    expect(await lsp.edit(yaml, healthy)).toMatchObject({ nodes: 5 })
  })

  test('stays if it never had a file, until the client says that it has no unsaved edits', async () => {
    const { lsp } = await start({}, 'rm -r dc2/db23')
    expect(await lsp.open(yaml, healthy)).toMatchObject({ nodes: 6 })

    // This is what a server gets after a restart.
    const state = { uri: lsp.uri(yaml), isDirty: false }
    const status = await lsp.runAndWait(() => lsp.client.sendNotification('foretell/dirtyState', state))
    expect(status).toMatchObject({ nodes: 5 })
  })

  test('stays if its file cannot be read', async () => {
    const { lsp, shell } = await start()
    await lsp.open(yaml, healthy)
    shell(`ln -sf /etc/hostname ${yaml}`)
    expect(await lsp.idle()).toMatchObject({ nodes: 6, errors: 0 })
  })

  test('is never overridden by the disk', async () => {
    const { lsp, write } = await start()
    await lsp.open(yaml, healthy)
    write(yaml, misspelled)
    expect(await lsp.idle()).toMatchObject({ errors: 0 })
    expect(await lsp.close(yaml)).toMatchObject({ errors: 1 })
  })
})

describe('two roots', () => {
  const inFolder = (name: string) =>
    Object.fromEntries(Object.entries(createTwoDcFiles()).map(([path, text]) => [`${name}/${path}`, text]))
  const commit = 'git init -qb main; git add .; git commit -qm First'

  test.each([
    ['a worktree', 'git worktree add -q ../second'],
    ['a clone', 'git clone -q . ../second'],
    ['a copy', 'cp -r . ../second'],
    [
      'another clone of a remote that is not named origin',
      'git clone -q -o up . ../second; git remote add up https://example.org/db; git -C ../second remote set-url up https://example.org/db',
    ],
    [
      'another clone of its origin',
      'git clone -q . ../second; git remote add origin git@example.org:ops/db.git; git -C ../second remote set-url origin https://example.org/ops/db',
    ],
  ])('stay apart if the second is %s', async (_, script) => {
    const { folder, shell } = createFolder(inFolder('first'))
    shell(`cd first; ${commit}; ${script}`)
    const lsp = await startOnDisk(folder, { folders: ['first', 'second'] })
    expect(await lsp.firstPass).toMatchObject({ clusters: 2, nodes: 12, errors: 0 })

    const position = getPosition(createTwoDcFiles()['schema.cql']!, 'dc1')
    const params = { textDocument: { uri: lsp.uri('first/schema.cql') }, position, newName: 'oslo' }
    const { changes } = await lsp.request<WorkspaceEdit>('textDocument/rename', params)
    expect(Object.keys(changes!).map(uri => uri.startsWith(lsp.uri('first/')))).toEqual([true, true, true, true])
  })

  test('stay together if they are two repositories that began from one template', async () => {
    const { folder, shell } = createFolder({ ...inFolder('first'), 'second/audit.cql': keyspace.replace('dc1', 'dc9') })
    for (const name of ['first', 'second'])
      shell(`cd ${name}; ${commit}; git remote add origin ../${name}.git; git remote add template ../template.git`)
    const lsp = await startOnDisk(folder, { folders: ['first', 'second'] })
    expect(lsp.listRules('second/audit.cql')).toContain('replication/unknown-datacenter')
  })
})
