/** A typed edit has one way to its plan, whatever its CQL says, and also after a commit. */

import assert from 'node:assert/strict'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { copyHost, createPrivateKey, listOrdersFiles } from '../../support/orders-cluster.ts'
import { createRepository } from '../repository.ts'
import { usePlans, writeFiles } from './plan-tab.ts'
import type { Stage } from './stage-types.ts'

const files = listOrdersFiles('hook')

const write = (folder: string): void => writeFiles(folder, files)

const writePlainCreate = (folder: string): void =>
  writeFiles(folder, { ...files, 'schema.cql': files['schema.cql']!.replaceAll('IF NOT EXISTS ', '') })

async function raiseConditionalKeyspace(stage: Stage): Promise<void> {
  const { editor, step, picture } = stage
  const { plan, tabs, lens, start, typeOver, showTab, pictureAtBothWidths } = usePlans(stage)

  await step('an RF in CREATE KEYSPACE IF NOT EXISTS has a lens for its plan', async () => {
    await start()
    await typeOver('schema.cql', "'frankfurt': ", '2', '3')
    await lens.filter({ hasText: 'Moves data' }).waitFor()
    await picture('lens')
    await lens.click()
    await plan.getByRole('heading', { name: /sessions.*from 2 to 3/ }).waitFor()
    await pictureAtBothWidths('plan')
  })

  await step('its checks stand above its command, which is on the first screen', async () => {
    const checks = (await plan.locator('.checklist > li', { hasText: 'Before' }).first().boundingBox())!
    const command = (await plan.locator('.command', { hasText: 'ALTER' }).first().boundingBox())!
    assert.ok(checks.y < command.y && command.y + command.height < editor.page.viewportSize()!.height - 30)
  })

  await step('the quick fix opens the same tab, with its ticks', async () => {
    await plan.getByRole('checkbox').first().check()
    await editor.openFile('schema.cql')
    await editor.openQuickFix('Show the steps')
    await editor.page.keyboard.press('Enter')
    await plan.getByRole('checkbox', { checked: true }).waitFor()
    assert.match((await tabs.allInnerTexts()).join('|'), /^Plan: Change the RF of keyspace sessions[^|]*$/)
  })

  await step('the tab follows the files, also when the edit is reverted', async () => {
    await typeOver('hosts/fra-db1/cassandra.yaml', 'throughput: ', '64', '128')
    await lens.filter({ hasText: 'nodetool setcompactionthroughput 128' }).waitFor()
    await picture('command-lens')
    await showTab()
    await plan.getByRole('heading', { name: /compaction_throughput/ }).waitFor()
    await plan.getByRole('checkbox', { checked: true }).waitFor()

    for (const path of ['hosts/fra-db1/cassandra.yaml', 'schema.cql']) {
      await editor.openFile(path)
      await editor.runCommand('File: Revert File')
    }
    await showTab()
    await plan.getByText('There is nothing to do').waitFor()
    await picture('reverted')
  })
}

async function typeTooHighFactor(stage: Stage): Promise<void> {
  const { editor, step, picture } = stage
  const { plan, lens, start, typeOver, pictureAtBothWidths } = usePlans(stage)

  await step('an RF above the nodes has one entry for a plan, which starts at the deployed RF', async () => {
    await start()
    await typeOver('schema.cql', "'frankfurt': ", '3', '5')
    await lens.waitFor()
    await editor.openQuickFix('Explain')
    await picture('quick-fixes')
    const entries = editor.page.locator('.action-widget .monaco-list-row', { hasText: 'Plan:' })
    assert.deepEqual(await entries.allInnerTexts(), ['Plan: Show the steps for this edit…'])

    // VS Code drops the commands of an open menu when the diagnostics arrive again.
    await editor.page.keyboard.press('Escape')
    await entries.waitFor({ state: 'hidden' })
    await editor.openQuickFix('Show the steps')
    // The first entry is the way back.
    await editor.page.keyboard.press('ArrowDown')
    await editor.page.keyboard.press('Enter')
    await plan.getByRole('heading', { name: /from 3 to 5/ }).waitFor()
    await plan.locator('.summary .fails', { hasText: 'It has 3' }).first().waitFor()
    await pictureAtBothWidths('plan')
  })
}

