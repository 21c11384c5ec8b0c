/** `foretell calculate`: the arithmetic on typed-in numbers; no workspace is read. */

import { calculate as answerOf } from '../core/calculator/calculate.ts'
import { jsonForPrograms } from '../core/format/names-as-data.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { harmless, labelled, layoutFor } from './paint.ts'
import { requireOk, UsageError } from './usage.ts'

export async function calculate(argv: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = parseArguments('calculate', argv)
  const { format } = values
  const calculated = requireOk(answerOf(positionals[0]!, await textOf(values.input, host)))
  const { answers, steps, assuming } = calculated
  if (format === 'json') {
    host.write(`${jsonForPrograms(answers)}\n`)
    return 0
  }
  const { paint, width } = layoutFor(host.terminal)
  const labels = Math.max('assuming'.length, ...steps.map(({ what }) => what.length)) + 2
  const lines = [
    ...steps.flatMap(({ what, says }) =>
      labelled(harmless(what), harmless(says), { width, labels, paint: paint.bold }),
    ),
    ...assuming.flatMap(text => labelled('assuming', text, { width, labels, paint: paint.faint })),
  ]
  host.write(`${lines.join('\n')}\n`)
  return 0
}

async function textOf(input: string, host: Host): Promise<string> {
  if (input === '-') return host.standardInput()
  const file = host.readFile('.', input)
  if (!file.ok) throw new UsageError(`${input}: ${file.error.why}`)
  return file.value.text
}
