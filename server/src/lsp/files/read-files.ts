/** Reads files from the host into the session's workspace. */
import { isSchemaCandidate } from '../../core/syntax/file-kind.ts'
import { isTableUser, listSearchedTables } from '../../core/syntax/table-users.ts'
import { isDeploymentCandidate, mayDeployFiles } from '../../core/workspace/editing/early-findings.ts'
import { isNonSchemaCandidate } from '../../core/workspace/workspace.ts'
import type { FileText } from '../host.ts'
import {
  type FirstPassChange,
  longPass,
  markPassAsLong,
  publishEarlyFindings,
  updateFirstPass,
} from '../passes/first-pass.ts'
import { findRootUri, uriToPath } from '../protocol/uri-paths.ts'
import { applyChanges } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import { setDiskFile } from './workspace-files.ts'

/** Reads the files in the order in which the open documents need them. */
export async function readFolders(session: LanguageServerSession, generation: number): Promise<void> {
  const { host, roots, main } = session
  const update = (change: FirstPassChange) => {
    if (generation === session.folderGeneration) updateFirstPass(session, change)
  }
  update({ stage: 'reading' })
  void publishEarlyFindings(session)
  const onListed = (count: number): void => {
    if (count >= longPass.files && generation === session.folderGeneration) markPassAsLong(session)
  }
  const uris = (await Promise.all(roots.map(root => host.listFiles(root.uri, undefined, undefined, onListed)))).flat()
  onListed(uris.length)
  let readCount = 0
  const onRead = () => update({ progress: `reading files (${5 * Math.floor((20 * readCount++) / uris.length)} %)` })
  const first = new Set(uris.filter(uri => isDeploymentCandidate(uriToPath(roots, uri) ?? '')))
  await loadFiles(session, [...first], generation, onRead)
  applyChanges(session)
  update({ mayBeDeployed: [...main.files.synced.values()].some(mayDeployFiles) })
  await publishEarlyFindings(session)
  await loadFiles(
    session,
    uris.filter(uri => !first.has(uri)),
    generation,
    onRead,
  )
  await readTableUsers(session, generation)
}

/** Searches the folders again if their files create a table that was not searched for yet. */
export async function readTableUsers(session: LanguageServerSession, generation: number): Promise<void> {
  const { host, roots, main } = session
  const tables = listSearchedTables([...main.files.disk.values()])
  if (generation !== session.folderGeneration || [...tables].every(name => session.searchedTables.has(name))) return
  session.searchedTables = tables
  const uris = (await Promise.all(roots.map(root => host.listFiles(root.uri, root.uri, tables)))).flat()
  const isUnread = (path = '') => isSchemaCandidate(path) && !main.files.disk.has(path)
  await loadFiles(
    session,
    uris.filter(uri => isUnread(uriToPath(roots, uri))),
    generation,
  )
}

export function shouldLoad({ host, referencedPaths }: LanguageServerSession, path: string): boolean {
  return host.isRelevantPath(path) || referencedPaths.has(path)
}

/** The number of files that are read concurrently. */
const maxConcurrentReads = 16
/** The number of files that are collected before they are parsed. */
const parseBatchSize = 8

/** Reads files into the workspace. */
export function loadFiles(
  session: LanguageServerSession,
  uris: readonly string[],
  folderGeneration: number,
  onRead?: () => void,
): Promise<void> {
  const { files } = session.main
  return readFiles(session, uris, folderGeneration, (path, uri, contents) => {
    onRead?.()
    if (contents) setDiskFile(files, path, uri, contents)
    // Parse files while reading, so that their texts can be released.
    if (files.dirtyPaths.size >= parseBatchSize) applyChanges(session)
  })
}

/**
 * Reads files from the host. One that is missing or unrelated has no contents. Stops if the folders change after
 * `folderGeneration`.
 */
export async function readFiles(
  session: LanguageServerSession,
  uris: readonly string[],
  folderGeneration: number,
  onRead: (path: string, uri: string, contents: FileText | undefined) => void,
): Promise<void> {
  const queue = uris.filter(uri => {
    const path = uriToPath(session.roots, uri)
    return path !== undefined && (shouldLoad(session, path) || uri.endsWith('/'))
  })
  let nextIndex = 0
  const worker = async () => {
    while (nextIndex < queue.length && folderGeneration === session.folderGeneration) {
      const uri = queue[nextIndex++]!
      const contents = await readFromHost(session, uri)
      const path = uriToPath(session.roots, uri)
      if (path === undefined || folderGeneration !== session.folderGeneration) continue
      const file = contents && !session.referencedPaths.has(path) && { path, ...contents }
      const isUnrelated = file && isNonSchemaCandidate(file) && !isTableUser(file, session.searchedTables)
      onRead(path, uri, isUnrelated ? undefined : contents)
    }
  }
  await Promise.all(Array.from({ length: Math.min(maxConcurrentReads, queue.length) }, worker))
}

async function readFromHost(
  { host, roots, referencedPaths, optionalPaths }: LanguageServerSession,
  uri: string,
): Promise<FileText | undefined> {
  const path = uriToPath(roots, uri)
  if (path === undefined || !referencedPaths.has(path)) return host.readFile(uri, findRootUri(roots, uri)!)
  const contents = await host.readReferencedFile(uri, findRootUri(roots, uri)!)
  return contents.readError !== undefined && optionalPaths.has(path) ? undefined : contents
}
