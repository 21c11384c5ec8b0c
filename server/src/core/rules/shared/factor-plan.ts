/** The usual replication factor, and the links to the plans that change a replication. */

import type { PlanLink } from '../../format/plan-link.ts'
import { unnamedDatacenter } from '../../model/cluster/cluster.ts'

/** The smallest replication factor whose quorum tolerates one replica down. */
export const recommendedRf = 3

type Factors = readonly (readonly [datacenter: string, rf: number])[]

/** Links to the plan that gives a keyspace these RFs, in one datacenter after the other. */
export function linkFactorPlan(keyspace: string, factors: Factors): PlanLink {
  const rfs = factors.map(([, rf]) => rf)
  const to = rfs.every(rf => rf === rfs[0]) ? String(rfs[0]) : rfs.join()
  const dc = factors.map(([name]) => name).join()
  return { procedure: 'change-factor', options: { keyspace, ...(dc !== unnamedDatacenter && { dc }), to } }
}

/** Links to the plan for one RF with SimpleStrategy. */
export const linkSimplePlan = (keyspace: string, rf: number): PlanLink => ({
  procedure: 'change-factor',
  options: { keyspace, to: String(rf) },
  isForWholeRing: true,
})

/** Links to the plan that gives a keyspace NetworkTopologyStrategy, with one RF in every datacenter. */
export const linkStrategyPlan = (keyspace: string, rf: number): PlanLink => ({
  procedure: 'change-strategy',
  options: { keyspace, to: String(rf) },
})
