/**
 * A test runner for Stryker that loads the sources once. Stryker's runner for Vitest loads them again for each mutant,
 * which takes far longer than the tests. A test must build its own snapshot, or it sees results that were memoized
 * under another mutant.
 */
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as esbuild from 'esbuild'
import type { CollectedTest } from './collect-tests.ts'

/** The global state that the mutated sources read and write. */
interface MutationState {
  activeMutant?: string | undefined
  currentTestId?: string | undefined
  hitCount?: number
  hitLimit?: number | undefined
  mutantCoverage?: unknown
}

interface MutantRun {
  readonly activeMutant: { readonly id: string }
  /** The ids of the tests that reach the mutant. */
  readonly testFilter?: readonly string[]
  /** Ends a loop that the mutant has made endless. */
  readonly hitLimit?: number
}

type Test = CollectedTest & { readonly id: string }

async function loadTests(paths: readonly string[]): Promise<readonly Test[]> {
  const collector = resolve('test/fuzz/mutants/collect-tests.ts')
  const outfile = resolve(`.cache/tests-${process.pid}.mjs`)
  const replaceVitest: esbuild.Plugin = {
    name: 'replace-vitest',
    setup: ({ onResolve }) =>
      onResolve({ filter: /^vitest$/ }, ({ importer }) => (importer === collector ? undefined : { path: collector })),
  }
  const lines = [...paths.map(path => `import './test/${path}.test.ts'`), "export { collected } from 'vitest'"]
  await esbuild.build({
    stdin: { contents: lines.join('\n'), resolveDir: process.cwd() },
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    define: { PACKAGE_REPOSITORY: '""' },
    plugins: [replaceVitest],
  })
  const { collected }: { collected: readonly CollectedTest[] } = await import(pathToFileURL(outfile).href)
  return collected.map((test, index) => ({ ...test, id: String(index) }))
}

async function findFailure({ run }: Test): Promise<string | undefined> {
  try {
    await run()
    return undefined
  } catch (error) {
    return String(error)
  }
}

function createRunner(options: { readonly tests: readonly string[] }) {
  const state: MutationState = {}
  Object.assign(globalThis, { __stryker__: state })
  let tests: readonly Test[] = []
  return {
    capabilities: () => ({ reloadEnvironment: false }),
    async init(): Promise<void> {
      tests = await loadTests(options.tests)
    },
    async dryRun(): Promise<object> {
      const results: object[] = []
      for (const test of tests) {
        state.currentTestId = test.id
        const start = performance.now()
        const failureMessage = await findFailure(test)
        const timeSpentMs = performance.now() - start
        results.push({ id: test.id, name: test.name, status: failureMessage ? 1 : 0, failureMessage, timeSpentMs })
      }
      state.currentTestId = undefined
      if (!state.mutantCoverage) return { status: 'error', errorMessage: 'No test reached a mutated file' }
      return { status: 'complete', tests: results, mutantCoverage: state.mutantCoverage }
    },
    async mutantRun({ activeMutant, testFilter, hitLimit }: MutantRun): Promise<object> {
      Object.assign(state, { activeMutant: activeMutant.id, hitCount: 0, hitLimit })
      const covering = tests.filter(({ id }) => testFilter?.includes(id) ?? true)
      for (const [index, test] of covering.entries()) {
        const failureMessage = await findFailure(test)
        if (!failureMessage) continue
        state.activeMutant = undefined
        if (await findFailure(test))
          return { status: 'error', errorMessage: `${test.name} also fails without the mutant` }
        // The next mutant is on a nearby line, so this test is likely to catch it too.
        tests = [test, ...tests.filter(other => other !== test)]
        return { status: 'killed', killedBy: [test.id], failureMessage, nrOfTests: index + 1 }
      }
      return { status: 'survived', nrOfTests: covering.length }
    },
  }
}

export const strykerPlugins = [
  { kind: 'TestRunner', name: 'loaded-once', factory: Object.assign(createRunner, { inject: ['options'] }) },
]
