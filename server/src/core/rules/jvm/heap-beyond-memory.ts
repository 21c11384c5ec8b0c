/** Reports a heap that takes more than half of the node's memory. Cassandra also needs memory outside the heap. */

import type { CalculatedHeap } from '../../catalog/heap-sizing.ts'
import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatBytes } from '../../format/text-format.ts'
import { findAvailableMemory, getHeap } from '../../model/node/heap.ts'
import type { Node } from '../../model/node/node.ts'
import type { Located } from '../../source/span.ts'
import { defineRule, type Violation, type ViolationText } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'
import { createHeapFixes, findAdvisedHeapBytes } from './heap-fixes.ts'

export default defineRule({
  id: 'jvm/heap-beyond-memory',
  scope: 'node',
  effects: ['breaks-later', 'costs'],
  certainty: 'advice',
  fixGround: 'tuning',
  title: "heap larger than half of the node's memory",
  description: joinParagraphs(
    joinSentences(
      "Reports a heap that takes more than half of the node's memory.",
      'Foretell takes the memory size from the container limit, or from `memory` in foretell.yaml.',
      'A heap of at most 75 % of a container limit is an info, if at least 512 MiB remain.',
    ),
    joinSentences(
      'Also reports containers with no heap size set, if the heap that Cassandra calculates may reach the memory limit,',
      'or if their heaps together take all the memory of one Compose host. Three quarters are an info.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The node may swap, or be killed by the operating system.',
      'Cassandra also needs memory outside the heap for memtables, bloom filters, buffers and the page cache.',
    ),
    joinSentences(
      'If no heap size is set, cassandra-env.sh calculates one from the host memory and ignores the container limit.',
      'On a host with 16 GiB, even a small container gets an 8 GiB heap (4 GiB before Cassandra 5.0.4).',
    ),
  ),
  remedy: 'Set the heap size to at most half of the memory of the node or container. A quarter is common.',
  sources: ['cassandra-env.sh: calculate_heap_sizes', 'Apache Cassandra documentation: Hardware choices, Memory'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Xms12G
-Xmx12G
#^^^^^^ warning[jvm/heap-beyond-memory]: 16 GiB
-XX:+UseG1GC
#- foretell.yaml
nodes:
  db1: { memory: 16GiB }
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db1:
    image: cassandra:5.0
    mem_limit: 2g
#              ^^ warning[jvm/heap-beyond-memory]: on a host with 4 GiB
`,
    `
#- compose.yaml
services:
  db1: { image: cassandra:4.1 }
# ^^^ info[jvm/heap-beyond-memory]: 75 %
  db2: { image: cassandra:4.1, environment: [CASSANDRA_SEEDS=db1] }
  db3: { image: cassandra:4.1, environment: [CASSANDRA_SEEDS=db1] }
`,
  ],
  valid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Xms8G
-Xmx8G
-XX:+UseG1GC
#- foretell.yaml
nodes:
  db1: { memory: 32GiB }
`,
  fixed: { replace: '-Xms12G\n-Xmx12G', with: '-Xms8G\n-Xmx8G' },
  *check(node) {
    const limit = node.deployed?.memoryLimit
    if (limit && hasDefaultHeap(node)) yield* checkCalculatedHeap(node, limit)
    const available = findAvailableMemory(node)
    if (!available) return
    const { bytes: memory, isContainerLimit: isLimited, span: memorySpan } = available
    const { maxBytes } = getHeap(node)
    if (maxBytes.kind !== 'known') return
    const heap = maxBytes.value
    if (heap * 2 <= memory * (isLimited ? decimalUnitTolerance : 1)) return
    yield {
      span: maxBytes.span ?? node.span,
      effect: isLimited && leavesHeadroom(heap, memory) ? 'costs' : 'breaks-later',
      ...(isLimited ? describeContainerHeap(node, heap, memory) : describeHostHeap(node, heap, memory)),
      related: memorySpan ? [{ span: memorySpan, message: isLimited ? 'memory limit' : 'memory of the node' }] : [],
      entities: [node],
      fixes: context => createHeapFixes(node, context, memory),
    }
  },
  *checkCluster(cluster) {
    for (const [host, nodes] of groupBy(cluster.nodes, findHostOfDefaultHeap)) if (host) yield* checkSharedHost(nodes)
  },
})

const mebibyte = 2 ** 20

/** Many containers run like this, at the cost of their page cache. */
const leavesHeadroom = (heap: number, limit: number): boolean => heap <= limit * 0.75 && limit - heap >= 512 * mebibyte

/** Kubernetes reads `4G` as a decimal size and Java reads `2G` as a binary one, but the author meant half. */
const decimalUnitTolerance = 2 ** 30 / 10 ** 9

function describeHostHeap(node: Node, heap: number, memory: number): ViolationText {
  return {
    headline: `The heap takes ${formatBytes(heap)} of the node's ${formatBytes(memory)} of memory`,
    detail: text`On ${nameNode(node)}, that leaves ${formatRemainder(heap, memory)} for off-heap data and the page cache.`,
    help: `Set the heap size to at most ${formatBytes(findAdvisedHeapBytes(node, memory))}`,
  }
}

const formatRemainder = (heap: number, memory: number): string =>
  heap < memory ? formatBytes(memory - heap) : 'nothing'

/** The headline names no node, because one line usually sets the heap or the limit of all containers. */
function describeContainerHeap(node: Node, heap: number, limit: number): ViolationText {
  return {
    headline: `With a heap of ${formatBytes(heap)}, the container ${heap < limit ? 'may' : 'will'} be killed at its ${formatBytes(limit)} memory limit`,
    detail: text`On node ${node}, the heap leaves ${formatRemainder(heap, limit)} for off-heap data.`,
    help: `Raise the limit to twice the heap size, or set the heap size to at most ${formatBytes(limit / 2)}`,
  }
}

const hasDefaultHeap = (node: Node): boolean => getHeap(node).formulas.length > 0

/** For an unknown version, this is the smaller of the formulas. */
const getDefaultHeap = (node: Node): CalculatedHeap => getHeap(node).formulas[0]!

const usesOnlyG1 = (node: Node): boolean => getHeap(node).collectors.every(({ name }) => name === 'G1')

/** A container with a memory limit is checked against that limit instead. */
function findHostOfDefaultHeap(node: Node): string | undefined {
  const { container, memoryLimit, machine } = node.deployed ?? {}
  const startsWithOthers = container?.composeService?.mayStartSeparately === false
  return startsWithOthers && hasDefaultHeap(node) && !memoryLimit ? machine : undefined
}

/** Each container sizes its heap as if it were alone on the host, and Java touches all of it at startup. */
function* checkSharedHost(nodes: readonly Node[]): Generator<Violation> {
  const first = nodes[0]!
  const heaps = nodes.map(getDefaultHeap)
  const share = sumBy(heaps, heap => heap.share)
  const maxBytes = sumBy(heaps, heap => heap.maxBytes)
  if (share < 3 / 4 || (first.config.memoryBytes ?? 0) > maxBytes) return
  yield {
    span: first.span,
    effect: share < 1 ? 'costs' : 'breaks-later',
    headline: `Without a heap size, ${nodes.length} containers on one host will take ${share * 100} % of its memory`,
    detail: joinSentences(
      'Each sizes its heap from the memory of the whole host.',
      `Unless the host has well over ${formatBytes(maxBytes)}, it ${share < 1 ? 'may' : 'will'} swap or kill a container with exit status 137.`,
    ),
    help: nodes.every(usesOnlyG1)
      ? 'Set MAX_HEAP_SIZE for each container, such as 1G for a test cluster'
      : 'Set MAX_HEAP_SIZE and HEAP_NEWSIZE for each container, such as 1G and 256M for a test cluster',
    entities: [first],
    relatedEntities: nodes,
  }
}

/** cassandra-env.sh reads the memory of the host with `free`, which does not know the limit of the container. */
function* checkCalculatedHeap(node: Node, limit: Located<number>): Generator<Violation> {
  const { share, maxBytes } = getDefaultHeap(node)
  const hostMemory = node.config.memoryBytes ?? Number.POSITIVE_INFINITY
  if (limit.value > Math.min(maxBytes, hostMemory * share)) return
  const help = `Set MAX_HEAP_SIZE to ${formatBytes(limit.value / 2)} or less`
  yield {
    span: limit.span,
    effect: 'breaks-later',
    headline: `Without a heap size, the container will be killed on a host with ${formatBytes(limit.value / share)} or more`,
    detail: joinTexts(
      text`Cassandra sizes the heap of node ${node} from the host memory and ignores the ${formatBytes(limit.value)} container limit.`,
      `On such a host, the heap is at least ${formatBytes(limit.value)}.`,
    ),
    help: usesOnlyG1(node) ? help : `${help}, and HEAP_NEWSIZE to a quarter of that`,
    entities: [node],
  }
}
