/**
 * A test runner for Stryker that loads the sources once. Stryker's runner for Vitest loads them again for each mutant,
 * which takes far longer than the tests.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { getMutantKey, type Mutant } from './draw-mutants.ts'
import { type ChosenMutants, testStatuses } from './report.ts'

/** The global state that the mutated sources read and write. */
interface MutationState {
  activeMutant?: string | undefined
  currentTestId?: string | undefined
  hitCount?: number
  hitLimit?: number | undefined
  mutantCoverage?: unknown
}

interface MutantRun {
  readonly activeMutant: Mutant & { readonly id: string }
  /** The ids of the tests that reach the mutant. */
  readonly testFilter?: readonly string[]
  /** Ends a loop that the mutant has made endless. */
  readonly hitLimit?: number
}

export interface RunnerOptions {
  readonly tests: readonly string[]
  readonly chosen: ChosenMutants
  readonly secondsPerMutant: number
}

/** The id of a test is `file#number`. The number 0 stands for the code that runs while the file is loaded. */
interface TestRecord {
  readonly id: string
  readonly file: string
  readonly number: number
  readonly hasPassed: boolean
  readonly timeSpentMs: number
}

/** Only one of Stryker's processes makes the first run. It leaves this file in their common folder. */
const recordsPath = 'test-records.json'

const state: MutationState = {}
Object.assign(globalThis, { __stryker__: state })

/** Stryker's main process loads this plugin too, and needs no sources. */
const importTestRunner = () => import('./run-test-file.ts')

/** The limit for a mutant is in CPU time, so that a busy machine does not let more of them survive. */
const getCpuSeconds = (): number => process.cpuUsage().user / 1e6

/** Runs a file without a mutant. */
async function recordTests(file: string): Promise<readonly TestRecord[]> {
  const { runTestFile } = await importTestRunner()
  const records: TestRecord[] = []
  const record = (number: number, hasPassed: boolean, timeSpentMs = 0) =>
    records.push({ id: `${file}#${number}`, file, number, hasPassed, timeSpentMs })
  const start = performance.now()

  state.currentTestId = `${file}#0`
  const isLoaded = await runTestFile(file, {
    onStart(number) {
      state.currentTestId = `${file}#${number}`
      return true
    },
    onEnd(number, { result }) {
      state.currentTestId = `${file}#0`
      record(number, result?.state === 'pass', result?.duration)
    },
  })
  state.currentTestId = undefined

  record(0, isLoaded, performance.now() - start)
  return records
}

/** Runs some tests of one file, and returns the first that fails. */
async function findFailure(tests: readonly TestRecord[], deadline: number): Promise<TestRecord | undefined> {
  const { runTestFile } = await importTestRunner()
  const testsByNumber = new Map(tests.map(test => [test.number, test]))
  let failed: TestRecord | undefined

  const isLoaded = await runTestFile(tests[0]!.file, {
    onStart: number => !failed && testsByNumber.has(number) && getCpuSeconds() < deadline,
    onEnd(number, { result }) {
      if (result?.state === 'fail') failed = testsByNumber.get(number)
    },
  })
  return isLoaded ? failed : tests[0]
}

function createRunner({ tests: files, chosen, secondsPerMutant }: RunnerOptions) {
  let records: readonly TestRecord[] | undefined
  /** The tests that caught a mutant of each source file, the latest first. They are likely to catch the next one. */
  const killers = new Map<string, readonly TestRecord[]>()

  /** Returns the tests that reach a mutant, in batches from one file each, and the most promising first. */
  function planBatches({ activeMutant: { fileName }, testFilter }: MutantRun): readonly (readonly TestRecord[])[] {
    records ??= JSON.parse(readFileSync(recordsPath, 'utf8')) as TestRecord[]
    const ids = new Set(testFilter)
    const reaching = records.filter(({ id, file, number }) => number > 0 && (ids.has(id) || ids.has(`${file}#0`)))
    const testsByFile = new Map<string, TestRecord[]>(reaching.map(({ file }) => [file, []]))
    for (const test of reaching) testsByFile.get(test.file)!.push(test)

    const earlier = (killers.get(fileName) ?? []).filter(test => testsByFile.get(test.file)?.includes(test))
    const isNear = (file: string): boolean =>
      basename(file) === basename(fileName, '.ts') || earlier.some(test => test.file === file)
    const batches = [...testsByFile]
      .map(([file, tests]) => ({ tests, near: isNear(file), time: tests.reduce((sum, t) => sum + t.timeSpentMs, 0) }))
      .sort((a, b) => Number(b.near) - Number(a.near) || a.time - b.time)
    return [...earlier.slice(0, 3).map(test => [test]), ...batches.map(({ tests }) => tests)]
  }

  async function dryRun(): Promise<object> {
    const all: TestRecord[] = []
    for (const file of files) all.push(...(await recordTests(file)))
    writeFileSync(recordsPath, JSON.stringify(all.filter(({ hasPassed }) => hasPassed)))
    if (!state.mutantCoverage) return { status: 'error', errorMessage: 'No test reached a mutated file' }

    // Snapshots and mocked modules need Vitest itself, so their tests fail here and are skipped.
    const tests = all.map(({ id, file, hasPassed, timeSpentMs }) => ({
      id,
      name: file,
      timeSpentMs,
      status: hasPassed ? testStatuses.passed : testStatuses.skipped,
    }))
    return { status: 'complete', tests, mutantCoverage: state.mutantCoverage }
  }

  async function mutantRun(run: MutantRun): Promise<object> {
    const { id, fileName } = run.activeMutant
    if (!chosen[getMutantKey(run.activeMutant)]) return { status: 'survived', nrOfTests: 0 }

    const batches = planBatches(run)
    const deadline = getCpuSeconds() + (secondsPerMutant || Number.POSITIVE_INFINITY)
    for (const batch of batches) {
      if (getCpuSeconds() > deadline) break
      Object.assign(state, { activeMutant: id, hitCount: 0, hitLimit: run.hitLimit })
      const failed = await findFailure(batch, deadline)
      state.activeMutant = undefined

      // A test may also fail because it needs the one before it, or because an earlier mutant has left a wrong value.
      if (!failed || (await findFailure([failed], Number.POSITIVE_INFINITY))) continue
      killers.set(fileName, [...new Set([failed, ...(killers.get(fileName) ?? [])])])
      return { status: 'killed', killedBy: [failed.id], failureMessage: failed.file, nrOfTests: 1 }
    }
    return { status: 'survived', nrOfTests: batches.flat().length }
  }

  const init = async (): Promise<void> => void (await importTestRunner())
  return { capabilities: () => ({ reloadEnvironment: false }), init, dryRun, mutantRun }
}

export const strykerPlugins = [
  { kind: 'TestRunner', name: 'loaded-once', factory: Object.assign(createRunner, { inject: ['options'] }) },
]
