/**
 * Losses that a keyspace survives no more after an edit, and those that it survives from now on: what a reviewer reads
 * of hundreds of differences. Levels and clients with one answer share a line.
 */
import type { ResilienceChange } from '../changes/resilience-changes.ts'
import { formatList } from '../format/words.ts'

export interface ToleranceChange {
  readonly keyspaces: readonly string[]
  readonly levels: readonly string[]
  readonly clients: readonly string[]
  readonly isRegression: boolean
  /** Reads that fail with nothing lost, or did so before: no number of things says more. */
  readonly changesAvailability: boolean
  /** `nodes`, `racks` …; empty where `isAll`. */
  readonly unit: string
  /** How many of them may be lost: `2`, `any number`. */
  readonly before: string
  readonly after: string
}

/** The others tolerate more or less alike, and few ask at them. */
const reportedLevels: ReadonlySet<string> = new Set(['LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM'])

/** Losses first. Reads stand for writes, which need as many. */
export function summarizeToleranceChanges(changes: readonly ResilienceChange[]): readonly ToleranceChange[] {
  const significant = changes.filter(
    change => change.operation === 'read' && reportedLevels.has(change.level) && isSignificant(change),
  )
  const unmerged = significant.map(({ keyspace, level, clientDatacenter, unit, before, after }): ToleranceChange => {
    const changesAvailability = before === 0 || after === 0
    return {
      keyspaces: [keyspace],
      levels: [level],
      clients: [clientDatacenter],
      isRegression: toComparableSize(after) < toComparableSize(before),
      changesAvailability,
      unit: changesAvailability ? '' : unit,
      before: changesAvailability ? '' : formatTolerance(before),
      after: changesAvailability ? '' : formatTolerance(after),
    }
  })
  const merged = (['clients', 'levels', 'keyspaces'] as const).reduce(mergeByField, unmerged)
  const getRank = ({ isRegression, changesAvailability }: ToleranceChange) =>
    (isRegression ? 0 : 2) + (changesAvailability ? 0 : 1)
  return [...merged].sort((a, b) => getRank(a) - getRank(b))
}

/** Lines that differ in one field only are one line, which is true of all that it names. */
function mergeByField(
  lines: readonly ToleranceChange[],
  field: 'clients' | 'levels' | 'keyspaces',
): readonly ToleranceChange[] {
  const groups = new Map<string, ToleranceChange>()
  for (const line of lines) {
    const key = JSON.stringify({ ...line, [field]: undefined })
    const existing = groups.get(key)
    groups.set(key, existing ? { ...existing, [field]: [...new Set([...existing[field], ...line[field]])] } : line)
  }
  return [...groups.values()]
}

/** `shop at QUORUM from east: nodes that may be lost 2 → 1`. */
export function describeToleranceChange({
  keyspaces,
  levels,
  clients,
  isRegression,
  changesAvailability,
  unit,
  before,
  after,
}: ToleranceChange): string {
  const requests = `${formatList(keyspaces)} at ${formatList(levels)} from ${formatList(clients)}`
  if (changesAvailability)
    return `reads of ${requests} ${isRegression ? 'fail with nothing lost' : 'are served from now on'}`
  return `${requests}: ${unit} that may be lost ${before} → ${after}`
}

/** Of many tunnels two more or less say nothing; that a single one is enough does. */
function isSignificant({ unit, before, after }: ResilienceChange): boolean {
  return (unit !== 'tunnels' && unit !== 'gateways') || toComparableSize(before) > 1 !== toComparableSize(after) > 1
}

const toComparableSize = (cutSize: number | null) => cutSize ?? Number.POSITIVE_INFINITY

function formatTolerance(cutSize: number | null): string {
  return cutSize === null ? 'any number' : String(cutSize - 1)
}
