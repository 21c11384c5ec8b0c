/** Message text for requests that fail while a node, rack, tunnel or gateway is down. */
import type { ReplicaShortage, SinglePointOfFailure } from '../../analysis/failure/single-points-of-failure.ts'
import { msg } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import { listWorkloadAssumptions } from '../../model/client/assumed-settings.ts'
import { isClusterComplete, type Keyspace } from '../../model/cluster/cluster.ts'
import { describeReplicaShortage } from '../../simulation/shortage-messages.ts'
import type { WorkloadUseTolerance } from '../../simulation/workload-tolerance.ts'
import { formatDatacenters, formatShare } from '../workload-messages.ts'

/** Describes the shortage that a failure would cause: `only 1 replica in dc1 would be up, but the requests need 2`. */
export function predictReplicaShortage(shortage: ReplicaShortage, state: 'up' | 'reachable' = 'up'): string {
  const { needed, remaining, datacenter, joining } = shortage
  if (joining) return describeReplicaShortage(shortage)
  const replicas = remaining === 0 ? 'no replica' : msg`only ${remaining} [replica|replicas]`
  const location = datacenter === null ? '' : ` in ${datacenter}`
  return `${replicas}${location} would be ${state}, but the requests need ${needed}`
}

/**
 * Explains in one sentence why requests fail when replicas are unreachable, for example
 * `For 40 % of the data, no replica in dc2 would be reachable, but the requests need 2.`
 */
export function describeUnreachableReplicas({ short, share }: SinglePointOfFailure): string {
  const portion = share === undefined || share > 0.9995 ? '' : `for ${formatShare(share)} of the data, `
  return capitalize(`${portion}${predictReplicaShortage(short, 'reachable')}.`)
}

/** Says how much data the failure of any one of the given nodes or racks affects, as the subject of a sentence. */
export function describeAffectedData(keyspace: Keyspace, failures: readonly SinglePointOfFailure[]): string {
  if (failures.every(({ share }) => share !== undefined && share <= 0.9995)) return 'Part of the data'
  // The share belongs to the worst unit, so it says nothing about any other node.
  const affectsAll = failures.every(
    failure => isEveryNodeReplica(keyspace, failure) || (failure.kind === 'rack' && (failure.share ?? 0) > 0.9995),
  )
  return affectsAll ? 'All of the data' : 'At least part of the data'
}

function isEveryNodeReplica({ cluster, replication }: Keyspace, { datacenter, placed }: SinglePointOfFailure): boolean {
  if (!cluster || !isClusterComplete(cluster)) return false
  const scope = replication.kind === 'simple' ? cluster : cluster.datacenters.find(({ name }) => name === datacenter)
  return scope !== undefined && placed >= scope.nodes.length
}

/** Formats the clients as a clause, such as ` to clients in datacenter dc1`. Empty if they can be anywhere. */
export function formatAffectedClientClause(uses: readonly WorkloadUseTolerance[]): string {
  const clients = uses.flatMap(({ client }) => client ?? [])
  return clients.length === 0 ? '' : ` to clients in ${formatDatacenters(clients)}`
}

/** Names the assumption if the datacenter of the affected clients is only a default, as in `${DC:east}`. */
export function describeAssumedDatacenter(uses: readonly WorkloadUseTolerance[]): string | undefined {
  return uses
    .flatMap(({ workload, client }) =>
      listWorkloadAssumptions(workload).filter(({ clients }) => client !== undefined && clients.includes(client)),
    )
    .find(({ noun }) => noun === 'local datacenter')?.text
}
