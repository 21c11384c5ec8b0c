/** Compare with Branch in a real repository, and with a folder where there is no Git. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** Edits three files of the sample of two datacenters, and marks the copy that lies beside it. */
export function editSinceMain(folder) {
  mkdirSync(`${folder}-before/attic`)
  const edit = (path, change) => writeFileSync(join(folder, path), change(readFileSync(join(folder, path), 'utf8')))
  edit(rackdc, text => text.replace('rack=r3', 'rack=row7'))
  edit('amsterdam/db1/cassandra.yaml', text => `${text}write_request_timeout: 4s\n`)
  edit('schema.cql', text => text.replace(/(KEYSPACE[^;]* shop[^;]*'frankfurt': )3/, '$12'))
}

const rackdc = 'amsterdam/db3/cassandra-rackdc.properties'
const rowOf = (page, text) => page.locator('.part.panel .monaco-list-row', { hasText: text }).first()

/** @param {import('../stage.mjs').Stage} stage */
export async function comparison({ editor, step, picture, whatIf, verdict, status }) {
  const { page, runCommand, openFile, quickInput, typeInPalette, word } = editor
  const lens = text => page.locator('.codelens-decoration a', { hasText: text }).first()
  await step('Compare with Branch… lists the edits by kind, and marks the line that is refused', async () => {
    await status('6 nodes in 2 datacenters')
    await runCommand('Foretell: Compare with Branch…')
    await quickInput.locator('.monaco-list-row', { hasText: 'Enter a branch' }).click()
    await quickInput.getByPlaceholder('A branch, tag or commit').waitFor()
    await typeInPalette('main')
    await page.keyboard.press('Enter')
    await page.locator('.tab.active', { hasText: 'Changes since main' }).waitFor()
    await rowOf(page, 'db3 will not start').waitFor()
    await openFile(rackdc)
    await lens('Node db3 will not start').waitFor()
    const { width, height } = page.viewportSize()
    await runCommand('View: Toggle Primary Side Bar Visibility')
    await page.setViewportSize({ width: 980, height: 530 })
    await page.waitForFunction(() => document.querySelector('.statusbar').getBoundingClientRect().bottom <= innerHeight)
    await editor.goTo('2:7')
    await editor.openQuickFix('Change the rack back to r3')
    await page.locator('.action-widget .monaco-list-row', { hasText: 'Change the rack back to r3' }).first().hover()
    await picture('comparison', [page.locator('.part.editor'), page.locator('.part.panel')])
    await page.keyboard.press('Enter')
    await page.setViewportSize({ width, height })
  })
  await step('the fix writes the old value, and the tree follows before the file is saved', async () => {
    await word('row7').waitFor({ state: 'detached' })
    await rowOf(page, 'Rejected at the next start').waitFor({ state: 'detached' })
    await editor.saveAll()
    await runCommand('View: Close All Editors')
  })
  await step('the panel shows before and after, until the comparison is cleared', async () => {
    await editor.showMap()
    await whatIf.getByRole('button', { name: /^node db4/ }).click()
    await whatIf.getByRole('tab', { name: 'Levels' }).click()
    await verdict('fail', 'With db4 down')
    await whatIf.locator('[aria-label^="LOCAL_QUORUM from frankfurt: works →"] .on-base').first().waitFor()
    await whatIf.locator('.compared').waitFor()
    await picture('before-and-after')
    await page.locator('.statusbar-item', { hasText: 'Comparing with main' }).click()
    await quickInput.locator('.monaco-list-row', { hasText: 'Stop comparing' }).click()
    await whatIf.locator('.compared').waitFor({ state: 'detached' })
    await rowOf(page, 'Moves data').waitFor({ state: 'hidden' })
  })
}

/** @param {import('../stage.mjs').Stage} stage in the browser's host */
export async function comparisonWithFolder({ editor, folder, step, status }) {
  const { page, runCommand, quickInput, pickFolder } = editor
  await step('in the browser: the workspace is compared with another folder', async () => {
    await status('6 nodes in 2 datacenters')
    await runCommand('Foretell: Compare with Branch…')
    await quickInput.locator('.monaco-list-row', { hasText: 'Another copy' }).click()
    await pickFolder(`${folder}-before`, 'attic', 'Compare')
    await rowOf(page, 'db3 will not start').waitFor()
  })
}
