/**
 * Plants more than a hundred secrets in every format and field, and tests that no front end shows eight consecutive
 * characters of any of them.
 */

import { expect, test } from 'vitest'
import type { CodeAction, CompletionItem, CompletionList } from 'vscode-languageserver'
import { share } from '../../support/test-size.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { startLspSession } from '../../unit/lsp/lsp-session.ts'
import { findLeaks, plantSecrets } from './planted-secrets.ts'

const { files, secrets } = plantSecrets()

test('the fixture contains at least 150 secrets', () => {
  expect(secrets.length).toBeGreaterThanOrEqual(150)
})

const formats = ['pretty', 'concise', 'json', 'sarif', 'github', 'gitlab', 'junit', 'markdown']

const commands = [
  ...formats.map(format => ['check', '--format', format, '--fail-on', 'never', '.']),
  ['nodes', '.'],
  ['nodes', '--format', 'json', '.'],
  ['simulate', '--lose', 'node:db1', '.'],
  ['simulate', '--lose', 'node:db1', '--format', 'json', '.'],
  ['simulate', '--lose', 'node:db1', '--format', 'markdown', '.'],
  ['resilience', '.'],
  ['plan', 'upgrade', '--to', '6.0', '.'],
  ['plan', 'change-seeds', '--format', 'markdown', '.'],
  ['init', '.'],
]

test.each(share(commands))('foretell %s %s %s %s %s %s', async (...argv) => {
  const { output, errorOutput } = await runCommand(argv, files)
  expect(`${output}${errorOutput}`.length).toBeGreaterThan(20)
  expect(findLeaks(`${output}${errorOutput}`, secrets).join('\n')).toBe('')
})

test('the baseline file contains no secret', async () => {
  const result = await runCommand(['check', '--baseline', 'known.json', '--update-baseline', '.'], files)
  const baseline = result.files.get('known.json')!
  expect(baseline.length).toBeGreaterThan(200)
  expect(findLeaks(baseline, secrets).join('\n')).toBe('')
})

test.each(share([...files.keys()]))('the language server shows no secret for %s', async path => {
  const text = files.get(path)!
  const editor = await startLspSession(Object.fromEntries(files))
  const textDocument = { uri: editor.uri(path) }
  await editor.open(path)
  const responses: unknown[] = [...editor.published.values(), editor.errors]
  const request = <A>(method: string, params: object) =>
    editor.request<A>(`textDocument/${method}`, { textDocument, ...params })
  responses.push(await request('documentSymbol', {}), await request('codeLens', {}))
  const lines = text.split('\n')
  const range = { start: { line: 0, character: 0 }, end: { line: lines.length, character: 0 } }
  responses.push(await request('inlayHint', { range }))
  const actions = await request<CodeAction[]>('codeAction', { range, context: { diagnostics: [] } })
  responses.push(actions.map(({ title }) => title))
  for (const [line, { length }] of lines.entries())
    for (const character of new Set([0, 2, Math.floor(length / 2), length - 3, length])) {
      if (character < 0 || character > length) continue
      const positionParams = { position: { line, character } }
      responses.push(await request('hover', positionParams))
      const completions = await request<CompletionItem[] | CompletionList | null>('completion', positionParams)
      const items = Array.isArray(completions) ? completions : (completions?.items ?? [])
      responses.push(items.map(({ label, detail, documentation }) => [label, detail, documentation]))
    }
  responses.push(await editor.request('workspace/symbol', { query: '' }))
  await editor.end()
  expect(
    [...new Set(responses.flatMap(response => findLeaks(JSON.stringify(response) ?? '', secrets)))].join('\n'),
  ).toBe('')
})
