/** Tests that baselines, foretell.yaml and suppression comments that worked with earlier releases still work. */
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runCli } from '../../scenarios/cases/run-cli.ts'
import { createTempFolder } from './temp-folder.ts'

const stored = join(import.meta.dirname, '../../support/fixtures/stored')
const readStored = (version: number) => readFileSync(join(stored, `baseline-v${version}.json`), 'utf8')

/** Creates a repository with the workspace in `prod`, whose foretell.yaml names a baseline above that folder. */
function createRepository(baseline: string | Buffer) {
  const { path } = createTempFolder({ '.git/HEAD': '', 'known.json': baseline })
  const workspace = join(path, 'prod')
  cpSync(join(stored, 'workspace'), workspace, { recursive: true })
  appendFileSync(join(workspace, 'foretell.yaml'), 'baseline: ../known.json\n')
  const check = (...argv: string[]) => runCli(workspace, ['check', '--format', 'concise', ...argv])
  return { workspace, check, readBaseline: () => readFileSync(join(path, 'known.json'), 'utf8') }
}

test.each([
  ['version 1', readStored(1)],
  ['version 2', readStored(2)],
  ['a byte order mark', `\ufeff${readStored(1)}`],
  ['UTF-16', Buffer.from(`\ufeff${readStored(2)}`, 'utf16le')],
])('a baseline with %s hides its findings', async (_, baseline) => {
  const { check } = createRepository(baseline)
  for (const { status, output } of [await check(), await check('--baseline', '../known.json')]) {
    expect(output).not.toMatch(/settings\/unknown-key|seeds\/too-few|syntax\//)
    expect(status).toBe(0)
  }
})

test('a version 1 baseline shows the additional finding of a known rule and file, and is converted', async () => {
  const { workspace, check, readBaseline } = createRepository(readStored(1))
  const path = join(workspace, 'db2/cassandra.yaml')
  writeFileSync(path, `concurrent_rites: 32\n${readFileSync(path, 'utf8')}`)
  const { output } = await check('--select', 'settings')
  expect(output).toContain('concurrent_rites')
  expect(output).not.toContain('concurrent_reeds')
  expect((await check('--update-baseline')).errorOutput).toContain('Converted the baseline from format version 1')
  expect(JSON.parse(readBaseline())).toMatchObject({ version: 2 })
  expect(await check()).toMatchObject({ status: 0, output: '' })
})

test('a damaged baseline is reported, and can be written again', async () => {
  const { check } = createRepository(readStored(2).replace('\n  ]', ',\n  ]'))
  expect((await check()).output).toContain('Cannot read the baseline ../known.json: it is not valid JSON\n')
  expect((await check('--update-baseline')).status).toBe(0)
})

test('a name that is both a cluster and a keyspace covers both, and a comment covers its line', async () => {
  const { workspace, check } = createRepository('{"version": 2, "findings": []}')
  const { output } = await check()
  expect(output).not.toMatch(/failure\/lost-with-one-node|site_label/)
  expect(output).toMatch(/hint suppressions\/needless .*ambiguous/)
  const json = await runCli(workspace, ['check', '--format', 'json'])
  expect(json.output).toMatch(/cluster:carts.* keyspace:carts\/carts/)
})
