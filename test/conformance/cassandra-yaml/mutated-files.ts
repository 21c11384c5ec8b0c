/**
 * Generates mutations of whole cassandra.yaml files, and gives Foretell's results for them. The edits come from a seed
 * and imitate those that people make, both valid and invalid. `ask-mutations.mjs` runs the same files through
 * Cassandra.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listTopLevelSettings } from '../../../server/src/core/catalog/settings-catalog.ts'
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { parseFile } from '../../../server/src/core/syntax/file-kind.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { createSeededRandom, type SeededRandom } from '../../model-check/seeded-random.ts'
import { loadCommittedFiles, loadCorpusFiles } from './recorded-cases.ts'

export interface MutatedFile {
  readonly edits: readonly string[]
  readonly text: string
}

type Edit = (lines: readonly string[], index: number, random: SeededRandom) => readonly string[]

const values = [
  ...['true', 'false', 'yes', '0', '-1', '1', '16', '3.5', '1e3', '010', '0x10', '1_000', 'null', '~', '', '[]', '{}'],
  ...['abc', '"16"', "'16'", '16 ', '10s', '10 s', '10000ms', '64MiB', '64MB', '64Mb/s', '64MiB/s', '2h', 'all', 'dc'],
  ...['127.0.0.1', '::1', '"a: b"', 'a: b', '%x', '@x', '!x', '*x', '&x 1', '- 1', '2024-01-01', 'NaN', '99999999999'],
]
const insertions = [' ', '\t', ':', '#', '"', "'", '-', ' #', ': ', '=', ',', '%']

/** Edits that change one line or a few lines. */
const edits: { readonly [name: string]: Edit } = {
  delete: (lines, index) => lines.toSpliced(index, 1),
  repeat: (lines, index) => lines.toSpliced(index, 0, lines[index]!),
  swap: (lines, index) => lines.toSpliced(index, 2, lines[index + 1] ?? '', lines[index]!),
  comment: (lines, index) => lines.with(index, `# ${lines[index]!}`),
  uncomment: (lines, index) => lines.with(index, lines[index]!.replace(/^(\s*)# ?/, '$1')),
  indent: (lines, index, { between }) => lines.with(index, ' '.repeat(between(1, 4)) + lines[index]!),
  outdent: (lines, index) => lines.with(index, lines[index]!.replace(/^ {1,2}/, '')),
  value: (lines, index, { oneOf }) =>
    lines.with(
      index,
      lines[index]!.replace(/:( .*)?$/, () => `: ${oneOf(values)}`),
    ),
  misspell: (lines, index, { between }) => {
    const line = lines[index]!
    const letter = between(0, Math.max(0, line.search(/:|$/) - 1))
    return lines.with(index, line.slice(0, letter) + line.slice(letter + 1))
  },
  insert: (lines, index, { between, oneOf }) => {
    const line = lines[index]!
    const column = between(0, line.length)
    return lines.with(index, line.slice(0, column) + oneOf(insertions) + line.slice(column))
  },
  cut: (lines, index, { between }) => lines.with(index, lines[index]!.slice(0, between(0, lines[index]!.length))),
}

/**
 * Generates mutated files. `series` selects the version whose example file is included and whose settings are added.
 */
export function generateMutatedFiles(series: VersionSeries, count: number, seed: number): readonly MutatedFile[] {
  const random = createSeededRandom(seed)
  const { between, isTrue, oneOf } = random
  const base = readFileSync(join(import.meta.dirname, `base-${series}.yaml`), 'utf8')
  const originals = [...loadCommittedFiles('whole-files.jsonl'), ...loadCorpusFiles()]
  // Prefer files that Cassandra accepts, so that most errors come from the edits.
  const accepted = originals.filter(({ verdicts }) => verdicts[series] === 'A')
  const texts = [...accepted, ...accepted, ...accepted, ...originals].map(({ yaml }) => yaml)
  texts.push(...Array<string>(Math.ceil(texts.length / 3)).fill(base))
  const settings = listTopLevelSettings(series)
  return Array.from({ length: count }, () => {
    let lines: readonly string[] = oneOf(texts).split('\n')
    const descriptions: string[] = []
    for (let remaining = between(1, 3); remaining > 0; remaining--) {
      const isNew = isTrue(1 / 4)
      const name = isNew ? 'add' : oneOf(Object.keys(edits))
      const index = between(0, lines.length - 1)
      lines = isNew ? [...lines, `${oneOf(settings)}: ${oneOf(values)}`] : edits[name]!(lines, index, random)
      descriptions.push(`${name} ${index + 1}: ${isNew ? lines.at(-1) : (lines[index] ?? '')}`)
    }
    return { edits: descriptions, text: lines.join('\n') }
  })
}

/**
 * Checks whether a text is still detected as cassandra.yaml. Edits can leave an unrecognizable fragment, which is not
 * validated.
 */
export function isRecognized(text: string): boolean {
  return parseFile({ path: 'cassandra.yaml', text }).kind === 'cassandra-yaml'
}

/** Checks whether `check --isolated --cassandra` reports the text as rejected. */
export function isRejected(text: string, series: VersionSeries): boolean {
  const versionOverride = { stated: true, series, candidates: [series] }
  const workspace = createWorkspace({ today: '2026-06-01', isolated: true, versionOverride })
  workspace.apply({ set: [{ path: 'cassandra.yaml', text }] })
  return workspace.snapshot().findings.some(({ effect }) => effect === 'refuses')
}
