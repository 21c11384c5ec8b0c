/**
 * The words of CQL as each release's grammar has them, asked word by word of the parsers in the releases' jars (`npm
 * run conformance:cql`).
 */

import { isSince } from './release.ts'
import { allVersionSeries, type VersionSeries } from './releases/release-lines.ts'

/**
 * What a bare word is to a release's grammar. `identifier`: no keyword, an ordinary name. `unreserved`: a keyword that
 * may be a name. `unreserved-no-type`: may be a name, but not of a user type. `reserved`: never a name. `constant`:
 * true, false, NaN, Infinity.
 */
export type CqlWordClass = 'identifier' | 'unreserved' | 'unreserved-no-type' | 'native-type' | 'reserved' | 'constant'

const reserved =
  'add allow alter and apply asc authorize batch begin by columnfamily create delete desc describe drop entries execute from full grant if in index insert into is keyspace limit materialized modify norecursive not null of on or order primary rename revoke schema select set table to token truncate unlogged update use using view where with'
const reservedUntil40 = 'default mbean mbeans replace unset'
const constants = 'true false nan infinity'
const nativeTypes =
  'ascii bigint blob boolean counter date decimal double duration float inet int smallint text time timestamp timeuuid tinyint uuid varchar varint'
const unreserved =
  'aggregate all as called clustering compact contains custom exists filtering finalfunc frozen function functions group initcond input key keys keyspaces language like list login map nologin nosuperuser options partition password per permission permissions returns role roles sfunc static storage stype superuser trigger tuple type user users values'
const unreservedNoType = 'cast count distinct json ttl writetime'

/** Keywords that came later; before, they are ordinary identifiers. */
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

/** Every keyword of a release's grammar, lower case. */
export function getCqlKeywords(series: VersionSeries): ReadonlyMap<string, CqlWordClass> {
  let classes = keywordCache.get(series)
  if (!classes) {
    classes = buildKeywordMap(series)
    keywordCache.set(series, classes)
  }
  return classes
}

/** What a bare word, in lower case, is to the grammar of a release. */
export function classifyCqlWord(word: string, series: VersionSeries): CqlWordClass {
  return getCqlKeywords(series).get(word) ?? 'identifier'
}

/** Whether a bare word can stand where a keyspace, table or column is named. */
export function canBeCqlIdentifier(word: string, series: VersionSeries): boolean {
  const wordClass = classifyCqlWord(word, series)
  return wordClass !== 'reserved' && wordClass !== 'constant'
}

/** A name as every release reads it: in quotes where one would read another name without them, or none. */
export function formatCqlIdentifier(name: string): string {
  const canBeUnquoted =
    /^[a-z][a-z0-9_]*$/.test(name) && allVersionSeries.every(series => canBeCqlIdentifier(name, series))
  return canBeUnquoted ? name : `"${name.replaceAll('"', '""')}"`
}

/** Bare words, compared as written, that no release takes as the name of a user type. */
export const reservedTypeNames: ReadonlySet<string> = new Set([
  'byte',
  'complex',
  'enum',
  'date',
  'interval',
  'macaddr',
  'bitstring',
])
