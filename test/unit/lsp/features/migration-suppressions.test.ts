/** Tests that the light bulb hides a finding in an applied Flyway script without changing its checksum. */

import { afterEach, expect, test } from 'vitest'
import type { CodeAction, TextDocumentEdit } from 'vscode-languageserver'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { ok } from '../../../../server/src/core/control-flow/result.ts'
import { getPosition, type LspSession, startLspSession } from '../lsp-session.ts'

let lsp: LspSession
afterEach(() => lsp.end())

const rule = 'cql/table-option-rejected'
const [applied, added] = ['db/V1__carts.cql', 'db/V2__items.cql']
const scripts = {
  [applied]: 'CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = -1;\n',
  [added]: 'CREATE TABLE shop.items (id int PRIMARY KEY) WITH default_time_to_live = -1;\n',
}
const comment = `Suppress this finding for this line`
const inConfig = `Suppress this finding in foretell.yaml`

async function start(files: Readonly<Record<string, string>>, hasBase = true): Promise<void> {
  const readRevision = async (folder: string) => ok([{ uri: `${folder}/${applied}`, text: scripts[applied]! }])
  const capabilities = { workspace: { workspaceEdit: { resourceOperations: ['create' as const, 'rename' as const] } } }
  lsp = await startLspSession({ ...scripts, ...files }, { host: { readRevision }, capabilities })
  if (hasBase) await lsp.request('foretell/compare', { base: 'main' })
}

async function listActions(path: string): Promise<readonly CodeAction[]> {
  const position = getPosition(scripts[path]!, '-1')
  const params = {
    textDocument: { uri: lsp.uri(path) },
    range: { start: position, end: position },
    context: { diagnostics: [] },
  }
  const actions = await lsp.request<CodeAction[]>('textDocument/codeAction', params)
  return actions.filter(({ edit }) => edit)
}

const listTitles = async (path: string) => (await listActions(path)).map(({ title }) => title)

test('a script that the base has is offered the baseline and foretell.yaml, and a new one its comment', async () => {
  await start({ 'foretell.yaml': 'baseline: known.json\n', 'known.json': '{"version": 2, "findings": []}' })
  expect(await listTitles(applied)).toEqual([`Add this finding to the baseline`, inConfig])
  expect(await listTitles(added)).toEqual([comment])
})

test('without a base, the comment has its condition', async () => {
  await start({}, false)
  expect(await listTitles(applied)).toEqual([inConfig, `${comment} (only if the script has not been applied)`])
})

test('a missing foretell.yaml is created', async () => {
  await start({})
  const [creation, insertion] = (await listActions(applied))[0]!.edit!.documentChanges!
  expect(creation).toEqual({ kind: 'create', uri: lsp.uri('foretell.yaml') })
  expect((insertion as TextDocumentEdit).edits).toMatchObject([{ newText: expect.stringMatching(/^suppress:/) }])
})

test('a mistake that a new script shares is not put into the baseline', async () => {
  const files = { 'foretell.yaml': 'baseline: known.json\n', 'known.json': '{"version": 2, "findings": []}' }
  await start({ ...files, 'db/V0__old.cql': scripts[applied]!.replace('carts', 'old') })
  const actions = await listActions(applied)
  expect(actions.map(({ title }) => title)).toEqual([inConfig])
  expect(JSON.stringify(actions[0]!.edit)).toContain('V1__carts.cql')
})

const other = '{ rule: change/data-dropped, reason: reviewed }'

test.each([
  ['foretell.yaml', 'cassandra: "5.0"'],
  ['foretell.yaml', 'suppress:\ncassandra: "5.0"\n'],
  ['foretell.yaml', 'suppress: []\n'],
  ['foretell.yaml', `suppress: [${other}]\n`],
  ['foretell.yaml', `suppress:\n  - ${other}\n`],
  ['known.json', '{"version": 2, "findings": []}'],
])('the entry in %s with %j hides that finding alone', async (path, text) => {
  await start({ 'foretell.yaml': 'baseline: known.json\n', [path]: text })
  const edits = (await listActions(applied))[0]!.edit!.changes![lsp.uri(path)]!
  await lsp.open(path, TextDocument.applyEdits(TextDocument.create('', '', 0, text), edits))
  const listRules = (file: string) => lsp.published.get(file)?.map(({ code }) => code) ?? []
  expect([applied, added, path].map(listRules)).toEqual([[], [rule], []])
})

test('a script that Flyway skips can be renamed, and the title says what it will delete', async () => {
  const path = 'db/V3_drop_items.cql'
  await start({ [path]: 'DROP TABLE shop.items;\n' }, false)
  const range = { start: { line: 0, character: 1 }, end: { line: 0, character: 1 } }
  const params = { textDocument: { uri: lsp.uri(path) }, range, context: { diagnostics: [] } }
  const [action] = await lsp.request<CodeAction[]>('textDocument/codeAction', params)
  expect(action!.title).toMatch(/^Rename the file to V3__drop_items\.cql \(.*table items/)
  expect(action!.edit).toEqual({
    documentChanges: [{ kind: 'rename', oldUri: lsp.uri(path), newUri: lsp.uri('db/V3__drop_items.cql') }],
  })
})
