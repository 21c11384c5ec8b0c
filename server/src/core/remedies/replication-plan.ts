/** The plan that leads from one replication of a keyspace to another that the user has chosen. */

import { getDatacenterRf } from '../analysis/ring/cluster-topology.ts'
import { unique } from '../collections/lists.ts'
import type { PlanLink } from '../format/plan-link.ts'
import { getRingReplication } from '../model/client/workload.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { linkFactorPlan, linkSimplePlan } from '../rules/shared/factor-plan.ts'

/** A new datacenter comes first, and then any higher RF, so that no step has fewer copies than both ends. */
export function linkReplicationPlan(keyspace: string, before: Keyspace, after: Keyspace): PlanLink | undefined {
  const [from, to] = [getRingReplication(before), getRingReplication(after)]
  if (!from || !to) return undefined
  if (to.kind === 'simple')
    return from.kind === 'simple' && from.rf.total !== to.rf.total ? linkSimplePlan(keyspace, to.rf.total) : undefined
  const datacenters = before.cluster!.datacenters.map(({ name }): string => name)
  const getGain = (name: string): number => getDatacenterRf(to, name) - getDatacenterRf(from, name)
  const changed = unique([...datacenters, ...to.rfByDatacenter.keys()]).filter(name => getGain(name) !== 0)
  const dc = changed.find(name => !datacenters.includes(name))
  if (dc !== undefined)
    return getDatacenterRf(from, dc) > 0 ? undefined : { procedure: 'add-datacenter', options: { dc, keyspace } }
  const factors = changed
    .toSorted((a, b) => getGain(b) - getGain(a))
    .map(name => [name, getDatacenterRf(to, name)] as const)
  return factors.length > 0 ? linkFactorPlan(keyspace, factors) : undefined
}
