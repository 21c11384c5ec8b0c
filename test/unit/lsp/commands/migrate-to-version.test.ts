/**
 * Tests migration to another Cassandra version: one workspace edit applies every safe fix, and the response lists the
 * remaining findings.
 */
import { afterEach, expect, test } from 'vitest'
import type { WorkspaceEdit } from 'vscode-languageserver'
import { applyEdits } from '../../../../server/src/core/source/text-edit.ts'
import { type MigrateResponse, migrateToVersionRequest } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { fromLspRange } from '../../../../server/src/lsp/protocol/from-lsp.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createNodeYaml, createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

/**
 * Creates a 4.0 cassandra.yaml with two settings that 5.0 renames. One file below adds a setting that 5.0 does not
 * have.
 */
const createOldYaml = (datacenter: number, rack: number) =>
  `${createNodeYaml(datacenter, rack).replace('commitlog_sync_period: 10s', 'commitlog_sync_period_in_ms: 10000')}read_request_timeout_in_ms: 5000\n`
const files = {
  ...createTwoDcFiles(),
  'dc1/db11/cassandra.yaml': createOldYaml(1, 1),
  'dc2/db21/cassandra.yaml': `# foretell: cassandra 4.0\n${createOldYaml(2, 1)}enable_dropped_thing: maybe\n`,
}

/** Applies a WorkspaceEdit and returns the new text of each changed file, by path. */
function applyWorkspaceEdit(edit: WorkspaceEdit): Record<string, string> {
  const texts: Record<string, string> = {}
  for (const [path, text] of lsp.disk) {
    const file = { path, text }
    const edits = edit.changes?.[lsp.uri(path)] ?? []
    if (edits.length > 0)
      texts[path] = applyEdits(
        file,
        edits.map(({ range, newText }) => ({ span: fromLspRange(file, range), newText })),
      )
  }
  return texts
}

test('returns all safe fixes as one edit, lists the remaining findings, and is idempotent', async () => {
  lsp = await startLspSession(files)
  const result = await lsp.request<MigrateResponse>(migrateToVersionRequest, { release: '5.0' })
  expect(result.problem).toBeUndefined()
  const texts = applyWorkspaceEdit(result.edit!)
  expect(Object.keys(texts).sort()).toEqual(['dc1/db11/cassandra.yaml', 'dc2/db21/cassandra.yaml'])
  for (const text of Object.values(texts)) {
    expect(text).toContain('read_request_timeout: 5000ms')
    expect(text).not.toContain('_in_ms')
    expect(text).toContain('cluster_name: prod')
  }
  expect(result).toMatchObject({ release: '5.0', files: 2 })
  expect(result.settled + result.left.count).toBe(result.findings)
  expect(result.left.first.join('\n')).toContain('enable_dropped_thing')
  expect(result.markdown).toContain(
    'Another Cassandra version is still set in dc2/db21/cassandra.yaml. Change it to 5.0',
  )
  for (const [path, text] of Object.entries(texts)) {
    await lsp.open(path)
    await lsp.edit(path, text)
  }
  const secondResult = await lsp.request<MigrateResponse>(migrateToVersionRequest, { release: '5.0' })
  expect(secondResult.edit).toBeUndefined()
  expect(secondResult).toMatchObject({ settled: 0, files: 0, left: { count: result.left.count } })
})

test('suggests the old setting names for an older version, and rejects an unsupported version', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const result = await lsp.request<MigrateResponse>(migrateToVersionRequest, { release: '4.0' })
  const texts = [...Object.values(applyWorkspaceEdit(result.edit ?? {})), ...result.left.first]
  expect(texts.length).toBeGreaterThan(0)
  for (const text of texts) expect(text).toContain('commitlog_sync_period_in_ms')
  expect(result.findings).toBeGreaterThan(0)
  expect(await lsp.request<MigrateResponse>(migrateToVersionRequest, { release: '2.2' })).toMatchObject({
    problem: expect.stringContaining('2.2'),
  })
})

test('the server applies the edit for an editor without the extension', async () => {
  lsp = await startLspSession(files, { initializationOptions: {}, capabilities: { workspace: { applyEdit: true } } })
  expect(lsp.initialized.capabilities.executeCommandProvider?.commands).toContain('foretell.migrateToRelease')
  const applied: WorkspaceEdit[] = []
  lsp.client.onRequest('workspace/applyEdit', ({ edit }: { edit: WorkspaceEdit }) => {
    applied.push(edit)
    return { applied: true }
  })
  const result = await lsp.request<MigrateResponse>('workspace/executeCommand', {
    command: 'foretell.migrateToRelease',
    arguments: ['5.0'],
  })
  expect(applied).toEqual([{ changes: result.edit!.changes }])
})
