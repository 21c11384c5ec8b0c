/** Pasted and saved output of nodetool, and the configuration files of clients. */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import type { Stage } from './stage-types.ts'

const findLens = (page: Page, text: string) => page.locator('.codelens-decoration a', { hasText: text }).first()

/** Moves the cursor to a position such as `7:21`, and runs a command there. */
async function runAt({ goTo, runCommand }: Stage['editor'], position: string, command: string) {
  await goTo(position)
  await runCommand(command)
}

/** Runs in a copy of samples/running-cluster. */
export async function nodetoolOutput({ editor, folder, step, picture, whatIf, status }: Stage): Promise<void> {
  const { page, runCommand, openFile } = editor
  const output = readFileSync(join(folder, 'cluster.txt'), 'utf8')
  const analyzeClipboard = async (text: string) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(text)})`)
    await runCommand('Foretell: Analyze nodetool Output')
  }
  await step('a saved status has highlighting, a hover and lenses', async () => {
    await status('6 nodes')
    await openFile('cluster.txt')
    await findLens(page, 'Simulate failure').waitFor()
    // Without semantic tokens, a line of plain text is one element.
    await page
      .locator('.view-line span span', { hasText: /^10\.1\.0\.14$/ })
      .first()
      .waitFor()
    await runAt(editor, '11:8', 'Show or Focus Hover')
    await page.locator('.monaco-hover', { hasText: 'Other nodes that are down' }).first().waitFor()
    await picture('saved')
    await page.keyboard.press('Escape')
    await findLens(page, 'Show what fails').click()
    await whatIf.locator('.snapshot', { hasText: 'cluster.txt' }).waitFor()
    await runCommand('View: Close All Editors')
  })
  await step('the selection is analyzed and can be discarded, and no file is written', async () => {
    const filesBefore = readdirSync(folder)
    await openFile('cluster.txt')
    await page.locator('.view-line', { hasText: 'Datacenter:' }).first().click()
    await page.keyboard.press('Control+A')
    await status('selected')
    await runCommand('Foretell: Analyze nodetool Output')
    await whatIf.getByRole('button', { name: 'Discard pasted text' }).click()
    await whatIf.locator('.snapshot', { hasText: 'cluster.txt' }).waitFor()
    assert.deepEqual(readdirSync(folder), filesBefore)
    await runCommand('View: Close All Editors')
  })
  await step('in an empty window, other text on the clipboard gets a message that says what to paste', async () => {
    await page.goto(new URL('/?ew=true', page.url()).href)
    await page.locator('.statusbar').waitFor()
    await analyzeClipboard('a shopping list')
    await page.locator('.notification-list-item', { hasText: 'nodetool status' }).waitFor()
    await picture('wrong-text')
    await runCommand('Notifications: Clear All Notifications')
  })
  await step('pasted output opens the panel with the down node marked', async () => {
    await analyzeClipboard(output)
    await whatIf.getByRole('button', { name: /^node 10\.1\.0\.12.*already down/ }).waitFor()
    await whatIf.locator('.snapshot', { hasText: 'may be out of date' }).waitFor()
    await whatIf.getByRole('button', { name: /^node 10\.1\.0\.13/ }).click()
    await whatIf.locator('.sentence.fail').waitFor()
    await picture('pasted')
    await runCommand('View: Close All Editors')
  })
}

/** Runs in a copy of samples/failover. */
export async function clientFiles({ editor, step, picture, whatIf, status }: Stage): Promise<void> {
  const { page, runCommand, openFile } = editor
  await step('a Spring file has the quorum hover, completion and definitions', async () => {
    await status('6 nodes')
    await openFile('application.yml')
    await findLens(page, 'Simulate failure').waitFor()
    await runAt(editor, '7:21', 'Show or Focus Hover')
    await page.locator('.monaco-hover', { hasText: 'Replicas needed' }).first().waitFor()
    await picture('hover')
    await runAt(editor, '4:26', 'Trigger Suggest')
    await page.locator('.suggest-widget .monaco-list-row', { hasText: 'us-west' }).first().waitFor()
    await runAt(editor, '5:22', 'Go to Definition')
    await page.locator('.tab.active', { hasText: 'schema.cql' }).waitFor()
  })
  await step('the lens of a HOCON file opens the map with its clients', async () => {
    await openFile('application.conf')
    await findLens(page, 'datacenter us-east').click()
    await whatIf.locator('.clients li', { hasText: 'Client orders' }).waitFor()
    await whatIf.locator('.sentence', { hasText: 'Down: datacenter us-east' }).waitFor()
    await picture('failover')
    await whatIf.getByRole('button', { name: /^datacenter us-west/ }).click()
    await whatIf.locator('.clients .failing').first().waitFor()
    await picture('failing')
    await runCommand('View: Close All Editors')
  })
}
