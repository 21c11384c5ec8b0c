/**
 * Finds the root of a workspace on disk, and checks that a path stays inside it. A workspace may be untrusted, so
 * neither a path in one of its files nor a symbolic link may lead out of it. All paths are absolute.
 */

import { lstatSync, realpathSync, statSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import type { FileLink } from '../core/source/source-file.ts'
import { danglingLinkError, describeFileError, outsideLinkError } from './file-errors.ts'

export const toForwardSlashes = (path: string): string => (sep === '/' ? path : path.replaceAll(sep, '/'))

/** An editor on Windows may name a file in another case than the disk has. */
export const foldCase = (path: string): string => (sep === '/' ? path : path.toLowerCase())

export const isBelow = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep)

export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory()
  } catch {
    return false
  }
}

/**
 * Returns the real path that a symbolic link leads to, or the reason why the link must not be followed. A `.git` folder
 * counts as outside, because it can hold credentials.
 */
export function resolveLink(workspace: string, link: string): Result<string> {
  try {
    const target = realpathSync.native(link)
    const realWorkspace = realpathSync.native(workspace)
    return isBelow(target, realWorkspace) && !isInGitFolder(realWorkspace, target) ? ok(target) : err(outsideLinkError)
  } catch (error) {
    return err((error as { code?: string }).code === 'ENOENT' ? danglingLinkError : describeFileError(error))
  }
}

const isInGitFolder = (workspace: string, path: string): boolean =>
  relative(workspace, path).toLowerCase().split(sep).includes('.git')

/** Lists the symbolic links that a path below a folder passes through, outermost first. */
function listLinks(folder: string, path: string): readonly string[] {
  const links: string[] = []
  for (let current = path; current !== folder; current = dirname(current))
    if (lstatSync(current, { throwIfNoEntry: false })?.isSymbolicLink()) links.unshift(current)
  return links
}

/** Describes how a file is reached through symbolic links. Returns undefined if its path contains none. */
export function describeLink(workspace: string, path: string): FileLink | undefined {
  const [link] = isBelow(path, workspace) ? listLinks(workspace, path) : []
  if (link === undefined) return undefined
  const folder = join(realpathSync.native(workspace), relative(workspace, dirname(path)))
  return {
    target: toForwardSlashes(relative(folder, realpathSync.native(path))),
    folderTarget: toForwardSlashes(relative(folder, realpathSync.native(dirname(path)))),
    depth: link === path ? 0 : relative(link, path).split(sep).length,
  }
}

/** Returns the reason why a path is outside a folder, by its name or through a symbolic link. It need not exist. */
export function validateInsideFolder(folder: string, path: string): string | undefined {
  if (!isBelow(path, folder) || isInGitFolder(folder, path)) return 'it is outside the workspace'
  try {
    return listLinks(folder, path)
      .map(link => resolveLink(folder, link))
      .find(result => !result.ok)?.error
  } catch (error) {
    return describeFileError(error)
  }
}

/** Returns the reason why a path that a file of the workspace names must not be used, or undefined if it is allowed. */
export function validateProjectConfigPath(folder: string, path: string): string | undefined {
  const error = validateInsideFolder(folder, path)
  if (error !== undefined || path === folder) return error
  return statSync(path, { throwIfNoEntry: false })?.isFile() === false ? 'it is not a regular file' : undefined
}

/** Returns the workspace that a path is checked in, as specified by `CliHost`. */
export function resolveWorkspaceRoot(workingFolder: string, path: string): string {
  const absolute = resolve(workingFolder, path)
  const configPath = findForetellFileAbove(workingFolder, path)
  if (configPath !== undefined) return dirname(configPath)

  // A repository below the working folder is a part of its workspace, if that has a repository or a foretell.yaml too.
  const repository = findRepositoryRoot(absolute)
  const isNested = repository !== undefined && repository !== workingFolder && isBelow(repository, workingFolder)
  const parent = isNested ? dirname(repository) : undefined
  if (parent && (findRepositoryRoot(parent) ?? findForetellFileAbove(parent, '.')))
    return resolveWorkspaceRoot(workingFolder, parent)

  if (repository !== undefined && !holdsUnrelatedFiles(repository)) return repository
  if (isBelow(absolute, workingFolder)) return workingFolder
  return isFolder(absolute) ? absolute : dirname(absolute)
}

/** People keep their dotfiles and /etc in Git, and those are no project. */
function holdsUnrelatedFiles(repository: string): boolean {
  const isHome =
    (isFolder(homedir()) && repository === realpathSync.native(homedir())) ||
    ['/home', '/Users'].includes(dirname(repository))
  return isHome || ['/root', '/etc', '/private/etc'].includes(repository) || isSharedFolder(repository)
}

/**
 * Finds the nearest foretell.yaml in the folders above a path. The search stops at the repository root or, outside a
 * repository, at the file system root. The result may be a symbolic link, so validate it before reading it.
 */
export function findForetellFileAbove(base: string, path: string): string | undefined {
  let folder = resolve(base, path)
  // A file that exists only on standard input is checked as if it were at its path.
  if (!isFolder(folder)) folder = dirname(folder)
  const limit = findRepositoryRoot(folder)
  for (;;) {
    const candidate = join(folder, 'foretell.yaml')
    const kind = getEntryKind(candidate)
    if (kind === 'file' || kind === 'link') return candidate
    if (folder === limit || dirname(folder) === folder) return undefined
    folder = dirname(folder)
  }
}

/** Checks whether an absolute path is the root of the file system or a folder for temporary files. */
export function isSharedFolder(folder: string): boolean {
  const temporary = isFolder(tmpdir()) ? realpathSync.native(tmpdir()) : undefined
  return dirname(folder) === folder || [temporary, '/tmp', '/private/tmp', '/var/tmp', '/dev/shm'].includes(folder)
}

export function findRepositoryRoot(folder: string): string | undefined {
  for (let current = folder; ; current = dirname(current)) {
    if (getEntryKind(join(current, '.git')) !== undefined) return current
    if (dirname(current) === current) return undefined
  }
}

/** A link such as /etc/wireguard/wg0.conf may lead into a repository, and GIT_DIR may name one that is elsewhere. */
export function isOutsideGit(path: string): boolean {
  try {
    return !process.env.GIT_DIR && [path, realpathSync.native(path)].every(file => !findRepositoryRoot(dirname(file)))
  } catch {
    return false
  }
}

/** Returns what is at a path, without following a symbolic link. Returns undefined if nothing can be found there. */
export function getEntryKind(path: string): 'file' | 'folder' | 'link' | 'other' | undefined {
  try {
    const stats = lstatSync(path)
    if (stats.isSymbolicLink()) return 'link'
    if (stats.isDirectory()) return 'folder'
    return stats.isFile() ? 'file' : 'other'
  } catch {
    return undefined
  }
}
