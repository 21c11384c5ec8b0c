/**
 * The one loader of all commands. It reads the whole workspace of each path, and the paths then select its clusters.
 * A named file of saved output, or standard input with such output, is read together with the files of its cluster.
 */

import { unique } from '../../core/collections/lists.ts'
import { formatMessage } from '../../core/findings/finding.ts'
import { escapeControlCharacters } from '../../core/format/escape.ts'
import type { Cluster } from '../../core/model/cluster/cluster.ts'
import { isClusterCalled } from '../../core/model/cluster/cluster.ts'
import { isInFolder } from '../../core/source/source-file.ts'
import { listDeploymentErrorFindings, listLimitFindings } from '../../core/workspace/checks/internal-error-findings.ts'
import { stateUndeployed } from '../../core/workspace/first-start/undeployed-scope.ts'
import { describeRefusal } from '../../core/workspace/mending/describe-mending.ts'
import { listMendableClusters } from '../../core/workspace/mending/mending-scope.ts'
import {
  isCaptureFile,
  joinsNodeFiles,
  listCapturedClusters,
  settleByCaptures,
} from '../../core/workspace/saved-output/named-captures.ts'
import {
  hasInputIn,
  holdsWholeClusters,
  listOwnedPaths,
  narrowSnapshot,
  selectByPaths,
} from '../../core/workspace/select-clusters.ts'
import { listConfigurationPaths, type Snapshot } from '../../core/workspace/snapshot.ts'
import type { WorkspaceOptions } from '../../core/workspace/workspace-options.ts'
import { createUnknownNameUsageError, UsageError } from '../arguments/usage.ts'
import { type CliHost, stdinPath } from '../host.ts'
import { findWorkspace } from './find-workspace.ts'
import { type ReadRequest, type ReadWorkspace, readWorkspace } from './read-workspace.ts'

/** Its snapshot has only the selected clusters. That of its `workspace` has all. */
export interface LoadedWorkspace extends ReadWorkspace {
  /** Applies the selection to another state of the workspace. */
  narrow(snapshot: Snapshot): Snapshot
  /** Makes a path relative to the working directory. */
  formatPath(path: string): string
}

export interface LoadRequest extends Omit<ReadRequest, 'folders'> {
  /** The findings in the paths are wanted, and not an answer about their clusters. */
  readonly isCheck?: boolean
}

/** Reads and analyzes a workspace. Throws a UsageError if the requested paths cannot be opened. */
export function loadWorkspace(request: LoadRequest, host: CliHost): LoadedWorkspace {
  const read = readAroundCaptures(request, host)
  const loaded = finishLoading(read, createNarrowing([read], request), host)
  reportWorkspace(loaded, request, host)

  const named = listNamedPaths(read, host)
  const isAboutCaptures = !request.isCheck && listCapturedClusters(loaded.snapshot, named).length > 0
  return isAboutCaptures ? { ...loaded, snapshot: settleByCaptures(loaded.snapshot, named) } : loaded
}

/** Without a path, a working directory that has nothing of any cluster, such as `docs`, selects them all. */
export function createNarrowing(
  revisions: readonly ReadWorkspace[],
  { paths, isCheck }: Pick<LoadRequest, 'paths' | 'isCheck'>,
): LoadedWorkspace['narrow'] {
  const [{ options, isLimited }] = revisions as [ReadWorkspace]
  const links = revisions.flatMap(({ files, isRequested }) =>
    files.filter(({ link, path }) => link && isRequested(path)),
  )
  const requested = [...(options.requestedPaths ?? []), ...links.map(({ path }) => path)]
  const snapshots = revisions.map(({ snapshot }) => snapshot)
  const isIdle = () => paths.length === 0 && !isCheck && !snapshots.some(each => hasInputIn(each, requested))
  if (isLimited || requested.includes('') || isIdle()) return snapshot => snapshot

  const selection = selectByPaths(snapshots, requested)
  return snapshot => narrowSnapshot(snapshot, selection)
}

/** Input that exceeds a limit or crashed a reader ends the run with status 2, unless it is of another cluster. */
export function finishLoading(read: ReadWorkspace, narrow: LoadedWorkspace['narrow'], host: CliHost): LoadedWorkspace {
  const snapshot = narrow(read.snapshot)
  const formatPath = (path: string) => host.formatPath(read.root, path)
  const { parsed, deployments, coverage } = snapshot
  const errors = [
    ...[...listDeploymentErrorFindings(deployments), ...[...parsed.values()].flatMap(listLimitFindings)].map(finding =>
      formatMessage(finding),
    ),
    ...coverage.notAnalyzed
      .filter(({ kind }) => kind === 'limit')
      .map(({ file, reason }) => `${formatPath(file)}: ${reason}`),
  ]

  for (const message of errors) host.writeStderr(`foretell: ${message}\n`)
  return { ...read, snapshot, narrow, formatPath, incomplete: read.incomplete || errors.length > 0 }
}

/** Says so if the workspace is above the working directory, or the answer for a named folder rests on other files. */
export function reportWorkspace(
  { snapshot, root, folders, options, isRequested, formatPath }: LoadedWorkspace,
  { paths }: Pick<LoadRequest, 'paths'>,
  host: CliHost,
): void {
  const isAboutFolder = root !== '' || paths.length === 0 || paths.some(path => host.isFolder?.(path))
  const above = folders.find(folder =>
    options.requestedPaths?.some(path => path !== folder && isInFolder(path, folder)),
  )
  if (above === undefined || !isAboutFolder) return

  const usedPaths = root === '' ? listOwnedPaths(snapshot) : listConfigurationPaths(snapshot)
  if (usedPaths.every(isRequested)) return

  const name = escapeControlCharacters(formatPath(above)) || 'the working directory'
  // A part of a cluster would be judged as a whole one.
  const advice = holdsWholeClusters(snapshot, options.requestedPaths ?? [])
    ? ' To keep a folder apart, list it under `exclude` in the foretell.yaml of the workspace.'
    : ''
  host.writeStderr(`foretell: All of ${name} is the workspace.${advice}\n`)
}

