/** How a finding speaks when no key tells whose block it is: a warning at most, and the message says so. */

import { sentences } from '../../format/say.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { isCertain } from '../../model/mesh/mesh-facts.ts'
import type { Report } from '../rule.ts'

/** The report as it is, or, of blocks that only addresses tie to their hosts, as advice. */
export function unlessLikely(report: Report, ...peers: readonly (MeshPeer | undefined)[]): Report {
  if (isCertain(...peers)) return report
  return {
    ...report,
    effect: 'breaks-later',
    certainty: 'advice',
    message: sentences(report.message, '(The keys are not in the files: addresses say which host is which.)'),
  }
}
