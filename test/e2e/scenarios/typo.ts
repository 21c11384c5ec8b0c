/** A datacenter is misspelled on one node of a generated cluster. One problem appears, and its first fix clears it. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import type { Stage } from './stage-types.ts'

export function writeTypoWorkspace(folder: string): void {
  execFileSync(process.execPath, ['dist/cli.cjs', 'new', folder, '--datacenters', 'frankfurt:3,helsinki:3'])
}

export async function typo({ editor, step, picture, status }: Stage): Promise<void> {
  const { page, openFile, openQuickFix, runCommand } = editor
  const problems = page.locator('.markers-panel .monaco-list-row:has(.codicon-error, .codicon-warning)')
  const viewport = page.viewportSize()!
  await step('a misspelled datacenter is one problem, on its line', async () => {
    await status('6 nodes in 2 datacenters')
    await runCommand('Problems: Focus on Problems View')
    await openFile('db6/cassandra-rackdc.properties')
    await runCommand('View: Toggle Primary Side Bar Visibility')
    await page.setViewportSize({ width: 1280, height: 560 })
    assert.equal(await problems.count(), 0)
    await page.locator('.view-line', { hasText: /^dc=helsinki/ }).click()
    await page.keyboard.press('End')
    await page.keyboard.press('Backspace')
    await page.keyboard.type('y')
    // It becomes an error once the failed assertions are folded under it.
    await problems.filter({ hasText: 'alone in datacenter helsinky', has: page.locator('.codicon-error') }).waitFor()
    await page.locator('.markers-panel .monaco-list-row', { hasText: 'Since HEAD' }).waitFor()
    await problems.nth(1).waitFor({ state: 'detached' })
    assert.equal(await problems.count(), 1)
    assert.match(await problems.innerText(), /Node db6 is alone in datacenter helsinky[\s\S]*Col 4/)
  })
  await step('the first quick fix clears it', async () => {
    await page.locator('.codelens-decoration a', { hasText: 'Node db6 will not start' }).waitFor()
    await openQuickFix('Replace with helsinki')
    await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'Replace with helsinki' }).waitFor()
    assert.equal(await page.locator('.action-widget .monaco-list-row', { hasText: 'helsinki' }).count(), 1)
    await picture('misspelled-datacenter', [page.locator('.part.editor'), page.locator('.part.panel')])
    await page.keyboard.press('Enter')
    await page.locator('.view-line', { hasText: /^dc=helsinki/ }).waitFor()
    await problems.first().waitFor({ state: 'detached' })
    await page.setViewportSize(viewport)
    await runCommand('File: Revert File')
    await runCommand('View: Toggle Primary Side Bar Visibility')
  })
}
