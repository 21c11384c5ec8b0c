/** What a lost tunnel or gateway leaves, in words. */
import type { SinglePointOfFailure } from '../../analysis/failure/single-loss.ts'
import { describeShortage } from '../../simulation/shortage-words.ts'
import { formatShare } from '../workload-words.ts'

/** `fail for 40 % of the data: 2 copies in dc2 must answer, and none can be reached.` */
export function describeUnreachableReplicas({ short, share }: SinglePointOfFailure): string {
  const portion = share === undefined || share > 0.9995 ? '' : ` for ${formatShare(share)} of the data`
  return `fail${portion}: ${describeShortage(short, true)}.`
}
