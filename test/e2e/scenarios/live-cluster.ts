/** Pasted and saved output of nodetool, and the configuration files of clients. */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { findIcon, selectInContextMenu } from './cluster-view.ts'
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
    await whatIf.locator('.verdict:not(.pending)', { hasText: '10.1.0.12 down' }).waitFor()
    await whatIf.locator('.subject', { hasText: 'already down in cluster.txt' }).waitFor()
    await runCommand('View: Close All Editors')
  })
  await step('the selection is analyzed and can be discarded, and no file is written', async () => {
    const filesBefore = readdirSync(folder)
    await openFile('cluster.txt')
    await page.locator('.view-line', { hasText: 'Datacenter:' }).first().click()
    await page.keyboard.press('Control+A')
    await status('selected')
    await runCommand('Foretell: Diagnose Error or nodetool Output')
    await whatIf
      .getByRole('button', { name: /^node / })
      .first()
      .waitFor()
    await findIcon(page).click()
    await selectInContextMenu(page, 'cluster', 'Discard Pasted Output')
    await page.locator('.part.sidebar .monaco-list-row', { hasText: 'pasted' }).waitFor({ state: 'detached' })
    await picture('tree')
    assert.deepEqual(readdirSync(folder), filesBefore)
    await runCommand('View: Close All Editors')
  })
}

