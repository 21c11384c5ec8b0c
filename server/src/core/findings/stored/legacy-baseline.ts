/**
 * Applies a baseline of format version 1, whose entries are `{ rule, file, message, count }`. Messages have changed
 * since, so an entry hides up to `count` findings of its rule in its file.
 */

import { groupBy } from '../../collections/group-by.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { type Finding, type FindingOccurrence, formatMessage } from '../finding.ts'
import { listRuleIds } from '../rule-by-id.ts'

export interface LegacyBaselineEntry {
  readonly rule: string
  readonly file: string
  readonly message: string
  readonly count: number
}

export function parseLegacyEntries(findings: readonly unknown[]): readonly LegacyBaselineEntry[] {
  return findings.flatMap(entry => {
    const { rule, file, message, count } = (entry ?? {}) as Partial<Record<keyof LegacyBaselineEntry, unknown>>
    if (typeof rule !== 'string' || typeof file !== 'string' || typeof message !== 'string') return []
    return { rule, file, message, count: typeof count === 'number' ? count : 1 }
  })
}

/** Returns the findings with an occurrence that the entries do not cover, and the entries that cover nothing. */
export function applyLegacyEntries(
  findings: readonly Finding[],
  entries: readonly LegacyBaselineEntry[],
): { readonly shown: readonly Finding[]; readonly unused: readonly LegacyBaselineEntry[] } {
  const getKey = ({ rule, file }: LegacyBaselineEntry) => `${rule} ${file}`
  const entriesByKey = groupBy(entries, getKey)
  const occurrencesByKey = groupBy(
    findings.flatMap(({ occurrences }) => occurrences),
    ({ rule, span, formerSpan, formerFindings = [] }) => {
      const paths = [formerSpan ? resolveOrigin(formerSpan) : span, span].map(({ file }) => file.path)
      const keys = [
        ...listRuleIds(rule).flatMap(id => paths.map(path => `${id} ${path}`)),
        ...formerFindings.map(former => `${former.rule} ${former.span?.file.path ?? paths[0]}`),
      ]
      return keys.find(key => entriesByKey.has(key)) ?? keys[0]!
    },
  )
  const covered = new Set(
    [...occurrencesByKey].flatMap(([key, occurrences]) => selectKnown(occurrences, entriesByKey.get(key) ?? [])),
  )
  return {
    shown: findings.filter(({ occurrences }) => !occurrences.every(occurrence => covered.has(occurrence))),
    unused: entries.filter(entry => !occurrencesByKey.has(getKey(entry))),
  }
}

const splitWords = (message: string): readonly string[] => message.match(/\w+/g) ?? []

/** If there are more findings than were recorded, the known ones are those that name what the old messages named. */
function selectKnown(
  occurrences: readonly FindingOccurrence[],
  entries: readonly LegacyBaselineEntry[],
): readonly FindingOccurrence[] {
  const count = sumBy(entries, entry => Math.max(0, entry.count))
  if (count === 0 || count >= occurrences.length) return occurrences.slice(0, count)
  const knownWords = new Set(entries.flatMap(({ message }) => splitWords(message)))
  const wordCounts = groupBy(
    occurrences.flatMap(occurrence => unique(splitWords(formatMessage(occurrence)))),
    word => word,
  )
  // A word that only one message has is a name, and weighs the most.
  const computeScore = (occurrence: FindingOccurrence) =>
    sumBy(unique(splitWords(formatMessage(occurrence))), word =>
      knownWords.has(word) ? 1 / wordCounts.get(word)!.length : 0,
    )
  return occurrences
    .map(occurrence => ({ occurrence, score: computeScore(occurrence) }))
    .sort((a, b) => b.score - a.score)
    .slice(0, count)
    .map(({ occurrence }) => occurrence)
}
