/** The requirement that decides a request with several, such as EACH_QUORUM. */
import type { RequirementCount } from '../analysis/requests/verdict-of-ranges.ts'

/** The one with the fewest replicas to spare; the first of equal ones. */
export function findTightestRequirement(required: readonly RequirementCount[]): RequirementCount {
  return required.reduce((a, b) => (b.alive - b.needed < a.alive - a.needed ? b : a))
}
