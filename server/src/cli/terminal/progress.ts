/** The progress line of long commands. */
import type { Task } from '../../core/control-flow/task.ts'
import { escapeControlCharacters } from '../../core/format/escape.ts'
import type { CliHost } from '../host.ts'
import { getTextWidth } from './terminal-text.ts'

/** Runs a task to its end, and reports each of its steps to the host. */
export function runWithProgress<A>(task: Task<A>, phase: string, host: CliHost): A {
  host.showProgress?.(phase)
  for (;;) {
    const step = task.next()
    if (step.done) return step.value
    host.showProgress?.(phase, step.value)
  }
}

export interface ProgressOutput {
  /** The time since the command started. */
  getElapsedMillis(): number
  /** Returns the width of the terminal, or undefined if the output is not one. */
  getColumns(): number | undefined
  /** A program may read the line together with the result, as in `docker run -t … --format json`. */
  readonly mayBeParsed: boolean
  write(text: string): void
}

export interface ProgressLine {
  show(phase: string, step?: string): void
  clear(): void
}

/**
 * Building the model reports no steps, and can take seconds even for a few files. So one word appears at once. Phases
 * and steps replace it after a delay, because they would only flicker in a short run.
 */
const firstPhase = 'Analyzing'
const detailDelayMillis = 2000
const redrawIntervalMillis = 100

/** Creates a line that overwrites itself. It uses no escape sequences, so it works on every terminal. */
export function createProgressLine({ getElapsedMillis, getColumns, mayBeParsed, write }: ProgressOutput): ProgressLine {
  let shown: { readonly phase: string; readonly width: number; readonly millis: number } | undefined
  return {
    show(currentPhase, currentStep) {
      const millis = getElapsedMillis()
      const isEarly = millis < detailDelayMillis
      if (isEarly && (shown || mayBeParsed)) return

      const [phase, step] = isEarly ? [firstPhase] : [currentPhase, currentStep]
      if (shown?.phase === phase && millis - shown.millis < redrawIntervalMillis) return
      const columns = getColumns()
      if (columns === undefined) return

      const characters = [...escapeControlCharacters(step === undefined ? `${phase}…` : `${phase}: ${step}…`)]
      // A line that wraps could not be overwritten.
      characters.splice(columns)
      while (characters.length > 0 && getTextWidth(characters.join('')) >= columns) characters.pop()

      const text = characters.join('')
      const width = getTextWidth(text)
      write(`\r${text}${' '.repeat(Math.max(0, (shown?.width ?? 0) - width))}`)
      shown = { phase, width, millis }
    },
    clear() {
      if (shown) write(`\r${' '.repeat(shown.width)}\r`)
      shown = undefined
    },
  }
}
