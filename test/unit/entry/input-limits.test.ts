/** Tests that input beyond a limit is reported. */
import { truncateSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { createTempFolder } from './temp-folder.ts'

const yaml = 'cluster_name: prod\nnum_tokens: 16\n'

test.each([
  ['schema.cql', true],
  ['export.yaml', false],
])('an oversized %s ends the run: %s', async (name, isReported) => {
  const folder = createTempFolder({ 'db1/cassandra.yaml': yaml, [name]: '' })
  truncateSync(join(folder.path, name), inputLimits.fileSize.max * 2 ** 20 + 1)
  const { status, output } = await folder.foretell('check', '--fail-on', 'never')
  expect([status, output.replace(/\s+/g, ' ').includes('the limit is 128 MiB')]).toEqual([
    isReported ? 2 : 0,
    isReported,
  ])
})

test('the limit on findings gives the true count', async () => {
  const folder = createTempFolder({
    'wg0.conf': `[Interface]\n${Array.from({ length: 2050 }, (_, i) => `Key${i} = 1\n`).join('')}`,
  })
  const { output } = await folder.foretell('check')
  expect(output.replace(/\s+/g, ' ')).toContain(
    'This rule found 2,050 problems here, but Foretell reports only the first 2,000',
  )
})

const statement = "CREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"

test.each([
  ['setup.sh', `echo cassandra\n${`# ${'x'.repeat(1000)}\n`.repeat(1000)}`, inputLimits.scriptLength],
  ['setup.py', `# ${statement}\n`.repeat(1001), inputLimits.embeddedStatements],
])('%s is listed as partly read', async (name, text, limit) => {
  const folder = createTempFolder({ 'db1/cassandra.yaml': yaml, [name]: text })
  const { status, output } = await folder.foretell('nodes', '--format', 'json')
  const { coverage } = JSON.parse(output.slice(output.indexOf('{')))
  expect(coverage.notAnalyzed).toContainEqual(
    expect.objectContaining({ file: name, kind: 'limit', reason: expect.stringContaining(limit.counted) }),
  )
  expect(status).toBe(2)
})
