/**
 * Clients differ: what one can do, another is not asked for. And what goes wrong on the server's side is answered with
 * nothing and logged without a word of a file.
 */
import { afterEach, describe, expect, test } from 'vitest'
import { type Conversation, type ConversationOptions, converse, positionOf } from './conversation.ts'
import { twoDatacenters, yamlOf } from './two-datacenters.ts'

const open: Conversation[] = []
async function talk(files: Readonly<Record<string, string>>, options?: ConversationOptions): Promise<Conversation> {
  const conversation = await converse(files, options)
  open.push(conversation)
  return conversation
}
afterEach(async () => {
  for (const conversation of open.splice(0)) await conversation.end()
})

const methods = (it: Conversation) => it.asked.map(({ method }) => method)
/** Globs of every watch that the client was asked for, in order. */
const watched = (it: Conversation) =>
  it.asked.flatMap(({ method, params }) => {
    if (method !== 'client/registerCapability') return []
    const { registrations } = params as {
      registrations: { registerOptions: { watchers: { globPattern: string }[] } }[]
    }
    return registrations.flatMap(each => each.registerOptions.watchers.map(({ globPattern }) => globPattern))
  })
const inFile = (it: Conversation, path: string, word: string) => ({
  textDocument: { uri: it.uri(path) },
  position: positionOf(it.disk.get(path)!, word, 1),
})

describe('folders', () => {
  test('are those of the beginning where a client does not answer', async () => {
    const capabilities = { workspace: { workspaceFolders: true } }
    const it = await talk(twoDatacenters(), { capabilities, refusesFolders: true })
    expect(it.errors).toEqual([])
    expect((await it.open('schema.cql')).nodes).toBe(6)
  })

  test('are said by rootUri where a client knows no workspace folders', async () => {
    const it = await talk(twoDatacenters(), { rootUri: 'file:///workspace' })
    expect((await it.open('dc1/db11/cassandra.yaml')).nodes).toBe(6)
    expect(methods(it)).not.toContain('workspace/workspaceFolders')
  })
  test('are none where nobody says any: what is open is judged alone', async () => {
    const it = await talk(twoDatacenters(), { folders: [] })
    const status = await it.open('dc1/db11/cassandra.yaml', yamlOf(1, 1).replace('num_tokens', 'num_tokenz'))
    expect(status.nodes).toBe(0)
    expect(it.published.get('dc1/db11/cassandra.yaml')!.map(({ code }) => code)).toContain('settings/unknown-key')
  })
  test('are asked for, and again when they change', async () => {
    const it = await talk(twoDatacenters(), { capabilities: { workspace: { workspaceFolders: true } } })
    expect(methods(it).filter(method => method === 'workspace/workspaceFolders')).toHaveLength(1)
    const event = { added: [], removed: [] }
    const status = await it.after(() => it.client.sendNotification('workspace/didChangeWorkspaceFolders', { event }))
    expect(status.nodes).toBe(6)
    expect(methods(it).filter(method => method === 'workspace/workspaceFolders')).toHaveLength(2)
  })
})

describe('watching', () => {
  const capabilities = { workspace: { didChangeWatchedFiles: { dynamicRegistration: true } } }
  const naming = (name: string) => `version: 1\nnodes:\n  db11: { tokens: "${name}" }\n`

  test('is asked for where the client can, folders that go included', async () => {
    const it = await talk(twoDatacenters(), { capabilities })
    expect(watched(it)).toEqual([expect.stringContaining('*cassandra*'), expect.stringContaining('java'), '**/*'])
  })
  test('follows what foretell.yaml names, whatever its name means in a glob', async () => {
    const files = { ...twoDatacenters(), 'ring[1].log': '', 'foretell.yaml': naming('ring[1].log') }
    const it = await talk(files, { capabilities })
    expect(watched(it)).toContain('**/ring?1?.log')
    await it.open('foretell.yaml')
    await it.edit('foretell.yaml', 'version: 1\n')
    expect(methods(it)).toContain('client/unregisterCapability')
  })
  test('is done without where the client refuses after all', async () => {
    const it = await talk(twoDatacenters(), { capabilities, refusesRegistrations: true })
    expect((await it.open('dc1/db11/cassandra.yaml')).nodes).toBe(6)
  })
  test('is not asked for where the client cannot', async () => {
    const it = await talk({ ...twoDatacenters(), 'ring.log': '', 'foretell.yaml': naming('ring.log') })
    expect(methods(it)).not.toContain('client/registerCapability')
  })
})

