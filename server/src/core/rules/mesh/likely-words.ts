/** How a finding speaks when no key tells whose block it is: a warning at most, and the message says so. */

import { joinSentences } from '../../format/say.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { areMatchedByKey } from '../../model/mesh/mesh-facts.ts'
import type { Violation } from '../rule.ts'

/** The report as it is, or, of blocks that only addresses tie to their hosts, as advice. */
export function downgradeIfUncertain(violation: Violation, ...peers: readonly (MeshPeer | undefined)[]): Violation {
  if (areMatchedByKey(...peers)) return violation
  return {
    ...violation,
    effect: 'breaks-later',
    certainty: 'advice',
    message: joinSentences(violation.message, '(The keys are not in the files: addresses say which host is which.)'),
  }
}
