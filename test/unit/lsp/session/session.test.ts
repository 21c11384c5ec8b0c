/** Tests complete editor sessions with the language server, from the first workspace scan to the last edit. */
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
  for (const lsp of sessions.splice(0)) {
    expect(lsp.errors).toEqual([])
    await lsp.end()
  }
})

const listRules = (lsp: LspSession, path: string) => (lsp.published.get(path) ?? []).map(({ code }) => code)
const typoYaml = createNodeYaml(1, 1).replace('num_tokens: 16', 'num_tokens: 16\nnum_tokenz: 16')

describe('diagnostics', () => {
  test('are published for files that are not open', async () => {
    const lsp = await connect({ ...createTwoDcFiles(), 'dc1/db11/cassandra.yaml': typoYaml })
    expect(listRules(lsp, 'dc1/db11/cassandra.yaml')).toContain('settings/unknown-key')
    const [first] = lsp.published.get('dc1/db11/cassandra.yaml')!.filter(({ code }) => code === 'settings/unknown-key')
    expect(first).toMatchObject({
      severity: 1,
      source: 'foretell',
      range: { start: { line: 2, character: 0 }, end: { line: 2, character: 10 } },
    })
    expect(first!.codeDescription!.href).toContain(String(first!.code).split('/')[1])
  })

  test('are published for a source file that only names a table, also after the table is created', async () => {
    const query = (table: string) => `db.query("SELECT book FROM ${table}")\n`
    const table = (name: string) => `CREATE TABLE shop.${name} (id int PRIMARY KEY);\n`
    const lsp = await connect({ 'loans.cql': table('loans'), 'loans.py': query('loans'), 'fees.py': query('fees') })
    expect([listRules(lsp, 'loans.py'), listRules(lsp, 'fees.py')]).toEqual([['client/query-rejected'], []])
    lsp.disk.set('fees.cql', table('fees'))
    const changes = [{ uri: lsp.uri('fees.cql'), type: 1 }]
    await lsp.runAndWait(() => lsp.client.sendNotification('workspace/didChangeWatchedFiles', { changes }))
    expect(listRules(lsp, 'fees.py')).toEqual(['client/query-rejected'])
  })

  test('follow edits, are published only when they change, and are cleared after a fix', async () => {
    const lsp = await connect({
      ...createTwoDcFiles(),
      'dc1/db11/cassandra.yaml': typoYaml,
      'dc2/db21/cassandra.yaml': createNodeYaml(2, 1).replace('num_tokens', 'num_tokenx'),
    })
    await lsp.open('dc1/db11/cassandra.yaml')
    lsp.log.length = 0
    await lsp.edit('dc1/db11/cassandra.yaml', createNodeYaml(1, 1))
    expect(listRules(lsp, 'dc1/db11/cassandra.yaml')).not.toContain('settings/unknown-key')
    expect(lsp.log.some(line => line.startsWith('dc2/db21'))).toBe(false)
    lsp.log.length = 0
    await lsp.edit('dc1/db11/cassandra.yaml', `${createNodeYaml(1, 1)}\n`)
    expect(lsp.log).toEqual([])
  })

  test('appear in every file that has the problem', async () => {
    const otherYaml = createNodeYaml(2, 1).replace('num_tokens', 'num_tokenz')
    const typoFiles = { 'dc1/db11/cassandra.yaml': typoYaml, 'dc2/db21/cassandra.yaml': otherYaml }
    const lsp = await connect({ ...createTwoDcFiles(), ...typoFiles })
    for (const path of Object.keys(typoFiles)) expect(listRules(lsp, path)).toContain('settings/unknown-key')
  })

  test('of one file are updated when another file is edited', async () => {
    const lsp = await connect(createTwoDcFiles())
    await lsp.open('schema.cql')
    await lsp.edit(
      'schema.cql',
      "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc3': 3};\n",
    )
    expect(listRules(lsp, 'schema.cql')).toContain('replication/unknown-datacenter')
    await lsp.open('dc2/db21/cassandra-rackdc.properties')
    await lsp.open('dc2/db22/cassandra-rackdc.properties')
    await lsp.open('dc2/db23/cassandra-rackdc.properties')
    for (const rack of [1, 2, 3])
      await lsp.edit(`dc2/db2${rack}/cassandra-rackdc.properties`, `dc=dc3\nrack=r${rack}\n`)
    expect(listRules(lsp, 'schema.cql')).not.toContain('replication/unknown-datacenter')
  })

  test('revert to those of the file on disk when its document is closed', async () => {
    const lsp = await connect({ ...createTwoDcFiles(), 'dc1/db11/cassandra.yaml': typoYaml })
    await lsp.open('dc1/db11/cassandra.yaml')
    await lsp.edit('dc1/db11/cassandra.yaml', createNodeYaml(1, 1))
    expect(listRules(lsp, 'dc1/db11/cassandra.yaml')).not.toContain('settings/unknown-key')
    await lsp.close('dc1/db11/cassandra.yaml')
    expect(listRules(lsp, 'dc1/db11/cassandra.yaml')).toContain('settings/unknown-key')
  })

  test('follow incremental edits, with columns in UTF-16 code units', async () => {
    const lsp = await connect(createTwoDcFiles())
    const text =
      "/* 😀 */ CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n"
    await lsp.open('schema.cql', text)
    const start = getPosition(text, 'dc2', 2)
    await lsp.runAndWait(() =>
      lsp.client.sendNotification('textDocument/didChange', {
        textDocument: { uri: lsp.uri('schema.cql'), version: 2 },
        contentChanges: [
          { range: { start, end: { line: 0, character: start.character + 1 } }, text: '' },
          { range: { start, end: start }, text: '9' },
        ],
      }),
    )
    const finding = lsp.published.get('schema.cql')!.find(({ code }) => code === 'replication/unknown-datacenter')!
    expect(text.slice(finding.range.start.character, finding.range.end.character)).toMatch(/^'?dc2'?$/)
    expect(finding.message).toContain('dc9')
  })

  test('follow files and folders that are created, changed or deleted on disk', async () => {
    const lsp = await connect(createTwoDcFiles())
    const notify = (path: string, type: number) =>
      lsp.runAndWait(() =>
        lsp.client.sendNotification('workspace/didChangeWatchedFiles', { changes: [{ uri: lsp.uri(path), type }] }),
      )
    lsp.disk.set('dc1/db11/cassandra.yaml', typoYaml)
    await notify('dc1/db11/cassandra.yaml', 2)
    expect(listRules(lsp, 'dc1/db11/cassandra.yaml')).toContain('settings/unknown-key')
    lsp.disk.set('dc3/db31/cassandra.yaml', createNodeYaml(3, 1).replace('num_tokens', 'num_tokenz'))
    expect((await notify('dc3/db31/cassandra.yaml', 1)).nodes).toBe(7)
    expect(listRules(lsp, 'dc3/db31/cassandra.yaml')).toContain('settings/unknown-key')
    for (const path of [...lsp.disk.keys()]) if (path.startsWith('dc3/')) lsp.disk.delete(path)
    expect((await notify('dc3', 3)).nodes).toBe(6)
    expect(listRules(lsp, 'dc3/db31/cassandra.yaml')).toEqual([])
  })

  test('are computed in isolation for a file outside the workspace folders', async () => {
    const lsp = await connect(createTwoDcFiles())
    const outsideUri = 'file:///etc/cassandra/cassandra.yaml'
    await lsp.open(outsideUri, typoYaml, 'yaml')
    expect(listRules(lsp, outsideUri)).toContain('settings/unknown-key')
    expect((await lsp.close(outsideUri)).nodes).toBe(6)
    expect(listRules(lsp, outsideUri)).toEqual([])
  })

  test('are published for an untitled document', async () => {
    const lsp = await connect({}, { folders: [] })
    await lsp.open(
      'untitled:Untitled-1',
      "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': -3};\n",
      'cql',
    )
    expect(listRules(lsp, 'untitled:Untitled-1').length).toBeGreaterThan(0)
  })

  test("treat several folders as one workspace and keep each file's URI", async () => {
    const files = createTwoDcFiles()
    files['dc1/db11/cassandra.yaml'] = typoYaml
    const lsp = await connect(files, { folders: ['dc1', 'dc2'] })
    expect(listRules(lsp, 'dc1/db11/cassandra.yaml')).toContain('settings/unknown-key')
    expect((await lsp.open('dc2/db21/cassandra.yaml')).nodes).toBe(6)
  })
})

