/** From what a rule reports to what every face shows. */

import { lazy, memoize } from '../cache/memo.ts'
import { pluralize } from '../format/words.ts'
import type { Entity } from '../model/thing.ts'
import { type AnyRule, type Fix, type FixContext, severityByEffect, type Violation } from '../rules/rule.ts'
import { containsRedactedKey, redactMessage } from '../source/hidden-secret.ts'
import { getSpanText } from '../source/span.ts'
import type { Finding, Occurrence, RawFinding } from './finding.ts'
import type { FindingGroup } from './one-per-cause.ts'
import { type EntityResolver, generalizeEntityNames } from './thing-names.ts'

/** What a finding has of its rule. */
type RuleMetadata = Pick<AnyRule, 'id' | 'effects' | 'certainty' | 'appliesTo'>

/** A report with the rule's own facts beside it; about `subject` where it does not say. */
export function createFinding(rule: RuleMetadata, violation: Violation, subject: readonly Entity[]): RawFinding {
  const effect = violation.effect ?? rule.effects[0]
  const appliesTo = violation.appliesTo ?? rule.appliesTo
  return {
    rule: rule.id,
    severity: severityByEffect[effect],
    effect,
    certainty: violation.certainty ?? rule.certainty,
    ...(appliesTo === undefined ? {} : { appliesTo }),
    message: sanitizeMessage(violation.message),
    span: violation.span,
    related: (violation.related ?? []).map(({ span, message }) => ({ span, message: sanitizeMessage(message) })),
    entities: violation.entities && violation.entities.length > 0 ? violation.entities : subject,
    relatedEntities: violation.relatedEntities ?? [],
    ...(violation.cause === undefined ? {} : { cause: violation.cause }),
    fixes: context => buildFixes(rule.id, violation, context),
  }
}

/** A fix that throws while it is made is a fault of Foretell: the finding stands without it, and it is said. */
function buildFixes(rule: string, { fixes }: Violation, context: FixContext): readonly Fix[] {
  try {
    // What changes nothing would be applied for ever.
    const effective = (fixes?.(context) ?? []).filter(({ edits }) =>
      edits.some(({ span, newText }) => getSpanText(span) !== newText),
    )
    const writable = effective.filter(({ edits }) => !edits.some(({ newText }) => containsRedactedKey(newText)))
    return writable.map(fix => ({ ...fix, title: sanitizeMessage(fix.title) }))
  } catch {
    context.onFixError(rule)
    return []
  }
}

/** Findings with their names. In the order given: equal ones are numbered by it. */
export function identifyFindings(groups: readonly FindingGroup[], resolver: EntityResolver): readonly Finding[] {
  const counts = new Map<string, number>()
  const withFixes = (finding: RawFinding): Occurrence => ({ ...finding, fixes: lazy(() => finding.fixes(resolver)) })
  return groups.map(({ occurrences: [primary, ...others], sharedEntity }) => {
    const first = withFixes(primary)
    const occurrences = [first, ...others.map(withFixes)] as const
    const sharedName = sharedEntity && resolver.getName(sharedEntity)
    const baseId = `${first.rule} ${sharedName ?? joinNames(listCommonNames(occurrences, resolver))}`.trimEnd()
    const ordinal = (counts.get(baseId) ?? 0) + 1
    counts.set(baseId, ordinal)
    return {
      ...first,
      occurrences,
      fixes: occurrences.length === 1 ? first.fixes : lazy(() => mergeFixes(occurrences)),
      id: ordinal === 1 ? baseId : `${baseId} ${ordinal}`,
      names: () => [...new Set(occurrences.flatMap(occurrence => listFindingEntityNames(occurrence, resolver)))],
    }
  })
}

/** Of what a finding is about, then of what it concerns. */
export function listFindingEntityNames(
  { entities, relatedEntities }: RawFinding,
  resolver: EntityResolver,
): readonly string[] {
  return [...resolver.listNames(entities), ...resolver.listNames(relatedEntities)]
}

/** A cluster's finding may be about thousands of nodes, and is named anew with every edit. */
const joinNames = memoize((names: readonly string[]) => names.join(' '))

/** What all places of a finding are about: the first thing of each under one name, then the second. */
function listCommonNames(occurrences: readonly RawFinding[], resolver: EntityResolver): readonly string[] {
  const lists = occurrences.map(({ entities }) => resolver.listNames(entities))
  if (lists.length === 1) return lists[0]!
  const minLength = Math.min(...lists.map(({ length }) => length))
  return Array.from({ length: minLength }, (_, index) => generalizeEntityNames(lists.map(list => list[index]!)))
}

/** What mends the first place, together with what mends the others in the same way. */
function mergeFixes(occurrences: readonly Occurrence[]): readonly Fix[] {
  const [first, ...others] = occurrences.map(occurrence => occurrence.fixes())
  return first!.map((fix, index) => {
    const matching = others.flatMap(fixes => {
      const match = fixes.find(({ title }) => title === fix.title) ?? fixes[index]
      return match && match.safe === fix.safe ? [match] : []
    })
    const edits = new Map(
      [fix, ...matching].flatMap(part =>
        part.edits.map(edit => [`${edit.span.file.path}\n${edit.span.start}`, edit] as const),
      ),
    )
    const hasSameTitle = matching.every(({ title }) => title === fix.title)
    const title = hasSameTitle ? fix.title : `${fix.title}, and likewise in ${pluralize(matching.length, 'more place')}`
    return { title, safe: fix.safe, edits: [...edits.values()] }
  })
}

/** Longer than any message that a person reads: what quotes a file of one long line is cut in its middle. */
const maxMessageLength = 1000

/**
 * What a rule says, as every face may show it: rules quote what stands in a file, and that may be a key in a wrong
 * field.
 */
function sanitizeMessage(message: string): string {
  return truncateMessage(redactMessage(message))
}

function truncateMessage(message: string): string {
  if (message.length <= maxMessageLength) return message
  return `${message.slice(0, maxMessageLength / 2)} … ${message.slice(-maxMessageLength / 4)}`
}
