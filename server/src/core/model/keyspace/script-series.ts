/** Scripts that a number anywhere in their names puts in order, such as `schema.cql` and `schema_001_raise.cql`. */

import { baseName, dirName } from '../../source/source-file.ts'
import { findMigrationName, getSequence } from './migration-name.ts'

/** A name such as `V1_2__add_orders.cql`, in its parts. */
export interface SeriesName {
  readonly prefix: string
  /** One number, or several with separators. */
  readonly version: string
  readonly separator: string
  readonly description: string
  /** Includes a direction, as in `.up.cql`. */
  readonly extension: string
}

/** The number in `rf_3.cql` or `add_us-east-1.cql` is no version. */
export function parseSeriesName(name: string): SeriesName | undefined {
  const extension = /(?:\.up|\.down)?\.[a-z]{1,8}$/i.exec(name)?.[0] ?? ''
  const stem = name.slice(0, name.length - extension.length)
  const match =
    /(?<=^|[._-]|^v|[._-]v)(?<!(?:rf|factor|[_-]to|dc|east|west|central)[._-](?=[1-9]))(\d{1,20}(?:[._-]\d{1,20}){0,6})([._-]{1,2}|$)/i.exec(
      stem,
    )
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

/** Some tools keep each migration in its own folder, as in `003_orders/up.cql`. */
export const parseSeriesFolder = (path: string): SeriesName | undefined =>
  /^(?:up|migration)\./.test(baseName(path)) ? parseSeriesName(baseName(dirName(path))) : undefined

/** Returns a key that the scripts of one series share. */
export function getSeries(path: string): string {
  if (findMigrationName(path)) return getSequence(path)
  if (parseSeriesFolder(path)) return `${dirName(dirName(path))}/`
  const name = baseName(path)
  const stem = parseSeriesName(name)?.prefix.replace(/[._-]v?$/i, '') ?? name.replace(/\.(?:cql|sql|txt)$/i, '')
  return `${dirName(path)}/${stem}`
}
