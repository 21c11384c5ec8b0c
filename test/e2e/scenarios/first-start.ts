/** Follows docs/first-start.md in an empty folder, with the files and the table of edits that the page has. */

import assert from 'node:assert/strict'
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseEditTable, parseFileBlock, splitPage } from '../../support/page-steps.ts'
import { withholdRepository } from '../repository.ts'
import type { Stage } from './stage-types.ts'

const parts = splitPage(readFileSync('docs/first-start.md', 'utf8'))
const edits = parts.flatMap(parseEditTable)
const copies = [...new Set(edits.map(({ host }) => host))]

export function write(folder: string): void {
  mkdirSync(join(folder, 'hosts/db1'), { recursive: true })
  withholdRepository(folder)
}

function writeFromPage(folder: string, prefix: string): void {
  for (const { path, text } of parts.flatMap(part => parseFileBlock(part) ?? []))
    if (path.startsWith(prefix)) writeFileSync(join(folder, path), text)
}

export async function run({ editor, folder, step, status, picture, whatIf }: Stage): Promise<void> {
  const { page, openFile, runCommand } = editor
  const problems = page.locator('.markers-panel .monaco-list-row:has(.codicon-error, .codicon-warning)')
  const answer = page.locator('.statusbar-item', { hasText: 'has never run' })
  const choose = (name: string) => page.locator('.quick-input-list .monaco-list-row', { hasText: name }).click()

  await step('the first host is one node', async () => {
    writeFromPage(folder, 'hosts/')
    await openFile('hosts/db1/cassandra.yaml')
    await status('1 node')
    await runCommand('View: Toggle Problems')
    await picture('first-host')
  })

  await step('each copy has one error', async () => {
    for (const host of copies) cpSync(join(folder, 'hosts/db1'), join(folder, 'hosts', host), { recursive: true })
    await status('6 nodes')
    await problems.filter({ hasText: 'Host db2 is still a copy of db1' }).waitFor()
    await picture('copied')
    assert.match((await page.locator('#status\\.problems').getAttribute('aria-label'))!, /Errors: 5/)
  })

  await step('with its own address, a copy has a quick fix', async () => {
    for (const { host, line, value } of edits)
      for (const path of readdirSync(join(folder, 'hosts', host)).map(name => join(folder, 'hosts', host, name)))
        writeFileSync(path, readFileSync(path, 'utf8').replace(line, value))
    writeFromPage(folder, 'schema.cql')
    await status('6 nodes in 2 datacenters')

    await openFile('hosts/db2/cassandra.yaml')
    await editor.goTo('3:16')
    await editor.openQuickFix('Finish the files of db2')
    await picture('quick-fix')
    await page.keyboard.press('Escape')
  })

  await step('the status bar asks, and Problems then has the error of the first start', async () => {
    await page.locator('.statusbar-item', { hasText: '6 nodes' }).click()
    await picture('menu')
    await choose('This cluster has never run…')
    await page.locator('.monaco-dialog-box').getByRole('button', { name: 'It Has Never Run' }).click()
    await answer.waitFor()
    await page.locator('.panel .viewpane-filter input').fill('system_auth')
    await problems.filter({ hasText: 'Logins will fail with all nodes up' }).waitFor()
    await picture('never-run')
    await page.locator('.panel .viewpane-filter input').fill('')
  })

  await step('the fixes are shown as a diff, and leave no error', async () => {
    await runCommand('Foretell: Fix a Cluster That Has Never Run')
    await page.locator('.multiDiffEditor .view-line', { hasText: 'seeds' }).first().waitFor()
    await picture('diff')
    await page.setViewportSize({ width: 800, height: 900 })
    await picture('diff-narrow')
    await choose('Apply the fixes')
    await page.locator('.tab.dirty').first().waitFor()
    await editor.saveAll()
    await page.locator('#status\\.problems[aria-label^="Warnings: 1"]').waitFor()
    await problems.filter({ hasText: 'does not encrypt' }).waitFor()
    await picture('fixed')
  })

  await step('one click withdraws the answer, and the map has no mistake', async () => {
    await answer.click()
    await answer.waitFor({ state: 'detached' })
    await editor.showMap()
    await whatIf.locator('main[aria-busy="false"] .verdict').waitFor()
    await picture('map')
    assert.equal(await whatIf.locator('.node.faulty').count(), 0)
  })
}
