import { joinSentences } from '../../format/message-template.ts'
import { formatBytes } from '../../format/text-format.ts'
import { getHeap } from '../../model/node/heap.ts'
import { parseJvmSize } from '../../model/node/jvm-facts.ts'
import { findYoungGeneration } from '../../model/node/young-generation.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'jvm/young-generation-fills-heap',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'advice',
  warnsOfOutage: true,
  title: 'young generation as large as the heap',
  description: joinSentences(
    'Reports HEAP_NEWSIZE or -Xmn that is at least the heap size.',
    'Only the CMS garbage collector gets HEAP_NEWSIZE, and the images use it before Cassandra 5.0.',
    'With another or an unknown collector, HEAP_NEWSIZE is reported only if it exceeds the heap, because the two sizes are then probably swapped.',
  ),
  rationale: joinSentences(
    'Java leaves almost nothing for the old generation, so memtables and caches cannot move there.',
    'The node runs full collections one after another, and can run out of memory.',
  ),
  remedy: 'Set the young generation to about a quarter of the heap.',
  sources: ['cassandra-env.sh: calculate_heap_sizes'],
  supersededBy: [{ rule: 'jvm/startup-refused', sharing: 'node' }],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      MAX_HEAP_SIZE: 1G
      HEAP_NEWSIZE: 1G
#                   ^^ warning[jvm/young-generation-fills-heap]: 256M
`,
  valid: { replace: 'HEAP_NEWSIZE: 1G', with: 'HEAP_NEWSIZE: 256M' },
  *check(node) {
    const heap = knownValue(getHeap(node).maxBytes)
    const young = heap === undefined ? undefined : findYoungGeneration(node)
    if (heap === undefined || !young) return
    const size = parseJvmSize(young.value ?? '') ?? 0
    const place = { span: young.span, restsOn: node.deployed }
    const quarter = `a quarter of the heap, ${Math.max(1, Math.floor(heap / 2 ** 22))}M`
    if (young.isPassed && size >= heap)
      yield {
        ...place,
        ...(size === heap && young.collector && { restsOn: young.collector }),
        headline: `The young generation takes the whole ${formatBytes(heap)} heap`,
        detail: 'With no room for long-lived objects, the node will pause for full collections, or run out of memory.',
        help: `Set it to ${quarter}`,
      }
    else if (size > heap)
      yield {
        ...place,
        headline: `HEAP_NEWSIZE is larger than the whole ${formatBytes(heap)} heap`,
        detail:
          'With CMS, no room is left for long-lived objects. G1 ignores HEAP_NEWSIZE, so the node has only the smaller size.',
        help: `If the two sizes are swapped, swap them back. Otherwise set it to ${quarter}`,
      }
  },
})
