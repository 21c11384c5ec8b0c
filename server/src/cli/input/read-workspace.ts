/** Reads the files of a workspace, and builds its snapshot. Commands get it through `loadWorkspace`. */

import { memoize } from '../../core/cache/memoize.ts'
import type { CassandraVersion } from '../../core/catalog/cassandra-version.ts'
import { unique } from '../../core/collections/lists.ts'
import { pluralize } from '../../core/format/text-format.ts'
import type { NotAnalyzed } from '../../core/source/not-analyzed.ts'
import {
  baseName,
  getLinkTarget,
  hasSameContents,
  isInFolder,
  type SourceFile,
  withText,
} from '../../core/source/source-file.ts'
import { collectNamedFiles } from '../../core/syntax/named-files.ts'
import { listUnreadBundleParts } from '../../core/workspace/files/diagnostics-bundles.ts'
import { isExcludedByConfig, loadProjectConfig } from '../../core/workspace/files/project-config-file.ts'
import { listUnreadCaptures, readIgnoredNeighbors } from '../../core/workspace/saved-output/unread-captures.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { createWorkspace, type Workspace, type WorkspaceChange } from '../../core/workspace/workspace.ts'
import type { WorkspaceOptions } from '../../core/workspace/workspace-options.ts'
import { parseCassandraVersionOption } from '../arguments/arguments.ts'
import type { CliHost, FileAccessError, ReadPathsResult } from '../host.ts'
import { stdinPath } from '../host.ts'
import { findFileState } from './file-state.ts'
import { type ResolvedWorkspace, resolveWorkspace } from './find-workspace.ts'
import { reportReadErrors, skipContainerData } from './read-errors.ts'
import { readReferencedFile } from './referenced-files.ts'

export interface ReadRequest {
  readonly paths: readonly string[]
  readonly cassandra: string | undefined
  readonly config: string | undefined
  /** The folder that the user gave `--config` in, if that is not the working directory. */
  readonly configBase?: string
  readonly isolated?: boolean
  /** Reads only the paths, and not the workspaces around them. */
  readonly isLimited?: boolean
  /** Reads the workspaces of these paths, instead of those of `paths`. */
  readonly folders?: readonly string[]
  /** Overrides the file with the same path. */
  readonly overlay?: SourceFile
  /** Skips the baseline that foretell.yaml names, as when `--baseline` is given. */
  readonly skipBaseline?: boolean
  /** An earlier revision. Results are reused for the files that have not changed since then. */
  readonly previous?: ReadWorkspace | undefined
}

export interface ReadWorkspace {
  readonly workspace: Workspace
  readonly snapshot: Snapshot
  /** The directory that paths are relative to, itself relative to the working directory. Empty if they are the same. */
  readonly root: string
  /** The workspaces that were read, relative to the root. */
  readonly folders: readonly string[]
  readonly isLimited: boolean
  readonly options: WorkspaceOptions
  readonly files: readonly SourceFile[]
  /** Paths that were not read at all, with the reasons. The snapshot separately lists the files that it left out. */
  readonly skipped: readonly FileAccessError[]
  /** Returns whether a path, relative to the root, is one of the requested paths or is below one. */
  isRequested(path: string): boolean
  /** A requested path could not be opened or read. The error has already been printed, and the exit status is 2. */
  readonly incomplete: boolean
  /** Replaces the text of some files and returns the new snapshot of the whole workspace. */
  updateFiles(changed: readonly SourceFile[]): Snapshot
}

/**
 * More is read than was requested: `check hosts/db1` also reads the other hosts, because rules compare them. Saved
 * output that was left unread is looked for last, because that search needs a first analysis.
 */
