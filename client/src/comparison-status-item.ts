/** Status bar item that shows the base while anything differs from it, and why it is red. A click selects another. */
import * as vscode from 'vscode'
import { pluralize } from '../../server/src/core/format/text-format.ts'
import type { CompareResponse } from './server-requests.ts'

export function createComparisonStatusItem() {
  const item = vscode.window.createStatusBarItem('foretell.comparison', vscode.StatusBarAlignment.Left, -1)
  item.name = 'Foretell Comparison'
  item.command = 'foretell.compareWithBranch'
  let isRed = false
  return {
    show(base: string | undefined, { problem, verdict, groups, alarm }: CompareResponse) {
      // It turns red only once typing has paused, and then stays red through further keystrokes.
      const harm = alarm && (isRed || !alarm.isEarly) ? alarm : undefined
      isRed = harm !== undefined
      if (base === undefined || (groups.length === 0 && problem === undefined)) return item.hide()

      const comparing = `${problem === undefined ? 'Comparing' : 'Cannot compare'} with ${base}`
      const text = harm ? `${harm.title}: ${pluralize(harm.edits, 'edit')} since ${base}` : comparing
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
