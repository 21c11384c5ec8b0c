/** Follows docs/getting-started.md in samples/one-host and the README in samples/site-gateways, and takes their pictures. */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { measure } from '../measure.ts'
import { openInExplorer } from './cluster-view.ts'
import { findWholeHover } from './remedies.ts'
import type { Stage } from './stage-types.ts'

export async function gettingStarted({ editor, folder, step, picture, whatIf, verdict }: Stage): Promise<void> {
  const { page, goTo, runCommand } = editor
  const lens = (hasText: string) => page.locator('.codelens-decoration a', { hasText })
  const failingLens = lens('fails with one node')
  const statement = page.locator('.view-line', { hasText: /CREATE.KEYSPACE/ }).locator('> span')
  const pointAt = async (word: string): Promise<void> => {
    await page.mouse.move(0, 0)
    const { x, y, width, height } = await measure(page.locator('.view-line').getByText(word, { exact: true }).first())
    await page.mouse.move(x + width - 4, y + height / 2, { steps: 3 })
  }
  await step('the 2 has the warning', async () => {
    await openInExplorer(page, 'schema.cql')
    await runCommand('View: Toggle Primary Side Bar Visibility')
    await page.setViewportSize({ width: 1150, height: 900 })
    await page.locator('.squiggly-warning').waitFor()
    await failingLens.waitFor()
    await pointAt('2')
    const hover = await findWholeHover(page, 'LOCAL_QUORUM on keyspace shop fails when one node in dublin is down')
    await picture('rf-warning', [failingLens, statement, hover])
    await page.keyboard.press('Escape')
  })
  await step('the name of the keyspace has the quorum math', async () => {
    await pointAt('shop')
    const hover = await findWholeHover(page, 'needs a majority of the 2 replicas in dublin')
    await picture('keyspace-hover', [failingLens, statement, hover])
    await page.keyboard.press('Escape')
  })
  await step('dublin can be lost, but not one of its nodes', async () => {
    const dublin = whatIf.getByRole('button', { name: /^datacenter dublin/ })
    await page.setViewportSize({ width: 1000, height: 900 })
    await runCommand('Foretell: Simulate Failure…')
    await editor.quickInput.locator('.monaco-list-row', { hasText: 'Open the map' }).waitFor()
    await page.keyboard.type('dublin')
    const row = editor.quickInput.locator('.monaco-list-row.focused', { hasText: /OK\s+With datacenter dublin down/ })
    await row.waitFor()
    await page.keyboard.press('Enter')
    await verdict('ok', 'With dublin down, requests work if its clients switch')
    assert.equal(await whatIf.locator('.node.assumed').count(), 4)
    await whatIf.locator('[data-datacenter="london"] .quorum.ok', { hasText: '3 replicas up, 2 needed' }).waitFor()
    await page.mouse.move(0, 0)
    await whatIf.getByRole('tooltip').waitFor({ state: 'hidden' })
    await picture('without-dublin', [whatIf.locator('.verdict'), whatIf.locator('.map')])

    await dublin.click()
    await verdict('warn', 'RF 2 in dublin leaves shop no node to spare')
    await whatIf.locator('[data-datacenter="dublin"] .node').first().click()
    await verdict('fail', 'shop fails in dublin')
    await picture('without-a-node')
  })
  await step('Try it shows the remedy without an edit, and the lens leads back to the failure', async () => {
    const remedy = whatIf.locator('.step.remedy', { hasText: 'Raise shop to RF 3 in dublin' })
    await remedy.getByRole('button', { name: 'Try it' }).click()
    await verdict('ok', 'TRIAL')
    await picture('tried')
    await remedy.getByRole('button', { name: 'Undo' }).click()
    await verdict('fail', 'shop fails in dublin')

    await runCommand('View: Close Editor')
    await failingLens.click()
    await verdict('fail', 'shop fails in dublin')
  })
  await step('RF 3 tolerates a node, and the comparison says what a running cluster needs', async () => {
    await goTo('3:26')
    await page.keyboard.press('Delete')
    await page.keyboard.type('3')
    await lens('LOCAL_QUORUM tolerates 0 nodes → 1').waitFor()
    await verdict('ok', 'down')
    await runCommand('View: Toggle Problems')
    await page.locator('.markers-panel .monaco-list-row', { hasText: 'higher replication factor' }).first().waitFor()
    await picture('fixed')
    await runCommand('File: Revert File')
  })
  await step('the assertion fails until the migration is added', async () => {
    const failedAssertion = page.locator('.markers-panel .monaco-list-row', { hasText: 'survives any 1 node' })
    copyFromPage('foretell.yaml', folder)
    await failedAssertion.first().waitFor()

    copyFromPage('schema_001_alter_replication.cql', folder)
    await failedAssertion.first().waitFor({ state: 'detached' })
    await verdict('ok')
    await picture('healthy')
  })
}

/** Writes the code block that starts with the name of the file in a comment. */
function copyFromPage(name: string, folder: string): void {
  const blocks = readFileSync('docs/getting-started.md', 'utf8').split(/^```\w*\n/m)
  writeFileSync(join(folder, name), blocks.find(block => block.split('\n')[0]!.endsWith(` ${name}`))!)
}

export async function mendRoute({ editor, step, picture, resizePanel, verdict, whatIf }: Stage): Promise<void> {
  const viewport = editor.page.viewportSize()!
  const fault = whatIf.locator('main[aria-busy="false"] .step.fault')

  await step('the missing route is marked on the map', async () => {
    await editor.waitForComparison()
    await editor.runCommand('View: Toggle Primary Side Bar Visibility')
    await editor.showMap()
    await fault.waitFor()
    await resizePanel(860, 860)
    await whatIf.locator('.tunnel-mark').waitFor()
    await picture('broken-route', [whatIf.locator('.verdict'), fault])
    await editor.page.setViewportSize(viewport)
  })
  await step('Apply fix gives a green OK', async () => {
    await fault.getByRole('button', { name: 'Apply fix' }).click()
    await verdict('ok')
    await editor.saveAll()
    await picture('mended-route')
  })
}
