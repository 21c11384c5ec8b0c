/** Builds a snapshot from files, options and foretell.yaml. Every command that reads a workspace starts here. */

import { memoize } from '../core/cache/memoize.ts'
import type { CassandraVersion } from '../core/catalog/cassandra-version.ts'
import { unique } from '../core/collections/lists.ts'
import { stringifyCiSafeJson } from '../core/format/escape.ts'
import { pluralize } from '../core/format/text-format.ts'
import type { Cluster } from '../core/model/cluster/cluster.ts'
import type { ProjectConfig } from '../core/project-config/project-config.ts'
import type { NotAnalyzed } from '../core/source/not-analyzed.ts'
import {
  baseName,
  dirName,
  getLinkTarget,
  hasSameContents,
  isAbsolutePath,
  isInFolder,
  type SourceFile,
  withText,
} from '../core/source/source-file.ts'
import { collectNamedFiles } from '../core/syntax/named-files.ts'
import { listUnreadBundleParts } from '../core/workspace/diagnostics-bundles.ts'
import { stateUndeployed } from '../core/workspace/first-start/undeployed-scope.ts'
import { listDeploymentErrorFindings, listLimitFindings } from '../core/workspace/internal-error-findings.ts'
import { describeRefusal } from '../core/workspace/mending/describe-mending.ts'
import { listMendableClusters } from '../core/workspace/mending/mending-scope.ts'
import { isExcludedByConfig, loadProjectConfig } from '../core/workspace/project-config-file.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { listUnreadCaptures } from '../core/workspace/unread-captures.ts'
import { createWorkspace, type Workspace, type WorkspaceChange } from '../core/workspace/workspace.ts'
import type { UndeployedStatement, WorkspaceOptions } from '../core/workspace/workspace-options.ts'
import { parseCassandraVersionOption } from './arguments.ts'
import type { CliHost, FileAccessError, ReadPathsResult } from './host.ts'
import { stdinPath } from './host.ts'
import { reportReadErrors, skipContainerData } from './read-errors.ts'
import { readReferencedFile } from './referenced-files.ts'
import { createUnknownNameUsageError, UsageError } from './usage.ts'

export interface WorkspaceLoadOptions {
  readonly paths: readonly string[]
  readonly cassandra: string | undefined
  readonly config: string | undefined
  readonly isolated?: boolean
  /** Also reads and analyzes the workspace that contains each path. */
  readonly includeWorkspace?: boolean
  /** With `includeWorkspace`: the folders to read instead of those workspaces. */
  readonly workspaceFolders?: readonly string[]
  /** Overrides the file with the same path. */
  readonly overlay?: SourceFile
  /** Skips the baseline that foretell.yaml names, as when `--baseline` is given. */
  readonly skipBaseline?: boolean
  /** The user says that this cluster, or else the only one, has never run. */
  readonly undeployed?: { readonly cluster: string | undefined }
  /** An earlier revision. Results are reused for the files that have not changed since then. */
  readonly previous?: LoadedWorkspace
}

export interface LoadedWorkspace {
  readonly workspace: Workspace
  readonly snapshot: Snapshot
  /** The directory that paths are relative to, itself relative to the working directory. Empty if they are the same. */
  readonly root: string
  readonly options: WorkspaceOptions
  readonly files: readonly SourceFile[]
  /** Paths that were not read at all, with the reasons. The snapshot separately lists the files that it left out. */
  readonly skipped: readonly FileAccessError[]
  /** Returns whether a path, relative to the root, is one of the requested paths or is below one. */
  isRequested(path: string): boolean
  /** A requested path could not be opened or read. The error has already been printed, and the exit status is 2. */
  readonly incomplete: boolean
  /** Replaces the text of some files and returns the new snapshot. */
  updateFiles(changed: readonly SourceFile[]): Snapshot
}

