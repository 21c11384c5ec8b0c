/** Tests the request, the source action and the command that fix a cluster which has never run. */

import { afterEach, expect, test } from 'vitest'
import { type CodeAction, CodeActionTriggerKind } from 'vscode-languageserver'
import { applyEdits } from '../../../../server/src/core/source/text-edit.ts'
import { fromLspRange } from '../../../../server/src/lsp/protocol/from-lsp.ts'
import { type MendResponse, mendRequest } from '../../../../server/src/lsp/protocol/mend-requests.ts'
import { healthy, spoil } from '../../../scenarios/mending/first-draft.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const draft = spoil([
  ['cassandra.yaml', 'GossipingPropertyFileSnitch', 'SimpleSnitch'],
  ['graz2/cassandra.yaml', 'Trams', 'Tram'],
  ['wg0.conf', '1420', '1500'],
])

const listActions = (path: string, line: number, context: object) =>
  lsp.request<CodeAction[]>('textDocument/codeAction', {
    textDocument: { uri: lsp.uri(path) },
    range: { start: { line, character: 7 }, end: { line, character: 7 } },
    context: { diagnostics: [], ...context },
  })

test('the request lists the fixes, and returns one edit that makes the cluster healthy', async () => {
  lsp = await startLspSession(draft)
  const { edit, lines } = await lsp.request<MendResponse>(mendRequest, {})
  const fixed = Object.entries(draft).map(([path, text]) => {
    const file = { path, text }
    const edits = edit!.changes![lsp.uri(path)] ?? []
    return [
      path,
      applyEdits(
        file,
        edits.map(({ range, newText }) => ({ span: fromLspRange(file, range), newText })),
      ),
    ]
  })
  expect(Object.fromEntries(fixed)).toEqual(spoil([['wg0.conf', /MTU = \d+/, 'MTU = 1380']], healthy))
  expect(lines).toContain('  graz2/cassandra.yaml:1: Set cluster_name to Trams (was Tram).')
})

test('the source action has only a command, and is not offered on save', async () => {
  lsp = await startLspSession(draft)
  await lsp.open('schema.cql')
  const [action, ...others] = await listActions('schema.cql', 0, { only: ['source'] })
  expect(others).toEqual([])
  expect(action).toMatchObject({ command: { command: 'foretell.fixUndeployed' } })
  expect(action!.edit).toBeUndefined()

  expect(await listActions('schema.cql', 0, { only: ['source.fixAll'] })).toEqual([])
  expect(
    await listActions('schema.cql', 0, { only: ['source'], triggerKind: CodeActionTriggerKind.Automatic }),
  ).toEqual([])
})

test.each([
  ['It Has Never Run', 1],
  ['Cancel', 0],
])('the command of other editors asks first: after "%s", it makes %d edit', async (title, count) => {
  lsp = await startLspSession(draft)
  const questions: string[] = []
  lsp.client.onRequest('window/showMessageRequest', ({ message }: { message: string }) => {
    questions.push(message)
    return { title }
  })
  await lsp.request('workspace/executeCommand', { command: 'foretell.fixUndeployed' })
  expect(questions).toEqual([expect.stringMatching(/never run\?[\s\S]*Set MTU to 1380/)])
  expect(lsp.serverRequests.filter(({ method }) => method === 'workspace/applyEdit')).toHaveLength(count)
})

test('the first fix of a finding is preferred, although it is not safe', async () => {
  lsp = await startLspSession(draft)
  await lsp.open('graz1/wg0.conf')
  const actions = await listActions('graz1/wg0.conf', 3, { only: ['quickfix'] })
  expect(actions.filter(({ isPreferred }) => isPreferred).map(({ title }) => title)).toEqual([
    'Set MTU to 1380 (only if the path MTU is at least 1440)',
  ])
})
