/** Loads a folder and the revisions that a plan may start at. The folder itself is read only once. */

import type { Revision } from '../core/change-review/edit-plan/resume-plan.ts'
import { ok, type Result } from '../core/control-flow/result.ts'
import { shouldReadFile } from '../core/syntax/file-kind.ts'
import type { CliHost, ComparisonCliHosts, FileAccessError } from './host.ts'
import { type LoadedWorkspace, loadWorkspace } from './load-workspace.ts'

export interface LoadedFolder extends LoadedWorkspace {
  /** Makes a path relative to the working directory. */
  formatPath(path: string): string
}

export interface Revisions {
  readonly current: LoadedFolder
  /** The host whose working directory is the folder. */
  readonly host: CliHost
  readonly base: Revision
  /** Names the base even after further commits. */
  readonly lastingName: string
  /** Yields the base, and then the revision before each commit that changed a file that Foretell reads. */
  walkBack(): Iterable<Revision>
  /** Says why `walkBack` has ended, if that may hide steps. `hasBegun` is set if it has passed one. */
  describeLimit(hasBegun: boolean): string | undefined
  loadHead(): Revision | undefined
}

/** Each revision is read and compared, so a long run of harmless commits must not make every plan slow. */
const maxEarlierRevisions = 20

export function loadRevisions(
  requestedBase: string | undefined,
  directory: string | undefined,
  { cassandra, config }: { readonly cassandra?: string | undefined; readonly config?: string | undefined },
  host: CliHost,
): Result<Revisions, FileAccessError> {
  const [baseName, path] = [requestedBase ?? 'HEAD', directory ?? '.']
  const opened = host.openComparison(baseName, path)
  if (!opened.ok) return opened

  const request = { paths: ['.'], cassandra, config }
  const hosts = opened.value
  let previous = loadWorkspace(request, hosts.after)
  const folder = host.toRootRelativePath('', path) || '.'
  const { root, incomplete } = previous
  const current = {
    ...previous,
    formatPath: (file: string) => host.formatPath(folder, hosts.after.formatPath(root, file)),
  }

  // What was wrong with the files of an earlier revision is no longer the user's problem.
  const load = (name: string, { before }: ComparisonCliHosts): Revision => {
    const isQuiet = name !== requestedBase
    previous = loadWorkspace({ ...request, previous }, isQuiet ? { ...before, writeStderr: () => undefined } : before)
    return { name, snapshot: previous.snapshot }
  }
  const open = (name: string): Revision | undefined => {
    const comparison = host.openComparison(name, path)
    return comparison.ok ? load(name, comparison.value) : undefined
  }

  const base = load(baseName, hosts)
  const isBaseIncomplete = requestedBase !== undefined && previous.incomplete
  let [unread, isShallow]: [string | undefined, boolean] = [undefined, false]

  function* walkBack(): Generator<Revision> {
    yield base
    const history = hosts.after.listCommits?.()
    const isRead = (file: string) =>
      previous.snapshot.parsed.has(hosts.after.toRootRelativePath(root, file)) ||
      current.snapshot.parsed.has(hosts.after.toRootRelativePath(root, file)) ||
      (shouldReadFile(file) && hosts.after.getFileId('', file) === undefined)

    let count = 0
    for (const { parent, paths } of history?.commits ?? []) {
      if (!paths.some(isRead)) continue
      const revision = count++ < maxEarlierRevisions ? open(parent) : undefined
      if (!revision) {
        unread = parent
        return
      }
      yield revision
    }
    isShallow = history?.isShallow === true
  }

  return ok({
    current: { ...current, incomplete: incomplete || isBaseIncomplete },
    host: hosts.after,
    base,
    lastingName: hosts.commit?.slice(0, 12) ?? baseName,
    walkBack,
    describeLimit: hasBegun => (isShallow ? shallowNote : describeUnread(hasBegun ? unread : undefined)),
    loadHead: () => (baseName === 'HEAD' ? base : open('HEAD')),
  })
}

const shallowNote =
  'This clone is shallow, so Foretell cannot see whether an earlier commit began this plan. To let it look back, run `git fetch --unshallow`.'

const describeUnread = (commit: string | undefined): string | undefined =>
  commit &&
  `Foretell did not look back as far as commit ${commit}. If this plan began earlier, name its start with \`--base\`.`
