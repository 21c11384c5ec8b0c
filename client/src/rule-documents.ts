/**
 * Serves the page of each rule as a read-only document, which diagnostics and rule ids link to.
 *
 * A link to a file in the extension would not work in the browser, and VS Code ignores a `command:` link in the hover
 * of a diagnostic.
 */
import * as vscode from 'vscode'
import type { LanguageServerController } from './server-lifecycle.ts'
import { askServer } from './server-requests.ts'

export const rulePageScheme = 'foretell-rule'

export function registerRuleDocuments(server: LanguageServerController): vscode.Disposable {
  return vscode.workspace.registerTextDocumentContentProvider(rulePageScheme, {
    async provideTextDocumentContent({ path }) {
      const ruleId = path.slice('/'.length, -'.md'.length)
      await server.ensureStarted()
      const { markdown } = await askServer(server.client, 'foretell/explainRule', { rule: ruleId })
      return markdown === '' ? `Unknown rule "${ruleId}".` : markdown
    },
  })
}
