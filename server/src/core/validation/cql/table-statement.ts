/**
 * What the server answers to the options of CREATE and ALTER TABLE and MATERIALIZED VIEW: those it refuses, with the
 * reason.
 */
import { falseWords, longestKeyspaceName, trueWords } from '../../catalog/cql-replication.ts'
import {
  defaultIndexIntervals,
  longTableNamesSince,
  type TableOptionValue,
  tableOption,
  takesTableOption,
} from '../../catalog/cql-table-options.ts'
import { isSince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import type { Span } from '../../source/span.ts'
import { javaDouble, javaInteger } from '../../strings/java-number.ts'
import type { CqlConstant, CqlMap, CqlProperty, CqlTableStatement } from '../../syntax/cql/file.ts'
import { propertyOf } from './replication-map.ts'
import { takesSpeculation } from './speculation.ts'
import { type ExpectedInMap, judgeTableMap, type KnownOptions } from './table-maps.ts'

/** Options that 3.11 takes with a warning: deprecated ones that are not 0. */
export function deprecatedOptions({ properties }: CqlTableStatement, line: ReleaseLine): readonly CqlProperty[] {
  return properties.filter(({ name, value }) => {
    if (!tableOption(name.value)?.deprecated || !takesTableOption(name.value, line)) return false
    return value?.kind === 'constant' && !value.placeholder && Number(value.text) !== 0
  })
}

export type TableRefusalKind =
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

/** What an option takes in place of the value that is refused. */
export type ExpectedValue =
  | { readonly kind: 'map' | 'single-value' | 'boolean' }
  | { readonly kind: 'integer'; readonly least: number; readonly most: number }
  /** `above`: not the least itself. */
  | { readonly kind: 'number'; readonly least: number; readonly most: number; readonly above: boolean }
  | { readonly kind: 'words'; readonly words: readonly string[] }
  | { readonly kind: 'speculation'; readonly line: ReleaseLine }
  | ExpectedInMap

export interface TableRefusal {
  readonly kind: TableRefusalKind
  readonly at: Span
  /** The option or name. */
  readonly option: string
  /** The option inside of its map that is refused. */
  readonly key?: string
  readonly keyAt?: Span
  /** The value that is refused. */
  readonly value?: string
  /** What would be taken, of a bad value. */
  readonly expected?: ExpectedValue
  /** The name that stands or should stand in its place: a removed option's successor, a clustering column. */
  readonly instead?: string
  readonly property?: CqlProperty
  /** What there is in place of an unknown option of a map. */
  readonly known?: KnownOptions
}

/** Options of a table statement that the release refuses; only what the statement alone proves. */
export function judgeTableStatement(statement: CqlTableStatement, line: ReleaseLine): readonly TableRefusal[] {
  return [
    ...nameRefusals(statement, line),
    ...keyRefusals(statement),
    ...statement.properties.flatMap(property => optionRefusals(property, statement, line)),
    ...indexIntervalRefusals(statement),
  ]
}

function nameRefusals(statement: CqlTableStatement, line: ReleaseLine): readonly TableRefusal[] {
  const { kind, name, placeholder, columns, partitionKey } = statement
  if (kind !== 'create-table' || !name || name.placeholder) return []
  const refusals: TableRefusal[] = []
  if (!placeholder && columns.length > 0 && partitionKey.length === 0)
    refusals.push({ kind: 'no-primary-key', at: name.span, option: name.text })
  if (name.text.length > longestKeyspaceName && !isSince(line, longTableNamesSince))
    refusals.push({ kind: 'long-name', at: name.span, option: name.text })
  return refusals
}

function optionRefusals(
  property: CqlProperty,
  { properties }: CqlTableStatement,
  line: ReleaseLine,
): readonly TableRefusal[] {
  const { name, value } = property
  const option = name.value
  if (!takesTableOption(option, line)) {
    const instead = tableOption(option)?.successor
    const kind = kindOfUntakenOption(option, line)
    return [{ kind, at: name.span, option, property, ...(instead === undefined ? {} : { instead }) }]
  }
  const wants = tableOption(option)!.value
  if (!value || wants.kind === 'any') return []
  if (value.kind === 'map' && takesMap(wants))
    return judgeTableMap(option, value, line)
      .filter(({ key, value, known }) => known || !isOverruledChance(key, value, properties))
      .map(refusal => ({ kind: refusal.known ? 'unknown-map-option' : 'bad-value', option, property, ...refusal }))
  const expected = expectedInstead(value, wants, line)
  const written = value.kind === 'map' ? '{…}' : value.text
  return expected ? [{ kind: 'bad-value', at: value.span, option, value: written, expected, property }] : []
}

const takesMap = ({ kind }: TableOptionValue): boolean => kind === 'map' || kind === 'words-or-map'

/** A table's own crc_check_chance holds, not the old one in its compression. */
function isOverruledChance(key: string | undefined, value: string, properties: readonly CqlProperty[]): boolean {
  return (
    key === 'crc_check_chance' &&
    propertyOf(properties, 'crc_check_chance') !== undefined &&
    javaDouble(value) !== undefined
  )
}

function kindOfUntakenOption(option: string, line: ReleaseLine): TableRefusalKind {
  const fact = tableOption(option)
  if (!fact) return 'unknown-option'
  return fact.until !== undefined && isSince(line, fact.until) ? 'removed-option' : 'option-from-another-release'
}

/** ALTER is held to it, too, with the defaults for what it does not say. */
function indexIntervalRefusals({ properties }: CqlTableStatement): readonly TableRefusal[] {
  const [least, most] = ['min_index_interval', 'max_index_interval'].map(name => propertyOf(properties, name))
  const leastValue = least ? integerOf(least) : defaultIndexIntervals.least
  const mostValue = most ? integerOf(most) : defaultIndexIntervals.most
  if (leastValue === undefined || mostValue === undefined || leastValue < 1 || mostValue >= leastValue) return []
  const property = (most ?? least)!
  return [
    {
      kind: 'bad-value',
      at: property.value!.span,
      option: property.name.value,
      value: String(most ? mostValue : leastValue),
      expected: most
        ? { kind: 'compared', relation: 'from', option: 'min_index_interval', value: leastValue }
        : { kind: 'compared', relation: 'to', option: 'max_index_interval', value: mostValue },
    },
  ]
}

/** Columns that the keys and CLUSTERING ORDER BY name: the same in every release. */
function keyRefusals(statement: CqlTableStatement): readonly TableRefusal[] {
  const { kind, columns, partitionKey, clusteringKey, placeholder } = statement
  if (kind !== 'create-table' || placeholder || columns.length === 0 || partitionKey.length === 0) return []
  const refusals: TableRefusal[] = []
  const named = new Set(columns.map(({ name }) => name.text))
  for (const { text, span } of [...partitionKey, ...clusteringKey])
    if (!named.has(text)) refusals.push({ kind: 'unknown-key-column', at: span, option: text })
  const misplaced = statement.clusteringOrder.findIndex(({ text }, i) => text !== clusteringKey[i]?.text)
  if (misplaced >= 0) {
    const { text, span } = statement.clusteringOrder[misplaced]!
    const instead = clusteringKey[misplaced]?.text
    refusals.push({ kind: 'clustering-order', at: span, option: text, ...(instead === undefined ? {} : { instead }) })
  }
  const fixed = columns.find(({ isStatic }) => isStatic)
  if (fixed && clusteringKey.length === 0)
    refusals.push({ kind: 'static-without-clustering', at: fixed.name.span, option: fixed.name.text })
  return refusals
}

function integerOf({ value }: CqlProperty): number | undefined {
  return value?.kind === 'constant' && !value.placeholder ? javaInteger(value.text, 32) : undefined
}

/** What an option takes, when it does not take its value; undefined when it does or nobody can tell. */
function expectedInstead(
  value: CqlConstant | CqlMap,
  wants: TableOptionValue,
  line: ReleaseLine,
): ExpectedValue | undefined {
  if (value.kind === 'map') return { kind: 'single-value' }
  if (value.placeholder) return undefined
  return wants.kind === 'map' ? { kind: 'map' } : expectedConstant(value.text, wants, line)
}

function expectedConstant(text: string, wants: TableOptionValue, line: ReleaseLine): ExpectedValue | undefined {
  switch (wants.kind) {
    case 'integer':
      return expectedInteger(text, wants.least ?? -2_147_483_648, wants.most ?? 2_147_483_647)
    case 'number':
      return expectedNumber(text, wants, line)
    case 'boolean':
      return !isSince(line, '4.0') || isTruthWord(text.toLowerCase()) ? undefined : { kind: 'boolean' }
    case 'words':
    case 'words-or-map': {
      const word = (wants.kind === 'words' ? text : text.trim()).toLowerCase()
      const isTaken = wants.words.includes(word) || (wants.kind === 'words' && wants.unjudged?.test(text))
      return isTaken ? undefined : { kind: 'words', words: wants.words }
    }
    case 'speculation':
      return takesSpeculation(text, line) ? undefined : { kind: 'speculation', line }
    default:
      return undefined
  }
}

function expectedInteger(text: string, least: number, most: number): ExpectedValue | undefined {
  const number = javaInteger(text, 32)
  return number !== undefined && number >= least && number <= most ? undefined : { kind: 'integer', least, most }
}

/** Compared as Java does: what is no number (NaN) lies within any bounds. */
function expectedNumber(
  text: string,
  { least, most, above = false, unset }: TableOptionValue & { readonly kind: 'number' },
  line: ReleaseLine,
): ExpectedValue | undefined {
  const number = javaDouble(text)
  if (unset && number === unset[0] && isSince(line, unset[1])) return undefined
  const isOutside = number === undefined || number > most || (above ? number <= least : number < least)
  return isOutside ? { kind: 'number', least, most, above } : undefined
}

function isTruthWord(word: string): boolean {
  return trueWords.has(word) || falseWords.has(word)
}
