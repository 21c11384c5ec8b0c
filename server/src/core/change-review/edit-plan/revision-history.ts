/** Walks back through the commits in which a plan may have begun. The terminal and the editor read them differently. */

import type { Surface } from '../../format/text.ts'
import type { Revision } from './resume-plan.ts'

export interface CommitHistory {
  /** The newest comes first. Its changed paths are relative to the workspace. */
  readonly commits: readonly { readonly parent: string; readonly paths: readonly string[] }[]
  /** The list ends because the clone lacks the earlier commits. */
  readonly isShallow: boolean
}

export interface RevisionHistory {
  /** Yields the base, and then the revision before each commit that changed a file that Foretell reads. */
  walkBack(): Iterable<Revision>
  /** Says why `walkBack` has ended, if that may hide steps. `hasBegun` is set if it has passed one. */
  describeLimit(hasBegun: boolean): string | undefined
}

interface RevisionReader {
  listCommits(): CommitHistory | undefined
  open(name: string): Revision | undefined
  isRead(file: string): boolean
}

/** Each revision is read and compared, so a long run of harmless commits must not make every plan slow. */
export const maxEarlierRevisions = 20

export function createHistory(
  base: Revision,
  { listCommits, open, isRead }: RevisionReader,
  surface?: Surface,
): RevisionHistory {
  let [unread, isShallow]: [string | undefined, boolean] = [undefined, false]

  function* walkBack(): Generator<Revision> {
    yield base
    const history = listCommits()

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

  return {
    walkBack,
    describeLimit: hasBegun => (isShallow ? shallowNote : describeUnread(hasBegun ? unread : undefined, surface)),
  }
}

const shallowNote =
  'This clone is shallow, so Foretell cannot see whether an earlier commit began this plan. To let it look back, run `git fetch --unshallow`.'

const describeUnread = (commit: string | undefined, surface: Surface | undefined): string | undefined =>
  commit &&
  `Foretell did not look back as far as commit ${commit}. If this plan began earlier, name its start with ${surface === 'editor' ? '"Compare with Branch…"' : '`--base`'}.`
