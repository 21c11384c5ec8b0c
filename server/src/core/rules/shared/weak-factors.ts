/** Locates a replication factor of 1 or 2 in its statement, and offers to raise it. */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { getSpanText } from '../../source/span.ts'
import type { Violation } from '../rule.ts'
import { recommendedRf } from './replica-advice.ts'

type WeakFactors = Required<Pick<Violation, 'span' | 'fixes'>>

/** Returns undefined unless some of these datacenters have a weak factor that is written in a script. */
export function locateWeakFactors(keyspace: Keyspace, datacenters: readonly string[]): WeakFactors | undefined {
  const factors = listFactors(keyspace, datacenters).flatMap(({ rf, nodes }) =>
    rf?.kind === 'known' && rf.span && rf.value.total > 0 && rf.value.total < recommendedRf
      ? { span: rf.span, total: rf.value.total, nodes }
      : [],
  )
  if (!factors[0] || keyspace.isObserved) return undefined
  const edits = unique(factors.map(({ span }) => span)).map(span => ({
    span,
    newText: getSpanText(span).replace(/\d+/, String(recommendedRf)),
  }))
  const title = msg`Change ${unique(factors.map(({ total }) => String(total)))} to ${recommendedRf}`
  const hasNodes =
    getPreparation(keyspace.cluster).hasAssumedNodes ?? factors.every(({ nodes }) => nodes >= recommendedRf)
  return { span: factors[0].span, fixes: () => (hasNodes ? [{ title, safe: false, edits }] : []) }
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
