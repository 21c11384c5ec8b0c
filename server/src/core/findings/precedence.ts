/**
 * One finding for each root cause: a finding gives way to the one that explains it. Which rules do, stands with each
 * rule (`yieldsTo`).
 */

import { groupBy } from '../collections/groups.ts'
import type { Thing } from '../model/thing.ts'
import { type AnyRule, type Severity, type SharedKind, severities, type Yield } from '../rules/rule.ts'
import type { UnnamedFinding } from './finding.ts'
import { ruleById } from './rule-by-id.ts'
import type { ThingNames } from './thing-names.ts'

/** The findings of a rule that may give way together: those that a person must act on, and the others. */
interface Part {
  readonly rule: AnyRule
  readonly weight: 'major' | 'minor'
  readonly yieldsTo: readonly Yield[]
}

const weightOf = (severity: Severity): Part['weight'] =>
  severity === 'error' || severity === 'warning' ? 'major' : 'minor'

/**
 * The findings that nothing shown explains. A finding that gives way explains nothing itself. Linear in the findings
 * and what they are about, and the same whatever their order.
 */
export function leaveSilenced<F extends UnnamedFinding>(findings: readonly F[], names: ThingNames): readonly F[] {
  const shown = groupByRule(findings)
  const silenced = new Set<F>()
  const rules = [...shown.keys()].sort().flatMap(id => ruleById.get(id) ?? [])
  for (const { rule, weight, yieldsTo } of inOrderOfYielding(rules)) {
    const own = shown.get(rule.id)?.filter(finding => weightOf(finding.severity) === weight)
    if (!own || own.length === 0) continue
    for (const one of yieldsTo) {
      const explaining = meantBy(one, rule, shown).flatMap(there =>
        there.filter(finding => !silenced.has(finding) && isAtLeast(finding.severity, one.ifAtLeast ?? 'hint')),
      )
      for (const finding of explainedBy(explaining, own, one, names)) silenced.add(finding)
    }
  }
  return silenced.size === 0 ? findings : findings.filter(finding => !silenced.has(finding))
}

/** These rules, and those of the others that they yield to, by whatever way: all that decides what is shown of them. */
export function withRulesYieldedTo(rules: Iterable<string>, others: Iterable<string>): ReadonlySet<string> {
  const deciding = new Set(rules)
  const present = new Map(Array.from(others, id => [id, id]))
  // A set that grows is gone through to its end.
  for (const id of deciding) {
    const rule = ruleById.get(id)
    for (const one of rule?.yieldsTo ?? []) for (const other of meantBy(one, rule!, present)) deciding.add(other)
  }
  return deciding
}

/** Those of `own` that share with one of `explaining` what they must share. */
function explainedBy<F extends UnnamedFinding>(
  explaining: readonly F[],
  own: readonly F[],
  { sharing, upTo }: Yield,
  names: ThingNames,
): readonly F[] {
  if (explaining.length === 0) return []
  const [first, second] = typeof sharing === 'string' ? [sharing, undefined] : sharing
  const secondsOf = new Map<Thing, Set<Thing>>()
  for (const finding of explaining)
    for (const thing of thingsOf(finding, first, names)) {
      const seconds = secondsOf.get(thing) ?? new Set()
      secondsOf.set(thing, seconds)
      if (second) for (const other of thingsOf(finding, second, names)) seconds.add(other)
    }
  return own.filter(finding => {
    if (upTo !== undefined && !isAtLeast(upTo, finding.severity)) return false
    const shared = thingsOf(finding, first, names).flatMap(thing => secondsOf.get(thing) ?? [])
    if (!second) return shared.length > 0
    const seconds = thingsOf(finding, second, names)
    return shared.some(there => seconds.some(thing => there.has(thing)))
  })
}

function groupByRule<F extends UnnamedFinding>(findings: readonly F[]): ReadonlyMap<string, readonly F[]> {
  return groupBy(findings, finding => finding.rule)
}

function thingsOf({ about, concerns }: UnnamedFinding, kind: SharedKind, names: ThingNames): readonly Thing[] {
  const things: Thing[] = []
  const add = (thing: Thing): void => {
    if (thing.kind === kind || (thing.kind === 'missing' && thing.of === kind)) things.push(thing)
    else if (thing.kind === 'location' && thing.part === kind) things.push(...names.placesOf(thing))
  }
  for (const thing of about) add(thing)
  for (const thing of concerns) add(thing)
  return things
}

function isAtLeast(severity: Severity, least: Severity): boolean {
  return severities.indexOf(severity) <= severities.indexOf(least)
}

/** What belongs to the rules that are yielded to: one, a group, or with `*` every other group. */
function meantBy<T>({ rule }: Yield, own: AnyRule, byRule: ReadonlyMap<string, T>): readonly T[] {
  if (!rule.endsWith('*')) {
    const one = byRule.get(rule)
    return one === undefined ? [] : [one]
  }
  const group = groupOf(rule === '*' ? own.id : rule)
  const found: T[] = []
  for (const [id, there] of byRule) if (id !== own.id && id.startsWith(group) === (rule !== '*')) found.push(there)
  return found
}

/** With its slash: what the ids of its rules begin with. */
function groupOf(rule: string): string {
  return rule.slice(0, rule.indexOf('/') + 1)
}

/**
 * Parts that yield, each behind all to which it yields. Throws where they yield in a circle: that is a fault of the
 * rules, and no input leads there.
 */
export function inOrderOfYielding(rules: readonly AnyRule[]): readonly Part[] {
  const partsOf = new Map(rules.map(rule => [rule.id, [partOf(rule, 'major'), partOf(rule, 'minor')]]))
  const ordered: Part[] = []
  const state = new Map<Part, 'begun' | 'done'>()
  const visit = (part: Part): void => {
    if (state.get(part) === 'done') return
    if (state.get(part) === 'begun') throw new Error(`${part.rule.id} yields to itself by way of other rules`)
    state.set(part, 'begun')
    for (const one of part.yieldsTo) {
      const least = weightOf(one.ifAtLeast ?? 'hint')
      for (const other of weighty(meantBy(one, part.rule, partsOf), least)) visit(other)
    }
    state.set(part, 'done')
    if (part.yieldsTo.length > 0) ordered.push(part)
  }
  for (const part of [...partsOf.values()].flat()) visit(part)
  return ordered
}

/** Parts that weigh at least so much. */
function weighty(parts: readonly (readonly Part[])[], least: Part['weight']): readonly Part[] {
  return parts.flatMap(both => (least === 'minor' ? both : both.filter(({ weight }) => weight === 'major')))
}

function partOf(rule: AnyRule, weight: Part['weight']): Part {
  const applies = ({ upTo }: Yield) => weight === 'minor' || weightOf(upTo ?? 'error') === 'major'
  return { rule, weight, yieldsTo: (rule.yieldsTo ?? []).filter(applies) }
}
