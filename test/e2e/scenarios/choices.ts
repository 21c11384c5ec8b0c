/** A cluster with a larger machine is quiet. A slip on one of its own lines gets a row, and Ctrl+. takes it back. */
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { largeTunnel, largeYaml, listMixedFiles } from '../../support/mixed-cluster.ts'
import { commitAll } from '../repository.ts'
import type { Stage } from './stage-types.ts'

const files = listMixedFiles()

export function write(folder: string): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

export async function run({ editor, folder, step, picture, status }: Stage): Promise<void> {
  const { page, openFile, openQuickFix, runCommand } = editor
  const rows = page.locator('.markers-panel .monaco-list-row', { hasText: /(?:drift|change|jvm|mtu)\/[a-z]/ })
  const focused = page.locator('.action-widget .monaco-list-row.focused')

  const expectRows = async (...texts: readonly (string | RegExp)[]) => {
    for (const hasText of texts) await rows.filter({ hasText }).waitFor()
    await rows.nth(texts.length).waitFor({ state: 'detached' })
  }
  const goToEnd = async (line: RegExp) => {
    await page.locator('.view-line', { hasText: line }).click()
    await page.keyboard.press('End')
  }
  const takeBack = async (title: string) => {
    await page.locator('.markers-panel .monaco-list-row', { hasText: 'Since HEAD' }).waitFor()
    await openQuickFix(title)
    assert.match(await focused.innerText(), new RegExp(title))
  }
  const standing = /concurrent_writes is 256.*a comment above the line.*4 more lines/

  await step('five committed differences take one row, and Ctrl+. on one only explains it', async () => {
    await status('6 nodes in 2 datacenters')
    await runCommand('Problems: Focus on Problems View')
    await runCommand('View: Toggle Primary Side Bar Visibility')
    await openFile(largeYaml)
    await editor.waitForComparison()
    await expectRows(standing)

    await goToEnd(/^concurrent_writes/)
    await openQuickFix('Explain')
    assert.match(await focused.innerText(), /^Explain/)
    await picture('committed')
    await page.keyboard.press('Escape')
  })
  await step('a slip on a deliberate line gets a row, and Ctrl+. and Enter takes it back', async () => {
    await goToEnd(/^concurrent_writes/)
    await page.keyboard.press('Backspace')
    await expectRows(/concurrent_writes is 25 on/, /hints_directory.*3 more lines/)

    await takeBack('Change concurrent_writes back to 256')
    await picture('slip')
    await page.keyboard.press('Enter')
    await expectRows(standing)
    await editor.saveAll()
    assert.equal(readFileSync(join(folder, largeYaml), 'utf8'), files[largeYaml])
  })
  await step('another value is a row until it is committed', async () => {
    await goToEnd(/^concurrent_writes/)
    for (const _ of '256') await page.keyboard.press('Backspace')
    await page.keyboard.type('384')
    await expectRows(/concurrent_writes is 384 on/, /hints_directory.*3 more lines/)

    await editor.saveAll()
    commitAll(folder)
    await expectRows(/concurrent_writes is 384.*a comment above the line.*4 more lines/)
    await picture('recommitted')
  })
  await step('a slip in the lone MTU goes back to the committed one, and not to that of the others', async () => {
    await openFile(largeTunnel)
    await goToEnd(/^MTU/)
    await page.keyboard.press('Backspace')
    await page.keyboard.type('9')
    await expectRows(/concurrent_writes is 384/, /MTU 1389/)

    await takeBack('Change MTU back to 1380')
    await page.keyboard.press('Enter')
    await expectRows(/concurrent_writes is 384.*4 more lines/)
    await editor.saveAll()
    await runCommand('View: Toggle Primary Side Bar Visibility')
  })
}
