/**
 * Compares the datacenters in the replication maps of a partly known cluster with each other, and with those of its
 * nodes.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { inputLimits } from '../../source/limits.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import { listPossibleKeyspaces } from '../keyspace/competing-definitions.ts'
import { listMapDatacenters } from '../keyspace/map-replicas.ts'
import type { Cluster } from './cluster.ts'

/** A name in a map that no known node has, and that may not be a datacenter of its own. */
export interface UnmatchedDatacenter {
  /**
   * `map-typo`: other maps spell it as `other`. `node-typo`: nodes spell it as `other`, which no map does. `alias`:
   * the names are not alike, but no map has the nodes' datacenter `other`, so they may be meant as one.
   */
  readonly kind: 'map-typo' | 'node-typo' | 'alias'
  readonly name: string
  readonly other: string
}

export const listUnmatchedDatacenters = memoize((cluster: Cluster): readonly UnmatchedDatacenter[] => {
  const maps = cluster.keyspaces.flatMap(listPossibleKeyspaces).map(listMapDatacenters)
  const ofNodes = unique<string>(
    cluster.nodes.flatMap(({ isAssumed, location }) => (isAssumed ? [] : (knownValue(location.datacenter) ?? []))),
  )
  const ofClients = cluster.clients.flatMap(
    ({ profiles }) => knownValue(profiles[0].loadBalancing.localDatacenter) ?? [],
  )

  const uses = groupBy(
    [...maps.flat(), ...ofClients, ...cluster.config.workloads.flatMap(({ clients }) => clients)],
    String,
  )

  // The spelling of a node comes first, then the most frequent one, and then the earliest.
  const ranked = unique(maps.flat())
    .sort(
      (a, b) => Number(ofNodes.includes(b)) - Number(ofNodes.includes(a)) || uses.get(b)!.length - uses.get(a)!.length,
    )
    .slice(0, inputLimits.designNodes.max)

  const unmapped = ofNodes.filter(name => !ranked.includes(name))
  const withoutNodes = ranked.filter(name => !ofNodes.includes(name))
  const typos = withoutNodes.flatMap((name): UnmatchedDatacenter | [] => {
    if (containsPlaceholder(name)) return []
    const beside = new Set(maps.filter(names => names.includes(name)).flat())
    const inMap = findNearMiss(
      name,
      ranked.slice(0, ranked.indexOf(name)).filter(other => !beside.has(other)),
    )
    const other = inMap ?? findNearMiss(name, unmapped)
    return other === undefined ? [] : { kind: inMap === undefined ? 'node-typo' : 'map-typo', name, other }
  })

  const other = unmapped.find(name => !typos.some(typo => typo.other === name))
  const aliases = withoutNodes.flatMap((name): UnmatchedDatacenter | [] =>
    other === undefined || typos.some(typo => typo.name === name) ? [] : { kind: 'alias', name, other },
  )
  return [...typos, ...aliases]
})
