/** Reports a small JVM size without a unit, which the JVM reads as bytes. */

import { settingEntity } from '../../model/entity.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import { defineRule } from '../rule.ts'
import { getJavaOptionName } from './option-name-messages.ts'

/** Matches commonly set size options whose value has no unit. */
const unitlessSizePattern =
  /^-(?:XX:(?:G1HeapRegionSize|MaxDirectMemorySize|(?:Max)?MetaspaceSize|(?:Reserved|Initial)CodeCacheSize|(?:Max)?NewSize|(?:Soft)?MaxHeapSize|InitialHeapSize|GCLogFileSize)=|X(?:ms|mn))(\d+)$/

/** A smaller value is assumed not to be meant as bytes. */
const minPlausibleBytes = 65_536

export default defineRule({
  id: 'jvm/size-without-unit',
  scope: 'node',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'JVM size without a unit',
  rationale:
    'java counts a size without k, m or g in bytes. Where that is too little to work with, it takes the least size and says nothing, or does not start.',
  remedy: 'Write the unit: -XX:G1HeapRegionSize=32m.',
  sources: ['Measured: OpenJDK 11, 17 and 21 make 1 MiB of -XX:G1HeapRegionSize=32'],
  supersededBy: [{ rule: 'jvm/startup-refused', sharing: 'setting' }],
  invalid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-XX:+UseG1GC
-XX:G1HeapRegionSize=32
#^^^^^^^^^^^^^^^^^^^^^^ 💡 info[jvm/size-without-unit]: 32 bytes
`,
  valid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-XX:+UseG1GC
-XX:G1HeapRegionSize=32m
`,
  *check(node) {
    for (const flag of getJvmFacts(node).flags) {
      const digits = unitlessSizePattern.exec(flag.text)?.[1]
      if (
        !digits ||
        !flag.unconditional ||
        flag.placeholder ||
        Number(digits) === 0 ||
        Number(digits) >= minPlausibleBytes
      )
        continue
      yield {
        span: flag.span,
        message: `${flag.text} counts ${digits} bytes, not megabytes. Write ${flag.text}m.`,
        entities: [settingEntity(node, getJavaOptionName(flag.span))],
        relatedEntities: [node],
        fixes: () => [
          { title: `Write ${digits}m`, safe: false, edits: [{ span: flag.span, newText: `${flag.text}m` }] },
        ],
      }
    }
  },
})
