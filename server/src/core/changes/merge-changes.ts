/** Makes one change of the same edit on several nodes. */

import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import type { RevisionChange } from './change.ts'

/** Equal for changes that differ only in their nodes. */
export const getCause = ({
  kind,
  key,
  openBefore,
  before = openBefore,
  after,
  need,
  data,
  side,
}: RevisionChange): string => JSON.stringify([kind, key, before ?? null, after ?? null, need.kind, data, side])

/** The first change stands for the others. */
export const mergeChanges = (group: readonly RevisionChange[]): RevisionChange => ({
  ...group[0]!,
  nodes: unique(group.flatMap(({ nodes }) => nodes)),
  otherSpans: group.slice(1).map(({ span, side }) => ({ span, side })),
})

export const mergeIdenticalChanges = (changes: readonly RevisionChange[]): readonly RevisionChange[] =>
  [...groupBy(changes, getCause).values()].map(mergeChanges)
