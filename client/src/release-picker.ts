/**
 * The commands *Set Cassandra Release…*, which writes the setting of the workspace, and *Migrate to Release…*, which
 * changes the files for it first.
 */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { previewLines, releaseLines } from '../../server/src/core/catalog/releases/release-lines.ts'
import { count } from '../../server/src/core/format/words.ts'
import type { ReportDocuments } from './report-documents.ts'
import { askMigration, type MigrateAnswer } from './server-requests.ts'

const releases = [
  { label: 'From the files', release: '', description: 'foretell.yaml, a comment, or the keys that are present' },
  ...releaseLines.map(line => ({
    label: line as string,
    release: line as string,
    ...(previewLines.includes(line) ? { description: 'in development' } : {}),
  })),
]

export async function setCassandraRelease(): Promise<void> {
  const settings = vscode.workspace.getConfiguration('foretell')
  const now = settings.get<string>('cassandraRelease') ?? ''
  const picked = await vscode.window.showQuickPick(
    releases.map(entry => ({ ...entry, ...(entry.release === now ? { detail: 'in use now' } : {}) })),
    {
      title: 'Judge this workspace as which release of Cassandra?',
      placeHolder: 'Every key that this release refuses or renames is marked at once',
    },
  )
  if (picked) await writeRelease(picked.release)
}

async function writeRelease(release: string): Promise<void> {
  const settings = vscode.workspace.getConfiguration('foretell')
  const target = vscode.workspace.workspaceFolders?.length
    ? vscode.ConfigurationTarget.Workspace
    : vscode.ConfigurationTarget.Global
  await settings.update('cassandraRelease', release === '' ? undefined : release, target)
}

/** Shows what would change, and changes it when the operator says so: one edit, one step to undo. */
export async function migrateToRelease(client: BaseLanguageClient, reports: ReportDocuments): Promise<void> {
  const lines = releases.filter(({ release }) => release !== '')
  const picked = await vscode.window.showQuickPick(lines, {
    title: 'Migrate the files of this workspace to which release of Cassandra?',
    placeHolder: 'You see what would change before anything does',
  })
  if (!picked) return
  const preview = await askMigration(client, picked.release)
  if (preview.problem !== undefined) {
    void vscode.window.showWarningMessage(preview.problem)
    return
  }
  const { left, release } = preview
  const chosen = await askWhatToDo(preview)
  if (chosen === details) await reports.show(`Migrate to ${release}`, preview.markdown)
  if (chosen === undefined || chosen === details) return
  // Asked again: a file may have changed while the question stood.
  const { edit, problem, markdown } = preview.edit ? await askMigration(client, release) : preview
  const changes = edit && (await client.protocol2CodeConverter.asWorkspaceEdit(edit))
  const toApply = changes && chosen === review ? toBeConfirmed(changes, release) : changes
  const applied = problem === undefined && (!toApply || (await vscode.workspace.applyEdit(toApply)))
  if (!applied) {
    void vscode.window.showWarningMessage(problem ?? 'The changes could not be applied; nothing was set.')
    return
  }
  await writeRelease(release)
  if (left.count > 0) await reports.show(`Migrate to ${release}`, markdown)
}

const apply = 'Apply'
const judge = 'Judge as This Release'
const review = 'Review Each Change…'
const details = 'Show Details'

async function askWhatToDo({
  findings,
  settled,
  files,
  left,
  release,
  edit,
}: MigrateAnswer): Promise<string | undefined> {
  const found = findings === 0 ? 'finds nothing to change' : `has ${count(findings, 'finding')} about these settings`
  const what = edit ? `${settled} of them can be settled by changing ${count(files, 'file')}. ` : ''
  const are = left.count === 1 ? 'is' : 'are'
  const rest = left.count > 0 ? `${left.count} ${are} left for a person:\n${left.first.join('\n')}` : ''
  return vscode.window.showInformationMessage(
    `Cassandra ${release} ${found}.`,
    { modal: true, detail: `${what}${rest}` },
    ...(edit ? [apply, review] : [judge]),
    details,
  )
}

/** The same edit as the editor shows it line by line before it changes anything. */
function toBeConfirmed(changes: vscode.WorkspaceEdit, release: string): vscode.WorkspaceEdit {
  const shown = new vscode.WorkspaceEdit()
  const why = { needsConfirmation: true, label: `For Cassandra ${release}` }
  for (const [uri, edits] of changes.entries())
    for (const { range, newText } of edits) shown.replace(uri, range, newText, why)
  return shown
}
