/**
 * Reproduces the server's validation of CREATE and ALTER for tables and materialized views. Returns the rejected
 * options with the reasons.
 */

import { isSince } from '../../catalog/cassandra-version.ts'
import { cqlFalseValues, cqlTrueValues, maxKeyspaceNameLength } from '../../catalog/cql-replication.ts'
import {
  acceptsTableOption,
  defaultIndexIntervals,
  findTableOption,
  longTableNamesSince,
  type TableOptionType,
} from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import type { Span } from '../../source/span.ts'
import { parseJavaDouble, parseJavaInteger } from '../../strings/java-number.ts'
import { hasTemplatedColumns } from '../../syntax/cql/placeholders.ts'
import type { CqlConstant, CqlMap, CqlProperty, CqlTableStatement } from '../../syntax/cql/syntax-tree.ts'
import { findCqlProperty } from './replication-map.ts'
import { isValidSpeculativeRetry } from './speculative-retry.ts'
import { type ExpectedCqlMapValue, type KnownCqlMapOptions, validateCqlTableMap } from './validate-table-maps.ts'

export type CqlTableErrorKind =
  | 'unknown-option'
  | 'removed-option'
  | 'option-from-another-release'
  | 'bad-value'
  | 'unknown-map-option'
  | 'no-primary-key'
  | 'unknown-key-column'
  | 'clustering-order'
  | 'static-without-clustering'
  | 'long-name'

/** The values that an option would accept instead of the rejected one. */
export type ExpectedTableOptionValue =
  | { readonly kind: 'map' | 'single-value' | 'boolean' }
  | { readonly kind: 'integer'; readonly min: number; readonly max: number }
  /** If `above` is true, the minimum is exclusive. */
  | { readonly kind: 'number'; readonly min: number; readonly max: number; readonly above: boolean }
  | { readonly kind: 'words'; readonly words: readonly string[] }
  | { readonly kind: 'speculation'; readonly series: VersionSeries }
  | ExpectedCqlMapValue

export interface CqlTableError {
  readonly kind: CqlTableErrorKind
  readonly span: Span
  /** The option or name that the error is about. */
  readonly option: string
  /** The rejected key within the option's map. */
  readonly key?: string
  readonly keySpan?: Span
  /** The rejected value. */
  readonly value?: string
  /** For an invalid value, what would be accepted. */
  readonly expected?: ExpectedTableOptionValue
  /** The successor of a removed option. */
  readonly replacement?: string
  readonly property?: CqlProperty
  /** For an unknown key of a map, the valid keys. */
  readonly knownOptions?: KnownCqlMapOptions
}

/** Returns the errors that the version raises for a table statement, as far as the statement alone proves them. */
export function validateTableStatement(statement: CqlTableStatement, series: VersionSeries): readonly CqlTableError[] {
  return [
    ...validateNameAndKey(statement, series),
    ...validateKeyColumns(statement),
    ...statement.properties.flatMap(property => validateOption(property, statement, series)),
    ...validateIndexIntervals(statement),
  ]
}

function validateNameAndKey(statement: CqlTableStatement, series: VersionSeries): readonly CqlTableError[] {
  const { kind, name, columns, partitionKey } = statement
  if (kind !== 'create-table' || !name) return []
  const errors: CqlTableError[] = []
  if (columns.length > 0 && partitionKey.length === 0 && !hasTemplatedColumns(statement))
    errors.push({ kind: 'no-primary-key', span: name.span, option: name.text })
  if (!name.placeholder && name.text.length > maxKeyspaceNameLength && !isSince(series, longTableNamesSince))
    errors.push({ kind: 'long-name', span: name.span, option: name.text })
  return errors
}

function validateOption(
  property: CqlProperty,
  { properties }: CqlTableStatement,
  series: VersionSeries,
): readonly CqlTableError[] {
  const { name, value } = property
  const option = name.value
  if (!acceptsTableOption(option, series)) {
    const replacement = findTableOption(option)?.successor
    const kind = classifyUnsupportedOption(option, series)
    return [{ kind, span: name.span, option, property, ...omitUndefined({ replacement }) }]
  }
  const spec = findTableOption(option)!.value
  if (!value || spec.kind === 'any') return []
  if (value.kind === 'map' && acceptsMap(spec))
    return validateCqlTableMap(option, value, series)
      .filter(({ key, value, knownOptions }) => knownOptions || !isOverriddenCrcChance(key, value, properties))
      .map(error => ({ kind: error.knownOptions ? 'unknown-map-option' : 'bad-value', option, property, ...error }))
  const expected = validateValue(value, spec, series)
  const text = value.kind === 'map' ? '{…}' : value.text
  return expected ? [{ kind: 'bad-value', span: value.span, option, value: text, expected, property }] : []
}

const acceptsMap = ({ kind }: TableOptionType): boolean => kind === 'map' || kind === 'words-or-map'

/** Checks whether the table's own `crc_check_chance` overrides the legacy option in its compression map. */
function isOverriddenCrcChance(key: string | undefined, value: string, properties: readonly CqlProperty[]): boolean {
  return (
    key === 'crc_check_chance' &&
    findCqlProperty(properties, 'crc_check_chance') !== undefined &&
    parseJavaDouble(value) !== undefined
  )
}