/** Reads and analyzes a workspace. Throws a UsageError if the requested paths cannot be opened. */
export function loadWorkspace(request: WorkspaceLoadOptions, host: CliHost): LoadedWorkspace {
  if (!host.pipedInput) return loadFiles(request, host)
  // The rest of the working directory is left out. It usually has the sources that the piped text was rendered from.
  const { file, referencedPaths } = host.pipedInput
  const paths = [...request.paths.filter(path => path !== stdinPath), ...referencedPaths]
  return loadFiles({ ...request, paths, overlay: file, includeWorkspace: false }, host)
}

/**
 * More may be read than was requested: `check hosts/db1` also reads the other hosts, because rules compare them, and
 * `isRequested` then tells whose findings to show. Saved output that was left unread is looked for last, because that
 * search needs a first analysis.
 */
function loadFiles(request: WorkspaceLoadOptions, host: CliHost): LoadedWorkspace {
  const version: CassandraVersion | undefined = parseCassandraVersionOption(request.cassandra)
  const isolated = request.isolated === true
  const requestedPaths = request.paths.length === 0 ? [request.overlay?.path ?? '.'] : request.paths
  const pipedPaths = host.pipedInput ? [host.pipedInput.file.path] : []
  const readsOnlyGivenPaths = request.overlay && (isolated || host.pipedInput)
  const paths = readsOnlyGivenPaths ? request.paths : listPathsToRead(requestedPaths, request, host)

  const resolved = resolveConfig(request, [...paths, ...pipedPaths], host)
  const { root, config } = resolved
  const found = host.readPaths(root, paths, path => {
    host.showProgress?.('Reading files', path)
    return config !== undefined && isExcludedByConfig(config, path, resolved.baseDirectory)
  })

  const scope = [...requestedPaths, ...pipedPaths].map(path => host.toRootRelativePath(root, path))
  const readResult = skipContainerData(found, scope, host)
  const isInScope = (path: string) => scope.some(scopePath => isInFolder(path, scopePath))
  // The findings of a shared file are reported at the symbolic links to it.
  const requestedLinks = new Set(
    readResult.files.flatMap(file => (file.link && isInScope(getLinkTarget(file)) ? file.path : [])),
  )
  const isRequested = (path: string) => isInScope(path) || requestedLinks.has(path)
  const incomplete = reportReadErrors(readResult, request.paths, isRequested, host)

  const foundFiles = collectFiles(readResult, resolved, request, host)
  const files = isolated
    ? foundFiles
    : [...foundFiles, ...readNamedFiles(foundFiles, [...paths, ...pipedPaths], root, host)]

  let options: WorkspaceOptions = {
    today: host.today(),
    isolated,
    requestedPaths: scope,
    ...askGit(root, host),
    unreadPaths: [...readResult.openErrors, ...readResult.unreadable],
    ...(version ? { versionOverride: version } : {}),
    ...(resolved.explicitFile ? { configFile: resolved.explicitFile } : {}),
    ...(readResult.explicitFiles.size > 0 ? { neverExcluded: readResult.explicitFiles } : {}),
  }

  host.showProgress?.(`Analyzing ${pluralize(files.length, 'file')}`)
  const workspace = request.previous?.workspace ?? createWorkspace(options)
  workspace.apply({ ...computeChange(request.previous, files), options })

  const unreadCaptures = isolated ? [] : findUnreadCaptures(workspace.snapshot(), readResult, resolved, host)
  if (unreadCaptures.length > 0) {
    options = { ...options, unreadCaptures }
    workspace.apply({ options })
  }

  if (request.undeployed) {
    const formatPath = (path: string) => host.formatPath(root, path)
    options = {
      ...options,
      undeployed: requireUndeployed(workspace.snapshot(), request.undeployed.cluster, formatPath),
    }
    workspace.apply({ options })
  }

  const snapshot = workspace.snapshot()
  const errors = listAnalysisErrors(snapshot, path => host.formatPath(root, path))
  for (const message of errors) host.writeStderr(`foretell: ${message}\n`)
  return {
    workspace,
    snapshot,
    root,
    options,
    files,
    skipped: [...readResult.skipped, ...readResult.unreadable],
    isRequested,
    incomplete: incomplete || errors.length > 0,
    updateFiles(changed) {
      workspace.apply({ set: changed })
      return workspace.snapshot()
    },
  }
}

