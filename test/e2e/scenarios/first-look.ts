/**
 * What a newcomer sees of a generated cluster: the extension's page, the sketch, hovers, lenses and a way to the
 * remedy.
 */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator } from 'playwright-core'
import { measure } from '../measure.ts'
import { findIcon } from './cluster-view.ts'
import { findWholeHover } from './remedies.ts'
import type { Stage } from './stage-types.ts'

const carts = "CREATE KEYSPACE carts WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2, 'west': 2};\n"

export function write(folder: string): void {
  const options = ['--datacenters', 'east:3,west:3', '--network', 'gateways']
  execFileSync(process.execPath, ['dist/cli.cjs', 'new', folder, ...options])
  const schema = readFileSync(join(folder, 'schema.cql'), 'utf8')
  writeFileSync(
    join(folder, 'schema.cql'),
    `${/^CREATE KEYSPACE[^;]*;/m.exec(schema)![0]}\n${carts}${schema.replace(/^CREATE KEYSPACE[^;]*;/m, '')}`,
  )
}

/** `checkAccessibility` runs axe on the open what-if page. */
export async function run(stage: Stage, checkAccessibility: () => Promise<void>): Promise<void> {
  const { editor, step, picture, status, whatIf } = stage
  const { page, runCommand, openFile, goTo, openQuickFix, quickInput, typeInPalette } = editor
  const listLenses = async () => {
    await page.locator('.codelens-decoration a').first().waitFor()
    return page.locator('.codelens-decoration a').allInnerTexts()
  }
  const expectInView = async (button: Locator) => {
    const [box, frame] = [await measure(button), await measure(page.locator('iframe.webview.ready').first())]
    assert.ok(box.y >= frame.y && box.y + box.height <= frame.y + frame.height, 'the button is out of view')
  }
  await step('the hover of a keyspace teaches, and fits', async () => {
    await status('6 nodes in 2 datacenters')
    await openFile('schema.cql')
    assert.equal((await listLenses()).length, 4)
    await goTo('1:32')
    await runCommand('Show or Focus Hover')
    const hover = await findWholeHover(page, 'LOCAL_QUORUM needs a majority of the 3 replicas')
    await picture('hover')
    await hover.getByText('All levels').click()
    await whatIf.getByText('Read-after-write consistency').waitFor()
    await picture('levels')
    await runCommand('View: Close All Editors')
  })
  await step('a light bulb has its fixes, and then one row each to explain and to suppress', async () => {
    await openFile('schema.cql')
    await goTo('2:19')
    await runCommand('Show or Focus Hover')
    await findWholeHover(page, 'only 1 is left')
    await picture('weak-hover')
    await goTo('1:99')
    await page.keyboard.press('Delete')
    await page.keyboard.type('4')
    await page.locator('.squiggly-warning, .squiggly-error').first().waitFor()
    await openQuickFix('Suppress')
    await picture('light-bulb')
    const rows = await page.locator('.action-widget .monaco-list-row.action').allInnerTexts()
    const kinds = rows.map(row => /^(?:Explain|Suppress)/.exec(row.trim())?.[0] ?? 'fix')
    assert.match(kinds.join(), /^(?:fix,)+Explain,Suppress$/)
    await page.keyboard.press('Escape')
    await runCommand('File: Revert File')
  })
  await step('the lens of a failure shows the lost node, without scrolling', async () => {
    await page.locator('.codelens-decoration a', { hasText: 'fails with one node down' }).last().click()
    await expectInView(whatIf.locator('.node.down'))
    await picture('try-it')
  })
  await checkAccessibility()
  await step('the trial has the way to the plan', async () => {
    await whatIf.getByRole('button', { name: 'Try it' }).first().click()
    await expectInView(whatIf.getByRole('button', { name: 'Open the plan' }))
    await picture('trying')
    await whatIf.getByRole('button', { name: 'Open the plan' }).click()
    await page.locator('.tab.active', { hasText: 'Plan: Change the RF' }).waitFor()
    await runCommand('View: Close All Editors')
  })
  await step('a rack file has two lenses', async () => {
    await openFile('db1/cassandra-rackdc.properties')
    assert.equal((await listLenses()).length, 2)
    await picture('rack-file')
  })
  await step('the tree has the gateways, and one that fails takes the link down', async () => {
    await findIcon(page).click()
    const row = page.locator('.part.sidebar .monaco-list-row', { hasText: 'gw-west' })
    await row.hover()
    await row.getByRole('button', { name: 'Simulate Failure' }).click()
    await whatIf.getByRole('button', { name: 'link east – west, no route' }).waitFor()
    await whatIf.locator('.tunnel.idle').waitFor({ state: 'attached' })
  })
  await checkAccessibility()
  await step('the sketch of the walkthrough loses a node', async () => {
    const viewport = page.viewportSize()!
    await runCommand('View: Close All Editors')
    await runCommand('Foretell: Get Started')
    // VS Code remembers that an earlier scenario did this step, and then expands the next one.
    await page.locator('.getting-started-step .step-title', { hasText: 'Design a new cluster' }).click()
    await page.locator('.getting-started-step.expanded', { hasText: 'Design a new cluster' }).waitFor()
    await picture('walkthrough')
    await page.locator('.getting-started-step.expanded').getByRole('button', { name: 'New Cluster…' }).click()
    await quickInput.getByText('its number of nodes').waitFor()
    await typeInPalette('east:3,west:3')
    await page.keyboard.press('Enter')
    await whatIf.getByRole('button', { name: 'Write the files…' }).waitFor()
    await runCommand('View: Toggle Primary Side Bar Visibility')
    await page.setViewportSize({ width: 860, height: viewport.height })
    await whatIf.getByRole('button', { name: /^node db1/ }).click()
    await stage.verdict('ok', 'db1 down')
    await whatIf.locator('.count', { hasText: /2 (replicas )?up, 2 needed/ }).waitFor()
    await page.mouse.move(0, 0)
    await picture('first-sketch', [whatIf.locator('.toolbar .keyspaces'), whatIf.locator('.map')])
    await page.setViewportSize(viewport)
  })
  await step("the extension's page shows a failure, and names what else it does", async () => {
    await runCommand('View: Close All Editors')
    await runCommand('Extensions: Show Installed Extensions')
    await page.locator('.extension-list-item', { hasText: 'Foretell' }).first().click()
    for (const text of ['1 up, 2 needed', 'New Cluster…', 'Review migrations', 'Check queries'])
      await whatIf.getByText(text).first().waitFor()
    await picture('extension-page')
  })
}
