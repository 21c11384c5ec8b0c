/** The view in the activity bar: its empty state, its context menus, and the plan wizard that they start. */
import assert from 'node:assert/strict'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { waitUntil } from '../wait-until.ts'
import type { Stage } from './stage-types.ts'

export const findIcon = (page: Page) => page.locator('.activitybar').getByRole('tab', { name: 'Foretell' })
const findRow = (page: Page, label: string) => page.locator(`.part.sidebar .monaco-list-row[aria-label^="${label}"]`)

/** Unlike the search for a file, the explorer works while the editor is still loading its extensions. */
export async function openInExplorer(page: Page, name: string): Promise<void> {
  await page.locator('.explorer-folders-view').getByText(name, { exact: true }).dblclick()
  await page.locator('.tab.active', { hasText: name }).waitFor()
}

export async function selectInContextMenu(page: Page, label: string, item: string): Promise<void> {
  await findRow(page, label).click({ button: 'right' })
  // The menu ignores clicks for a moment after it opens, but not keys.
  await page.getByRole('menuitem', { name: item }).hover()
  await page.keyboard.press('Enter')
}

/** Runs in a folder that has no cluster, and a subfolder `samples`. */
export async function emptyState({ editor, folder, step, picture, status, whatIf, verdict }: Stage): Promise<void> {
  const { page, runCommand, quickInput, pickFolder } = editor
  const findButton = (name: string) => page.locator('.part.sidebar').getByRole('button', { name })
  await step('an unrelated folder has no icon until a command is run', async () => {
    await openInExplorer(page, 'notes.txt')
    assert.equal(await findIcon(page).count(), 0)
    await runCommand('Foretell: Get Started')
    await page.locator('.getting-started-step', { hasText: 'See a warning' }).waitFor()
    for (const name of ['Open a Sample Cluster', 'Diagnose Error or nodetool Output…', 'New Cluster…'])
      await findButton(name).waitFor()
    assert.equal(await page.locator('.statusbar-item', { hasText: 'Foretell' }).count(), 0)
    await picture('walkthrough')
  })
  await step('a paste in an empty window is compared with nothing', async () => {
    await page.goto(new URL('/?ew=true', page.url()).href)
    await findIcon(page).click()
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    const output = formatStatus(createRunningNodes(['UN', 'DN', 'UN']))
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(output)})`)
    await findButton('Diagnose Error or nodetool Output…').click()
    await whatIf.locator('.step', { hasText: /Start \S+ again/ }).waitFor()
    await whatIf.getByRole('button', { name: /^node 10\.1\.0\.3/ }).click()
    await verdict('fail')
    await picture('pasted')
    assert.equal(await page.locator('.statusbar-item', { hasText: 'HEAD' }).count(), 0)
    await runCommand('View: Close All Editors')
  })
  await step('an empty window opens a sample with its client, and compares nothing without Git', async () => {
    await page.goto(new URL('/?ew=true', page.url()).href)
    await page.locator('.statusbar').waitFor()
    await findIcon(page).click()
    await findButton('Open a Sample Cluster').click()
    await quickInput.locator('.monaco-list-row', { hasText: 'an application' }).click()
    await pickFolder(folder, 'samples', 'Copy Here')
    await status('6 nodes in 2 datacenters')
    await runCommand('Focus on Clusters View')
    await findRow(page, 'client').first().waitFor()
    assert.equal(await page.locator('.statusbar-item', { hasText: 'HEAD' }).count(), 0)
    await picture('sample')
  })
}

/** Adds saved output in which node db2 is down to a copy of samples/two-datacenters, and a file that cannot be read. */
export function writeDownNode(folder: string): void {
  const formatDatacenter = (name: string, site: number) => [
    `Datacenter: ${name}`,
    '=====================',
    'Status=Up/Down',
    '|/ State=Normal/Leaving/Joining/Moving',
    '--  Address     Load     Tokens  Owns (effective)  Host ID                               Rack',
    ...[1, 2, 3].map(rack => {
      const state = site === 1 && rack === 2 ? 'DN' : 'UN'
      const hostId = `000000${site}${rack}-0000-4000-8000-000000000000`
      return `${state}  10.20.${site}.1${rack}  1.2 GiB  16      100.0%            ${hostId}  r${rack}`
    }),
    '',
  ]
  const lines = [...formatDatacenter('amsterdam', 1), ...formatDatacenter('frankfurt', 2), '']
  writeFileSync(join(folder, 'status.txt'), lines.join('\n'))
  writeFileSync(join(folder, 'compose.yaml'), 'services:\n  test:\n    image: cassandra:5.0\n\tports: []\n')
  rmSync(join(folder, 'foretell.yaml'))
}

/** Runs in the folder of `writeDownNode`. */
export async function clusterView({ editor, folder, step, picture, status, whatIf: plan }: Stage): Promise<void> {
  const { page, runCommand } = editor
  await step('the view shows the down node and what was not analyzed', async () => {
    await status('6 nodes in 2 datacenters')
    await findIcon(page).click()
    await findRow(page, 'node db2, down').waitFor()
    await findRow(page, 'Not analyzed').waitFor()
    await findRow(page, 'node db4').click({ button: 'right' })
    await page.getByRole('menuitem', { name: 'Decommission Node' }).waitFor()
    await picture('menu')
    await page.keyboard.press('Escape')
  })
  await step('the scorecard is the first child of the cluster, and the unread file leaves it open', async () => {
    // The first two rows list what was not analyzed.
    for (const [offset, hasText] of ['orders', 'Failure tolerance unknown', 'Now, with db2 down'].entries())
      await page.locator(`.part.sidebar .monaco-list-row[data-index="${2 + offset}"]`, { hasText }).waitFor()
    await picture('scorecard')
  })
  await step('the context menu opens the files of a node', async () => {
    await selectInContextMenu(page, 'node db4', 'Open Files')
    for (const name of ['cassandra.yaml', 'wg0.conf']) await page.locator('.tab', { hasText: name }).waitFor()
  })
  await step('the context menu plans the replacement of the down node', async () => {
    await selectInContextMenu(page, 'node db2', 'Replace Dead Node')
    await editor.quickInput.locator('.monaco-list-row', { hasText: 'Keep the address' }).click()
    await plan.getByRole('heading', { name: /replace.*db2/, level: 1 }).waitFor()
    await picture('replace')
  })
  // This comes last, because the new file may redraw the view under an open menu.
  await step('Create foretell.yaml writes the file once', async () => {
    await runCommand('Foretell: Create foretell.yaml')
    await page.locator('.tab.active', { hasText: 'foretell.yaml' }).waitFor()
    assert.match(readFileSync(join(folder, 'foretell.yaml'), 'utf8'), /# assertions:/)
    await runCommand('Foretell: Create foretell.yaml')
    await page.locator('.notification-toast', { hasText: 'already exists' }).waitFor()
  })
}

/** Runs in a copy of samples/two-datacenters. */
export async function planWizard({ editor, folder, step, picture, status, whatIf: plan }: Stage): Promise<void> {
  const { page, runCommand, quickInput, typeInPalette } = editor
  const answer = async (prompt: string, text: string) => {
    await quickInput.getByPlaceholder(prompt).waitFor()
    await typeInPalette(text)
    await page.keyboard.press('Enter')
  }
  await step('the wizard is searched, goes back and validates', async () => {
    await status('6 nodes in 2 datacenters')
    await runCommand('Foretell: Plan a Change…')
    await quickInput.getByPlaceholder('Select a change').waitFor()
    await typeInPalette('replication')
    await picture('search')
    await quickInput.locator('.monaco-list-row', { hasText: 'change-factor' }).click()
    await answer('Select the keyspace', 'shop')
    await answer('Select the datacenter', 'amsterdam')
    await quickInput.getByPlaceholder('For example').waitFor()
    await quickInput.getByRole('button', { name: 'Back' }).click()
    await answer('Select the datacenter', 'frankfurt')
    await answer('For example', 'two')
    await quickInput.getByText('Expected a replication factor').waitFor()
    await picture('validation')
    await answer('For example', '2')
  })
  await step('the page starts with the failure, and has progress, checkboxes and copy buttons', async () => {
    await plan.locator('.summary > li:first-child.fails').waitFor()
    await plan.getByText('Step 1 of 3').waitFor()
    for (const checkbox of await plan.locator('.step').first().locator('input').all()) await checkbox.click()
    await plan.getByText('Step 2 of 3').waitFor()
    await plan.getByRole('checkbox').first().check()
    await picture('plan')
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await plan.locator('.command', { hasText: 'ALTER KEYSPACE' }).first().getByRole('button', { name: 'Copy' }).click()
    const readClipboard = () => page.evaluate<string>('navigator.clipboard.readText()')
    await waitUntil('something is copied', async () => (await readClipboard()) !== '')
    assert.match(await readClipboard(), /^ALTER KEYSPACE shop/)
  })
  await step('edits are written only after the preview', async () => {
    const migration = 'schema_001_alter_replication.cql'
    await plan.getByRole('button', { name: 'Preview Edits' }).click()
    await page.locator('.bulk-edit-panel .monaco-list-row', { hasText: migration }).first().waitFor()
    await picture('preview')
    // One row for the file and one for its text. The part that makes the editor open the preview has none.
    assert.equal(await page.locator('.bulk-edit-panel .edit-checkbox').count(), 2)
    assert.equal(existsSync(join(folder, migration)), false)
    await page.locator('.bulk-edit-panel .monaco-button', { hasText: 'Apply' }).click()
    await page.locator('.tab', { hasText: 'Plan: Change the RF' }).click()
    await plan.getByText('The edits were applied').waitFor()
    await editor.saveAll()
    assert.match(readFileSync(join(folder, migration), 'utf8'), /'frankfurt': 2/)
  })
  await step('the checklist keeps its ticks after a reload', async () => {
    // Unlike the browser's reload, the command first saves the list of open editors.
    await Promise.all([page.waitForEvent('load'), runCommand('Developer: Reload Window')])
    await plan.getByText('Step 2 of 3').waitFor()
    await plan.getByRole('checkbox', { checked: true }).waitFor()
  })
}
