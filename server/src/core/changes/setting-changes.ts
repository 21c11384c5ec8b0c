/**
 * Compares the effective cassandra.yaml settings of a node between two revisions. Differences in units, old setting
 * names, short class names, explicit defaults, comments and order are not changes.
 */

import { memoize, memoizeWithKey } from '../cache/memoize.ts'
import { toSimpleClassName } from '../catalog/bundled-classes.ts'
import { getLatestSettingName } from '../catalog/settings-catalog.ts'
import { allVersionSeries } from '../catalog/versions/version-series.ts'
import { unique } from '../collections/lists.ts'
import { hideSettingParts, mayShow } from '../model/node/may-show.ts'
import type { Node } from '../model/node/node.ts'
import { getClassSetting, getRawNodeSetting, getSetting } from '../model/node/setting.ts'
import { type Fact, knownValue } from '../source/fact.ts'
import { getSpanText, type Span } from '../source/span.ts'
import type { ParsedCassandraYaml } from '../syntax/parsed-file.ts'
import type { YamlEntry, YamlNode } from '../syntax/yaml/yaml-tree.ts'
import { getEffectiveSetting, type SettingValue } from '../validation/cassandra-yaml/settings/effective-setting.ts'
import { type EditedSpan, findEditedSpan } from './edited-span.ts'
import type { BeforeAfter } from './match-by-keys.ts'

export interface SettingChange {
  /** The newest name of the setting, with dots if it is nested. */
  readonly name: string
  /** The value for display. Undefined if it is not set, is a secret, or comes from a template. */
  readonly before: string | undefined
  readonly after: string | undefined
  /** See `RevisionChange`. */
  readonly openBefore?: string | undefined
  readonly isPartial?: BeforeAfter<boolean> | undefined
  /** The old value was known, and the new one is only known at run time. False for secrets. */
  readonly becomesUnknown: boolean
  /** The entry in the new revision, or in the old revision if the entry was removed. */
  readonly span: Span
  readonly side: 'before' | 'after'
}

/**
 * Lists the changed settings in the order of the new file, followed by the removed settings. What only follows from a
 * new version or image is not listed, because that is one change.
 */
export function listSettingChanges(pair: BeforeAfter<Node>): readonly SettingChange[] {
  return compareSettings(pair).filter(({ isDefault }) => !isDefault)
}

/** Lists the settings that nobody edited and that have another known value in the new version or image. */
export function listChangedDefaults(pair: BeforeAfter<Node>): readonly SettingChange[] {
  const isKnown = (node: Node, name: string) => getSetting(node, name).kind === 'known'
  return compareSettings(pair).filter(
    ({ isDefault, name, after }) =>
      isDefault && after !== undefined && isKnown(pair.before, name) && isKnown(pair.after, name),
  )
}

const compareSettings = memoizeWithKey(diffSettings, ({ before, after }) => [before, after])

function diffSettings(pair: BeforeAfter<Node>): readonly (SettingChange & { isDefault: boolean })[] {
  const { before, after } = pair
  if (!before.yaml?.root || !after.yaml?.root) return []
  if (before.yaml === after.yaml && before.version === after.version) return []

  const oldEntries = collectEntries(before.yaml)
  const newEntries = collectEntries(after.yaml)
  const hasNewDefaults = getDefaultsKey(before) !== getDefaultsKey(after)
  return unique([...newEntries.keys(), ...oldEntries.keys()]).flatMap(name => {
    // A line that nobody touched matters only if the version or the image has changed, which may give it another value.
    const [oldEntry, newEntry] = [oldEntries.get(name), newEntries.get(name)]
    const isSameText = !!oldEntry && !!newEntry && serializeYaml(oldEntry.value) === serializeYaml(newEntry.value)
    const isUntouched = isSameText && getSpanText(oldEntry.span) === getSpanText(newEntry.span)
    if ((isUntouched && !hasNewDefaults) || isUnchanged(pair, name, isSameText)) return []

    // A difference that only follows from the version or the image gets `isDefault`, and is not listed as an edit.
    const edited = findEditedSpan(oldEntry?.span, newEntry?.span) ?? findOperatorField(pair, name)
    const { span, side } = edited ?? { span: (newEntry ?? oldEntry)!.span, side: newEntry ? 'after' : 'before' }
    const isDefault = hasNewDefaults && (!edited || isSameText)

    return [{ name, ...formatValues(pair, name), span, side, isDefault }]
  })
}

