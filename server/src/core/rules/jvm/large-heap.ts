/** Large heaps and collectors that stop the world. */

import { sentences } from '../../format/say.ts'
import { sayBytes } from '../../format/words.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'
import { largeHeap } from './heap-table.ts'

export default rule({
  id: 'jvm/large-heap',
  scope: 'node',
  effects: ['costs'],
  certainty: 'advice',
  releases: 'all',
  title: 'heap above 16 GiB',
  why: 'The larger the heap, the longer a full collection stops the node. Other nodes mark it down meanwhile, and its share of requests times out.',
  remedy:
    'Start with 8 to 16 GiB and leave the rest of the memory to the page cache; with G1 up to 31 GiB, when measurements ask for it.',
  sources: [
    'Apache Cassandra documentation: Hardware choices, Memory',
    'cassandra-env.sh: calculate_heap_sizes (at most 8192 MB)',
  ],
  yieldsTo: [
    { rule: 'jvm/heap-beyond-memory', sharing: 'node' },
    { rule: 'jvm/compressed-oops-lost', sharing: 'node' },
  ],
  bad: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Xms24G
-Xmx24G
#^^^^^^ info[jvm/large-heap]: 24 GiB
-XX:+UseG1GC
`,
  good: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Xms16G
-Xmx16G
-XX:+UseG1GC
`,
  *check(node) {
    const { maxHeapBytes, collector } = jvmFacts(node)
    const heap = knownValue(maxHeapBytes)
    const by = knownValue(collector)
    if (
      heap === undefined ||
      heap <= largeHeap ||
      by === 'ZGC' ||
      by === 'Shenandoah' ||
      collector.kind === 'unknown' ||
      maxHeapBytes.kind !== 'known'
    )
      return
    yield {
      at: maxHeapBytes.span ?? node.span,
      message: sentences(
        `With a heap of ${sayBytes(heap)} a full collection can stop ${sayNode(node)} for so long`,
        'that the others mark it down. Use 8 to 16 GiB, unless measurements ask for more.',
      ),
      about: [node],
    }
  },
})