async function continueAfterCommit(stage: Stage): Promise<void> {
  const { editor, step, picture } = stage
  const { plan, tabs, lens, start, typeOver, answer, commit, reload, pictureAtBothWidths } = usePlans(stage)
  const origin = plan.getByText('This plan starts at commit')

  await step('a plan is committed halfway, and its tab is closed', async () => {
    await start()
    await typeOver('schema.cql', "'frankfurt': ", '2', '3')
    await lens.click()
    await plan.getByRole('checkbox').first().check()
    await commit()
    await editor.runCommand('View: Close All Editors')
  })

  await step('after a reload, the list of changes continues it without a question', async () => {
    await reload()
    await editor.runCommand('Foretell: Plan a Change…')
    const entry = editor.quickInput.locator('.monaco-list-row', { hasText: 'Continue: Change the RF' })
    await entry.waitFor()
    await picture('continue')
    await entry.click()
    await origin.waitFor()
    await plan.getByRole('checkbox', { checked: true }).waitFor()
    await plan.locator('.command', { hasText: 'nodetool repair' }).first().waitFor()
    await pictureAtBothWidths('continued')
  })

  await step('the wizard finds the same plan, in the same tab', async () => {
    await editor.openFile('schema.cql')
    await editor.planChange('change-factor')
    await answer('Select the keyspace', 'sessions')
    await answer('Select the datacenter', 'frankfurt')
    await answer('For example', '3')
    await origin.waitFor()
    assert.equal(await tabs.count(), 1)
  })
}

async function followPlan(stage: Stage): Promise<void> {
  const { editor, step, picture } = stage
  const { plan, lens, start, typeOver, showTab } = usePlans(stage)
  const path = 'hosts/fra-db1/cassandra.yaml'

  await step('another value takes the ticks of its step', async () => {
    await start()
    await typeOver(path, 'throughput: ', '64', '128')
    await lens.click()
    await plan.getByRole('checkbox').first().waitFor()
    for (const box of await plan.getByRole('checkbox').all()) await box.check()
    await editor.saveAll()
    await typeOver(path, 'throughput: ', '128', '256')
    await showTab()
    await plan.getByText('setcompactionthroughput 256').first().waitFor()
    assert.equal(await plan.getByRole('checkbox', { checked: true }).count(), 0)
  })

  await step('beside a typo that stops a node, no lens promises steps', async () => {
    await editor.saveAll()
    await typeOver(path, '', 'num_tokens', 'num_tokns')
    await editor.page.locator('.codelens-decoration a', { hasText: 'No steps' }).first().waitFor()
    assert.equal(await lens.count(), 0)
    await picture('no-steps')
  })
}

function writeCopyWithKey(folder: string): void {
  const key = `${createPrivateKey('fra-db3')}\n`
  writeFiles(folder, { ...files, '.gitignore': '*.key\n', 'hosts/fra-db3/wg0.key': key })
  createRepository(folder)
  writeFiles(folder, { ...copyHost(files), 'hosts/fra-db4/wg0.key': key })
}

async function nameCopiedKey(stage: Stage): Promise<void> {
  const { plan, lens } = usePlans(stage)
  const line = plan.locator('.summary .fails', { hasText: 'still has the private key of fra-db3' })

  await stage.step('the plan of a copied host says that it has the key file of its original', async () => {
    await stage.editor.openFile('hosts/fra-db4/cassandra.yaml')
    await lens.first().click()
    await line.waitFor()
    await stage.picture('copied-key')
  })

  await stage.step('that line goes when the file is deleted outside the editor', async () => {
    rmSync(join(stage.folder, 'hosts/fra-db4/wg0.key'))
    await line.waitFor({ state: 'detached' })
  })
}

export const scenarios = {
  'edit-plan-copied-key': { write: writeCopyWithKey, run: nameCopiedKey },
  'edit-plan-follows': { write, run: followPlan },
  'edit-plan-conditional': { write, run: raiseConditionalKeyspace },
  'edit-plan-reverse': { write: writePlainCreate, run: typeTooHighFactor },
  'edit-plan-commit': { write: writePlainCreate, run: continueAfterCommit },
}
