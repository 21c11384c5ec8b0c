/**
 * Loads the cassandra.yaml test cases with Cassandra's results: properties × values, combinations of settings, and
 * whole files.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'

const directory = import.meta.dirname
const readDataFile = (name: string): string => readFileSync(join(directory, name), 'utf8')

export interface RecordedCase {
  readonly name: string
  readonly yaml: string
  /** A: accepted. L: rejected while loading. S: rejected at startup. R: rejected at either stage. */
  readonly verdict: string
}

/** Two grids: scalar values for every property, and lists, mappings and tags for one property of each type. */
const grids = [
  { values: 'values.json', verdicts: (series: VersionSeries) => `verdicts-${series}.json` },
  { values: 'shapes.json', verdicts: (series: VersionSeries) => `shape-verdicts-${series}.json` },
]

/**
 * Yields cases that each set one property in a file that the version accepts. Cases marked `-` depend on the host and
 * are skipped.
 */
export function* loadPropertyCases(series: VersionSeries): Iterable<RecordedCase> {
  const base = readDataFile(`base-${series}.yaml`)
  for (const grid of grids) {
    const values = JSON.parse(readDataFile(grid.values)) as string[]
    const verdicts = JSON.parse(readDataFile(grid.verdicts(series))) as Record<string, string>
    for (const [key, letters] of Object.entries(verdicts)) {
      const rest = removeKey(base, key)
      for (const [i, value] of values.entries()) {
        // A key that is rejected regardless of its value does not need a case for every value.
        if (letters === 'unknown' && i % 11 !== 0) continue
        const verdict = letters === 'unknown' ? 'L' : letters[i]!
        if (verdict !== '-') yield { name: `${key}: ${value}`, yaml: `${rest}\n${key}: ${value}\n`, verdict }
      }
    }
  }
}

/** Yields cases that each add a retry strategy to a file that 6.0 accepts. */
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

/** Removes a top-level key and its nested block from a YAML text. */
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

/** A complete cassandra.yaml with Cassandra's result for each version series that it was run on. */
export interface RecordedFile {
  readonly name: string
  readonly yaml: string
  readonly verdicts: { readonly [series: string]: string }
}

function readRecordedFiles(path: string): readonly RecordedFile[] {
  return readFileSync(path, 'utf8')
    .trim()
    .split('\n')
    .map(line => {
      const { name, file, yaml, verdicts } = JSON.parse(line)
      return { name: name ?? file, yaml, verdicts }
    })
}

export function loadCommittedFiles(name: 'combinations.jsonl' | 'whole-files.jsonl'): readonly RecordedFile[] {
  return readRecordedFiles(join(directory, name))
}

/** Loads the files of public repositories. Returns none if the corpus lacks them, as a downloaded one does. */
export function loadCorpusFiles(): readonly RecordedFile[] {
  const path = process.env.FORETELL_CORPUS && resolve(process.env.FORETELL_CORPUS, 'cassandra-yaml-verdicts.jsonl')
  return path && existsSync(path) ? readRecordedFiles(path) : []
}

/** Returns the files that have a result for a version series. */
export function selectFileCases(files: readonly RecordedFile[], series: VersionSeries): readonly RecordedCase[] {
  return files.flatMap(({ name, yaml, verdicts }) =>
    verdicts[series] ? { name, yaml, verdict: verdicts[series] } : [],
  )
}
