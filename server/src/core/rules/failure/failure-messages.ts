/** Message text for requests that fail while a node, rack, tunnel or gateway is down. */

import type { ReplicaShortage, SinglePointOfFailure } from '../../analysis/failure/single-points-of-failure.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import { listWorkloadAssumptions } from '../../model/client/assumed-settings.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { countAllNodes } from '../../model/cluster/exact-counts.ts'
import type { WorkloadUseTolerance } from '../../simulation/tolerance/workload-tolerance.ts'
import { describeReplicaShortage } from '../../simulation/wording/shortage-messages.ts'
import { describeAssumedLevel, formatDatacenters, formatShare } from '../shared/workload-findings.ts'

/** Describes the shortage after a failure: `the requests need 2 replicas in dc1, but only 1 would be up`. */
export function predictReplicaShortage(shortage: ReplicaShortage, state: 'up' | 'reachable' = 'up'): string {
  const { needed, remaining, datacenter, joining } = shortage
  if (joining) return describeReplicaShortage(shortage)
  const available = remaining === 0 ? 'none' : `only ${remaining}`
  const location = datacenter === null ? '' : ` in ${datacenter}`
  return msg`the requests need ${needed} [replica|replicas]${location}, but ${available} would be ${state}`
}

/**
 * Explains in one sentence why requests fail when replicas are unreachable, for example
 * `For 40 % of the data, the requests need 2 replicas in dc2, but none would be reachable.`
 */
export function describeUnreachableReplicas({ short, share }: SinglePointOfFailure): string {
  if (short.remaining >= short.needed) return 'Some coordinators would get no answer from enough replicas.'
  const portion = share === undefined || share > 0.9995 ? '' : `for ${formatShare(share)} of the data, `
  return capitalize(`${portion}${predictReplicaShortage(short, 'reachable')}.`)
}

/** Says how much data the failure of any one of the given nodes or racks affects, as the subject of a sentence. */
export function describeAffectedData(keyspace: Keyspace, failures: readonly SinglePointOfFailure[]): string {
  if (failures.every(({ share }) => share !== undefined && share <= 0.9995)) return 'Part of the data'
  // The share belongs to the worst unit, so it says nothing about any other node.
  const affectsAll = failures.every(
    failure =>
      failure.isOnlyCoordinator ||
      isEveryNodeReplica(keyspace, failure) ||
      (failure.kind === 'rack' && (failure.share ?? 0) > 0.9995),
  )
  return affectsAll ? 'The whole keyspace' : 'At least part of the data'
}

function isEveryNodeReplica({ cluster, replication }: Keyspace, { datacenter, placed }: SinglePointOfFailure): boolean {
  const nodes = countAllNodes(cluster, replication.kind === 'simple' ? undefined : datacenter)
  return nodes !== undefined && nodes > 0 && placed >= nodes
}

/** Formats the clients as a clause, such as ` to clients in datacenter dc1`. Empty if they can be anywhere. */
export function formatAffectedClientClause(uses: readonly WorkloadUseTolerance[]): string {
  const clients = uses.flatMap(({ client }) => client ?? [])
  return clients.length === 0 ? '' : ` to clients in ${formatDatacenters(clients)}`
}

/** Names what is assumed about the affected clients: their level, or their datacenter, as in `${DC:east}`. */
export function describeAssumptions(uses: readonly WorkloadUseTolerance[]): string {
  const { workload, mayHaveNoClients } = uses[0]!
  const datacenter = uses
    .flatMap(({ client }) =>
      listWorkloadAssumptions(workload).filter(({ clients }) => client !== undefined && clients.includes(client)),
    )
    .find(({ noun }) => noun === 'local datacenter')
  const everywhere =
    mayHaveNoClients && 'The workload lists no `clients`, so they are assumed to be in every datacenter.'
  return joinSentences(workload.levelsAssumed ? describeAssumedLevel(workload) : everywhere, datacenter?.text)
}
