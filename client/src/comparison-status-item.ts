/** Status bar item that shows the base of the comparison, and why it is red. Clicking it selects another base. */
import * as vscode from 'vscode'
import { pluralize } from '../../server/src/core/format/text-format.ts'
import type { CompareResponse } from './server-requests.ts'

export function createComparisonStatusItem() {
  const item = vscode.window.createStatusBarItem('foretell.comparison', vscode.StatusBarAlignment.Left, -1)
  item.name = 'Foretell Comparison'
  item.command = 'foretell.compareWithBranch'
  return {
    show(base: string | undefined, { problem, verdict, groups }: CompareResponse) {
      if (base === undefined) return item.hide()
      const harm = groups.find(({ kind }) => kind === 'refused' || kind === 'loses-data')
      const comparing = `${problem === undefined ? 'Comparing' : 'Cannot compare'} with ${base}`
      const edits = new Set(harm?.rows.map(row => (row.at ? `${row.at.range.start.line} ${row.at.uri}` : row))).size
      const text = harm ? `${harm.title}: ${pluralize(edits, 'edit')} since ${base}` : comparing
      const summary = (problem ?? verdict).replaceAll('`', '')
      const color = harm ? 'error' : problem !== undefined && 'warning'
      item.text = `$(${color || 'git-compare'}) ${text}`
      item.tooltip = `${summary}\n\nClick to select another base, or to stop comparing.`
      item.accessibilityInformation = { label: `Foretell: ${text}. ${summary}` }
      item.backgroundColor = color ? new vscode.ThemeColor(`statusBarItem.${color}Background`) : undefined
      item.show()
    },
    dispose: () => item.dispose(),
  }
}
