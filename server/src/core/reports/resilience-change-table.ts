/**
 * Losses that a keyspace survives no more after an edit, and those that it survives from now on: what a reviewer reads
 * of hundreds of differences. Levels and clients with one answer share a line.
 */
import type { ResilienceChange } from '../changes/resilience-changes.ts'
import { list } from '../format/words.ts'

export interface ToleranceLine {
  readonly keyspaces: readonly string[]
  readonly levels: readonly string[]
  readonly clients: readonly string[]
  readonly isLoss: boolean
  /** Reads that fail with nothing lost, or did so before: no number of things says more. */
  readonly isAll: boolean
  /** `nodes`, `racks` …; empty where `isAll`. */
  readonly unit: string
  /** How many of them may be lost: `2`, `any number`. */
  readonly before: string
  readonly after: string
}

/** The others tolerate more or less alike, and few ask at them. */
const usualLevels: ReadonlySet<string> = new Set(['LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM'])

/** Losses first. Reads stand for writes, which need as many. */
export function toleranceLines(changes: readonly ResilienceChange[]): readonly ToleranceLine[] {
  const telling = changes.filter(
    change => change.operation === 'read' && usualLevels.has(change.level) && isTelling(change),
  )
  const single = telling.map(({ keyspace, level, clientDatacenter, unit, before, after }): ToleranceLine => {
    const isAll = before === 0 || after === 0
    return {
      keyspaces: [keyspace],
      levels: [level],
      clients: [clientDatacenter],
      isLoss: strength(after) < strength(before),
      isAll,
      unit: isAll ? '' : unit,
      before: isAll ? '' : tolerated(before),
      after: isAll ? '' : tolerated(after),
    }
  })
  const merged = (['clients', 'levels', 'keyspaces'] as const).reduce(withOneField, single)
  const weight = ({ isLoss, isAll }: ToleranceLine) => (isLoss ? 0 : 2) + (isAll ? 0 : 1)
  return [...merged].sort((a, b) => weight(a) - weight(b))
}

/** Lines that differ in one field only are one line, which is true of all that it names. */
function withOneField(
  lines: readonly ToleranceLine[],
  field: 'clients' | 'levels' | 'keyspaces',
): readonly ToleranceLine[] {
  const groups = new Map<string, ToleranceLine>()
  for (const line of lines) {
    const key = JSON.stringify({ ...line, [field]: undefined })
    const known = groups.get(key)
    groups.set(key, known ? { ...known, [field]: [...new Set([...known[field], ...line[field]])] } : line)
  }
  return [...groups.values()]
}

/** `shop at QUORUM from east: nodes that may be lost 2 → 1`. */
export function toleranceText({
  keyspaces,
  levels,
  clients,
  isLoss,
  isAll,
  unit,
  before,
  after,
}: ToleranceLine): string {
  const requests = `${list(keyspaces)} at ${list(levels)} from ${list(clients)}`
  if (isAll) return `reads of ${requests} ${isLoss ? 'fail with nothing lost' : 'are served from now on'}`
  return `${requests}: ${unit} that may be lost ${before} → ${after}`
}

/** Of many tunnels two more or less say nothing; that a single one is enough does. */
function isTelling({ unit, before, after }: ResilienceChange): boolean {
  return (unit !== 'tunnels' && unit !== 'gateways') || strength(before) > 1 !== strength(after) > 1
}

const strength = (smallestFatal: number | null) => smallestFatal ?? Number.POSITIVE_INFINITY

function tolerated(smallestFatal: number | null): string {
  return smallestFatal === null ? 'any number' : String(smallestFatal - 1)
}
