/**
 * The status bar: whether the server is starting, ready or failed, how many nodes are understood and what is wrong with
 * them. A click opens the menu.
 */
import * as vscode from 'vscode'
import { count } from '../../server/src/core/format/words.ts'
import type { ServerLife, ServerState } from './server-life.ts'
import type { Status } from './server-requests.ts'

export function createStatusItem(server: ServerLife): vscode.Disposable {
  const item = vscode.window.createStatusBarItem('foretell.status', vscode.StatusBarAlignment.Left, 0)
  item.name = 'Foretell'
  item.command = 'foretell.menu'
  const listening = server.changed(now => {
    const isQuiet = now.kind === 'idle' || (now.kind === 'ready' && now.status.files === 0)
    if (isQuiet) {
      item.hide()
      return
    }
    const { text, tooltip, label } = shown(now)
    item.text = text
    item.tooltip = tooltip
    item.accessibilityInformation = { label }
    item.backgroundColor = now.kind === 'failed' ? new vscode.ThemeColor('statusBarItem.errorBackground') : undefined
    item.show()
  })
  return vscode.Disposable.from(item, listening)
}

interface Shown {
  readonly text: string
  readonly tooltip: string | vscode.MarkdownString
  /** What a screen reader says. */
  readonly label: string
}

function shown(now: ServerState): Shown {
  if (now.kind === 'ready') {
    const { nodes, datacenters, errors, warnings } = now.status
    const text = nodes > 0 ? `${count(nodes, 'node')} in ${count(datacenters, 'datacenter')}` : 'Foretell'
    const label = `Foretell: ${count(nodes, 'node')}, ${count(errors, 'error')}, ${count(warnings, 'warning')}`
    return { text: `$(telescope) ${text}`, tooltip: tooltipOf(now.status), label }
  }
  if (now.kind === 'failed') {
    const tooltip = 'The language server of Foretell is not running. Click to restart it or to read its log.'
    return { text: '$(error) Foretell stopped', tooltip, label: tooltip }
  }
  const tooltip = 'Foretell reads the configuration files of this workspace.'
  return { text: '$(loading~spin) Foretell', tooltip, label: tooltip }
}

function tooltipOf(now: Status): vscode.MarkdownString {
  const releases = now.releases.map(release =>
    release.endsWith('?') ? `${release.slice(0, -1)} (taken from the keys present)` : release,
  )
  const understood = [
    count(now.clusters, 'cluster'),
    count(now.datacenters, 'datacenter'),
    count(now.nodes, 'node'),
    count(now.keyspaces, 'keyspace'),
  ]
  return new vscode.MarkdownString(
    [
      `**Foretell**: ${understood.join(', ')}`,
      `${count(now.files, 'configuration file')}: ${count(now.errors, 'error')}, ${count(now.warnings, 'warning')}, ${count(now.infos, 'note')}`,
      releases.length ? `Cassandra ${releases.join(', ')}` : '',
    ]
      .filter(Boolean)
      .join('\n\n'),
  )
}
