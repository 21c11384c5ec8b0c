/** From an empty window to a simulated failure: first on a sketch, and then on the files that were written from it. */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { findIcon } from './cluster-view.ts'
import type { Stage } from './stage-types.ts'

export const write = (): undefined => undefined

export async function run({ editor, folder, step, picture, status, whatIf }: Stage): Promise<void> {
  const { page, quickInput, runCommand, typeInPalette } = editor
  const pick = (text: string) => quickInput.locator('.monaco-list-row', { hasText: text }).first().click()
  const answer = async (prompt: string, text: string) => {
    await quickInput.getByText(prompt).waitFor()
    await typeInPalette(text)
    await page.keyboard.press('Enter')
  }
  await step('an empty folder offers a new cluster, and a mistake in its sites is explained', async () => {
    await findIcon(page).click()
    await page.getByRole('button', { name: 'New Cluster…' }).click()
    await quickInput.getByText('its number of nodes').waitFor()
    await typeInPalette('east:3,west')
    await quickInput.getByText('NAME:NODES').waitFor()
    await typeInPalette('east:3,west:2')
    await quickInput.getByText('its number of nodes').waitFor()
    await page.keyboard.press('Enter')
  })
  await step('a node fails in the sketch of a weak design, and in that of a better one', async () => {
    await whatIf.getByRole('button', { name: /^node db4/ }).click()
    await whatIf.locator('.sentence.fail', { hasText: 'db4' }).waitFor()
    await picture('sketch')
    await whatIf.getByRole('button', { name: 'Change datacenters…' }).click()
    await answer('its number of nodes', 'east:3,west:3')
    await whatIf.getByRole('button', { name: /^node db6/ }).click()
    await whatIf.locator('.sentence.ok', { hasText: 'db6' }).waitFor()
  })
  await step('the files are written, with private keys', async () => {
    await whatIf.getByRole('button', { name: 'Write the files…' }).click()
    await pick('WireGuard gateways')
    await pick('5.0')
    await answer('name of the cluster', 'orders')
    await page.locator('.tab.active', { hasText: 'README.md' }).waitFor()
    await status('6 nodes in 2 datacenters')
    const { mode } = statSync(join(folder, 'hosts/gw-east/wg0.key'))
    if ((mode & 0o777) !== 0o600) throw new Error(`the key has the mode ${mode.toString(8)}`)
    await picture('written')
  })
  await step('a gateway of the written cluster fails', async () => {
    await runCommand('Foretell: Show Cluster Map')
    await whatIf.getByRole('button', { name: /^gateway gw-west/ }).click()
    await whatIf.locator('.sentence.ok', { hasText: 'gw-west' }).waitFor()
    await picture('gateway')
  })
}
