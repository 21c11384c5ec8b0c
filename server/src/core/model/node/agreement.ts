/** Nodes grouped by the value of a fact, so that rules find the odd one out. */

import type { Fact } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { Node } from './node.ts'

/** A node, and where the value was read that puts it in its group. */
export interface NodeWithValue {
  readonly node: Node
  readonly span: Span | undefined
}

/** Nodes with one and the same value. */
export interface ValueGroup<T> {
  readonly value: T
  readonly nodes: readonly NodeWithValue[]
}

/** Nodes whose fact is known by its value, the largest group first; of equally large ones, the first in path order. */
export function groupByValue<T>(nodes: readonly Node[], getFact: (node: Node) => Fact<T>): readonly ValueGroup<T>[] {
  const byValue = new Map<T, NodeWithValue[]>()
  for (const node of nodes) {
    const fact = getFact(node)
    if (fact.kind !== 'known') continue
    const group = byValue.get(fact.value)
    if (group) group.push({ node, span: fact.span })
    else byValue.set(fact.value, [{ node, span: fact.span }])
  }
  return [...byValue]
    .map(([value, members]) => ({ value, nodes: members }))
    .sort((a, b) => b.nodes.length - a.nodes.length)
}

export interface SharedSpan {
  readonly span: Span
  /** More than one where they share a file. */
  readonly nodes: readonly Node[]
}

/** One place for each cassandra.yaml of the nodes: that of the fact, else the start of the file, else of the node. */
export function listSpansByFile(
  nodes: readonly Node[],
  getSpan: (node: Node) => Span | undefined,
): readonly SharedSpan[] {
  const spansByFile = new Map<unknown, { readonly span: Span; readonly nodes: Node[] }>()
  for (const node of nodes) {
    const key = node.yaml ?? node
    const group = spansByFile.get(key)
    if (group) group.nodes.push(node)
    else spansByFile.set(key, createSharedSpan(node, getSpan))
  }
  return [...spansByFile.values()]
}

/** Its place is worked out when it is asked for: of many the first few are shown. */
function createSharedSpan(
  node: Node,
  getSpan: (node: Node) => Span | undefined,
): { readonly span: Span; readonly nodes: Node[] } {
  return {
    get span() {
      return getSpan(node) ?? getYamlStartSpan(node)
    },
    nodes: [node],
  }
}

/** Where a fact was read. */
export function findFactSpan(fact: Fact<unknown>): Span | undefined {
  return fact.kind === 'absent' ? undefined : fact.span
}

/**
 * cluster_name or the first key of the node's cassandra.yaml, also of a shared one; without one the node's own place.
 */
function getYamlStartSpan(node: Node): Span {
  return (findYamlEntry(node.yaml?.root, 'cluster_name') ?? node.yaml?.root?.entries[0])?.span ?? node.span
}
