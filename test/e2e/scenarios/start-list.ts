/** The first start of a cluster that was written with all defaults, and so with example endpoints. */

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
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
    assert.deepEqual(shown, section.match(/(?<=^(?:\*|\d+\.) ).*/gm))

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

export const scenarios = {
  'start-list-order': { write, run: readList },
  'start-list-endpoints': { write, run: enterEndpoints },
}
