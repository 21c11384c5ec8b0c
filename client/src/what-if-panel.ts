/** The what-if page in the editor: one panel, kept current with the files, asked again at every press. */
import * as vscode from 'vscode'
import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import type { FailureReport } from '../../server/src/core/reports/failure-report.ts'
import type { HostMessage, PageMessage, WhatIf, WhatIfAnswer } from '../panel/messages.ts'
import type { ReportDocuments } from './report-documents.ts'
import { savePage } from './saved-page.ts'
import type { ServerLife } from './server-life.ts'
import { askClusterMaps, askSimulation, askSmallestLoss } from './server-requests.ts'

const viewType = 'foretell.whatIf'

export interface Scenario {
  readonly cluster?: string
  readonly lose: readonly string[]
  readonly keyspace?: string
  readonly replication?: string
}

export interface WhatIfPanel extends vscode.Disposable {
  /** Opens the page with a loss; without one as it was last. */
  show(scenario?: Scenario): void
}

/** What the page shows, and what is being asked for it. */
interface Shown {
  panel: vscode.WebviewPanel | undefined
  wanted: Scenario
  clusters: readonly ClusterMap[]
  answer: WhatIfAnswer | undefined
  smallest: WhatIf['smallest']
  /** The answer as text. */
  text: string
  asked: vscode.CancellationTokenSource | undefined
}

export function createWhatIfPanel(
  server: ServerLife,
  extensionUri: vscode.Uri,
  reports: ReportDocuments,
  reasonsToAsk: readonly vscode.Event<unknown>[],
): WhatIfPanel {
  const shown: Shown = {
    panel: undefined,
    wanted: { lose: [] },
    clusters: [],
    answer: undefined,
    smallest: undefined,
    text: '',
    asked: undefined,
  }
  const open = (panel: vscode.WebviewPanel) => {
    shown.panel = panel
    const { webview } = panel
    webview.options = { enableScripts: true, localResourceRoots: [vscode.Uri.joinPath(extensionUri, 'dist/panel')] }
    webview.onDidReceiveMessage((message: PageMessage) => void hear(server, shown, message, { reports, extensionUri }))
    panel.onDidDispose(() => {
      shown.asked?.cancel()
      shown.panel = undefined
    })
    webview.html = pageOf(webview, extensionUri)
  }
  const askAgain = () => shown.panel?.visible && void ask(server, shown, true)
  const listening = vscode.Disposable.from(...reasonsToAsk.map(event => event(askAgain)))
  const serializer = vscode.window.registerWebviewPanelSerializer(viewType, {
    async deserializeWebviewPanel(panel, saved: Partial<Scenario> | undefined) {
      shown.wanted = { ...saved, lose: saved?.lose ?? [] }
      open(panel)
    },
  })
  return {
    show(scenario) {
      if (scenario) shown.wanted = scenario
      if (shown.panel) {
        shown.panel.reveal()
        void ask(server, shown, false)
        return
      }
      const panel = vscode.window.createWebviewPanel(viewType, 'What if…', vscode.ViewColumn.Active, {
        enableFindWidget: true,
      })
      panel.iconPath = vscode.Uri.joinPath(extensionUri, 'docs/images/icon.png')
      open(panel)
    },
    dispose() {
      listening.dispose()
      serializer.dispose()
      shown.panel?.dispose()
    },
  }
}

interface Surroundings {
  readonly reports: ReportDocuments
  readonly extensionUri: vscode.Uri
}

async function hear(
  server: ServerLife,
  shown: Shown,
  message: PageMessage,
  { reports, extensionUri }: Surroundings,
): Promise<void> {
  switch (message.kind) {
    case 'ready':
    case 'ask':
      return ask(server, shown, true)
    case 'lose': {
      const { kind: _, ...wanted } = message
      shown.wanted = wanted
      return ask(server, shown, false)
    }
    case 'cancel':
      shown.asked?.cancel()
      return
    case 'break':
      shown.smallest = await askSmallestLoss(server.client, message.request)
      if (shown.smallest.sets[0])
        shown.wanted = { ...shown.wanted, lose: shown.smallest.sets[0].map(name => `node:${name}`) }
      return ask(server, shown, false)
    case 'text':
      return reports.show('What if', shown.text)
    case 'copy':
      await vscode.env.clipboard.writeText(shown.text)
      void vscode.window.setStatusBarMessage('$(check) Copied as Markdown', 3000)
      return
    case 'save':
      return savePage(extensionUri, messageOf(shown, 'ready', true))
  }
}

