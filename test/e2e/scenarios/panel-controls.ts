/** The panel's controls and its ring, compared with what the CLI says about the same folder. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { fiveTokenNodes } from '../../support/token-cluster.ts'
import type { Stage } from './stage-types.ts'

const runCli = (cwd: string, ...args: string[]): string =>
  spawnSync(process.execPath, [resolve('dist/cli.cjs'), ...args], { cwd, encoding: 'utf8' }).stdout

export const writeSchema = (folder: string): void =>
  writeFileSync(
    join(folder, 'schema.cql'),
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 3};\n",
  )

async function enter({ whatIf }: Stage, name: string, value: number): Promise<void> {
  await whatIf.getByRole('spinbutton', { name }).fill(String(value))
  await whatIf.getByRole('spinbutton', { name }).press('Enter')
}

export async function stateAndTry(stage: Stage): Promise<void> {
  const { editor, step, picture, status, whatIf, folder } = stage
  const press = (name: string | RegExp) => whatIf.getByRole('button', { name }).press('Enter')
  await step('an UNKNOWN leads to the number of nodes', async () => {
    await status('Foretell')
    await editor.showMap()
    await press(/^node db1/)
    await whatIf.locator('.sentence.ok').waitFor()
    await press(/^node db2/)
    await press('Set the nodes of oslo')
    await whatIf.locator('input[data-id="Nodes in oslo"]:focus').waitFor()
    await picture('unknown')
  })
  await step('six nodes in two racks are saved', async () => {
    await enter(stage, 'Nodes in oslo', 6)
    await whatIf.getByRole('button', { name: /^node oslo-2.*down/ }).waitFor()
    await enter(stage, 'Racks in oslo', 2)
    await whatIf.getByText('Trying: oslo with 6 nodes in 2 racks').waitFor()
    await press('This is my cluster')
    await status('6 nodes')
    await whatIf.locator('.trial').waitFor({ state: 'detached' })
  })
  await step('a lost rack fails, and is survived with three racks, which the files do not have', async () => {
    await press('Reset failures')
    await whatIf.locator('.scorecard').waitFor()
    await press(/^rack rack1/)
    await whatIf.locator('.sentence.fail').waitFor()
    await editor.runCommand('View: Toggle Problems')
    await picture('fail')
    await enter(stage, 'Racks in oslo', 3)
    await whatIf.locator('.sentence.ok', { hasText: 'rack1' }).waitFor()
    assert.match(runCli(folder, 'simulate', '--lose', 'rack:oslo/rack1'), /^FAIL/)
    await picture('trial')
    await editor.runCommand('View: Toggle Panel Visibility')
  })
  await step('a tried level opens its workload with placeholders, and one undo removes it', async () => {
    await whatIf.getByLabel('Read level').selectOption('ONE')
    await whatIf.locator('.overlap', { hasText: 'may miss' }).waitFor()
    await press('State the real levels…')
    const line = editor.page.locator('.monaco-editor.focused .view-line', { hasText: '<LEVEL>' })
    await line.waitFor()
    await editor.page.keyboard.press('Control+Z')
    await line.waitFor({ state: 'detached' })
  })
}

export async function growToSixty(stage: Stage): Promise<void> {
  await stage.step('sixty counted nodes have an example ring', async () => {
    await stage.status('Foretell')
    await stage.editor.runCommand('View: Toggle Primary Side Bar Visibility')
    await stage.editor.showMap()
    await enter(stage, 'Nodes in oslo', 30)
    await enter(stage, 'Racks in oslo', 2)
    await stage.whatIf.getByRole('button', { name: /^rack rack1/ }).click()
    await stage.whatIf.getByLabel('Add a datacenter').fill('riga')
    await stage.editor.page.keyboard.press('Enter')
    await enter(stage, 'Nodes in riga', 30)
    await stage.whatIf.getByRole('button', { name: 'Show the ring' }).click()
    await stage.whatIf.getByText(/Range \d+ of 60/).waitFor()
  })
}

export function writeTokens(folder: string): void {
  for (const { path, text } of fiveTokenNodes) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

export async function selectRange({ editor, step, status, whatIf, folder }: Stage): Promise<void> {
  const askCli = (...args: string[]) =>
    JSON.parse(runCli(folder, 'replicas', '--keyspace', 'shop', '--format', 'json', ...args)).clusters[0]
  const readReplicas = () =>
    whatIf.locator('[data-replica]').evaluateAll(items => items.map(item => item.getAttribute('data-replica')))
  await step('a range that is selected by keyboard has the replicas of the CLI', async () => {
    await status('5 nodes')
    await editor.runCommand('View: Toggle Primary Side Bar Visibility')
    await editor.showMap()
    await whatIf.getByRole('button', { name: 'Show the ring' }).click()
    await whatIf.getByRole('slider', { name: 'Token range' }).press('ArrowRight')
    await whatIf.getByText('db3 is skipped, because rack r1 already has a copy').waitFor()
    assert.deepEqual(await readReplicas(), askCli().ranges[1].replicas)
  })
  await step('a key finds its range, and a failure marks the ring', async () => {
    await whatIf.getByLabel('customer').fill('ada')
    await whatIf.getByLabel('day').fill('7')
    await editor.page.keyboard.press('Enter')
    const { token, replicas } = askCli('--key', 'ada', '--type', 'text', '--key', '7', '--type', 'int')
    await whatIf.getByText(`The key has the token ${token}`).waitFor()
    assert.deepEqual(await readReplicas(), replicas)
    await whatIf.getByRole('button', { name: /^node db2/ }).click()
    await whatIf.locator('.sentence.ok').waitFor()
    await whatIf.getByRole('button', { name: /^node db4/ }).click()
    await whatIf.getByText('of the ring is unavailable').waitFor()
  })
}