/** Runs in an empty folder. */
export async function pastedOutput({ editor, folder, step, picture, whatIf, verdict, status }: Stage): Promise<void> {
  const { page, runCommand, quickInput } = editor
  const output = formatStatus(createRunningNodes(['UN', 'DN', 'UN']))
  const analyzeClipboard = async (text: string) => {
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(text)})`)
    await page.locator('.part.sidebar').getByRole('button', { name: 'Diagnose Error or nodetool Output' }).click()
  }
  const enterFactor = async (rf: number) => {
    await whatIf.getByRole('textbox', { name: 'RF in dc1' }).fill(String(rf))
    await page.keyboard.press('Enter')
    await whatIf.locator(`.verdict .trial[data-tip*="RF dc1: ${rf}"]`).waitFor()
  }
  await step('an empty folder has the icon, and other text gets a message that says what to paste', async () => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await findIcon(page).click()
    await analyzeClipboard('a shopping list')
    await page.locator('.notification-list-item', { hasText: 'nodetool status' }).waitFor()
    await runCommand('Notifications: Clear All Notifications')
  })
  await step('a paste is a cluster in the panel, the tree and Problems', async () => {
    await analyzeClipboard(output)
    await whatIf.getByRole('button', { name: /^node 10\.1\.0\.3.*do not restart/ }).click()
    await verdict('fail')
    await status('3 nodes')
    await runCommand('Problems: Focus on Problems View')
    const problem = page.locator('.markers-panel-container .monaco-list-row', { hasText: '10.1.0.2 is down' })
    await problem.waitFor()
    await picture('pasted')
    await runCommand('View: Close All Editors')
    // The middle of the row is the link to the rule, and its icon turns into a light bulb.
    await problem.click({ position: { x: 120, y: 10 } })
    await findLens(page, 'Simulate failure').waitFor()
    await picture('document')
  })
  await step('the panel plans the replacement of the down node, and the wizard a rolling restart', async () => {
    await page.locator('.part.sidebar .monaco-list-row', { hasText: '10.1.0.2' }).first().waitFor()
    await runCommand('View: Close All Editors')
    await editor.showMap()
    await whatIf.getByRole('button', { name: 'Plan replacement of 10.1.0.2' }).click()
    await quickInput.locator('.monaco-list-row', { hasText: 'Keep the address' }).click()
    await page.locator('.tab.active', { hasText: 'Plan: Replace' }).waitFor()
    await runCommand('View: Close All Editors')
    await editor.planChange('rolling-restart')
    await quickInput.locator('.monaco-list-row', { hasText: 'All nodes' }).click()
    await whatIf
      .getByRole('heading', { name: /restart every node/i })
      .first()
      .waitFor()
    await picture('restart')
  })
  await step('an error is diagnosed with the paste and the entered replication, and links to the line', async () => {
    const error = 'Not enough replicas available for query at consistency LOCAL_QUORUM (2 required but only 1 alive)'
    await runCommand('View: Close All Editors')
    await editor.showMap()
    await enterFactor(2)
    await runCommand('View: Close All Editors')
    // The focus went away with the panel, and the clipboard needs it.
    await page
      .locator('.editor-group-container')
      .first()
      .click({ position: { x: 20, y: 60 } })
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(error)})`)
    await runCommand('Foretell: Diagnose Error or nodetool Output')
    await whatIf.getByText('because 10.1.0.2 is down').waitFor()
    await whatIf.getByText('the replication that you entered (dc1:2)').waitFor()
    await whatIf.getByRole('link', { name: /^Pasted output:/ }).click()
    await page.locator('.tab.active', { hasText: 'Pasted output' }).waitFor()
    await picture('diagnosis')
  })
  await step('the paste is saved on request, and can be discarded', async () => {
    assert.deepEqual(readdirSync(folder), ['.git'])
    await runCommand('Foretell: Save Pasted Output')
    await quickInput.locator('.monaco-list-row', { hasText: '..' }).first().waitFor()
    await quickInput.getByRole('button', { name: 'OK' }).click()
    await quickInput.waitFor({ state: 'hidden' })
    await runCommand('Foretell: Discard Pasted Output')
    await page.locator('.markers-panel-container .monaco-list-row', { hasText: 'nodetool-output.txt' }).waitFor()
    assert.equal(readFileSync(join(folder, 'nodetool-output.txt'), 'utf8'), output)
  })
  await step('a status and an error in one paste give one answer, and no green OK', async () => {
    const error = 'Not enough replicas available for query at consistency LOCAL_QUORUM (2 required but only 1 alive)'
    await runCommand('View: Close All Editors')
    await editor.showMap()
    await enterFactor(3)
    await runCommand('View: Close All Editors')
    await page
      .locator('.editor-group-container')
      .first()
      .click({ position: { x: 20, y: 60 } })
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(`${output}\n${error}\n`)})`)
    await runCommand('Foretell: Diagnose Error or nodetool Output')
    await whatIf.getByText('The error contradicts the saved output').waitFor()
    await picture('both')
    await runCommand('View: Close All Editors')
    await editor.showMap()
    await whatIf.locator('.verdict:not(.pending)').waitFor()
    // The button is disabled if the failure has gone with the earlier paste.
    const reset = whatIf.getByRole('button', { name: 'Reset', exact: true })
    if (await reset.isEnabled()) await reset.click()
    await verdict('unknown', 'The error in the pasted text')
    assert.equal(await whatIf.locator('.card .sign.ok, .keyspace .sign.ok').count(), 0)
    await picture('unknown')
  })
}

/** Runs in a copy of samples/failover. */
export async function clientFiles({ editor, step, picture, whatIf, verdict, status }: Stage): Promise<void> {
  const { page, runCommand, openFile } = editor
  await step('a Spring file has the quorum hover, completion and definitions', async () => {
    await status('6 nodes')
    await openFile('application.yml')
    await findLens(page, 'Simulate failure').waitFor()
    await runAt(editor, '7:21', 'Show or Focus Hover')
    // VS Code lists the three findings of this line above the text, so this hover scrolls.
    await page.locator('.monaco-hover', { hasText: 'replicas' }).first().waitFor()
    await picture('hover')
    await runAt(editor, '4:26', 'Trigger Suggest')
    await page.locator('.suggest-widget .monaco-list-row', { hasText: 'us-west' }).first().waitFor()
    await runAt(editor, '5:22', 'Go to Definition')
    await page.locator('.tab.active', { hasText: 'schema.cql' }).waitFor()
  })
  await step('the lens of a HOCON file opens the map with its clients', async () => {
    await openFile('application.conf')
    await findLens(page, 'Simulate failure').click()
    await verdict('fail')
    await whatIf.getByRole('button', { name: 'Reset', exact: true }).click()
    await verdict('warn')
    await whatIf.locator('.keyspace', { hasText: 'orders' }).click()
    await whatIf.getByRole('button', { name: /^clients in us-east/ }).hover()
    await whatIf.getByRole('tooltip').getByText('Client orders').waitFor()
    await whatIf.getByRole('button', { name: /^datacenter us-east/ }).click()
    await verdict('fail', 'With us-east down, sessions fails')
    // The selected keyspace stays, and the card still names the client of the other one.
    await whatIf.locator('.keyspace[aria-pressed="true"]', { hasText: 'orders' }).waitFor()
    await whatIf.locator('[data-datacenter="us-east"] .clients[data-tip^="Client sessions"] .sign.fail').waitFor()
    await picture('failover')
    await whatIf.getByRole('button', { name: /^datacenter us-west/ }).click()
    await verdict('fail', 'With 2 datacenters down')
    await whatIf.locator('[data-datacenter="us-west"] .clients .sign.fail').waitFor()
    await picture('failing')
    await runCommand('View: Close All Editors')
  })
}
