/** Changes a running mesh with only the editor: a new node, a typed RF and a new key. Each value is typed once. */

import assert from 'node:assert/strict'
import { generateKeyPairSync } from 'node:crypto'
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { commitAll } from '../repository.ts'
import type { Stage } from './stage-types.ts'

export function write(folder: string): void {
  cpSync('samples/two-datacenters', folder, { recursive: true })
  const path = join(folder, 'schema.cql')
  writeFileSync(path, readFileSync(path, 'utf8').replace(/(?<=shop .*'amsterdam': )3/, '2'))
}

const generatePublicKey = (): string =>
  generateKeyPairSync('x25519').publicKey.export({ type: 'spki', format: 'der' }).subarray(-32).toString('base64')

export async function run(stage: Stage): Promise<void> {
  const { editor, folder, step, picture, status, whatIf: plan } = stage
  const { page, quickInput } = editor
  const viewport = page.viewportSize()!

  const countFilesWith = (text: string): number =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
      name => name.endsWith('wg0.conf') && readFileSync(join(folder, name), 'utf8').includes(text),
    ).length

  const answer = async (prompt: string, text?: string): Promise<void> => {
    await quickInput.getByPlaceholder(prompt).or(quickInput.getByText(prompt)).first().waitFor()
    if (text !== undefined) await editor.typeInPalette(text)
    await page.keyboard.press('Enter')
  }

  /** Opens the preview of each step with the keyboard, and applies it. */
  const applyEdits = async (name: string): Promise<void> => {
    for (const details of await plan.locator('.step:has(.preview)').all()) {
      if ((await details.getAttribute('open')) === null) await details.locator('summary').first().press('Enter')
      await details.getByRole('button', { name: 'Preview Edits' }).press('Enter')
      await page.locator('.bulk-edit-panel .monaco-list-row').first().waitFor()
      await page.locator('.bulk-edit-panel .monaco-button', { hasText: 'Apply' }).click()
      await page.locator('.tab', { hasText: `Plan: ${name}` }).click()
      await details.getByText('The edits were applied').waitFor()
      await details.locator('input.edit:checked').first().waitFor({ state: 'attached' })
    }
  }

  const pictureAtBothWidths = async (name: string): Promise<void> => {
    await picture(name)
    await page.setViewportSize({ ...viewport, width: 820 })
    await page.waitForFunction("document.querySelector('.statusbar').getBoundingClientRect().right <= innerWidth")
    await plan.locator('h1').click()
    await picture(`${name}-narrow`)
    await page.setViewportSize(viewport)
  }

  const deploy = async (): Promise<void> => {
    await editor.saveAll()
    commitAll(folder)
    await page.locator('.statusbar-item', { hasText: 'HEAD' }).waitFor({ state: 'hidden' })
    await page.locator('.statusbar-item [aria-label*=" nodes, 0 errors"]').waitFor()
    await editor.runCommand('View: Close All Editors')
  }

  await step('the wizard suggests the name, the address and the rack of a new node', async () => {
    await status('6 nodes')
    await editor.waitForComparison()
    await editor.planChange('add-node')
    await answer('Select the datacenter', 'amsterdam')
    for (const prompt of ['number of nodes', 'name of new node', 'address of node db7', 'rack of node', 'peers use'])
      await answer(prompt)
    await plan.getByRole('heading', { name: /db7/ }).first().waitFor()
  })

  await step('the page refuses a wrong key, and writes the right values everywhere', async () => {
    const key = generatePublicKey()
    await plan.getByLabel('Public key of db7').focus()
    await page.keyboard.insertText(key.slice(0, -1))
    await page.keyboard.press('Enter')
    await plan.locator('.fields .fails', { hasText: 'Enter a public key' }).waitFor()
    await pictureAtBothWidths('refused')

    await plan.getByLabel('Public key of db7').press('End')
    await page.keyboard.type('=')
    await page.keyboard.press('Tab')
    await page.keyboard.type('198.51.100.14\n')
    await plan.locator('.fields .holds').nth(1).waitFor()
    await applyEdits('add-node')
    await picture('applied')
    await deploy()
    assert.deepEqual([key, '= 198.51.100.14:51820'].map(countFilesWith), [6, 6])
    await status('7 nodes')
  })

  await step('the lens of a typed RF opens its plan, in which that edit is ticked', async () => {
    await editor.openFile('schema.cql')
    const lines = readFileSync(join(folder, 'schema.cql'), 'utf8').split('\n')
    const line = lines.findIndex(text => text.includes("'amsterdam': 2"))
    await editor.goTo(`${line + 1}:${lines[line]!.indexOf("'amsterdam': 2") + "'amsterdam': 2".length}`)
    await page.keyboard.press('Delete')
    await page.keyboard.type('3')

    const lens = page.locator('.codelens-decoration a', { hasText: 'show the steps' })
    await lens.waitFor()
    await editor.openQuickFix('Show the steps')
    await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'Show the steps' }).waitFor()
    await picture('typed')
    await page.keyboard.press('Escape')
    await lens.click()
    await plan.locator('input.edit:checked').waitFor({ state: 'attached' })
    await pictureAtBothWidths('edit-plan')
    await deploy()
  })

  await step('a key that is entered after the edits replaces their placeholders', async () => {
    await editor.planChange('rotate-key')
    await answer('Select the host', 'db2')
    await plan.getByLabel('Public key of db2').waitFor()
    await applyEdits('rotate-key')

    const key = generatePublicKey()
    await plan.getByLabel('Public key of db2').fill(key)
    await page.keyboard.press('Enter')
    await plan.getByText('Foretell wrote it to 6 files').waitFor()
    await picture('rotated')
    await deploy()
    assert.equal(countFilesWith(key), 6)
  })
}
