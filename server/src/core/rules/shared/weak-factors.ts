/** Locates a replication factor of 1 or 2 in its statement, and offers to raise it or to change its strategy. */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { listDistinctDatacenters } from '../../model/cluster/cluster-extent.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { findBreachIn } from '../../model/keyspace/residency.ts'
import { getSpanText } from '../../source/span.ts'
import type { Fix, Violation } from '../rule.ts'
import { recommendedRf } from './factor-plan.ts'
import { listStrategyDatacenters } from './replication-advice.ts'
import { findReplicationMap, setDatacenterFactors } from './replication-maps.ts'

type WeakFactors = Required<Pick<Violation, 'span' | 'fixes'>>

/** Returns undefined unless some of these datacenters have a weak factor that is written in a script. */
export function locateWeakFactors(keyspace: Keyspace, datacenters: readonly string[]): WeakFactors | undefined {
  const factors = listFactors(keyspace, datacenters).flatMap(({ rf, nodes }) =>
    rf?.kind === 'known' && rf.span && rf.value.total > 0 && rf.value.total < recommendedRf
      ? { span: rf.span, total: rf.value.total, nodes }
      : [],
  )
  if (!factors[0] || keyspace.isObserved) return undefined

  // The help leaves SimpleStrategy in the same step. With only another number, the strategy would be reported next.
  if (keyspace.replication.kind === 'simple' && listStrategyDatacenters(keyspace.cluster))
    return { span: factors[0].span, fixes: () => fixStrategy(keyspace, recommendedRf) }

  // A factor that a later ALTER has kept is in a statement that has run.
  const { file, start } = keyspace.statement
  if (factors.some(({ span }) => span.file !== file || span.start < start))
    return { span: factors[0].span, fixes: () => [] }

  const edits = unique(factors.map(({ span }) => span)).map(span => ({
    span,
    newText: getSpanText(span).replace(/\d+/, String(recommendedRf)),
  }))
  const title = msg`Change ${unique(factors.map(({ total }) => String(total)))} to ${recommendedRf}`
  const hasNodes =
    getPreparation(keyspace.cluster).hasAssumedNodes ?? factors.every(({ nodes }) => nodes >= recommendedRf)
  return { span: factors[0].span, fixes: () => (hasNodes ? [{ title, safe: false, edits }] : []) }
}

/** Offers NetworkTopologyStrategy with one RF in every datacenter, as far as each has nodes for it. */
export function fixStrategy(keyspace: Keyspace, rf: number | undefined): readonly Fix[] {
  const { cluster } = keyspace
  const map = findReplicationMap(keyspace)
  if (!cluster || !map || rf === undefined) return []

  // The new map would list every datacenter. That is wrong if an assertion keeps the keyspace out of one, and
  // incomplete if the files may not show them all.
  const names = listDistinctDatacenters(cluster)
  const mayHaveMore = getKnowledge(cluster).extent === 'open' || names.length > cluster.datacenters.length
  if (mayHaveMore || findBreachIn(keyspace, names)) return []

  // A shortage is mended with nodes, and not with a weak factor.
  const factors = cluster.datacenters.map(({ name, nodes }) => [name, Math.min(rf, nodes.length)] as const)
  if (factors.some(([, count]) => count < Math.min(rf, recommendedRf))) return []

  const edits = setDatacenterFactors(map, factors)
  return [{ title: 'Use NetworkTopologyStrategy with the datacenters of this cluster', safe: false, edits }]
}

function listFactors({ replication, cluster }: Keyspace, datacenters: readonly string[]) {
  if (replication.kind === 'simple') return [{ rf: replication.rf, nodes: cluster?.nodes.length ?? 0 }]
  if (replication.kind !== 'network-topology') return []
  const countNodes = (name: string) => cluster?.datacenters.find(other => other.name === name)?.nodes.length ?? 0
  return datacenters.map(name => ({
    rf: replication.factors.findLast(({ datacenter }) => datacenter.value === name)?.rf ?? replication.otherDatacenters,
    nodes: countNodes(name),
  }))
}
