/** Pads the tables in a hover. VS Code leaves no space between their columns, and wraps cells that would fit. */
import * as vscode from 'vscode'

export function padHoverTables(hover: vscode.Hover | null | undefined): vscode.Hover | null | undefined {
  for (const content of hover?.contents ?? [])
    if (content instanceof vscode.MarkdownString) content.value = content.value.split('\n').map(padRow).join('\n')
  return hover
}

/** A cell may still wrap after a comma and before a reason, because VS Code cuts off a table that is too wide. */
const padRow = (line: string): string =>
  line.startsWith('| ') && !line.startsWith('| ---')
    ? line.replace(/(?<![|,]) (?!\||\(because|\(replicas)/g, '&nbsp;').replaceAll(' | ', '&emsp;| ')
    : line