/** Asks for the answer to what is wanted now; a later press gives up what an earlier one asked for. */
async function ask(server: ServerLife, shown: Shown, filesChanged: boolean): Promise<void> {
  shown.asked?.cancel()
  const mine = new vscode.CancellationTokenSource()
  shown.asked = mine
  const tell = (phase: WhatIf['phase'], withMap = false, problem?: string) => {
    if (shown.asked === mine) void shown.panel?.webview.postMessage(messageOf(shown, phase, withMap, problem))
  }
  try {
    if (filesChanged || shown.clusters.length === 0) {
      if (shown.clusters.length === 0) tell('loading', true)
      await server.started()
      const { clusters } = await askClusterMaps(server.client)
      if (shown.asked !== mine) return
      shown.clusters = clusters
    }
    const map = shown.clusters.find(({ cluster }) => cluster === shown.wanted.cluster) ?? shown.clusters[0]
    if (!map) {
      tell('ready', true)
      return
    }
    const { cluster } = map
    shown.wanted = { ...shown.wanted, cluster, lose: shown.wanted.lose.filter(isOn(map)) }
    tell('asking', filesChanged)
    const { lose, replication } = shown.wanted
    const answer = await askSimulation(server.client, { lose, cluster, replication }, mine.token)
    if (shown.asked !== mine) return
    const failure = (answer.report as FailureReport | undefined)?.clusters[0]
    // The previous results must not stand in for those of a request that was rejected.
    shown.answer = failure && { lose, failure, advice: answer.advice ?? [], compared: answer.compared }
    shown.text = answer.markdown
    tell(failure ? 'ready' : 'failed', false, answer.problem)
  } catch (error) {
    if (mine.token.isCancellationRequested) tell('cancelled')
    else {
      server.client.error('The what-if page could not be refreshed', error, false)
      tell('failed', true, 'The simulation failed. See the Foretell log for details.')
    }
  }
}

function messageOf(shown: Shown, phase: WhatIf['phase'], withMap: boolean, problem?: string): HostMessage {
  const { wanted, clusters, answer, smallest } = shown
  return {
    ...(withMap ? { clusters } : {}),
    now: {
      cluster: wanted.cluster ?? '',
      lose: wanted.lose,
      ...(wanted.keyspace ? { keyspace: wanted.keyspace } : {}),
      replication: wanted.replication,
      phase,
      ...(answer && answer.failure.cluster === wanted.cluster ? { answer } : {}),
      ...(smallest ? { smallest } : {}),
      ...(problem === undefined ? {} : { problem }),
    },
  }
}

/** Whether a thing that is to be lost is still there: files may have gone meanwhile. */
function isOn({ sites, links }: ClusterMap): (id: string) => boolean {
  const known = new Set<string>()
  for (const site of sites) {
    known.add(`dc:${site.name}`)
    for (const host of site.gateways) known.add(`gateway:${host}`)
    for (const rack of site.racks) {
      known.add(`rack:${site.name}/${rack.name}`)
      for (const { name } of rack.nodes) known.add(`node:${name}`).add(`gateway:${name}`)
    }
  }
  const isWhole = links.every(({ count, tunnels }) => count === tunnels.length)
  for (const { tunnels } of links) for (const name of tunnels) known.add(`tunnel:${name}`)
  return id => known.has(id) || (id.startsWith('tunnel:') && !isWhole)
}

function pageOf(webview: vscode.Webview, extensionUri: vscode.Uri): string {
  const file = (name: string) => webview.asWebviewUri(vscode.Uri.joinPath(extensionUri, 'dist/panel', name)).toString()
  // Places on the map are styles of their elements.
  const policy = `default-src 'none'; style-src ${webview.cspSource} 'unsafe-inline'; script-src ${webview.cspSource}`
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="stylesheet" href="${file('what-if.css')}">
<title>What if…</title>
</head>
<body><main aria-label="What if"></main><script src="${file('what-if.js')}"></script></body>
</html>`
}
