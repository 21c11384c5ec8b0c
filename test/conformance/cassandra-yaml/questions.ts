/**
 * The committed questions and what Cassandra answered: properties × values, combinations, files of real repositories.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { VersionSeries } from '../../../server/src/core/catalog/releases/release-lines.ts'

const directory = import.meta.dirname
const readDataFile = (name: string): string => readFileSync(join(directory, name), 'utf8')

export interface RecordedCase {
  readonly name: string
  readonly yaml: string
  /** A accepted, L refused while loading, S refused at the start, R refused. */
  readonly verdict: string
}

/** Plain values of every property; lists, blocks and tags of one property of each type. */
const grids = [
  { values: 'values.json', verdicts: (series: VersionSeries) => `verdicts-${series}.json` },
  { values: 'shapes.json', verdicts: (series: VersionSeries) => `shape-verdicts-${series}.json` },
]

/** A property alone on top of a file that the line accepts. `-`: decided by the host, not asked. */
export function* loadPropertyCases(series: VersionSeries): Iterable<RecordedCase> {
  const base = readDataFile(`base-${series}.yaml`)
  for (const grid of grids) {
    const values = JSON.parse(readDataFile(grid.values)) as string[]
    const verdicts = JSON.parse(readDataFile(grid.verdicts(series))) as Record<string, string>
    for (const [key, letters] of Object.entries(verdicts)) {
      const rest = removeKey(base, key)
      for (const [i, value] of values.entries()) {
        // A key that is refused whatever its value need not be asked with each.
        if (letters === 'unknown' && i % 11 !== 0) continue
        const verdict = letters === 'unknown' ? 'L' : letters[i]!
        if (verdict !== '-') yield { name: `${key}: ${value}`, yaml: `${rest}\n${key}: ${value}\n`, verdict }
      }
    }
  }
}

/** Strategies of retries, on top of a file that 6.0 accepts. */
export function* loadRetryCases(): Iterable<RecordedCase> {
  const base = readDataFile('base-6.0.yaml')
  const results = JSON.parse(readDataFile('retry-strategies.json')) as Record<'accepted' | 'refused', readonly string[]>
  for (const result of ['accepted', 'refused'] as const)
    for (const text of results[result])
      yield {
        name: text,
        yaml: `${base}\naccord:\n  retry_syncpoint: ${JSON.stringify(text)}\n`,
        verdict: result === 'accepted' ? 'A' : 'L',
      }
}

/** The base with a key and its block taken out. */
export function removeKey(base: string, key: string): string {
  const kept: string[] = []
  let inside = false
  for (const line of base.split('\n')) {
    if (line.startsWith(`${key}:`)) inside = true
    else if (!inside || !/^\s/.test(line)) {
      inside = false
      kept.push(line)
    }
  }
  return kept.join('\n')
}

/** Whole files: combinations of settings, and files of real repositories without their comments. */
export function* loadFileCases(
  file: 'combinations.jsonl' | 'corpus.jsonl',
  series: VersionSeries,
): Iterable<RecordedCase> {
  for (const row of readDataFile(file).trim().split('\n')) {
    const {
      name,
      file: path,
      verdicts,
      yaml,
    } = JSON.parse(row) as { name?: string; file?: string; verdicts: Record<string, string>; yaml: string }
    const verdict = verdicts[series]
    if (verdict !== undefined) yield { name: name ?? path ?? '', yaml, verdict }
  }
}
