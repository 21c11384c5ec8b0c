/** Nothing on the screen shows that no list of completions will open. The log of the language client does. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Stage } from './scenarios/stage-types.ts'
import { waitUntil } from './wait-until.ts'

type TypeText = (text: string) => Promise<void>

/** Turns the log on. The returned function types, and waits until all that the last key asked for is answered. */
export async function traceTyping(editor: Stage['editor'], type: TypeText): Promise<TypeText> {
  const { page, quickInput, runCommand, typeInPalette } = editor
  await runCommand('Developer: Set Log Level')
  for (const choice of ['Foretell', 'Trace']) {
    await typeInPalette(choice)
    await quickInput.locator('.monaco-list-row', { hasText: choice }).first().click()
  }

  const log = findNewestLog(join(editor.extensions, '../user-data/logs'))
  const count = (text: string): number => readFileSync(log, 'utf8').split(text).length - 1
  const countChanges = (): number => count("Sending notification 'textDocument/didChange'")
  const isAnswered = (): boolean =>
    count("Sending request 'textDocument/completion") === count("Received response 'textDocument/completion")

  const typeKey = async (key: string): Promise<void> => {
    // A change is sent before the request that it causes, or else after a delay.
    const changes = countChanges()
    await type(key)
    await waitUntil(`the answer to "${key}"`, () => countChanges() > changes && isAnswered())
    await page.evaluate('new Promise(requestAnimationFrame)')
  }
  return async text => {
    for (const key of text) await typeKey(key)
  }
}

/** Each window has a log of its own. */
function findNewestLog(folder: string): string {
  const logs = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(path => path.endsWith('Foretell.log'))
  return logs.map(path => join(folder, path)).toSorted((a, b) => statSync(b).birthtimeMs - statSync(a).birthtimeMs)[0]!
}
