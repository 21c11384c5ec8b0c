/** What a table's option takes, as messages say it. The checks beside it give facts alone. */
import type { MapOptionValue } from '../../catalog/cql-table-maps.ts'
import { quantityType, unitsOf } from '../../catalog/quantity.ts'
import { isSince } from '../../catalog/release.ts'
import type { ExpectedInMap } from './table-maps.ts'
import type { ExpectedValue } from './table-statement.ts'

export function expectedWords(expected: ExpectedValue): string {
  switch (expected.kind) {
    case 'map':
      return 'a map, {…}'
    case 'single-value':
      return 'a single value'
    case 'boolean':
      return 'true or false'
    case 'integer':
      return `a whole number from ${expected.least} to ${expected.most}`
    case 'number':
      return `a number ${expected.above ? 'above' : 'from'} ${expected.least} to ${expected.most}`
    case 'words':
      return oneOf(expected.words.map(word => `'${word.toUpperCase()}'`))
    case 'speculation':
      return isSince(expected.line, '4.0')
        ? "'99p', '50ms', 'ALWAYS', 'NEVER' or MIN(…) and MAX(…) of two kinds"
        : "'99PERCENTILE', '50ms', 'ALWAYS' or 'NONE'"
    default:
      return wordsInMap(expected)
  }
}

const oneOf = (words: readonly string[]): string =>
  words.length < 2 ? words.join() : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`

const relations = {
  from: 'at least',
  to: 'at most',
  above: 'more than',
  below: 'less than',
  'below-70-percent-of': 'less than 70 % of',
} as const

function wordsInMap(expected: ExpectedInMap): string {
  switch (expected.kind) {
    case 'map-with':
      return `a map with '${expected.key}'`
    case 'compaction-strategy':
    case 'compressor':
      return oneOf(expected.names)
    case 'compared':
      return `${relations[expected.relation]} ${expected.option} (${expected.value})`
    case 'renamed':
      return `'${expected.to}' in its place`
    case 'not-beside':
      return `it not beside ${expected.other}`
    case 'map-option':
      return optionWords(expected.takes)
  }
}

function optionWords(takes: MapOptionValue): string {
  switch (takes.kind) {
    case 'integer': {
      const number = `a whole number from ${takes.least}${takes.most === undefined ? '' : ` to ${takes.most}`}`
      return oneOf([...(takes.words ?? []).map(word => `'${word}'`), number])
    }
    case 'power-of-two':
      return 'a power of two: 4, 16, 64'
    case 'number':
      return numberWords(takes.least, takes.most)
    case 'boolean':
      return "'true' or 'false'"
    case 'words':
      return oneOf(takes.words.map(word => `'${word}'`))
    case 'size':
      return takes.least > 0 ? "a size with its unit, '1MiB' or more" : "a size with its unit, as '100MiB'"
    case 'share':
      return "a number from 0 to 1, or per cent, as '33%'"
    case 'scaling':
      return "'T4', 'L10', 'N' or several with commas; 2 is the least after T and L"
    case 'quantity':
      return `a whole number with its unit (${unitsOf(quantityType(takes.type)!).join(', ')})`
    case 'compress-ratio':
      return '0, or a number from 1'
    case 'datacenters':
      return "datacenters with commas, all with a weight or none: 'dc1,dc2'"
    case 'any':
      return 'any value'
  }
}

function numberWords(least: number | undefined, most: number | undefined): string {
  if (least === undefined) return 'a number'
  return most === undefined ? `a number from ${least}` : `a number from ${least} to ${most}`
}
