/** The replicas that a replication map asks for, read without knowing any node. */

import { memoize } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { inputLimits } from '../../source/limits.ts'
import { located } from '../../source/span.ts'
import type { CqlReplication } from '../../validation/cql/replication.ts'
import { findCqlProperty, readFactorFact } from '../../validation/cql/replication-map.ts'
import { type Keyspace, unnamedDatacenter } from '../cluster/cluster.ts'
import { findReplicationStatement } from './keyspace-validation.ts'

export type MapReplicas = ReadonlyMap<string, number>

/**
 * Returns the replicas of each datacenter. Returns undefined if the map leaves that undecided, or asks for more nodes
 * than can be assumed.
 */
export const countMapReplicas = memoize((keyspace: Keyspace): MapReplicas | undefined => {
  const entries = listMapFactors(keyspace).filter(([, count]) => count !== 0)
  const counts = new Map(entries.flatMap(([name, count]) => (count === undefined ? [] : [[name, count] as const])))
  // Beside named datacenters, `replication_factor` stands for any number of others.
  const isKnown =
    counts.size > 0 && counts.size === entries.length && (counts.size === 1 || !counts.has(unnamedDatacenter))
  return isKnown && canAssume(counts) ? counts : undefined
})

export const canAssume = (counts: MapReplicas): boolean =>
  counts.size <= inputLimits.designDatacenters.max &&
  sumBy(counts.values(), count => count) <= inputLimits.designNodes.max

export function listMapFactors(keyspace: Keyspace): readonly (readonly [string, number | undefined])[] {
  const replication = acceptPlaceholderNames(keyspace, unnamedDatacenter)
  if (replication.kind === 'simple') return [[unnamedDatacenter, knownValue(replication.rf)?.total]]
  if (replication.kind !== 'network-topology') return [[unnamedDatacenter, undefined]]
  const { factors, otherDatacenters } = replication
  return [
    ...factors.map(({ datacenter, rf }) => [datacenter.value, knownValue(rf)?.total] as const),
    ...(otherDatacenters.kind === 'absent' ? [] : [[unnamedDatacenter, knownValue(otherDatacenters)?.total] as const]),
  ]
}

/** Lists the datacenters in which the map asks for replicas by name, even if it leaves their number undecided. */
export const listMapDatacenters = memoize((keyspace: Keyspace): readonly string[] =>
  listMapFactors(keyspace).flatMap(([name, count]) => (name === unnamedDatacenter || count === 0 ? [] : name)),
)

/** One replica in one datacenter is how people develop, so nobody expects it to survive anything. */
export const isDevelopmentKeyspace = (keyspace: Keyspace): boolean =>
  sumBy(countMapReplicas(keyspace)?.values() ?? [], count => count) === 1

/**
 * A placeholder such as `'${DC}': 3` matches no real node, so the model leaves its factor unknown. Among assumed nodes
 * it is a name like any other. If it is alone in its map, it stands for `onlyDatacenter`.
 */
export function acceptPlaceholderNames(keyspace: Keyspace, onlyDatacenter: string | undefined): CqlReplication {
  const { replication, version } = keyspace
  const map = findCqlProperty(findReplicationStatement(keyspace)?.properties ?? [], 'replication')?.value
  if (replication.kind !== 'network-topology' || map?.kind !== 'map') return replication
  const factors = replication.factors.map(factor => {
    const entry = map.entries.find(({ key }) => key.placeholder && key.span === factor.datacenter.span)
    const name = replication.factors.length > 1 ? factor.datacenter.value : onlyDatacenter
    if (!entry || name === undefined) return factor
    return { datacenter: located(name, entry.key.span), rf: readFactorFact(entry.value, version.series) }
  })
  return { ...replication, factors }
}
