/** Files, options and foretell.yaml → a snapshot: what every command that reads a workspace begins with. */

import type { CassandraVersion } from '../core/catalog/release.ts'
import { err } from '../core/control-flow/result.ts'
import { stringifyCiSafeJson } from '../core/format/names-as-data.ts'
import type { Cluster } from '../core/model/cluster/cluster.ts'
import type { ProjectConfig } from '../core/model/project-config/declared.ts'
import { baseName, dirName, isInFolder, type SourceFile } from '../core/source/source-file.ts'
import { isExcludedByConfig, loadProjectConfig } from '../core/workspace/declared-file.ts'
import { listDeploymentErrorFindings } from '../core/workspace/failed-rule.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { createWorkspace, type Workspace, type WorkspaceChange } from '../core/workspace/workspace.ts'
import type { WorkspaceOptions } from '../core/workspace/workspace-options.ts'
import { parseCassandraOption } from './arguments.ts'
import type { Host, PathError, ReadPathsResult } from './host.ts'
import { createUnknownNameError, UsageError } from './usage.ts'

export interface WorkspaceRequest {
  readonly paths: readonly string[]
  readonly cassandra: string | undefined
  readonly config: string | undefined
  readonly isolated?: boolean
  /** Everything around the paths is read and judged, too. */
  readonly includeWorkspace?: boolean
  /** Stands over the file of the same path. */
  readonly overlay?: SourceFile
  /** `--baseline`: known findings are not shown. */
  readonly skipBaseline?: boolean
  /** An earlier revision: what is the same in it is not read and judged again. */
  readonly previous?: LoadedWorkspace
}

export interface LoadedWorkspace {
  readonly workspace: Workspace
  readonly snapshot: Snapshot
  /** Folder that paths are relative to, itself relative to the working directory; empty when it is that. */
  readonly root: string
  readonly options: WorkspaceOptions
  readonly files: readonly SourceFile[]
  /** Besides what the snapshot left out: what was not even read, and why. */
  readonly skipped: readonly PathError[]
  /** Whether a path, relative to the root, is one of those that were named or lies below one. */
  isRequested(path: string): boolean
  /** Something that was named could not be opened or read: said already, and the exit status is 2. */
  readonly incomplete: boolean
  /** The snapshot after some files got another text. */
  updateFiles(changed: readonly SourceFile[]): Snapshot
}

/** Reads and judges a workspace. Throws UsageError for what was named and cannot be opened. */
export function loadWorkspace(request: WorkspaceRequest, host: Host): LoadedWorkspace {
  const version: CassandraVersion | undefined = parseCassandraOption(request.cassandra)
  const isolated = request.isolated === true
  const requestedPaths = request.paths.length === 0 ? [request.overlay?.path ?? '.'] : request.paths
  const paths = isolated && request.overlay ? request.paths : listPathsToRead(requestedPaths, request, host)
  const resolved = resolveConfig(request, paths, host)
  const { root, config } = resolved
  const readResult = host.readPaths(
    root,
    paths,
    path => config !== undefined && isExcludedByConfig(config, path, resolved.baseDirectory),
  )
  const scope = requestedPaths.map(path => host.toRootRelativePath(root, path))
  const isRequested = (path: string) => scope.some(scopePath => isInFolder(path, scopePath))
  const incomplete = reportReadErrors(readResult, request, isRequested, host)
  const files = collectFiles(readResult, resolved, request, host)
  const options: WorkspaceOptions = {
    today: host.today(),
    isolated,
    ...(version ? { versionOverride: version } : {}),
    ...(resolved.explicitFile ? { configFile: resolved.explicitFile } : {}),
    ...(readResult.explicitFiles.size > 0 ? { neverExcluded: readResult.explicitFiles } : {}),
  }
  const workspace = request.previous?.workspace ?? createWorkspace(options)
  workspace.apply({ ...computeChange(request.previous, files), options })
  const snapshot = workspace.snapshot()
  // Most commands show no findings, and would speak of what is left as if it were all.
  const deploymentErrors = listDeploymentErrorFindings(snapshot.deployments)
  for (const { message } of deploymentErrors) host.writeStderr(`foretell: ${message}\n`)
  return {
    workspace,
    snapshot,
    root,
    options,
    files,
    skipped: [...readResult.skipped, ...readResult.unreadable],
    isRequested,
    incomplete: incomplete || deploymentErrors.length > 0,
    updateFiles(changed) {
      workspace.apply({ set: changed })
      return workspace.snapshot()
    },
  }
}

/** Files that are the same as before stay the same objects. */
function computeChange(previous: LoadedWorkspace | undefined, files: readonly SourceFile[]): WorkspaceChange {
  const previousFiles = new Map(previous?.files.map(file => [file.path, file]))
  const set = files.map(file => {
    const previousFile = previousFiles.get(file.path)
    previousFiles.delete(file.path)
    const isSame =
      previousFile?.text === file.text &&
      previousFile.readError === file.readError &&
      previousFile.invalidUtf8Offset === file.invalidUtf8Offset
    return isSame ? previousFile : file
  })
  return { set, remove: [...previousFiles.keys()] }
}

/** The foretell.yaml that counts. */
interface ResolvedConfig {
  /** As in LoadedWorkspace. */
  readonly root: string
  /** Named by `--config`: it stands over one that is found. */
  readonly explicitFile: SourceFile | undefined
  /** In or above the first path that has one. */
  readonly discoveredFile: SourceFile | undefined
  readonly config: ProjectConfig | undefined
  /** The folder that the paths in it are relative to. */
  readonly baseDirectory: string
}

