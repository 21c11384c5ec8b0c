/** Loads the workspace as it is, and at the revisions that it is compared with. The disk is read only once. */

import { lazy } from '../../core/cache/memoize.ts'
import type { ComparisonFacts } from '../../core/change-review/coverage/unreadable-bases.ts'
import type { Revision } from '../../core/change-review/edit-plan/resume-plan.ts'
import { createHistory, type RevisionHistory } from '../../core/change-review/edit-plan/revision-history.ts'
import { ok, type Result } from '../../core/control-flow/result.ts'
import { isAbsolutePath, joinPath } from '../../core/source/source-file.ts'
import { shouldReadFile } from '../../core/syntax/file-kind.ts'
import { listInputFileIds } from '../formats/write-report.ts'
import type { CliHost, ComparisonCliHosts, FileAccessError } from '../host.ts'
import { findWorkspace } from './find-workspace.ts'
import { createNarrowing, finishLoading, type LoadedWorkspace, reportWorkspace } from './load-workspace.ts'
import { type ReadRequest, readWorkspace } from './read-workspace.ts'

export interface Revisions extends RevisionHistory {
  readonly current: LoadedWorkspace
  /** The host whose working directory is the workspace. */
  readonly host: CliHost
  readonly base: Revision
  readonly facts: ComparisonFacts
  /** Files of the base that cannot be read, relative to the working directory. */
  readonly missing: readonly FileAccessError[]
  /** Names the base even after further commits. */
  readonly lastingName: string
  /** Checks whether the base is a commit that HEAD does not have. */
  isBaseBesideHead(): boolean
  loadHead(): Revision | undefined
  listInputIds(): readonly string[]
}

interface RevisionsRequest {
  /** HEAD by default. */
  readonly base?: string | undefined
  readonly cassandra?: string | undefined
  readonly config?: string | undefined
  /** What is wrong with the files of HEAD is no longer the user's problem, because the answer is about later ones. */
  readonly forgivesHead?: boolean
}

export function loadRevisions(
  directory: string | undefined,
  given: RevisionsRequest,
  host: CliHost,
): Result<Revisions, FileAccessError> {
  const baseName = given.base ?? 'HEAD'
  const { folder, request } = locateComparison(directory ?? '.', given, host)
  const openHosts = (name: string) => host.openComparison(name, folder || '.', request.paths[0]!)
  const opened = openHosts(baseName)
  if (!opened.ok) return opened

  const hosts = opened.value
  const getBaseHost = ({ before }: ComparisonCliHosts, isQuiet: boolean): CliHost =>
    isQuiet ? { ...before, writeStderr: () => undefined } : before
  const isForgiven = given.forgivesHead === true && given.base === undefined
  const after = readWorkspace(request, hosts.after)
  const before = readWorkspace({ ...request, previous: after }, getBaseHost(hosts, isForgiven))

  const paths = directory === undefined ? [] : [directory]
  const narrow = createNarrowing([after, before], { paths })
  const edited = finishLoading(after, narrow, hosts.after)
  const original = finishLoading(before, narrow, getBaseHost(hosts, isForgiven))
  const formatPath = (file: string) => host.formatPath(folder, hosts.after.formatPath(after.root, file))
  const current = { ...edited, formatPath, incomplete: edited.incomplete || (original.incomplete && !isForgiven) }
  reportWorkspace(current, { paths }, host)

  let previous = before
  const open = (name: string): Revision | undefined => {
    const comparison = openHosts(name)
    if (!comparison.ok) return undefined
    previous = readWorkspace({ ...request, previous }, getBaseHost(comparison.value, true))
    return { name, snapshot: narrow(previous.snapshot) }
  }

  const base = { name: baseName, snapshot: original.snapshot }
  const toRootRelative = (file: string) => hosts.after.toRootRelativePath(after.root, file)
  const isRead = (file: string) =>
    [previous, after].some(({ snapshot }) => snapshot.parsed.has(toRootRelative(file))) ||
    (shouldReadFile(file) && hosts.after.getFileId('', file) === undefined)

  // The files of the clusters that a path leaves out were read, and are no part of the answer.
  const isLeftOut = (path: string) =>
    [after, before].some(({ snapshot }) => snapshot.parsed.has(path)) &&
    [current, base].every(({ snapshot }) => !snapshot.parsed.has(path))
  const listChanged = lazy(() => (hosts.listChanged?.() ?? []).map(toRootRelative).filter(path => !isLeftOut(path)))

  return ok({
    current,
    host: hosts.after,
    base,
    facts: {
      listChanged,
      ignoredPaths: hosts.ignored?.map(toRootRelative),
      hiddenEdits: hosts.hiddenEdits?.map(({ path, cause }) => ({ path: toRootRelative(path), cause })),
    },
    missing: hosts.missing.map(({ path, reason }) => ({ path: host.formatPath(folder, path), reason })),
    isBaseBesideHead: () => given.base !== undefined && hosts.isBesideHead?.() === true,
    lastingName: hosts.commit?.slice(0, 12) ?? baseName,
    ...createHistory(base, { open, isRead, listCommits: () => hosts.after.listCommits?.() }),
    loadHead: () => (baseName === 'HEAD' ? base : open('HEAD')),
    listInputIds: () => [...listInputFileIds(before, hosts.before), ...listInputFileIds(after, hosts.after)],
  })
}

/** Returns the folder to compare, and the request in it. Each side of `--base DIR` is only the folder that is named. */
function locateComparison(
  path: string,
  { base = 'HEAD', cassandra, config }: RevisionsRequest,
  host: CliHost,
): { readonly folder: string; readonly request: ReadRequest } {
  if (host.isFolder?.(base) || !host.isFolder?.(path))
    return { folder: host.toRootRelativePath('', path), request: { paths: ['.'], cassandra, config, isLimited: true } }

  // A submodule has its own revisions.
  const configPath = config === undefined || isAbsolutePath(config) ? config : joinPath(path, config)
  const workspace = findWorkspace(path, configPath, host).folder
  const repository = host.findRepositoryRoot('', host.toRootRelativePath('', path)) ?? workspace
  const folder = host.toRootRelativePath(workspace, repository || '.').startsWith('..') ? workspace : repository

  const configBase = host.toRootRelativePath(folder, path) || '.'
  const ownConfig = configPath && host.toRootRelativePath(folder, configPath)
  return { folder, request: { paths: [configBase], cassandra, config: ownConfig, configBase } }
}
