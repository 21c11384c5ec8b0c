/** A finding as every face shows it: the report of a rule with the rule's own facts beside it. */
import type { Thing } from '../model/thing.ts'
import type { Applicability, Certainty, Effect, Fix, Neighbourhood, RelatedPlace, Severity } from '../rules/rule.ts'
import type { Span } from '../source/span.ts'

/** Before it has a name: what one rule says of one subject. */
export interface UnnamedFinding {
  readonly rule: string
  readonly severity: Severity
  readonly effect: Effect
  readonly certainty: Certainty
  readonly appliesTo?: Applicability
  readonly message: string
  readonly span: Span
  readonly related: readonly RelatedPlace[]
  /** What is wrong; with the rule, the finding's identity. */
  readonly about: readonly Thing[]
  /** What it touches besides. */
  readonly concerns: readonly Thing[]
  readonly fixes: (around: Neighbourhood) => readonly Fix[]
  /** As the rule's report has it. */
  readonly cause?: string
}

/** One place of a fault, with the words of its own. */
export interface PlaceOfFinding extends UnnamedFinding {
  readonly fixes: () => readonly Fix[]
}

export interface Finding extends PlaceOfFinding {
  /**
   * Every place of the fault, that of the finding first, each with words and fixes of its own. The fixes of the finding
   * mend all of them.
   */
  readonly places: readonly [PlaceOfFinding, ...PlaceOfFinding[]]
  /**
   * The rule, what the finding is about, and a number among equals. It outlives moved lines, other words and added
   * nodes: baselines and the fingerprints of other formats go by it.
   */
  readonly id: string
  /** `kind:path` of everything it is about or concerns, the cluster first: `node:prod/db1`. */
  readonly names: () => readonly string[]
}

/** A finding as it is seen from one of its places: words, related places and fixes are those of the place. */
export interface FindingHere extends Finding {
  /** With the fixes that mend all places. */
  readonly whole: Finding
}

/** A finding once for each of its places. */
export function placeByPlace(finding: Finding): readonly FindingHere[] {
  return finding.places.map(place => ({ ...finding, ...place, whole: finding }))
}