describe('requests', () => {
  test('hover on a keyspace shows the replica counts for this cluster', async () => {
    const lsp = await connect(createTwoDcFiles())
    const text = lsp.disk.get('schema.cql')!
    const hover = await lsp.request<{ contents: { value: string } } | null>('textDocument/hover', {
      textDocument: { uri: lsp.uri('schema.cql') },
      position: getPosition(text, 'shop', 1),
    })
    expect(hover?.contents.value).toContain('LOCAL_QUORUM needs a majority of the 3 replicas')
    expect(hover?.contents.value).toContain('command:foretell.showKeyspace')
  })

  test('hover on a setting shows its values on other nodes, and completion offers unset keys', async () => {
    const files = createTwoDcFiles()
    files['dc1/db12/cassandra.yaml'] = createNodeYaml(1, 2).replace('num_tokens: 16', 'num_tokens: 8')
    const lsp = await connect(files)
    const textDocument = { uri: lsp.uri('dc1/db11/cassandra.yaml') }
    const text = files['dc1/db11/cassandra.yaml']!
    const hover = await lsp.request<{ contents: { value: string } } | null>('textDocument/hover', {
      textDocument,
      position: getPosition(text, 'num_tokens', 2),
    })
    expect(hover?.contents.value).toContain('num_tokens')
    expect(hover?.contents.value).toContain(
      'Values on the 5 other nodes in cluster prod: **16** (db13, db21 and 2 more), **8** (db12).',
    )
    await lsp.open('dc1/db11/cassandra.yaml')
    await lsp.edit('dc1/db11/cassandra.yaml', `${text}phi_\n`)
    const { items } = await lsp.request<{ items: { label: string }[] }>('textDocument/completion', {
      textDocument,
      position: { line: text.split('\n').length - 1, character: 4 },
    })
    expect(items.map(({ label }) => label)).toContain('phi_convict_threshold')
    expect(items.map(({ label }) => label)).not.toContain('num_tokens')
  })

  test('code lenses on keyspaces, racks and nodes name what they simulate', async () => {
    const lsp = await connect(createTwoDcFiles())
    const listLenses = async (path: string) =>
      (
        await lsp.request<{ command: { title: string; command: string; arguments?: unknown[] } }[]>(
          'textDocument/codeLens',
          {
            textDocument: { uri: lsp.uri(path) },
          },
        )
      ).map(({ command }) => `${command.title} ${JSON.stringify(command.arguments?.[0] ?? null)}`)
    expect(await listLenses('schema.cql')).toEqual([
      'LOCAL_QUORUM tolerates 1 node down, or a lost rack {"keyspace":"shop","cluster":"prod","lose":["node:db11"]}',
      'Simulate failure… {"keyspace":"shop","cluster":"prod","lose":["node:db11"]}',
    ])
    expect(await listLenses('dc1/db12/cassandra-rackdc.properties')).toContain(
      'Simulate outage of rack r2… {"lose":["rack:dc1/r2"],"cluster":"prod"}',
    )
    expect(await listLenses('dc1/db12/cassandra.yaml')).toContain(
      'Simulate outage of node db12… {"lose":["node:db12"],"cluster":"prod"}',
    )
  })

  test('lists the failure targets of the workspace and simulates their failure', async () => {
    const lsp = await connect(createTwoDcFiles())
    const targets = await lsp.request<{ id: string }[]>('foretell/losableThings', {})
    expect(targets.map(({ id }) => id)).toEqual(expect.arrayContaining(['dc:dc1', 'rack:dc2/r3', 'node:db11']))
    const result = await lsp.request<{ markdown: string; problem?: string; report?: unknown }>('foretell/simulate', {
      lose: ['rack:dc1/r1', 'rack:dc1/r2'],
    })
    expect(result.problem).toBeUndefined()
    expect(result.markdown).toContain('LOCAL_QUORUM')
    const invalid = await lsp.request<{ problem?: string }>('foretell/simulate', { lose: ['node:nobody'] })
    expect(invalid.problem).toContain('nobody')
  })

  test('code actions on a finding explain the rule and add a working suppression', async () => {
    const lsp = await connect({
      ...createTwoDcFiles(),
      'dc1/db11/cassandra.yaml': createNodeYaml(1, 1).replace('num_tokens', 'num_tokenz'),
    })
    const range = { start: { line: 1, character: 2 }, end: { line: 1, character: 2 } }
    const textDocument = { uri: lsp.uri('dc1/db11/cassandra.yaml') }
    const actions = await lsp.request<
      { title: string; edit?: { changes: Record<string, { newText: string; range: unknown }[]> } }[]
    >('textDocument/codeAction', {
      textDocument,
      range,
      context: { diagnostics: [] },
    })
    const titles = actions.map(({ title }) => title)
    expect(titles).toEqual(expect.arrayContaining(['Suppress this finding for this line', 'Explain this finding']))
    const suppress = actions.find(({ title }) => title === 'Suppress this finding for this line')!
    const edit = Object.values(suppress.edit!.changes)[0]![0]!
    expect(edit.newText).toMatch(/^# foretell: ignore settings\/unknown-key \S/)
    const text = lsp.disk.get('dc1/db11/cassandra.yaml')!
    await lsp.open('dc1/db11/cassandra.yaml')
    await lsp.edit('dc1/db11/cassandra.yaml', text.replace('num_tokenz', `${edit.newText}num_tokenz`))
    expect(listRules(lsp, 'dc1/db11/cassandra.yaml')).not.toContain('settings/unknown-key')
  })

  test('goes to the definition of a datacenter from a keyspace, and renames it in every file', async () => {
    const lsp = await connect(createTwoDcFiles())
    const params = {
      textDocument: { uri: lsp.uri('schema.cql') },
      position: getPosition(lsp.disk.get('schema.cql')!, 'dc2', 1),
    }
    const locations = await lsp.request<{ uri: string }[]>('textDocument/definition', params)
    expect(locations.map(({ uri }) => uri).sort()).toEqual(
      [1, 2, 3].map(rack => lsp.uri(`dc2/db2${rack}/cassandra-rackdc.properties`)),
    )
    const edit = await lsp.request<{ changes: Record<string, unknown[]> }>('textDocument/rename', {
      ...params,
      newName: 'west',
    })
    expect(Object.keys(edit.changes).sort()).toEqual([...locations.map(({ uri }) => uri), lsp.uri('schema.cql')].sort())
  })

  test('document symbols contain setting names but no secret values', async () => {
    const lsp = await connect({
      'db1/cassandra.yaml': `${createNodeYaml(1, 1)}client_encryption_options:\n  enabled: true\n  keystore_password: hunter2\n`,
    })
    const symbols = await lsp.request('textDocument/documentSymbol', {
      textDocument: { uri: lsp.uri('db1/cassandra.yaml') },
    })
    expect(JSON.stringify(symbols)).toContain('keystore_password')
    expect(JSON.stringify(symbols)).not.toContain('hunter2')
  })

  test('explains a rule, and returns an empty page for an unknown rule', async () => {
    const lsp = await connect({})
    const page = await lsp.request<{ markdown: string; rules: { id: string }[] }>('foretell/explainRule', {
      rule: 'settings/unknown-key',
    })
    expect(page.markdown).toMatch(/^# settings\/unknown-key/)
    expect((await lsp.request<{ markdown: string }>('foretell/explainRule', { rule: 'no/such' })).markdown).toBe('')
  })

  test('provides tokens, folding, formatting, signature help and completion for a replication map', async () => {
    const lsp = await connect(createTwoDcFiles())
    const text = "create keyspace  logs WITH replication = {\n  'class':'NetworkTopologyStrategy',\n  'dc1': 3 };\n"
    await lsp.open('logs.cql', text)
    const textDocument = { uri: lsp.uri('logs.cql') }
    const tokens = await lsp.request<{ data: number[] }>('textDocument/semanticTokens/full', { textDocument })
    expect(tokens.data.slice(0, 5)).toEqual([0, 0, 6, 0, 0])
    expect(tokens.data.length % 5).toBe(0)
    expect(await lsp.request('textDocument/foldingRange', { textDocument })).toContainEqual({
      startLine: 0,
      endLine: 2,
      kind: 'region',
    })
    const [edit] = await lsp.request<{ newText: string }[]>('textDocument/formatting', {
      textDocument,
      options: { tabSize: 2, insertSpaces: true },
    })
    expect(edit?.newText).toBeDefined()
    const help = await lsp.request<{ signatures: { label: string }[] } | null>('textDocument/signatureHelp', {
      textDocument,
      position: { line: 2, character: 9 },
    })
    expect(help?.signatures[0]?.label).toContain('class')
    const { items } = await lsp.request<{ items: { label: string }[] }>('textDocument/completion', {
      textDocument,
      position: getPosition(text, "'dc1'", 1),
    })
    expect(items.map(({ label }) => label)).toContain('dc2')
  })

  test('has one plan for a rolling restart, and shows the failures that a keyspace tolerates', async () => {
    const lsp = await connect(createTwoDcFiles())
    const params = { name: 'rolling-restart', answers: { dc: '', node: '' } }
    const { markdown } = await lsp.request<{ markdown: string }>('foretell/plan', params)
    expect(markdown).toContain('nodetool drain')
    for (const node of ['db11', 'db12', 'db13', 'db21', 'db22', 'db23']) expect(markdown).toContain(node)
    const page = await lsp.request<{ markdown: string }>('foretell/simulate', { lose: [], keyspace: 'shop' })
    expect(page.markdown).toContain('Failures tolerated in the worst case')
    expect(page.markdown).toMatch(/LOCAL_QUORUM.*\| any 1 \| any 1 \| works \|/)
  })

  test('finds workspace symbols by fuzzy match', async () => {
    const lsp = await connect(createTwoDcFiles())
    const symbols = await lsp.request<{ name: string }[]>('workspace/symbol', { query: 'D21' })
    expect(symbols.map(({ name }) => name)).toEqual(['db21'])
  })

  test('ignores a document that shows an old Git revision', async () => {
    const lsp = await connect(createTwoDcFiles())
    const gitUri = 'git:/workspace/dc1/db11/cassandra.yaml?%7B%7D'
    expect((await lsp.open(gitUri, typoYaml, 'yaml')).nodes).toBe(6)
    expect(lsp.published.get(gitUri)).toBeUndefined()
  })

  test('provides server commands to an editor without the extension', async () => {
    const lsp = await connect(createTwoDcFiles(), { initializationOptions: {} })
    expect(lsp.initialized.capabilities.executeCommandProvider?.commands).toContain('foretell.simulate')
    const result = await lsp.request<{ markdown: string }>('workspace/executeCommand', {
      command: 'foretell.simulate',
      arguments: [{ lose: ['node:db11'] }],
    })
    expect(result.markdown).not.toBe('')
  })
})

describe('malformed input', () => {
  test.each([
    ['nothing', ''],
    ['bytes', '\u0000\u0001\ufffd\ud800\u0000'],
    ['half a file', createNodeYaml(1, 1).slice(0, 171)],
    ['a conflict', '<<<<<<< ours\nnum_tokens: 1\n=======\nnum_tokens: 2\n>>>>>>> theirs\n'],
    ['a long line', `seeds: "${'1,'.repeat(200_000)}"`],
  ])('handles %s at any cursor position', async (_, text) => {
    const lsp = await connect(createTwoDcFiles())
    for (const path of [
      'dc1/db11/cassandra.yaml',
      'schema.cql',
      'dc1/db11/wg0.conf',
      'dc1/db11/cassandra-rackdc.properties',
      'foretell.yaml',
    ]) {
      await lsp.open(path, text)
      const textDocument = { uri: lsp.uri(path) }
      for (const position of [
        { line: 0, character: 0 },
        { line: 3, character: 7 },
        { line: 9999, character: 9999 },
      ]) {
        const range = { start: position, end: position }
        for (const method of ['hover', 'completion', 'definition', 'references', 'prepareRename', 'signatureHelp'])
          await lsp.request(`textDocument/${method}`, { textDocument, position })
        await lsp.request('textDocument/codeAction', { textDocument, range, context: { diagnostics: [] } })
        await lsp.request('textDocument/inlayHint', { textDocument, range })
      }
      for (const method of ['documentSymbol', 'foldingRange', 'semanticTokens/full'])
        await lsp.request(`textDocument/${method}`, { textDocument })
      await lsp.request('textDocument/formatting', { textDocument, options: { tabSize: 2, insertSpaces: true } })
      await lsp.request('textDocument/codeLens', { textDocument })
    }
  })
})
