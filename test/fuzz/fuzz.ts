/**
 * `npm run fuzz -- --seconds 120 --seed 1`: workspaces of the corpus, moved about by chance and asked what must be true of
 * every one. With `--guided` what reaches lines that no input reached before is moved about further. Each kind of fault
 * is printed once, with the smallest workspace that still has it: put that into test/fuzz/cases.
 */
import { Session } from 'node:inspector'
import { parseArgs } from 'node:util'
import { type Chance, chanceFrom } from '../model-check/chance.ts'
import { faultsOf, newWorkspace } from './checks.ts'
import { firstInputs, type Input, mutated } from './inputs.ts'

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '60' },
    /** Ends after so many inputs, too. */
    count: { type: 'string', default: '1000000000' },
    /** Follows what reaches new lines: for hours, as V8 takes several times as long while it counts. */
    guided: { type: 'boolean', default: false },
  },
})

const kindOf = (fault: string) => fault.replace(/:(?! ?\w+ in ).*$/s, '').replace(/\d+/g, 'N')

/** Whether something ran since the last time that had never run before. */
function coverage(): () => boolean {
  const session = new Session()
  session.connect()
  session.post('Profiler.enable')
  session.post('Profiler.startPreciseCoverage', { callCount: false, detailed: true })
  const seen = new Set<string>()
  return () => {
    const before = seen.size
    session.post('Profiler.takePreciseCoverage', (_, { result }) => {
      for (const { url, functions } of result)
        if (url.includes('fuzz'))
          for (const { ranges } of functions)
            for (const { startOffset, endOffset, count } of ranges)
              if (count > 0) seen.add(`${startOffset}-${endOffset}`)
    })
    return seen.size > before
  }
}

/** Fewer files and fewer lines, as long as the same kind of fault is there. */
function smallest(input: Input, kind: string): Input {
  const end = performance.now() + 20_000
  const has = (files: Input) =>
    files.length > 0 && [...faultsOf(files, newWorkspace(), chanceFrom(1))].some(fault => kindOf(fault) === kind)
  let small = input
  if (!has(small)) return small
  for (const file of input) {
    const without = small.filter(one => one.path !== file.path)
    if (performance.now() < end && has(without)) small = without
  }
  for (const { path } of small) {
    for (let size = 1 << 12; size >= 1; size >>= 1)
      for (let at = 0; performance.now() < end; ) {
        const lines = small.find(one => one.path === path)!.text.split('\n')
        if (at >= lines.length) break
        const text = [...lines.slice(0, at), ...lines.slice(at + size)].join('\n')
        const fewer = small.map(one => (one.path === path ? { path, text } : one))
        if (has(fewer)) small = fewer
        else at += size
      }
  }
  return small
}

function tell(fault: string, input: Input, name: string): void {
  console.log(`\n${fault}\n  seed ${name}`)
  for (const { path, text } of smallest(input, kindOf(fault))) console.log(`#- ${path}\n${text.slice(0, 3000)}`)
}

function run(): void {
  const seed = Number(values.seed)
  const pool: Input[] = [...firstInputs()]
  const [first] = [pool.length]
  const isNew = values.guided ? coverage() : () => false
  const known = new Map<string, number>()
  let last = newWorkspace()
  const end = performance.now() + Number(values.seconds) * 1000
  let number = 0
  const most = Number(values.count)
  for (; number < most && performance.now() < end; number++) {
    const chance: Chance = chanceFrom(seed * 1_000_003 + number)
    const input = mutated(chance.oneOf(pool), pool, chance)
    if (number % 100 === 0) last = newWorkspace()
    if (number % 10_000 === 9999) console.log(`${number + 1} inputs in ${Math.round(process.uptime())} s`)
    // A second pass takes as long as the first, and has a fault far less often.
    const faults = faultsOf(input, number % 4 === 0 ? last : undefined, chance)
    if (isNew() && pool.length < first + 3000) pool.push(input)
    for (const fault of faults) {
      const kind = kindOf(fault)
      if (!known.has(kind)) tell(fault, input, `${seed}, input ${number}`)
      known.set(kind, (known.get(kind) ?? 0) + 1)
    }
  }
  console.log(`\nSeed ${seed}: ${number} inputs, ${pool.length - first} of them reached something new.`)
  for (const [kind, count] of known) console.log(`  ${String(count).padStart(6)}  ${kind}`)
  process.exitCode = known.size === 0 ? 0 : 1
}

run()
