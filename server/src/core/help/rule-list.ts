/** The list of all rules as plain data, printed by `foretell rules` and read by other programs. */
import { unique } from '../collections/lists.ts'
import { renderText } from '../format/text.ts'
import { allRules } from '../rules/all-rules.ts'
import {
  type FindingEffect,
  type RuleCertainty,
  type RuleScope,
  type Severity,
  severityByEffect,
} from '../rules/rule.ts'

export interface RuleListEntry {
  readonly id: string
  readonly scope: RuleScope
  readonly severities: readonly Severity[]
  readonly effects: readonly FindingEffect[]
  readonly certainty: RuleCertainty
  /** The Cassandra version series that the rule applies to. */
  readonly releases: readonly string[] | 'all'
  readonly title: string
  /** Why the problem matters. */
  readonly why: string
  readonly remedy: string
  readonly sources: readonly string[]
}

/** Lists all rules, ordered by id. */
export function listRuleEntries(): readonly RuleListEntry[] {
  return allRules.map(({ id, scope, effects, certainty, versions, title, rationale, remedy, sources }) => ({
    id,
    scope,
    severities: unique(effects.map(effect => severityByEffect[effect])),
    effects,
    certainty,
    releases: versions,
    title,
    why: rationale,
    remedy: renderText(remedy),
    sources,
  }))
}
