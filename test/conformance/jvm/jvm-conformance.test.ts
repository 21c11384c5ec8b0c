/**
 * What Java 11, 17 and 21 said to each option (`npm run conformance:jvm` asks them again), against what is foretold.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { refusalOfOption, takesNextWord } from '../../../server/src/core/validation/java/java-option.ts'

const { options }: { readonly options: Readonly<Record<string, string>> } = JSON.parse(
  readFileSync(join(import.meta.dirname, 'options.json'), 'utf8'),
)
const javas = [11, 17, 21]
const locks = ['diagnostic', 'experimental'] as const
/** The flag that unlocks others is before itself. */
const before = (option: string) => ({
  ignoresUnknown: false,
  unlocked: new Set(locks.filter(lock => option.toLowerCase().includes(`unlock${lock}`))),
})

/** The start script cuts at blanks. */
function asHandedOver(option: string): readonly string[] {
  const [first = '', ...others] = option.split(' ')
  return takesNextWord(first) ? [option] : [first, ...others]
}

const answers = Object.entries(options).flatMap(([option, verdicts]) =>
  javas.map((java, i) => ({
    option: `${java} ${option}`,
    isRefused: verdicts[i] === 'r',
    foretold: asHandedOver(option).some(word => refusalOfOption(word, [java], before(option)) !== undefined),
  })),
)

test('nothing that a Java takes is called refused', () => {
  expect(answers.filter(one => one.foretold && !one.isRefused).map(one => one.option)).toEqual([])
  expect(answers.length).toBeGreaterThan(1000)
})

const leftOpen: Readonly<Record<string, RegExp>> = {
  'flags that a Java of another maker may have': /-XX:(?:Foo|GCHeap|PreBlock|JVMCI|Shenandoah)/,
  'options that another virtual machine has, or an older Java': /-(?:X(?:conc|dock|gcpolicy|nov|rsx|share$|sqn)|zero)/,
  'what came with one Java': /^1[17] --/,
  'what the machine decides': /AllocateHeapAt|MaxMetaspaceSize|DTrace/,
  'what belongs together with others': /-XX:-UseG1GC/,
  'the languages of recordings and logs beyond their words': /Flight|-Xlog:(?:async|gc\+gc|.*filecount)/,
}

test('what a Java refuses is told, but for a few kinds', () => {
  const missed = answers.filter(one => one.isRefused && !one.foretold).map(one => one.option)
  const isOpen = (option: string) => Object.values(leftOpen).some(kind => kind.test(option))
  expect(missed.filter(option => !isOpen(option))).toEqual([])
})