export function readWorkspace(given: ReadRequest, host: CliHost): ReadWorkspace {
  const request = addPipedInput(given, host)
  const version: CassandraVersion | undefined = parseCassandraVersionOption(request.cassandra)
  const { overlay, isolated = false } = request
  const isLimited = isolated || request.isLimited === true
  const named = request.paths.length === 0 && !overlay ? ['.'] : request.paths
  const requested = host.pipedInput || named.length === 0 ? [...named, overlay!.path] : named

  const around = request.folders ?? requested
  const resolved = resolveWorkspace({ ...request, paths: around, isLimited }, host)
  const { root, config } = resolved
  const folders = isLimited ? [] : resolved.folders
  const found = host.readPaths(root, unique([...folders.map(folder => folder || '.'), ...named]), path => {
    host.showProgress?.('Reading files', path)
    return config !== undefined && isExcludedByConfig(config, path, resolved.configFolder)
  })

  const toRootRelative = (path: string) => host.toRootRelativePath(root, path || '.')
  const scope = requested.map(toRootRelative)
  const readResult = skipContainerData(found, scope, path => host.formatPath(root, path), host)
  const isInScope = (path: string) => scope.some(scopePath => isInFolder(path, scopePath))
  // The findings of a shared file are reported at the symbolic links to it.
  const requestedLinks = new Set(
    readResult.files.flatMap(file => (file.link && isInScope(getLinkTarget(file)) ? file.path : [])),
  )
  const isRequested = (path: string) => isInScope(path) || requestedLinks.has(path)
  const incomplete = reportReadErrors(readResult, { paths: request.paths, isRequested, root }, host)

  const foundFiles = collectFiles(readResult, resolved, request, host)
  const namedFiles = isolated ? [] : readNamedFiles(foundFiles, resolved.folders.map(toRootRelative), root, host)

  let options: WorkspaceOptions = {
    today: host.today(),
    isolated,
    requestedPaths: scope,
    ...askGit(root, readResult, host),
    unreadPaths: [...readResult.openErrors, ...readResult.unreadable],
    ...(version ? { versionOverride: version } : {}),
    ...(resolved.explicitFile ? { configFile: resolved.explicitFile, configFolder: resolved.configFolder } : {}),
    ...(readResult.explicitFiles.size > 0 ? { neverExcluded: readResult.explicitFiles } : {}),
  }

  const search = createCaptureSearch(readResult, resolved, config ? [config] : [], host)
  const files = [...foundFiles, ...namedFiles, ...(isolated ? [] : readIgnoredNeighbors(foundFiles, search, options))]

  host.showProgress?.(`Analyzing ${pluralize(files.length, 'file')}`)
  const workspace = request.previous?.workspace ?? createWorkspace(options)
  workspace.apply({ ...computeChange(request.previous, files), options })

  const unreadCaptures = isolated ? [] : findUnreadCaptures(workspace.snapshot(), readResult, resolved, host)
  if (unreadCaptures.length > 0) {
    options = { ...options, unreadCaptures }
    workspace.apply({ options })
  }

  return {
    workspace,
    snapshot: workspace.snapshot(),
    root,
    folders: folders.map(toRootRelative),
    isLimited,
    options,
    files,
    skipped: [...readResult.skipped, ...readResult.unreadable].filter(({ path }) => !scope.includes(path)),
    isRequested,
    incomplete,
    updateFiles(changed) {
      workspace.apply({ set: changed })
      return workspace.snapshot()
    },
  }
}

function addPipedInput(request: ReadRequest, { pipedInput }: CliHost): ReadRequest {
  if (!pipedInput) return request
  const paths = [...request.paths.filter(path => path !== stdinPath), ...pipedInput.referencedPaths]
  return { ...request, paths, overlay: pipedInput.file }
}

const askGit = (root: string, { outputCandidates = [] }: ReadPathsResult, host: CliHost): WorkspaceOptions => ({
  // Piped text may come from anywhere.
  isOutsideGit: path => !host.pipedInput && host.isOutsideGit?.(root, path) === true,
  getFileState: memoize((file: SourceFile) => findFileState(file, root, outputCandidates, host)),
  wasInFiles: (paths, text) => host.wasInFiles?.(root, paths, text) === true,
})

