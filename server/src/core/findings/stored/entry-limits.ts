/**
 * The worst severity that an entry of a baseline covers. An info and a warning of one rule may have the same id, and
 * accepting the first must not hide the second.
 *
 * The severity is that of the effect, so that raising a rule in foretell.yaml uncovers nothing.
 */

import { type FindingEffect, type Severity, severities, severityByEffect } from '../../rules/effect.ts'
import type { Finding } from '../finding.ts'
import { ruleById } from '../rule-by-id.ts'

/** The key `upTo` of a baseline, from ids to severities. An entry that it lacks has no limit. */
export type EntryLimits = ReadonlyMap<string, unknown>

const getRank = (effect: FindingEffect): number => severities.indexOf(severityByEffect[effect])

/** Returns undefined if its rule has nothing worse. */
export function findLimit({ rule, effect }: Finding): Severity | undefined {
  const canWorsen = ruleById.get(rule)?.effects.some(other => getRank(other) < getRank(effect))
  return canWorsen ? severityByEffect[effect] : undefined
}

/** 0.13.0 wrote one such pattern for the drifted lines of a host, and a numbered second one if some were warnings. */
const isPatternOfHost = (entry: string): boolean => entry.split(' ')[0] === 'drift/odd-one-out' && entry.endsWith('*')

/**
 * Returns the entries that it takes to cover a finding whose id matches `entry`. That is none if the finding is worse
 * than what was recorded, or if the limit is no severity.
 */
export function listCoveringEntries(
  entry: string,
  { effect }: Finding,
  { ids, upTo }: { readonly ids: ReadonlySet<string>; readonly upTo: EntryLimits },
): readonly string[] {
  const isHostPattern = isPatternOfHost(entry)
  const limit = upTo.get(entry) ?? (isHostPattern ? 'info' : 'error')
  if (severities.slice(0, getRank(effect) + 1).some(severity => severity === limit)) return [entry]
  return isHostPattern && ids.has(`${entry} 2`) ? [entry, `${entry} 2`] : []
}
