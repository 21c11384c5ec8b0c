/**
 * Mutation fuzzer: `npm run fuzz -- files --seconds 120 --seed 1`.
 *
 * Mutates seed workspaces at random and checks the invariants on each. With `--guided`, inputs that reach
 * new code are mutated further. Each kind of fault is printed once, with a minimized workspace that reproduces it. Add
 * that workspace to test/fuzz/cases.
 */
import { Session } from 'node:inspector'
import { parseArgs } from 'node:util'
import { createSeededRandom, type SeededRandom } from '../model-check/seeded-random.ts'
import { type FuzzInput, loadSeedInputs, mutateInput } from './inputs.ts'
import { checkInvariants, createFuzzWorkspace } from './invariants.ts'

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '60' },
    /** The maximum number of inputs. The run ends at this limit or the time limit, whichever comes first. */
    count: { type: 'string', default: '1000000000' },
    /**
     * Enables coverage guidance. Meant for runs of several hours, because V8 is several times slower while it collects
     * coverage.
     */
    guided: { type: 'boolean', default: false },
  },
})

const getFaultKind = (fault: string) => fault.replace(/:(?! ?\w+ in ).*$/s, '').replace(/\d+/g, 'N')

/**
 * Starts collecting coverage. The returned function checks whether any code has run for the first time since its last
 * call.
 */
function trackCoverage(): () => boolean {
  const session = new Session()
  session.connect()
  session.post('Profiler.enable')
  session.post('Profiler.startPreciseCoverage', { callCount: false, detailed: true })
  const coveredRanges = new Set<string>()
  return () => {
    const previousSize = coveredRanges.size
    session.post('Profiler.takePreciseCoverage', (_, { result }) => {
      for (const { url, functions } of result)
        if (url.includes('fuzz'))
          for (const { ranges } of functions)
            for (const { startOffset, endOffset, count } of ranges)
              if (count > 0) coveredRanges.add(`${startOffset}-${endOffset}`)
    })
    return coveredRanges.size > previousSize
  }
}

/** Removes files and lines from an input for as long as the same kind of fault occurs. */
function minimizeInput(input: FuzzInput, kind: string): FuzzInput {
  const deadline = performance.now() + 20_000
  const reproduces = (files: FuzzInput) =>
    files.length > 0 &&
    [...checkInvariants(files, createFuzzWorkspace(), createSeededRandom(1))].some(
      fault => getFaultKind(fault) === kind,
    )
  let minimized = input
  if (!reproduces(minimized)) return minimized
  for (const file of input) {
    const withoutFile = minimized.filter(candidate => candidate.path !== file.path)
    if (performance.now() < deadline && reproduces(withoutFile)) minimized = withoutFile
  }
  for (const { path } of minimized) {
    for (let chunkSize = 1 << 12; chunkSize >= 1; chunkSize >>= 1)
      for (let lineIndex = 0; performance.now() < deadline; ) {
        const lines = minimized.find(candidate => candidate.path === path)!.text.split('\n')
        if (lineIndex >= lines.length) break
        const text = [...lines.slice(0, lineIndex), ...lines.slice(lineIndex + chunkSize)].join('\n')
        const withoutChunk = minimized.map(candidate => (candidate.path === path ? { path, text } : candidate))
        if (reproduces(withoutChunk)) minimized = withoutChunk
        else lineIndex += chunkSize
      }
  }
  return minimized
}

function reportFault(fault: string, input: FuzzInput, seedLabel: string): void {
  console.log(`\n${fault}\n  seed ${seedLabel}`)
  for (const { path, text } of minimizeInput(input, getFaultKind(fault)))
    console.log(`#- ${path}\n${text.slice(0, 3000)}`)
}

function run(): void {
  const seed = Number(values.seed)
  const pool: FuzzInput[] = [...loadSeedInputs()]
  const [initialPoolSize] = [pool.length]
  const hasNewCoverage = values.guided ? trackCoverage() : () => false
  const countsByKind = new Map<string, number>()
  let reusedWorkspace = createFuzzWorkspace()
  const deadline = performance.now() + Number(values.seconds) * 1000
  let inputIndex = 0
  const maxInputs = Number(values.count)
  for (; inputIndex < maxInputs && performance.now() < deadline; inputIndex++) {
    const random: SeededRandom = createSeededRandom(seed * 1_000_003 + inputIndex)
    const input = mutateInput(random.oneOf(pool), pool, random)
    if (inputIndex % 100 === 0) reusedWorkspace = createFuzzWorkspace()
    if (inputIndex % 10_000 === 9999) console.log(`${inputIndex + 1} inputs in ${Math.round(process.uptime())} s`)
    // The incremental check takes as long as the first analysis and finds far fewer faults, so only every fourth input
    // gets it.
    const faults = checkInvariants(input, inputIndex % 4 === 0 ? reusedWorkspace : undefined, random)
    if (hasNewCoverage() && pool.length < initialPoolSize + 3000) pool.push(input)
    for (const fault of faults) {
      const kind = getFaultKind(fault)
      if (!countsByKind.has(kind)) reportFault(fault, input, `${seed}, input ${inputIndex}`)
      countsByKind.set(kind, (countsByKind.get(kind) ?? 0) + 1)
    }
  }
  console.log(`\nSeed ${seed}: ${inputIndex} inputs, ${pool.length - initialPoolSize} of them reached something new.`)
  for (const [kind, count] of countsByKind) console.log(`  ${String(count).padStart(6)}  ${kind}`)
  process.exitCode = countsByKind.size === 0 ? 0 : 1
}

run()
