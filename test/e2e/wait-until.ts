/** Waits for something that is not on the screen. */
import { setTimeout } from 'node:timers/promises'

const pollMs = 25
const patienceMs = 60_000

export async function waitUntil(what: string, isTrue: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = Date.now() + patienceMs
  while (!(await isTrue())) {
    if (Date.now() > deadline) throw new Error(`never came: ${what}`)
    await setTimeout(pollMs)
  }
}
