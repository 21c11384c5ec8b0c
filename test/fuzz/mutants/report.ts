/** A reporter for Stryker. It prints the result of each mutant at once, and ends with what each test file caught. */
import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { getMutantKey, type Mutant } from './draw-mutants.ts'

/** The description of each mutant to test, by its key. Stryker also makes others in the same files. */
export type ChosenMutants = Readonly<Record<string, string>>

/** Here, lines and columns count from 1. */
interface MutantResult extends Mutant {
  readonly status: string
  /** For a caught mutant, the test file that failed. */
  readonly statusReason?: string
}

/** Stryker's values for the result of a test. */
export const testStatuses = { passed: 0, skipped: 2 }

const caughtStatuses = ['Killed', 'Timeout']

function countFromZero({ fileName, replacement, location: { start, end } }: MutantResult): Mutant {
  const shift = ({ line, column }: typeof start) => ({ line: line - 1, column: column - 1 })
  return { fileName, replacement, location: { start: shift(start), end: shift(end) } }
}

export function describeMutant({ fileName, replacement, location: { start, end } }: Mutant): string {
  const lines = readFileSync(fileName, 'utf8')
    .split('\n')
    .slice(start.line, end.line + 1)
  const original = lines.map((line, index) =>
    line.slice(index === 0 ? start.column : 0, index === lines.length - 1 ? end.column : undefined),
  )
  const shorten = (code: string): string => code.replace(/\s+/g, ' ').slice(0, 120)
  const place = `${relative('.', fileName)}:${start.line + 1}:${start.column + 1}`
  return `${place}  ${shorten(original.join(' '))}  →  ${shorten(replacement)}`
}

/** Returns the mutants that the output of an earlier run lists, and not as caught. */
export function selectSurvivors(mutants: readonly Mutant[], output: string): readonly Mutant[] {
  const lines = output.split('\n').filter(line => !caughtStatuses.some(status => line.startsWith(status)))
  const listed = new Set(lines.map(line => line.slice(line.indexOf(' ') + 1)))
  return mutants.filter(mutant => listed.has(describeMutant(mutant)))
}

function createReporter({ chosen }: { readonly chosen: ChosenMutants }) {
  const results: MutantResult[] = []
  return {
    onDryRunCompleted({ result }: { result: { tests: readonly { name: string; status: number }[] } }): void {
      const skipped = result.tests.filter(({ status }) => status === testStatuses.skipped).map(({ name }) => name)
      if (skipped.length > 0)
        console.log(
          `Some tests of these files cannot run here, and are left out: ${[...new Set(skipped)].join(', ')}\n`,
        )
    },
    onMutantTested(result: MutantResult): void {
      const description = chosen[getMutantKey(countFromZero(result))]
      if (!description) return
      results.push(result)
      console.log(`${result.status} ${description}`)
    },
    onMutationTestReportReady(): void {
      const caught = results.filter(({ status }) => caughtStatuses.includes(status))
      const counts = new Map<string, number>()
      for (const { status, statusReason } of caught) {
        const file = status === 'Killed' ? statusReason! : 'the time limit'
        counts.set(file, (counts.get(file) ?? 0) + 1)
      }

      console.log('\nMutants that each test file was the first to catch:')
      for (const [file, count] of [...counts].sort((a, b) => b[1] - a[1]))
        console.log(`${String(count).padStart(6)} ${file}`)
      console.log(`\nThe tests caught ${caught.length} of ${results.length} mutants.`)
    },
  }
}

export const strykerPlugins = [
  { kind: 'Reporter', name: 'each-mutant', factory: Object.assign(createReporter, { inject: ['options'] }) },
]
