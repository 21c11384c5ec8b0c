/** Tests what `foretell plan` reads from Git: its base, the history, and a base on another branch. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { createSandboxedCliRunner } from '../../../server/src/entry/sandboxed-host.ts'
import { mcpTools } from '../../../server/src/mcp/tools.ts'
import { askForPlan, expectInOrder, setReplication, yamls } from '../change-review/edit-plan/typed-edits.ts'
import { createRepository, type Repository } from './repository.ts'
import { createTempFolder } from './temp-folder.ts'

const toFive = 'change-factor --keyspace app --dc east --to 5'.split(' ')
const bothRaises = [/'east': 4/, /repair/, /'east': 5/, /repair/]

async function createCluster(): Promise<Repository> {
  const repository = await createRepository('east:6', '--network', 'none')
  repository.replace(/foretell\.yaml/, /# `foretell check` fails[\s\S]*/, '')
  repository.commit()
  return repository
}

test('asking again finds the commit before the first step', async () => {
  const repository = await createCluster()
  const start = repository.git('rev-parse', '--short', 'HEAD').trim()
  setReplication(repository, "'east': 4")
  repository.commit()

  const plan = await askForPlan(repository, ...toFive)
  expectInOrder(plan, ...bothRaises)
  expect(plan.text).toContain(`This plan starts at commit ${start}.`)
})

test('a base with commits that the branch lacks is named first, and the merge base plans only the own edit', async () => {
  const repository = await createCluster()
  repository.git('branch', 'own')
  setReplication(repository, "'east': 4")
  repository.commit()
  repository.git('tag', 'deployed')
  repository.git('checkout', '--quiet', 'own')
  repository.replace(yamls, /$/, 'compaction_throughput: 128MiB/s\n')
  repository.commit()

  expect((await askForPlan(repository, '--base', 'deployed')).text).toMatch(/^deployed has commits .*deployed\.\.\./)
  expect((await askForPlan(repository, '--base', 'deployed...')).report.steps).toHaveLength(1)
})

test('a shallow clone says that it cannot look back, and plans its edit', async () => {
  const origin = await createCluster()
  const clone = createTempFolder({})
  clone.git('clone', '--quiet', '--depth=1', pathToFileURL(origin.path).href, '.')
  expect((await askForPlan(clone, ...toFive)).text).toContain('This clone is shallow')

  setReplication(origin, "'east': 5")
  cpSync(join(origin.path, 'schema.cql'), join(clone.path, 'schema.cql'))
  expectInOrder(await askForPlan(clone), ...bothRaises)
})

test('a folder outside Git and an unknown base say what to do', async () => {
  const outside = await createTempFolder({ 'schema.cql': '' }).foretell('plan')
  expect(outside).toEqual({ status: 2, output: expect.stringMatching(/not in a Git repository.*--base DIR/) })
  const unknown = await (await createCluster()).foretell('plan', '--base', 'gone')
  expect(unknown).toEqual({ status: 2, output: expect.stringContaining('no such folder or Git revision') })
})

test('the MCP tool plans the edit, and reads nothing outside its folder', async () => {
  const repository = await createCluster()
  setReplication(repository, "'east': 5")
  const { report } = await askForPlan(repository)

  const run = createSandboxedCliRunner(repository.path)
  const { toArgv } = mcpTools.find(({ name }) => name === 'plan')!
  expect(JSON.parse((await run(toArgv({ format: 'json' }))).output)).toEqual(report)
  for (const args of [{ base: '..' }, { path: '..' }])
    expect(await run(toArgv(args))).toMatchObject({ status: 2, errorOutput: expect.stringContaining('outside') })
})
