/** What a lost tunnel or gateway leaves, in words. */
import type { SingleLoss } from '../../analysis/failure/single-loss.ts'
import { shortageText } from '../../simulation/shortage-words.ts'
import { sayShare } from '../workload-words.ts'

/** `fail for 40 % of the data: 2 copies in dc2 must answer, and none can be reached.` */
export function sayCutOff({ short, share }: SingleLoss): string {
  const some = share === undefined || share > 0.9995 ? '' : ` for ${sayShare(share)} of the data`
  return `fail${some}: ${shortageText(short, true)}.`
}
