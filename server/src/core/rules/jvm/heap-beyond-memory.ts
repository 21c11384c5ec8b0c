/** The heap is not all that Cassandra needs. */

import { sentences } from '../../format/say.ts'
import { sayBytes } from '../../format/words.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'

export default rule({
  id: 'jvm/heap-beyond-memory',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'heap above half of the memory',
  why: 'Beside the heap, Cassandra keeps memtables, bloom filters and buffers off-heap, and reads data through the page cache. Without room for them the node swaps or is killed.',
  remedy: 'Give the heap at most half of the memory; a quarter is usual.',
  sources: ['cassandra-env.sh: calculate_heap_sizes', 'Apache Cassandra documentation: Hardware choices, Memory'],
  bad: `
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
  good: `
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
    const { maxHeapBytes } = jvmFacts(node)
    const heap = knownValue(maxHeapBytes)
    const memory = node.declared.memoryBytes
    if (heap === undefined || memory === undefined || heap * 2 <= memory || maxHeapBytes.kind !== 'known') return
    const rest = memory - heap
    yield {
      at: maxHeapBytes.span ?? node.span,
      message: sentences(
        `The heap of ${sayNode(node)} takes ${sayBytes(heap)} of ${sayBytes(memory)}:`,
        `${rest > 0 ? sayBytes(rest) : 'nothing'} is left for everything else. Use at most ${sayBytes(memory / 2)}.`,
      ),
      see: node.declared.span ? [{ at: node.declared.span, message: 'the memory is declared here' }] : [],
      about: [node],
    }
  },
})