const askGit = (root: string, host: CliHost): WorkspaceOptions => ({
  // Piped text may come from anywhere.
  isOutsideGit: path => !host.pipedInput && host.isOutsideGit?.(root, path) === true,
  isJustSaved: memoize((file: SourceFile) => host.isJustSaved?.(root, file) === true),
  wasInFiles: (paths, text) => host.wasInFiles?.(root, paths, text) === true,
})

/** Throws a UsageError if it is unclear which cluster has never run, or if a file shows that it has. */
function requireUndeployed(
  snapshot: Snapshot,
  name: string | undefined,
  formatPath: (path: string) => string,
): UndeployedStatement {
  selectClusters(listMendableClusters(snapshot), name)
  const statement = stateUndeployed(snapshot, name)
  if (statement.ok) return statement.value

  const advice =
    statement.error.kind === 'needs-cluster'
      ? 'Add --cluster with the name of the one that has never run.'
      : 'Otherwise, run `foretell check` without --not-deployed.'
  throw new UsageError(`${describeRefusal(statement.error, formatPath)} ${advice} Nothing was changed.`)
}

function findUnreadCaptures(
  snapshot: Snapshot,
  { outputCandidates = [], skipped, explicitFiles }: ReadPathsResult,
  { root, explicitFile }: ResolvedConfig,
  host: CliHost,
): readonly NotAnalyzed[] {
  const piped = host.pipedInput ? [host.toRootRelativePath(root, host.pipedInput.file.path)] : []
  const isExcluded = (path: string): boolean =>
    snapshot.configs.all.some(config => isExcludedByConfig(config, path, explicitFile && ''))
  const captures = listUnreadCaptures(snapshot, {
    seenPaths: outputCandidates,
    skippedPaths: new Set(skipped.map(({ path }) => path)),
    namedPaths: new Set([...explicitFiles, ...piped]),
    read: path => {
      if (isExcluded(path)) return undefined
      const result = host.readFile(root, path)
      return result.ok ? result.value : undefined
    },
  })
  return [...captures, ...listUnreadBundleParts(snapshot, outputCandidates, isExcluded)]
}

/** Lists the input that exceeds a limit or crashed a reader. Either ends the run with status 2. */
function listAnalysisErrors(
  { parsed, deployments, coverage }: Snapshot,
  formatPath: (path: string) => string,
): readonly string[] {
  return [
    ...[...listDeploymentErrorFindings(deployments), ...[...parsed.values()].flatMap(listLimitFindings)].map(
      ({ message }) => message,
    ),
    ...coverage.notAnalyzed
      .filter(({ kind }) => kind === 'limit')
      .map(({ file, reason }) => `${formatPath(file)}: ${reason}`),
  ]
}

/** Computes the change from an earlier revision. Unchanged files keep their object identity. */
function computeChange(previous: LoadedWorkspace | undefined, files: readonly SourceFile[]): WorkspaceChange {
  const previousFiles = new Map(previous?.files.map(file => [file.path, file]))
  const set = files.map(file => {
    const previousFile = previousFiles.get(file.path)
    previousFiles.delete(file.path)
    return previousFile && hasSameContents(previousFile, file) ? previousFile : file
  })
  return { set, remove: [...previousFiles.keys()] }
}

/** The foretell.yaml that is in effect. */
interface ResolvedConfig {
  /** The same as in `LoadedWorkspace`. */
  readonly root: string
  /** The file given by `--config`, which overrides a discovered one. */
  readonly explicitFile: SourceFile | undefined
  /** The file in or above the first path that has one. */
  readonly discoveredFile: SourceFile | undefined
  readonly config: ProjectConfig | undefined
  /** The directory that paths in the file are relative to. */
  readonly baseDirectory: string
}

