/** Multi-select quick pick of failure targets: datacenters, racks, nodes, tunnels and gateways. */
import * as vscode from 'vscode'
import type { FailureTargetItem } from './server-requests.ts'

const groups: readonly { readonly kind: FailureTargetItem['kind']; readonly title: string; readonly icon: string }[] = [
  { kind: 'node', title: 'nodes', icon: 'server' },
  { kind: 'rack', title: 'racks', icon: 'layers' },
  { kind: 'datacenter', title: 'datacenters', icon: 'home' },
  { kind: 'tunnel', title: 'tunnels', icon: 'plug' },
  { kind: 'gateway', title: 'gateways', icon: 'broadcast' },
]

interface TargetItem extends vscode.QuickPickItem {
  readonly id?: string
}

/** Returns the ids of the selected targets, as `simulate` accepts them, or undefined if the user cancels. */
export async function pickFailureTargets(
  targets: readonly FailureTargetItem[],
): Promise<readonly string[] | undefined> {
  const hasSeveralClusters = new Set(targets.map(target => target.cluster)).size > 1
  const items: TargetItem[] = []
  for (const { kind, title, icon } of groups) {
    const group = targets.filter(target => target.kind === kind)
    if (group.length === 0) continue
    items.push({ label: title, kind: vscode.QuickPickItemKind.Separator })
    for (const { id, name, detail, cluster } of group) {
      items.push({
        label: `$(${icon}) ${name}`,
        description: hasSeveralClusters ? `${detail} · ${cluster}` : detail,
        id,
      })
    }
  }
  const picked = await vscode.window.showQuickPick(items, {
    canPickMany: true,
    title: 'Foretell: Simulate Failure',
    placeHolder: 'Select everything that is down at the same time',
    matchOnDescription: true,
  })
  return picked?.flatMap(item => item.id ?? [])
}
