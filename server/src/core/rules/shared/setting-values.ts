/**
 * Message and fix helpers for setting values: quoting with secrets redacted, describing types for users, and converting
 * legacy values to new units.
 */
import { findQuantityType, listAcceptedQuantityUnits } from '../../catalog/quantity.ts'
import { findEnumConstants, type ResolvedSettingSchema } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { redactSetting } from '../../source/redact-secrets.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { parseYamlInteger } from '../../syntax/yaml/snake-yaml.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { findLegacyConverter } from '../../validation/cassandra-yaml/load/legacy-converters.ts'
import { deleteYamlEntry, replaceSpan } from './line-edits.ts'

const secretKeyPattern = /(?:password|passphrase|secret|private_key|credential|token)(?!_file)\b|_password\b/i

/** Formats a setting's value as plain text. Truncates a long value and redacts a secret. */
export function formatSettingValue(path: string, text: string): string {
  const lastKey = path.slice(path.lastIndexOf('.') + 1)
  if (secretKeyPattern.test(lastKey) && lastKey !== 'initial_token') return '•••'
  // A line without its colon becomes the value of the key above it.
  const redacted = redactSetting(text)
  const truncated = redacted.length > 60 ? `${redacted.slice(0, 57)}…` : redacted
  return /^-?\d+$/.test(truncated) ? truncated : `"${truncated.replaceAll('\n', ' ')}"`
}

const quantityExamples = {
  duration: { kind: 'a duration', number: 10 },
  storage: { kind: 'a size', number: 32 },
  rate: { kind: 'a rate', number: 24 },
} as const

/** Describes the values that a type accepts, such as `a duration such as 10s (in ms, s, m, h or d)`. */
export function describeExpectedType(
  series: VersionSeries,
  type: string | undefined,
  typeArguments?: readonly (string | null)[],
): string {
  const quantity = findQuantityType(type ?? '')
  if (quantity) {
    const units = listAcceptedQuantityUnits(quantity)
    const { kind, number } = quantityExamples[quantity.kind]
    const example = `${number}${units[Math.min(1, units.length - 1)]}`
    const leadingUnits = units.length > 1 ? `${units.slice(0, -1).join(', ')} or ` : ''
    return `${kind} such as ${example} (in ${leadingUnits}${units.at(-1)})`
  }

  // The types have the names of the Java classes that Cassandra loads cassandra.yaml into.
  switch (type) {
    case 'boolean':
    case 'Boolean':
      return 'true or false'
    case 'int':
    case 'Integer':
    case 'long':
    case 'Long':
      return 'an integer'
    case 'double':
    case 'Double':
    case 'float':
    case 'Float':
      return 'a number'
    case 'String':
      return 'a single string'
    case 'String[]':
    case 'List':
    case 'Set': {
      const items = typeArguments?.[0] && findEnumConstants(series, typeArguments[0])
      return items ? `a list of ${items.join(', ')}` : 'a list'
    }
    case 'Map':
    case 'LinkedHashMap':
    case 'ConcurrentMap':
      return 'a mapping of `name: value` lines'
    case 'ParameterizedClass':
      return 'a list with one mapping that has class_name and an optional list of parameters'
  }

  // Any other class is either an enum, or a group of options such as `server_encryption_options`.
  const constants = findEnumConstants(series, type ?? '')
  return constants ? `one of ${constants.join(', ')}` : 'a mapping of options'
}

/**
 * Converts the value of a legacy setting to the text for its new name. Returns undefined if the value cannot be
 * converted, and null if the line should be removed.
 */
export function convertLegacyValueText(text: string, resolved: ResolvedSettingSchema): string | null | undefined {
  const converter = findLegacyConverter(resolved.renamed?.converter)
  if (!converter) return text
  if (converter.subtractsSystemKeyspaces || converter.alwaysFails) return undefined
  if (!converter.unit) return text
  if (/^\d+(?:[a-zA-Zµ/]+)$/.test(text)) return text

  // The old name had the unit in it, and the new value needs one: `max_hint_window_in_ms: 3000` becomes `3000ms`.
  const integer = parseYamlInteger(text)
  const value = integer === undefined ? Number(text) : Number(integer)
  if (Number.isNaN(value) && text !== 'NaN') return undefined

  // Some old settings use a negative number for "no value" or for zero. The new names accept no negative numbers.
  if ((converter.nullWhen === 'minus-one' && value === -1) || (converter.nullWhen === 'negative' && value < 0))
    return null
  if (Number.isNaN(value) || (converter.negativeIsZero && value < 0)) return `0${converter.unit}`
  if (value < 0) return undefined
  return `${Math.round(value * (converter.multiplier ?? 1))}${converter.unit}`
}

/**
 * Builds edits that rename a legacy key and convert its value. Returns undefined if the value is not a plain,
 * convertible scalar.
 */
export function buildLegacyRenameEdits(
  entry: YamlEntry,
  resolved: ResolvedSettingSchema,
): readonly TextEdit[] | undefined {
  const { value } = entry
  if (value === undefined) return [replaceSpan(entry.key.span, resolved.name)]
  if (!resolved.renamed?.converter || resolved.renamed.converter === 'IDENTITY')
    return [replaceSpan(entry.key.span, resolved.name)]
  if (value.kind !== 'scalar' || value.placeholder) return undefined
  const text = convertLegacyValueText(value.text, resolved)
  if (text === undefined) return undefined
  if (text === null) return [deleteYamlEntry(entry)]
  return [replaceSpan(entry.key.span, resolved.name), replaceSpan(value.span, text)]
}
