/** Tests where diagnostics and rule ids link to, for each kind of client. */
import { afterEach, expect, test, vi } from 'vitest'
import type { DocumentLink } from 'vscode-languageserver'
import { type LspSessionOptions, startLspSession } from '../lsp-session.ts'

afterEach(() => vi.unstubAllGlobals())

const files = { 'foretell.yaml': 'longestOutage: soon\nrules:\n  syntax/foretell-unreadable: error\n' }
const pagePath = 'docs/rules/syntax.md#syntaxforetell-unreadable'
const vscode = { initializationOptions: { clientCommands: true, rulePageScheme: 'foretell-rule' } }

test.each<[string, string, LspSessionOptions, string | undefined]>([
  ['VS Code opens the page that the extension serves', '', vscode, 'foretell-rule:/syntax/foretell-unreadable.md'],
  [
    'another editor opens the page in the package',
    '',
    { initializationOptions: {}, host: { findPackageFile: path => `file:///package/${path}` } },
    `file:///package/${pagePath}`,
  ],
  [
    'there is no link if the page is missing',
    '',
    { initializationOptions: {}, host: { findPackageFile: () => undefined } },
    undefined,
  ],
  ['a repository takes precedence', 'https://example.org/a/b', vscode, `https://example.org/a/b/blob/HEAD/${pagePath}`],
])('%s', async (_, repository, options, url) => {
  vi.stubGlobal('PACKAGE_REPOSITORY', repository)
  const lsp = await startLspSession(files, options)
  const textDocument = { uri: lsp.uri('foretell.yaml') }
  const links = await lsp.request<DocumentLink[]>('textDocument/documentLink', { textDocument })
  expect(lsp.published.get('foretell.yaml')![0]!.codeDescription).toEqual(url && { href: url })
  expect(links.map(({ target }) => target)).toEqual(url ? [url] : [])
  await lsp.end()
})
