/** Runs commands on the files of a fixture. */
import { runCommand } from '../unit/cli/run-command.ts'
import { parseFixture } from './fixture.ts'

export interface PrintedFinding {
  readonly rule: string
  readonly severity: string
  readonly file: string
  readonly headline: string
  readonly help: string
  readonly message: string
  readonly fixes: readonly { readonly edits: readonly { readonly newText: string }[] }[]
  readonly remedies?: readonly { readonly title: string }[]
}

interface PrintedCheck {
  readonly findings: readonly PrintedFinding[]
  readonly coverage: { readonly notAnalyzed: readonly { readonly file: string; readonly affects?: string[] }[] }
}

/** Returns both outputs on one line. The files before `#- edit` are in the folder `base`, and the others in `new`. */
export async function runOnFixture(command: string, text: string): Promise<{ status: number; output: string }> {
  const { before, files } = parseFixture(text)
  const entries = [
    ...(before ?? []).map(file => [`base/${file.path}`, file.text] as const),
    ...files.map(file => [`${before ? 'new/' : ''}${file.path}`, file.text] as const),
  ]
  const { status, output, errorOutput } = await runCommand(command.split(' '), entries)
  return { status, output: `${output}${errorOutput}`.replace(/\s+/g, ' ') }
}

export const checkFixture = async (text: string): Promise<PrintedCheck> =>
  JSON.parse((await runOnFixture('check --format json', text)).output)

export const printOnFixture = async (command: string, text: string): Promise<string> =>
  (await runOnFixture(command, text)).output
