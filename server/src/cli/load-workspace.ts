/** Files, options and foretell.yaml → a snapshot: what every command that reads a workspace begins with. */

import type { Release } from '../core/catalog/release.ts'
import { err } from '../core/control-flow/result.ts'
import { jsonForPrograms } from '../core/format/names-as-data.ts'
import type { Cluster } from '../core/model/cluster/cluster.ts'
import type { Declared } from '../core/model/project-config/declared.ts'
import { baseName, folderOf, isInFolder, type SourceFile } from '../core/source/source-file.ts'
import { declaredBy, isExcludedBy } from '../core/workspace/declared-file.ts'
import { failedDeployments } from '../core/workspace/failed-rule.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { type Change, createWorkspace, type Workspace } from '../core/workspace/workspace.ts'
import type { WorkspaceOptions } from '../core/workspace/workspace-options.ts'
import { parseCassandraOption } from './arguments.ts'
import type { FilesRead, Host, Unopened } from './host.ts'
import { UsageError, unknownName } from './usage.ts'

export interface WorkspaceRequest {
  readonly paths: readonly string[]
  readonly cassandra: string | undefined
  readonly config: string | undefined
  readonly isolated?: boolean
  /** Everything around the paths is read and judged, too. */
  readonly withSurroundings?: boolean
  /** Stands over the file of the same path. */
  readonly overlay?: SourceFile
  /** `--baseline`: known findings are not shown. */
  readonly withoutBaseline?: boolean
  /** An earlier revision: what is the same in it is not read and judged again. */
  readonly since?: LoadedWorkspace
}

export interface LoadedWorkspace {
  readonly workspace: Workspace
  readonly snapshot: Snapshot
  /** Folder that paths are relative to, itself relative to the working directory; empty when it is that. */
  readonly root: string
  readonly options: WorkspaceOptions
  readonly files: readonly SourceFile[]
  /** Besides what the snapshot left out: what was not even read, and why. */
  readonly skipped: readonly Unopened[]
  /** Whether a path, relative to the root, is one of those that were named or lies below one. */
  isNamed(path: string): boolean
  /** Something that was named could not be opened or read: said already, and the exit status is 2. */
  readonly incomplete: boolean
  /** The snapshot after some files got another text. */
  withFiles(changed: readonly SourceFile[]): Snapshot
}

/** Reads and judges a workspace. Throws UsageError for what was named and cannot be opened. */
export function loadWorkspace(request: WorkspaceRequest, host: Host): LoadedWorkspace {
  const release: Release | undefined = parseCassandraOption(request.cassandra)
  const isolated = request.isolated === true
  const named = request.paths.length === 0 ? [request.overlay?.path ?? '.'] : request.paths
  const paths = isolated && request.overlay ? request.paths : pathsToRead(named, request, host)
  const config = configOf(request, paths, host)
  const { root, declared } = config
  const read = host.readPaths(root, paths, path => declared !== undefined && isExcludedBy(declared, path, config.base))
  const scope = named.map(path => host.pathFrom(root, path))
  const isNamed = (path: string) => scope.some(one => isInFolder(path, one))
  const incomplete = complainOfUnread(read, request, isNamed, host)
  const files = filesOf(read, config, request, host)
  const options: WorkspaceOptions = {
    today: host.today(),
    isolated,
    ...(release ? { statedRelease: release } : {}),
    ...(config.stated ? { foretellFile: config.stated } : {}),
    ...(read.named.size > 0 ? { neverExcluded: read.named } : {}),
  }
  const workspace = request.since?.workspace ?? createWorkspace(options)
  workspace.apply({ ...changeSince(request.since, files), options })
  const snapshot = workspace.snapshot()
  // Most commands show no findings, and would speak of what is left as if it were all.
  const failed = failedDeployments(snapshot.deployments)
  for (const { message } of failed) host.complain(`foretell: ${message}\n`)
  return {
    workspace,
    snapshot,
    root,
    options,
    files,
    skipped: [...read.skipped, ...read.unreadable],
    isNamed,
    incomplete: incomplete || failed.length > 0,
    withFiles(changed) {
      workspace.apply({ set: changed })
      return workspace.snapshot()
    },
  }
}

/** Files that are the same as before stay the same objects. */
function changeSince(since: LoadedWorkspace | undefined, files: readonly SourceFile[]): Change {
  const earlier = new Map(since?.files.map(file => [file.path, file]))
  const set = files.map(file => {
    const was = earlier.get(file.path)
    earlier.delete(file.path)
    const isSame = was?.text === file.text && was.unread === file.unread && was.malformedAt === file.malformedAt
    return isSame ? was : file
  })
  return { set, remove: [...earlier.keys()] }
}

/** The foretell.yaml that counts. */
interface Config {
  /** As in LoadedWorkspace. */
  readonly root: string
  /** Named by `--config`: it stands over one that is found. */
  readonly stated: SourceFile | undefined
  /** In or above the first path that has one. */
  readonly found: SourceFile | undefined
  readonly declared: Declared | undefined
  /** The folder that the paths in it are relative to. */
  readonly base: string
}

