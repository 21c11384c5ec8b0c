/**
 * Summarizes how an edit changes the failures that keyspaces tolerate, so that a reviewer need not read hundreds of
 * differences. Consistency levels, clients and kinds of failure with the same result share a line.
 */

import type { RevisionChange } from '../../changes/change.ts'
import { isRegression, type ResilienceChange } from '../../changes/resilience-changes.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'

export interface ToleranceChange {
  readonly keyspaces: readonly string[]
  readonly levels: readonly string[]
  readonly clients: readonly string[]
  readonly isRegression: boolean
  /** Whether requests fail with all nodes up, before or after the edit. Counts of failures would then add nothing. */
  readonly changesAvailability: boolean
  /** What fails, such as `node` or `rack`. Empty if `changesAvailability` is set. */
  readonly units: readonly string[]
  /** The number of units that may fail, such as `2` or `all`. */
  readonly before: string
  readonly after: string
}

/** Summarizes the changes to expected requests, with regressions first. */
export function summarizeToleranceChanges(changes: readonly ResilienceChange[]): readonly ToleranceChange[] {
  const significant = changes.filter(change => change.isExpected && isSignificant(change))
  const unmerged = significant.map((change): ToleranceChange => {
    const { keyspace, level, clientDatacenter, unit, before, after } = change
    const changesAvailability = before === 0 || after === 0
    return {
      keyspaces: [keyspace],
      levels: [level],
      clients: [clientDatacenter],
      isRegression: isRegression(change),
      changesAvailability,
      units: changesAvailability ? [] : [unit === 'datacenters' ? 'remote datacenter' : unit.slice(0, -1)],
      before: changesAvailability ? '' : formatTolerance(before),
      after: changesAvailability ? '' : formatTolerance(after),
    }
  })

  const merged = (['units', 'clients', 'levels', 'keyspaces'] as const).reduce(mergeByField, unmerged)
  return merged.toSorted((a, b) => getRank(a) - getRank(b))
}

/** Requests that never work come first, and then those that a single node or rack stops. */
function getRank({ isRegression, changesAvailability, units, after }: ToleranceChange): number {
  if (changesAvailability) return isRegression ? 0 : 4
  if (!isRegression) return 5
  if (after !== '0') return 3
  return units.includes('node') ? 1 : 2
}

export interface ToleranceLine {
  readonly isRegression: boolean
  readonly keyspaces: readonly string[]
  readonly text: string
}

/** Gives each cause one line: the new replication of a keyspace, or else the rest of the edit. */
export function describeToleranceByCause(
  resilience: readonly ResilienceChange[],
  changes: readonly RevisionChange[],
): readonly ToleranceLine[] {
  const replications = new Map(
    changes.flatMap(({ kind, key, before, after }) => (kind === 'replication' ? [[key, `${before} ${after}`]] : [])),
  )

  // Keyspaces that get the same edit share their line.
  return [...groupBy(resilience, ({ keyspace }) => replications.get(keyspace)).values()]
    .map(summarizeToleranceChanges)
    .filter(results => results.length > 0)
    .sort((a, b) => getRank(a[0]!) - getRank(b[0]!))
    .map(results => ({
      isRegression: results[0]!.isRegression,
      keyspaces: unique(results.flatMap(({ keyspaces }) => keyspaces)),
      text: describeResults(results),
    }))
}

/** Describes the worst result, and all requests that never work. Of the others, it names only what they add. */
function describeResults(results: readonly ToleranceChange[]): string {
  const shown = results.filter((result, index) => index === 0 || getRank(result) === 0)
  const others = results.filter(result => !shown.includes(result))

  const mention = (isRegression: boolean): string | false => {
    const alike = others.filter(result => result.isRegression === isRegression)
    const [keyspaces, levels] = [
      unique(alike.flatMap(({ keyspaces }) => keyspaces)),
      unique(alike.flatMap(({ levels }) => levels)),
    ]
    const isOwn = keyspaces.every(keyspace => shown[0]!.keyspaces.includes(keyspace))
    const subject = isOwn ? msg`requests at ${levels}` : msg`requests to [keyspace|keyspaces] ${keyspaces.map(code)}`
    const verb = `will${isRegression === shown[0]!.isRegression ? ' also' : ''} tolerate`
    return alike.length > 0 && `Some ${subject} ${verb} ${isRegression ? 'fewer' : 'more'} failures.`
  }
  return joinSentences(...shown.map(describeToleranceChange), mention(true), mention(false))
}

/** Merges lines that differ only in `field`. The merged line is true for every combination that it names. */
function mergeByField(
  lines: readonly ToleranceChange[],
  field: 'units' | 'clients' | 'levels' | 'keyspaces',
): readonly ToleranceChange[] {
  const groups = new Map<string, ToleranceChange>()
  for (const line of lines) {
    const key = JSON.stringify({ ...line, [field]: undefined })
    const existing = groups.get(key)
    groups.set(key, existing ? { ...existing, [field]: unique([...existing[field], ...line[field]]) } : line)
  }
  return [...groups.values()]
}

export function describeToleranceChange(change: ToleranceChange): string {
  const { keyspaces, levels, clients, units, before, after } = change
  const requests = msg`${levels} on [keyspace|keyspaces] ${keyspaces.map(code)}`
  const place = msg`for clients in ${clients}`
  if (change.changesAvailability)
    return `${requests} will ${change.isRegression ? `fail ${place}, even` : `work ${place},`} with all nodes up.`

  const failures = `${formatList(units, units.length, 'or')} ${after === '1' ? 'failure' : 'failures'}`
  return `${requests} will tolerate ${after} ${failures} instead of ${before}, ${place}.`
}

/**
 * For tunnels and gateways, a small change in a large number is not significant. It matters only whether a single
 * failure breaks the request.
 */
function isSignificant({ unit, before, after }: ResilienceChange): boolean {
  return (unit !== 'tunnels' && unit !== 'gateways') || toComparableSize(before) > 1 !== toComparableSize(after) > 1
}

const toComparableSize = (cutSize: number | null) => cutSize ?? Number.POSITIVE_INFINITY

function formatTolerance(cutSize: number | null): string {
  return cutSize === null ? 'all' : String(cutSize - 1)
}
