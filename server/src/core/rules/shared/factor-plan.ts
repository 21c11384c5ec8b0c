/** The usual replication factor, and the links to the plans that change a replication. */

import type { PlanLink } from '../../format/plan-link.ts'
import { unnamedDatacenter } from '../../model/cluster/cluster.ts'

/** The smallest replication factor whose quorum tolerates one replica down. */
export const recommendedRf = 3

/**
 * Chooses the RF of a datacenter that gets a keyspace: that of the others, as far as it has nodes, and at least the
 * recommended one. An even RF is rounded down. Beside RF 4, 3 tolerates as much, and 5 empty replicas could
 * answer a read at QUORUM by themselves.
 */
export function chooseFirstRf(highest: number, nodes = highest): number {
  const most = Math.min(highest, nodes)
  return Math.max(recommendedRf, most % 2 === 0 ? most - 1 : most)
}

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
