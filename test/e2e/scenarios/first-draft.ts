/** A generated cluster gets three mistakes. One command asks, fixes them all, and can be undone. */

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { commitAll } from '../repository.ts'
import type { Stage } from './stage-types.ts'

export function write(folder: string): void {
  execFileSync(process.execPath, ['dist/cli.cjs', 'new', folder, '--datacenters', 'east:3,west:3'])
  const spoil = (ending: string, from: string | RegExp, to: string) => {
    const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(name => name.endsWith(ending))
    for (const path of names.map(name => join(folder, name)))
      writeFileSync(path, readFileSync(path, 'utf8').replace(from, to))
  }
  spoil('db6/cassandra-rackdc.properties', 'dc=west', 'dc=West')
  spoil('db2/cassandra.yaml', /^cluster_name: .*/m, 'cluster_name: Test Cluster')
  spoil('wg0.conf', /^MTU = .*/m, 'MTU = 1500')
}

export async function run({ editor, folder, step, status }: Stage): Promise<void> {
  const { page, openFile, runCommand } = editor
  const problems = page.locator('.markers-panel .monaco-list-row:has(.codicon-error, .codicon-warning)')
  const dialog = page.locator('.monaco-dialog-box')
  const findLine = (text: RegExp) => page.locator('.view-line', { hasText: text })

  await step('the palette asks first, with the list of changes, and Cancel changes nothing', async () => {
    await status('6 nodes')
    await runCommand('Problems: Focus on Problems View')
    await openFile('db6/cassandra-rackdc.properties')
    await problems.first().waitFor()
    await runCommand('Foretell: Fix a Cluster That Has Never Run')
    await dialog.waitFor()
    assert.match(
      await dialog.innerText(),
      /Has this cluster never run\?[\s\S]*Replace with west[\s\S]*WireGuard[\s\S]*MTU/,
    )
    await dialog.getByRole('button', { name: 'Cancel' }).click()
    await findLine(/^dc=West/).waitFor()
  })

  await step('the source action fixes all of them', async () => {
    await findLine(/^dc=West/).click()
    await runCommand('Source Action')
    await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'has never run' }).waitFor()
    await page.keyboard.press('Enter')
    await dialog.getByRole('button', { name: 'It Has Never Run' }).click()
    await findLine(/^dc=west/).waitFor()
    await page.locator('.notification-toast', { hasText: 'save and commit them' }).waitFor()
  })

  await step('one undo takes back the edits of every file', async () => {
    await findLine(/^dc=west/).click()
    await page.keyboard.press('Control+z')
    await findLine(/^dc=West/).waitFor()
    await problems.filter({ hasText: 'cluster_name' }).first().waitFor()
    await page.locator('.tab.dirty').first().waitFor({ state: 'detached' })
  })

  await step('no error or warning is left once the fixes are committed', async () => {
    await runCommand('Foretell: Fix a Cluster That Has Never Run')
    await dialog.getByRole('button', { name: 'It Has Never Run' }).click()
    await findLine(/^dc=west/).waitFor()
    await runCommand('File: Save All Files')
    await page.locator('.tab.dirty').first().waitFor({ state: 'detached' })
    await status('Rejected at the next start')

    commitAll(folder)
    await problems.first().waitFor({ state: 'detached' })
  })
}
