/** Message text for requests that fail while a node, rack, tunnel or gateway is down. */
import type { SinglePointOfFailure } from '../../analysis/failure/single-points-of-failure.ts'
import { capitalize } from '../../format/text-format.ts'
import { describeReplicaShortage } from '../../simulation/shortage-messages.ts'
import type { WorkloadUseTolerance } from '../../simulation/workload-tolerance.ts'
import { formatDatacenters, formatShare } from '../workload-messages.ts'

/**
 * Explains in one sentence why requests fail when replicas are unreachable, for example
 * `For 40 % of the data, 2 replicas in dc2 must respond, but none is reachable.`
 */
export function describeUnreachableReplicas({ short, share }: SinglePointOfFailure): string {
  const portion = share === undefined || share > 0.9995 ? '' : `for ${formatShare(share)} of the data, `
  return capitalize(`${portion}${describeReplicaShortage(short, true)}.`)
}

/** Names the datacenters of the clients in one sentence. Returns false if the clients can be anywhere. */
export function describeAffectedClients(uses: readonly WorkloadUseTolerance[]): string | false {
  const clients = uses.flatMap(({ client }) => client ?? [])
  return clients.length > 0 && `This affects clients in ${formatDatacenters(clients)}.`
}
