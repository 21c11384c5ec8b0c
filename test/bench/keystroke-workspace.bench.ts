/**
 * Benchmark: one keystroke in a workspace of 1,000 nodes.
 *
 * Measures the time from the edit to all findings, compared with parsing the edited file once with the `yaml` package.
 */
import { parseDocument } from 'yaml'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { generateManyNodes } from './thousand-nodes.ts'

const files = generateManyNodes(1000)
const workspace = createWorkspace()

/** Returns the wall-clock time and the CPU time of `run`, in milliseconds. */
function measure(run: () => void): { readonly clock: number; readonly cpu: number } {
  const start = performance.now()
  const cpuAtStart = process.cpuUsage()
  run()
  const { user, system } = process.cpuUsage(cpuAtStart)
  return { clock: performance.now() - start, cpu: (user + system) / 1000 }
}

const median = (values: readonly number[]): number => [...values].sort((a, b) => a - b)[values.length >> 1]!

function measureMedian(run: (i: number) => void): { readonly clock: number; readonly cpu: number } {
  const times = Array.from({ length: 25 }, (_, i) => measure(() => run(i)))
  return { clock: median(times.map(time => time.clock)), cpu: median(times.map(time => time.cpu)) }
}

const openTime = measure(() => {
  workspace.apply({ set: files })
  workspace.snapshot()
})
const firstSnapshot = workspace.snapshot()
const editedFile = files.find(file => file.path === 'dc1/db7/cassandra.yaml')!
const editText = (i: number) => editedFile.text.replace('num_tokens: 16', `num_tokens: ${17 + i}`)
const keystrokeTime = measureMedian(i => {
  workspace.apply({ set: [{ path: editedFile.path, text: editText(i) }] })
  workspace.snapshot()
})
const parseTime = measureMedian(i => void parseDocument(editText(i), { version: '1.1', prettyErrors: false }))
const parseAllTime = measure(() => {
  for (const file of files)
    if (file.path.endsWith('.yaml')) parseDocument(file.text, { version: '1.1', prettyErrors: false })
})
const heapMegabytes = process.memoryUsage().heapUsed / 2 ** 20
const formatTime = (time: { readonly clock: number; readonly cpu: number }, digits = 0) =>
  `${time.clock.toFixed(digits)} ms (${time.cpu.toFixed(digits)} of the processor)`
console.log(
  `  opened 1,000 nodes in ${formatTime(openTime)}, ${firstSnapshot.findings.length} findings, heap ${heapMegabytes.toFixed(0)} MB; yaml alone ${formatTime(parseAllTime)}; ratio ${(openTime.cpu / parseAllTime.cpu).toFixed(2)}`,
)
console.log(
  `  keystroke to findings ${formatTime(keystrokeTime, 1)}; yaml alone ${formatTime(parseTime, 1)}; ratio ${(keystrokeTime.cpu / parseTime.cpu).toFixed(2)}; share of a 100 ms blink ${(keystrokeTime.cpu / 100).toFixed(2)}`,
)
