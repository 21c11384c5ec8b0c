/**
 * Reports a heap that is too large for compressed object pointers.
 *
 * A heap slightly above 32 GiB holds fewer objects than one slightly below.
 */

import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatBytes } from '../../format/text-format.ts'
import { findAvailableMemory, getHeap } from '../../model/node/heap.ts'
import { defineRule } from '../rule.ts'
import { createHeapFixes } from './heap-fixes.ts'
import { minUncompressedHeapBytes } from './heap-thresholds.ts'

export default defineRule({
  id: 'jvm/compressed-oops-lost',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'heap above the limit for compressed object pointers',
  description: joinSentences(
    'Reports a heap of about 32 GiB or more.',
    'Such a heap is too large for compressed object pointers (compressed oops).',
    'Nodes that use ZGC are not reported.',
  ),
  rationale: joinParagraphs(
    'A 32 GiB heap holds only about as much data as a 20 GiB heap, and its garbage collections take longer.',
    'Below about 32 GiB, Java compresses each object pointer to 4 bytes. In a larger heap, each pointer needs 8 bytes.',
  ),
  remedy: joinSentences(
    'Use a heap of at most 31 GiB with G1, or of 8 to 16 GiB with an older collector.',
    'Beyond that, add nodes. Only ZGC, which never compresses pointers, loses nothing at this limit.',
  ),
  sources: [
    'OpenJDK 17: UseCompressedOops (measured: true at -Xmx32736m with G1, false at -Xmx32g)',
    'Apache Cassandra documentation: Hardware choices, Memory',
  ],
  invalid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Xms32G
-Xmx32G
#^^^^^^ 💡 warning[jvm/compressed-oops-lost]: 32 GiB
-XX:+UseG1GC
`,
  valid: { replace: '-Xms32G\n-Xmx32G', with: '-Xms31G\n-Xmx31G' },
  *check(node) {
    const { maxBytes, collectors } = getHeap(node)
    if (maxBytes.kind !== 'known' || collectors.length === 0) return
    const heap = maxBytes.value
    if (collectors.some(({ name }) => heap < (minUncompressedHeapBytes[name] ?? Infinity))) return
    const span = maxBytes.span ?? node.span
    yield {
      span,
      headline: `A heap of ${formatBytes(heap)} is too large for compressed object pointers`,
      detail: `Each pointer doubles in size, so ${heap < 48 * 2 ** 30 ? 'a heap of 31 GiB can hold as much data or more' : 'much of the added memory is lost, and garbage collections take longer'}.`,
      help: 'Use a heap of 8 to 16 GiB',
      helpVersusFix: 'replaced',
      helpNote: 'Use the same size on all nodes of the datacenter',
      entities: [node],
      restsOn: collectors[0],
      fixes: context => createHeapFixes(node, context, findAvailableMemory(node)?.bytes),
    }
  },
})
