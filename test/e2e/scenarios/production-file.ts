/** One cassandra.yaml of a larger cluster leads to a simulated failure in three clicks. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Stage } from './stage-types.ts'

export const write = (folder: string): void =>
  writeFileSync(join(folder, 'cassandra.yaml'), readFileSync('samples/two-datacenters/amsterdam/db1/cassandra.yaml'))

export async function run({ editor, step, picture, status, whatIf, resizePanel }: Stage): Promise<void> {
  const { page, quickInput } = editor
  const verdict = whatIf.locator('main[aria-busy="false"] .verdict:not(.fail)')

  await step('the lens, a layout and a datacenter are all that is clicked', async () => {
    await status('at least 1 node')
    await editor.openFile('cassandra.yaml')
    await page.locator('.codelens-decoration a', { hasText: 'Simulate failure…' }).click()
    await quickInput.getByText('What does production look like?').waitFor()
    await picture('question')
    await quickInput.locator('.monaco-list-row', { hasText: 'Two datacenters' }).click()
    await whatIf.getByRole('button', { name: /^datacenter west/ }).click()
    await verdict.filter({ hasText: 'With west down' }).waitFor()
    await picture('map')
  })

  await step('without a layout, the map still has three nodes', async () => {
    await whatIf.getByRole('button', { name: 'End trial' }).click()
    await whatIf.getByRole('button', { name: /^datacenter west/ }).waitFor({ state: 'detached' })
    await whatIf
      .getByRole('button', { name: /^node / })
      .nth(2)
      .waitFor()
    await verdict.waitFor()
    await resizePanel(546, 760)
    await picture('narrow')
  })
}
