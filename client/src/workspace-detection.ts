/**
 * Detects whether a workspace has anything to do with Cassandra or WireGuard.
 *
 * Manifests and inventories can have any name, so the extension is activated in every workspace. It shows nothing and
 * starts no server until a file proves to be relevant.
 */
import * as vscode from 'vscode'
import { groupBy } from '../../server/src/core/collections/group-by.ts'
import { detectEncoding } from '../../server/src/core/source/file-encoding.ts'
import {
  hasSeedProvider,
  isEvidenceOfClusterOrMesh,
  isEvidenceWhenOpened,
  selectEvidenceCandidates,
  shouldReadFile,
} from '../../server/src/core/syntax/workspace-evidence.ts'
import { allFilesGlob, documentNamesGlob } from '../../server/src/lsp/protocol/file-globs.ts'

const excludedFolders = ['.git', 'node_modules', '.venv', 'venv', 'site-packages', 'vendor']
const excludeGlob = `**/{${excludedFolders.join(',')}}/**`
const maxListedFiles = 50_000
const maxFileBytes = 2 ** 20

const toPath = (uri: vscode.Uri): string => vscode.workspace.asRelativePath(uri, false).replaceAll('\\', '/')
const isExcluded = (uri: vscode.Uri): boolean =>
  toPath(uri)
    .split('/')
    .some(name => excludedFolders.includes(name))

/** An untitled document has only its language, and YAML may be for any program. */
function isOwnBuffer(document: vscode.TextDocument): boolean {
  if (!document.isUntitled) return false
  if (document.languageId !== 'yaml') return ['cql', 'wireguard'].includes(document.languageId)
  return hasSeedProvider({ path: 'untitled.yaml', text: document.getText() })
}

/**
 * Calls `onDetected` once: right away if the workspace has a relevant file, or else when one is created, changed or
 * opened.
 */
export function watchForRelevantFiles(onDetected: () => void): vscode.Disposable {
  const subscriptions: vscode.Disposable[] = []
  let isDone = false
  const notify = () => {
    if (isDone) return
    isDone = true
    for (const subscription of subscriptions.splice(0)) subscription.dispose()
    onDetected()
  }

  const checkDocument = (document: vscode.TextDocument) => {
    const path = toPath(document.uri)
    const isCandidate = /^(?:file|untitled|vscode-.*)$/.test(document.uri.scheme) && shouldReadFile(path)
    if (isOwnBuffer(document) || (isCandidate && isEvidenceWhenOpened({ path, text: document.getText() }))) notify()
  }
  const checkFile = async (uri: vscode.Uri) => {
    if (!isDone && !isExcluded(uri) && (await isRelevantFile(uri))) notify()
  }
  const scanFiles = async (glob: vscode.GlobPattern) => {
    const uris = isDone ? [] : await vscode.workspace.findFiles(glob, excludeGlob, maxListedFiles)
    const urisByPath = groupBy(uris, toPath)
    for (const path of selectEvidenceCandidates([...urisByPath.keys()]))
      for (const uri of urisByPath.get(path)!) await checkFile(uri)
  }

  // Start watching before the first scan, so that a file that appears during the scan is not missed.
  const watcher = vscode.workspace.createFileSystemWatcher(allFilesGlob, false, false, true)
  subscriptions.push(
    watcher,
    watcher.onDidChange(checkFile),
    watcher.onDidCreate(async uri => {
      // When a folder appears with files in it, as after `git checkout`, only the folder itself is sure to be reported.
      if (!isExcluded(uri) && (await isFolder(uri))) await scanFiles(new vscode.RelativePattern(uri, allFilesGlob))
      else await checkFile(uri)
    }),
    vscode.workspace.onDidChangeWorkspaceFolders(() => scanFiles(allFilesGlob)),
    vscode.workspace.onDidOpenTextDocument(checkDocument),
    vscode.workspace.onDidChangeTextDocument(({ document }) => checkDocument(document)),
  )

  vscode.workspace.textDocuments.forEach(checkDocument)
  // Typical names come first, because the list of all files is cut in a large repository.
  void scanFiles(documentNamesGlob).then(() => scanFiles(allFilesGlob))

  return new vscode.Disposable(() => {
    isDone = true
    for (const subscription of subscriptions.splice(0)) subscription.dispose()
  })
}

/** An empty folder is no unrelated project, so it gets the view that offers a sample and a paste. */
export async function detectEmptyFolder(): Promise<void> {
  const files = await vscode.workspace.findFiles(allFilesGlob, excludeGlob, 1)
  await vscode.commands.executeCommand('setContext', 'foretell.emptyFolder', files.length === 0)
}

async function isFolder(uri: vscode.Uri): Promise<boolean> {
  try {
    return (await vscode.workspace.fs.stat(uri)).type === vscode.FileType.Directory
  } catch {
    return false
  }
}

async function isRelevantFile(uri: vscode.Uri): Promise<boolean> {
  const path = toPath(uri)
  try {
    if (!shouldReadFile(path) || (await vscode.workspace.fs.stat(uri)).size > maxFileBytes) return false
    const bytes = await vscode.workspace.fs.readFile(uri)
    return isEvidenceOfClusterOrMesh({ path, text: new TextDecoder(detectEncoding(bytes)?.charset).decode(bytes) })
  } catch {
    return false
  }
}
