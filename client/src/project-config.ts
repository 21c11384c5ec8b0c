/** The *Create foretell.yaml* command. It writes what `foretell init` prints, or opens the file if it exists. */
import * as vscode from 'vscode'
import type { LanguageServerController } from './server-lifecycle.ts'
import { askServer } from './server-requests.ts'

export async function createProjectConfig(server: LanguageServerController): Promise<void> {
  const folder = await pickFolder()
  if (!folder) return
  const entries = await vscode.workspace.fs.readDirectory(folder)
  const existing = entries.map(([name]) => name).find(name => name === 'foretell.yaml' || name === 'foretell.yml')
  const uri = vscode.Uri.joinPath(folder, existing ?? 'foretell.yaml')
  if (existing) void vscode.window.showInformationMessage(`${existing} already exists, so it was not changed.`)
  else {
    await server.whenAnalyzed()
    const { text } = await askServer(server.client, 'foretell/initialConfig', { folder: folder.toString() })
    // Unlike a write, this edit fails if the file has been created in the meantime.
    const edit = new vscode.WorkspaceEdit()
    edit.createFile(uri, { overwrite: false, contents: new TextEncoder().encode(text) })
    if (text === '' || !(await vscode.workspace.applyEdit(edit)))
      return void vscode.window.showErrorMessage(`Cannot create foretell.yaml in ${folder.fsPath}.`)
  }
  await vscode.window.showTextDocument(uri, { preview: false })
}

async function pickFolder(): Promise<vscode.Uri | undefined> {
  const folders = vscode.workspace.workspaceFolders ?? []
  if (folders.length === 1) return folders[0]!.uri
  if (folders.length > 1)
    return (await vscode.window.showWorkspaceFolderPick({ placeHolder: 'Select the folder for foretell.yaml' }))?.uri
  const message = 'foretell.yaml belongs in the folder with your Cassandra configuration. Open that folder first.'
  if ((await vscode.window.showInformationMessage(message, 'Open Folder…')) !== undefined)
    await vscode.commands.executeCommand('vscode.openFolder')
  return undefined
}
