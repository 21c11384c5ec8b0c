/** Which settings differ between nodes that should agree: effective values, those that no file writes included. */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { memoize, memoizeByKey } from '../../cache/memo.ts'
import { getLatestSettingName } from '../../catalog/settings-catalogue.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { compareStrings } from '../../strings/text-order.ts'
import { getEntryTable, type MappingKeys, type YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { findLoadErrors } from '../../validation/cassandra-yaml/load/load-settings.ts'
import { findDefaultClass } from '../../validation/cassandra-yaml/setting/as-started.ts'
import { findRawDefault } from '../../validation/cassandra-yaml/setting/as-written.ts'
import { groupByValue, type NodeWithValue, type ValueGroup } from './agreement.ts'
import type { Node } from './node.ts'
import { getClassSetting, getSetting } from './setting.ts'

/** Settings that the node's file writes, by newest name, each with its lines as written. */
function collectSettingTexts(node: Node): ReadonlyMap<string, string> {
  const texts = new Map<string, string>()
  for (const entry of getEntryTable(node.yaml?.root).sharedEntries) {
    if (entry.key.placeholder) continue
    const name = getLatestSettingName(getTopLevelName(entry.key.text))
    texts.set(name, `${texts.get(name) ?? ''}${formatEntry(entry)}`)
  }
  return texts
}

const formatEntry = ({ key, value }: YamlEntry) =>
  key.placeholder ? '' : `${key.text}: ${value ? getSpanText(value.span) : ''}\n`

/** A value as text that is equal for equal values: `10s` and `10000ms` are. Of a class its name alone. */
const getComparableValue = memoizeByKey((node: Node, name: string): Fact<string> => {
  const fact = findDefaultClass(name) === undefined ? getSetting(node, name) : getClassSetting(node, name)
  // Worked out from the machine at the start, which no file tells.
  if (fact.kind === 'absent') return unknown(`${name} is not set`)
  if (fact.kind === 'unknown') return fact
  // A file with a line that Cassandra refuses does not mean its defaults: it may be the line of this very setting,
  // misspelt.
  if (!fact.span && hasLoadErrors(node)) return unknown(`a line of ${node.name} is refused`)
  return known(JSON.stringify(fact.value), fact.span)
})

const hasLoadErrors: (node: Node) => boolean = memoize(node => {
  const { yaml } = node
  return yaml !== undefined && node.version.candidates.some(series => findLoadErrors(yaml, series).length > 0)
})

/** A setting with several values, each with the nodes that have it. */
export interface SettingMismatch {
  readonly name: string
  /** The largest first. */
  readonly groups: readonly ValueGroup<string>[]
}

/** Which settings are compared: made by `comparedSettings`. */
export interface ComparedSettings {
  readonly includes: (name: string) => boolean
  /** Dotted names of single nested settings. */
  readonly nested: readonly string[]
  /** The lines of a node's file that set them. Nodes with the same lines agree on all of them. */
  readonly getSourceText: (node: Node) => string
}

/** Most nodes have the same lines, so one copy of them is stored. */
const intern = memoizeByText(100_000, lines => lines)

export function defineComparedSettings(
  includes: (name: string) => boolean,
  nested: readonly string[],
): ComparedSettings {
  const topLevelNames = new Set(nested.map(getTopLevelName))
  const getComparedIndexes = memoize(({ texts }: MappingKeys) => {
    const names = texts.map(text => getLatestSettingName(getTopLevelName(text)))
    const indexes = [...names.keys()].filter(index => topLevelNames.has(names[index]!) || includes(names[index]!))
    return indexes.sort((a, b) => compareStrings(names[a]!, names[b]!))
  })
  const getSourceText = memoize((node: Node) => {
    const { keys, sharedEntries } = getEntryTable(node.yaml?.root)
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

/** Compared settings that some file writes and whose values are not the same on all nodes; by name. */
export function findSettingMismatches(nodes: readonly Node[], compared: ComparedSettings): readonly SettingMismatch[] {
  const distinct = [...new Map(nodes.map(node => [compared.getSourceText(node), node])).values()]
  if (distinct.length < 2) return []
  const files = distinct.map(collectSettingTexts)
  const setNames = new Set(files.flatMap(file => [...file.keys()]))
  const names = [
    ...[...setNames].filter(compared.includes),
    ...compared.nested.filter(name => setNames.has(getTopLevelName(name))),
  ]
  const differing = names.filter(name => new Set(files.map(file => file.get(getTopLevelName(name)))).size > 1)
  return differing.sort().flatMap(name => {
    const groups = groupByValue(nodes, node => getComparableValue(node, name))
    return groups.length > 1 ? [{ name, groups }] : []
  })
}

/** A node's value in the file's own words, or the default's. */
export function formatNodeValue({ node, span }: NodeWithValue, name: string): string {
  const text = span ? getSpanText(span).trim() : (findDefaultClass(name) ?? findRawDefault(node.version.series, name))
  const isShort = text !== undefined && text.length <= 60
  if (span) return isShort && text !== '' && !text.includes('\n') ? text : 'another value'
  return isShort ? `${text} (the default)` : 'not set'
}

/**
 * What to write so that the odd one has the value of most; undefined where one of the two is no plain text under one
 * key.
 */
export function createMajorityEdit(
  outlier: NodeWithValue,
  majority: ValueGroup<string>,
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
