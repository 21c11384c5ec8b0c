/** The comparison with HEAD, which needs trust but no command. The Git extension is disabled. */
import assert from 'node:assert/strict'
import { commitAll, git } from '../repository.ts'
import { findIcon } from './cluster-view.ts'
import type { Stage } from './stage-types.ts'

/** Runs in a copy of samples/two-datacenters in Restricted Mode. */
export async function headComparison({ editor, folder, step, picture, status }: Stage): Promise<void> {
  const { page, runCommand, openFile, quickInput } = editor
  const lens = page.locator('.codelens-decoration a', { hasText: 'Node db3 will not start' })
  const statusItem = page.locator('.statusbar-item', { hasText: 'HEAD' })
  const rackdc = 'amsterdam/db3/cassandra-rackdc.properties'
  const appendToRack = async (text: string) => {
    await page.locator('.view-line', { hasText: /^rack=/ }).click()
    await page.keyboard.press('End')
    await page.keyboard.type(text)
  }
  await step('nothing is compared in Restricted Mode, until the folder is trusted', async () => {
    await status('6 nodes in 2 datacenters')
    await status('Restricted Mode')
    await openFile(rackdc)
    await page.locator('.codelens-decoration').first().waitFor()
    await runCommand('Workspaces: Manage Workspace Trust')
    const trust = page.locator('.workspace-trust-editor').getByRole('button', { name: /^Trust\b/ })
    await trust.first().waitFor()
    assert.equal(await statusItem.count(), 0)
    await trust.first().click()
    await page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).waitFor({ state: 'hidden' })
    await page.getByText('You trust this folder').click()
    await page.keyboard.press('Escape')
    await openFile(rackdc)
    await editor.waitForComparison()
    assert.equal(await statusItem.count(), 0)
  })
  await step('the warning appears as the edit is typed', async () => {
    await openFile(rackdc)
    await page.locator('.codelens-decoration').first().waitFor()
    await appendToRack('x')
    await lens.waitFor()
    await status('Rejected at the next start: 1 edit since HEAD')
    await findIcon(page).click()
    await page.locator('.part.sidebar .monaco-list-row[aria-label^="node db3, 1 error"]').waitFor()
    await picture('typed')
  })
  await step('the base follows a commit and a checkout', async () => {
    await editor.saveAll()
    await lens.waitFor()
    commitAll(folder)
    await lens.waitFor({ state: 'detached' })
    git(folder, 'reset', '--quiet', '--soft', 'HEAD~')
    await lens.waitFor()
    git(folder, 'checkout', '--quiet', '-b', 'racks')
    commitAll(folder)
    await lens.waitFor({ state: 'detached' })
  })
  await step('the status bar item stops the comparison', async () => {
    await statusItem.waitFor({ state: 'hidden' })
    git(folder, 'reset', '--quiet', '--soft', 'HEAD~')
    await statusItem.click()
    await quickInput.locator('.monaco-list-row', { hasText: 'Stop comparing' }).click()
    await statusItem.waitFor({ state: 'hidden' })
  })
}
