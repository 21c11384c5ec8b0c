/** No edit lands on another text than the one that it was computed for. */
import { describe, expect, test } from 'vitest'
import type { CodeAction, TextDocumentEdit, WorkspaceEdit } from 'vscode-languageserver'
import type { MigrateResponse } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { createFolder, startOnDisk } from '../disk-session.ts'
import { getPosition, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

const capabilities = {
  workspace: { workspaceEdit: { documentChanges: true, changeAnnotationSupport: {} } },
  textDocument: { codeAction: { resolveSupport: { properties: ['edit'] } } },
}
const [own, other] = ['dc1/db11/cassandra.yaml', 'dc2/db23/cassandra.yaml']

/** Every host gets the line, and one has it open. */
async function startWithLine(line: string) {
  const files = Object.fromEntries(
    Object.entries(createTwoDcFiles()).map(([path, text]) => [
      path,
      path.endsWith('.yaml') ? `${text}${line}\n` : text,
    ]),
  )
  const disk = createFolder({ ...files, 'foretell.yaml': 'cassandra: "4.1"\n' })
  const lsp = await startOnDisk(disk.folder, { capabilities })
  await lsp.open(own, files[own])

  const listFixes = async () => {
    const start = getPosition(files[own]!, line, line.length - 1)
    const range = { start: { ...start, character: 0 }, end: start }
    const params = { textDocument: { uri: lsp.uri(own) }, range, context: { diagnostics: [] } }
    return lsp.request<CodeAction[]>('textDocument/codeAction', params)
  }
  const resolve = (action: CodeAction) => lsp.request<CodeAction>('codeAction/resolve', action)
  const findFixForAll = async () => (await listFixes()).find(({ title }) => title.endsWith('edits 5 other files'))!
  return { ...disk, files, lsp, listFixes, findFixForAll, resolve }
}

const findChange = (edit: WorkspaceEdit | undefined, path: string) =>
  (edit!.documentChanges as TextDocumentEdit[]).find(({ textDocument }) => textDocument.uri.endsWith(path))!

describe('a fix', () => {
  test('has the version of an open document, and needs no preview if it is safe', async () => {
    const { lsp, files, findFixForAll, resolve } = await startWithLine('concurrent_reds: 32')
    await lsp.edit(own, `${files[own]}# Reviewed.\n`)

    const { edit } = await resolve(await findFixForAll())
    expect([own, other].map(path => findChange(edit, path).textDocument.version)).toEqual([2, null])
    expect(edit!.changeAnnotations).toBeUndefined()
  })

  test('goes through the preview if it edits other files and is not safe', async () => {
    const { listFixes, findFixForAll, resolve } = await startWithLine('auto_snapshot: false')
    const { edit } = await resolve(await findFixForAll())
    expect(Object.values(edit!.changeAnnotations!)).toMatchObject([{ needsConfirmation: true }])
    expect(findChange(edit, other).edits).toMatchObject([{ annotationId: Object.keys(edit!.changeAnnotations!)[0] }])

    const local = await resolve((await listFixes())[0]!)
    expect(local.edit).toEqual({ documentChanges: [findChange(local.edit, own)] })
  })

  test('is computed for a file that has changed without an event', async () => {
    const { files, write, findFixForAll, resolve } = await startWithLine('concurrent_reds: 32')
    const changed = `# Reviewed.\n${files[other]}`
    write(other, changed)
    const { edit } = await resolve(await findFixForAll())
    expect(findChange(edit, other).edits[0]!.range.start).toEqual(getPosition(changed, 'concurrent_reds'))
  })

  test.each(['closed', 'open'])('is refused if a %s file changes while the menu is shown', async state => {
    const { lsp, files, write, findFixForAll, resolve } = await startWithLine('concurrent_reds: 32')
    const fix = await findFixForAll()
    if (state === 'open') await lsp.edit(own, `# Reviewed.\n${files[own]}`)
    else write(other, `# Reviewed.\n${files[other]}`)

    expect((await resolve(fix)).edit).toBeUndefined()
    expect(lsp.messages).toEqual(['Nothing was edited, because cassandra.yaml has just changed. Try again.'])
  })
})

test('an edit of the extension is applied only while its files are unchanged', async () => {
  const { lsp, files, write } = await startWithLine('enable_materialized_views: false')
  const { edit } = await lsp.request<MigrateResponse>('foretell/migrateToRelease', { release: '5.0' })
  const apply = () => lsp.request('workspace/executeCommand', { command: 'foretell.applyEdit', arguments: [edit] })
  expect(await apply()).toEqual({ applied: true })

  write(other, `# Reviewed.\n${files[other]}`)
  expect(await apply()).toEqual({ applied: false })
  expect(lsp.serverRequests.filter(({ method }) => method === 'workspace/applyEdit')).toHaveLength(1)
})

test('a save or a rename that cannot concern Foretell does not wait for the files', async () => {
  const files: Record<string, string> = {
    ...createTwoDcFiles(),
    'foretell.yaml': 'nodes:\n  db11: { cassandra: "5.0" }\n',
    'README.md': '# Shop\n',
    'web/nginx.conf': 'server { listen 80; }\n',
  }
  let finishLoad = () => {}
  const loaded = new Promise<void>(resolve => {
    finishLoad = resolve
  })
  const readFile = async (uri: string) => {
    if (uri.endsWith('.properties')) await loaded
    const text = files[uri.replace('file:///workspace/', '')]
    return text === undefined ? undefined : { text }
  }
  const lsp = await startLspSession(files, { returnsAtOnce: true, host: { readFile } })
  const start = { line: 0, character: 0 }
  const save = (path: string, kind: string) =>
    lsp.request('textDocument/codeAction', {
      textDocument: { uri: lsp.uri(path) },
      range: { start, end: start },
      context: { diagnostics: [], only: [kind], triggerKind: 2 },
    })
  const rename = (path: string) =>
    lsp.request('workspace/willRenameFiles', { files: [{ oldUri: lsp.uri(path), newUri: lsp.uri(`${path}2`) }] })

  const related = rename('dc1/db11')
  expect(await save('web/nginx.conf', 'source.fixAll')).toEqual([])
  expect(await save('schema.cql', 'source.fixAll.eslint')).toEqual([])
  expect(await rename('README.md')).toBeNull()
  expect(await rename('web')).toBeNull()

  finishLoad()
  expect(await related).toMatchObject({ changes: { [lsp.uri('foretell.yaml')]: [{ newText: 'db112' }] } })
  expect(lsp.initialized.capabilities.codeActionProvider).toMatchObject({
    codeActionKinds: expect.not.arrayContaining(['source.fixAll']),
  })
  await lsp.end()
})
