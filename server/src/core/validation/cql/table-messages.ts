/** Message text for the values that a table option accepts. The checks in this directory return only data. */

import { isSince } from '../../catalog/cassandra-version.ts'
import type { CqlMapOptionType } from '../../catalog/cql-table-map-options.ts'
import { findQuantityType, listAcceptedQuantityUnits } from '../../catalog/quantity.ts'
import { formatAlternatives } from '../../format/text-format.ts'
import type { ExpectedTableOptionValue } from './validate-table.ts'
import type { ExpectedCqlMapValue } from './validate-table-maps.ts'

export function describeExpectedTableOption(expected: ExpectedTableOptionValue): string {
  switch (expected.kind) {
    case 'map':
      return 'a map such as `{…}`'
    case 'single-value':
      return 'a single value'
    case 'boolean':
      return 'true or false'
    case 'integer':
      return `an integer from ${expected.min} to ${expected.max}`
    case 'number':
      return expected.above
        ? `a number above ${expected.min} and at most ${expected.max}`
        : `a number from ${expected.min} to ${expected.max}`
    case 'words':
      return formatAlternatives(expected.words.map(keyword => `'${keyword.toUpperCase()}'`))
    case 'speculation':
      return isSince(expected.series, '4.0')
        ? "'99p', '50ms', 'ALWAYS', 'NEVER', or MIN(…) or MAX(…) of a percentile and a fixed time"
        : "'99PERCENTILE', '50ms', 'ALWAYS' or 'NONE'"
    default:
      return describeExpectedMapValue(expected)
  }
}

const relationPhrases = {
  from: 'at least',
  to: 'at most',
  above: 'greater than',
  below: 'less than',
  'below-70-percent-of': 'less than 70% of',
} as const

function describeExpectedMapValue(expected: ExpectedCqlMapValue): string {
  switch (expected.kind) {
    case 'map-with':
      return `a map with '${expected.key}'`
    case 'compaction-strategy':
    case 'compressor':
      return formatAlternatives(expected.names)
    case 'compared':
      return `${relationPhrases[expected.relation]} ${expected.option} (${expected.value})`
    case 'renamed':
      return `'${expected.to}' instead`
    case 'disabled':
      return "`{'enabled': false}` to turn compression off"
    case 'not-beside':
      return `either this option or ${expected.other}, but not both`
    case 'map-option':
      return describeMapOption(expected.spec)
  }
}

/** Describes the values that an option accepts, as a phrase such as `an integer from 1 to 32`. */
function describeMapOption(spec: CqlMapOptionType): string {
  switch (spec.kind) {
    case 'integer': {
      const range =
        spec.max === undefined ? `an integer of at least ${spec.min}` : `an integer from ${spec.min} to ${spec.max}`
      return formatAlternatives([...(spec.words ?? []).map(keyword => `'${keyword}'`), range])
    }
    case 'power-of-two':
      return 'a power of two, such as 4, 16 or 64'
    case 'number':
      return describeNumberRange(spec.min, spec.max)
    case 'boolean':
      return "'true' or 'false'"
    case 'words':
      return formatAlternatives(spec.words.map(keyword => `'${keyword}'`))
    case 'size':
      return spec.min > 0 ? "a size with a unit, at least '1MiB'" : "a size with a unit, such as '100MiB'"
    case 'share':
      return "a number from 0 to 1, or a percentage such as '33%'"
    case 'scaling':
      return "a value such as 'T4', 'L10' or 'N', or a comma-separated list. The number after T or L must be at least 2"
    case 'quantity':
      return `an integer with a unit (${listAcceptedQuantityUnits(findQuantityType(spec.type)!).join(', ')})`
    case 'compress-ratio':
      return '0, or a number of at least 1'
    case 'datacenters':
      return "comma-separated datacenters such as 'dc1,dc2', either all with a weight or all without"
    case 'any':
      return 'any value'
  }
}

function describeNumberRange(min: number | undefined, max: number | undefined): string {
  if (min === undefined) return 'a number'
  return max === undefined ? `a number of at least ${min}` : `a number from ${min} to ${max}`
}
