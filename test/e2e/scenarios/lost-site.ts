/** In a repository with several clusters, the name of a datacenter leads to the service that fails without it. */
import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { estateFiles } from '../../support/lost-site.ts'
import type { Stage } from './stage-types.ts'

export function write(folder: string): void {
  for (const { path, text } of estateFiles) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

export async function run({ editor, step, picture, status, whatIf }: Stage): Promise<void> {
  const { page, quickInput, typeInPalette } = editor
  const rows = quickInput.locator('.monaco-list-row')
  await step('the palette finds the command by the words of the question', async () => {
    await status('18 nodes')
    await page.keyboard.press('F1')
    for (const words of ['outage', 'lose', 'what if']) {
      await typeInPalette(`>${words}`)
      await rows.filter({ hasText: 'Simulate Failure…' }).waitFor()
    }
    await rows.filter({ hasText: 'Simulate Failure…' }).click()
    await rows.filter({ hasText: 'Open the map of core' }).first().waitFor()
    await picture('question')
  })
  await step('a part of a name is completed, and a host has the row of its cluster', async () => {
    await typeInPalette('oslo2')
    await rows.filter({ hasText: /archive-oslo2 down.*archive.*requests succeed/s }).waitFor()
  })
  await step('the first row for a datacenter names the service that fails', async () => {
    await typeInPalette('fra')
    await rows.filter({ hasText: 'only the clients in fra' }).waitFor()
    assert.match(await rows.first().innerText(), /FAIL.*core.*services\/shipping.*shipments fails for clients in ams/s)
    await picture('rows')
  })
  await step('the row opens the map, and another cluster keeps the failure', async () => {
    await page.keyboard.press('Enter')
    await whatIf.locator('.headline', { hasText: /shipments fails? in ams/ }).waitFor()
    await picture('map')
    await whatIf.locator('.menu.cluster > button').click()
    await whatIf.getByRole('dialog', { name: 'Clusters' }).getByRole('button', { name: 'cache' }).click()
    await whatIf.locator('.headline', { hasText: 'only the clients in fra fail' }).waitFor()
    await picture('other-cluster')
  })
}
