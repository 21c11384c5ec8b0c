/**
 * Files from the disk: what may matter by name, without the folders that git ignores, and without ignored files whose
 * name any program may use. Symbolic links met on the way are not followed.
 */

import { lstatSync, readdirSync, type Stats, statSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import type { FilesRead, Unopened } from '../cli/host.ts'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import { type SourceFile, whyNotThere } from '../core/source/source-file.ts'
import { compareTexts } from '../core/strings/text-order.ts'
import { isIdle, isNameOfConfiguration, isRead, isSchemaCandidate } from '../core/syntax/file-kind.ts'
import { readBytes, textOfBytes } from './file-text.ts'
import { type IgnoreFile, isIgnored, parseIgnoreFile } from './ignore-file.ts'
import { fileMentionsSchema } from './schema-scan.ts'

const neverEntered = new Set(['.git', 'node_modules'])

const slashes = (path: string) => (sep === '/' ? path : path.replaceAll(sep, '/'))

/** Path relative to `base`, with `/`. */
export function relativePath(base: string, path: string): string {
  return slashes(relative(base, resolve(base, path)))
}

/** The files of `paths` (relative to `workingFolder`), each named relative to `base`. Never throws. */
export function readPaths(
  workingFolder: string,
  base: string,
  paths: readonly string[],
  exclude: (path: string) => boolean,
): FilesRead {
  const files = new Map<string, SourceFile>()
  const unopened: Unopened[] = []
  const unreadable: Unopened[] = []
  const skipped: Unopened[] = []
  const named = new Set<string>()

  const take = (absolute: string, path: string) => {
    if (files.has(path)) return
    const read = readText(absolute, path)
    if (!read.ok) (read.error.isTooBig ? unreadable : unopened).push(read.error)
    // Held only as long as it takes to see that it declares nothing: folders have many thousands of such files.
    else if (named.has(path) || !isIdle(read.value)) files.set(path, read.value)
  }

  for (const wanted of paths) {
    const absolute = resolve(workingFolder, wanted)
    const path = relativePath(base, absolute)
    try {
      const found = statSync(absolute)
      if (found.isDirectory()) {
        const own = path === '' ? '' : `${path}/`
        const pathOf = (inside: string) => own + slashes(inside.slice(absolute.length + 1))
        const walk: Walk = {
          excluded: inside => exclude(pathOf(inside)),
          failed: (folder, why) => unopened.push({ path: relativePath(base, folder) || '.', why }),
          skipped: (inside, why) => skipped.push({ path: relativePath(base, inside), why }),
          unreadable: (inside, why) => unreadable.push({ path: relativePath(base, inside), why }),
        }
        for (const inside of filesBelow(absolute, ignoreFilesAbove(absolute), walk)) {
          take(inside, pathOf(inside))
        }
      } else if (found.isFile()) {
        named.add(path)
        take(absolute, path)
      } else unopened.push({ path: wanted, why: 'is neither a file nor a folder' })
    } catch (error) {
      unopened.push({ path: wanted, why: reasonOf(error) })
    }
  }
  return { files: [...files.values()], unopened, unreadable, skipped, named }
}

const nothing = () => undefined
const silent: Walk = { excluded: () => false, failed: nothing, skipped: nothing, unreadable: nothing }

/**
 * Every file at or below a path of a folder that may matter by name, as absolute paths: what a language server reads.
 * None where it could not be met on the way from the folder down.
 */
export function listFiles(folder: string, path = folder): string[] {
  const top = resolve(folder)
  const ignoreFiles = ignoreFilesAbove(top)
  if (resolve(path) === top) return [...filesBelow(top, ignoreFiles, silent)]
  const steps = relative(top, resolve(path)).split(sep)
  if (steps[0] === '..') return []
  let at = top
  for (const name of steps) {
    const entry = entryNamed(at, name)
    if (!entry || whyNotMet(entry, at, withOwn(ignoreFiles, at, true)) !== undefined) return []
    at = join(at, name)
    if (!entry.isDirectory()) return [at]
  }
  return [...filesBelow(at, ignoreFiles, silent)]
}

/** Who is asked, and told, about what is met on the way; absolute paths. */
interface Walk {
  readonly excluded: (path: string) => boolean
  readonly failed: (path: string, why: string) => void
  readonly skipped: (path: string, why: string) => void
  readonly unreadable: (path: string, why: string) => void
}

/** Absolute paths in order, without what git ignores, what is excluded, and symbolic links. */
function* filesBelow(folder: string, ignoreFiles: readonly IgnoreFile[], walk: Walk): Generator<string> {
  let entries: ReturnType<typeof entriesOf>
  try {
    entries = entriesOf(folder)
  } catch (error) {
    walk.failed(folder, reasonOf(error))
    return
  }
  const hasOwn = entries.some(entry => entry.name === '.gitignore' && entry.isFile())
  const ignoring = withOwn(ignoreFiles, folder, hasOwn)
  for (const entry of entries) {
    const inside = pathIn(folder, entry.name)
    const why = whyNotMet(entry, folder, ignoring)
    if (why === 'of no matter') {
      if (entry.isSymbolicLink() && entry.name === 'foretell.yaml') walk.unreadable(inside, 'it is a symbolic link')
      continue
    }
    if (isNameless(entry.name, inside)) walk.unreadable(inside, 'its name is no UTF-8')
    else if (walk.excluded(inside)) walk.skipped(inside, 'foretell.yaml excludes it')
    else if (why !== undefined) walk.skipped(inside, why)
    else if (entry.isDirectory()) yield* filesBelow(inside, ignoring, walk)
    else yield inside
  }
}

function withOwn(ignoreFiles: readonly IgnoreFile[], folder: string, hasOwn: boolean): readonly IgnoreFile[] {
  const own = hasOwn ? ignoreFileOf(folder) : undefined
  return own ? [...ignoreFiles, own] : ignoreFiles
}

/** What is met in a folder: a file or a folder itself, no link to one. */
type Entry = Pick<Stats, 'isDirectory' | 'isFile'> & { readonly name: string }

function whyNotMet(entry: Entry, folder: string, ignoring: readonly IgnoreFile[]): string | undefined {
  const { name } = entry
  const isFolder = entry.isDirectory()
  if (isFolder ? neverEntered.has(name) : !entry.isFile() || !isWorthReading(name, pathIn(folder, name)))
    return 'of no matter'
  if (!isFolder && isNameOfConfiguration(name)) return undefined
  return isIgnored(slashes(pathIn(folder, name)), isFolder, ignoring) ? 'git ignores it' : undefined
}

/**
 * Source files are searched before .gitignore is applied. Searching is the cheaper test, and an ignored file is then
 * reported only if it mentions a schema.
 */
function isWorthReading(name: string, path: string): boolean {
  return isSchemaCandidate(name) ? fileMentionsSchema(path) : isRead(slashes(path))
}

function entryNamed(folder: string, name: string): Entry | undefined {
  const found = lstatSync(pathIn(folder, name), { throwIfNoEntry: false })
  return found && { name, isDirectory: () => found.isDirectory(), isFile: () => found.isFile() }
}

/** A name on Linux is any bytes; what is no UTF-8 cannot be asked for by its text. */
function isNameless(name: string, path: string): boolean {
  return name.includes('\ufffd') && lstatSync(path, { throwIfNoEntry: false }) === undefined
}

/** A file's text; `path` is what it is called. */
export function readText(absolute: string, path: string): Result<SourceFile, Unopened> {
  try {
    return ok({ path, ...textOfBytes(readBytes(absolute), absolute) })
  } catch (error) {
    return err({ path, why: reasonOf(error), isTooBig: (error as { code?: string } | null)?.code === 'EFBIG' })
  }
}

/** As `Host` has it, of absolute paths. */
export function whyNotTaken(folder: string, path: string): string | undefined {
  const outside = whyOutside(folder, path)
  if (outside !== undefined || path === folder) return outside
  const found = lstatSync(path, { throwIfNoEntry: false })
  return found && !found.isFile() ? 'it is no plain file' : undefined
}

/** Why a path is not below a folder (both absolute): by its name, or by a link on the way. */
export function whyOutside(folder: string, path: string): string | undefined {
  if (!isBelow(path, folder)) return 'it lies outside of the workspace'
  for (let at = path; at !== folder; at = dirname(at))
    if (lstatSync(at, { throwIfNoEntry: false })?.isSymbolicLink()) return 'a symbolic link leads there'
  return undefined
}

/** The folder (absolute) that a path is judged with, as `Host` has it. */
export function workspaceAround(workingFolder: string, path: string): string {
  const absolute = resolve(workingFolder, path)
  const found = findForetellFileAbove(workingFolder, path)
  if (found !== undefined) return dirname(found)
  if (isBelow(absolute, workingFolder)) return workingFolder
  return isFolder(absolute) ? absolute : dirname(absolute)
}

/**
 * The nearest foretell.yaml (absolute) in the folders above a path, up to the root of its repository; without one up to
 * the root of all.
 */
export function findForetellFileAbove(base: string, path: string): string | undefined {
  let folder = resolve(base, path)
  // A file that is only on standard input is judged where it would be.
  if (!isFolder(folder)) folder = dirname(folder)
  const limit = repositoryRoot(folder)
  for (;;) {
    const candidate = join(folder, 'foretell.yaml')
    if (isPlainFile(candidate)) return candidate
    if (folder === limit || dirname(folder) === folder) return undefined
    folder = dirname(folder)
  }
}

/** As `join`, of a resolved folder and one name: nothing is left to be normalised. */
const pathIn = (folder: string, name: string) => (folder.endsWith(sep) ? folder + name : folder + sep + name)

function entriesOf(folder: string) {
  return readdirSync(folder, { withFileTypes: true }).sort((a, b) => compareTexts(a.name, b.name))
}

function ignoreFileOf(folder: string): IgnoreFile | undefined {
  const path = pathIn(folder, '.gitignore')
  const read = isPlainFile(path) ? readText(path, '') : undefined
  return read?.ok ? parseIgnoreFile(slashes(folder), read.value.text) : undefined
}

/** The .gitignore files between the root of the repository and a folder in it, outermost first. */
function ignoreFilesAbove(folder: string): IgnoreFile[] {
  const root = repositoryRoot(folder)
  const found: IgnoreFile[] = []
  if (root === undefined) return found
  for (let at = folder; at !== root; ) {
    at = dirname(at)
    const ignoreFile = ignoreFileOf(at)
    if (ignoreFile) found.unshift(ignoreFile)
  }
  return found
}

function repositoryRoot(folder: string): string | undefined {
  for (let at = folder; ; at = dirname(at)) {
    try {
      lstatSync(join(at, '.git'))
      return at
    } catch {
      if (dirname(at) === at) return undefined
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

/** No link to one: a repository must not lead out of itself. */
function isPlainFile(path: string): boolean {
  try {
    return lstatSync(path).isFile()
  } catch {
    return false
  }
}

/** What the system said, in words and without a machine's paths. */
export function reasonOf(error: unknown): string {
  switch ((error as { code?: string } | null)?.code) {
    case 'ENOENT':
      return whyNotThere
    case 'EACCES':
    case 'EPERM':
      return 'permission denied'
    case 'ENOTDIR':
      return 'a part of the path is no folder'
    case 'EISDIR':
      return 'is a folder'
    case 'ELOOP':
      return 'symbolic links go round in a circle'
    case 'EFBIG':
      return 'it is too big to be configuration'
    case 'ENAMETOOLONG':
      return 'the name is too long'
    default:
      return (error as { code?: string } | null)?.code ?? 'cannot be read'
  }
}

/** Which part of a path (relative to `root`, with `/`) git ignores, as the .gitignore files on the disk say. */
export function ignoredIn(root: string): (path: string) => 'folder' | 'file' | undefined {
  const ignoreFiles = new Map<string, readonly IgnoreFile[]>([['', withOwn([], root, true)]])
  const ignoredFolders = new Map<string, boolean>([['', false]])
  const above = (path: string) => path.slice(0, Math.max(0, path.lastIndexOf('/')))
  const absolute = (path: string) => slashes(join(root, path))
  const filesFor = (folder: string): readonly IgnoreFile[] => {
    const known = ignoreFiles.get(folder) ?? withOwn(filesFor(above(folder)), join(root, folder), true)
    ignoreFiles.set(folder, known)
    return known
  }
  const isFolderIgnored = (folder: string): boolean => {
    const known =
      ignoredFolders.get(folder) ??
      (isFolderIgnored(above(folder)) || isIgnored(absolute(folder), true, filesFor(above(folder))))
    ignoredFolders.set(folder, known)
    return known
  }
  return path => {
    if (isFolderIgnored(above(path))) return 'folder'
    return isIgnored(absolute(path), false, filesFor(above(path))) ? 'file' : undefined
  }
}

/** Whether the walk through a folder would not meet a file there, by its path alone. */
export function isPassedOver(path: string, ignoredPart: ReturnType<typeof ignoredIn>): boolean {
  const names = path.split('/')
  const ignored = ignoredPart(path)
  if (ignored === 'folder' || names.slice(0, -1).some(name => neverEntered.has(name))) return true
  return ignored === 'file' && !isNameOfConfiguration(names.at(-1)!)
}