describe('lenses and hints', () => {
  const refreshSupport = true
  const ask = async (it: Conversation) => {
    const range = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } }
    const textDocument = { uri: it.uri('dc1/db11/cassandra.yaml') }
    const lenses = await it.request<unknown[]>('textDocument/codeLens', { textDocument })
    const hints = await it.request<unknown[]>('textDocument/inlayHint', { textDocument, range })
    return { lenses: lenses.length > 0, hints: hints.length > 0 }
  }

  test('are called stale after a pass where the client can ask for them again', async () => {
    const it = await talk(twoDatacenters(), {
      capabilities: { workspace: { codeLens: { refreshSupport }, inlayHint: { refreshSupport } } },
    })
    // What the server asked before it answered this has been asked.
    await it.request('foretell/losableThings', {})
    expect(methods(it)).toEqual(expect.arrayContaining(['workspace/codeLens/refresh', 'workspace/inlayHint/refresh']))
    const other = await talk(twoDatacenters())
    await other.request('foretell/losableThings', {})
    expect(methods(other)).toEqual([])
  })
  test('are left out by settings that the client sends', async () => {
    const it = await talk(twoDatacenters())
    expect(await ask(it)).toEqual({ lenses: true, hints: true })
    const settings = { foretell: { codeLenses: false, inlayHints: { enabled: false } } }
    await it.after(() => it.client.sendNotification('workspace/didChangeConfiguration', { settings }))
    expect(await ask(it)).toEqual({ lenses: false, hints: false })
    await it.after(() => it.client.sendNotification('workspace/didChangeConfiguration', { settings: null }))
    expect(await ask(it), 'without settings, as by default').toEqual({ lenses: true, hints: true })
  })
  test('are left out by settings that the client is asked for', async () => {
    let codeLenses = true
    const it = await talk(twoDatacenters(), {
      capabilities: { workspace: { configuration: true } },
      settings: () => ({ codeLenses, inlayHints: true }),
    })
    expect(await ask(it)).toEqual({ lenses: true, hints: true })
    codeLenses = false
    await it.after(() => it.client.sendNotification('workspace/didChangeConfiguration', { settings: null }))
    expect(await ask(it)).toEqual({ lenses: false, hints: true })
  })
})

describe('edits', () => {
  test('a snippet is one only for clients with snippets', async () => {
    const snippetSupport = true
    const offered = async (options: ConversationOptions) => {
      const it = await talk(twoDatacenters(), options)
      await it.open('new.cql', 'USE shop;\nU')
      const position = { line: 1, character: 1 }
      const { items } = await it.request<{ items: { label: string; textEdit: { newText: string } }[] }>(
        'textDocument/completion',
        { textDocument: { uri: it.uri('new.cql') }, position },
      )
      return items.find(({ label }) => label === 'USE')!.textEdit.newText
    }
    expect(await offered({})).toBe('USE name;')
    const capabilities = { textDocument: { completion: { completionItem: { snippetSupport } } } }
    expect(await offered({ capabilities })).toBe('USE ${1:name};$0')
  })
  test('a name that no file could hold is refused, and what is no name has none', async () => {
    const it = await talk(twoDatacenters())
    const place = inFile(it, 'schema.cql', 'dc2')
    expect(await it.request('textDocument/prepareRename', place)).toMatchObject({ placeholder: 'dc2' })
    for (const newName of ['two words', "o'clock", 'a:b', '', 'x#'])
      await expect(it.request('textDocument/rename', { ...place, newName }), newName).rejects.toThrow(/^Write letters/)
    const word = inFile(it, 'schema.cql', 'CREATE')
    expect(await it.request('textDocument/prepareRename', word)).toBeNull()
    await expect(it.request('textDocument/rename', { ...word, newName: 'x' })).rejects.toThrow(/^Nothing here/)
    expect(await it.request<unknown[]>('textDocument/references', place)).toHaveLength(4)
    expect(await it.request<unknown[]>('textDocument/documentHighlight', place)).toHaveLength(1)
  })
  test('all safe fixes are one action, offered when it is asked for by name', async () => {
    const old = `${yamlOf(1, 1)}max_hint_window_in_ms: 10800000\n`
    const it = await talk({ 'foretell.yaml': 'cassandra: "5.0"\n', 'db1/cassandra.yaml': old })
    const ask = (only: string[]) =>
      it.request<{ title: string; kind: string }[]>('textDocument/codeAction', {
        textDocument: { uri: it.uri('db1/cassandra.yaml') },
        range: { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } },
        context: { diagnostics: [], only },
      })
    const kinds = async (only: string[]) => (await ask(only)).map(({ kind }) => kind)
    expect(await kinds(['source.fixAll'])).toEqual(['source.fixAll.foretell'])
    expect(await kinds(['source.fixAll.foretell'])).toEqual(['source.fixAll.foretell'])
    expect(await kinds(['source.organizeImports'])).toEqual([])
  })
})

