/**
 * Commands for choosing the Cassandra version. *Set Cassandra Version…* writes the workspace setting, and *Migrate
 * Files to Cassandra Version…* first updates the files for that version.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { allVersionSeries, previewSeries } from '../../server/src/core/catalog/versions/version-series.ts'
import { pluralize } from '../../server/src/core/format/text-format.ts'
import { applyEdit } from './apply-edit.ts'
import type { MarkdownReportViewer } from './report-documents.ts'
import { askServer, type MigrateResponse } from './server-requests.ts'

const versionItems = [
  { label: 'Detect automatically', version: '', description: 'use the version that your files state or imply' },
  ...allVersionSeries.map(series => ({
    label: series as string,
    version: series as string,
    ...(previewSeries.includes(series) ? { description: 'in development' } : {}),
  })),
]

export async function setCassandraVersion(): Promise<void> {
  const settings = vscode.workspace.getConfiguration('foretell')
  const currentVersion = settings.get<string>('cassandraRelease') ?? ''
  const picked = await vscode.window.showQuickPick(
    versionItems.map(item => ({ ...item, ...(item.version === currentVersion ? { detail: 'Current setting' } : {}) })),
    {
      title: 'Select the Cassandra version to check against',
      placeHolder: 'Foretell will report every setting that this version rejects or has renamed',
    },
  )
  if (picked) await saveVersionSetting(picked.version)
}

async function saveVersionSetting(version: string): Promise<void> {
  const settings = vscode.workspace.getConfiguration('foretell')
  const target = vscode.workspace.workspaceFolders?.length
    ? vscode.ConfigurationTarget.Workspace
    : vscode.ConfigurationTarget.Global
  await settings.update('cassandraRelease', version === '' ? undefined : version, target)
}

/** Previews a migration and applies it on confirmation, as a single edit that is undone in one step. */
export async function migrateToVersion(client: BaseLanguageClient, reports: MarkdownReportViewer): Promise<void> {
  const seriesItems = versionItems.filter(({ version }) => version !== '')
  const picked = await vscode.window.showQuickPick(seriesItems, {
    title: 'Select the Cassandra version to migrate your files to',
    placeHolder: 'You can review the changes before they are applied',
  })
  if (!picked) return

  const preview = await askServer(client, 'foretell/migrateToRelease', { release: picked.version })
  if (preview.problem !== undefined) {
    void vscode.window.showWarningMessage(preview.problem)
    return
  }

  const { left: remaining, release: version } = preview
  const action = await promptForAction(preview)
  if (action === detailsAction) await reports.show(`Migrate to ${version}`, preview.markdown)
  if (action === undefined || action === detailsAction) return

  // Request the migration again, because a file may have changed while the prompt was open.
  const { edit, problem, markdown } = preview.edit
    ? await askServer(client, 'foretell/migrateToRelease', { release: version })
    : preview
  const review = action === reviewAction && {
    annotation: { label: `For Cassandra ${version}`, needsConfirmation: true },
  }
  const applied = problem === undefined && (!edit || (await applyEdit(client, { ...edit, ...review })))
  if (!applied) {
    void vscode.window.showWarningMessage(
      problem ?? 'The edits could not be applied, so the Cassandra version was not changed.',
    )
    return
  }

  await saveVersionSetting(version)
  if (remaining.count > 0) await reports.show(`Migrate to ${version}`, markdown)
}

const applyAction = 'Apply'
const setVersionAction = 'Check Against This Version'
const reviewAction = 'Review Each Change…'
const detailsAction = 'Show Details'

async function promptForAction({
  findings,
  settled: fixableCount,
  files,
  left: remaining,
  release: version,
  edit,
}: MigrateResponse): Promise<string | undefined> {
  const summary =
    findings === 0
      ? `Foretell found no settings to change for Cassandra ${version}.`
      : `Your settings have ${pluralize(findings, 'problem')} on Cassandra ${version}.`
  const fixableText = edit ? `Foretell can fix ${fixableCount} by editing ${pluralize(files, 'file')}. ` : ''
  const remainingText =
    remaining.count > 0
      ? `${pluralize(remaining.count, 'problem')} cannot be fixed automatically:\n${remaining.first.join('\n')}`
      : ''
  return vscode.window.showInformationMessage(
    summary,
    { modal: true, detail: `${fixableText}${remainingText}` },
    ...(edit ? [applyAction, reviewAction] : [setVersionAction]),
    detailsAction,
  )
}
