/**
 * Hides findings that are superseded by another finding with the same root cause. Each rule lists the rules that
 * supersede it in `supersededBy`.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { Entity } from '../../model/entity.ts'
import { type AnyRule, type Severity, type SharedEntityKind, type Supersession, severities } from '../../rules/rule.ts'
import type { EntityResolver } from '../entity-names.ts'
import type { RawFinding } from '../finding.ts'
import { ruleById } from '../rule-by-id.ts'

/**
 * The findings of one rule that are processed together: either its errors and warnings (`major`) or the rest (`minor`).
 */
interface RuleTier {
  readonly rule: AnyRule
  readonly weight: 'major' | 'minor'
  readonly supersededBy: readonly Supersession[]
}

const getWeight = (severity: Severity): RuleTier['weight'] =>
  severity === 'error' || severity === 'warning' ? 'major' : 'minor'

/**
 * Removes the findings that a visible finding supersedes. A superseded finding supersedes others only if a visible one
 * restates it. The running time is linear in the number of findings and their entities, and the result does not depend
 * on their order.
 */
export function removeSupersededFindings<F extends RawFinding>(
  findings: readonly F[],
  resolver: EntityResolver,
): readonly F[] {
  const superseded = findSuperseders(findings, resolver)
  return superseded.size === 0 ? findings : findings.filter(finding => !superseded.has(finding))
}

/** Maps each superseded finding to a visible one that supersedes it. */
export function findSuperseders<F extends RawFinding>(
  findings: readonly F[],
  resolver: EntityResolver,
): ReadonlyMap<F, F> {
  const byRule = groupByRule(findings)
  const superseded = new Map<F, F>()
  const restated = new Set<F>()
  const isTold = (finding: F): boolean => !superseded.has(finding) || restated.has(finding)

  const rules = [...byRule.keys()].sort().flatMap(id => ruleById.get(id) ?? [])
  for (const { rule, weight, supersededBy } of sortRulesBySupersession(rules)) {
    const candidates = byRule.get(rule.id)?.filter(finding => getWeight(finding.severity) === weight)
    if (!candidates || candidates.length === 0) continue
    for (const supersession of supersededBy) {
      const superseding = selectByPattern(supersession, rule, byRule).flatMap(group =>
        group.filter(finding => isTold(finding) && isAtLeast(finding.severity, supersession.minSeverity ?? 'hint')),
      )
      for (const [finding, superseder] of pairSuperseded(superseding, candidates, supersession, resolver)) {
        if (superseded.has(finding)) continue
        superseded.set(finding, superseded.get(superseder) ?? superseder)
        if (supersession.restates) restated.add(finding)
      }
    }
  }
  return superseded
}

/**
 * Returns `rules` plus the rules of `available` that supersede them, directly or transitively. Only these rules
 * determine which findings of `rules` are shown.
 */
export function includeSupersedingRules(rules: Iterable<string>, available: Iterable<string>): ReadonlySet<string> {
  const closure = new Set(rules)
  const present = new Map(Array.from(available, id => [id, id]))
  // Iterating over a Set also visits the items that are added during the loop.
  for (const id of closure) {
    const rule = ruleById.get(id)
    for (const supersession of rule?.supersededBy ?? [])
      for (const otherId of selectByPattern(supersession, rule!, present)) closure.add(otherId)
  }
  return closure
}

/** Pairs each of the `candidates` with one of the `superseding` findings that shares the required entities. */
function pairSuperseded<F extends RawFinding>(
  superseding: readonly F[],
  candidates: readonly F[],
  { sharing, maxOwnSeverity }: Supersession,
  resolver: EntityResolver,
): readonly (readonly [superseded: F, superseder: F])[] {
  if (superseding.length === 0) return []
  const [first, second] = typeof sharing === 'string' ? [sharing, undefined] : sharing
  const listSeconds = (finding: F): readonly (Entity | undefined)[] =>
    second ? listEntitiesOfKind(finding, second, resolver) : [undefined]

  const byEntities = new Map<Entity, Map<Entity | undefined, F>>()
  for (const finding of superseding)
    for (const entity of listEntitiesOfKind(finding, first, resolver)) {
      const bySecond = byEntities.get(entity) ?? new Map<Entity | undefined, F>()
      byEntities.set(entity, bySecond)
      for (const secondEntity of listSeconds(finding)) bySecond.set(secondEntity, finding)
    }

  return candidates.flatMap(finding => {
    if (maxOwnSeverity !== undefined && !isAtLeast(maxOwnSeverity, finding.severity)) return []
    const seconds = listSeconds(finding)
    for (const entity of listEntitiesOfKind(finding, first, resolver)) {
      const bySecond = byEntities.get(entity)
      const shared = bySecond ? seconds.findIndex(other => bySecond.has(other)) : -1
      if (shared >= 0) return [[finding, bySecond!.get(seconds[shared])!] as const]
    }
    return []
  })
}

