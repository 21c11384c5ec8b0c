/** Names the nodes that join, replace, leave or move, and says what that does to writes. */

import type { TopologyChange } from '../../analysis/replicas/pending-ranges.ts'
import type { ClusterTopology } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'

type NamedChanges = readonly { readonly name: string; readonly kind: TopologyChange['kind'] }[]

export const nameTopologyChanges = ({ nodes }: ClusterTopology, changes: readonly TopologyChange[]): NamedChanges =>
  changes.map(({ node, kind }) => ({ name: nodes[node]!.name, kind }))

/** Returns a clause that can follow "while", such as `db7 is joining`. */
export function describeTopologyChanges(changes: NamedChanges): string {
  const clauses = [...groupBy(changes, ({ kind }) => kind)].map(
    ([kind, group]) => msg`${group.map(({ name }) => name)} [is|are] ${kind}${kind === 'replacing' && ' a dead node'}`,
  )
  return formatList(clauses)
}

/** Returns a clause with a leading comma, or an empty string unless pending replicas decide the outcome. */
export const explainPendingReplicas = ({ changingNodes }: { readonly changingNodes?: NamedChanges }): string =>
  changingNodes ? `, because they need more replicas while ${describeTopologyChanges(changingNodes)}` : ''
