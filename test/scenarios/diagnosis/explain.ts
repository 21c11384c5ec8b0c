/** Runs `foretell explain` on files in memory. */
import { runCommand } from '../../unit/cli/run-command.ts'
import type { Files } from '../../unit/simulation/simulation-fixtures.ts'

/** Returns the answer without wrapped lines, or the error if there is none. */
export async function explain(text: string, files: Files, ...options: readonly string[]): Promise<string> {
  const { output, errorOutput } = await runCommand(['explain', ...options, '--', text], Object.entries(files), {
    columns: 100,
  })
  return unwrapAnswer(output + errorOutput)
}

export const unwrapAnswer = (answer: string): string => answer.replace(/(?<=.)\n(?!\n| {2}- ) */g, ' ')

export const findFirstLocation = (answer: string): string | undefined => /^ {2}- (\S+:\d+): /m.exec(answer)?.[1]

export const listCauses = (answer: string): readonly string[] =>
  /^(?:Likely c|C)ause.*\n((?: {2}- .*\n)+)/m.exec(answer)?.[1]?.trimEnd().split('\n') ?? []

export const formatUnavailable = (level: string, required: number, alive: number): string =>
  `Not enough replicas available for query at consistency ${level} (${required} required but only ${alive} alive)`
