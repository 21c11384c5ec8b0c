/** Reports a young generation that leaves no room for the old generation. */

import { joinSentences } from '../../format/message-template.ts'
import { formatBytes } from '../../format/text-format.ts'
import { getJvmFacts, parseJvmSize } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { type Located, located } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { usesCms } from './find-heap-conflicts.ts'

export default defineRule({
  id: 'jvm/young-generation-fills-heap',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'advice',
  versions: 'all',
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
  valid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      MAX_HEAP_SIZE: 1G
      HEAP_NEWSIZE: 256M
`,
  *check(node) {
    const heap = knownValue(getJvmFacts(node).maxHeapBytes)
    const young = heap === undefined ? undefined : findYoungGeneration(node)
    if (heap === undefined || !young) return
    const size = parseJvmSize(young.value) ?? 0
    const place = { span: young.span, restsOn: node.deployed }
    const quarter = `a quarter of the heap, ${Math.max(1, Math.floor(heap / 2 ** 22))}M`
    if (young.isPassed && size >= heap)
      yield {
        ...place,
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

/** `isPassed` says that Java is known to get the size. */
function findYoungGeneration(node: Node): (Located<string> & { readonly isPassed: boolean }) | undefined {
  // cassandra-env.sh passes the variable unless an option file has the flag.
  const flag = getJvmFacts(node).flags.findLast(({ text }) => text.startsWith('-Xmn') && !text.includes('HEAP_NEWSIZE'))
  if (flag) return flag.unconditional ? { ...located(flag.text.slice(4), flag.span), isPassed: true } : undefined
  const variable = node.environmentScript?.assignments.findLast(
    ({ name, unconditional, placeholder }) => name === 'HEAP_NEWSIZE' && (unconditional || !placeholder),
  )
  return variable?.unconditional
    ? { ...located(variable.value, variable.valueSpan), isPassed: usesCms(node) }
    : undefined
}
