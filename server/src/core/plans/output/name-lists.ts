/** Lists of the nodes, hosts and files that the operator must act on. Unlike other lists, they are never cut short. */

import { formatList } from '../../format/text-format.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'

type Name = string | { readonly name: string }

const getName = (item: Name): string => (typeof item === 'string' ? item : item.name)

export const sortNaturally = <T extends Name>(items: readonly T[]): readonly T[] =>
  items.toSorted((a, b) => compareNaturally(getName(a), getName(b)))

/** Formats every name in natural order: `db1, db2 and db10`. */
export const formatNames = (items: readonly Name[]): string =>
  formatList(sortNaturally(items).map(getName), items.length)

/** Formats the names after their noun: `node db1`, `nodes db1 and db2`. */
export const formatNodes = (items: readonly Name[], noun = 'node'): string =>
  `${noun}${items.length === 1 ? '' : 's'} ${formatNames(items)}`

/** Names every cluster, for a heading. */
export const formatClusters = (labels: readonly string[]): string =>
  `${labels.length > 1 ? 'Clusters' : 'Cluster'} ${formatList(labels, labels.length)}`
