/** The plans that carry out a remedy. */

import type { PlanDelay, PlanLink, PlanOffer } from '../format/plan-link.ts'
import { linkFactorPlan, linkStrategyPlan } from '../rules/shared/factor-plan.ts'
import { linkNodePlans, needsSavedOutput } from '../rules/shared/new-nodes.ts'
import type { ChangeTarget, RemedyChange } from './remedy-change.ts'
import type { NewReplication } from './remedy-steps.ts'

/** Lists the plans in order. Nodes come before the replicas that need them. */
export function offerRemedyPlans(
  { keyspace }: ChangeTarget,
  { addNodes = [], disks }: RemedyChange,
  replications: readonly NewReplication[],
  needsLevelsFirst: boolean,
): PlanOffer | undefined {
  const cluster = keyspace.cluster!
  const links = [...linkNodePlans(cluster, addNodes, keyspace.name), ...linkReplicationPlans(replications)]
  if (links.length === 0) return undefined

  // A plan is made from the files, and would refuse to start before they have what it needs.
  const delays: readonly (PlanDelay | false)[] = [
    needsLevelsFirst && 'levels',
    disks !== undefined && 'disks',
    addNodes.length > 0 && needsSavedOutput(cluster) && 'saved-output',
  ]
  return {
    links: links.map(link => (cluster.isOnlyCluster ? link : { ...link, cluster: cluster.name })),
    delays: delays.filter(delay => delay !== false),
  }
}

/** Keyspaces that end with the same factors share one plan. */
function linkReplicationPlans(all: readonly NewReplication[]): readonly PlanLink[] {
  const replications = all.filter(({ changes, strategyRf }) => strategyRf ?? changes[0])
  const listTargets = ({ changes }: NewReplication) => changes.map(({ datacenter, to }) => [datacenter, to] as const)

  const targets = [...new Map(replications.flatMap(listTargets))]
  const isOnePlan =
    replications.length > 1 &&
    replications.every(({ factors, strategyRf }) => !strategyRf && targets.every(([name, rf]) => factors[name] === rf))
  if (isOnePlan) return [linkFactorPlan(replications.map(({ keyspace }) => keyspace.name).join(), targets)]

  return replications.map(entry =>
    entry.strategyRf
      ? linkStrategyPlan(entry.keyspace.name, entry.strategyRf)
      : linkFactorPlan(entry.keyspace.name, listTargets(entry)),
  )
}
