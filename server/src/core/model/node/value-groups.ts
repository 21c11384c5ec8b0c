/** Groups nodes by the value of a fact, so that rules can find outliers. */

import type { Fact } from '../../source/fact.ts'
import { type Span, toAnchorSpan } from '../../source/span.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { Node } from './node.ts'

/** A node, with the span of the value that puts it in its group. */
export interface NodeWithValue {
  readonly node: Node
  readonly span: Span | undefined
}

/** Nodes that have the same value. */
export interface NodeValueGroup<T> {
  readonly value: T
  readonly nodes: readonly NodeWithValue[]
}

/** Groups the nodes whose fact is known by its value. The largest group comes first, and ties are in path order. */
export function groupNodesByValue<T>(
  nodes: readonly Node[],
  getFact: (node: Node) => Fact<T>,
): readonly NodeValueGroup<T>[] {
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

export interface SpanSharedByNodes {
  readonly span: Span
  /** Several nodes if they share a file. */
  readonly nodes: readonly Node[]
}

/**
 * Returns one span for each cassandra.yaml of the nodes: the result of `getSpan`, or else the start of the file, or
 * else the node's span.
 */
export function listSpansByFile(
  nodes: readonly Node[],
  getSpan: (node: Node) => Span | undefined,
): readonly SpanSharedByNodes[] {
  const spansByFile = new Map<unknown, SharedSpan>()
  for (const node of nodes) {
    const key = node.yaml ?? node
    const group = spansByFile.get(key)
    if (group) group.nodes.push(node)
    else spansByFile.set(key, new SharedSpan(node, getSpan))
  }
  return [...spansByFile.values()]
}

/** Its span is computed lazily, because only the first few of many are displayed. */
class SharedSpan {
  readonly nodes: Node[]
  private readonly getSpan: (node: Node) => Span | undefined

  constructor(node: Node, getSpan: (node: Node) => Span | undefined) {
    this.nodes = [node]
    this.getSpan = getSpan
  }

  get span(): Span {
    return this.getSpan(this.nodes[0]!) ?? getYamlStartSpan(this.nodes[0]!)
  }
}

/** Returns the span that a fact was read from, if any. */
export function findFactSpan(fact: Fact<unknown>): Span | undefined {
  return fact.kind === 'absent' ? undefined : fact.span
}

/**
 * Returns the span of `cluster_name` or of the first key in the node's cassandra.yaml, even a shared one. Falls back to
 * the node's span.
 */
function getYamlStartSpan(node: Node): Span {
  const entry = findYamlEntry(node.yaml?.root, 'cluster_name') ?? node.yaml?.root?.entries[0]
  return entry ? toAnchorSpan(entry.span) : node.span
}
