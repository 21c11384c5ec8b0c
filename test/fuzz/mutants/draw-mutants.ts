/** Chooses what to mutate: the lines that a patch adds, and a seeded sample of mutants. */
import { createHash } from 'node:crypto'
import { relative } from 'node:path'
import { parsePatch } from 'diff'

/** Lines and columns count from 0. */
interface Position {
  readonly line: number
  readonly column: number
}

export interface Range {
  readonly start: Position
  readonly end: Position
}

export interface Mutant {
  readonly fileName: string
  readonly location: Range
  readonly replacement: string
}

/** Reads the output of `git diff --unified=0 --no-prefix`. */
export function listAddedLines(patch: string): ReadonlyMap<string, readonly Range[]> {
  const files = parsePatch(patch).map(({ newFileName = '', hunks }) => {
    const ranges = hunks
      .filter(({ newLines }) => newLines > 0)
      .map(({ newStart, newLines }) => ({
        start: { line: newStart - 1, column: 0 },
        end: { line: newStart + newLines - 1, column: 0 },
      }))
    return [newFileName, ranges] as const
  })
  return new Map(files.filter(([path, ranges]) => /\.tsx?$/.test(path) && ranges.length > 0))
}

/**
 * Returns the option `mutate` of Stryker, which takes long for each range. So a file gets one range around all its
 * mutants, and the runner skips the others in between.
 */
export function listRanges(mutants: readonly Mutant[]): readonly string[] {
  return [...new Set(mutants.map(({ fileName }) => fileName))].map(path => {
    const lines = mutants
      .filter(({ fileName }) => fileName === path)
      .flatMap(({ location: { start, end } }) => [start.line + 1, end.line + 1])
    return `${path}:${Math.min(...lines)}-${Math.max(...lines)}`
  })
}

/** Stryker's runners work in a copy of the project, so the key starts below the root. */
export function getMutantKey({ fileName, location: { start, end }, replacement }: Mutant): string {
  const path = relative('.', fileName).replaceAll('\\', '/').replaceAll('../', '')
  return `${path}:${start.line}:${start.column}-${end.line}:${end.column} ${replacement}`
}

/** The sample depends only on the seed and on the mutants, and a larger one contains a smaller one. */
export function drawMutants(mutants: readonly Mutant[], size: number, seed: string): readonly Mutant[] {
  return mutants
    .map(mutant => ({
      mutant,
      rank: createHash('sha256')
        .update(`${seed} ${getMutantKey(mutant)}`)
        .digest('hex'),
    }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .slice(0, size)
    .map(({ mutant }) => mutant)
}