function groupByRule<F extends RawFinding>(findings: readonly F[]): ReadonlyMap<string, readonly F[]> {
  return groupBy(findings, finding => finding.rule)
}

function listEntitiesOfKind(
  { entities, relatedEntities }: RawFinding,
  kind: SharedEntityKind,
  resolver: EntityResolver,
): readonly Entity[] {
  const matches: Entity[] = []
  const add = (entity: Entity): void => {
    if (entity.kind === kind || (entity.kind === 'missing' && entity.expectedKind === kind)) matches.push(entity)
    else if (entity.kind === 'location' && entity.part === kind) matches.push(...resolver.resolveLocation(entity))
  }
  for (const entity of entities) add(entity)
  for (const entity of relatedEntities) add(entity)
  return matches
}

function isAtLeast(severity: Severity, minSeverity: Severity): boolean {
  return severities.indexOf(severity) <= severities.indexOf(minSeverity)
}

/**
 * Returns the values of `byRule` for the rules that a supersession names: one rule, a group, or every other group for
 * `*`.
 */
function selectByPattern<T>({ rule }: Supersession, owner: AnyRule, byRule: ReadonlyMap<string, T>): readonly T[] {
  if (!rule.endsWith('*')) {
    const value = byRule.get(rule)
    return value === undefined ? [] : [value]
  }
  const group = getGroupPrefix(rule === '*' ? owner.id : rule)
  const values: T[] = []
  for (const [id, value] of byRule) if (id !== owner.id && id.startsWith(group) === (rule !== '*')) values.push(value)
  return values
}

/** Returns the group prefix of a rule id, including the slash. */
function getGroupPrefix(rule: string): string {
  return rule.slice(0, rule.indexOf('/') + 1)
}

/**
 * Sorts the tiers that can be superseded topologically, so that each comes after all tiers that supersede it. Throws on
 * a cycle, which is a bug in the rule definitions that no input can cause.
 */
export function sortRulesBySupersession(rules: readonly AnyRule[]): readonly RuleTier[] {
  const tiersByRule = new Map(rules.map(rule => [rule.id, [createTier(rule, 'major'), createTier(rule, 'minor')]]))
  const ordered: RuleTier[] = []
  const state = new Map<RuleTier, 'begun' | 'done'>()
  const visit = (tier: RuleTier): void => {
    if (state.get(tier) === 'done') return
    if (state.get(tier) === 'begun') throw new Error(`${tier.rule.id} supersedes itself through other rules`)
    state.set(tier, 'begun')
    for (const supersession of tier.supersededBy) {
      const minWeight = getWeight(supersession.minSeverity ?? 'hint')
      for (const dependency of filterByWeight(selectByPattern(supersession, tier.rule, tiersByRule), minWeight))
        visit(dependency)
    }
    state.set(tier, 'done')
    if (tier.supersededBy.length > 0) ordered.push(tier)
  }
  for (const tier of [...tiersByRule.values()].flat()) visit(tier)
  return ordered
}

/** Returns the tiers that have at least the given weight. */
function filterByWeight(
  tierPairs: readonly (readonly RuleTier[])[],
  minWeight: RuleTier['weight'],
): readonly RuleTier[] {
  return tierPairs.flatMap(tiers => (minWeight === 'minor' ? tiers : tiers.filter(({ weight }) => weight === 'major')))
}

function createTier(rule: AnyRule, weight: RuleTier['weight']): RuleTier {
  const applies = ({ maxOwnSeverity }: Supersession) =>
    weight === 'minor' || getWeight(maxOwnSeverity ?? 'error') === 'major'
  return { rule, weight, supersededBy: (rule.supersededBy ?? []).filter(applies) }
}
