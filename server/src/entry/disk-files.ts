/**
 * Finds and reads files on disk.
 *
 * A directory walk selects the files whose names may be relevant. It skips the folders that git ignores, and ignored
 * files with generic names that any program may use. It does not follow symbolic links.
 */

import { lstatSync, readdirSync, type Stats, statSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import type { FileAccessError, ReadPathsResult } from '../cli/host.ts'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import { fileNotFoundError, type SourceFile } from '../core/source/source-file.ts'
import { compareStrings } from '../core/strings/compare-strings.ts'
import { isIrrelevantFile, isSchemaCandidate, isWellKnownConfigName, shouldReadFile } from '../core/syntax/file-kind.ts'
import { decodeFileText, readBytes } from './file-text.ts'
import { type IgnoreFile, isIgnored, parseIgnoreFile } from './ignore-file.ts'
import { fileMentionsCqlSchema } from './schema-scan.ts'

const skippedFolderNames = new Set(['.git', 'node_modules'])

const toForwardSlashes = (path: string) => (sep === '/' ? path : path.replaceAll(sep, '/'))

/** Returns a path relative to `base`, with `/` separators. */
export function relativePath(base: string, path: string): string {
  return toForwardSlashes(relative(base, resolve(base, path)))
}

/**
 * Reads the files at `paths`, which are relative to `workingFolder`. The returned paths are relative to `base`. Never
 * throws.
 */
export function readFilesAtPaths(
  workingFolder: string,
  base: string,
  paths: readonly string[],
  exclude: (path: string) => boolean,
): ReadPathsResult {
  const files = new Map<string, SourceFile>()
  const openErrors: FileAccessError[] = []
  const unreadable: FileAccessError[] = []
  const skipped: FileAccessError[] = []
  const explicitFiles = new Set<string>()

  const addFile = (absolute: string, path: string) => {
    if (files.has(path)) return
    const result = readSourceFile(absolute, path)
    if (!result.ok) (result.error.isTooLarge ? unreadable : openErrors).push(result.error)
    // Drop a file as soon as it is found to declare nothing: a folder can have many thousands of such files.
    else if (explicitFiles.has(path) || !isIrrelevantFile(result.value)) files.set(path, result.value)
  }

  for (const requested of paths) {
    const absolute = resolve(workingFolder, requested)
    const path = relativePath(base, absolute)
    try {
      const stats = statSync(absolute)
      if (stats.isDirectory()) {
        const prefix = path === '' ? '' : `${path}/`
        const toBasePath = (entryPath: string) => prefix + toForwardSlashes(entryPath.slice(absolute.length + 1))
        const walk: WalkCallbacks = {
          isExcluded: entryPath => exclude(toBasePath(entryPath)),
          onError: (folder, reason) => openErrors.push({ path: relativePath(base, folder) || '.', reason }),
          onSkipped: (entryPath, reason) => skipped.push({ path: relativePath(base, entryPath), reason }),
          onUnreadable: (entryPath, reason) => unreadable.push({ path: relativePath(base, entryPath), reason }),
        }
        for (const entryPath of walkFolder(absolute, readParentIgnoreFiles(absolute), walk)) {
          addFile(entryPath, toBasePath(entryPath))
        }
      } else if (stats.isFile()) {
        explicitFiles.add(path)
        addFile(absolute, path)
      } else openErrors.push({ path: requested, reason: 'it is not a file or a folder' })
    } catch (error) {
      openErrors.push({ path: requested, reason: describeFileError(error) })
    }
  }
  return { files: [...files.values()], openErrors, unreadable, skipped, explicitFiles }
}

const noop = () => undefined
const silentWalk: WalkCallbacks = { isExcluded: () => false, onError: noop, onSkipped: noop, onUnreadable: noop }

/**
 * Lists the absolute paths of the files at or below `path` whose names may be relevant. These are the files that the
 * language server reads. The list is empty if a walk from `folder` would not reach `path`.
 */
export function listFiles(folder: string, path = folder): string[] {
  const root = resolve(folder)
  const ignoreFiles = readParentIgnoreFiles(root)
  if (resolve(path) === root) return [...walkFolder(root, ignoreFiles, silentWalk)]
  const names = relative(root, resolve(path)).split(sep)
  if (names[0] === '..') return []
  let current = root
  for (const name of names) {
    const entry = statEntry(current, name)
    if (!entry || findSkipReason(entry, current, addIgnoreFile(ignoreFiles, current, true)) !== undefined) return []
    current = join(current, name)
    if (!entry.isDirectory()) return [current]
  }
  return [...walkFolder(current, ignoreFiles, silentWalk)]
}

/** The callbacks of a directory walk. All paths are absolute. */
interface WalkCallbacks {
  readonly isExcluded: (path: string) => boolean
  readonly onError: (path: string, reason: string) => void
  readonly onSkipped: (path: string, reason: string) => void
  readonly onUnreadable: (path: string, reason: string) => void
}

/**
 * Yields the absolute paths of the files below a folder in order, skipping ignored files, excluded files and symbolic
 * links.
 */
function* walkFolder(folder: string, ignoreFiles: readonly IgnoreFile[], walk: WalkCallbacks): Generator<string> {
  let entries: ReturnType<typeof readSortedEntries>
  try {
    entries = readSortedEntries(folder)
  } catch (error) {
    walk.onError(folder, describeFileError(error))
    return
  }
  const hasIgnoreFile = entries.some(entry => entry.name === '.gitignore' && entry.isFile())
  const activeIgnoreFiles = addIgnoreFile(ignoreFiles, folder, hasIgnoreFile)
  for (const entry of entries) {
    const entryPath = joinName(folder, entry.name)
    const reason = findSkipReason(entry, folder, activeIgnoreFiles)
    if (reason === 'irrelevant') {
      if (entry.isSymbolicLink() && entry.name === 'foretell.yaml')
        walk.onUnreadable(entryPath, 'it is a symbolic link')
      continue
    }
    if (hasUndecodableName(entry.name, entryPath)) walk.onUnreadable(entryPath, 'its name is not valid UTF-8')
    else if (walk.isExcluded(entryPath)) walk.onSkipped(entryPath, 'excluded by foretell.yaml')
    else if (reason !== undefined) walk.onSkipped(entryPath, reason)
    else if (entry.isDirectory()) yield* walkFolder(entryPath, activeIgnoreFiles, walk)
    else yield entryPath
  }
}

function addIgnoreFile(
  ignoreFiles: readonly IgnoreFile[],
  folder: string,
  hasIgnoreFile: boolean,
): readonly IgnoreFile[] {
  const ignoreFile = hasIgnoreFile ? readIgnoreFile(folder) : undefined
  return ignoreFile ? [...ignoreFiles, ignoreFile] : ignoreFiles
}

/** A directory entry. A symbolic link counts as neither a file nor a folder. */
type DirectoryEntry = Pick<Stats, 'isDirectory' | 'isFile'> & { readonly name: string }

function findSkipReason(
  entry: DirectoryEntry,
  folder: string,
  activeIgnoreFiles: readonly IgnoreFile[],
): string | undefined {
  const { name } = entry
  const isFolder = entry.isDirectory()
  if (isFolder ? skippedFolderNames.has(name) : !entry.isFile() || !isWorthReading(name, joinName(folder, name)))
    return 'irrelevant'
  if (!isFolder && isWellKnownConfigName(name)) return undefined
  return isIgnored(toForwardSlashes(joinName(folder, name)), isFolder, activeIgnoreFiles)
    ? 'ignored by .gitignore'
    : undefined
}

/**
 * Source files are searched before .gitignore is applied. Searching is the cheaper test, and an ignored file is then
 * reported only if it mentions a schema.
 */
function isWorthReading(name: string, path: string): boolean {
  return isSchemaCandidate(name) ? fileMentionsCqlSchema(path) : shouldReadFile(toForwardSlashes(path))
}

function statEntry(folder: string, name: string): DirectoryEntry | undefined {
  const stats = lstatSync(joinName(folder, name), { throwIfNoEntry: false })
  return stats && { name, isDirectory: () => stats.isDirectory(), isFile: () => stats.isFile() }
}

/**
 * Checks for a name that is not valid UTF-8. Linux allows any bytes in a name, but such a file cannot be opened by its
 * decoded name.
 */
function hasUndecodableName(name: string, path: string): boolean {
  return name.includes('\ufffd') && lstatSync(path, { throwIfNoEntry: false }) === undefined
}

/** Reads a file. `path` becomes the path of the result. */
export function readSourceFile(absolute: string, path: string): Result<SourceFile, FileAccessError> {
  try {
    return ok({ path, ...decodeFileText(readBytes(absolute)) })
  } catch (error) {
    return err({
      path,
      reason: describeFileError(error),
      isTooLarge: (error as { code?: string } | null)?.code === 'EFBIG',
    })
  }
}

/**
 * Returns the reason why a path that foretell.yaml references must not be used, or undefined if it is allowed. Both
 * arguments are absolute.
 */
export function validateProjectConfigPath(folder: string, path: string): string | undefined {
  try {
    const error = validateInsideFolder(folder, path)
    if (error !== undefined || path === folder) return error
    const stats = lstatSync(path, { throwIfNoEntry: false })
    return stats && !stats.isFile() ? 'it is not a regular file' : undefined
  } catch (error) {
    return describeFileError(error)
  }
}

/**
 * Returns an error if a path is outside a folder, by its name or because it passes through a symbolic link. Both
 * arguments are absolute.
 */
export function validateInsideFolder(folder: string, path: string): string | undefined {
  if (!isBelow(path, folder)) return 'it is outside the workspace'
  for (let current = path; current !== folder; current = dirname(current))
    if (lstatSync(current, { throwIfNoEntry: false })?.isSymbolicLink()) return 'the path contains a symbolic link'
  return undefined
}

/** Returns the absolute path of the workspace that a path is checked in, as specified by `Host`. */
export function resolveWorkspaceRoot(workingFolder: string, path: string): string {
  const absolute = resolve(workingFolder, path)
  const configPath = findForetellFileAbove(workingFolder, path)
  if (configPath !== undefined) return dirname(configPath)
  if (isBelow(absolute, workingFolder)) return workingFolder
  return isFolder(absolute) ? absolute : dirname(absolute)
}

/**
 * Finds the absolute path of the nearest foretell.yaml in the folders above a path. The search stops at the repository
 * root or, outside a repository, at the file system root.
 */
export function findForetellFileAbove(base: string, path: string): string | undefined {
  let folder = resolve(base, path)
  // A file that exists only on standard input is checked as if it were at its path.
  if (!isFolder(folder)) folder = dirname(folder)
  const limit = findRepositoryRoot(folder)
  for (;;) {
    const candidate = join(folder, 'foretell.yaml')
    if (isRegularFile(candidate)) return candidate
    if (folder === limit || dirname(folder) === folder) return undefined
    folder = dirname(folder)
  }
}

/** Like `join`, for a resolved folder and a single name, which need no normalization. */
const joinName = (folder: string, name: string) => (folder.endsWith(sep) ? folder + name : folder + sep + name)

function readSortedEntries(folder: string) {
  return readdirSync(folder, { withFileTypes: true }).sort((a, b) => compareStrings(a.name, b.name))
}

function readIgnoreFile(folder: string): IgnoreFile | undefined {
  const path = joinName(folder, '.gitignore')
  const result = isRegularFile(path) ? readSourceFile(path, '') : undefined
  return result?.ok ? parseIgnoreFile(toForwardSlashes(folder), result.value.text) : undefined
}

/** Reads the .gitignore files between the repository root and a folder in it, outermost first. */
function readParentIgnoreFiles(folder: string): IgnoreFile[] {
  const root = findRepositoryRoot(folder)
  const ignoreFiles: IgnoreFile[] = []
  if (root === undefined) return ignoreFiles
  for (let current = folder; current !== root; ) {
    current = dirname(current)
    const ignoreFile = readIgnoreFile(current)
    if (ignoreFile) ignoreFiles.unshift(ignoreFile)
  }
  return ignoreFiles
}

function findRepositoryRoot(folder: string): string | undefined {
  for (let current = folder; ; current = dirname(current)) {
    try {
      lstatSync(join(current, '.git'))
      return current
    } catch {
      if (dirname(current) === current) return undefined
    }
  }
}

const isBelow = (path: string, folder: string) =>
  path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep)

