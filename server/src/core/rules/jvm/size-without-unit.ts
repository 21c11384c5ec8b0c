import { code, joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import { defineRule } from '../rule.ts'
import { getJavaOptionName } from '../shared/java-option-name.ts'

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
  fixGround: 'repair',
  title: 'JVM size without a unit',
  description: joinSentences(
    'Reports a small JVM size without a unit, such as `-XX:G1HeapRegionSize=32`.',
    'Foretell checks the common size options, and reports values from 1 to 65535.',
  ),
  rationale: joinSentences(
    'Java reads a size without `k`, `m` or `g` as bytes.',
    'If that is too small, Java silently uses its minimum size or does not start.',
  ),
  remedy: 'Add the unit, as in `-XX:G1HeapRegionSize=32m`.',
  sources: ['Measured: OpenJDK 11, 17 and 21 use 1 MiB for -XX:G1HeapRegionSize=32'],
  supersededBy: [{ rule: 'jvm/startup-refused', sharing: 'setting' }],
  invalid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-XX:+UseG1GC
-XX:G1HeapRegionSize=32
#^^^^^^^^^^^^^^^^^^^^^^ 💡 info[jvm/size-without-unit]: 32 bytes
`,
  valid: { replace: '-XX:G1HeapRegionSize=32', with: '-XX:G1HeapRegionSize=32m' },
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
        headline: `${flag.text} means ${digits} bytes, not megabytes`,
        help: `Use ${code(`${flag.text}m`)}`,
        entities: [settingEntity(node, getJavaOptionName(flag.span))],
        relatedEntities: [node],
        fixes: () => [
          { title: `Set the size to ${digits}m`, safe: false, edits: [{ span: flag.span, newText: `${flag.text}m` }] },
        ],
      }
    }
  },
})
