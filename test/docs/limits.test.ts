/** Tests that the documented size limits are the real ones. */
import { expect, test } from 'vitest'
import { inputLimits } from '../../server/src/core/source/limits.ts'
import { runCommand } from '../cli/run-command.ts'
import { readSource } from '../source-files.ts'

test('docs/limits.md lists every limit', () => {
  const rows = Object.values(inputLimits).map(({ max, counted }) => `| ${max.toLocaleString('en-US')} | ${counted} |`)
  expect(readSource('docs/limits.md')).toContain(`| Limit | Of |\n|---|---|\n${rows.join('\n')}\n\n`)
})

test('a file that is read only in part ends the run with status 2', async () => {
  const script = `sed -i s/a/b/ cassandra.yaml\n${'true\n'.repeat(inputLimits.scriptLength.max / 5)}`
  const { status, errorOutput } = await runCommand(['nodes'], [['setup.sh', script]])
  expect(errorOutput).toMatch(/setup\.sh: .* more than 1,000,000 characters/)
  expect(status).toBe(2)
})