export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory()
  } catch {
    return false
  }
}

/** Checks for a regular file. Symbolic links are rejected, so that a repository cannot point outside itself. */
function isRegularFile(path: string): boolean {
  try {
    return lstatSync(path).isFile()
  } catch {
    return false
  }
}

/** Describes a file system error without including any local path. */
export function describeFileError(error: unknown): string {
  switch ((error as { code?: string } | null)?.code) {
    case 'ENOENT':
      return fileNotFoundError
    case 'EACCES':
    case 'EPERM':
      return 'permission denied'
    case 'ENOTDIR':
      return 'part of the path is not a folder'
    case 'EISDIR':
      return 'it is a folder'
    case 'ELOOP':
      return 'too many levels of symbolic links'
    case 'EFBIG':
      return 'it is too large for a configuration file'
    case 'ENAMETOOLONG':
      return 'the name is too long'
    default:
      return (error as { code?: string } | null)?.code ?? 'unknown error'
  }
}

/**
 * Returns a function that tells whether git ignores a file itself or one of its folders, according to the .gitignore
 * files on disk. The function takes a path relative to `root`, with `/` separators.
 */
export function createIgnoreMatcher(root: string): (path: string) => 'folder' | 'file' | undefined {
  const ignoreFiles = new Map<string, readonly IgnoreFile[]>([['', addIgnoreFile([], root, true)]])
  const ignoredFolders = new Map<string, boolean>([['', false]])
  const getParent = (path: string) => path.slice(0, Math.max(0, path.lastIndexOf('/')))
  const toAbsolute = (path: string) => toForwardSlashes(join(root, path))
  const getIgnoreFiles = (folder: string): readonly IgnoreFile[] => {
    const files = ignoreFiles.get(folder) ?? addIgnoreFile(getIgnoreFiles(getParent(folder)), join(root, folder), true)
    ignoreFiles.set(folder, files)
    return files
  }
  const isFolderIgnored = (folder: string): boolean => {
    const result =
      ignoredFolders.get(folder) ??
      (isFolderIgnored(getParent(folder)) || isIgnored(toAbsolute(folder), true, getIgnoreFiles(getParent(folder))))
    ignoredFolders.set(folder, result)
    return result
  }
  return path => {
    if (isFolderIgnored(getParent(path))) return 'folder'
    return isIgnored(toAbsolute(path), false, getIgnoreFiles(getParent(path))) ? 'file' : undefined
  }
}

/** Checks, from the path alone, whether a directory walk would skip a file. */
export function isSkippedByWalk(path: string, findIgnoredPart: ReturnType<typeof createIgnoreMatcher>): boolean {
  const names = path.split('/')
  const ignored = findIgnoredPart(path)
  if (ignored === 'folder' || names.slice(0, -1).some(name => skippedFolderNames.has(name))) return true
  return ignored === 'file' && !isWellKnownConfigName(names.at(-1)!)
}