function formatValues(pair: BeforeAfter<Node>, name: string): Omit<SettingChange, 'name' | 'span' | 'side'> {
  const { before, after } = pair

  // When a known value becomes a template variable, neither value is shown: `32 → not set` would be wrong.
  const [oldValue, newValue] = [formatValue(before, name), formatValue(after, name)]
  const isPartial = { before: oldValue?.isPartial === true, after: newValue?.isPartial === true }
  const becomesUnknown =
    oldValue !== undefined &&
    [getSetting(after, name), getRawNodeSetting(after, name)].every(({ kind }) => kind === 'unknown')
  const hidden = { before: undefined, after: undefined, becomesUnknown }
  if (isWithheldOn(before, name)) return hidden
  if (isWithheldOn(after, name)) return { ...hidden, openBefore: oldValue?.text, isPartial }
  if (becomesUnknown) return hidden

  const seeds = formatSeedLists(pair, name)
  if (seeds) return { ...seeds, becomesUnknown }

  // Two classes may differ only in a parameter that is hidden.
  if (oldValue?.text === newValue?.text && isPartial.before) return hidden
  return { before: oldValue?.text, after: newValue?.text, isPartial, becomesUnknown }
}

/** Checks whether either value of a setting must not be shown. */
export const isWithheld = ({ before, after }: BeforeAfter<Node>, name: string): boolean =>
  isWithheldOn(before, name) || isWithheldOn(after, name)

function isWithheldOn(node: Node, name: string): boolean {
  const value = node.yaml && collectEntries(node.yaml).get(name)?.value
  if (!value) return false

  // The parts of a class are asked about when they are formatted.
  const items = value.kind === 'sequence' && value.items.length > 0 ? value.items : [value]
  const texts = items.map(item => (item?.kind === 'scalar' ? item.text : '…'))
  return texts.some(text => !mayShow({ place: 'setting', key: name, text, span: value.span, node }))
}

/** Nodes with the same key have the same defaults. */
const getDefaultsKey = ({ version, deployed }: Node) =>
  `${version.stated && version.series} ${deployed?.container?.image.value}`

/** K8ssandra derives the authenticator and the authorizer from `spec.auth`. */
function findOperatorField({ before, after }: BeforeAfter<Node>, name: string): EditedSpan | undefined {
  if (name !== 'authenticator' && name !== 'authorizer') return undefined
  const [oldSpan, newSpan] = [before, after].map(({ deployed }) => deployed?.operator?.authSpan)
  const isEdited = (oldSpan && getSpanText(oldSpan)) !== (newSpan && getSpanText(newSpan))
  return isEdited ? findEditedSpan(oldSpan, newSpan) : undefined
}

function isUnchanged({ before, after }: BeforeAfter<Node>, name: string, isSameText: boolean): boolean {
  const [a, b] = [getSetting(before, name), getSetting(after, name)]
  if (a.kind !== 'unknown' && b.kind !== 'unknown') return isEqual(a, b, name)
  // A value that comes from a template is unchanged if the template text is unchanged.
  if (isSameText) return true
  // The candidate versions may read the setting differently, or the node's version may reject its name. Any version
  // that can read both values decides.
  return allVersionSeries.some(series => {
    const facts = [
      getEffectiveSetting(before.yaml, series, name),
      getEffectiveSetting(after.yaml, series, name),
    ] as const
    return facts.every(({ kind }) => kind === 'known') && isEqual(...facts, name)
  })
}

function isEqual(a: Fact<SettingValue>, b: Fact<SettingValue>, name: string): boolean {
  if (a.kind !== 'known' || b.kind !== 'known') return a.kind === b.kind
  return normalizeValue(a.value, name) === normalizeValue(b.value, name)
}

/**
 * Collects every setting in a file, with nested mappings flattened to dotted names. The last of several duplicates
 * wins.
 */
const collectEntries = memoize((yaml: ParsedCassandraYaml): ReadonlyMap<string, YamlEntry> => {
  const entries = new Map<string, YamlEntry>()
  const add = (entry: YamlEntry, parent: string) => {
    const { key, value } = entry
    const name = parent === '' ? getLatestSettingName(key.text) : `${parent}.${key.text}`
    // A class with its parameters counts as one value.
    const isBlock = value?.kind === 'mapping' && !value.entries.some(inner => inner.key.text === 'class_name')
    if (isBlock) for (const inner of value.entries) add(inner, name)
    else entries.set(name, entry)
  }
  for (const entry of yaml.root?.entries ?? []) if (!entry.key.placeholder) add(entry, '')
  return entries
})

