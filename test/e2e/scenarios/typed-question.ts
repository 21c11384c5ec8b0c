/** With staging and production in one folder, a failure is typed, read and kept, by keyboard alone. */
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { formatProductionStatus, ordersFiles, productionStatusPath } from '../../support/question-workspaces.ts'
import type { Stage } from './stage-types.ts'

export function write(folder: string): void {
  for (const [path, text] of Object.entries(ordersFiles)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

const findRow = ({ editor }: Stage, hasText: string | RegExp) =>
  editor.quickInput.locator('.monaco-list-row', { hasText }).first()

async function runByKeyboard(stage: Stage, title: string): Promise<void> {
  const { page, quickInput } = stage.editor
  await quickInput.waitFor({ state: 'hidden' })
  await page.keyboard.press('F1')
  await quickInput.locator('input:focus').waitFor()
  await page.keyboard.type(title)
  await quickInput.locator('.monaco-list-row.focused', { hasText: title }).waitFor()
  await page.keyboard.press('Enter')
}

async function openPicker(stage: Stage): Promise<void> {
  await runByKeyboard(stage, 'Foretell: Simulate Failure')
  await findRow(stage, 'Open the map').waitFor()
}

/** Chooses from the ⋯ menu, which is the last control of the first region. */
async function chooseByKeyboard({ editor, whatIf }: Stage, label: string): Promise<void> {
  const pressUntil = async (key: string, focused: ReturnType<typeof whatIf.locator>): Promise<void> => {
    for (let count = 0; count < 20 && (await focused.count()) === 0; count++) await editor.page.keyboard.press(key)
    await focused.waitFor()
  }
  await pressUntil('Tab', whatIf.locator('.toolbar :focus'))
  await pressUntil('ArrowRight', whatIf.locator('[aria-label="More commands"]:focus'))
  await editor.page.keyboard.press('Enter')
  await pressUntil('ArrowDown', whatIf.locator('button:focus', { hasText: label }))
  await editor.page.keyboard.press('Enter')
}

export async function run(stage: Stage): Promise<void> {
  const { editor, step, picture, status, verdict, whatIf, folder } = stage
  const { page } = editor
  const expectSubject = (hasText: string | RegExp) => whatIf.locator('.subject', { hasText }).waitFor()

  await step('the picker starts with the maps and the worst failures, and takes a question', async () => {
    await status('9 nodes in 2 clusters')
    await editor.waitForComparison()
    await runByKeyboard(stage, 'View: Toggle Primary Side Bar Visibility')
    await openPicker(stage)
    await findRow(stage, /FAIL.*staging\/cass1/).waitFor()
    await picture('first-rows')

    await page.keyboard.type('production rack b for 6h')
    await findRow(stage, /OK.*With rack dc1\/b down for 6 hours.*orders-production/).waitFor()
    await picture('typed-question', [editor.quickInput])
    await page.keyboard.press('Enter')
    await verdict('ok', 'With rack b down')
    await expectSubject('orders-production · orders · for 6 hours: Repair · from your files')
    await picture('wide')
  })
  await step('the question is copied as a command, and kept for production alone', async () => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await chooseByKeyboard(stage, 'Copy as command')
    await status('Copied as a command')
    const command = await page.evaluate('navigator.clipboard.readText()')
    assert.equal(command, 'foretell simulate --cluster orders-production --lose rack:dc1/b --for 6h')

    await chooseByKeyboard(stage, 'Keep as assertion')
    await page.locator('.notification-toast', { hasText: 'Kept without "for 6h"' }).waitFor()
    await page.locator('.tab.dirty', { hasText: 'foretell.yaml' }).waitFor()
    await whatIf.locator('.panel.narrow').waitFor()
    await expectSubject('orders-production')
    await picture('kept')
    await page.keyboard.press('Control+S')
    await page.locator('.tab.dirty').waitFor({ state: 'detached' })
    assert.match(
      readFileSync(join(folder, 'foretell.yaml'), 'utf8'),
      /orders-production:\s+assertions:\s+- orders survives rack/,
    )
  })
  await step('output that is saved after a paste counts, and an early Enter takes the only row', async () => {
    await page.keyboard.press('Control+End')
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(formatProductionStatus())})`)
    await runByKeyboard(stage, 'Foretell: Diagnose Error or nodetool Output')
    await expectSubject('no node down in the pasted text')

    await openPicker(stage)
    await page.keyboard.type('cass4\n')
    await verdict('ok', 'With cass4 down')
    writeFileSync(join(folder, productionStatusPath), formatProductionStatus(2))
    await verdict('fail', 'orders fails')
    await expectSubject(`hosts/cass2 already down in the pasted text and ${productionStatusPath}`)
    await picture('narrow')
  })
  await step('a reload keeps the question', async () => {
    await runByKeyboard(stage, 'Developer: Reload Window')
    await expectSubject(`orders-production · orders · hosts/cass2 already down in ${productionStatusPath}`)
    await verdict('fail', 'With cass4 also down')
  })
}
