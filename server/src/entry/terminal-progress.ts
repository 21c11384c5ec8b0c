/**
 * Shows the progress line on standard error. Building the model does not yield, so a thread writes the first line if
 * the main thread is still busy when it is due.
 */
import { Worker } from 'node:worker_threads'
import { createProgressLine, type ProgressLine, progressDelayMillis } from '../cli/progress.ts'
import { getStderr } from './standard-streams.ts'

const firstLine = 'Analyzing…'
/** The states of the thread. The main thread sets `over` before it writes anything. */
const [waiting, writing, written, over] = [0, 1, 2, 3]
const threadSource = `
  const { state, delay } = require('node:worker_threads').workerData
  Atomics.wait(state, 0, ${waiting}, delay)
  if (Atomics.compareExchange(state, 0, ${waiting}, ${writing}) === ${waiting})
    try {
      require('node:fs').writeSync(2, '\\r${firstLine}')
    } finally {
      Atomics.store(state, 0, ${written})
      Atomics.notify(state, 0)
    }`

const getElapsedMillis = (): number => process.uptime() * 1000
const getColumns = (): number | undefined =>
  getStderr().isTTY && process.env.TERM !== 'dumb' ? getStderr().columns || 80 : undefined

function startThread(): Int32Array {
  const state = new Int32Array(new SharedArrayBuffer(4))
  const workerData = { state, delay: Math.max(0, progressDelayMillis - getElapsedMillis()) }
  try {
    // Without the thread, the line still appears at the next step.
    if (getColumns() !== undefined) new Worker(threadSource, { eval: true, workerData }).on('error', () => {}).unref()
  } catch {}
  return state
}

export function createTerminalProgress(): ProgressLine {
  let state: Int32Array | undefined
  const endThread = (): void => {
    if (!state || Atomics.compareExchange(state, 0, waiting, over) === waiting) return
    Atomics.wait(state, 0, writing, 1000)
    if (Atomics.exchange(state, 0, over) === written) getStderr().write(`\r${' '.repeat(firstLine.length)}\r`)
  }
  const write = (text: string): void => {
    endThread()
    getStderr().write(text)
  }
  const line = createProgressLine({ getElapsedMillis, getColumns, write })
  return {
    show(phase, step) {
      state ??= startThread()
      line.show(phase, step)
    },
    clear() {
      endThread()
      line.clear()
    },
  }
}
