/**
 * Remembers what the language server has seen of the disk, and finds what has changed since.
 *
 * A file watcher cannot replace this. On Linux, that of VS Code reports nothing below a tree of folders that Git or
 * `mv` has added (microsoft/vscode#142694). All paths are absolute.
 */
import { type Dirent, readdirSync, type Stats, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Task } from '../core/control-flow/task.ts'
import type { WalkObserver } from './folder-walk.ts'
import { createTrackingLookup, type Tracking } from './git-index.ts'

export interface DiskMemory extends WalkObserver {
  /**
   * Lists the files and folders that have to be read again, and forgets them. With `hints`, it looks only at those
   * paths and the folders above them.
   */
  findChanges(hints?: readonly string[]): Task<readonly string[]>
  forget(): void
}

interface Stamp extends Pick<Stats, 'ino' | 'mode' | 'size' | 'mtimeMs' | 'ctimeMs'> {
  /** A further write could have got the same times. */
  readonly isRecent: boolean
}

interface SeenPath {
  /** Undefined if nothing could be found there. */
  stamp: Stamp | undefined
  /** What a change makes outdated: the path itself, or the folder that a .gitignore applies to. */
  readonly scope: string
  /** The entries of a folder that a walk has visited. */
  entries?: Set<string>
}

interface SeenDisk {
  readonly paths: Map<string, SeenPath>
  /** The paths that a .gitignore lists. Git's index decides whether they are read. */
  readonly listed: Map<string, { readonly root: string; readonly tracking: Tracking }>
}

/** The entries that decide which of the others are read. */
const governingNames: ReadonlySet<string> = new Set(['.gitignore', '.git'])

export function createDiskMemory(): DiskMemory {
  const seen: SeenDisk = { paths: new Map(), listed: new Map() }

  // A later read may be for another purpose than the model, so it must not hide a change.
  const seePath = (path: string, scope = path): void => {
    if (!seen.paths.has(path)) seen.paths.set(path, { stamp: takeStamp(path), scope })
  }

  return {
    seePath,
    seeEntry(folder, dirent) {
      const parent = seen.paths.get(folder)
      if (parent) parent.entries = (parent.entries ?? new Set()).add(describeEntry(dirent))
      if (dirent.isSymbolicLink()) seePath(join(folder, dirent.name))
    },
    seeTracking(root, path, tracking) {
      if (!seen.listed.has(path)) seen.listed.set(path, { root, tracking })
    },
    findChanges: hints => findChanges(seen, hints),
    forget() {
      seen.paths.clear()
      seen.listed.clear()
    },
  }
}

function* findChanges(seen: SeenDisk, hints: readonly string[] | undefined): Task<readonly string[]> {
  const changed = new Set<string>()
  for (const path of hints ? new Set(hints.flatMap(listPathAndFolders)) : seen.paths.keys()) {
    yield 'comparing with the disk'
    const before = seen.paths.get(path)
    for (const outdated of before ? listOutdatedPaths(path, before) : []) changed.add(outdated)
  }

  const lookups = new Map<string, (path: string) => Tracking>()
  for (const [path, { root, tracking }] of hints ? [] : seen.listed) {
    yield 'comparing with the disk'
    if (!lookups.has(root)) lookups.set(root, createTrackingLookup(root))
    if (lookups.get(root)!(path) !== tracking) changed.add(path)
  }

  if (changed.size > 0) forgetPaths(seen, changed)
  return [...changed].filter(path => !listPathAndFolders(dirname(path)).some(folder => changed.has(folder)))
}

function listOutdatedPaths(path: string, before: SeenPath): readonly string[] {
  const [old, stamp] = [before.stamp, takeStamp(path)]
  const isSameEntry = old?.ino === stamp?.ino && old?.mode === stamp?.mode
  const hasSameTimes = old?.mtimeMs === stamp?.mtimeMs && old?.ctimeMs === stamp?.ctimeMs
  if (isSameEntry && hasSameTimes && old?.size === stamp?.size && !old?.isRecent) return []
  if (!isSameEntry || !before.entries) return [before.scope]

  // Of a folder that is still the same, only the new entries are read. The others have their own stamps.
  try {
    const dirents = readdirSync(path, { withFileTypes: true })
    const { entries } = before
    before.stamp = stamp
    before.entries = new Set(dirents.map(describeEntry).filter(entry => entries.has(entry)))
    return dirents
      .filter(dirent => !entries.has(describeEntry(dirent)))
      .map(({ name }) => (governingNames.has(name) ? path : join(path, name)))
  } catch {
    return [path]
  }
}

/** The reads that follow see these paths again. One that they do not find counts as new when it returns. */
function forgetPaths({ paths, listed }: SeenDisk, changed: ReadonlySet<string>): void {
  const isChanged = (path: string): boolean => listPathAndFolders(path).some(other => changed.has(other))
  for (const [path, { scope }] of paths) if (isChanged(scope)) paths.delete(path)
  for (const path of listed.keys()) if (isChanged(path)) listed.delete(path)

  for (const path of changed)
    for (const mark of Object.values(entryMarks)) paths.get(dirname(path))?.entries?.delete(mark + basename(path))
}

function takeStamp(path: string): Stamp | undefined {
  try {
    const stats = statSync(path, { throwIfNoEntry: false })
    if (!stats) return undefined

    // Some file systems count in steps of up to two seconds, and the others in ticks of the kernel.
    const { ino, mode, size, mtimeMs, ctimeMs } = stats
    const resolution = ctimeMs % 1000 === 0 ? 2000 : 20
    return { ino, mode, size, mtimeMs, ctimeMs, isRecent: Math.abs(Date.now() - ctimeMs) < resolution }
  } catch {
    return undefined
  }
}

const entryMarks = { file: '', folder: '/', link: '//' } as const

/** A file that nobody reads may be replaced by a folder or a link of the same name. */
function describeEntry(dirent: Dirent): string {
  if (dirent.isSymbolicLink()) return entryMarks.link + dirent.name
  return (dirent.isDirectory() ? entryMarks.folder : entryMarks.file) + dirent.name
}

function listPathAndFolders(path: string): readonly string[] {
  const paths = [path]
  for (let folder = dirname(path); folder !== paths.at(-1); folder = dirname(folder)) paths.push(folder)
  return paths
}
