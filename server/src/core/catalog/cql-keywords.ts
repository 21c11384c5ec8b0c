/**
 * The CQL keywords of each Cassandra version. Each word is tested against the parser in that version's jars (`npm run
 * conformance -- cql`).
 */

import { isSince } from './cassandra-version.ts'
import { allVersionSeries, type VersionSeries } from './versions/version-series.ts'

/**
 * The class of an unquoted word in a version's grammar.
 *
 * - `identifier`: not a keyword.
 * - `unreserved`: a keyword that can be used as a name.
 * - `unreserved-no-type`: a keyword that can be used as a name, except for a user-defined type.
 * - `reserved`: a keyword that can never be used as a name.
 * - `constant`: true, false, NaN or Infinity.
 */
export type CqlWordClass = 'identifier' | 'unreserved' | 'unreserved-no-type' | 'native-type' | 'reserved' | 'constant'

const reserved =
  'add allow alter and apply asc authorize batch begin by columnfamily create delete desc describe drop entries execute from full grant if in index insert into is keyspace limit materialized modify norecursive not null of on or order primary rename revoke schema select set table to token truncate unlogged update use using view where with'
const reservedUntil40 = 'default mbean mbeans replace unset'
const constants = 'true false nan infinity'
const nativeTypes =
  'ascii bigint blob boolean counter date decimal double duration float inet int smallint text time timestamp timeuuid tinyint uuid varchar varint'
export const nativeTypeNames: readonly string[] = nativeTypes.split(' ')
const unreserved =
  'aggregate all as called clustering compact contains custom exists filtering finalfunc frozen function functions group initcond input key keys keyspaces language like list login map nologin nosuperuser options partition password per permission permissions returns role roles sfunc static storage stype superuser trigger tuple type user users values'
const unreservedNoType = 'cast count distinct json ttl writetime'

/** Keywords added in later versions. Earlier versions treat them as ordinary identifiers. */
const laterUnreserved: readonly (readonly [VersionSeries, string])[] = [
  [
    '4.0',
    'access aggregates cluster columnfamilies datacenters internals only tables types default mbean mbeans replace unset',
  ],
  ['4.1', 'hashed'],
  ['5.0', 'ann cidrs identity masked select_masked unmask vector'],
  [
    '6.0',
    'between check column comment comments commit end field for generated indexes label labels let security superusers then transaction',
  ],
]
const laterUnreservedNoType: readonly (readonly [VersionSeries, string])[] = [['5.0', 'maxwritetime']]

function buildKeywordMap(series: VersionSeries): ReadonlyMap<string, CqlWordClass> {
  const classes = new Map<string, CqlWordClass>()
  const add = (words: string, wordClass: CqlWordClass) => {
    for (const word of words.split(' ')) classes.set(word, wordClass)
  }
  add(reserved, 'reserved')
  if (!isSince(series, '4.0')) add(reservedUntil40, 'reserved')
  add(constants, 'constant')
  add(nativeTypes, 'native-type')
  add(unreserved, 'unreserved')
  add(unreservedNoType, 'unreserved-no-type')
  for (const [since, words] of laterUnreserved) if (isSince(series, since)) add(words, 'unreserved')
  for (const [since, words] of laterUnreservedNoType) if (isSince(series, since)) add(words, 'unreserved-no-type')
  return classes
}

const keywordCache = new Map<VersionSeries, ReadonlyMap<string, CqlWordClass>>()

/** Returns all keywords of a version series, in lowercase, with their classes. */
export function getCqlKeywords(series: VersionSeries): ReadonlyMap<string, CqlWordClass> {
  let classes = keywordCache.get(series)
  if (!classes) {
    classes = buildKeywordMap(series)
    keywordCache.set(series, classes)
  }
  return classes
}

/** Classifies an unquoted lowercase word for a version series. */
export function classifyCqlWord(word: string, series: VersionSeries): CqlWordClass {
  return getCqlKeywords(series).get(word) ?? 'identifier'
}

/** Returns whether an unquoted word can be used as a keyspace, table or column name. */
export function canBeCqlIdentifier(word: string, series: VersionSeries): boolean {
  const wordClass = classifyCqlWord(word, series)
  return wordClass !== 'reserved' && wordClass !== 'constant'
}

/**
 * Formats a name as a CQL identifier, quoting it if any version would reject it or read a different name without
 * quotes.
 */
export function formatCqlIdentifier(name: string): string {
  const canBeUnquoted =
    /^[a-z][a-z0-9_]*$/.test(name) && allVersionSeries.every(series => canBeCqlIdentifier(name, series))
  return canBeUnquoted ? name : `"${name.replaceAll('"', '""')}"`
}

/** Unquoted words that no version accepts as the name of a user-defined type. The comparison is case-sensitive. */
export const reservedTypeNames: ReadonlySet<string> = new Set([
  'byte',
  'complex',
  'enum',
  'date',
  'interval',
  'macaddr',
  'bitstring',
])
