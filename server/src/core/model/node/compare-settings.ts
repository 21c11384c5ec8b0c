/** Which settings differ between nodes that should agree: effective values, those that no file writes included. */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { memo, memoByKey } from '../../cache/memo.ts'
import { newestName } from '../../catalog/settings-catalogue.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import { type Span, textAt } from '../../source/span.ts'
import { compareTexts } from '../../strings/text-order.ts'
import { type MappingKeys, tableOf, type YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { refusalsOfLoading } from '../../validation/cassandra-yaml/load/load-settings.ts'
import { classDefault } from '../../validation/cassandra-yaml/setting/as-started.ts'
import { defaultAsWritten } from '../../validation/cassandra-yaml/setting/as-written.ts'
import { groupByValue, type NodeWithValue, type ValueGroup } from './agreement.ts'
import type { Node } from './node.ts'
import { classSetting, setting } from './setting.ts'

/** Settings that the node's file writes, by newest name, each with its lines as written. */
function writtenSettings(node: Node): ReadonlyMap<string, string> {
  const written = new Map<string, string>()
  for (const entry of tableOf(node.yaml?.root).unplaced) {
    if (entry.key.placeholder) continue
    const name = newestName(topOf(entry.key.text))
    written.set(name, `${written.get(name) ?? ''}${linesOfEntry(entry)}`)
  }
  return written
}

const linesOfEntry = ({ key, value }: YamlEntry) =>
  key.placeholder ? '' : `${key.text}: ${value ? textAt(value.span) : ''}\n`

/** A value as text that is equal for equal values: `10s` and `10000ms` are. Of a class its name alone. */
const comparedValue = memoByKey((node: Node, name: string): Fact<string> => {
  const fact = classDefault(name) === undefined ? setting(node, name) : classSetting(node, name)
  // Worked out from the machine at the start, which no file tells.
  if (fact.kind === 'absent') return unknown(`${name} is not set`)
  if (fact.kind === 'unknown') return fact
  // A file with a line that Cassandra refuses does not mean its defaults: it may be the line of this very setting,
  // misspelt.
  if (!fact.span && hasRefusedLines(node)) return unknown(`a line of ${node.name} is refused`)
  return known(JSON.stringify(fact.value), fact.span)
})

const hasRefusedLines: (node: Node) => boolean = memo(node => {
  const { yaml } = node
  return yaml !== undefined && node.release.candidates.some(line => refusalsOfLoading(yaml, line).length > 0)
})

/** A setting with several values, each with the nodes that have it. */
export interface Disagreement {
  readonly name: string
  /** The largest first. */
  readonly groups: readonly ValueGroup<string>[]
}

/** Which settings are compared: made by `comparedSettings`. */
export interface ComparedSettings {
  readonly concerns: (name: string) => boolean
  /** Dotted names of single nested settings. */
  readonly nested: readonly string[]
  /** The lines of a node's file that set them. Nodes with the same lines agree on all of them. */
  readonly linesOf: (node: Node) => string
}

/** Most nodes have the same lines, so one copy of them is stored. */
const intern = memoizeByText(100_000, lines => lines)

export function comparedSettings(concerns: (name: string) => boolean, nested: readonly string[]): ComparedSettings {
  const tops = new Set(nested.map(topOf))
  const indexesOf = memo(({ texts }: MappingKeys) => {
    const names = texts.map(text => newestName(topOf(text)))
    const indexes = [...names.keys()].filter(at => tops.has(names[at]!) || concerns(names[at]!))
    return indexes.sort((a, b) => compareTexts(names[a]!, names[b]!))
  })
  const linesOf = memo((node: Node) => {
    const { keys, unplaced } = tableOf(node.yaml?.root)
    return intern(
      indexesOf(keys)
        .map(at => linesOfEntry(unplaced[at]!))
        .join(''),
    )
  })
  return { concerns, nested, linesOf }
}

function topOf(name: string): string {
  const dot = name.indexOf('.')
  return dot < 0 ? name : name.slice(0, dot)
}

/** Compared settings that some file writes and whose values are not the same on all nodes; by name. */
export function disagreements(nodes: readonly Node[], compared: ComparedSettings): readonly Disagreement[] {
  const distinct = [...new Map(nodes.map(node => [compared.linesOf(node), node])).values()]
  if (distinct.length < 2) return []
  const files = distinct.map(writtenSettings)
  const written = new Set(files.flatMap(file => [...file.keys()]))
  const names = [...[...written].filter(compared.concerns), ...compared.nested.filter(name => written.has(topOf(name)))]
  const differing = names.filter(name => new Set(files.map(file => file.get(topOf(name)))).size > 1)
  return differing.sort().flatMap(name => {
    const groups = groupByValue(nodes, node => comparedValue(node, name))
    return groups.length > 1 ? [{ name, groups }] : []
  })
}

/** A node's value in the file's own words, or the default's. */
export function sayValue({ node, span }: NodeWithValue, name: string): string {
  const text = span ? textAt(span).trim() : (classDefault(name) ?? defaultAsWritten(node.release.line, name))
  const isShown = text !== undefined && text.length <= 60
  if (span) return isShown && text !== '' && !text.includes('\n') ? text : 'another value'
  return isShown ? `${text} (the default)` : 'not set'
}

/**
 * What to write so that the odd one has the value of most; undefined where one of the two is no plain text under one
 * key.
 */
export function majorityEdit(
  odd: NodeWithValue,
  most: ValueGroup<string>,
): { readonly at: Span; readonly newText: string } | undefined {
  const pattern = most.nodes.find(({ span }) => span)
  if (!odd.span || !pattern?.span) return undefined
  const key = keyOfScalar(odd)
  if (key === undefined || key !== keyOfScalar(pattern)) return undefined
  return { at: odd.span, newText: textAt(pattern.span) }
}

function keyOfScalar({ node, span }: NodeWithValue): string | undefined {
  return node.yaml?.root?.entries.find(
    ({ value }) => value?.kind === 'scalar' && value.span.start === span?.start && value.span.end === span.end,
  )?.key.text
}
