/** Finds settings that differ between nodes that should agree. Compares effective values, including defaults. */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { getLatestSettingName } from '../../catalog/settings-catalog.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { getYamlEntryTable, type YamlEntry, type YamlKeyIndex } from '../../syntax/yaml/yaml-tree.ts'
import { findSettingLoadErrors } from '../../validation/cassandra-yaml/load/load-settings.ts'
import { findDefaultSettingClass } from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import { findRawDefault } from '../../validation/cassandra-yaml/settings/raw-setting.ts'
import { hasHiddenValue } from './hidden-values.ts'
import type { Node } from './node.ts'
import { getClassSetting, getSetting } from './setting.ts'
import { groupNodesByValue, type NodeValueGroup, type NodeWithValue } from './value-groups.ts'

/** Maps each setting in the node's file, by its newest name, to its source text. */
function collectSettingTexts(node: Node): ReadonlyMap<string, string> {
  const texts = new Map<string, string>()
  for (const entry of getYamlEntryTable(node.yaml?.root).sharedEntries) {
    if (entry.key.placeholder) continue
    const name = getLatestSettingName(getTopLevelName(entry.key.text))
    texts.set(name, `${texts.get(name) ?? ''}${formatEntry(entry)}`)
  }
  return texts
}

const formatEntry = ({ key, value }: YamlEntry) =>
  key.placeholder ? '' : `${key.text}: ${value ? getSpanText(value.span) : ''}\n`

/**
 * Returns a setting as text that is equal for equal values, such as `10s` and `10000ms`. A class is represented by its
 * name only.
 */
const getComparableValue = memoizeByKey((node: Node, name: string): Fact<string> => {
  const fact = findDefaultSettingClass(name) === undefined ? getSetting(node, name) : getClassSetting(node, name)
  // The value is derived from the machine at startup, so no file shows it.
  if (fact.kind === 'absent') return unknown(`${name} is not set`)
  if (fact.kind === 'unknown') return fact
  // Defaults cannot be assumed for a file with a line that Cassandra rejects: that line may be a misspelling of this
  // very setting.
  if (!fact.span && hasLoadErrors(node))
    return unknown(`Cassandra rejects a line in the cassandra.yaml of node ${node.name}`)
  return known(JSON.stringify(fact.value), fact.span)
})

const hasLoadErrors: (node: Node) => boolean = memoize(node => {
  const { yaml } = node
  return yaml !== undefined && node.version.candidates.some(series => findSettingLoadErrors(yaml, series).length > 0)
})

/** A setting that has several values, each with the nodes that have it. */
export interface SettingMismatch {
  readonly name: string
  /** The largest group is first. */
  readonly groups: readonly NodeValueGroup<string>[]
}

/** A set of settings to compare, created by `defineComparedSettings`. */
export interface SettingsToCompare {
  readonly includes: (name: string) => boolean
  /** The dotted names of individual nested settings. */
  readonly nested: readonly string[]
  /** The lines of a node's file that set them. Nodes with the same lines agree on all of them. */
  readonly getSourceText: (node: Node) => string
}

/** Most nodes have the same lines, so one copy of them is stored. */
const intern = memoizeByText(100_000, lines => lines)

export function defineComparedSettings(
  includes: (name: string) => boolean,
  nested: readonly string[],
): SettingsToCompare {
  const topLevelNames = new Set(nested.map(getTopLevelName))
  const getComparedIndexes = memoize(({ texts }: YamlKeyIndex) => {
    const names = texts.map(text => getLatestSettingName(getTopLevelName(text)))
    const indexes = [...names.keys()].filter(index => topLevelNames.has(names[index]!) || includes(names[index]!))
    return indexes.sort((a, b) => compareAscending(names[a]!, names[b]!))
  })
  const getSourceText = memoize((node: Node) => {
    const { keys, sharedEntries } = getYamlEntryTable(node.yaml?.root)
    return intern(
      getComparedIndexes(keys)
        .map(index => formatEntry(sharedEntries[index]!))
        .join(''),
    )
  })
  return { includes, nested, getSourceText }
}

function getTopLevelName(name: string): string {
  const dot = name.indexOf('.')
  return dot < 0 ? name : name.slice(0, dot)
}

/** Lists the compared settings that some file sets and whose text differs between the nodes, sorted by name. */
export function listDifferingSettings(nodes: readonly Node[], compared: SettingsToCompare): readonly string[] {
  const distinct = [...new Map(nodes.map(node => [compared.getSourceText(node), node])).values()]
  if (distinct.length < 2) return []
  const files = distinct.map(collectSettingTexts)
  const setNames = new Set(files.flatMap(file => [...file.keys()]))
  const names = [
    ...[...setNames].filter(compared.includes),
    ...compared.nested.filter(name => setNames.has(getTopLevelName(name))),
  ]
  return names.filter(name => new Set(files.map(file => file.get(getTopLevelName(name)))).size > 1).sort()
}

/** Finds those of them whose values differ too. */
export function findSettingMismatches(nodes: readonly Node[], compared: SettingsToCompare): readonly SettingMismatch[] {
  return listDifferingSettings(nodes, compared).flatMap(name => {
    const groups = groupNodesByValue(nodes, node => getComparableValue(node, name))
    return groups.length > 1 ? [{ name, groups }] : []
  })
}

/** Formats a node's value as its file spells it, or as the default is spelled. */
export function formatNodeSettingValue({ node, span }: NodeWithValue, name: string): string {
  const text = span
    ? getSpanText(span).trim()
    : (findDefaultSettingClass(name) ?? findRawDefault(node.version.series, name))
  const isShort = text !== undefined && text.length <= 60
  if (span) return isShort && text !== '' && !text.includes('\n') && !hasHiddenValue(span) ? text : 'another value'
  return isShort ? `${text} (the default)` : 'not set'
}

/**
 * Creates an edit that gives the outlier the majority's value. Returns undefined unless both values are scalars under
 * the same key.
 */
export function createMajorityEdit(
  outlier: NodeWithValue,
  majority: NodeValueGroup<string>,
): { readonly span: Span; readonly newText: string } | undefined {
  const example = majority.nodes.find(({ span }) => span)
  if (!outlier.span || !example?.span) return undefined
  const key = findScalarKey(outlier)
  if (key === undefined || key !== findScalarKey(example)) return undefined
  return { span: outlier.span, newText: getSpanText(example.span) }
}

function findScalarKey({ node, span }: NodeWithValue): string | undefined {
  return node.yaml?.root?.entries.find(
    ({ value }) => value?.kind === 'scalar' && value.span.start === span?.start && value.span.end === span.end,
  )?.key.text
}
