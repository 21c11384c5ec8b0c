/** Says why the replication factor alone cannot reach a goal. */

import { type ConsistencyLevel, isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { unique } from '../collections/lists.ts'
import { msg } from '../format/message-template.ts'
import { joinTexts, text, type Wording } from '../format/text.ts'
import { isClusterComplete } from '../model/cluster/knowledge.ts'
import { adviseOnFirstReplicas } from '../rules/shared/replica-advice.ts'
import type { Goal } from './goals.ts'
import { canChangeReplicas, commonRfs, findSpareDatacenter } from './layout-candidates.ts'
import { findFactors } from './remedy-change.ts'
import { canReachWith } from './search-remedies.ts'

/** Returns undefined if some RF reaches the goal on the present nodes, or if none was tried. */
export function explainWhyNoRfWorks(goal: Goal, hasRemedy: boolean): string | undefined {
  const { keyspace, requests, kinds } = goal
  const cluster = keyspace.cluster!
  const { datacenters } = cluster
  const levels = unique(requests.map(({ level }) => level))

  if (canReachWith(goal, 'raise') || canReachWith(goal, 'lower')) return undefined
  if (levels.includes('ALL')) return 'No replication factor helps, because ALL needs every replica.'
  // The remaining reasons speak about the present nodes, so all of them must be known.
  if (!isClusterComplete(cluster)) return undefined
  if (!hasRemedy && goal.lacksRoles?.())
    return 'No RF of this keyspace is enough, because roles cannot be read from system_auth either.'
  if (!canChangeReplicas(goal)) return undefined

  // The most specific reason comes first: too few datacenters, then too few racks, then too few nodes. With two racks,
  // one of them holds at least half of the replicas, whatever the RF is.
  const [kind, otherKind] = kinds
  const reason = !otherKind && ['datacenter', 'link'].includes(kind!) && explainDatacenterLimit(goal, levels)
  if (reason) return reason
  const cramped = datacenters.find(({ name, racks }) => racks.length < 3 && requests.some(r => r.client === name))
  if (!otherKind && kind === 'rack' && cramped && levels.every(isLocalLevel))
    return msg`With ${cramped.racks.length} [rack|racks] in ${cramped}, no replication factor lets ${levels} survive the loss of a rack.`

  if (canReachWith(goal, 'nodes'))
    return msg`For ${levels} to survive this, the keyspace needs more replicas than the present nodes can hold.`
  return `No RF of ${commonRfs.join(' or ')} is enough on the present nodes.`
}

/**
 * Says what the loss of the only datacenter with replicas takes, where no remedy was verified, as in a cluster that is
 * partly known. An application that moved first would find no data.
 */
export function adviseOnSecondSite({ keyspace, requests, kinds, lostDatacenters }: Goal): Wording | undefined {
  const [only, second] = findFactors(keyspace)?.keys() ?? []
  if (kinds.join() !== 'datacenter' || !only || second || lostDatacenters?.includes(only) === false) return undefined
  const spare = findSpareDatacenter(keyspace)
  if (!spare || !canChangeReplicas({ keyspace })) return undefined

  const global = unique(requests.map(({ level }) => level)).filter(level => !isLocalLevel(level))
  return joinTexts(
    msg`Keyspace ${keyspace} has replicas only in ${only}, so another datacenter needs the data first, and then the application.`,
    global.length > 0 && msg`Before that, change ${global} to a local consistency level, such as LOCAL_QUORUM.`,
    text`${adviseOnFirstReplicas(keyspace, [spare.name])}.`,
  )
}

function explainDatacenterLimit(
  { keyspace, requests, kinds }: Goal,
  levels: readonly ConsistencyLevel[],
): string | false {
  const { length } = keyspace.cluster!.datacenters
  const isOutage = kinds[0] === 'datacenter'
  const global = levels.find(level => level === 'QUORUM' || level === 'SERIAL')
  if (length === 1) return 'No replication factor helps, because the cluster has only one datacenter.'
  if (levels.includes('EACH_QUORUM'))
    return 'No replication factor helps, because EACH_QUORUM needs every datacenter with replicas.'
  if (global && length === 2)
    return isOutage
      ? `With two datacenters, no replication factor lets ${global} survive the loss of either.`
      : `With two datacenters, no replication factor gives ${global} a majority on both sides of the link.`
  const cannotLeave = isOutage && requests.every(({ failover }) => failover.length === 0)
  return (
    cannotLeave &&
    'More replicas do not help clients whose own datacenter is down. Run the application in another datacenter too, and send your users there with DNS or a load balancer.'
  )
}