function classifyUnsupportedOption(option: string, series: VersionSeries): CqlTableErrorKind {
  const definition = findTableOption(option)
  if (!definition) return 'unknown-option'
  return definition.until !== undefined && isSince(series, definition.until)
    ? 'removed-option'
    : 'option-from-another-release'
}

/** Checks that the index intervals are in order. This also applies to ALTER, with the defaults for omitted options. */
function validateIndexIntervals({ properties }: CqlTableStatement): readonly CqlTableError[] {
  const [minProperty, maxProperty] = ['min_index_interval', 'max_index_interval'].map(name =>
    findCqlProperty(properties, name),
  )
  const min = minProperty ? readInteger(minProperty) : defaultIndexIntervals.min
  const max = maxProperty ? readInteger(maxProperty) : defaultIndexIntervals.max
  if (min === undefined || max === undefined || min < 1 || max >= min) return []
  const property = (maxProperty ?? minProperty)!
  return [
    {
      kind: 'bad-value',
      span: property.value!.span,
      option: property.name.value,
      value: String(maxProperty ? max : min),
      expected: maxProperty
        ? { kind: 'compared', relation: 'from', option: 'min_index_interval', value: min }
        : { kind: 'compared', relation: 'to', option: 'max_index_interval', value: max },
    },
  ]
}

/**
 * Validates the columns named by the primary key and CLUSTERING ORDER BY. These checks are the same in every version.
 */
function validateKeyColumns(statement: CqlTableStatement): readonly CqlTableError[] {
  const { kind, columns, partitionKey, clusteringKey } = statement
  if (kind !== 'create-table' || columns.length === 0 || partitionKey.length === 0 || hasTemplatedColumns(statement))
    return []
  const errors: CqlTableError[] = []
  const columnNames = new Set(columns.map(({ name }) => name.text))
  for (const { text, span } of [...partitionKey, ...clusteringKey])
    if (!columnNames.has(text)) errors.push({ kind: 'unknown-key-column', span, option: text })
  const misplaced = statement.clusteringOrder.findIndex(({ text }, i) => text !== clusteringKey[i]?.text)
  if (misplaced >= 0) {
    const { text, span } = statement.clusteringOrder[misplaced]!
    errors.push({ kind: 'clustering-order', span, option: text })
  }
  const staticColumn = columns.find(({ isStatic }) => isStatic)
  if (staticColumn && clusteringKey.length === 0)
    errors.push({ kind: 'static-without-clustering', span: staticColumn.name.span, option: staticColumn.name.text })
  return errors
}

function readInteger({ value }: CqlProperty): number | undefined {
  return value?.kind === 'constant' && !value.placeholder ? parseJavaInteger(value.text, 32) : undefined
}

/** Returns what an option expects if its value is invalid. Returns undefined if the value is valid or unknown. */
function validateValue(
  value: CqlConstant | CqlMap,
  spec: TableOptionType,
  series: VersionSeries,
): ExpectedTableOptionValue | undefined {
  if (value.kind === 'map') return { kind: 'single-value' }
  if (value.placeholder) return undefined
  return spec.kind === 'map' ? { kind: 'map' } : validateConstant(value.text, spec, series)
}

/** Returns what the option expects if `text` is not valid for it, and undefined otherwise. */
function validateConstant(
  text: string,
  spec: TableOptionType,
  series: VersionSeries,
): ExpectedTableOptionValue | undefined {
  switch (spec.kind) {
    case 'integer':
      return validateInteger(text, spec.min ?? -2_147_483_648, spec.max ?? 2_147_483_647)
    case 'number':
      return validateNumber(text, spec, series)
    case 'boolean':
      // Before 4.0, any text is accepted as a boolean.
      return !isSince(series, '4.0') || isBooleanKeyword(text.toLowerCase()) ? undefined : { kind: 'boolean' }
    case 'words':
    case 'words-or-map': {
      const keyword = (spec.kind === 'words' ? text : text.trim()).toLowerCase()
      const isValid = spec.words.includes(keyword) || (spec.kind === 'words' && spec.unchecked?.test(text))
      return isValid ? undefined : { kind: 'words', words: spec.words }
    }
    case 'speculation':
      return isValidSpeculativeRetry(text, series) ? undefined : { kind: 'speculation', series }
    default:
      return undefined
  }
}

function validateInteger(text: string, min: number, max: number): ExpectedTableOptionValue | undefined {
  const number = parseJavaInteger(text, 32)
  return number !== undefined && number >= min && number <= max ? undefined : { kind: 'integer', min, max }
}

/** Validates a number. Bounds are compared as in Java, so NaN is within any bounds. */
function validateNumber(
  text: string,
  { min, max, exclusiveMin = false, unset }: TableOptionType & { readonly kind: 'number' },
  series: VersionSeries,
): ExpectedTableOptionValue | undefined {
  const number = parseJavaDouble(text)
  if (unset && number === unset[0] && isSince(series, unset[1])) return undefined
  const isOutOfRange = number === undefined || number > max || (exclusiveMin ? number <= min : number < min)
  return isOutOfRange ? { kind: 'number', min, max, above: exclusiveMin } : undefined
}

function isBooleanKeyword(keyword: string): boolean {
  return cqlTrueValues.has(keyword) || cqlFalseValues.has(keyword)
}
