/** All rules as plain data: what `foretell rules` prints and other programs read. */
import { allRules } from '../rules/all-rules.ts'
import { type Certainty, type Effect, type RuleScope, type Severity, severityByEffect } from '../rules/rule.ts'

export interface RuleEntry {
  readonly id: string
  readonly scope: RuleScope
  readonly severities: readonly Severity[]
  readonly effects: readonly Effect[]
  readonly certainty: Certainty
  readonly releases: readonly string[] | 'all'
  readonly title: string
  readonly why: string
  readonly remedy: string
  readonly sources: readonly string[]
}

/** By id. */
export function listRuleEntries(): readonly RuleEntry[] {
  return allRules.map(({ id, scope, effects, certainty, versions, title, rationale, remedy, sources }) => ({
    id,
    scope,
    severities: [...new Set(effects.map(effect => severityByEffect[effect]))],
    effects,
    certainty,
    releases: versions,
    title,
    why: rationale,
    remedy,
    sources,
  }))
}
