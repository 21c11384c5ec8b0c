/** What a consistency level needs, in plain words and in the numbers of one cluster. */

import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { computeQuorum, isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'

export interface ReplicaRequirement {
  /** Null if replicas anywhere count. */
  readonly datacenter: string | null
  readonly needed: number
  readonly rf: number
  /** The replicas that exist, if that is known. */
  readonly placed?: number
}

/** A requirement that is the same in some datacenters. Without any, it is about the whole cluster. */
interface SharedRequirement extends Required<Omit<ReplicaRequirement, 'datacenter'>> {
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

const needsMajority = (level: ConsistencyLevel, { needed, rf }: SharedRequirement): boolean =>
  /QUORUM|SERIAL/.test(level) && rf > 0 && needed === computeQuorum(rf)

export const formatMajority = (rf: number): string => `⌊${rf}/2⌋ + 1 = ${computeQuorum(rf)}`

/** Returns a sentence for each different requirement: `QUORUM needs a majority of the 6 replicas: ⌊6/2⌋ + 1 = 4.` */
export function describeNeeds(
  level: ConsistencyLevel,
  required: readonly ReplicaRequirement[],
  { replication, datacenters: all }: QuorumSubject,
): readonly string[] {
  const isScattered = replication.kind === 'simple' && isLocalLevel(level) && all.length > 1
  const everywhere = level === 'EACH_QUORUM' ? 'each datacenter' : 'its datacenter'
  return groupRequirements(required).map((group, index) => {
    const { datacenters, needed, rf, placed } = group
    const shortage = placed < rf && (placed === 0 ? ', but none exists' : msg`, but only ${placed} [exists|exist]`)
    if (index > 0) return msg`In ${datacenters}, it needs ${needed} of ${rf}${shortage}.`
    const isLocal = all.length > 1 && datacenters.length > 0 && !isScattered
    const names = msg`${datacenters.length > 1 && 'each of '}${datacenters}`
    const place = isLocal ? ` in ${datacenters.length === all.length ? everywhere : names}` : ''
    const scattering = isScattered && ', in its datacenter, where SimpleStrategy may put fewer'
    return msg`${level} needs ${describeAmount(level, group, place)}${shortage || scattering}.`
  })
}

function describeAmount(level: ConsistencyLevel, group: SharedRequirement, place: string): string {
  const { needed, rf } = group
  if (needed > rf) return msg`${needed} [replica|replicas]${place}, and the keyspace has ${rf || 'none'}`
  if (rf === 1 && needed === 1) return `the only replica${place}`
  if (needsMajority(level, group)) return `a majority of the ${rf} replicas${place}: ${formatMajority(rf)}`
  return `${needed === rf ? 'all' : `${needed} of the`} ${rf} replicas${place}`
}
