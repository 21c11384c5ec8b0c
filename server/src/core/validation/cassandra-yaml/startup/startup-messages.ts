/**
 * Message text for the values that Cassandra accepts instead of a rejected one. The checks in this directory return
 * only data.
 */
import { formatAlternatives } from '../../../format/text-format.ts'
import { type SettingRange, type SettingRangeUnit, settingRangeUnitSizes } from './setting-range.ts'
import type { ExpectedSettingFormat, ExpectedSettingValue } from './startup-error.ts'

/**
 * Describes the expected value, for use after `must be` or `Expected`: `at least 2`, `auto or direct`.
 */
export function describeExpectedSetting(expected: ExpectedSettingValue): string {
  switch (expected.kind) {
    case 'range':
      return describeSettingRange(expected.range)
    case 'names':
      return `${expected.names.length > 1 ? 'one of ' : ''}${expected.names.join(', ')}`
    case 'words':
      return formatAlternatives(expected.words)
    case 'token-of':
      return expected.partitioner
    case 'form':
      return formatDescriptions[expected.format]
  }
}

const formatDescriptions: { readonly [F in ExpectedSettingFormat]: string } = {
  'seed-list': 'a single string of comma-separated addresses',
  seed: '`host` or `host:port`, with a port up to 65535',
  'name-with-package': 'the fully qualified class name',
  'back-pressure': 'a high_ratio above 0 and at most 1, a factor of at least 1, and a flow of FAST or SLOW',
  'count-guardrail': 'greater than 0, or -1 to disable the guardrail',
  'percentage-guardrail': 'between 1 and 100, or -1 to disable the guardrail',
  'size-guardrail': 'greater than 0, or empty to disable the guardrail',
  'flush-writers': 'at most 99 when memtable_cleanup_threshold is not set',
  version: 'a version such as 4.17.0',
  'duration-from-seconds': 'a duration such as 30d, in seconds or a larger unit',
}

/** Descriptions for ranges that are clearer when worded differently from the check. */
const customRangeDescriptions: { readonly [setting: string]: string } = {
  memtable_flush_writers: 'at least 1',
  storage_port: 'between 1 and 65535',
  native_transport_max_negotiable_protocol_version: '3, 4 or 5',
}

/** Describes a range in its unit. A bound that is one byte below a round number is expressed with that round number. */
export function describeSettingRange({ setting, min, max, above, below, alsoValid, unit }: SettingRange): string {
  if (Object.hasOwn(customRangeDescriptions, setting)) return customRangeDescriptions[setting]!
  if (alsoValid !== undefined && min !== undefined) return `${alsoValid} or at least ${formatInUnit(min, unit)}`
  if (min !== undefined && max !== undefined) return `between ${min} and ${formatInUnit(max, unit)}`
  if (above !== undefined && below !== undefined)
    return `between ${above + 1} and ${formatInUnit(below - getUnitSize(unit), unit)}`
  if (min !== undefined) return min > 0 ? `at least ${formatInUnit(min, unit)}` : `${min} or more`
  if (above !== undefined) return `greater than ${above}`
  if (below !== undefined) return `less than ${formatInUnit(below, unit)}`
  return `${max! % getUnitSize(unit) === 0 ? 'at most' : 'less than'} ${formatInUnit(max!, unit)}`
}

function formatInUnit(amount: number, unit: SettingRangeUnit | undefined): string {
  return unit === undefined ? String(amount) : `${Math.ceil(amount / settingRangeUnitSizes[unit])} ${unit}`
}

function getUnitSize(unit: SettingRangeUnit | undefined): number {
  return unit === undefined ? 1 : settingRangeUnitSizes[unit]
}
