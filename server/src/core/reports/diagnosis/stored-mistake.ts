/** Decides whether a node that refuses to start has stored a mistake, or has the mistake in its files. */

import { unique } from '../../collections/lists.ts'
import type { StoredMismatch } from '../../help/errors/error-facts.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isOwnSeed } from '../../model/cluster/seed-map.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { readObservedValues, type StoredValue, storedValueReaders } from '../../model/node/stored-values.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { adviseOnFreshStart } from '../../simulation/recovery/fresh-start-advice.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanKey } from '../../source/span.ts'
import { isTypoOf } from '../../strings/closest-name.ts'
import { isNamedNode, type MembershipContext, selectErrorClusters } from './membership-evidence.ts'

const hasValue = (fact: StoredValue, value: string): boolean => fact.kind === 'known' && String(fact.value) === value

/** Lists the nodes that the error may be from, if the other nodes show that the stored value is the wrong one. */
function listMistakenNodes(cluster: Cluster, { property, stored, configured }: StoredMismatch): readonly Node[] {
  const read = storedValueReaders[property]
  const listRunning = (value: string) =>
    cluster.nodes.filter(node => hasValue(readObservedValues(cluster, node)[property], value))
  const candidates = cluster.nodes.filter(node => hasValue(read(node), configured))
  const [withStored, withConfigured] = [listRunning(stored), listRunning(configured)]
  const isInUse =
    property === 'datacenter' && cluster.keyspaces.some(keyspace => getReplicationFactors(keyspace)?.has(stored))
  // A rack of its own, or another number of tokens, may well be intended.
  const isTypo = isTypoOf(stored, configured)
  // One running node against another is a tie.
  const isContested = withStored.length > (withConfigured.length > 1 ? 1 : 0)
  if (isInUse || isContested || (property === 'rack' && !isTypo)) return []
  const unconfirmed = candidates.filter(node => !withConfigured.includes(node))
  if (withConfigured.length > 0)
    return withStored.length > 0 ? unconfirmed.filter(node => withStored.includes(node)) : unconfirmed
  // One line that all nodes share may be the typo itself.
  const lines = unique(
    candidates.flatMap(node => findFactSpan(read(node)) ?? []).map(span => getSpanKey(resolveOrigin(span))),
  )
  return isTypo && lines.length > 1 ? candidates : []
}

/** Returns how the node starts over, or undefined unless the other nodes show that it has stored the mistake. */
export function adviseOnStoredMistake(context: MembershipContext): string | undefined {
  const { mismatch } = context.facts
  const clusters = selectErrorClusters(context)
  if (!mismatch) return undefined
  const [match, other] = clusters
    .map(cluster => ({ cluster, candidates: listMistakenNodes(cluster, mismatch) }))
    .filter(({ candidates }) => candidates.length > 0)
  // The data directory may be that of another cluster in the workspace.
  const read = storedValueReaders[mismatch.property]
  if (!match || other || clusters.some(({ nodes }) => nodes.some(node => hasValue(read(node), mismatch.stored))))
    return undefined
  const { cluster, candidates } = match
  const named = candidates.filter(node => isNamedNode(node, context.facts))
  const suspects = named.length === 1 ? named : candidates
  const steps = adviseOnFreshStart(cluster, suspects.length === 1 ? suspects : [], {
    place: mismatch.property === 'cluster_name' ? 'apart' : 'stopped',
    isSeed: suspects.some(node => isOwnSeed(cluster, node)),
  })
  // All files may have been given the typo, and then every node has stored the right value.
  const command = mismatch.property === 'cluster_name' ? 'describecluster' : 'status'
  return `The node has stored ${mismatch.stored}, so if \`nodetool ${command}\` shows that other nodes run with ${mismatch.configured}, ${steps}.`
}