/** Settings whose string value is a comma-separated list. */
const listSettings: ReadonlySet<string> = new Set(['initial_token', 'seeds'])

/**
 * Normalizes a value so that equivalent values are equal. Order is irrelevant in lists of locations, consistency levels
 * and names.
 */
function normalizeValue(value: SettingValue, name?: string): string {
  if (typeof value === 'string' && listSettings.has(name ?? ''))
    return value
      .split(',')
      .map(item => item.trim())
      .sort()
      .join(',')
  if (typeof value === 'string') return toSimpleClassName(value)
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return JSON.stringify(value.map(item => normalizeValue(item)).sort())
  const entries = Object.entries(value).map(([key, inner]) => [key, normalizeValue(inner, key)] as const)
  const nonEmpty = entries.filter(([, inner]) => inner !== '' && inner !== '[]' && inner !== '{}')
  const [only] = nonEmpty
  if (nonEmpty.length === 1 && only![0] === 'class_name') return only![1]
  return JSON.stringify(Object.fromEntries(nonEmpty.sort(([a], [b]) => (a < b ? -1 : 1))))
}

function serializeYaml(node: YamlNode | undefined): string {
  switch (node?.kind) {
    case undefined:
      return ''
    case 'scalar':
      return node.text
    case 'sequence':
      return JSON.stringify(node.items.map(serializeYaml))
    case 'mapping':
      return JSON.stringify(node.entries.map(({ key, value }) => [key.text, serializeYaml(value)]))
  }
}

const maxDisplayLength = 80

function formatValue(node: Node, name: string): { readonly text: string; readonly isPartial: boolean } | undefined {
  const raw = knownValue(getRawNodeSetting(node, name))
  const value = raw === undefined ? knownValue(getSetting(node, name)) : undefined
  const text = value === undefined ? raw : formatAsYaml(hideSettingParts(node, name, value))
  if (text === undefined || !mayShow({ place: 'setting', key: name, text, span: undefined })) return undefined
  const simple = toSimpleClassName(text)
  if (simple.length > maxDisplayLength) return { text: `${simple.slice(0, maxDisplayLength - 1)}…`, isPartial: true }
  return { text: simple, isPartial: value !== undefined && text !== formatAsYaml(value) }
}

/** Writes a value in the flow style of YAML. A class without parameters is only its name. */
function formatAsYaml(value: SettingValue): string {
  if (typeof value !== 'object') return toSimpleClassName(String(value))
  if (Array.isArray(value)) return `[${value.map(formatAsYaml).join(', ')}]`

  const { class_name: className, ...rest } = value as Readonly<Record<string, SettingValue>>
  const entries = Object.entries(rest).filter(([, inner]) => !['', '[]', '{}'].includes(formatAsYaml(inner)))
  if (className === undefined) return `{${entries.map(([key, inner]) => `${key}: ${formatAsYaml(inner)}`).join(', ')}}`
  return [className, ...entries.map(([, inner]) => inner)].map(formatAsYaml).join(' ')
}

/** Returns the seeds of a node in both revisions, if they are known and its provider stays the same class. */
export function listSeedTexts(pair: BeforeAfter<Node>): BeforeAfter<readonly string[]> | undefined {
  const nodes = [pair.before, pair.after]
  const [before, after] = nodes.map(({ seeds }) => knownValue(seeds)?.map(({ value }) => value.text))
  const classes = nodes.map(node => knownValue(getClassSetting(node, 'seed_provider')))
  if (!before || !after || classes[0] !== classes[1]) return undefined
  return { before: before.filter(Boolean), after: after.filter(Boolean) }
}

/** A seed list is never cut short, because the seed that differs is usually the last. */
function formatSeedLists(pair: BeforeAfter<Node>, name: string): BeforeAfter<string> | undefined {
  const seeds = name === 'seed_provider' ? listSeedTexts(pair) : undefined
  const [before, after] = [seeds?.before, seeds?.after].map(list => list?.toSorted().join(','))
  const isShown = (text: string) => mayShow({ place: 'setting', key: name, text, span: undefined })
  return before && after && before !== after && isShown(before) && isShown(after) ? { before, after } : undefined
}
