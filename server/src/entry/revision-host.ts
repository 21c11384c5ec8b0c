/**
 * A Git revision as the command line's host sees a disk: the same folders, with the files that they had. What git
 * ignores is in no revision, and counts as it is now.
 */

import { join, resolve } from 'node:path'
import type { ComparedHosts, Host, Unopened } from '../cli/host.ts'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import { isInFolder, type SourceFile, whyNotThere } from '../core/source/source-file.ts'
import { isIdle, isRead, isSchemaCandidate } from '../core/syntax/file-kind.ts'
import { ignoredIn, isPassedOver, listFiles, readText, relativePath } from './disk-files.ts'
import { type GitRevision, gitRevision } from './git-revision.ts'
import { fileMentionsSchema } from './schema-scan.ts'

type FileResult = Result<SourceFile, Unopened>

/** What a revision has below a folder, and what git ignores there now. */
interface RevisionBelow {
  readonly revision: GitRevision
  /** By path from the repository's root. */
  readonly texts: ReadonlyMap<string, FileResult>
  readonly ignored: ReadonlyMap<string, SourceFile>
}

function readRevision(name: string, folder: string): Result<RevisionBelow> {
  const opened = gitRevision(folder, name)
  if (!opened.ok) return opened
  const revision = opened.value
  const top = relativePath(revision.root, folder)
  const ignoredPart = ignoredIn(revision.root)
  const wanted = [...revision.objects.keys()].filter(
    path => isInFolder(path, top) && isRead(path) && !isPassedOver(path, ignoredPart),
  )
  const texts = [
    ...revision.read(wanted.filter(path => !isSchemaCandidate(path))),
    ...readSchemaCandidates(revision, wanted.filter(isSchemaCandidate)),
  ]
  return ok({
    revision,
    texts: new Map(texts.map(read => [read.ok ? read.value.path : read.error.path, read])),
    ignored: ignoredFiles(folder, revision, ignoredPart),
  })
}

const candidatesPerBatch = 2000

/** In batches, so that the source code of a large repository is never in memory at once. */
function* readSchemaCandidates(revision: GitRevision, paths: readonly string[]): Generator<FileResult> {
  for (let start = 0; start < paths.length; start += candidatesPerBatch)
    for (const read of revision.read(paths.slice(start, start + candidatesPerBatch))) {
      // A file that a partial clone lacks matters only if it has a schema now.
      if (read.ok ? !isIdle(read.value) : fileMentionsSchema(join(revision.root, read.error.path))) yield read
    }
}

/** The files have absolute paths. */
export function filesAtRevision(name: string, folder: string): Result<readonly SourceFile[]> {
  const found = readRevision(name, folder)
  if (!found.ok) return found
  const { revision, texts, ignored } = found.value
  const files = [...texts].map(([path, read]) => (read.ok ? read.value : { path, text: '', unread: read.error.why }))
  return ok([...files, ...ignored.values()].map(file => ({ ...file, path: join(revision.root, file.path) })))
}

/** `now` sees the folder as it is. */
export function compareWithRevision(name: string, folder: string, now: Host): Result<ComparedHosts> {
  const found = readRevision(name, folder)
  if (!found.ok) return found
  const { revision, texts, ignored } = found.value
  const inRepository = (path: string) => relativePath(revision.root, resolve(folder, path))
  const missing = [...texts].flatMap(([path, read]) =>
    read.ok ? [] : [{ path: relativePath(folder, join(revision.root, path)), why: read.error.why }],
  )
  const gone = new Set(missing.map(({ path }) => path))
  const readOne = (path: string): FileResult => {
    const read = texts.get(path)
    if (read) return read
    const file = ignored.get(path)
    if (file) return ok(file)
    return revision.objects.has(path) ? revision.read([path])[0]! : err({ path, why: whyNotThere })
  }
  const foretellAbove = (path: string) => {
    for (let at = inRepository(path); ; at = at.includes('/') ? at.slice(0, at.lastIndexOf('/')) : '') {
      if (revision.objects.has(at === '' ? 'foretell.yaml' : `${at}/foretell.yaml`)) return join(revision.root, at)
      if (at === '') return undefined
    }
  }
  const before: Host = {
    ...now,
    readPaths: (root, _, exclude) => {
      const base = resolve(folder, root)
      const named = (path: string) => relativePath(base, join(revision.root, path))
      const readable = [...texts.values()].flatMap(read => (read.ok ? [read.value] : []))
      const files = [...readable, ...ignored.values()].flatMap(file =>
        isIdle(file) || exclude(named(file.path)) ? [] : [{ ...file, path: named(file.path) }],
      )
      return { files, unopened: [], unreadable: [], skipped: [], named: new Set() }
    },
    readFile: (root, path) => {
      const read = readOne(inRepository(join(root, path)))
      return read.ok ? ok({ ...read.value, path }) : err({ ...read.error, path })
    },
    whyNotTaken: (root, around, path) =>
      isInFolder(inRepository(join(root, path)), inRepository(join(root, around)))
        ? undefined
        : 'it lies outside of the workspace',
    workspaceAround: path => relativePath(folder, foretellAbove(path) ?? folder),
    findForetellFileAbove: path => {
      const found = foretellAbove(path)
      return found === undefined ? undefined : { root: relativePath(folder, found), name: 'foretell.yaml' }
    },
  }
  const after: Host = {
    ...now,
    // Of what the revision does not tell nothing is said.
    readPaths: (root, paths, exclude) => {
      const read = now.readPaths(root, paths, exclude)
      const isKnown = (path: string) => !gone.has(relativePath(folder, resolve(folder, root, path)))
      return gone.size === 0 ? read : { ...read, files: read.files.filter(({ path }) => isKnown(path)) }
    },
  }
  return ok({ before, after, missing })
}

/** Files that the disk has, git ignores and the revision does not have, by path from the repository's root. */
function ignoredFiles(
  folder: string,
  { root, objects }: GitRevision,
  ignoredPart: ReturnType<typeof ignoredIn>,
): ReadonlyMap<string, SourceFile> {
  const paths = listFiles(folder).flatMap(absolute => {
    const path = relativePath(root, absolute)
    return !objects.has(path) && ignoredPart(path) !== undefined ? [{ path, absolute }] : []
  })
  return new Map(
    paths.flatMap(({ path, absolute }) => {
      const read = readText(absolute, path)
      return read.ok ? [[path, read.value] as const] : []
    }),
  )
}
