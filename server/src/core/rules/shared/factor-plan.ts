/** What every help says about a higher RF: the plan, and what must hold before it. No help has the plan's steps. */

import { groupBy } from '../../collections/group-by.ts'
import { msg } from '../../format/message-template.ts'
import type { PlanLink } from '../../format/plan-link.ts'
import { formatList } from '../../format/text-format.ts'
import { type Cluster, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'

type Factors = readonly (readonly [datacenter: string, rf: number])[]

/** Links to the plan that gives a keyspace these RFs, in one datacenter after the other. */
export function linkFactorPlan(keyspace: string, factors: Factors): PlanLink {
  const rfs = factors.map(([, rf]) => rf)
  const to = rfs.every(rf => rf === rfs[0]) ? String(rfs[0]) : rfs.join()
  const dc = factors.map(([name]) => name).join()
  return { procedure: 'change-factor', options: { keyspace, ...(dc !== unnamedDatacenter && { dc }), to } }
}

/** Links to the plan for an RF with SimpleStrategy. The keyspace leaves that strategy if all nodes are known. */
export function linkSimplePlan(keyspace: string, rf: number, cluster: Cluster | undefined): PlanLink {
  const options = { keyspace, to: String(rf) }
  return cluster && isClusterComplete(cluster)
    ? { procedure: 'change-strategy', options }
    : { procedure: 'change-factor', options, isForWholeRing: true }
}

/**
 * Returns sentences without their periods. With too few nodes, the larger quorum spares none. Below a quorum, an empty
 * replica can answer alone. Clients cannot choose the level of logins, and where a whole quorum may be empty, the plan
 * says how to read.
 */
export function listRaiseNeeds(keyspace: string, factors: Factors, mayEmptyQuorum = false): readonly string[] {
  const nodes = [...groupBy(factors, ([, rf]) => rf)].map(([rf, group]) => {
    const names = group.flatMap(([name]) => (name === unnamedDatacenter ? [] : name))
    return msg`${rf} [node|nodes]${names.length > 0 && msg` in ${names.length > 1 && 'each of '}${names}`}`
  })
  const reads = keyspace !== authKeyspaceName && !mayEmptyQuorum ? ['Read at a quorum until the plan ends'] : []
  return [`This needs ${formatList(nodes, 5)}`, ...reads]
}
