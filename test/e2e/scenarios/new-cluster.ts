/** From an empty window to a simulated failure: first on a sketch, and then on the files that were written from it. */
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { createPrivateKey } from '../../support/orders-cluster.ts'
import { findIcon } from './cluster-view.ts'
import type { Stage } from './stage-types.ts'

export const write = (): undefined => undefined

export async function run({
  editor,
  folder,
  step,
  picture,
  status,
  whatIf,
  verdict,
  resizePanel,
}: Stage): Promise<void> {
  const { page, quickInput, runCommand, typeInPalette } = editor
  const pick = (text: string) => quickInput.locator('.monaco-list-row', { hasText: text }).first().click()
  const answer = async (prompt: string, text: string) => {
    await quickInput.getByText(prompt).waitFor()
    await typeInPalette(text)
    await page.keyboard.press('Enter')
  }
  const sketchNotice = whatIf.locator('.verdict', { hasText: 'This is a sketch' })
  const writeButton = whatIf.getByRole('button', { name: 'Write the files…' })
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
    await verdict('fail', 'db4')
    await picture('sketch')
    await whatIf.getByRole('button', { name: 'More commands' }).click()
    await whatIf.getByRole('button', { name: 'Change datacenters…' }).click()
    await answer('its number of nodes', 'east:3,west:3')
    await whatIf.getByRole('button', { name: /^node db6/ }).click()
    await verdict('ok', 'db6')
  })
  const expectDefault = async (prompt: string, text: string) => {
    await quickInput.getByText(prompt).waitFor()
    const value = await quickInput.locator('input[type=text]').inputValue()
    if (value !== text) throw new Error(`the default is "${value}" instead of "${text}"`)
  }
  const expectInFile = (path: string, text: string) => {
    if (!readFileSync(join(folder, path), 'utf8').includes(text)) throw new Error(`${path} lacks ${text}`)
  }
  const waitForReadmeAndMap = async (lastNode: RegExp) => {
    await page.locator('.tab.active', { hasText: 'README.md' }).waitFor()
    await sketchNotice.waitFor({ state: 'detached' })
    await whatIf.getByRole('button', { name: lastNode }).waitFor()
  }
  await step('the wizard offers subnets and endpoints, and explains a mistake in them', async () => {
    await writeButton.click()
    await pick('WireGuard gateways')
    await pick('5.0')
    await expectDefault('subnet of each datacenter', 'east=10.1.0.0/24, west=10.2.0.0/24')
    await picture('subnets')
    await typeInPalette('east=10.7.0.0/16, west=10.7.2.0/24')
    await quickInput.getByText('overlap').waitFor()
    await typeInPalette('east=10.7.1.0/24, west=10.7.2.0/24')
    await quickInput.getByText('subnet of each datacenter').waitFor()
    await page.keyboard.press('Enter')
    await expectDefault('endpoint of each WireGuard host', 'gw-east=198.51.100.1, gw-west=198.51.100.2')
    await picture('endpoints')
    await typeInPalette('gw-east=172.20.2.l3')
    await quickInput.getByText('Enter an IP address').waitFor()
    await page.keyboard.insertText(createPrivateKey('gw-east'))
    await quickInput.getByText('looks like a key').waitFor()
    await picture('key')
    if ((await quickInput.locator('input[type=text]').inputValue()) !== 'gw-east=172.20.2.l3')
      throw new Error('the key stays')
    await typeInPalette('gw-east=203.0.113.5')
    await answer('endpoint of each WireGuard host', 'gw-east=203.0.113.5, gw-west=198.51.100.2')
  })
  await step('the files are written, with private keys, and the README opens beside the map', async () => {
    await answer('name of the cluster', 'orders')
    await waitForReadmeAndMap(/^gateway gw-west/)
    await status('6 nodes in 2 datacenters')
    expectInFile('hosts/gw-west/wg0.conf', '10.7.1.0/24\nEndpoint = 203.0.113.5:51820')
    expectInFile('README.md', 'The endpoints of gw-east and gw-west are examples')
    const { mode } = statSync(join(folder, 'hosts/gw-east/wg0.key'))
    if ((mode & 0o777) !== 0o600) throw new Error(`the key has the mode ${mode.toString(8)}`)
    await picture('written')
  })
  await step('a gateway of the written cluster fails', async () => {
    await editor.showMap()
    await whatIf.getByRole('button', { name: /^gateway gw-west/ }).click()
    await verdict('ok', 'gw-west')
    await picture('gateway')
  })
  await step('it is marked as never run, and the status bar leads to its first start', async () => {
    await status('has never run')
    await runCommand('View: Close All Editors')
    await page.locator('.statusbar-item', { hasText: 'Enter the real endpoints' }).click()
    await pick('steps of the first start')
    await whatIf.getByText(/gw-west (is an example|are examples)/).waitFor()
    await whatIf.getByText('one at a time, in this order').waitFor({ state: 'attached' })
    await picture('first-start')
    await resizePanel(546, 760)
    await picture('first-start-narrow')
    await runCommand('View: Close All Editors')
  })
  await step('a second cluster gets the replication that was tried, and opens in a window of its own', async () => {
    await runCommand('Foretell: New Cluster…')
    await answer('its number of nodes', 'north:5')
    await sketchNotice.waitFor()
    await whatIf.getByRole('textbox', { name: 'RF in north' }).fill('5')
    await whatIf.getByRole('textbox', { name: 'RF in north' }).press('Enter')
    await whatIf.locator('.verdict .trial[data-tip*="RF north: 5"]').waitFor()
    await writeButton.click()
    await quickInput.getByText('RF north: 5').waitFor()
    await pick('No WireGuard')
    await pick('5.0')
    await answer('subnet of each datacenter', 'north=10.1.0.0/24')
    await answer('name of the cluster', 'second')
    const opened = page.context().waitForEvent('page')
    await editor.pickFolder(folder, 'hosts', 'Create Here')
    const window = await opened
    await window.locator('.tab.active', { hasText: 'README.md' }).waitFor()
    const map = window.frameLocator('iframe.webview.ready').first().frameLocator('iframe#active-frame')
    await map.getByRole('button', { name: /^node db5/ }).waitFor()
    await window.locator('.statusbar-item', { hasText: 'has never run' }).waitFor()
    await window.close()
    expectInFile('second/schema.cql', "'north': 5")
  })
}
