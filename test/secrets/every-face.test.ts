/** More than a hundred secrets in every format and field, and no face that shows eight letters of one. */

import { expect, test } from 'vitest'
import type { CodeAction, CompletionItem, CompletionList } from 'vscode-languageserver'
import { runCommand } from '../cli/run-command.ts'
import { converse } from '../lsp/conversation.ts'
import { leaksIn, plantedSecrets } from './planted-secrets.ts'

const { files, secrets } = plantedSecrets()

test('there are secrets to look for', () => {
  expect(secrets.length).toBeGreaterThanOrEqual(150)
})

const formats = ['pretty', 'concise', 'json', 'sarif', 'github', 'gitlab', 'junit', 'markdown']

test.each([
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
])('foretell %s %s %s %s %s %s', async (...words) => {
  const { output, complaint } = await runCommand(words, files)
  expect(`${output}${complaint}`.length).toBeGreaterThan(20)
  expect(leaksIn(`${output}${complaint}`, secrets).join('\n')).toBe('')
})

test('the baseline that check writes', async () => {
  const answer = await runCommand(['check', '--baseline', 'known.json', '--update-baseline', '.'], files)
  const baseline = answer.files.get('known.json')!
  expect(baseline.length).toBeGreaterThan(200)
  expect(leaksIn(baseline, secrets).join('\n')).toBe('')
})

test.each([...files.keys()])('the editor on %s', async path => {
  const text = files.get(path)!
  const editor = await converse(Object.fromEntries(files))
  const textDocument = { uri: editor.uri(path) }
  await editor.open(path)
  const said: unknown[] = [...editor.published.values(), editor.errors]
  const ask = <A>(method: string, params: object) =>
    editor.request<A>(`textDocument/${method}`, { textDocument, ...params })
  said.push(await ask('documentSymbol', {}), await ask('codeLens', {}))
  const lines = text.split('\n')
  const range = { start: { line: 0, character: 0 }, end: { line: lines.length, character: 0 } }
  said.push(await ask('inlayHint', { range }))
  const actions = await ask<CodeAction[]>('codeAction', { range, context: { diagnostics: [] } })
  said.push(actions.map(({ title }) => title))
  for (const [line, { length }] of lines.entries())
    for (const character of new Set([0, 2, Math.floor(length / 2), length - 3, length])) {
      if (character < 0 || character > length) continue
      const place = { position: { line, character } }
      said.push(await ask('hover', place))
      const found = await ask<CompletionItem[] | CompletionList | null>('completion', place)
      const items = Array.isArray(found) ? found : (found?.items ?? [])
      said.push(items.map(({ label, detail, documentation }) => [label, detail, documentation]))
    }
  said.push(await editor.request('workspace/symbol', { query: '' }))
  await editor.end()
  expect([...new Set(said.flatMap(one => leaksIn(JSON.stringify(one) ?? '', secrets)))].join('\n')).toBe('')
})
