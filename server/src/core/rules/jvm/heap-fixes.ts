/** The size to which a heap that is too large should shrink, and the edits that set it. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { parseKubernetesQuantity } from '../../deployments/kubernetes/quantities.ts'
import { getHeap } from '../../model/node/heap.ts'
import { getJvmFacts, parseJvmSize } from '../../model/node/jvm-facts.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Fix, FixContext } from '../rule.ts'
import { findMostFrequent } from '../shared/neighbor-values.ts'
import { largeHeapBytes } from './heap-thresholds.ts'

const mebibyte = 2 ** 20
const gibibyte = 2 ** 30

/** With less, Cassandra may run out of heap, so only a higher limit helps. */
const minHeapBytes = 512 * mebibyte
const maxCompressedHeapBytes = 31 * gibibyte

const roundDown = (bytes: number, unit: number): number => Math.floor(bytes / unit) * unit

/** Returns a round size for a node with this much memory. Who has chosen a collector for large heaps keeps one. */
export function findAdvisedHeapBytes(node: Node, memory: number): number {
  const limit = hasConcurrentCollector(node) || namesG1(node) ? maxCompressedHeapBytes : largeHeapBytes
  const bytes = Math.min(limit, memory / 2)
  return roundDown(bytes, bytes >= 4 * gibibyte ? gibibyte : Math.min(bytes, 256 * mebibyte))
}

function namesG1(node: Node): boolean {
  const [collector, other] = getHeap(node).collectors
  return collector?.name === 'G1' && collector.flag !== undefined && !other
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

const formatSize = (bytes: number): string =>
  bytes % gibibyte === 0 ? `${bytes / gibibyte}G` : `${Math.floor(bytes / mebibyte)}M`

interface WrittenSize {
  readonly name: string
  readonly value: string
  readonly span: Span
}

const isYoung = ({ name }: WrittenSize): boolean => name === '-Xmn' || name === 'HEAP_NEWSIZE'

/** Lowers the initial and maximum heap size together, and the young generation with them. */
export function createHeapFixes(node: Node, { getClusterNodes }: FixContext, memory = Infinity): readonly Fix[] {
  // The size of the other nodes of the datacenter comes first, so that the node does not differ from them.
  const heap =
    findUsualHeapBytes(getClusterNodes(node), getNodeDatacenter(node), memory) ?? findAdvisedHeapBytes(node, memory)
  const { flags } = getJvmFacts(node)
  // A young generation that is tuned with these flags could fill the smaller heap.
  const hasNewSize = flags.some(({ text }) => text.startsWith('-XX:NewSize=') || text.startsWith('-XX:MaxNewSize='))
  if (heap < minHeapBytes || hasNewSize) return []

  const sizes: readonly WrittenSize[] = [
    ...flags
      .filter(({ text }) => /^-Xm[sxn]/.test(text))
      .map(({ text, span }) => ({ name: text.slice(0, 4), value: text.slice(4), span })),
    ...(node.environmentScript?.assignments ?? []).filter(({ name }) => /^(?:MAX_HEAP_SIZE|HEAP_NEWSIZE)$/.test(name)),
  ]
  if (!sizes.every(({ value, span }) => getSpanText(span).includes(value))) return []

  const oldHeap = knownValue(getHeap(node).maxBytes) ?? Infinity
  const lowered = sizes.flatMap(size => {
    const oldBytes = parseJvmSize(size.value) ?? 0
    const bytes = isYoung(size) ? scaleYoungGeneration(oldBytes / oldHeap, heap) : heap
    return bytes < oldBytes ? { ...size, bytes } : []
  })
  if (lowered.length === 0) return []

  const young = lowered.findLast(isYoung)
  const title = `Set the heap size to ${formatSize(heap)}${young ? ` and the young generation to ${formatSize(young.bytes)}` : ''}`
  return [{ title, safe: false, edits: lowered.map(size => replaceSize(size, size.bytes)) }]
}

/** It keeps its share, but need not shrink below the usual quarter. One that filled the heap gets that quarter too. */
function scaleYoungGeneration(share: number, heap: number): number {
  return share > 1 / 4 && share < 1 ? roundDown(Math.round(heap * share), 64 * mebibyte) : heap / 4
}

function replaceSize({ value, span }: WrittenSize, bytes: number): TextEdit {
  const start = span.start + getSpanText(span).lastIndexOf(value)
  const valueSpan = createSpan(span.file, start, start + value.length)

  // K8ssandra takes a Kubernetes quantity, and passes it to Java as a number of bytes.
  const origin = resolveOrigin(valueSpan)
  const quantity = getSpanText(origin).replaceAll(/["']/g, '')
  return quantity !== value && String(parseKubernetesQuantity(quantity)) === value
    ? { span: origin, newText: `${formatSize(bytes)}i` }
    : { span: valueSpan, newText: formatSize(bytes) }
}
