/** Starts Stryker, which is no dependency of the project because it does not run on Node.js 20. README.md has the options. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { listSlowTests, listTests } from '../../../tasks/test-files.ts'
import { drawMutants, getMutantKey, listAddedLines, listRanges, type Mutant, type Range } from './draw-mutants.ts'
import { describeMutant, selectSurvivors } from './report.ts'
import type { RunnerOptions } from './runner.ts'
import config from './stryker.json' with { type: 'json' }

const options = {
  since: { type: 'string' },
  mutate: { type: 'string', multiple: true },
  sample: { type: 'string' },
  seed: { type: 'string', default: '1' },
  again: { type: 'string' },
  tests: { type: 'string', multiple: true },
  seconds: { type: 'string' },
  concurrency: { type: 'string' },
} as const

/** The lines to mutate in each file. `true` stands for all of them. */
type Selection = ReadonlyMap<string, readonly Range[] | true>

const importStryker = (name: string) => import(['@stryker-mutator', name].join('/'))
const runGit = (...words: readonly string[]): string =>
  execFileSync('git', words, { encoding: 'utf8', maxBuffer: 2 ** 28, stdio: ['ignore', 'pipe', 'inherit'] })

function readCount(name: string, value: string | undefined): number | undefined {
  if (value === undefined || Number(value) > 0) return value === undefined ? undefined : Number(value)
  throw new Error(`--${name} takes a number above 0.`)
}

function listChangedLines(since: string, folders: readonly string[]): Selection {
  const paths = folders.length > 0 ? folders : ['server/src', 'client']
  return listAddedLines(runGit('diff', '--unified=0', '--no-prefix', '--no-color', since, '--', ...paths))
}

function listWholeFiles(paths: readonly string[]): Selection {
  const files = paths.flatMap(path => {
    const found = runGit('ls-files', '--', path)
      .split('\n')
      .filter(file => /\.tsx?$/.test(file))
    if (found.length === 0) throw new Error(`Git knows no source file in ${path}.`)
    return found
  })
  return new Map(files.map(file => [file, true]))
}

function selectTests(words: readonly string[] | undefined): readonly string[] {
  const slow = listSlowTests('.')
  const tests = listTests('.').filter(name =>
    words ? words.some(word => word === 'all' || name.startsWith(word)) : !slow.includes(name),
  )
  if (tests.length === 0) throw new Error(`No path in test/ starts with ${words?.join(' or ')}.`)
  return tests
}

async function listMutants(selection: Selection): Promise<readonly Mutant[]> {
  const { Instrumenter } = await importStryker('instrumenter')
  const silent = { debug() {}, info() {}, warn() {}, isDebugEnabled: () => false }
  const files = [...selection].map(([name, mutate]) => ({ name, mutate, content: readFileSync(name, 'utf8') }))
  const { mutants } = await new Instrumenter(silent).instrument(files, {
    ...config.mutator,
    plugins: null,
    ignorers: [],
  })
  return mutants.filter(({ status }: { status?: string }) => status !== 'Ignored')
}

async function testMutants(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true })
  const { since, again } = values
  if (positionals.length > 0 && !since) throw new Error('Paths only limit --since. For whole files, use --mutate.')
  const size = readCount('sample', values.sample)
  const seconds = readCount('seconds', values.seconds)
  const concurrency = readCount('concurrency', values.concurrency)
  const tests = selectTests(values.tests)
  if (!existsSync('node_modules/@stryker-mutator/core') || Number.parseInt(process.versions.node, 10) < 24)
    throw new Error('Mutation tests need Node.js 24 and Stryker: npm install --no-save @stryker-mutator/core@10')

  const changed = since ? listChangedLines(since, positionals) : []
  const all = await listMutants(new Map([...changed, ...listWholeFiles(values.mutate ?? (since ? [] : config.mutate))]))
  const drawn = size ? drawMutants(all, size, values.seed) : all
  const mutants = again ? selectSurvivors(drawn, readFileSync(again, 'utf8')) : drawn
  console.log(`Testing ${mutants.length} of ${all.length} mutants with ${tests.length} test files.`)
  if (mutants.length === 0) return

  const chosen = Object.fromEntries(mutants.map(mutant => [getMutantKey(mutant), describeMutant(mutant)]))
  const { Stryker } = await importStryker('core')
  await new Stryker({
    ...config,
    ...({ tests, chosen, secondsPerMutant: seconds ?? 0 } satisfies RunnerOptions),
    ...(seconds && { timeoutFactor: 0, timeoutMS: config.timeoutMS + seconds * 1000 }),
    ...(concurrency && { concurrency }),
    mutate: listRanges(mutants),
  }).runMutationTest()
}

export async function main(args: string[]): Promise<void> {
  try {
    await testMutants(args)
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
    process.exitCode = 2
  }
}
