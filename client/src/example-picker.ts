/** The commands that copy a sample cluster or a lesson to a chosen folder, and open it. */
import * as vscode from 'vscode'

interface Example {
  readonly name: string
  readonly title: string
  readonly question: string
  readonly files: readonly { readonly path: string; readonly text: string }[]
}

const catalogs = {
  samples: { path: 'dist/samples.json', label: 'Samples' },
  lessons: { path: 'dist/course.json', label: 'Lessons, each with one mistake to find' },
}

export const formatFolderName = (example: string): string => `foretell-${example}`

async function readCatalog(extensionUri: vscode.Uri, path: string): Promise<readonly Example[]> {
  const bytes = await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extensionUri, path))
  return JSON.parse(new TextDecoder().decode(bytes))
}

/** `onCopied` runs before the folder is opened, which may end this window. */
export async function openExample(
  extensionUri: vscode.Uri,
  kinds: readonly (keyof typeof catalogs)[],
  onCopied?: () => Thenable<unknown>,
): Promise<void> {
  const items: (vscode.QuickPickItem & { readonly example?: Example })[] = []
  for (const { path, label } of kinds.map(kind => catalogs[kind])) {
    items.push({ label, kind: vscode.QuickPickItemKind.Separator })
    for (const example of await readCatalog(extensionUri, path))
      items.push({ label: example.title, detail: example.question, example })
  }

  const picked = await vscode.window.showQuickPick(items, { title: 'Select a cluster to copy', matchOnDetail: true })
  if (picked?.example) await copyAndOpen(picked.example, onCopied)
}

export async function openSample(extensionUri: vscode.Uri, name: string, onCopied: () => Thenable<unknown>) {
  const samples = await readCatalog(extensionUri, catalogs.samples.path)
  await copyAndOpen(samples.find(sample => sample.name === name)!, onCopied)
}

async function copyAndOpen(example: Example, onCopied?: () => Thenable<unknown>): Promise<void> {
  const { fs, workspaceFolders } = vscode.workspace
  const [parent] =
    (await vscode.window.showOpenDialog({
      title: 'Select a folder to copy the cluster to',
      openLabel: 'Copy Here',
      canSelectFiles: false,
      canSelectFolders: true,
    })) ?? []
  if (!parent) return

  const name = formatFolderName(example.name)
  const folder = vscode.Uri.joinPath(parent, name)
  // An existing copy is not overwritten, so the user can continue with it.
  if (!(await fs.readDirectory(parent)).some(([entryName]) => entryName === name))
    for (const { path, text } of example.files)
      await fs.writeFile(vscode.Uri.joinPath(folder, path), new TextEncoder().encode(text))

  await onCopied?.()
  await vscode.commands.executeCommand('vscode.openFolder', folder, { forceNewWindow: workspaceFolders !== undefined })
}
