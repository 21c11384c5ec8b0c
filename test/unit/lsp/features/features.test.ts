/** Checks every feature listed in docs/editors.md against a running language server. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createFilesOfEveryFormat, fullCapabilities } from '../protocol/every-format.ts'
import { probes, unsupportedFeatures } from '../protocol/feature-list.ts'

let server: LspSession
beforeAll(async () => {
  server = await startLspSession(createFilesOfEveryFormat(), { capabilities: fullCapabilities, settings: () => ({}) })
})
afterAll(async () => {
  expect(server.errors).toEqual([])
  await server.end()
})

test.each(Object.entries(probes))('%s', async (_, probe) => {
  expect(await probe(server)).toBe(true)
})

/** Capability `fooProvider` is covered by the probe `textDocument/foo`, except for these. */
const probeByCapability: Readonly<Record<string, string>> = {
  textDocumentSync: 'textDocument/publishDiagnostics',
  documentFormattingProvider: 'textDocument/formatting',
  documentRangeFormattingProvider: 'textDocument/rangeFormatting, rangesFormatting',
  documentOnTypeFormattingProvider: 'textDocument/onTypeFormatting',
  semanticTokensProvider: 'textDocument/semanticTokens/full',
  workspaceSymbolProvider: 'workspace/symbol',
  workspace: 'workspace/workspaceFolders',
}

test('every capability that the server announces has a probe', () => {
  const expectedProbes = Object.keys(server.initialized.capabilities).map(
    capability => probeByCapability[capability] ?? `textDocument/${capability.replace(/Provider$/, '')}`,
  )
  expect(expectedProbes.filter(name => !(name in probes))).toEqual([])
})

test('no feature with a probe is listed as unsupported', () => {
  expect(Object.keys(unsupportedFeatures).filter(name => name in probes)).toEqual([])
})
