/**
 * Tests that the server uses only the capabilities that a client has, and that an internal error gives an empty
 * response and a log entry without file contents.
 */
import { afterEach, describe, expect, test } from 'vitest'
import { getPosition, type LspSession, type LspSessionOptions, startLspSession } from '../lsp-session.ts'
import { createNodeYaml, createTwoDcFiles } from '../two-datacenters.ts'

const sessions: LspSession[] = []
async function connect(files: Readonly<Record<string, string>>, options?: LspSessionOptions): Promise<LspSession> {
  const lsp = await startLspSession(files, options)
  sessions.push(lsp)
  return lsp
}
afterEach(async () => {
  for (const lsp of sessions.splice(0)) await lsp.end()
})

const listMethods = (lsp: LspSession) => lsp.serverRequests.map(({ method }) => method)
/** Lists the glob patterns of all file watchers that the server registered, in order. */
const listWatchedGlobs = (lsp: LspSession) =>
  lsp.serverRequests.flatMap(({ method, params }) => {
    if (method !== 'client/registerCapability') return []
    const { registrations } = params as {
      registrations: { registerOptions: { watchers: { globPattern: string }[] } }[]
    }
    return registrations.flatMap(registration =>
      registration.registerOptions.watchers.map(({ globPattern }) => globPattern),
    )
  })
const locate = (lsp: LspSession, path: string, word: string) => ({
  textDocument: { uri: lsp.uri(path) },
  position: getPosition(lsp.disk.get(path)!, word, 1),
})

describe('workspace folders', () => {
  test("fall back to the folders from initialize if the client's request handler fails", async () => {
    const capabilities = { workspace: { workspaceFolders: true } }
    const lsp = await connect(createTwoDcFiles(), { capabilities, rejectsFolderRequests: true })
    expect(lsp.errors).toEqual([])
    expect((await lsp.open('schema.cql')).nodes).toBe(6)
  })

  test('come from rootUri if the client does not support workspace folders', async () => {
    const lsp = await connect(createTwoDcFiles(), { rootUri: 'file:///workspace' })
    expect((await lsp.open('dc1/db11/cassandra.yaml')).nodes).toBe(6)
    expect(listMethods(lsp)).not.toContain('workspace/workspaceFolders')
  })
  test('can be absent, and an open file is then checked by itself', async () => {
    const lsp = await connect(createTwoDcFiles(), { folders: [] })
    const status = await lsp.open('dc1/db11/cassandra.yaml', createNodeYaml(1, 1).replace('num_tokens', 'num_tokenz'))
    expect(status.nodes).toBe(1)
    expect(lsp.published.get('dc1/db11/cassandra.yaml')!.map(({ code }) => code)).toContain('settings/unknown-key')
  })
  test('are requested at startup and again when they change', async () => {
    const lsp = await connect(createTwoDcFiles(), { capabilities: { workspace: { workspaceFolders: true } } })
    expect(listMethods(lsp).filter(method => method === 'workspace/workspaceFolders')).toHaveLength(1)
    const event = { added: [], removed: [] }
    const status = await lsp.runAndWait(() =>
      lsp.client.sendNotification('workspace/didChangeWorkspaceFolders', { event }),
    )
    expect(status.nodes).toBe(6)
    expect(listMethods(lsp).filter(method => method === 'workspace/workspaceFolders')).toHaveLength(2)
  })
})

describe('file watching', () => {
  const capabilities = { workspace: { didChangeWatchedFiles: { dynamicRegistration: true } } }

  test('is registered if the client supports it, and covers deleted folders', async () => {
    const lsp = await connect(createTwoDcFiles(), { capabilities })
    expect(listWatchedGlobs(lsp)).toEqual(['**/*'])
  })
  test('is skipped if the client rejects the registration', async () => {
    const lsp = await connect(createTwoDcFiles(), { capabilities, rejectsRegistrations: true })
    expect((await lsp.open('dc1/db11/cassandra.yaml')).nodes).toBe(6)
  })
  test('is not registered if the client does not support it', async () => {
    const lsp = await connect(createTwoDcFiles())
    expect(listMethods(lsp)).not.toContain('client/registerCapability')
  })
})

