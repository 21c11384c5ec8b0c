import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { formatBytes } from '../../format/text-format.ts'
import { getHeap } from '../../model/node/heap.ts'
import { defineRule } from '../rule.ts'
import { heapKey, markChoice } from '../shared/choices.ts'
import { nameNode } from '../shared/node-messages.ts'
import { createHeapFixes, hasConcurrentCollector } from './heap-fixes.ts'
import { largeHeapBytes } from './heap-thresholds.ts'

export default defineRule({
  id: 'jvm/large-heap',
  scope: 'node',
  effects: ['costs'],
  certainty: 'advice',
  title: 'heap larger than 16 GiB',
  description: 'Reports a heap that is larger than 16 GiB, unless the garbage collector is ZGC or Shenandoah.',
  rationale: joinSentences(
    'During a long garbage collection (GC) pause, requests to the node time out and other nodes mark it down.',
    'A larger heap makes a full GC take longer.',
  ),
  remedy: joinSentences(
    'Set the heap size to between 8 and 16 GiB, and leave the remaining memory to the page cache.',
    'With G1, use up to 31 GiB if measurements show that you need it.',
    'Then say so in a comment and commit the line, and the editor shows only a hint.',
  ),
  sources: [
    'Apache Cassandra documentation: Hardware choices, Memory',
    'cassandra-env.sh: calculate_heap_sizes (at most 8192 MB before 5.0.4, and 31744 MB since)',
  ],
  supersededBy: [
    { rule: 'jvm/heap-beyond-memory', sharing: 'node' },
    { rule: 'jvm/compressed-oops-lost', sharing: 'node' },
  ],
  invalid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Xms24G
-Xmx24G
#^^^^^^ 💡 info[jvm/large-heap]: 24 GiB
-XX:+UseG1GC
`,
  valid: { replace: '-Xms24G\n-Xmx24G', with: '-Xms16G\n-Xmx16G' },
  *check(node) {
    const { maxBytes } = getHeap(node)
    if (maxBytes.kind !== 'known' || maxBytes.value <= largeHeapBytes) return
    if (hasConcurrentCollector(node)) return
    yield {
      ...markChoice(maxBytes.span ?? node.span, heapKey, maxBytes.value),
      headline: `With a heap of ${formatBytes(maxBytes.value)}, a full GC may get a node marked down`,
      detail: text`It may pause ${nameNode(node)} for longer than the other nodes wait.`,
      help: 'Use a heap of 8 to 16 GiB',
      helpVersusFix: 'replaced',
      helpNote: 'Keep the larger heap only if measurements show that you need it',
      entities: [node],
      // The heap gets at most half of the memory that is passed here.
      fixes: context =>
        createHeapFixes(node, context, 2 * largeHeapBytes).map(fix => ({
          ...fix,
          premise: 'measurements show no need for more',
        })),
    }
  },
})
