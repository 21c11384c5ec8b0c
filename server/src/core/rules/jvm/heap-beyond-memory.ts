/** Reports a heap that takes more than half of the node's memory. Cassandra also needs memory outside the heap. */

import { joinSentences } from '../../format/message-template.ts'
import { formatBytes } from '../../format/text-format.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import { knownValue } from '../../source/fact.ts'
import { describeNode } from '../node-messages.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'jvm/heap-beyond-memory',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'advice',
  versions: 'all',
  title: 'heap larger than half of the memory',
  description: joinSentences(
    "Reports a heap that takes more than half of the node's memory.",
    "Uses the node's `memory` in foretell.yaml.",
  ),
  rationale: joinSentences(
    'Cassandra also needs memory outside the heap for memtables, bloom filters, buffers and the page cache.',
    'Without enough of it, the node swaps or is killed by the operating system.',
  ),
  remedy: 'Set the heap to at most half of the memory. A quarter is common.',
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
  *check(node) {
    const { maxHeapBytes } = getJvmFacts(node)
    const heap = knownValue(maxHeapBytes)
    const memory = node.config.memoryBytes
    if (heap === undefined || memory === undefined || heap * 2 <= memory || maxHeapBytes.kind !== 'known') return
    const remaining = memory - heap
    yield {
      span: maxHeapBytes.span ?? node.span,
      message: joinSentences(
        `On ${describeNode(node)}, the heap takes ${formatBytes(heap)} of ${formatBytes(memory)} of memory,`,
        `which leaves ${remaining > 0 ? formatBytes(remaining) : 'nothing'} for off-heap data and the page cache.`,
        `Set the heap size to at most ${formatBytes(memory / 2)}.`,
      ),
      related: node.config.span ? [{ span: node.config.span, message: 'memory of the node' }] : [],
      entities: [node],
    }
  },
})
