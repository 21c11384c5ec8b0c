/**
 * Reads changed files and folders again. The session gets all differences at once, and none restarts no analysis: a
 * build or a growing log must not keep it from finishing.
 */
import { unique } from '../../core/collections/lists.ts'
import { hasSameContents, listAncestorFolders } from '../../core/source/source-file.ts'
import type { FileText } from '../host.ts'
import { scheduleFullPass, trackRead } from '../passes/full-pass.ts'
import {
  adoptSpelling,
  canonicalizeUri,
  findRootUri,
  ignoresCase,
  pathToUri,
  uriToPath,
} from '../protocol/uri-paths.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import { reviewDocuments } from './open-documents.ts'
import { readFiles, readTableUsers } from './read-files.ts'
import { respellFile, setDiskFile } from './workspace-files.ts'

export interface DiskChange {
  readonly uri: string
  readonly isDeleted: boolean
}

/** A file or folder in a root, or the root itself. */
interface Scope extends DiskChange {
  readonly root: string
  readonly path: string
}

/** Resolves to whether anything was different. */
export async function readAgain(session: LanguageServerSession, changes: readonly DiskChange[]): Promise<boolean> {
  const { main, roots, folderGeneration } = session
  const scopes = changes.flatMap(change => toScopes(session, change))
  if (scopes.length === 0) return false

  const isInScope = createScopeTest(session, scopes)
  const listed: string[] = []
  for (const scope of scopes) for (const uri of await listScope(session, scope)) listed.push(uri)
  const referenced = [...session.referencedPaths].filter(isInScope).flatMap(path => pathToUri(roots, path) ?? [])

  const removed = new Set([...main.files.disk.keys()].filter(isInScope))
  const changed = new Map<string, { readonly uri: string; readonly contents: FileText }>()
  await readFiles(session, unique([...listed, ...referenced]), folderGeneration, (path, uri, contents) => {
    const known = main.files.disk.get(path)
    if (contents) removed.delete(path)
    if (contents && !(known && hasSameContents(known, { path, ...contents }))) changed.set(path, { uri, contents })
  })
  if (folderGeneration !== session.folderGeneration) return false

  if (changed.size + removed.size > 0)
    await trackRead(session, async () => {
      for (const path of removed) setDiskFile(main.files, path, main.toUri(path)!, undefined)
      for (const [path, { uri, contents }] of changed) setDiskFile(main.files, path, uri, contents)
      await reviewDocuments(session, isInScope, removed)
      await readTableUsers(session, folderGeneration)
    })
  else if (!(await reviewDocuments(session, isInScope))) return false

  scheduleFullPass(session)
  return true
}

/** A folder above a root stands for that root. */
function toScopes({ roots }: LanguageServerSession, change: DiskChange): readonly Scope[] {
  const folder = `${canonicalizeUri(change.uri)}/`
  const below = roots
    .filter(({ uri }) => `${canonicalizeUri(uri)}/`.startsWith(folder))
    .map(({ uri, prefix }) => ({ ...change, uri, root: uri, path: prefix.slice(0, -1) }))

  const path = uriToPath(roots, change.uri)
  return path === undefined ? below : [...below, { ...change, root: findRootUri(roots, change.uri)!, path }]
}

function createScopeTest({ roots }: LanguageServerSession, scopes: readonly Scope[]): (path: string) => boolean {
  const isFolded = scopes.some(({ uri }) => ignoresCase(roots, `${uri}/*`))
  const fold = (path: string): string => (isFolded ? path.toLowerCase() : path)
  const paths = new Set(scopes.map(({ path }) => fold(path)))
  return path => paths.has(fold(path)) || listAncestorFolders(fold(path)).some(folder => paths.has(folder))
}

/** Lists the relevant files of a scope. */
async function listScope(session: LanguageServerSession, { root, uri, isDeleted }: Scope): Promise<readonly string[]> {
  const { host, main, roots, searchedTables } = session
  // On Windows, a deleted `v2.cql` may still be there as `V2.cql`.
  if (isDeleted && !ignoresCase(roots, uri)) return []

  const files = await host.listFiles(root, uri)
  const users = searchedTables.size > 0 ? await host.listFiles(root, uri, searchedTables) : []
  for (const file of [...files, ...users]) {
    const previous = adoptSpelling(roots, file)
    if (previous !== undefined) respellFile(main.files, previous, uriToPath(roots, file)!)
  }
  return [...files, ...users]
}
