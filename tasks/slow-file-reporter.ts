/** Ends `npm test` by naming the files that have become slow. It fails nothing, because times depend on the machine. */
import type { Reporter } from 'vitest/node'
import { getTestName } from './test-files.ts'

/** A file is slow if it takes this share of the whole run, which holds on any machine. */
const slowShare = 0.03

/** These stay however long they take: the rules' examples, secrets, injection and the layers. */
const essentialPattern =
  /^(?:properties\/rules|scenarios\/secrets\/|unit\/cli\/formats\/output-injection|codebase\/architecture)/

export function describeSlowFiles(millisByName: ReadonlyMap<string, number>): string | undefined {
  // In a run of a few files, each has a large share.
  if (millisByName.size * slowShare < 2) return undefined
  const total = [...millisByName.values()].reduce((sum, millis) => sum + millis, 0)

  const slow = [...millisByName]
    .filter(([name, millis]) => millis > total * slowShare && !essentialPattern.test(name))
    .sort((a, b) => b[1] - a[1])
    .map(([name, millis]) => `  ${name} (${(millis / 1000).toFixed(1)} s)`)
  if (slow.length === 0) return undefined
  return ['These files have become slow. Speed them up, or add them to test/slow-tests.txt:', ...slow].join('\n')
}

export function createSlowFileReporter(root: string): Reporter {
  return {
    onTestRunEnd(modules) {
      const times = modules.map(module => [getTestName(root, module.moduleId), module.diagnostic().duration] as const)
      const text = describeSlowFiles(new Map(times))
      if (text) console.log(text)
    },
  }
}
