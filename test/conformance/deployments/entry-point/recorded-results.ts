/**
 * Storage format for the recorded results of the real entry point. Files are stored as indexes into a table of lines,
 * because most lines repeat in many files.
 */
import { join } from 'node:path'

export interface EntryPointResult {
  /** Whether the script runs to completion. If it does not, the container stops. */
  readonly starts: boolean
  readonly yaml: string
  readonly rackdc: string
}

export const recordedResultsPath = join(process.cwd(), 'test/conformance/deployments/entry-point/answers.json')

type PackedResult = readonly [starts: 0 | 1, yaml: readonly number[], rackdc: readonly number[]]

export function packResults(results: readonly EntryPointResult[]): string {
  const lines = new Map<string, number>()
  const toIndexes = (text: string) =>
    text.split('\n').map(line => {
      if (!lines.has(line)) lines.set(line, lines.size)
      return lines.get(line)!
    })
  const rows = results.map(
    ({ starts, yaml, rackdc }): PackedResult => [starts ? 1 : 0, toIndexes(yaml), toIndexes(rackdc)],
  )
  return `{"lines":${JSON.stringify([...lines.keys()])},\n"answers":[\n${rows.map(row => JSON.stringify(row)).join(',\n')}\n]}\n`
}

export function unpackResults(text: string): readonly EntryPointResult[] {
  const { lines, answers }: { readonly lines: readonly string[]; readonly answers: readonly PackedResult[] } =
    JSON.parse(text)
  const toText = (indexes: readonly number[]) => indexes.map(index => lines[index]).join('\n')
  return answers.map(([starts, yaml, rackdc]) => ({ starts: starts === 1, yaml: toText(yaml), rackdc: toText(rackdc) }))
}