function resolveConfig(request: WorkspaceRequest, paths: readonly string[], host: Host): ResolvedConfig {
  const explicitFile = request.config === undefined ? undefined : readConfigFile(request.config, host)
  const nearest =
    explicitFile || request.isolated
      ? undefined
      : paths.map(path => host.findForetellFileAbove(path)).find(location => location !== undefined)
  // A foretell.yaml above the working directory speaks of paths from its own folder on; all else is relative to the
  // working directory.
  const root = nearest && /^\.\.(?:\/\.\.)*$/.test(nearest.root) ? nearest.root : ''
  const path =
    nearest && host.toRootRelativePath(root, nearest.root === '' ? nearest.name : `${nearest.root}/${nearest.name}`)
  const result = path === undefined ? undefined : host.readFile(root, path)
  const discoveredFile = result?.ok ? result.value : undefined
  const effectiveFile = explicitFile ?? discoveredFile
  return {
    root,
    explicitFile,
    discoveredFile,
    config: effectiveFile && loadProjectConfig(effectiveFile),
    baseDirectory: discoveredFile ? dirName(discoveredFile.path) : '',
  }
}

/** The workspaces around what is named, and files that are named themselves, whatever their names. */
function listPathsToRead(requestedPaths: readonly string[], request: WorkspaceRequest, host: Host): readonly string[] {
  if (!request.includeWorkspace) return requestedPaths
  const workspaceRoots = requestedPaths.map(path => host.resolveWorkspaceRoot(path) || '.')
  return [...new Set([...workspaceRoots, ...request.paths])]
}

/**
 * What cannot be opened is said, and hides nothing of the rest; where nothing of what was named can be opened there is
 * no rest. Whether something that was named is missing.
 */
function reportReadErrors(
  { openErrors, unreadable }: ReadPathsResult,
  { paths }: WorkspaceRequest,
  isRequested: (path: string) => boolean,
  host: Host,
): boolean {
  const requestedErrors = openErrors.filter(({ path }) => paths.includes(path))
  if (requestedErrors.length > 0 && requestedErrors.length === new Set(paths).size)
    throw new UsageError(requestedErrors.map(({ path, reason }) => `${path}: ${reason}`).join('\n'))
  for (const { path, reason } of openErrors) host.writeStderr(`foretell: ${path}: ${reason}\n`)
  for (const { path, reason } of unreadable) host.writeStderr(`foretell: ${path} is not read: ${reason}\n`)
  return openErrors.some(({ path }) => paths.includes(path) || isRequested(path))
}

/** What was read, foretell.yaml, the text that stands over a file, and the files that foretell.yaml names. */
function collectFiles(
  readResult: ReadPathsResult,
  { root, discoveredFile, explicitFile }: ResolvedConfig,
  request: WorkspaceRequest,
  host: Host,
): readonly SourceFile[] {
  const files = new Map(readResult.files.map(file => [file.path, file]))
  // As the same object it is parsed once.
  if (discoveredFile) files.set(discoveredFile.path, discoveredFile)
  if (request.overlay) {
    const path = host.toRootRelativePath(root, request.overlay.path)
    files.set(path, { path, text: request.overlay.text })
  }
  // Each foretell.yaml names files for its own folder; one that is given by `--config` stands for all of them.
  const discoveredConfigs = request.isolated ? [] : [...files.values()].filter(isForetellFile)
  const configFiles = explicitFile ? [explicitFile] : discoveredConfigs
  for (const configFile of configFiles)
    for (const file of readReferencedFiles(configFile, root, request, host))
      if (!files.has(file.path)) files.set(file.path, file)
  return [...files.values()]
}

const isForetellFile = ({ path }: SourceFile) => baseName(path) === 'foretell.yaml'

/** The files that a foretell.yaml names; one that is not taken has no text, and says why. */
function readReferencedFiles(
  configFile: SourceFile,
  root: string,
  { skipBaseline }: WorkspaceRequest,
  host: Host,
): readonly SourceFile[] {
  const references = loadProjectConfig(configFile).files.filter(
    ({ purpose }) => purpose !== 'baseline' || !skipBaseline,
  )
  return references.map(({ path }) => {
    const rejection = host.validateConfiguredPath(root, dirName(configFile.path), path)
    const result = rejection === undefined ? host.readFile(root, path) : err({ path, reason: rejection })
    return result.ok ? result.value : { path, text: '', readError: result.error.reason }
  })
}

function readConfigFile(path: string, host: Host): SourceFile {
  const result = host.readFile('', path)
  if (!result.ok) throw new UsageError(`--config ${path}: ${result.error.reason}`)
  return result.value
}

/** JSON of a report in which `file` is a path of the workspace: shown relative to the working directory. */
export function printReportJson(report: unknown, formatPath: (path: string) => string): string {
  return stringifyCiSafeJson(report, (key, value) =>
    key === 'file' && typeof value === 'string' ? formatPath(value) : value,
  )
}

/** The clusters that `--cluster` leaves: all without it. */
export function selectClusters(snapshot: Snapshot, name: string | undefined): readonly Cluster[] {
  if (name === undefined) return snapshot.clusters
  const matches = snapshot.clusters.filter(cluster => cluster.name === name)
  if (matches.length === 0)
    throw createUnknownNameError(
      'cluster',
      name,
      snapshot.clusters.map(cluster => cluster.name),
    )
  return matches
}
