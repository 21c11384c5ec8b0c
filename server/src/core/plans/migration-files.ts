/**
 * Names the next CQL migration in the naming scheme of the repository. A plan never edits a script that has run: the
 * edit would not reach the cluster, and migration tools reject a file whose checksum has changed.
 */

import { baseName, dirName, joinPath } from '../source/source-file.ts'

/** A name such as `V1_2__add_orders.cql`, in its parts. */
interface MigrationName {
  readonly prefix: string
  /** One number, or several with separators. */
  readonly version: string
  readonly separator: string
  readonly description: string
  /** Includes a direction, as in `.up.cql`. */
  readonly extension: string
}

function parseMigrationName(name: string): MigrationName | undefined {
  const extension = /(?:\.up|\.down)?\.[a-z]{1,8}$/i.exec(name)?.[0] ?? ''
  const stem = name.slice(0, name.length - extension.length)
  const match = /(?<=^|[._-]|^v|[._-]v)(\d{1,20}(?:[._-]\d{1,20}){0,6})([._-]{1,2}|$)/i.exec(stem)
  if (!match) return undefined
  const [text, version = '', separator = ''] = match
  return {
    prefix: stem.slice(0, match.index),
    version,
    separator,
    description: stem.slice(match.index + text.length),
    extension,
  }
}

function compareVersions(a: MigrationName, b: MigrationName): number {
  const [left = [], right = []] = [a, b].map(({ version }) => version.split(/\D/).map(BigInt))
  const index = left.findIndex((part, i) => part !== right[i])
  if (index < 0) return left.length - right.length
  return left[index]! > (right[index] ?? -1n) ? 1 : -1
}

/** Returns the name that follows the highest one in the series of `anchor`. */
function continueSeries(anchor: MigrationName, siblings: readonly string[]): string {
  const series = siblings
    .flatMap(name => parseMigrationName(name) ?? [])
    .filter(({ prefix }) => prefix === anchor.prefix)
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
  const numbered = parseMigrationName(name)
  if (numbered) return joinPath(folder, continueSeries(numbered, listNames(folder, paths)))
  // Some tools keep each migration in its own folder, as in `003_orders/up.cql`.
  const numberedFolder = /^(?:up|migration)\./.test(name) ? parseMigrationName(baseName(folder)) : undefined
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
