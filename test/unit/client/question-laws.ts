/** The laws by which a row of the picker, the panel, its command and its assertions give one answer. */

import { expect } from 'vitest'
import { runCommand } from '../cli/run-command.ts'
import type { Editor } from './open-editor.ts'

/** The panel may add a warning to an OK. FAIL and UNKNOWN are the same everywhere. */
const toVerdict = (text: string): string => /^(?:FAIL|UNKNOWN|NO RESULT)/.exec(text)?.[0] ?? 'works'

export function expectRowToAgree(editor: Editor, row: string): void {
  const { badge } = editor.read()
  expect(toVerdict(badge), row).toBe(toVerdict(row))
  if (badge === 'OK') expect(row).toMatch(/^OK/)
}

/** Returns the command, if the panel offers one. */
export async function expectCommandToAgree(editor: Editor): Promise<string | undefined> {
  if (!(await editor.choose('Copy as command'))) return undefined
  const command = editor.getWindow().screen.clipboard
  const [program, ...words] = command.match(/'[^']*'|\S+/g)!.map(word => word.replaceAll("'", ''))
  expect(program).toBe('foretell')

  const { output, errorOutput } = await runCommand(words, editor.getServer().disk)
  const status = /^(?:OK|WARN|FAIL|UNKNOWN)\b/m.exec(output)?.[0] ?? `NO RESULT ${errorOutput}`
  expect(toVerdict(status), command).toBe(toVerdict(editor.read().badge))
  return command
}

async function listFindings(files: ReadonlyMap<string, string>): Promise<readonly string[]> {
  const { output } = await runCommand(['check', '--format', 'json'], files)
  const { findings } = JSON.parse(output) as { findings: readonly { rule: string; headline: string }[] }
  return findings.map(({ rule, headline }) => `${rule} ${headline}`)
}

/** `local` are the paths that are not committed. Returns whether the question was kept. */
export async function expectAssertionsToAgree(editor: Editor, local: readonly string[] = []): Promise<boolean> {
  const readCommitted = () => new Map([...editor.getServer().disk].filter(([path]) => !local.includes(path)))
  const [before, { badge }] = [readCommitted(), editor.read()]
  if (!(await editor.choose('Keep as assertion'))) return false

  const after = readCommitted()
  const [refusal] = editor.getWindow().screen.messages.filter(message => !message.startsWith('Kept without'))
  if (refusal !== undefined) {
    expect(after, refusal).toEqual(before)
    return false
  }

  for (const [path, text] of before)
    expect(after.get(path)!.split('\n')).toEqual(expect.arrayContaining(text.split('\n')))
  await editor.choose('Keep as assertion')
  expect(readCommitted()).toEqual(after)

  const [old, now] = [await listFindings(before), await listFindings(after)]
  const isFailed = (finding: string): boolean => finding.startsWith('assertions/failed ')

  expect(toVerdict(badge)).not.toBe('UNKNOWN')
  const added = now.filter(finding => !old.includes(finding))
  expect(badge === 'FAIL' ? added.filter(finding => !isFailed(finding)) : added).toEqual([])
  if (badge === 'FAIL') expect(now.some(isFailed), editor.read().headline).toBe(true)
  return true
}