describe('code lenses and inlay hints', () => {
  const refreshSupport = true
  const getAvailability = async (lsp: LspSession) => {
    const range = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } }
    const textDocument = { uri: lsp.uri('dc1/db11/cassandra.yaml') }
    const lenses = await lsp.request<unknown[]>('textDocument/codeLens', { textDocument })
    const hints = await lsp.request<unknown[]>('textDocument/inlayHint', { textDocument, range })
    return { lenses: lenses.length > 0, hints: hints.length > 0 }
  }

  test('are refreshed after an analysis pass if the client supports refresh requests', async () => {
    const lsp = await connect(createTwoDcFiles(), {
      capabilities: { workspace: { codeLens: { refreshSupport }, inlayHint: { refreshSupport } } },
    })
    // Once this response arrives, the client has received all earlier server requests.
    await lsp.request('foretell/losableThings', {})
    expect(listMethods(lsp)).toEqual(
      expect.arrayContaining(['workspace/codeLens/refresh', 'workspace/inlayHint/refresh']),
    )
    const basicLsp = await connect(createTwoDcFiles())
    await basicLsp.request('foretell/losableThings', {})
    expect(listMethods(basicLsp)).toEqual([])
  })
  test('can be disabled by settings that the client pushes', async () => {
    const lsp = await connect(createTwoDcFiles())
    expect(await getAvailability(lsp)).toEqual({ lenses: true, hints: true })
    const settings = { foretell: { codeLenses: false, inlayHints: { enabled: false } } }
    await lsp.runAndWait(() => lsp.client.sendNotification('workspace/didChangeConfiguration', { settings }))
    expect(await getAvailability(lsp)).toEqual({ lenses: false, hints: false })
    await lsp.runAndWait(() => lsp.client.sendNotification('workspace/didChangeConfiguration', { settings: null }))
    expect(await getAvailability(lsp), 'without settings, as by default').toEqual({ lenses: true, hints: true })
  })
  test('can be disabled by settings that the server pulls', async () => {
    let codeLenses = true
    const lsp = await connect(createTwoDcFiles(), {
      capabilities: { workspace: { configuration: true } },
      settings: () => ({ codeLenses, inlayHints: true }),
    })
    expect(await getAvailability(lsp)).toEqual({ lenses: true, hints: true })
    codeLenses = false
    await lsp.runAndWait(() => lsp.client.sendNotification('workspace/didChangeConfiguration', { settings: null }))
    expect(await getAvailability(lsp)).toEqual({ lenses: false, hints: true })
  })
})

describe('edits', () => {
  test('completions contain snippets only if the client supports them', async () => {
    const snippetSupport = true
    const getCompletionText = async (options: LspSessionOptions) => {
      const lsp = await connect(createTwoDcFiles(), options)
      await lsp.open('new.cql', 'USE shop;\nU')
      const position = { line: 1, character: 1 }
      const { items } = await lsp.request<{ items: { label: string; textEdit: { newText: string } }[] }>(
        'textDocument/completion',
        { textDocument: { uri: lsp.uri('new.cql') }, position },
      )
      return items.find(({ label }) => label === 'USE')!.textEdit.newText
    }
    expect(await getCompletionText({})).toBe('USE name;')
    const capabilities = { textDocument: { completion: { completionItem: { snippetSupport } } } }
    expect(await getCompletionText({ capabilities })).toBe('USE ${1:name};$0')
  })
  test('rename rejects an invalid new name, and a position without a renamable name', async () => {
    const lsp = await connect(createTwoDcFiles())
    const params = locate(lsp, 'schema.cql', 'dc2')
    expect(await lsp.request('textDocument/prepareRename', params)).toMatchObject({ placeholder: 'dc2' })
    for (const newName of ['two words', "o'clock", 'a:b', '', 'x#'])
      await expect(lsp.request('textDocument/rename', { ...params, newName }), newName).rejects.toThrow(
        /^Use only letters/,
      )
    const keywordParams = locate(lsp, 'schema.cql', 'CREATE')
    expect(await lsp.request('textDocument/prepareRename', keywordParams)).toBeNull()
    await expect(lsp.request('textDocument/rename', { ...keywordParams, newName: 'x' })).rejects.toThrow(
      /^There is nothing to rename/,
    )
    expect(await lsp.request<unknown[]>('textDocument/references', params)).toHaveLength(4)
    expect(await lsp.request<unknown[]>('textDocument/documentHighlight', params)).toHaveLength(1)
  })
  test('all safe fixes are one code action, offered when source.fixAll is requested', async () => {
    const outdatedYaml = `${createNodeYaml(1, 1)}max_hint_window_in_ms: 10800000\n`
    const lsp = await connect({ 'foretell.yaml': 'cassandra: "5.0"\n', 'db1/cassandra.yaml': outdatedYaml })
    const requestActions = (only: string[]) =>
      lsp.request<{ title: string; kind: string }[]>('textDocument/codeAction', {
        textDocument: { uri: lsp.uri('db1/cassandra.yaml') },
        range: { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } },
        context: { diagnostics: [], only },
      })
    const getKinds = async (only: string[]) => (await requestActions(only)).map(({ kind }) => kind)
    expect(await getKinds(['source.fixAll'])).toEqual(['source.fixAll.foretell'])
    expect(await getKinds(['source.fixAll.foretell'])).toEqual(['source.fixAll.foretell'])
    expect(await getKinds(['source.organizeImports'])).toEqual([])
  })
})