describe('commands of the server, for clients without ours', () => {
  const command = (it: Conversation, name: string, ...given: unknown[]) =>
    it.request<{ markdown?: string; problem?: string } | null>('workspace/executeCommand', {
      command: `foretell.${name}`,
      arguments: given,
    })

  test('explain a rule, and say so when they do not know it', async () => {
    const it = await talk(twoDatacenters(), { initializationOptions: {} })
    expect((await command(it, 'explainRule', 'seeds/too-few'))!.markdown).toMatch(/^# seeds\/too-few/)
    for (const given of ['no/such', { rule: 'seeds/too-few' }, undefined])
      expect((await command(it, 'explainRule', given))!.problem).toBe('Foretell has no such rule.')
    expect(await command(it, 'showClusterMap')).toBeNull()
    expect((await command(it, 'simulate', 'rack r1'))!.markdown, 'nothing is lost').toContain('all nodes are up')
  })
  test('show their page as a document, or as a message where the editor opens none', async () => {
    const kept: string[] = []
    const keepPage = async (name: string, text: string) => {
      kept.push(text)
      return `file:///pages/${name}`
    }
    const window = { showDocument: { support: true } }
    const it = await talk(twoDatacenters(), { initializationOptions: {}, capabilities: { window }, host: { keepPage } })
    await command(it, 'showKeyspace', { keyspace: 'shop' })
    expect(kept).toEqual([expect.stringMatching(/^# Keyspace shop/)])
    expect(it.asked.at(-1)).toEqual({
      method: 'window/showDocument',
      params: { uri: 'file:///pages/showKeyspace.md', takeFocus: true },
    })
    const other = await talk(twoDatacenters(), { initializationOptions: {} })
    const messages: string[] = []
    other.client.onNotification('window/showMessage', ({ message }: { message: string }) => {
      messages.push(message)
    })
    await command(other, 'planRollingRestart')
    expect(messages).toEqual([expect.stringContaining('db11')])
  })
  test('say so when the client does not apply what they change', async () => {
    const files = { 'db1/cassandra.yaml': `${yamlOf(1, 1)}max_hint_window_in_ms: 10800000\n` }
    const it = await talk(files, { initializationOptions: {}, applies: false })
    expect((await command(it, 'migrateToRelease', '5.0'))!.problem).toBe('The editor did not apply the changes.')
    expect((await command(it, 'migrateToRelease', 5))!.problem).toContain('no release')
  })
})

describe('what goes wrong', () => {
  test('in a feature is logged by its name and place, answered with nothing, and over with the next request', async () => {
    let isBroken = false
    const today = () => {
      if (isBroken) throw new RangeError('keystore_password: hunter2')
      return '2026-06-01'
    }
    const it = await talk(twoDatacenters(), { host: { today } })
    const place = inFile(it, 'schema.cql', 'shop')
    isBroken = true
    expect(await it.request('textDocument/hover', place)).toBeNull()
    expect(await it.request('textDocument/completion', place)).toMatchObject({ items: [] })
    expect(await it.request('foretell/clusterTree', {})).toEqual({ clusters: [] })
    expect(await it.request('foretell/simulate', { lose: [] })).toMatchObject({ problem: expect.any(String) })
    isBroken = false
    expect(await it.request('textDocument/hover', place)).not.toBeNull()
    expect(it.errors.map(error => error.split(' at ')[0])).toEqual([
      'hover: RangeError',
      'completion: RangeError',
      'cluster tree: RangeError',
      'simulate: RangeError',
    ])
    expect(it.errors.join()).not.toContain('hunter2')
  })
  test('while files are read leaves the open ones judged', async () => {
    const listFiles = () => Promise.reject('no such thing')
    const it = await talk(twoDatacenters(), { host: { listFiles } })
    expect(it.errors).toEqual(['reading files: unknown error'])
    expect((await it.open('dc1/db11/cassandra.yaml')).nodes).toBe(1)
  })
  test('a file that is not judged is answered with nothing', async () => {
    const it = await talk({ ...twoDatacenters(), 'notes.txt': 'shop' })
    expect(await it.request('textDocument/hover', inFile(it, 'notes.txt', 'shop'))).toBeNull()
    expect(it.errors).toEqual([])
  })
})
