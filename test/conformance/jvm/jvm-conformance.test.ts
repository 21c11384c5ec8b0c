/**
 * Conformance tests for JVM option validation against the results recorded from Java 11, 17 and 21. `npm run
 * conformance -- jvm` records them again.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { javaOptionTakesArgument, validateJavaOption } from '../../../server/src/core/validation/java/java-option.ts'

const { options }: { readonly options: Readonly<Record<string, string>> } = JSON.parse(
  readFileSync(join(import.meta.dirname, 'options.json'), 'utf8'),
)
const javaVersions = [11, 17, 21]
const locks = ['diagnostic', 'experimental'] as const
/** Returns the state in which an option is validated. A flag that unlocks others also counts as unlocking itself. */
const getPriorState = (option: string) => ({
  ignoresUnknown: false,
  unlocked: new Set(locks.filter(lock => option.toLowerCase().includes(`unlock${lock}`))),
})

/** Splits an option at spaces, as Cassandra's start script does. */
function splitArguments(option: string): readonly string[] {
  const [first = '', ...rest] = option.split(' ')
  return javaOptionTakesArgument(first) ? [option] : [first, ...rest]
}

const results = Object.entries(options).flatMap(([option, verdicts]) =>
  javaVersions.map((java, i) => ({
    option: `${java} ${option}`,
    isRejected: verdicts[i] === 'r',
    isPredicted: splitArguments(option).some(
      argument => validateJavaOption(argument, [java], getPriorState(option)) !== undefined,
    ),
  })),
)

test('never rejects an option that Java accepts', () => {
  expect(results.filter(result => result.isPredicted && !result.isRejected).map(result => result.option)).toEqual([])
  expect(results.length).toBeGreaterThan(1000)
})

const knownGaps: Readonly<Record<string, RegExp>> = {
  'flags that a Java of another maker may have': /-XX:(?:Foo|GCHeap|PreBlock|JVMCI|Shenandoah)/,
  'options that another virtual machine has, or an older Java': /-(?:X(?:conc|dock|gcpolicy|nov|rsx|share$|sqn)|zero)/,
  'what came with one Java': /^1[17] --/,
  'what the machine decides': /AllocateHeapAt|MaxMetaspaceSize|DTrace/,
  'what belongs together with others': /-XX:-UseG1GC/,
  'the languages of recordings and logs beyond their words': /Flight|-Xlog:(?:async|gc\+gc|.*filecount)/,
}

test('rejects the options that Java rejects, except for the known gaps', () => {
  const missed = results.filter(result => result.isRejected && !result.isPredicted).map(result => result.option)
  const isKnownGap = (option: string) => Object.values(knownGaps).some(pattern => pattern.test(option))
  expect(missed.filter(option => !isKnownGap(option))).toEqual([])
})
