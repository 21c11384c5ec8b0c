/** Status bar item that shows the base of the comparison. Clicking it selects another base. */
import * as vscode from 'vscode'
import type { CompareResponse } from './server-requests.ts'

export function createComparisonStatusItem() {
  const item = vscode.window.createStatusBarItem('foretell.comparison', vscode.StatusBarAlignment.Left, -1)
  item.name = 'Foretell Comparison'
  item.command = 'foretell.compareWithBranch'
  return {
    show(base: string | undefined, { problem, verdict, groups }: CompareResponse) {
      if (base === undefined) return item.hide()
      const isHarmful = groups.some(({ kind }) => kind === 'refused' || kind === 'loses-data')
      const text = `${problem === undefined ? 'Comparing' : 'Cannot compare'} with ${base}`
      const summary = (problem ?? verdict).replaceAll('`', '')
      const color = isHarmful ? 'error' : problem !== undefined && 'warning'
      item.text = `$(${color || 'git-compare'}) ${text}`
      item.tooltip = `${summary}\n\nClick to select another base, or to stop comparing.`
      item.accessibilityInformation = { label: `Foretell: ${text}. ${summary}` }
      item.backgroundColor = color ? new vscode.ThemeColor(`statusBarItem.${color}Background`) : undefined
      item.show()
    },
    dispose: () => item.dispose(),
  }
}