function resolveConfig(request: WorkspaceLoadOptions, paths: readonly string[], host: CliHost): ResolvedConfig {
  const nearest =
    request.config !== undefined || request.isolated
      ? undefined
      : paths.map(path => host.findForetellFileAbove(path)).find(location => location !== undefined)
  const root = chooseRoot(nearest?.root, paths, host)
  const explicitFile = request.config === undefined ? undefined : readConfigFile(request.config, root, host)
  const path =
    nearest && host.toRootRelativePath(root, nearest.root === '' ? nearest.name : `${nearest.root}/${nearest.name}`)
  const discoveredFile =
    path === undefined ? undefined : readReferencedFile({ purpose: 'config', path }, path, root, host)
  const effectiveFile = explicitFile ?? discoveredFile
  return {
    root,
    explicitFile,
    discoveredFile,
    config: effectiveFile && loadProjectConfig(effectiveFile),
    baseDirectory: discoveredFile ? dirName(discoveredFile.path) : '',
  }
}

/** The root is the working directory, unless foretell.yaml is above that or the workspace is on another drive. */
function chooseRoot(configFolder: string | undefined, [path = '.']: readonly string[], host: CliHost): string {
  if (configFolder !== undefined && /^\.\.(?:\/\.\.)*$/.test(configFolder)) return configFolder
  const workspace = configFolder ?? host.resolveWorkspaceRoot(path)
  return isAbsolutePath(workspace) ? workspace : ''
}

/**
 * Returns the workspaces that contain the requested paths, plus the paths themselves, so that a named file is read
 * whatever its name.
 */
function listPathsToRead(
  requestedPaths: readonly string[],
  request: WorkspaceLoadOptions,
  host: CliHost,
): readonly string[] {
  if (!request.includeWorkspace) return requestedPaths
  const workspaceRoots = request.workspaceFolders ?? requestedPaths.map(path => host.resolveWorkspaceRoot(path) || '.')
  return unique([...workspaceRoots, ...request.paths])
}

/** Collects the files that were read, foretell.yaml, the overlay, and the files that foretell.yaml references. */
function collectFiles(
  readResult: ReadPathsResult,
  { root, discoveredFile, explicitFile }: ResolvedConfig,
  request: WorkspaceLoadOptions,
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

/** Reads the files that deployment files name, if they are inside the workspace of one of the paths. */
function readNamedFiles(
  files: readonly SourceFile[],
  paths: readonly string[],
  root: string,
  host: CliHost,
): readonly SourceFile[] {
  const workspaces = unique(paths.map(path => host.toRootRelativePath(root, host.resolveWorkspaceRoot(path))))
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
  { skipBaseline }: WorkspaceLoadOptions,
  host: CliHost,
): readonly SourceFile[] {
  const references = loadProjectConfig(configFile).files.filter(
    ({ purpose }) => purpose !== 'baseline' || !skipBaseline,
  )
  return references.map(reference => readReferencedFile(reference, configFile.path, root, host))
}

function readConfigFile(path: string, root: string, host: CliHost): SourceFile {
  const result = host.readFile(root, host.toRootRelativePath(root, path))
  if (!result.ok) throw new UsageError(`Cannot read --config ${path}: ${result.error.reason}`)
  return result.value
}

/** Serializes a report as JSON, and makes each `file` path relative to the working directory. */
export function printReportJson(report: unknown, formatPath: (path: string) => string): string {
  return stringifyCiSafeJson(report, (key, value) =>
    key === 'file' && typeof value === 'string' ? formatPath(value) : value,
  )
}

/** Returns the clusters that `--cluster` selects, or all clusters if the option is omitted. */
export function selectClusters(clusters: readonly Cluster[], name: string | undefined): readonly Cluster[] {
  if (name === undefined) return clusters
  const matches = clusters.filter(cluster => cluster.name === name)
  if (matches.length === 0)
    throw createUnknownNameUsageError(
      'cluster',
      name,
      clusters.map(cluster => cluster.name),
    )
  return matches
}
