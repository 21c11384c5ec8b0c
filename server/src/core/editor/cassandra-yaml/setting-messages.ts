/** Display text for the types, defaults and values of settings in the editor, with units and without secrets. */

import { findQuantityType, listAcceptedQuantityUnits, type QuantityKind } from '../../catalog/quantity.ts'
import { type CatalogValue, findEnumConstants, type ResolvedSettingSchema } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatBytes, formatDecimal } from '../../format/text-format.ts'
import { redactLine } from '../../source/redact-secrets.ts'
import { findAcceptedConstants } from '../../validation/cassandra-yaml/accepted-constants.ts'
import {
  findLegacyConverterUnit,
  findLegacyUnit,
  type LegacySettingUnit,
} from '../../validation/cassandra-yaml/load/legacy-converters.ts'
import type { SettingValue } from '../../validation/cassandra-yaml/settings/effective-setting.ts'

const unitNames: { readonly [unit: string]: string } = { ms: 'milliseconds', s: 'seconds', m: 'minutes', B: 'bytes' }

/**
 * Describes the type of a setting, such as `duration (ms, s, m, h, d)`, `one of all, dc, none` or `integer, in
 * milliseconds`.
 */
export function describeSettingType(series: VersionSeries, definition: ResolvedSettingSchema): string {
  const { of } = definition

  // The setting kept its name when its format changed, so a plain number is still accepted.
  const newQuantity =
    definition.renamed?.by === definition.name && definition.type === 'String'
      ? findQuantityType(definition.property.type)
      : undefined
  if (newQuantity) return `duration (${listAcceptedQuantityUnits(newQuantity).join(', ')}), or a number of seconds`

  const { type } = definition
  const quantity = findQuantityType(type)
  if (quantity)
    return `${{ duration: 'duration', storage: 'size', rate: 'rate' }[quantity.kind]} (${listAcceptedQuantityUnits(quantity).join(', ')})`
  const constants = findAcceptedConstants(series, definition)
  if (constants) return `one of ${constants.join(', ')}`

  // The remaining types have the names of the Java types in Cassandra's configuration classes.
  switch (type) {
    case 'boolean':
    case 'Boolean':
      return 'true or false'
    case 'int':
    case 'Integer':
    case 'long':
    case 'Long':
    case 'OptionaldPositiveInt':
      return `integer${formatUnitSuffix(definition)}`
    case 'double':
    case 'Double':
    case 'float':
    case 'Float':
      return `number${formatUnitSuffix(definition)}`
    case 'String':
    case 'StringRetryStrategy':
      return 'string'
    case 'ParameterizedClass':
    case 'InheritingClass':
      return 'class with parameters'
    case 'SubnetGroups':
      return 'list of subnets'
  }

  if (type.endsWith('[]') || type === 'List' || type === 'Set') {
    const items = of?.[0] ? findEnumConstants(series, of[0]) : undefined
    return items ? `list of ${items.join(', ')}` : 'list'
  }
  return 'block of options'
}

/** Returns the unit of a plain number under an old setting name. */
function findImpliedUnit(definition: ResolvedSettingSchema): LegacySettingUnit | undefined {
  return definition.renamed ? findLegacyConverterUnit(definition) : findLegacyUnit(definition.name)
}

function formatUnitSuffix(definition: ResolvedSettingSchema): string {
  const unit = findImpliedUnit(definition)?.unit
  return unit === undefined ? '' : `, in ${unitNames[unit] ?? unit}`
}

/** Returns the kind of quantity that a setting measures, or undefined for a plain number. */
export function getQuantityKind(definition: ResolvedSettingSchema): QuantityKind | undefined {
  return findQuantityType(definition.type)?.kind ?? findImpliedUnit(definition)?.kind
}

/**
 * Converts a number under an old setting name, such as `10800000` for `max_hint_window_in_ms`, to milliseconds, bytes
 * or bytes per second.
 */
export function convertLegacyNumber(definition: ResolvedSettingSchema, number: number): number | undefined {
  const unit = findImpliedUnit(definition)
  return unit && number * unit.amount
}

/** Formats milliseconds, bytes or bytes per second, such as `3 h`, `8 GiB` or `25 MB/s (200 Mbit/s)`. */
export function formatQuantityAmount(amount: number, kind: QuantityKind): string {
  if (amount === 0) return '0'
  if (kind === 'duration') return formatDuration(amount)
  if (kind === 'storage') return formatBytes(amount)
  if (amount >= 1048576 && amount % 1048576 === 0) return `${amount / 1048576} MiB/s`
  return amount >= 125000
    ? `${formatDecimal(amount / 1e6)} MB/s (${formatDecimal(amount / 125000)} Mbit/s)`
    : `${formatBytes(amount)}/s`
}

const secretKeyPattern =
  /p{1,4}a{0,4}s{1,6}w|pwd|pass?phrase|secret|priv\w{0,20}key(?!_alias)|credentials?$|(?:api|access|auth)_?key/i

/** Checks whether the value of a key must not be shown. Errs on the side of redacting. */
export function isSecretSetting(key: string): boolean {
  return secretKeyPattern.test(key) && !/_(?:file|validity|interval|entries|enabled|size)$/.test(key)
}

const maxValueLength = 60

/**
 * Formats a value for a hover and truncates long text. Returns undefined for secrets and for blocks that name no class.
 */
export function formatSettingValue(
  value: SettingValue,
  key: string,
  kind: QuantityKind | undefined,
): string | undefined {
  if (isSecretSetting(key)) return undefined
  if (typeof value === 'number') return kind === undefined ? String(value) : formatQuantityAmount(value, kind)
  const text = stringifyValue(value)
  if (text === undefined) return undefined
  const redacted = redactLine(`${key}: ${text}`).slice(key.length + 2)
  return redacted === '' ? 'empty' : truncate(redacted)
}

/**
 * Converts a value to text: a list to its items, and a block to its class name. Returns undefined for other blocks and
 * for lists of blocks.
 */
function stringifyValue(value: SettingValue): string | undefined {
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value))
    return value.some(item => typeof item === 'object') ? undefined : value.map(String).join(', ')
  const className = (value as { readonly [key: string]: SettingValue }).class_name
  return typeof className === 'string' ? className : undefined
}

/** Describes the version's default as a code span or in words. Returns undefined if there is no default. */
export function describeSettingDefault(definition: ResolvedSettingSchema, key: string): string | undefined {
  const value = definition.property.default as CatalogValue | undefined
  if (value === undefined || value === null) return undefined
  if (isSecretSetting(key)) return 'a built-in value (not shown)'
  if (Array.isArray(value))
    return value.length === 0 ? 'an empty list' : `\`${truncate(value.map(String).join(', '))}\``
  if (typeof value === 'object') return undefined
  if (value === '') return 'empty'
  const literal = `\`${truncate(String(value))}\``
  if (definition.renamed && definition.renamed.by !== key)
    return definition.renamed.converter === 'IDENTITY' ? literal : `${literal} (as \`${definition.name}\`)`
  const amount = typeof value === 'number' ? convertLegacyNumber(definition, value) : undefined
  const kind = getQuantityKind(definition)
  const readable = amount !== undefined && kind ? formatQuantityAmount(amount, kind) : undefined
  return readable === undefined ? literal : `${literal} (${readable})`
}

function truncate(text: string): string {
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength - 1)}…` : text
}
