/**
 * The *Open a Lesson…* command. Copies a cluster from samples/course to a chosen folder and opens it in a new window.
 */
import * as vscode from 'vscode'

interface Lesson {
  readonly name: string
  readonly title: string
  readonly question: string
  readonly files: readonly { readonly path: string; readonly text: string }[]
}

export async function openLesson(extensionUri: vscode.Uri): Promise<void> {
  const { fs } = vscode.workspace
  const course = await fs.readFile(vscode.Uri.joinPath(extensionUri, 'dist/course.json'))
  const lessons = JSON.parse(new TextDecoder().decode(course)) as readonly Lesson[]
  const lesson = await vscode.window.showQuickPick(
    lessons.map(entry => ({ ...entry, label: entry.title, detail: entry.question })),
    { title: 'Select a lesson', placeHolder: 'Each lesson is a small cluster with one mistake', matchOnDetail: true },
  )
  if (!lesson) return
  const [parent] =
    (await vscode.window.showOpenDialog({
      title: 'Select a folder to copy the lesson to',
      openLabel: 'Copy Here',
      canSelectFiles: false,
      canSelectFolders: true,
    })) ?? []
  if (!parent) return
  const name = `foretell-${lesson.name}`
  const folder = vscode.Uri.joinPath(parent, name)
  // An existing copy is not overwritten, so the user can continue a lesson.
  if (!(await fs.readDirectory(parent)).some(([entryName]) => entryName === name))
    for (const { path, text } of lesson.files)
      await fs.writeFile(vscode.Uri.joinPath(folder, path), new TextEncoder().encode(text))
  await vscode.commands.executeCommand('vscode.openFolder', folder, { forceNewWindow: true })
}
