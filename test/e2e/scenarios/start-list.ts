/** The first start of a cluster that was written with all defaults, and so with example endpoints. */

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import type { Locator } from 'playwright-core'
import { usePlans } from './plan-tab.ts'
import type { Stage } from './stage-types.ts'

function write(folder: string): void {
  execFileSync(process.execPath, ['dist/cli.cjs', 'new', folder, '--datacenters', 'paris:3,lyon:3'])
}

async function answerNeverRun({ editor, status }: Stage): Promise<void> {
  await status('6 nodes')
  await editor.waitForComparison()
  await editor.page.locator('.statusbar-item', { hasText: '6 nodes' }).click()
  await editor.quickInput.locator('.monaco-list-row', { hasText: 'This cluster has never run…' }).click()
  await editor.page.locator('.monaco-dialog-box').getByRole('button', { name: 'It Has Never Run' }).click()
  await status('has never run')
}

async function readList(stage: Stage): Promise<void> {
  const { plan, read, pictureAtBothWidths } = usePlans(stage)

  await stage.step('the page has the list of the README, from the systemd files to the schema', async () => {
    await answerNeverRun(stage)
    await plan.locator('.checklist').first().waitFor()
    const shown = await plan.locator('.checklist label').allTextContents()
    assert.match(
      shown.join(' '),
      /daemon-reload.*latest-handshakes.*Start the nodes.* as UN.*repair -full.*-f schema\.cql/,
    )

    const section = read('README.md').split('## First start')[1]!.split('##')[0]!.replaceAll('`', '')
    assert.deepEqual(shown.slice(0, -1), section.match(/(?<=^(?:\*|\d+\.) ).*/gm))

    await plan.locator('.step > summary').first().click()
    await plan.locator('.step > summary', { hasText: 'Start the tunnels' }).click()
    await plan.locator('.command', { hasText: 'latest-handshakes' }).getByRole('button', { name: 'Copy' }).waitFor()
    await plan.locator('.step > summary').last().click()
    await pictureAtBothWidths('steps')
  })
}

async function enterEndpoints(stage: Stage): Promise<void> {
  const { editor, step, status } = stage
  const { plan, enter, countFilesWith, pictureAtBothWidths } = usePlans(stage)
  const item = editor.page.locator('.statusbar-item', { hasText: '6 nodes' })

  await step('beside example endpoints, the status bar asks for the real ones', async () => {
    await answerNeverRun(stage)
    await plan.locator('h1').waitFor()
    assert.doesNotMatch(`${await item.innerText()} ${await plan.locator('main').innerText()}`, /ready to start/i)
    await editor.runCommand('View: Close All Editors')
    await item.filter({ hasText: 'Enter the real endpoints' }).click()
    await editor.quickInput.locator('.monaco-list-row', { hasText: 'Enter the endpoints' }).click()
    await plan.getByLabel('Endpoint of db6').waitFor()
    await pictureAtBothWidths('examples')
  })

  await step('each has a field, and the cluster is ready after the last', async () => {
    await enter('Endpoint of db1', '172.20.1.11', '5 files')
    await enter('Endpoint of db2', '172.20.1.11', 'the endpoint of db1')
    await enter('Endpoint of db2', '172.20.1.l2', 'Enter an IP address')
    for (const number of [2, 3, 4, 5, 6]) await enter(`Endpoint of db${number}`, `172.20.1.1${number}`, '5 files')
    await status('Save before you start')
    await plan.getByText('Save 6 files first').waitFor()
    await pictureAtBothWidths('unsaved')
    await editor.saveAll()
    await status('Ready to start')
    await plan.getByText('Save 6 files first').waitFor({ state: 'detached' })
    assert.equal(countFilesWith('198.51.100.'), 0)
    await stage.picture('ready')
  })
}

async function tickToTheEnd(stage: Stage): Promise<void> {
  const { editor, step, status } = stage
  const { plan, enter, commit, typeOver, showTab } = usePlans(stage)
  const mark = editor.page.locator('.statusbar-item', { hasText: 'has never run' })
  const findBox = (hasText: string) =>
    plan.locator('.checklist > li', { hasText }).getByRole('checkbox', { includeHidden: true })
  const findField = (host: string) => plan.locator('.fields > div', { hasText: `Endpoint of ${host}` }).first()

  const tick = async (box: Locator): Promise<void> => {
    await box.evaluate(input => input.closest('details')!.setAttribute('open', ''))
    await box.check()
  }

  await step('a refusal goes with its reason, and two swapped endpoints can be corrected', async () => {
    await answerNeverRun(stage)
    await enter('Endpoint of db1', '172.20.1.13', '5 files')
    await enter('Endpoint of db3', '172.20.1.13', 'This is the endpoint of db1')
    await enter('Endpoint of db1', '172.20.1.12:51820')
    await findField('db3').getByText('is an example').waitFor()

    for (const [host, last] of [2, 3, 4, 5, 6].map(number => [number, number === 2 ? 1 : number]))
      await enter(`Endpoint of db${host}`, `172.20.1.1${last}`, '5 files')
    await plan.getByRole('textbox', { name: 'Endpoint of db1' }).fill('172.20.1.11')
    await editor.page.keyboard.press('Enter')
    await plan.getByText('This is also the endpoint of db2').waitFor()
    await tick(findBox('copy its wg0.conf'))
  })

  await step('the corrected file must be copied again', async () => {
    await plan.getByRole('textbox', { name: 'Endpoint of db2' }).fill('172.20.1.12')
    await editor.page.keyboard.press('Enter')
    await plan.getByText('Copy each again').waitFor()
    await findBox('copy its wg0.conf').and(plan.locator(':not(:checked)')).waitFor({ state: 'attached' })
    await stage.picture('copy-again')
    await editor.saveAll()
    await showTab()
    await status('Ready to start')
  })

  await step('the last tick ends "has never run"', async () => {
    for (const box of await plan.getByRole('checkbox', { includeHidden: true }).all()) await tick(box)
    await mark.waitFor({ state: 'hidden' })
    await plan.getByText('The first start has ended').waitFor()
    await plan.getByText('All steps are done').waitFor()
    await stage.picture('ended')
  })

  await step('after the commit, another cluster_name gets the warning', async () => {
    await commit()
    await typeOver('hosts/db1/cassandra.yaml', 'cluster_name: ', 'main', 'other')
    await editor.page.locator('.codelens-decoration', { hasText: 'db1 will not start' }).waitFor()
    await editor.runCommand('File: Revert File')
  })

  await step('the cluster can be marked again', async () => {
    await editor.runCommand('Foretell: This Cluster Has Never Run…')
    await editor.page.locator('.monaco-dialog-box').getByRole('button', { name: 'It Has Never Run' }).click()
    await mark.waitFor()
    await plan.getByText('Step 3 of 3').waitFor()
  })
}

export const scenarios = {
  'start-list-ticks': { write, run: tickToTheEnd },
  'start-list-order': { write, run: readList },
  'start-list-endpoints': { write, run: enterEndpoints },
}
