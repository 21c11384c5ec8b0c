/** A size of the JVM without a unit counts bytes. */
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import { settingIn } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { optionName } from './flag-words.ts'

/** Options that count bytes, and that people set. */
const sizes =
  /^-(?:XX:(?:G1HeapRegionSize|MaxDirectMemorySize|(?:Max)?MetaspaceSize|(?:Reserved|Initial)CodeCacheSize|(?:Max)?NewSize|(?:Soft)?MaxHeapSize|InitialHeapSize|GCLogFileSize)=|X(?:ms|mn))(\d+)$/

/** Below this nobody means bytes. */
const leastMeant = 65_536

export default rule({
  id: 'jvm/size-without-unit',
  scope: 'node',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'JVM size without a unit',
  why: 'java counts a size without k, m or g in bytes. Where that is too little to work with, it takes the least size and says nothing, or does not start.',
  remedy: 'Write the unit: -XX:G1HeapRegionSize=32m.',
  sources: ['Measured: OpenJDK 11, 17 and 21 make 1 MiB of -XX:G1HeapRegionSize=32'],
  yieldsTo: [{ rule: 'jvm/startup-refused', sharing: 'setting' }],
  bad: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-XX:+UseG1GC
-XX:G1HeapRegionSize=32
#^^^^^^^^^^^^^^^^^^^^^^ 💡 info[jvm/size-without-unit]: 32 bytes
`,
  good: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-XX:+UseG1GC
-XX:G1HeapRegionSize=32m
`,
  *check(node) {
    for (const flag of jvmFacts(node).flags) {
      const number = sizes.exec(flag.text)?.[1]
      if (!number || !flag.certain || flag.placeholder || Number(number) === 0 || Number(number) >= leastMeant) continue
      yield {
        at: flag.span,
        message: `${flag.text} counts ${number} bytes, not megabytes. Write ${flag.text}m.`,
        about: [settingIn(node, optionName(flag.span))],
        concerns: [node],
        fixes: () => [{ title: `Write ${number}m`, safe: false, edits: [{ at: flag.span, newText: `${flag.text}m` }] }],
      }
    }
  },
})
