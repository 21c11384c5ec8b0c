/** Commands of the palette, the lenses and the tree. */

import * as vscode from 'vscode'
import type { BaseLanguageClient, Location, Position } from 'vscode-languageclient'
import type { Comparison } from './comparison.ts'
import { openLesson } from './lesson-picker.ts'
import { explainRule, showKeyspace } from './pages.ts'
import { planChange } from './plan-picker.ts'
import { migrateToRelease, setCassandraRelease } from './release-picker.ts'
import type { ReportDocuments } from './report-documents.ts'
import type { ServerLife } from './server-life.ts'
import { askLosableThings, askRestartPlan, type ClusterTreeNode, type SimulateParams } from './server-requests.ts'
import { pickThingsToLose } from './thing-picker.ts'
import type { WhatIfPanel } from './what-if-panel.ts'

interface Views {
  readonly reports: ReportDocuments
  readonly whatIf: WhatIfPanel
  readonly comparison: Comparison
}

export function registerCommands(
  server: ServerLife,
  extensionUri: vscode.Uri,
  { reports, whatIf, comparison }: Views,
): readonly vscode.Disposable[] {
  const { client } = server
  const command = (name: string, run: (...given: never[]) => Promise<void>) =>
    vscode.commands.registerCommand(name, async (...given: never[]) => {
      try {
        if (!withoutServer.has(name)) await server.started()
        await run(...given)
      } catch (error) {
        client.error(`The command ${name} failed`, error, false)
        const said = 'Foretell could not do that; its log says where it failed.'
        if ((await vscode.window.showErrorMessage(said, 'Show Log')) !== undefined) client.outputChannel.show()
      }
    })

  return [
    command('foretell.simulate', async (given?: Partial<SimulateParams> | ClusterTreeNode) =>
      simulateFailure(client, whatIf, paramsOf(given)),
    ),
    command('foretell.showKeyspace', async (given?: Partial<SimulateParams>) => showKeyspace(client, reports, given)),
    command('foretell.showClusterMap', async () => whatIf.show()),
    command('foretell.planRollingRestart', async () =>
      reports.show('Rolling restart', (await askRestartPlan(client)).markdown),
    ),
    command('foretell.compareWithBranch', async (base?: string | vscode.Uri) => comparison.compare(base)),
    command('foretell.clearComparison', async () => comparison.clear()),
    command('foretell.explainRule', async (rule?: string) => explainRule(client, reports, rule)),
    command('foretell.setCassandraRelease', setCassandraRelease),
    command('foretell.migrateToRelease', async () => migrateToRelease(client, reports)),
    command('foretell.planChange', async () => planChange(client, reports)),
    command('foretell.showPlaces', async (uri: string, position: Position, places: Location[]) => {
      const { asUri, asPosition, asLocation } = client.protocol2CodeConverter
      const listed = places.map(place => asLocation(place))
      await vscode.commands.executeCommand('editor.action.showReferences', asUri(uri), asPosition(position), listed)
    }),
    command('foretell.openLesson', async () => openLesson(extensionUri)),
    command('foretell.restartServer', async () => server.restart()),
    command('foretell.showLog', async () => client.outputChannel.show()),
    command('foretell.menu', showMenu),
  ]
}

/** These work while the server does not. */
const withoutServer: ReadonlySet<string> = new Set([
  'foretell.menu',
  'foretell.openLesson',
  'foretell.restartServer',
  'foretell.setCassandraRelease',
  'foretell.showLog',
])

/** A lens or a tree node gives what it knows; the rest is asked for. */
function paramsOf(given: Partial<SimulateParams> | ClusterTreeNode | undefined): Partial<SimulateParams> {
  if (!given) return {}
  if (!('kind' in given)) return given
  return {
    cluster: given.cluster,
    ...(given.loseId ? { lose: [given.loseId] } : {}),
    ...(given.kind === 'keyspace' ? { keyspace: given.name } : {}),
  }
}

async function simulateFailure(
  client: BaseLanguageClient,
  whatIf: WhatIfPanel,
  given: Partial<SimulateParams>,
): Promise<void> {
  const things = (await askLosableThings(client)).filter(
    thing => given.cluster === undefined || thing.cluster === given.cluster,
  )
  if (things.length === 0) {
    void vscode.window.showInformationMessage(
      'Foretell found no nodes here: open a folder with cassandra.yaml files or a foretell.yaml.',
    )
    return
  }
  const lose = given.lose?.length ? given.lose : await pickThingsToLose(things)
  if (!lose) return
  const cluster = given.cluster ?? things.find(thing => lose.includes(thing.id))?.cluster
  whatIf.show({
    lose,
    ...(cluster === undefined ? {} : { cluster }),
    ...(given.keyspace ? { keyspace: given.keyspace } : {}),
  })
}

async function showMenu(): Promise<void> {
  const picked = await vscode.window.showQuickPick(
    [
      { label: '$(warning) Show problems', command: 'workbench.actions.view.problems' },
      { label: '$(flame) Simulate failure…', command: 'foretell.simulate' },
      { label: '$(database) Show what a keyspace survives', command: 'foretell.showKeyspace' },
      { label: '$(type-hierarchy) Show cluster map', command: 'foretell.showClusterMap' },
      { label: '$(debug-restart) Plan rolling restart', command: 'foretell.planRollingRestart' },
      { label: '$(checklist) Plan a change…', command: 'foretell.planChange' },
      { label: '$(git-compare) Compare with branch…', command: 'foretell.compareWithBranch' },
      { label: '$(versions) Set Cassandra release…', command: 'foretell.setCassandraRelease' },
      { label: '$(arrow-up) Migrate to release…', command: 'foretell.migrateToRelease' },
      { label: '$(book) Explain a rule…', command: 'foretell.explainRule' },
      { label: '$(list-tree) Show clusters', command: 'foretell.clusters.focus' },
      { label: '$(refresh) Restart server', command: 'foretell.restartServer' },
      { label: '$(output) Show log', command: 'foretell.showLog' },
    ],
    { title: 'Foretell' },
  )
  if (picked) await vscode.commands.executeCommand(picked.command)
}
