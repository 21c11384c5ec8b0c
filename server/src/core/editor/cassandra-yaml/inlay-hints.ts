/**
 * Inlay hints for cassandra.yaml: the defaults that Cassandra computes at startup for unset settings, and large numbers
 * in readable units.
 */

import { computeConvictionSeconds } from '../../analysis/failure/failure-detection.ts'
import { findQuantityType, parseQuantity, type QuantityType } from '../../catalog/quantity.ts'
import {
  findConfigClassProperty,
  getLatestSettingName,
  type ResolvedSettingSchema,
  rootConfigClass,
} from '../../catalog/settings-catalog.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { InlayHint } from '../editor-types.ts'
import { describeComputedDefault, evaluateComputedDefault, type MachineFacts } from './computed-defaults.ts'
import { resolveFileCassandraVersion } from './file-version.ts'
import { getMachineFacts } from './machine-facts.ts'
import { findNodesUsingFile } from './node-values.ts'
import { convertLegacyNumber, formatQuantityAmount, getQuantityKind } from './setting-messages.ts'

export function getCassandraYamlInlayHints(snapshot: Snapshot, yaml: ParsedCassandraYaml): readonly InlayHint[] {
  const { series } = resolveFileCassandraVersion(snapshot, yaml)
  const facts = getSharedMachineFacts(snapshot, yaml)
  const hints: InlayHint[] = []
  const seenSettings = new Set<string>()

  for (const entry of yaml.root?.entries ?? []) {
    if (entry.key.placeholder) continue
    const definition = findConfigClassProperty(series, rootConfigClass, entry.key.text)
    if (!definition) continue
    const settingName = getLatestSettingName(entry.key.text)
    seenSettings.add(settingName)

    // A key without a value, such as `file_cache_size:`, leaves the setting to its computed default.
    const isEmpty =
      entry.value === undefined ||
      (entry.value.kind === 'scalar' &&
        entry.value.style === 'plain' &&
        /^(?:~|null|Null|NULL|)$/.test(entry.value.text))
    const hint = isEmpty
      ? createComputedDefaultHint(settingName, entry.key.span, facts)
      : createReadableValueHint(entry, definition, settingName)
    if (hint) hints.push(hint)
  }

  // A setting that is missing here may be set in a part that could not be read, so its default may not apply.
  if (yaml.keysMayBeElsewhere || yaml.problems.length > 0) return hints

  // The default cassandra.yaml lists unset settings as comments. Their hints go at the end of those lines.
  const { file } = yaml
  for (const match of file.text.matchAll(/^#[ \t]?([a-z][a-z0-9_]{2,60}):[^\n\r]{0,200}/gm)) {
    const settingName = getLatestSettingName(match[1]!)
    const value = evaluateComputedDefault(settingName, facts)

    // Skip a default that is the same on every machine.
    if (
      seenSettings.has(settingName) ||
      !findConfigClassProperty(series, rootConfigClass, match[1]!) ||
      value === undefined ||
      evaluateComputedDefault(settingName, {}) !== undefined
    )
      continue

    seenSettings.add(settingName)
    const end = match.index + match[0].length
    const span = createSpan(file, end, end)
    hints.push({
      span,
      side: 'after',
      text: `default: ${value}`,
      tooltip: `Not set, so the default applies: ${describeComputedDefault(settingName)}.`,
    })
  }
  return hints
}

/** Returns the machine facts that are equal on all nodes that use the file. */
function getSharedMachineFacts(snapshot: Snapshot, yaml: ParsedCassandraYaml): MachineFacts {
  const nodeFacts = (findNodesUsingFile(snapshot, yaml.file.path)?.nodes ?? []).map(getMachineFacts)
  const pickIfShared = (fact: keyof MachineFacts) =>
    new Set(nodeFacts.map(facts => facts[fact])).size === 1 ? { [fact]: nodeFacts[0]![fact] } : {}
  const facts = {
    ...pickIfShared('heapBytes'),
    ...pickIfShared('dataDirectories'),
    ...pickIfShared('cores'),
    ...pickIfShared('segmentBytes'),
  }
  return Object.fromEntries(Object.entries(facts).filter(([, value]) => value !== undefined))
}

function createComputedDefaultHint(settingName: string, keySpan: Span, facts: MachineFacts): InlayHint | undefined {
  const description = describeComputedDefault(settingName)
  if (description === undefined) return undefined
  const value = evaluateComputedDefault(settingName, facts)
  return {
    span: createHintSpan(keySpan),
    side: 'after',
    text: value === undefined ? `default: ${description}` : `= ${value}`,
    tooltip: `Not set, so the default applies: ${description}.`,
  }
}

function createReadableValueHint(
  entry: YamlEntry,
  definition: ResolvedSettingSchema,
  settingName: string,
): InlayHint | undefined {
  const { value } = entry
  if (value?.kind !== 'scalar' || value.placeholder) return undefined
  const text = formatReadableValue(value.text, definition, settingName)
  return text === undefined ? undefined : { span: createHintSpan(value.span), side: 'after', text }
}

/** A smaller number is as easy to read as its converted form. */
const minConvertedNumber = 1000

function formatReadableValue(text: string, definition: ResolvedSettingSchema, settingName: string): string | undefined {
  if (settingName === 'phi_convict_threshold') return describeConvictionTime(Number(text))
  const kind = getQuantityKind(definition)
  const digits = /^\d{1,18}(?=$|[A-Za-z])/.exec(text)?.[0]
  if (!kind || digits === undefined) return undefined
  const quantity = findQuantityType(definition.type)
  const amount = quantity ? parseAmount(text, quantity) : parseUnitlessAmount(text, digits, definition)
  if (!amount) return undefined
  // Convert a number of Mbit/s to bytes.
  if (kind === 'rate')
    return quantity || amount % 1048576 === 0
      ? undefined
      : `= ${formatQuantityAmount(amount, kind).replace(/ \(.*/, '')}`
  return Number(digits) >= minConvertedNumber && (kind === 'storage' || amount >= 60_000)
    ? `= ${formatQuantityAmount(amount, kind)}`
    : undefined
}

/**
 * Describes the failure detection time for a phi_convict_threshold, or returns undefined outside the range that
 * Cassandra accepts.
 */
function describeConvictionTime(phi: number): string | undefined {
  return phi >= 5 && phi <= 16
    ? `marks an unresponsive node down after ${computeConvictionSeconds(phi).toFixed(1)} s`
    : undefined
}

function parseAmount(text: string, quantity: QuantityType): number | undefined {
  const parsed = parseQuantity(text, quantity)
  return parsed.ok ? parsed.value.amount : undefined
}

/** Parses a number without a unit, the format that settings used before they had quantities. */
function parseUnitlessAmount(text: string, digits: string, definition: ResolvedSettingSchema): number | undefined {
  return text === digits ? convertLegacyNumber(definition, Number(digits)) : undefined
}

/** Returns an empty span after a value, or after a key and its colon, so that the hint precedes any comment. */
function createHintSpan({ file, end }: Span): Span {
  const colon = /^[ \t]*:/.exec(file.text.slice(end, end + 20))
  const offset = end + (colon?.[0].length ?? 0)
  return createSpan(file, offset, offset)
}
