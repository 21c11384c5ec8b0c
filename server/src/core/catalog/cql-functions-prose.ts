/**
 * Descriptions of the native CQL functions.
 *
 * The wording is original to this project. It is based on the Apache Cassandra documentation (Functions), and on the
 * classes of the package cql3.functions.
 */
import { cqlFunctions, findFunctionPlace } from './cql-functions.ts'
import { classifyCqlWord } from './cql-keywords.ts'
import { latestSeries, type VersionSeries } from './versions/version-series.ts'

const newTimeuuid = 'Returns a new, unique `timeuuid` from the clock of the coordinator.'
const rangeOnly = 'It is not unique, so use it to select a range, and do not store it.'
const sameType = 'The result has the type of the argument.'
const mayOverflow = 'The result has their type, so it can overflow.'
const dropsFraction = 'The result has their type, so the average of integers loses its fraction.'

const descriptions: Readonly<Record<string, string>> = {
  now: newTimeuuid,
  current_timeuuid: newTimeuuid,
  uuid: 'Returns a random UUID of version 4.',
  current_date: 'Returns the current `date` in UTC, from the clock of the coordinator.',
  current_time: 'Returns the current `time` of day in UTC, from the clock of the coordinator.',
  current_timestamp: 'Returns the current `timestamp`, from the clock of the coordinator.',
  min_timeuuid: `Returns the smallest \`timeuuid\` of a timestamp. ${rangeOnly}`,
  max_timeuuid: `Returns the largest \`timeuuid\` of a timestamp. ${rangeOnly}`,
  to_date: 'Converts a `timeuuid` or a `timestamp` to its `date` in UTC.',
  to_timestamp: 'Converts a `timeuuid` or a `date` to a `timestamp`.',
  to_unix_timestamp: 'Converts a `timeuuid`, a `timestamp` or a `date` to milliseconds since 1970, as a `bigint`.',
  dateof: 'Converts a `timeuuid` to a `timestamp`.',
  unixtimestampof: 'Converts a `timeuuid` to milliseconds since 1970, as a `bigint`.',
  floor: 'Rounds a time down to a multiple of a duration, as in `floor(created, 1h)`.',

  token: 'Returns the token of a partition key, which is its position on the ring and decides its replicas.',
  ttl: 'Returns the seconds until the value of a column expires, or null if it does not expire.',
  writetime: 'Returns the timestamp of the write that set a column, which is usually in microseconds since 1970.',
  maxwritetime: 'Returns the newest write timestamp of a column, also among the elements of a collection.',
  cast: 'Converts a value to another native type, as in `cast(total AS double)`.',
  to_json: 'Returns a value as JSON text.',
  from_json: 'Reads JSON text as a value of the type of its column.',

  count: 'Counts the selected rows, or with a column those in which it is not null.',
  min: 'Returns the smallest value of a column in the selected rows.',
  max: 'Returns the largest value of a column in the selected rows.',
  sum: `Adds up the values of a column in the selected rows. ${mayOverflow}`,
  avg: `Returns the average of the values of a column in the selected rows. ${dropsFraction}`,

  abs: 'Returns the absolute value of a number.',
  exp: `Returns e to the power of a number. ${sameType}`,
  log: `Returns the natural logarithm of a number. ${sameType}`,
  log10: `Returns the logarithm of a number to base 10. ${sameType}`,
  round: `Rounds a number to the nearest whole number. ${sameType}`,

  map_keys: 'Returns the keys of a map, as a set.',
  map_values: 'Returns the values of a map, as a list.',
  collection_count: 'Counts the elements of a list, set or map.',
  collection_min: 'Returns the smallest element of a list or set.',
  collection_max: 'Returns the largest element of a list or set.',
  collection_sum: `Adds up the numbers in a list or set. ${mayOverflow}`,
  collection_avg: `Returns the average of the numbers in a list or set. ${dropsFraction}`,

  similarity_cosine:
    'Scores how similar two vectors of floats are, by the angle between them. Neither may be all zeros.',
  similarity_euclidean: 'Scores how similar two vectors of floats are, by the distance between them.',
  similarity_dot_product: 'Scores how similar two vectors of floats are, by their dot product.',

  mask_null: 'Hides a value by returning null.',
  mask_default: 'Hides a value behind a fixed one of its type, such as `****` for text.',
  mask_replace: 'Hides a value behind the second argument.',
  mask_inner: 'Hides a text, except for a number of characters at its start and at its end.',
  mask_outer: 'Hides a number of characters at the start and at the end of a text.',
  mask_hash: 'Hides a value behind its hash, which is SHA-256 unless the second argument names another.',
}

const removeUnderscores = (name: string): string => name.replaceAll('_', '')

/** `toDate` is `to_date`. */
const bySpelling = new Map(Object.entries(descriptions).map(([name, text]) => [removeUnderscores(name), text]))

/** `name` is in lowercase. */
export function findCqlFunctionDescription(name: string, series: VersionSeries): string | undefined {
  const known = cqlFunctions.get(name)
  if (!known) return Object.hasOwn(descriptions, name) ? descriptions[name] : describeBlobConversion(name)

  const { since, removedIn, replacement } = known
  const places = {
    selector: ` Before Cassandra ${known.anywhereSince}, it works only between SELECT and FROM.`,
    value: ' It works only where a column receives a value, and not between SELECT and FROM.',
  }
  const place = findFunctionPlace(known, series)
  const description = `${bySpelling.get(removeUnderscores(name))}${place ? places[place] : ''}`
  if (removedIn) return `${description} Cassandra ${removedIn} has removed it, so use \`${replacement}\`.`
  return since ? `${description} It needs Cassandra ${since} or later.` : description
}

/** Each native type has a pair, such as `textAsBlob` and `blob_as_text`. */
function describeBlobConversion(name: string): string | undefined {
  const [, from, to] = /^([a-z]{1,9})asblob$|^blobas([a-z]{1,9})$/.exec(removeUnderscores(name)) ?? []
  if (classifyCqlWord(from ?? to ?? '', latestSeries) !== 'native-type') return undefined
  return from
    ? `Returns the bytes of a value of type \`${from}\`, as a \`blob\`.`
    : `Reads the bytes of a \`blob\` as a value of type \`${to}\`.`
}
