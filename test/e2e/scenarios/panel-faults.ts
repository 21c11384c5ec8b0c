/** A cluster with six mistakes becomes a green OK through the buttons of the panel alone. */
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createBrokenFiles } from '../../support/planted-faults.ts'
import { measure } from '../measure.ts'
import type { Stage } from './stage-types.ts'

const files = createBrokenFiles()

export function write(folder: string): void {
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

/** `checkAccessibility` runs axe on the open panel, and ends in the dark theme. */
export async function mendWithButtons(stage: Stage, checkAccessibility: () => Promise<void>): Promise<void> {
  const { editor, step, status, pictureOfPanel, resizePanel, verdict, whatIf } = stage
  const viewport = editor.page.viewportSize()!

  await step('each cause is marked on its node, tunnel or keyspace', async () => {
    await status('6 nodes')
    // The first comparison with HEAD makes an open panel simulate again.
    await editor.waitForComparison()
    await editor.runCommand('View: Toggle Primary Side Bar Visibility')
    await editor.showMap()
    await verdict('fail', 'Mistakes in the files')
    await resizePanel(546, 860)
    await whatIf.getByRole('button', { name: 'The files have 4 more mistakes' }).click()

    const count = (selector: string) => whatIf.locator(selector).count()
    const marks = await Promise.all(['.node.faulty', '.tunnel-mark', '.keyspace .fault-mark'].map(count))
    assert.deepEqual(marks, [3, 1, 1])
    await pictureOfPanel('panel-faults')
  })
  await checkAccessibility()

  await step('a tab below the fold comes into view', async () => {
    await resizePanel(546, 600)
    await whatIf.getByRole('tab', { name: 'Assumptions' }).click()
    await whatIf.getByRole('tab', { name: 'Levels' }).click()
    const content = await measure(whatIf.getByRole('tabpanel', { name: 'Levels' }))
    const frame = await measure(editor.page.locator('iframe.webview.ready'))
    assert.ok(content.y + content.height <= frame.y + frame.height + 1, 'the levels are below the fold')
    await editor.page.setViewportSize(viewport)
  })

  await applyFixes(stage)
}

async function applyFixes({ editor, folder, step, picture, verdict, whatIf }: Stage): Promise<void> {
  const { page } = editor
  const first = whatIf.locator('main[aria-busy="false"] .step.fault')
  const place = first.locator('.place-list.quiet')

  await step('Open goes to the line, and Undo takes a fix back', async () => {
    await first.getByRole('button', { name: 'Open' }).click()
    await page.locator('.view-line', { hasText: /dc=Faro/ }).waitFor()
    await first.getByRole('button', { name: 'Apply fix' }).click()
    await page.locator('.tab.dirty', { hasText: 'cassandra-rackdc.properties' }).waitFor()
    await place.filter({ hasNotText: 'far3' }).waitFor()

    await page.locator('.editor-instance .monaco-editor[data-uri]').click()
    await page.keyboard.press('Control+Z')
    await place.filter({ hasText: 'far3' }).waitFor()
  })

  await step('five fixes give a green OK, and no file is saved', async () => {
    // Otherwise, the comparison with HEAD would mark the corrected names as edits of running nodes.
    await first.getByRole('button', { name: 'This cluster has never run…' }).click()
    await page.locator('.monaco-dialog-box').getByRole('button', { name: 'It Has Never Run' }).click()
    await first.getByRole('button', { name: 'This cluster has never run…' }).waitFor({ state: 'detached' })

    for (let left = 5; left > 0; left--) {
      const fixed = await place.innerText()
      await first.getByRole('button', { name: 'Apply fix' }).click()
      await (left > 1 ? place.filter({ hasNotText: fixed }).waitFor() : verdict('ok'))
    }
    assert.equal(await whatIf.locator('.fault-mark, .tunnel-mark').count(), 0)
    await picture('mended')

    for (const [path, text] of files) assert.equal(readFileSync(join(folder, path), 'utf8'), text)
  })

  // The next scenario could not leave a window with unsaved files.
  await editor.saveAll()
}
