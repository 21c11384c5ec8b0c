/** The revisions at which a plan may start: the base, the commits before it, and the files when a page was opened. */

import { LruCache } from '../../core/cache/lru-cache.ts'
import { memoize } from '../../core/cache/memoize.ts'
import type { Revision } from '../../core/change-review/edit-plan/resume-plan.ts'
import {
  createHistory,
  maxEarlierRevisions,
  type RevisionHistory,
} from '../../core/change-review/edit-plan/revision-history.ts'
import { computeChecksum } from '../../core/strings/checksum.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { getBaseSnapshot } from '../commands/undeployed-handler.ts'
import { getRevisionOptions, reuseFile, toSourceFiles } from '../session/revision-workspace.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

export interface PlanStarts {
  /** The base of the comparison, which the cluster is taken to run. */
  readonly base: Revision | undefined
  /** The hash of the base, if that is HEAD, and the commits before it can be read. */
  readonly head: string | undefined
  /** Without `head`, it has only the base. With `since`, it ends at that commit. */
  getHistory(since: string | undefined): RevisionHistory | undefined
  open(commit: string): Revision | undefined
  /** Returns the whole hash of a revision. */
  resolve(name: string): string | undefined
}

/**
 * The files on which plans were opened, by checksum. Without Git, nothing else shows where such a plan began, and one
 * that is generated halfway can lack later steps: a dead seed's replacement would not become a seed again.
 */
export type RememberedFiles = LruCache<string, Snapshot>

export const identifyFiles = memoize(({ parsed }: Snapshot): string =>
  [...parsed.values()]
    .reduce((sum, { file }) => (sum + computeChecksum(`${file.path}\n${file.text}`)) >>> 0, 0)
    .toString(16),
)

/** A page asks for its plan again after each edit. The revisions are dropped when the base moves. */
const getOpened = memoize(
  (_base: NonNullable<LanguageServerSession['base']>) => new LruCache<string, Revision>(maxEarlierRevisions + 1),
)

export function findPlanStarts(session: LanguageServerSession): PlanStarts {
  const { host, roots } = session
  const base = session.base && { name: session.base.name, snapshot: getBaseSnapshot(session)! }

  // Several folders may have different histories, and that of a cluster that has never run means nothing.
  const root = base?.name === 'HEAD' && roots.length === 1 && !session.undeployed ? roots[0] : undefined
  const head = (root && session.base!.commits) || undefined
  const folder = head && root!.uri

  const open = (name: string): Revision | undefined => {
    if (!folder) return undefined
    const opened = getOpened(session.base!)
    const revision = opened.get(name) ?? readCommit(session, folder, name)
    return revision && opened.set(name, revision)
  }

  const isRead = (path: string) => base!.snapshot.parsed.has(path) || host.isRelevantPath(path)
  const getHistory = (since: string | undefined) => {
    const listCommits = () => (folder ? host.listCommits?.(folder, since) : undefined)
    return base && createHistory(base, { open, isRead, listCommits }, 'editor')
  }

  // Right after a commit, HEAD in the repository is no longer the base.
  const resolve = (name: string) =>
    folder && name !== base!.name ? host.resolveRevision?.(folder, name)?.commit : head
  return { base, head, getHistory, open, resolve }
}

/** Git lists commits by shorter hashes, which are kept. */
const shortHashLength = 12

function readCommit(session: LanguageServerSession, folder: string, commit: string): Revision | undefined {
  const files = session.host.readRevisionNow?.(folder, commit)
  if (!files?.ok) return undefined

  const workspace = session.main.workspace.createRevision(getRevisionOptions(session))
  workspace.apply({ set: toSourceFiles(session, files.value).map(file => reuseFile(session, file)) })
  return { name: commit.length < 40 ? commit : commit.slice(0, shortHashLength), snapshot: workspace.snapshot() }
}
