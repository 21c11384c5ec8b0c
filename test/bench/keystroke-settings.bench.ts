/**
 * Benchmark: one keystroke in a default cassandra.yaml of 110 kB.
 *
 * Measures parsing, loading, validation and rules, compared with the time that the `yaml` package needs to parse the
 * file.
 */
import { parseDocument } from 'yaml'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { generateDefaultYaml } from '../support/default-files.ts'

const path = 'cassandra.yaml'
const defaultText = generateDefaultYaml('5.0')
const editText = (i: number) => defaultText.replace('num_tokens: 16', `num_tokens: ${17 + i}`)
const workspace = createWorkspace({ versionOverride: { stated: true, series: '5.0', candidates: ['5.0'] } })
workspace.apply({ set: [{ path, text: defaultText }] })
workspace.snapshot()

function measureMedian(run: (i: number) => void): number {
  const times: number[] = []
  for (let i = 0; i < 41; i++) {
    const start = performance.now()
    run(i)
    times.push(performance.now() - start)
  }
  return times.sort((a, b) => a - b)[20]!
}

// Interleave the warm-up runs, so that neither side is measured cold.
for (let i = 0; i < 10; i++) {
  parseDocument(editText(i), { version: '1.1', prettyErrors: false })
  workspace.apply({ set: [{ path, text: editText(i) }] })
  workspace.snapshot()
}
const keystrokeMillis = measureMedian(i => {
  workspace.apply({ set: [{ path, text: editText(i + 100) }] })
  workspace.snapshot()
})
const parseMillis = measureMedian(i => {
  parseDocument(editText(i + 200), { version: '1.1', prettyErrors: false })
})
console.log(
  `  ${defaultText.length} characters: keystroke to findings ${keystrokeMillis.toFixed(2)} ms; yaml alone ${parseMillis.toFixed(2)} ms; ratio ${(keystrokeMillis / parseMillis).toFixed(2)} (at most 2)`,
)
