/**
 * Status bar item that shows whether the server is starting, ready or failed, and how many nodes and problems it found.
 * Clicking it opens the menu.
 */
import * as vscode from 'vscode'
import { pluralize } from '../../server/src/core/format/text-format.ts'
import { hasRecognizedFiles, type LanguageServerController, type LanguageServerState } from './server-lifecycle.ts'
import type { WorkspaceStatus } from './server-requests.ts'

/** In milliseconds. A half-typed statement would change the text of the item with every few keys. */
const typingPause = 1500

export function createStatusItem(server: LanguageServerController): vscode.Disposable {
  const item = vscode.window.createStatusBarItem('foretell.status', vscode.StatusBarAlignment.Left, 0)
  item.name = 'Foretell'
  item.command = 'foretell.menu'
  let hasFiles = false
  const show = (state: LanguageServerState) => {
    if (state.kind === 'ready') hasFiles = hasRecognizedFiles(state.status)
    if (!hasFiles && state.kind !== 'failed') return item.hide()

    const { text, tooltip, label } = describeServerState(state)
    item.text = text
    item.tooltip = tooltip
    item.accessibilityInformation = { label }
    item.backgroundColor = state.kind === 'failed' ? new vscode.ThemeColor('statusBarItem.errorBackground') : undefined
    item.show()
  }

  let pause: ReturnType<typeof setTimeout> | undefined
  let held: LanguageServerState | undefined
  const endPause = () => {
    if (held) show(held)
    pause = held = undefined
  }
  return vscode.Disposable.from(
    item,
    { dispose: () => clearTimeout(pause) },
    server.onDidChangeState(state => {
      held = pause && state.kind === 'ready' ? state : undefined
      if (!held) show(state)
    }),
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length === 0 || document !== vscode.window.activeTextEditor?.document) return
      clearTimeout(pause)
      pause = setTimeout(endPause, typingPause)
    }),
  )
}

interface StatusItemContent {
  readonly text: string
  readonly tooltip: string | vscode.MarkdownString
  /** The text for screen readers. */
  readonly label: string
}

const readinessPrefixes = {
  ready: 'Ready to start: ',
  'needs-endpoints': 'Enter the real endpoints: ',
  unsaved: 'Save before you start: ',
} as const

const describeReadiness = ({ staleFiles, undeployed }: WorkspaceStatus): string =>
  !staleFiles && undeployed?.state === 'holds' && undeployed.readiness ? readinessPrefixes[undeployed.readiness] : ''

function describeServerState(state: LanguageServerState): StatusItemContent {
  if (state.kind === 'ready') {
    const { atLeast, clusters, errors, warnings, coverage, staleFiles } = state.status
    const { nodes, datacenters } = atLeast ?? state.status
    const size = countNodes(state.status)
    const skippedFiles = new Set(coverage.notAnalyzed.map(({ file }) => file)).size
    const gaps = coverage.complete ? '' : `, ${pluralize(skippedFiles, 'file')} not fully analyzed`
    const notes = `${staleFiles ? ', from before the edit' : ''}${gaps}`
    const place = clusters > 1 ? pluralize(clusters, 'cluster') : pluralize(datacenters, 'datacenter')
    const location = datacenters > 0 ? ` in ${place}` : ''
    const text = nodes > 0 ? size + location : 'Foretell'
    const ready = describeReadiness(state.status)
    const label = `Foretell: ${ready}${size}, ${pluralize(errors, 'error')}, ${pluralize(warnings, 'warning')}${notes}`
    return {
      text: `$(${staleFiles ? 'history' : 'telescope'}) ${ready}${text}${notes}`,
      tooltip: buildTooltip(state.status),
      label,
    }
  }
  if (state.kind === 'failed') {
    const tooltip = 'The Foretell language server is not running. Click to restart it or to see its log.'
    return { text: '$(error) Foretell stopped', tooltip, label: tooltip }
  }
  const tooltip = 'Foretell is reading the configuration files in this workspace.'
  return { text: '$(loading~spin) Foretell', tooltip, label: tooltip }
}

const countNodes = ({ atLeast, nodes }: WorkspaceStatus): string =>
  atLeast ? `at least ${pluralize(atLeast.nodes, 'node')}` : pluralize(nodes, 'node')

const maxListedGaps = 8

function buildTooltip(status: WorkspaceStatus): vscode.MarkdownString {
  const versions = status.releases.map(version =>
    version.endsWith('?') ? `${version.slice(0, -1)} (assumed, because no file states the version)` : version,
  )
  const counts = [
    pluralize(status.clusters, 'cluster'),
    pluralize((status.atLeast ?? status).datacenters, 'datacenter'),
    countNodes(status),
    pluralize(status.keyspaces, 'keyspace'),
  ]

  const tooltip = new vscode.MarkdownString(
    [
      `**Foretell**: ${counts.join(', ')}`,
      `${pluralize(status.files, 'configuration file')}: ${pluralize(status.errors, 'error')}, ${pluralize(status.warnings, 'warning')}, ${pluralize(status.infos, 'note')}`,
      versions.length ? `Cassandra ${versions.join(', ')}` : '',
    ]
      .filter(Boolean)
      .join('\n\n'),
  )

  for (const { file, line } of status.staleFiles ?? [])
    tooltip.appendMarkdown('\n\n').appendText(`All results are from before the syntax error in ${file}:${line}.`)

  const { complete, notAnalyzed } = status.coverage
  if (complete) return tooltip
  tooltip.appendMarkdown('\n\n**Not analyzed**')
  for (const { file, line, reason } of notAnalyzed.slice(0, maxListedGaps))
    tooltip
      .appendMarkdown('\n\n')
      .appendText(`${file}${line === undefined ? '' : `:${line}`}: ${reason.replaceAll('`', '')}`)
  const omitted = notAnalyzed.length - maxListedGaps
  return omitted > 0 ? tooltip.appendMarkdown(`\n\nThe Clusters view lists ${omitted} more.`) : tooltip
}
