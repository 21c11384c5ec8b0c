/**
 * Names the next CQL migration in the naming scheme of the repository. A plan never edits a script that has run: the
 * edit would not reach the cluster, and migration tools reject a file whose checksum has changed.
 */

import { parseSeriesFolder, parseSeriesName, type SeriesName } from '../../model/keyspace/script-series.ts'
import { baseName, dirName, joinPath } from '../../source/source-file.ts'

function compareVersions(a: SeriesName, b: SeriesName): number {
  const [left = [], right = []] = [a, b].map(({ version }) => version.split(/\D/).map(BigInt))
  const index = left.findIndex((part, i) => part !== right[i])
  if (index < 0) return left.length - right.length
  return left[index]! > (right[index] ?? -1n) ? 1 : -1
}

/** Returns the name that follows the highest one in the series of `anchor`. */
function continueSeries(anchor: SeriesName, siblings: readonly string[]): string {
  const series = siblings.flatMap(name => parseSeriesName(name) ?? []).filter(({ prefix }) => prefix === anchor.prefix)
  const { prefix, version, separator, description } = [anchor, ...series].toSorted(compareVersions).at(-1)!
  const last = version.split(/\D/).at(-1)!
  const next = version.slice(0, -last.length) + String(BigInt(last) + 1n).padStart(last.length, '0')
  const usesHyphens = description.includes('-') || (separator === '-' && !description.includes('_'))
  const suffix = separator === '' ? '' : `${separator}alter${usesHyphens ? '-' : '_'}replication`
  return prefix + next + suffix + anchor.extension
}

/** Returns the path of a script that runs after the script `anchor`. `paths` are the files that exist. */
export function findNextMigrationPath(anchor: string, paths: readonly string[]): string {
  const [folder, name] = [dirName(anchor), baseName(anchor)]
  const listNames = (parent: string, all: readonly string[]) =>
    all.filter(path => dirName(path) === parent).map(baseName)
  const numbered = parseSeriesName(name)
  if (numbered) return joinPath(folder, continueSeries(numbered, listNames(folder, paths)))
  const numberedFolder = parseSeriesFolder(anchor)
  if (numberedFolder) {
    const parent = dirName(folder)
    return joinPath(joinPath(parent, continueSeries(numberedFolder, listNames(parent, paths.map(dirName)))), name)
  }
  const dot = name.lastIndexOf('.')
  const [stem, extension] = dot > 0 ? [name.slice(0, dot), name.slice(dot)] : [name, '.cql']
  const first = { prefix: `${stem}_`, version: '000', separator: '_', description: '', extension }
  return joinPath(folder, continueSeries(first, listNames(folder, paths)))
}

/** Returns the comment that dbmate, goose or sql-migrate needs at the top of a migration, if `text` has one. */
export function findMigrationHeader(text: string): string {
  const header = /^--[ \t]{0,9}(?:migrate:up|\+goose up|\+migrate up)\b/im.exec(text)?.[0]
  return header === undefined ? '' : `${header}\n`
}
