/** `foretell calculate`: runs a calculation on inputs that the user provides. No workspace is read. */

import { runCalculation } from '../../core/calculator/run-calculation.ts'
import { stringifyCiSafeJson } from '../../core/format/escape.ts'
import { parseCliArguments } from '../arguments/arguments.ts'
import { requireOk, UsageError } from '../arguments/usage.ts'
import type { CliHost } from '../host.ts'
import { createTerminalLayout, formatLabeledLines, replaceControlCharacters } from '../terminal/terminal-text.ts'

export async function runCalculateCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('calculate', argv)
  const { format } = values
  const calculation = requireOk(runCalculation(positionals[0]!, await readInput(values.input, host)))
  const { values: answers, steps, assumptions } = calculation
  if (format === 'json') {
    host.write(`${stringifyCiSafeJson(answers)}\n`)
    return 0
  }
  const { paint, width } = createTerminalLayout(host.terminal)
  const labelWidth = Math.max('Assumption'.length, ...steps.map(({ label }) => label.length)) + 2
  const lines = [
    ...steps.flatMap(({ label, text }) =>
      formatLabeledLines(replaceControlCharacters(label), replaceControlCharacters(text), {
        width,
        labelWidth,
        paint: paint.bold,
      }),
    ),
    ...assumptions.flatMap(text => formatLabeledLines('Assumption', text, { width, labelWidth, paint: paint.faint })),
  ]
  host.write(`${lines.join('\n')}\n`)
  return 0
}

async function readInput(input: string, host: CliHost): Promise<string> {
  if (input === '-') return (await host.readStdin()).text
  const file = host.readFile('.', input)
  if (!file.ok) throw new UsageError(`Cannot read ${input}: ${file.error.reason}`)
  return file.value.text
}
