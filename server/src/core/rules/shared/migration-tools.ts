/** What the rules about migration tools share. */

import { type MigrationToolName, migrationTools } from '../../catalog/migration-tools.ts'
import { readToolName, type ToolRun } from '../../model/keyspace/tool-runs.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'

export const toolMeasurement = 'Measured with Flyway 11.14.1, golang-migrate 4.18.3 and cassandra-migration 2.6.1'

/** How to make a migration tool accept a script that was edited after it had run. */
export function describeChecksumUpdate(tool: MigrationToolName | undefined): string {
  const command = tool && migrationTools[tool].repairCommand
  return command
    ? `run \`${command}\` on each cluster before its next migration`
    : 'update its checksum on each cluster, if your migration tool stores one'
}

export const describeToolSource = ({ tool, source }: ToolRun): string =>
  source ? `${source} gives this folder to ${tool}.` : `The names in this folder follow the scheme of ${tool}.`

export const locateRestOfLine = (file: SourceFile, start: number): Span =>
  createSpan(file, start, start + file.text.slice(start).search(/[\r\n]|$/))

/** A finding about a whole script is on the first line of its first statement. */
export function locateScript({ file, statements, dataExtents }: ParsedCql): Span {
  const starts = [statements[0]?.span.start, dataExtents[1]].filter(start => start !== undefined)
  return locateRestOfLine(file, starts.length > 0 ? Math.min(...starts) : 0)
}

/** Finds the script with the highest version, among those that the tool runs. */
export function findLastScript(run: ToolRun, paths: readonly string[]): string | undefined {
  const getVersion = (path: string) => readToolName(run, path)!.version
  return paths
    .filter(path => readToolName(run, path)?.isRollback === false)
    .sort((a, b) => compareNaturally(getVersion(a), getVersion(b)))
    .at(-1)
}

/** Returns the version after that of a script, with the same leading zeros. */
export function formatNextVersion({ tool }: ToolRun, last: string | undefined): string {
  const digits = migrationTools[tool].namePattern.exec(baseName(last ?? ''))?.[1] ?? '0'
  const number = digits.split(/[._]/).at(-1)!
  return digits.slice(0, digits.length - number.length) + String(BigInt(number) + 1n).padStart(number.length, '0')
}
