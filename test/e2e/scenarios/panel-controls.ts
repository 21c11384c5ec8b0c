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
  await whatIf.getByRole('textbox', { name }).fill(String(value))
  await whatIf.getByRole('textbox', { name }).press('Enter')
}

/** The steppers of a size that is not assumed are in a menu. */
const openSize = ({ whatIf }: Stage, site: string): Promise<void> =>
  whatIf.locator(`.card[data-datacenter="${site}"] .size-menu > button`).click()

export async function stateAndTry(stage: Stage): Promise<void> {
  const { editor, step, picture, status, verdict, whatIf, folder } = stage
  const press = (name: string | RegExp) => whatIf.getByRole('button', { name }).press('Enter')
  await step('an UNKNOWN leads to the number of nodes', async () => {
    await status('Foretell')
    await editor.showMap()
    await press(/^node db1/)
    await verdict('ok', 'db1 down')
    await press(/^node db2/)
    await verdict('unknown')
    await press('how many nodes the cluster has')
    await whatIf.getByRole('textbox', { name: 'Nodes in oslo' }).and(whatIf.locator(':focus')).waitFor()
    await picture('unknown')
  })
  await step('six nodes in two racks are saved', async () => {
    await enter(stage, 'Nodes in oslo', 6)
    await whatIf.getByRole('button', { name: /^node oslo-2.*down/ }).waitFor()
    await enter(stage, 'Racks in oslo', 2)
    await whatIf.locator('.trial[data-tip*="oslo with 6 nodes in 2 racks"]').waitFor()
    await press('This is my cluster')
    await status('6 nodes')
    await whatIf.locator('.trial').waitFor({ state: 'detached' })
  })
  await step('a lost rack fails, and is survived with three racks, which the files do not have', async () => {
    await press('Reset')
    await verdict('warn', 'AT RISK')
    await press(/^rack rack1/)
    await verdict('fail', 'rack1')
    await editor.runCommand('View: Toggle Problems')
    await picture('fail')
    await openSize(stage, 'oslo')
    await enter(stage, 'Racks in oslo', 3)
    await verdict('ok', 'rack1')
    assert.match(runCli(folder, 'simulate', '--lose', 'rack:oslo/rack1'), /^FAIL/)
    await picture('trial')
    await editor.runCommand('View: Toggle Panel Visibility')
  })
  await step('a tried level opens its workload with placeholders, and one undo removes it', async () => {
    await whatIf.locator('.levels-menu > button').click()
    await whatIf.getByLabel('Read level').selectOption('ONE')
    await whatIf.locator('.overlap', { hasText: 'may miss' }).waitFor()
    await press('Enter the real levels…')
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
    await stage.whatIf.getByRole('button', { name: 'More commands' }).click()
    await stage.whatIf.getByRole('button', { name: 'Add a datacenter…' }).click()
    await stage.whatIf.getByLabel('Add a datacenter').fill('riga')
    await stage.editor.page.keyboard.press('Enter')
    await openSize(stage, 'riga')
    await enter(stage, 'Nodes in riga', 30)
    await stage.editor.page.keyboard.press('Escape')
    await stage.whatIf.getByRole('tab', { name: 'Ring' }).click()
    await stage.whatIf.getByText(/Range \d+ of 60/).waitFor()
  })
}

export function writeTokens(folder: string): void {
  for (const { path, text } of fiveTokenNodes) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

export async function selectRange(stage: Stage): Promise<void> {
  const { editor, step, status, verdict, whatIf, folder } = stage
  const askCli = (...args: string[]) =>
    JSON.parse(runCli(folder, 'replicas', '--keyspace', 'shop', '--format', 'json', ...args)).clusters[0]
  const expectReplicas = async (replicas: readonly string[]) => {
    assert.deepEqual(await whatIf.locator('.ring li b').allInnerTexts(), replicas)
    for (const [index, name] of replicas.entries())
      await whatIf.locator(`.map [data-host="${name}"] [data-number="${index + 1}"]`).waitFor()
  }

  await step('a range that is selected by keyboard has the replicas of the CLI, also on the map', async () => {
    await status('5 nodes')
    await editor.runCommand('View: Toggle Primary Side Bar Visibility')
    await editor.showMap()
    await whatIf.getByRole('tab', { name: 'Ring' }).click()
    await whatIf.getByRole('button', { name: 'Next range' }).press('Enter')
    await whatIf.getByText('Range 2 of 5').waitFor()
    await whatIf.locator('.ring [data-tip*="db3 is skipped, because rack r1 already has a copy"]').waitFor()
    await expectReplicas(askCli().ranges[1].replicas)
  })
  await step('a key finds its range, and a failure marks the ring', async () => {
    await whatIf.getByLabel('customer').fill('ada')
    await whatIf.getByLabel('day').fill('7')
    await editor.page.keyboard.press('Enter')
    const { token, replicas } = askCli('--key', 'ada', '--type', 'text', '--key', '7', '--type', 'int')
    await whatIf.getByText(`Token ${token}`).waitFor()
    await expectReplicas(replicas)
    await whatIf.getByRole('button', { name: /^node db2/ }).click()
    await verdict('ok', 'db2 down')

    const viewport = editor.page.viewportSize()!
    await stage.resizePanel(1040, 895)
    await stage.pictureOfPanel('panel-ring')
    await editor.page.setViewportSize(viewport)

    await whatIf.getByRole('button', { name: /^node db4/ }).click()
    await whatIf.locator('.ring .center.failing', { hasText: 'unavailable' }).waitFor()
    assert.ok((await whatIf.locator('.slice.unavailable').count()) > 0)
  })
}