describe('server commands for editors without the extension', () => {
  const execute = (lsp: LspSession, name: string, ...args: unknown[]) =>
    lsp.request<{ markdown?: string; problem?: string } | null>('workspace/executeCommand', {
      command: `foretell.${name}`,
      arguments: args,
    })

  test('explain a rule and report an unknown rule', async () => {
    const lsp = await connect(createTwoDcFiles(), { initializationOptions: {} })
    expect((await execute(lsp, 'explainRule', 'seeds/too-few'))!.markdown).toMatch(/^# seeds\/too-few/)
    for (const argument of ['no/such', { rule: 'seeds/too-few' }, undefined])
      expect((await execute(lsp, 'explainRule', argument))!.problem).toBe(
        'Unknown rule. Run `foretell rules` to list all rules.',
      )
    expect(await execute(lsp, 'compareWithBranch')).toBeNull()
    expect((await execute(lsp, 'simulate', 'rack r1'))!.markdown, 'nothing is lost').toContain('With all nodes up')
  })
  test('show their result as a document, or as a message if the editor cannot open documents', async () => {
    const savedPages: string[] = []
    const savePage = async (name: string, text: string) => {
      savedPages.push(text)
      return `file:///pages/${name}`
    }
    const window = { showDocument: { support: true } }
    const lsp = await connect(createTwoDcFiles(), {
      initializationOptions: {},
      capabilities: { window },
      host: { savePage },
    })
    await execute(lsp, 'showKeyspace', { keyspace: 'shop' })
    expect(savedPages).toEqual([expect.stringMatching(/^# Keyspace shop/)])
    expect(lsp.serverRequests.at(-1)).toEqual({
      method: 'window/showDocument',
      params: { uri: 'file:///pages/showKeyspace.md', takeFocus: true },
    })
    const basicLsp = await connect(createTwoDcFiles(), { initializationOptions: {} })
    const messages: string[] = []
    basicLsp.client.onNotification('window/showMessage', ({ message }: { message: string }) => {
      messages.push(message)
    })
    await execute(basicLsp, 'planRollingRestart')
    expect(messages).toEqual([expect.stringContaining('db11')])
  })
  test('report when the client does not apply their edit', async () => {
    const files = { 'db1/cassandra.yaml': `${createNodeYaml(1, 1)}max_hint_window_in_ms: 10800000\n` }
    const lsp = await connect(files, { initializationOptions: {}, appliesEdits: false })
    expect((await execute(lsp, 'migrateToRelease', '5.0'))!.problem).toBe('The editor did not apply the changes.')
    expect((await execute(lsp, 'migrateToRelease', 5))!.problem).toContain('Unknown Cassandra version')
  })
})

describe('error handling', () => {
  test('a failing handler logs the error type and location, returns an empty result, and recovers', async () => {
    let isBroken = false
    const today = () => {
      if (isBroken) throw new RangeError('keystore_password: hunter2')
      return '2026-06-01'
    }
    const lsp = await connect(createTwoDcFiles(), { host: { today } })
    const params = locate(lsp, 'schema.cql', 'shop')
    isBroken = true
    expect(await lsp.request('textDocument/hover', params)).toBeNull()
    expect(await lsp.request('textDocument/completion', params)).toMatchObject({ items: [] })
    expect(await lsp.request('foretell/clusterTree', {})).toEqual({ clusters: [] })
    expect(await lsp.request('foretell/simulate', { lose: [] })).toMatchObject({ problem: expect.any(String) })
    isBroken = false
    expect(await lsp.request('textDocument/hover', params)).not.toBeNull()
    expect(lsp.errors.map(error => error.split(' at ')[0])).toEqual([
      'hover: RangeError',
      'completion: RangeError',
      'cluster tree: RangeError',
      'simulate: RangeError',
    ])
    expect(lsp.errors.join()).not.toContain('hunter2')
  })
  test('open files are still checked if listing the files fails', async () => {
    const listFiles = () => Promise.reject('no such thing')
    const lsp = await connect(createTwoDcFiles(), { host: { listFiles } })
    expect(lsp.errors).toEqual(['reading files: unknown error'])
    expect((await lsp.open('dc1/db11/cassandra.yaml')).nodes).toBe(1)
  })
  test('a request for an unsupported file returns null', async () => {
    const lsp = await connect({ ...createTwoDcFiles(), 'notes.txt': 'shop' })
    expect(await lsp.request('textDocument/hover', locate(lsp, 'notes.txt', 'shop'))).toBeNull()
    expect(lsp.errors).toEqual([])
  })
})
