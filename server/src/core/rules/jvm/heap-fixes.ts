/** The size to which a heap that is too large should shrink, and the edits that set it. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { parseKubernetesQuantity } from '../../deployments/kubernetes/quantities.ts'
import { getHeap } from '../../model/node/heap.ts'
import { getJvmFacts, parseJvmSize } from '../../model/node/jvm-facts.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import type { Fix, FixContext } from '../rule.ts'
import { findMostFrequent } from '../shared/neighbor-values.ts'
import { largeHeapBytes } from './heap-thresholds.ts'

const mebibyte = 2 ** 20

/** With less, Cassandra may run out of heap, so only a higher limit helps. */
const minHeapBytes = 512 * mebibyte
const maxCompressedHeapBytes = 31 * 1024 * mebibyte

/** Returns the largest heap that no rule reports on a node with this much memory. */
export function findAdvisedHeapBytes(node: Node, memory: number): number {
  const limit = hasConcurrentCollector(node) ? maxCompressedHeapBytes : largeHeapBytes
  return Math.min(limit, Math.floor(memory / 2 / mebibyte) * mebibyte)
}

export const hasConcurrentCollector = (node: Node): boolean =>
  getHeap(node).collectors.some(({ name }) => name === 'ZGC' || name === 'Shenandoah')

/** Finds the most frequent size among those that fit. Every node of a large cluster may ask. */
const findUsualHeapBytes = memoizeWithKey(
  (clusterNodes: readonly Node[], datacenter: string | undefined, memory: number): number | undefined => {
    const sizes = clusterNodes
      .filter(other => getNodeDatacenter(other) === datacenter)
      .flatMap(other => knownValue(getHeap(other).maxBytes) ?? [])
      .filter(bytes => bytes <= Math.min(maxCompressedHeapBytes, memory / 2))
    return sizes.length > 0 ? Number(findMostFrequent(sizes.map(String))) : undefined
  },
  (clusterNodes, datacenter, memory) => [clusterNodes, `${memory} ${datacenter}`],
)

/** Lowers the initial and maximum heap size together, and keeps the young generation within a quarter of them. */
export function createHeapFixes(node: Node, { getClusterNodes }: FixContext, memory = Infinity): readonly Fix[] {
  // The size of the other nodes of the datacenter comes first, so that the node does not differ from them.
  const heap =
    findUsualHeapBytes(getClusterNodes(node), getNodeDatacenter(node), memory) ?? findAdvisedHeapBytes(node, memory)
  if (heap < minHeapBytes) return []

  const formatSize = (bytes: number) =>
    bytes % 2 ** 30 === 0 ? `${bytes / 2 ** 30}G` : `${Math.floor(bytes / mebibyte)}M`
  const sizes = [
    ...getJvmFacts(node)
      .flags.filter(({ text }) => /^-Xm[sxn]/.test(text))
      .map(({ text, span }) => ({ name: text.slice(0, 4), value: text.slice(4), span })),
    ...(node.environmentScript?.assignments ?? []).filter(({ name }) => /^(?:MAX_HEAP_SIZE|HEAP_NEWSIZE)$/.test(name)),
  ]

  const edits = sizes.flatMap(({ name, value, span }) => {
    const maxBytes = name === '-Xmn' || name === 'HEAP_NEWSIZE' ? heap / 4 : heap
    if ((parseJvmSize(value) ?? 0) <= maxBytes) return []
    const start = span.start + getSpanText(span).lastIndexOf(value)
    const valueSpan = createSpan(span.file, start, start + value.length)
    // K8ssandra takes a Kubernetes quantity, and passes it to Java as a number of bytes.
    const origin = resolveOrigin(valueSpan)
    const quantity = getSpanText(origin).replaceAll(/["']/g, '')
    return quantity !== value && String(parseKubernetesQuantity(quantity)) === value
      ? [{ span: origin, newText: `${formatSize(maxBytes)}i` }]
      : [{ span: valueSpan, newText: formatSize(maxBytes) }]
  })

  const isComplete = edits.length > 0 && sizes.every(({ value, span }) => getSpanText(span).includes(value))
  return isComplete ? [{ title: `Set the heap size to ${formatSize(heap)}`, safe: false, edits }] : []
}
