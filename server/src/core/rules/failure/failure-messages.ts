/** Message text for requests that fail while a tunnel or gateway is down. */
import type { SinglePointOfFailure } from '../../analysis/failure/single-points-of-failure.ts'
import { describeReplicaShortage } from '../../simulation/shortage-messages.ts'
import { formatShare } from '../workload-messages.ts'

/**
 * Describes how requests fail when replicas are unreachable. The text follows the subject of a sentence, for example
 * `will fail for 40 % of the data: 2 replicas in dc2 must respond, but none is reachable.`
 */
export function describeUnreachableReplicas({ short, share }: SinglePointOfFailure): string {
  const portion = share === undefined || share > 0.9995 ? '' : ` for ${formatShare(share)} of the data`
  return `will fail${portion}: ${describeReplicaShortage(short, true)}.`
}
