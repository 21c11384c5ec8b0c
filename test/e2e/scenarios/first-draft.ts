/** A committed draft has three mistakes. One command asks, shows a diff, fixes them all, and can be undone. */

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { git } from '../repository.ts'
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
  spoil('wg0.conf', /^(?:#.*\n)*MTU = .*/m, 'MTU = 1500')
}

/** Commits one running node of another cluster, and then changes its rack. */
function editOtherCluster(folder: string): void {
  const host = join(folder, 'archive/old1')
  const yaml = readFileSync(join(folder, 'hosts/db1/cassandra.yaml'), 'utf8')
    .replace(/^cluster_name: .*/m, 'cluster_name: archive')
    .replace(/(?<=seeds: ).*|(?<=^(?:listen|rpc)_address: ).*/gm, '10.77.0.1')
  mkdirSync(host, { recursive: true })
  writeFileSync(join(host, 'cassandra.yaml'), yaml)
  writeFileSync(join(host, 'cassandra-rackdc.properties'), 'dc=cellar\nrack=r1\n')
  git(folder, 'add', 'archive')
  git(folder, 'commit', '--quiet', '--no-gpg-sign', '--message=Add the archive')
  writeFileSync(join(host, 'cassandra-rackdc.properties'), 'dc=cellar\nrack=r2\n')
}

export async function run({ editor, folder, step, status, whatIf }: Stage): Promise<void> {
  const { page, openFile, runCommand } = editor
  const problems = page.locator('.markers-panel .monaco-list-row:has(.codicon-error, .codicon-warning)')
  const dialog = page.locator('.monaco-dialog-box')
  const findLine = (text: RegExp) => page.locator('.view-line', { hasText: text })

  const answer = page.locator('.statusbar-item', { hasText: 'has never run' })
  const choose = (name: string) => page.locator('.quick-input-list .monaco-list-row', { hasText: name }).click()

  await step('the palette asks first, and Cancel changes nothing', async () => {
    await status('6 nodes')
    await runCommand('Problems: Focus on Problems View')
    await openFile('db6/cassandra-rackdc.properties')
    await problems.first().waitFor()
    await runCommand('Foretell: Fix a Cluster That Has Never Run')
    await dialog.waitFor()
    assert.match(await dialog.innerText(), /Has this cluster never run\?[\s\S]*For a week/)
    await dialog.getByRole('button', { name: 'Cancel' }).click()
    await findLine(/^dc=West/).waitFor()
    assert.equal(await answer.count(), 0)
  })

  await step('the source action shows a diff, and then fixes all of them', async () => {
    await findLine(/^dc=West/).click()
    await runCommand('Source Action')
    await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'has never run' }).waitFor()
    await page.keyboard.press('Enter')
    await dialog.getByRole('button', { name: 'It Has Never Run' }).click()
    await answer.waitFor()
    await page
      .locator('.multiDiffEditor .view-line', { hasText: /cluster_name|MTU/ })
      .first()
      .waitFor()
    await status('6 nodes')
    await choose('Apply the fixes')
    await page.locator('.tab.dirty').first().waitFor()
    await openFile('db6/cassandra-rackdc.properties')
    await findLine(/^dc=west/).waitFor()
  })

  await step('one undo takes back the edits of every file', async () => {
    await findLine(/^dc=west/).click()
    await page.keyboard.press('Control+z')
    await findLine(/^dc=West/).waitFor()
    await problems.filter({ hasText: 'cluster_name' }).first().waitFor()
    await page.locator('.tab.dirty').first().waitFor({ state: 'detached' })
  })

  await step('the answer is remembered, and no error or warning is left without a commit', async () => {
    await runCommand('Foretell: Fix a Cluster That Has Never Run')
    await choose('Apply the fixes')
    await page.locator('.tab.dirty').first().waitFor()
    await editor.saveAll()
    await problems.first().waitFor({ state: 'detached' })

    await page.reload()
    await answer.waitFor({ timeout: 120_000 })
    await editor.waitForComparison()
  })

  await step('one click withdraws the answer, and an error of the comparison offers it again', async () => {
    await answer.click()
    await status('Rejected at the next start')
    await openFile('db6/cassandra-rackdc.properties')
    await editor.goTo('2:5')
    await editor.openQuickFix('has never run')
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await dialog.getByRole('button', { name: 'It Has Never Run' }).click()
    await page.locator('.statusbar-item', { hasText: 'HEAD' }).waitFor({ state: 'hidden' })
  })

  await step('the map is green while the answer holds, and offers the question once it is withdrawn', async () => {
    const badge = (hasText: RegExp) => whatIf.locator('main[aria-busy="false"] .verdict .badge', { hasText }).waitFor()
    await editor.showMap()
    await badge(/^OK$/)
    await answer.click()
    await badge(/AT RISK/)
    assert.equal(await whatIf.locator('.node.faulty').count(), 2)

    await whatIf.getByRole('button', { name: 'This cluster has never run…' }).click()
    await dialog.getByRole('button', { name: 'It Has Never Run' }).click()
    await badge(/^OK$/)
  })

  await step('another cluster keeps the errors of the comparison', async () => {
    editOtherCluster(folder)
    await status('7 nodes')
    await editor.saveAll()
    await status('Rejected at the next start: 1 edit')
    await answer.waitFor()
  })
}
