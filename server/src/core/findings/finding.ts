/** A finding as every face shows it: the report of a rule with the rule's own facts beside it. */
import type { Entity } from '../model/thing.ts'
import type { Applicability, Certainty, Effect, Fix, FixContext, RelatedLocation, Severity } from '../rules/rule.ts'
import type { Span } from '../source/span.ts'

/** Before it has a name: what one rule says of one subject. */
export interface RawFinding {
  readonly rule: string
  readonly severity: Severity
  readonly effect: Effect
  readonly certainty: Certainty
  readonly appliesTo?: Applicability
  readonly message: string
  readonly span: Span
  readonly related: readonly RelatedLocation[]
  /** What is wrong; with the rule, the finding's identity. */
  readonly entities: readonly Entity[]
  /** What it touches besides. */
  readonly relatedEntities: readonly Entity[]
  readonly fixes: (context: FixContext) => readonly Fix[]
  /** As the rule's report has it. */
  readonly cause?: string
}

/** One place of a fault, with the words of its own. */
export interface Occurrence extends RawFinding {
  readonly fixes: () => readonly Fix[]
}

export interface Finding extends Occurrence {
  /**
   * Every place of the fault, that of the finding first, each with words and fixes of its own. The fixes of the finding
   * mend all of them.
   */
  readonly occurrences: readonly [Occurrence, ...Occurrence[]]
  /**
   * The rule, what the finding is about, and a number among equals. It outlives moved lines, other words and added
   * nodes: baselines and the fingerprints of other formats go by it.
   */
  readonly id: string
  /** `kind:path` of everything it is about or concerns, the cluster first: `node:prod/db1`. */
  readonly names: () => readonly string[]
}

/** A finding as it is seen from one of its places: words, related places and fixes are those of the place. */
export interface FindingAtOccurrence extends Finding {
  /** With the fixes that mend all places. */
  readonly parent: Finding
}

/** A finding once for each of its places. */
export function expandOccurrences(finding: Finding): readonly FindingAtOccurrence[] {
  return finding.occurrences.map(occurrence => ({ ...finding, ...occurrence, parent: finding }))
}
