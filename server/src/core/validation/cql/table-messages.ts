/** Message text for the values that a table option accepts. The checks in this directory return only data. */

import { isSince } from '../../catalog/cassandra-version.ts'
import type { MapOptionType } from '../../catalog/cql-table-map-options.ts'
import { findQuantityType, listAcceptedUnits } from '../../catalog/quantity.ts'
import type { ExpectedOptionValue } from './validate-table.ts'
import type { ExpectedMapValue } from './validate-table-maps.ts'

export function describeExpectedOption(expected: ExpectedOptionValue): string {
  switch (expected.kind) {
    case 'map':
      return 'a map, {…}'
    case 'single-value':
      return 'a single value'
    case 'boolean':
      return 'true or false'
    case 'integer':
      return `a whole number from ${expected.min} to ${expected.max}`
    case 'number':
      return `a number ${expected.above ? 'above' : 'from'} ${expected.min} to ${expected.max}`
    case 'words':
      return formatAlternatives(expected.words.map(keyword => `'${keyword.toUpperCase()}'`))
    case 'speculation':
      return isSince(expected.series, '4.0')
        ? "'99p', '50ms', 'ALWAYS', 'NEVER' or MIN(…) and MAX(…) of two kinds"
        : "'99PERCENTILE', '50ms', 'ALWAYS' or 'NONE'"
    default:
      return describeExpectedMapValue(expected)
  }
}

const formatAlternatives = (values: readonly string[]): string =>
  values.length < 2 ? values.join() : `${values.slice(0, -1).join(', ')} or ${values.at(-1)}`

const relationPhrases = {
  from: 'at least',
  to: 'at most',
  above: 'more than',
  below: 'less than',
  'below-70-percent-of': 'less than 70 % of',
} as const

function describeExpectedMapValue(expected: ExpectedMapValue): string {
  switch (expected.kind) {
    case 'map-with':
      return `a map with '${expected.key}'`
    case 'compaction-strategy':
    case 'compressor':
      return formatAlternatives(expected.names)
    case 'compared':
      return `${relationPhrases[expected.relation]} ${expected.option} (${expected.value})`
    case 'renamed':
      return `'${expected.to}' in its place`
    case 'not-beside':
      return `it not beside ${expected.other}`
    case 'map-option':
      return describeMapOption(expected.spec)
  }
}

function describeMapOption(spec: MapOptionType): string {
  switch (spec.kind) {
    case 'integer': {
      const range = `a whole number from ${spec.min}${spec.max === undefined ? '' : ` to ${spec.max}`}`
      return formatAlternatives([...(spec.words ?? []).map(keyword => `'${keyword}'`), range])
    }
    case 'power-of-two':
      return 'a power of two: 4, 16, 64'
    case 'number':
      return describeNumberRange(spec.min, spec.max)
    case 'boolean':
      return "'true' or 'false'"
    case 'words':
      return formatAlternatives(spec.words.map(keyword => `'${keyword}'`))
    case 'size':
      return spec.min > 0 ? "a size with its unit, '1MiB' or more" : "a size with its unit, as '100MiB'"
    case 'share':
      return "a number from 0 to 1, or per cent, as '33%'"
    case 'scaling':
      return "'T4', 'L10', 'N' or several with commas; 2 is the least after T and L"
    case 'quantity':
      return `a whole number with its unit (${listAcceptedUnits(findQuantityType(spec.type)!).join(', ')})`
    case 'compress-ratio':
      return '0, or a number from 1'
    case 'datacenters':
      return "datacenters with commas, all with a weight or none: 'dc1,dc2'"
    case 'any':
      return 'any value'
  }
}

function describeNumberRange(min: number | undefined, max: number | undefined): string {
  if (min === undefined) return 'a number'
  return max === undefined ? `a number from ${min}` : `a number from ${min} to ${max}`
}