function findUnreadCaptures(
  snapshot: Snapshot,
  readResult: ReadPathsResult,
  resolved: ResolvedWorkspace,
  host: CliHost,
): readonly NotAnalyzed[] {
  const search = createCaptureSearch(readResult, resolved, snapshot.configs.all, host)
  return [
    ...listUnreadCaptures(snapshot, search),
    ...listUnreadBundleParts(snapshot, search.seenPaths, search.isExcluded),
  ]
}

function createCaptureSearch(
  { outputCandidates = [], skipped, explicitFiles }: ReadPathsResult,
  { root, explicitFile, configFolder }: ResolvedWorkspace,
  configs: Snapshot['configs']['all'],
  host: CliHost,
) {
  const piped = host.pipedInput ? [host.toRootRelativePath(root, host.pipedInput.file.path)] : []
  const isExcluded = (path: string): boolean =>
    configs.some(config => isExcludedByConfig(config, path, explicitFile && configFolder))
  return {
    seenPaths: outputCandidates,
    skippedPaths: new Set(skipped.map(({ path }) => path)),
    namedPaths: new Set([...explicitFiles, ...piped]),
    isExcluded,
    read: (path: string) => {
      if (isExcluded(path)) return undefined
      const result = host.readFile(root, path)
      return result.ok ? result.value : undefined
    },
  }
}

/** Computes the change from an earlier revision. Unchanged files keep their object identity. */
function computeChange(previous: ReadWorkspace | undefined, files: readonly SourceFile[]): WorkspaceChange {
  const previousFiles = new Map(previous?.files.map(file => [file.path, file]))
  const set = files.map(file => {
    const previousFile = previousFiles.get(file.path)
    previousFiles.delete(file.path)
    return previousFile && hasSameContents(previousFile, file) ? previousFile : file
  })
  return { set, remove: [...previousFiles.keys()] }
}

/** Collects the files that were read, foretell.yaml, the overlay, and the files that foretell.yaml references. */
function collectFiles(
  readResult: ReadPathsResult,
  { root, discoveredFile, explicitFile }: ResolvedWorkspace,
  request: ReadRequest,
  host: CliHost,
): readonly SourceFile[] {
  const files = new Map(readResult.files.map(file => [file.path, file]))
  // Reusing the same object means that the file is parsed only once.
  if (discoveredFile) files.set(discoveredFile.path, discoveredFile)
  if (request.overlay) {
    const path = host.toRootRelativePath(root, request.overlay.path)
    files.set(path, { ...request.overlay, path })
    for (const file of readResult.files)
      if (file.link && getLinkTarget(file) === path) files.set(file.path, withText(file, request.overlay.text))
  }
  // Each foretell.yaml references files for its own directory. A file given by `--config` replaces all of them.
  const discoveredConfigs = request.isolated ? [] : [...files.values()].filter(isForetellFile)
  const configFiles = explicitFile ? [explicitFile] : discoveredConfigs
  for (const configFile of configFiles)
    for (const file of readReferencedFiles(configFile, root, request, host))
      if (!files.has(file.path)) files.set(file.path, file)
  return [...files.values()]
}

/** Reads the files that deployment files name, if they are inside one of the workspaces. */
function readNamedFiles(
  files: readonly SourceFile[],
  workspaces: readonly string[],
  root: string,
  host: CliHost,
): readonly SourceFile[] {
  return collectNamedFiles(files, path => {
    const isAllowed = workspaces.some(folder => host.validateConfiguredPath(root, folder, path) === undefined)
    const result = isAllowed ? host.readFile(root, path) : undefined
    return result?.ok ? result.value : undefined
  })
}

const isForetellFile = ({ path }: SourceFile) => baseName(path) === 'foretell.yaml'

/**
 * Reads the files that a foretell.yaml references. A file that is rejected or unreadable has no text and records the
 * reason.
 */
function readReferencedFiles(
  configFile: SourceFile,
  root: string,
  { skipBaseline }: ReadRequest,
  host: CliHost,
): readonly SourceFile[] {
  const references = loadProjectConfig(configFile).files.filter(
    ({ purpose }) => purpose !== 'baseline' || !skipBaseline,
  )
  return references.map(reference => readReferencedFile(reference, configFile.path, root, host))
}
