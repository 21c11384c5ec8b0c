/**
 * Detects whether a workspace has anything to do with Cassandra or WireGuard.
 *
 * The extension is activated by file names that other tools also use (compose.yaml, *.conf, *.cql), so it stays idle
 * until a file proves to be relevant.
 */
import * as vscode from 'vscode'

const candidateGlob =
  '**/{*cassandra*,foretell.yaml,foretell.yml,*.conf,*.conf.*,*.cql,*.cqlsh,docker-compose*,compose*.yml,compose*.yaml}'
const excludeGlob = '**/{.git,node_modules}/**'
const excludedPathPattern = /\/(?:\.git|node_modules)(?:\/|$)/
const maxFiles = 400
const maxFileBytes = 2 ** 20

const conclusiveNamePattern =
  /(?:^|\/)(?:foretell\.ya?ml|[^/]*cassandra-(?:rackdc|topology)\.properties|cassandra\.yaml)$/
const relevantTextPattern =
  /cassandra|scylla|^[ \t]*\[(?:Interface|Peer)\]|\b(?:CREATE|ALTER)\s+(?:KEYSPACE|TABLE|TYPE|MATERIALIZED)\b/im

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
    if (/^(?:file|untitled|vscode-.*)$/.test(document.uri.scheme) && isRelevantText(document.uri, document.getText()))
      notify()
  }
  const checkFile = async (uri: vscode.Uri) => {
    if (!isDone && (await isRelevantFile(uri))) notify()
  }
  const watcher = vscode.workspace.createFileSystemWatcher(candidateGlob, false, false, true)
  // When a folder appears with files in it, as after `git checkout`, only the folder itself is sure to be reported.
  const folderWatcher = vscode.workspace.createFileSystemWatcher('**/*', false, true, true)
  subscriptions.push(
    watcher,
    watcher.onDidCreate(checkFile),
    watcher.onDidChange(checkFile),
    folderWatcher,
    folderWatcher.onDidCreate(async uri => {
      if (!isDone && !excludedPathPattern.test(uri.path) && (await isFolder(uri)))
        await scanFiles(checkFile, new vscode.RelativePattern(uri, candidateGlob))
    }),
    vscode.workspace.onDidOpenTextDocument(checkDocument),
    vscode.workspace.onDidChangeTextDocument(({ document }) => checkDocument(document)),
  )
  vscode.workspace.textDocuments.forEach(checkDocument)
  void scanFiles(checkFile)
  return new vscode.Disposable(() => {
    isDone = true
    for (const subscription of subscriptions.splice(0)) subscription.dispose()
  })
}

/** Checks the files that match a glob. Files with conclusive names come first, because one of them is enough. */
async function scanFiles(
  checkFile: (uri: vscode.Uri) => Promise<void>,
  glob: vscode.GlobPattern = candidateGlob,
): Promise<void> {
  const files = await vscode.workspace.findFiles(glob, excludeGlob, maxFiles)
  const [conclusive, others] = [true, false].map(isConclusive =>
    files.filter(({ path }) => conclusiveNamePattern.test(path) === isConclusive),
  )
  for (const uri of [...conclusive!, ...others!]) await checkFile(uri)
}

async function isFolder(uri: vscode.Uri): Promise<boolean> {
  try {
    return (await vscode.workspace.fs.stat(uri)).type === vscode.FileType.Directory
  } catch {
    return false
  }
}

async function isRelevantFile(uri: vscode.Uri): Promise<boolean> {
  if (conclusiveNamePattern.test(uri.path)) return true
  try {
    if ((await vscode.workspace.fs.stat(uri)).size > maxFileBytes) return false
    return isRelevantText(uri, new TextDecoder().decode(await vscode.workspace.fs.readFile(uri)))
  } catch {
    return false
  }
}

function isRelevantText({ path }: vscode.Uri, text: string): boolean {
  return (
    conclusiveNamePattern.test(path) ||
    (/\.(?:cql|cqlsh|conf|ya?ml|j2|tmpl)\b/.test(path) && relevantTextPattern.test(text))
  )
}
