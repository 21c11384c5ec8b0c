/** What an operator does in the scenarios about plans. */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Files } from '../../support/orders-cluster.ts'
import { commitAll } from '../repository.ts'
import { waitUntil } from '../wait-until.ts'
import type { Stage } from './stage-types.ts'

export function writeFiles(folder: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

export function usePlans({ editor, folder, picture, status, whatIf: plan }: Stage) {
  const { page, quickInput } = editor
  const viewport = page.viewportSize()!
  const tabs = page.locator('.tab', { hasText: 'Plan:' })

  const read = (path: string): string => readFileSync(join(folder, path), 'utf8')

  const answer = async (prompt: string, text?: string): Promise<void> => {
    await quickInput.getByPlaceholder(prompt).or(quickInput.getByText(prompt)).first().waitFor()
    if (text !== undefined) await editor.typeInPalette(text)
    await page.keyboard.press('Enter')
  }

  const showTab = async (): Promise<void> => {
    await tabs.first().click()
    await plan.locator('h1').waitFor()
  }

  return {
    plan,
    tabs,
    read,
    answer,
    showTab,
    lens: page.locator('.codelens-decoration a', { hasText: 'show the steps' }),

    async start(): Promise<void> {
      await status('6 nodes')
      await editor.waitForComparison()
    },

    /** Counts the saved WireGuard files that have a text. */
    countFilesWith: (text: string): number =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
        path => path.endsWith('wg0.conf') && read(path).includes(text),
      ).length,

    /** Types over the first occurrence of `old` that follows `before` in the saved file. */
    async typeOver(path: string, before: string, old: string, text: string): Promise<void> {
      const lines = read(path)
        .slice(0, read(path).indexOf(before + old) + before.length)
        .split('\n')
      await editor.openFile(path)
      await editor.goTo(`${lines.length}:${lines.at(-1)!.length + 1}`)
      for (const _ of old) await page.keyboard.press('Delete')
      await page.keyboard.insertText(text)
    },

    async planNewNode(): Promise<void> {
      await editor.planChange('add-node')
      await answer('Select the datacenter', 'frankfurt')
      await answer('number of nodes')
      await answer('name of new node', 'fra-db4')
      for (const prompt of ['address of node fra-db4', 'rack of node', 'peers use']) await answer(prompt)
      await plan.getByLabel('Endpoint of fra-db4').waitFor()
    },

    /** With `expected`, waits until the field says so. */
    async enter(label: string, value: string, expected?: string): Promise<void> {
      await plan.getByRole('textbox', { name: label }).fill(value)
      await page.keyboard.press('Enter')
      if (expected) await plan.locator('.fields > div', { hasText: label }).getByText(expected).waitFor()
    },

    /** `inspect` is called while the preview is open. */
    async applyEdits(number: number, inspect?: () => Promise<void>): Promise<void> {
      const step = plan.locator('.step').nth(number - 1)
      if ((await step.getAttribute('open')) === null) await step.locator('summary').first().press('Enter')
      await step.getByRole('button', { name: 'Preview Edits' }).press('Enter')
      await page.locator('.bulk-edit-panel .monaco-list-row').first().waitFor()
      await inspect?.()
      await page.locator('.bulk-edit-panel .monaco-button', { hasText: 'Apply' }).click()
      await showTab()
      await step.getByText('The edits were applied').waitFor()
    },

    async commit(): Promise<void> {
      await editor.saveAll()
      commitAll(folder)
      await page.locator('.statusbar-item', { hasText: 'HEAD' }).waitFor({ state: 'hidden' })
    },

    /** Unlike the browser's reload, the command first saves the list of open editors. */
    async reload(): Promise<void> {
      await Promise.all([page.waitForEvent('load'), editor.runCommand('Developer: Reload Window')])
      await status('nodes')
    },

    async copyMarkdown(): Promise<string> {
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
      await page.evaluate('navigator.clipboard.writeText("")')
      await plan.getByRole('button', { name: 'Copy as Markdown' }).click()
      const readClipboard = () => page.evaluate<string>('navigator.clipboard.readText()')
      await waitUntil('the plan is copied', async () => (await readClipboard()) !== '')
      return readClipboard()
    },

    async pictureAtBothWidths(name: string): Promise<void> {
      await picture(name)
      const frame = (await (await plan.locator('main').elementHandle())!.ownerFrame())!
      const width = await frame.evaluate<number>('innerWidth')
      await page.setViewportSize({ ...viewport, width: 820 })
      await frame.waitForFunction(`innerWidth < ${width}`)
      await frame.evaluate('new Promise(requestAnimationFrame)')
      await picture(`${name}-narrow`)
      await page.setViewportSize(viewport)
    },
  }
}
