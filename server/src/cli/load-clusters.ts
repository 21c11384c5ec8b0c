/**
 * Loads the workspace around a named capture. Saved output does not show who uses a cluster, so a named file of it, or
 * standard input, is read together with the files of its cluster. It replaces their other output.
 */

import { unique } from '../core/collections/lists.ts'
import type { Cluster } from '../core/model/cluster/cluster.ts'
import {
  focusOnCaptures,
  hasNodeFiles,
  isCaptureFile,
  listCapturedClusters,
  listSupersededOutputs,
} from '../core/workspace/named-captures.ts'
import type { Workspace } from '../core/workspace/workspace.ts'
import type { WorkspaceOptions } from '../core/workspace/workspace-options.ts'
import type { CliHost } from './host.ts'
import { stdinPath } from './host.ts'
import { type LoadedWorkspace, loadWorkspace, type WorkspaceLoadOptions } from './load-workspace.ts'

/** For the commands that report on clusters. They take one path, and a capture selects its cluster. */
export function loadClusters(request: WorkspaceLoadOptions, host: CliHost): LoadedWorkspace {
  const given = loadWorkspace(request, host)
  if (given.incomplete || listCaptures(given, host).length === 0) return given

  const namedPaths = request.paths.map(path => (path === stdinPath ? host.pipedInput!.file.path : path))
  const load = (folders: readonly string[], previous: LoadedWorkspace) =>
    preferCaptures(loadWorkspace({ ...request, paths: [...folders, ...request.paths], previous }, host), host)
  const near = unique(namedPaths.flatMap(path => listNearFolders(path, host)))
  const all = unique([...near, ...namedPaths.flatMap(path => listOwnFolders(path, host))])
  const first = load(near, given)
  const loaded = all.length === near.length || joinsFiles(first, host) ? first : load(all, first)
  return { ...loaded, snapshot: focusOnCaptures(loaded.snapshot, getNamedPaths(loaded, host)) }
}

/** For `check`, which reads the workspace of each path, and shows the findings in those paths. */
export function loadCheckedFiles(request: WorkspaceLoadOptions, host: CliHost): LoadedWorkspace {
  if (!request.includeWorkspace) return loadWorkspace(request, host)

  // The folder of a capture from elsewhere is read only if the cluster's files are not here.
  const isStray = (path: string): boolean =>
    path !== stdinPath &&
    listNearFolders(path, host).join() !== listOwnFolders(path, host).join() &&
    isCapture(path, host)
  const strays = host.pipedInput ? [] : request.paths.filter(isStray)
  if (strays.length === 0) return preferCaptures(loadWorkspace(request, host), host)

  const others = request.paths.filter(path => !strays.includes(path))
  const workspaceFolders =
    others.length > 0 ? others.map(path => getOwnFolder(path, host)) : listNearFolders(strays[0]!, host)
  const near = preferCaptures(loadWorkspace({ ...request, workspaceFolders }, host), host)
  return near.incomplete || joinsFiles(near, host)
    ? near
    : preferCaptures(loadWorkspace({ ...request, previous: near }, host), host)
}

function isCapture(path: string, host: CliHost): boolean {
  const file = host.readFile('', host.toRootRelativePath('', path))
  return file.ok && isCaptureFile(file.value)
}

const getOwnFolder = (path: string, host: CliHost): string => host.resolveWorkspaceRoot(path) || '.'

/** A folder such as `/tmp` holds the files of everyone. */
const listOwnFolders = (path: string, host: CliHost): readonly string[] =>
  [getOwnFolder(path, host)].filter(folder => !host.isSharedFolder?.(folder) || host.findForetellFileAbove(folder))

/** A file without a foretell.yaml of its own, such as a temporary one, belongs to the working directory. */
const listNearFolders = (path: string, host: CliHost): readonly string[] =>
  listOwnFolders(host.findForetellFileAbove(path) ? path : '.', host)

function getNamedPaths({ root, options }: LoadedWorkspace, host: CliHost): ReadonlySet<string> {
  const piped = host.pipedInput ? [host.toRootRelativePath(root, host.pipedInput.file.path)] : []
  return new Set([...(options.neverExcluded ?? []), ...piped])
}

const listCaptures = (loaded: LoadedWorkspace, host: CliHost): readonly Cluster[] =>
  listCapturedClusters(loaded.snapshot, getNamedPaths(loaded, host))

const joinsFiles = (loaded: LoadedWorkspace, host: CliHost): boolean => listCaptures(loaded, host).some(hasNodeFiles)

/** Removes the other output of the clusters that a named capture lists. */
function preferCaptures(loaded: LoadedWorkspace, host: CliHost): LoadedWorkspace {
  if (listCaptures(loaded, host).length === 0) return loaded

  const { workspace } = loaded
  const paths = getNamedPaths(loaded, host)
  const { unreadCaptures, ...given } = loaded.options
  const superseded = new Set<string>()
  const supersede = (): void => {
    const remove = listSupersededOutputs(workspace.snapshot(), paths)
    for (const path of remove) superseded.add(path)
    if (remove.length > 0) workspace.apply({ remove })
  }
  supersede()
  if (unreadCaptures) workspace.apply({ options: given })
  const options = placeCaptures(workspace, given, paths)
  if (options !== given) supersede()

  const reason = 'only the saved output that you named is used'
  return {
    ...loaded,
    options,
    snapshot: workspace.snapshot(),
    skipped: [...loaded.skipped, ...[...superseded].map(path => ({ path, reason }))],
  }
}

/** Output joins only the nodes under its own foretell.yaml. If it finds none there, the other ones are tried. */
function placeCaptures(workspace: Workspace, given: WorkspaceOptions, paths: ReadonlySet<string>): WorkspaceOptions {
  const isJoined = () => listCapturedClusters(workspace.snapshot(), paths).some(hasNodeFiles)
  const { configs } = workspace.snapshot()
  const others = configs.all.filter(
    config => config.file && ![...paths].some(path => configs.getConfig(path) === config),
  )
  if (others.length === 0 || isJoined()) return given
  const [only, second] = others
    .map(({ file }) => ({ ...given, configPaths: new Map([...paths].map(path => [path, file!.path])) }))
    .filter(options => {
      workspace.apply({ options })
      return isJoined()
    })
  const options = only && !second ? only : given
  workspace.apply({ options })
  return options
}
