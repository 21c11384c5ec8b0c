/** The *Open a Sample Cluster…* and *Open a Lesson…* commands. They copy a cluster to a chosen folder and open it. */
import * as vscode from 'vscode'

interface Example {
  readonly name: string
  readonly title: string
  readonly question: string
  readonly files: readonly { readonly path: string; readonly text: string }[]
}

export const openSample = (extensionUri: vscode.Uri): Promise<void> =>
  openExample(
    vscode.Uri.joinPath(extensionUri, 'dist/samples.json'),
    'sample',
    'Select one that is deployed like yours',
  )

export const openLesson = (extensionUri: vscode.Uri): Promise<void> =>
  openExample(
    vscode.Uri.joinPath(extensionUri, 'dist/course.json'),
    'lesson',
    'Each lesson is a small cluster with one mistake',
  )

async function openExample(catalog: vscode.Uri, noun: string, placeHolder: string): Promise<void> {
  const { fs, workspaceFolders } = vscode.workspace
  const examples = JSON.parse(new TextDecoder().decode(await fs.readFile(catalog))) as readonly Example[]
  const example = await vscode.window.showQuickPick(
    examples.map(entry => ({ ...entry, label: entry.title, detail: entry.question })),
    { title: `Select a ${noun}`, placeHolder, matchOnDetail: true },
  )
  if (!example) return
  const [parent] =
    (await vscode.window.showOpenDialog({
      title: `Select a folder to copy the ${noun} to`,
      openLabel: 'Copy Here',
      canSelectFiles: false,
      canSelectFolders: true,
    })) ?? []
  if (!parent) return
  const name = `foretell-${example.name}`
  const folder = vscode.Uri.joinPath(parent, name)
  // An existing copy is not overwritten, so the user can continue with it.
  if (!(await fs.readDirectory(parent)).some(([entryName]) => entryName === name))
    for (const { path, text } of example.files)
      await fs.writeFile(vscode.Uri.joinPath(folder, path), new TextEncoder().encode(text))
  await vscode.commands.executeCommand('vscode.openFolder', folder, { forceNewWindow: workspaceFolders !== undefined })
}
