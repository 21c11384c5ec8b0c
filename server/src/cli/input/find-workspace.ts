/** Decides which workspace a path belongs to, and which foretell.yaml is in effect there. */

import { unique } from '../../core/collections/lists.ts'
import type { ProjectConfig } from '../../core/project-config/project-config.ts'
import {
  dirName,
  isAbsolutePath,
  joinPath,
  listAncestorFolders,
  type SourceFile,
} from '../../core/source/source-file.ts'
import { isExcludedByConfig, loadProjectConfig } from '../../core/workspace/files/project-config-file.ts'
import { UsageError } from '../arguments/usage.ts'
import type { CliHost } from '../host.ts'
import { readReferencedFile } from './referenced-files.ts'

/** Its paths are relative to the working directory, which is the empty one. */
export interface WorkspacePlace {
  readonly folder: string
  /** The foretell.yaml in that folder. */
  readonly configPath?: string
  /** The foretell.yaml above that excludes the folder. */
  readonly excludedBy?: string
}

const isAbove = (folder: string): boolean => /^\.\.(?:\/\.\.)*$/.test(folder)

/** The file of `--config` replaces the search, so its folder is the workspace if the command runs in or below it. */
export function findWorkspace(path: string, config: string | undefined, host: CliHost): WorkspacePlace {
  const configFolder = config === undefined ? undefined : dirName(host.toRootRelativePath('', config))
  const isInside = (folder: string) => !host.toRootRelativePath(folder, path).startsWith('..')
  if (configFolder !== undefined && (configFolder === '' || isAbove(configFolder)) && isInside(configFolder))
    return { folder: configFolder }

  const nearest = host.findForetellFileAbove(path)
  if (!nearest) return { folder: host.resolveWorkspaceRoot(path) }

  // What foretell.yaml excludes is a workspace of its own, from the folder that the pattern matches.
  const { root, name } = nearest
  const settings = loadProjectConfig(readReferencedFile({ purpose: 'config', path: name }, name, root, host))
  const relative = host.toRootRelativePath(root, path)
  const folders = listAncestorFolders(host.isFolder?.(path) ? `${relative}/` : relative)
  const excluded = folders.findLast(folder => folder !== '' && isExcludedByConfig(settings, folder))
  const configPath = joinPath(root, name)
  return excluded === undefined
    ? { folder: root, configPath }
    : { folder: host.formatPath(root, excluded), excludedBy: configPath }
}

/** What a command reads, and how it names the files. */
export interface ResolvedWorkspace {
  /** The folder that paths are relative to, itself relative to the working directory. Empty if they are the same. */
  readonly root: string
  /** The workspaces of the paths, relative to the working directory. */
  readonly folders: readonly string[]
  /** The file given by `--config`, which overrides a discovered one. */
  readonly explicitFile: SourceFile | undefined
  /** The file in or above the first path that has one. */
  readonly discoveredFile: SourceFile | undefined
  readonly config: ProjectConfig | undefined
  /** The folder that the `exclude` patterns of that file start from. */
  readonly configFolder: string
}

interface WorkspaceQuery {
  readonly paths: readonly string[]
  readonly config: string | undefined
  /** The folder that the user gave `--config` in, if that is not the working directory. */
  readonly configBase?: string | undefined
  readonly isolated?: boolean | undefined
  /** Only the paths are read, so a folder above counts only for its foretell.yaml. */
  readonly isLimited?: boolean | undefined
}

export function resolveWorkspace(query: WorkspaceQuery, host: CliHost): ResolvedWorkspace {
  const { paths, config, isolated, isLimited } = query
  const places = paths.map(path => findWorkspace(path, config, host))
  const configPath = config === undefined && !isolated ? places.find(place => place.configPath)?.configPath : undefined
  const excluded = paths.find((path, i) => configPath && places[i]!.excludedBy === configPath && host.isFolder?.(path))
  if (excluded !== undefined)
    throw new UsageError(`${configPath} excludes ${excluded}, which makes it a workspace of its own. Name it alone.`)

  const getLimit = (path: string) => (host.isFolder?.(path) ? path : dirName(path))
  const folders = unique(
    isLimited
      ? [configPath === undefined ? '' : dirName(configPath), ...paths.map(getLimit)]
      : places.map(({ folder }) => folder),
  )
  const root = chooseRoot(folders)

  const explicitFile = config === undefined ? undefined : readConfigFile(config, root, host)
  const path = configPath && host.toRootRelativePath(root, configPath)
  const discoveredFile = path ? readReferencedFile({ purpose: 'config', path }, path, root, host) : undefined
  const effectiveFile = explicitFile ?? discoveredFile
  const isExplicitBelow = explicitFile && dirName(explicitFile.path) !== ''
  return {
    root,
    folders,
    explicitFile,
    discoveredFile,
    config: effectiveFile && loadProjectConfig(effectiveFile),
    configFolder: isExplicitBelow ? host.toRootRelativePath(root, query.configBase ?? '.') : dirName(path ?? ''),
  }
}

/** The root is the working directory, unless a workspace is above that or on another drive. */
function chooseRoot(folders: readonly string[]): string {
  const [outermost] = folders.filter(isAbove).sort((a, b) => b.length - a.length)
  return outermost ?? (isAbsolutePath(folders[0] ?? '') ? folders[0]! : '')
}

function readConfigFile(path: string, root: string, host: CliHost): SourceFile {
  const result = host.readFile(root, host.toRootRelativePath(root, path))
  if (!result.ok) throw new UsageError(`Cannot read --config ${path}: ${result.error.reason}`)
  return result.value
}
