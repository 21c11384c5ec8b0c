/** Nodes grouped by the value of a fact, so that rules find the odd one out. */

import type { Fact } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { entryOf } from '../../syntax/yaml/yaml-tree.ts'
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
export function groupByValue<T>(nodes: readonly Node[], fact: (node: Node) => Fact<T>): readonly ValueGroup<T>[] {
  const byValue = new Map<T, NodeWithValue[]>()
  for (const node of nodes) {
    const known = fact(node)
    if (known.kind !== 'known') continue
    const there = byValue.get(known.value)
    if (there) there.push({ node, span: known.span })
    else byValue.set(known.value, [{ node, span: known.span }])
  }
  return [...byValue]
    .map(([value, members]) => ({ value, nodes: members }))
    .sort((a, b) => b.nodes.length - a.nodes.length)
}

export interface SharedPlace {
  readonly at: Span
  /** More than one where they share a file. */
  readonly nodes: readonly Node[]
}

/** One place for each cassandra.yaml of the nodes: that of the fact, else the start of the file, else of the node. */
export function placesOf(nodes: readonly Node[], place: (node: Node) => Span | undefined): readonly SharedPlace[] {
  const places = new Map<unknown, { readonly at: Span; readonly nodes: Node[] }>()
  for (const node of nodes) {
    const key = node.yaml ?? node
    const there = places.get(key)
    if (there) there.nodes.push(node)
    else places.set(key, sharedPlace(node, place))
  }
  return [...places.values()]
}

/** Its place is worked out when it is asked for: of many the first few are shown. */
function sharedPlace(
  node: Node,
  place: (node: Node) => Span | undefined,
): { readonly at: Span; readonly nodes: Node[] } {
  return {
    get at() {
      return place(node) ?? startOf(node)
    },
    nodes: [node],
  }
}

/** Where a fact was read. */
export function placeOf(fact: Fact<unknown>): Span | undefined {
  return fact.kind === 'absent' ? undefined : fact.span
}

/**
 * cluster_name or the first key of the node's cassandra.yaml, also of a shared one; without one the node's own place.
 */
function startOf(node: Node): Span {
  return (entryOf(node.yaml?.root, 'cluster_name') ?? node.yaml?.root?.entries[0])?.span ?? node.span
}
