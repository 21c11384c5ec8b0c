/** What a consistency level needs, in plain words and in the numbers of one cluster. */

import type { ConsistencyLevel } from '../analysis/requests/consistency-level.ts'
import { computeQuorum, isLocalLevel } from '../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../analysis/ring/cluster-topology.ts'
import { getDatacenterRf, getTotalRf } from '../analysis/ring/cluster-topology.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { msg } from '../format/message-template.ts'

export interface ReplicaRequirement {
  /** Null if replicas anywhere count. */
  readonly datacenter: string | null
  readonly needed: number
  readonly rf: number
  /** The replicas that exist, if that is known. */
  readonly placed?: number
}

/** A requirement that is the same in some datacenters. Without any, it is about the whole cluster. */
export interface SharedRequirement extends Required<Omit<ReplicaRequirement, 'datacenter'>> {
  readonly datacenters: readonly string[]
}

/** The fewest spare replicas come first. */
export function groupRequirements(required: readonly ReplicaRequirement[]): readonly SharedRequirement[] {
  const groups = groupBy(required, ({ datacenter, needed, rf, placed }) =>
    [datacenter === null, needed, rf, placed].join(),
  )
  return [...groups.values()]
    .map(group => {
      const { needed, rf, placed = rf } = group[0]!
      return { needed, rf, placed, datacenters: unique(group.flatMap(({ datacenter }) => datacenter ?? [])) }
    })
    .sort((a, b) => a.placed - a.needed - (b.placed - b.needed))
}

export interface QuorumSubject {
  readonly replication: RingReplication
  /** Those of the cluster, and any others that the replication names. */
  readonly datacenters: readonly string[]
}

/** Such as `Each row has 3 replicas (copies) in each datacenter.` */
export function describeReplicas({ replication, datacenters }: QuorumSubject): string {
  const count = (rf: number): string => (rf === 1 ? '1 replica (copy)' : `${rf} replicas (copies)`)
  const total = getTotalRf(replication)
  if (total === 0) return 'The keyspace has no replicas (copies).'
  if (datacenters.length < 2) return `Each row has ${count(total)}.`
  if (replication.kind === 'simple') return `Each row has ${count(total)} in total, in any datacenter.`
  const groups = [...groupBy(datacenters, name => getDatacenterRf(replication, name))]
  if (groups.length === 1) return `Each row has ${count(groups[0]![0])} in each datacenter.`
  const parts = groups
    .sort(([a], [b]) => b - a)
    .map(([rf, names], index) => msg`${index === 0 ? count(rf) : rf || 'none'} in ${names}`)
  return `Each row has ${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}.`
}

const needsMajority = (level: ConsistencyLevel, { needed, rf }: SharedRequirement): boolean =>
  /QUORUM|SERIAL/.test(level) && rf > 0 && needed === computeQuorum(rf)

/**
 * Returns a sentence for each different requirement, such as `LOCAL_QUORUM needs a majority, 2`, which `conclude` can
 * continue.
 */
export function describeNeeds(
  level: ConsistencyLevel,
  required: readonly ReplicaRequirement[],
  { replication, datacenters: all }: QuorumSubject,
  conclude: (requirement: SharedRequirement) => string = () => '',
): readonly string[] {
  const groups = groupRequirements(required)
  const isUniform =
    unique(all.map(name => (replication.kind === 'simple' ? 0 : getDatacenterRf(replication, name)))).length < 2
  const isScattered = replication.kind === 'simple' && isLocalLevel(level) && all.length > 1
  return groups.map((group, index) => {
    const { datacenters, needed, rf } = group
    const namesPlace = datacenters.length > 0 && (groups.length > 1 || !isUniform)
    const spansDatacenters = datacenters.length === 0 && all.length > 1 && !isScattered
    const place = namesPlace ? msg` in ${datacenters}` : level === 'EACH_QUORUM' && all.length > 1 && ' in each'
    const amount = needsMajority(level, group)
      ? msg`a majority${spansDatacenters && ` of all ${rf}`}${place}, ${spansDatacenters && 'which is '}${needed}`
      : msg`${level === 'ALL' && 'all '}${needed}${place}`
    const ending = isScattered ? ', in the local datacenter, which SimpleStrategy does not ensure' : conclude(group)
    return `${index === 0 ? level : 'It'} needs ${amount}${ending}.`
  })
}

/** Such as `A majority is ⌊3/2⌋ + 1 = 2.` It is empty for a level that needs no majority. */
export function describeCalculation(level: ConsistencyLevel, required: readonly ReplicaRequirement[]): string {
  const majorities = groupRequirements(required).filter(group => needsMajority(level, group))
  const formulas = unique(majorities.map(({ rf, needed }) => `⌊${rf}/2⌋ + 1 = ${needed}`))
  return formulas.length > 0 ? `A majority is ${formulas.join(', or ')}.` : ''
}