/** A capture from elsewhere belongs to the clusters here, and only then to those of its own folder. */
function readAroundCaptures(request: LoadRequest, host: CliHost): ReadWorkspace {
  const piped = host.pipedInput?.file
  const captures = request.isolated ? [] : request.paths.filter(path => isCapture(path, host))
  const others = request.paths.filter(path => !captures.includes(path))
  // The working directory usually has the sources that other piped text was rendered from.
  if (piped && (!captures.includes(stdinPath) || (request.isCheck && others.length === 0)))
    return readWorkspace({ ...request, isLimited: true }, host)
  if (captures.length === 0) return readWorkspace(request, host)

  const files = captures.map(path => (path === stdinPath ? '.' : path))
  const near = listOwnWorkspaces(others.length > 0 ? [] : ['.'], request, host)
  const hasConfig = (path: string) => findWorkspace(path, request.config, host).configPath !== undefined
  const first = files.every(hasConfig) ? files : [...others, ...near, ...files.filter(hasConfig)]
  const read = (paths: readonly string[], previous?: ReadWorkspace) =>
    placeCaptures(readWorkspace({ ...request, folders: unique([...others, ...paths]), previous }, host), host)

  const loaded = read(first)
  const own = listOwnWorkspaces(files, request, host)
  const isRead = (path: string) => loaded.folders.includes(host.toRootRelativePath(loaded.root, path))
  const isJoined = joinsNodeFiles(loaded.snapshot, listNamedPaths(loaded, host))
  return loaded.incomplete || isJoined || own.every(isRead) ? loaded : read([...first, ...own], loaded)
}

function isCapture(path: string, host: CliHost): boolean {
  if (path === stdinPath) return isCaptureFile(host.pipedInput!.file)
  const file = host.readFile('', host.toRootRelativePath('', path))
  return file.ok && isCaptureFile(file.value)
}

/** A folder such as `/tmp` holds the files of everyone. */
export function listOwnWorkspaces(
  paths: readonly string[],
  { config }: Pick<LoadRequest, 'config'>,
  host: CliHost,
): readonly string[] {
  return paths
    .map(path => findWorkspace(path, config, host))
    .flatMap(({ folder, configPath }) => (configPath || !host.isSharedFolder?.(folder || '.') ? folder || '.' : []))
}

function listNamedPaths({ root, options }: ReadWorkspace, host: CliHost): ReadonlySet<string> {
  const piped = host.pipedInput ? [host.toRootRelativePath(root, host.pipedInput.file.path)] : []
  return new Set([...(options.neverExcluded ?? []), ...piped])
}

/** Output joins only the nodes under its own foretell.yaml. If it finds none there, the other ones are tried. */
function placeCaptures(read: ReadWorkspace, host: CliHost): ReadWorkspace {
  const { workspace, options: given } = read
  const paths = listNamedPaths(read, host)
  const isJoined = () => joinsNodeFiles(workspace.snapshot(), paths)
  const { configs } = workspace.snapshot()
  const others = configs.all.filter(
    config => config.file && ![...paths].some(path => configs.getConfig(path) === config),
  )
  if (others.length === 0 || isJoined()) return read

  const [only, second] = others
    .map(({ file }) => ({ ...given, configPaths: new Map([...paths].map(path => [path, file!.path])) }))
    .filter(options => {
      workspace.apply({ options })
      return isJoined()
    })
  return withOptions(read, only && !second ? only : given)
}

function withOptions<T extends ReadWorkspace>(read: T, options: WorkspaceOptions): T {
  read.workspace.apply({ options })
  return { ...read, options, snapshot: read.workspace.snapshot() }
}

/**
 * Adds the user's statement that a cluster, or else the only selected one, has never run. Throws a UsageError if it is
 * unclear which is meant, or if a file shows that it has run.
 */
export function markUndeployed(loaded: LoadedWorkspace, name: string | undefined): LoadedWorkspace {
  const choices = selectClusters(listMendableClusters(loaded.snapshot), name)
  const whole = loaded.workspace.snapshot()
  const statement = stateUndeployed(whole, choices.length === 1 ? choices[0]!.name : name)
  if (statement.ok) {
    const marked = withOptions(loaded, { ...loaded.options, undeployed: statement.value })
    return { ...marked, snapshot: loaded.narrow(marked.snapshot) }
  }

  const advice =
    statement.error.kind === 'needs-cluster'
      ? 'Add --cluster with the name of the one that has never run.'
      : 'Otherwise, run `foretell check` without --not-deployed.'
  const reason = describeRefusal(statement.error, loaded.formatPath)
  throw new UsageError(`${reason} ${advice} Nothing was changed.`)
}

/** Returns the clusters that `--cluster` selects, or all clusters if the option is omitted. */
export function selectClusters(clusters: readonly Cluster[], name: string | undefined): readonly Cluster[] {
  if (name === undefined) return clusters
  const matches = clusters.filter(cluster => isClusterCalled(cluster, name))
  if (matches.length === 0)
    throw createUnknownNameUsageError(
      'cluster',
      name,
      clusters.map(cluster => cluster.name),
    )
  return matches
}
