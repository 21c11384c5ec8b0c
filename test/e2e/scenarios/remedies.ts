/**
 * From the warning about RF 2 to its plan through the light bulb and the hover, and a trial of the same remedy in the
 * panel.
 */
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { healthyCluster } from '../../support/fixture.ts'
import { findIcon } from './cluster-view.ts'
import type { Stage } from './stage-types.ts'

const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};\n"

export function writeRfTwo(folder: string): void {
  const files = healthyCluster(1, 3)
    .set('schema.cql', schema)
    .set('foretell.yaml', 'cassandra: "4.1"\nworkloads:\n  - { keyspace: shop, read: QUORUM, write: QUORUM }\n')
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

/** Waits for a hover, and checks that it needs no scrolling in either direction. */
export async function findWholeHover(page: Page, hasText: string): Promise<Locator> {
  const hover = page.locator('.monaco-hover', { hasText }).first()
  await hover.waitFor()
  const sizes = await hover
    .locator('.monaco-hover-content')
    .evaluate(box => [box.scrollWidth, box.clientWidth, box.scrollHeight, box.clientHeight] as const)
  assert.ok(sizes[0] <= sizes[1] + 1 && sizes[2] <= sizes[3] + 1, `the hover is cut off: ${sizes.join(' ')}`)
  return hover
}

export async function remedies(stage: Stage): Promise<void> {
  const { editor, folder, step, picture, status, verdict, whatIf: view } = stage
  const { page, openFile, goTo, openQuickFix, runCommand } = editor
  await step('the light bulb of the warning opens the plan without a question', async () => {
    await status('3 nodes')
    await openFile('schema.cql')
    await page.locator('.squiggly-warning').first().waitFor()
    await goTo('1:85')
    await openQuickFix('Plan: Raise the RF of shop to 3')
    await picture('light-bulb')
    await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'Change 2 to 3' }).waitFor()
    await page.keyboard.press('ArrowDown')
    await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'Plan: Raise the RF' }).waitFor()
    await page.keyboard.press('Enter')
    await view.getByRole('heading', { name: /RF of keyspace shop in datacenter dc1 from 2 to 3/ }).waitFor()
    await view.locator('.command', { hasText: 'nodetool repair' }).first().waitFor({ state: 'attached' })
    await picture('plan')
  })
  await step('the hover starts in plain words, and links to the plan', async () => {
    await runCommand('View: Close All Editors')
    await openFile('schema.cql')
    await goTo('1:19')
    await runCommand('Show or Focus Hover')
    const hover = await findWholeHover(page, 'QUORUM needs a majority of the 2 replicas')
    await picture('hover')
    await hover.getByText('Raise the RF of shop to 3').click()
    await view.getByRole('heading', { level: 1, name: /RF of keyspace shop.* to 3/ }).waitFor()
  })
  await step('the view says what would fail, and why', async () => {
    await findIcon(page).click()
    for (const hasText of ['The weakest point is RF 2 of keyspace shop', 'If any node or rack is lost'])
      await page.locator('.part.sidebar .monaco-list-row', { hasText }).waitFor()
    await picture('tree')
  })
  await step('the panel tries the remedy, and no file changes', async () => {
    await runCommand('View: Close All Editors')
    await editor.showMap()
    await view.getByRole('button', { name: /^node db1/ }).click()
    await verdict('fail')
    await view.getByRole('button', { name: 'Try it' }).first().waitFor()
    await picture('offered')
    await view.getByRole('button', { name: 'Try it' }).first().click()
    await verdict('ok', 'TRIAL')
    await picture('trying')
    await view.getByRole('button', { name: 'Undo' }).click()
    await verdict('fail')
    assert.equal(readFileSync(join(folder, 'schema.cql'), 'utf8'), schema)
  })
}
