/** Types a query with completion, fixes a column from the light bulb, and follows the link in the statement's hover. */
import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Stage } from './stage-types.ts'

export function writeQueryWorkspace(folder: string): void {
  cpSync('samples/course/13-queries', folder, { recursive: true })
  writeFileSync(join(folder, 'queries.cql'), '')
}

export async function queries({ editor, step, picture, status, verdict }: Stage): Promise<void> {
  const { page, openFile, goTo, openQuickFix, runCommand } = editor
  const waitForLine = (hasText: string) => page.locator('.view-line', { hasText }).waitFor()
  const complete = async (typed: string, first: string) => {
    await page.keyboard.type(typed)
    await page.keyboard.press('Escape')
    await page.keyboard.press('Control+Space')
    await page.locator('.suggest-widget.visible .monaco-list-row.focused', { hasText: first }).waitFor()
    await picture(first)
    await page.keyboard.press('Enter')
  }
  await step('completion offers the table, and then each key column in turn', async () => {
    await status('3 nodes')
    await openFile('queries.cql')
    await page.locator('.editor-group-container.active .monaco-editor.focused').waitFor()
    await complete('SELECT prize FROM ', 'shop.prices')
    await complete(' WHERE ', 'sku')
    await complete(' = ? AND ', 'region')
    await page.keyboard.type(' = ?;')
    await waitForLine('SELECT prize FROM shop.prices WHERE sku = ? AND region = ?;')
  })
  await step('a period opens the list by itself, and a letter offers the columns of an index', async () => {
    const row = (hasText: string) => page.locator('.suggest-widget.visible .monaco-list-row.focused', { hasText })
    await page.keyboard.type(' CREATE INDEX ON shop')
    await page.keyboard.press('Escape')
    await page.keyboard.type('.')
    await row('prices').waitFor()
    await page.keyboard.press('Enter')
    await page.keyboard.type('(s')
    await row('sku').waitFor()
    await picture('index')
    await page.keyboard.press('Escape')
    await goTo('1:60')
    await page.keyboard.press('Shift+End')
    await page.keyboard.press('Delete')
  })
  await step('the light bulb fixes the misspelled column', async () => {
    await goTo('1:10')
    await openQuickFix('Replace with price')
    await picture('light-bulb')
    await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'Replace with price' }).waitFor()
    await page.keyboard.press('Enter')
    await waitForLine('SELECT price FROM')
    await page.locator('.squiggly-error').first().waitFor({ state: 'detached' })
  })
  await step('the hover of the statement leads to a simulation', async () => {
    await goTo('1:3')
    await runCommand('Show or Focus Hover')
    const hover = page.locator('.monaco-hover', { hasText: 'Reads one partition' })
    await hover.getByText('LOCAL_QUORUM needs a majority of the 3 replicas').waitFor()
    await picture('hover')
    await hover.getByText('Simulate failure…').click()
    await verdict('ok', 'With east1 down')
  })
}