function configOf(request: WorkspaceRequest, paths: readonly string[], host: Host): Config {
  const stated = request.config === undefined ? undefined : openConfig(request.config, host)
  const above =
    stated || request.isolated
      ? undefined
      : paths.map(path => host.findForetellFileAbove(path)).find(found => found !== undefined)
  // A foretell.yaml above the working directory speaks of paths from its own folder on; all else is relative to the
  // working directory.
  const root = above && /^\.\.(?:\/\.\.)*$/.test(above.root) ? above.root : ''
  const path = above && host.pathFrom(root, above.root === '' ? above.name : `${above.root}/${above.name}`)
  const read = path === undefined ? undefined : host.readFile(root, path)
  const found = read?.ok ? read.value : undefined
  const counting = stated ?? found
  return { root, stated, found, declared: counting && declaredBy(counting), base: found ? folderOf(found.path) : '' }
}

/** The workspaces around what is named, and files that are named themselves, whatever their names. */
function pathsToRead(named: readonly string[], request: WorkspaceRequest, host: Host): readonly string[] {
  if (!request.withSurroundings) return named
  const around = named.map(path => host.workspaceAround(path) || '.')
  return [...new Set([...around, ...request.paths])]
}

/**
 * What cannot be opened is said, and hides nothing of the rest; where nothing of what was named can be opened there is
 * no rest. Whether something that was named is missing.
 */
function complainOfUnread(
  { unopened, unreadable }: FilesRead,
  { paths }: WorkspaceRequest,
  isNamed: (path: string) => boolean,
  host: Host,
): boolean {
  const named = unopened.filter(({ path }) => paths.includes(path))
  if (named.length > 0 && named.length === new Set(paths).size)
    throw new UsageError(named.map(({ path, why }) => `${path}: ${why}`).join('\n'))
  for (const { path, why } of unopened) host.complain(`foretell: ${path}: ${why}\n`)
  for (const { path, why } of unreadable) host.complain(`foretell: ${path} is not read: ${why}\n`)
  return unopened.some(({ path }) => paths.includes(path) || isNamed(path))
}

/** What was read, foretell.yaml, the text that stands over a file, and the files that foretell.yaml names. */
function filesOf(
  read: FilesRead,
  { root, found, stated }: Config,
  request: WorkspaceRequest,
  host: Host,
): readonly SourceFile[] {
  const files = new Map(read.files.map(file => [file.path, file]))
  // As the same object it is parsed once.
  if (found) files.set(found.path, found)
  if (request.overlay) {
    const path = host.pathFrom(root, request.overlay.path)
    files.set(path, { path, text: request.overlay.text })
  }
  // Each foretell.yaml names files for its own folder; one that is given by `--config` stands for all of them.
  const own = request.isolated ? [] : [...files.values()].filter(isForetellFile)
  const speaking = stated ? [stated] : own
  for (const one of speaking)
    for (const file of namedFilesOf(one, root, request, host)) if (!files.has(file.path)) files.set(file.path, file)
  return [...files.values()]
}

const isForetellFile = ({ path }: SourceFile) => baseName(path) === 'foretell.yaml'

/** The files that a foretell.yaml names; one that is not taken has no text, and says why. */
function namedFilesOf(
  one: SourceFile,
  root: string,
  { withoutBaseline }: WorkspaceRequest,
  host: Host,
): readonly SourceFile[] {
  const wanted = declaredBy(one).files.filter(({ use }) => use !== 'baseline' || !withoutBaseline)
  return wanted.map(({ path }) => {
    const refused = host.whyNotTaken(root, folderOf(one.path), path)
    const read = refused === undefined ? host.readFile(root, path) : err({ path, why: refused })
    return read.ok ? read.value : { path, text: '', unread: read.error.why }
  })
}

function openConfig(path: string, host: Host): SourceFile {
  const read = host.readFile('', path)
  if (!read.ok) throw new UsageError(`--config ${path}: ${read.error.why}`)
  return read.value
}

/** JSON of a report in which `file` is a path of the workspace: shown relative to the working directory. */
export function jsonWithShownPaths(report: unknown, shownPath: (path: string) => string): string {
  return jsonForPrograms(report, (key, value) =>
    key === 'file' && typeof value === 'string' ? shownPath(value) : value,
  )
}

/** The clusters that `--cluster` leaves: all without it. */
export function clustersNamed(snapshot: Snapshot, name: string | undefined): readonly Cluster[] {
  if (name === undefined) return snapshot.clusters
  const chosen = snapshot.clusters.filter(cluster => cluster.name === name)
  if (chosen.length === 0)
    throw unknownName(
      'cluster',
      name,
      snapshot.clusters.map(cluster => cluster.name),
    )
  return chosen
}
