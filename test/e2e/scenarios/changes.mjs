/** Files and settings change while the editor is open: what is shown follows, without a reload. */
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** @param {import('../stage.mjs').Stage} stage */
export async function changes({ editor, folder, step, picture, whatIf, verdict, status }) {
  const { page, runCommand, openFile, quickInput, word, clickWord } = editor
  const problem = text => page.locator('.markers-panel-container .monaco-list-row', { hasText: text }).first()
  const edit = (path, change) => writeFileSync(join(folder, path), change(readFileSync(join(folder, path), 'utf8')))

  await step('a loss stays while files change', async () => {
    await status('6 nodes in 2 datacenters')
    await editor.showMap()
    await whatIf.getByRole('button', { name: /^node fra1/ }).click()
    await verdict('warn', 'With fra1 down')
    edit('schema.cql', text => text.replace("'amsterdam': 3, 'frankfurt': 3", "'amsterdam': 3, 'frankfurt': 1"))
    await verdict('fail', 'With fra1 down')
    await picture('loss-stays')
  })

  await step('a moved host folder is still a node', async () => {
    renameSync(join(folder, 'amsterdam/ams3'), join(folder, 'amsterdam/ams9'))
    await whatIf.getByRole('button', { name: /^node ams9/ }).waitFor()
    await status('6 nodes in 2 datacenters')
  })

  await step('a deleted host is gone, and a copied one is there', async () => {
    rmSync(join(folder, 'amsterdam/ams9'), { recursive: true })
    await status('5 nodes in 2 datacenters')
    cpSync(join(folder, 'amsterdam/ams2'), join(folder, 'amsterdam/ams3'), { recursive: true })
    edit('amsterdam/ams3/cassandra.yaml', text => text.replaceAll('10.20.1.12\nrpc', '10.20.1.13\nrpc'))
    await status('6 nodes in 2 datacenters')
  })

  await step('the status bar counts a file that is not analyzed', async () => {
    edit('amsterdam/ams3/cassandra.yaml', text => `${text}\thints_directory: x\n`)
    await status('1 file not fully analyzed')
    edit('amsterdam/ams3/cassandra.yaml', text => text.replace('\thints_directory: x\n', ''))
    await status('6 nodes in 2 datacenters')
  })

  await step('a hundred files that change at once, as by git checkout, are judged, and judged again', async () => {
    await runCommand('Problems: Focus on Problems View')
    const extra = Array.from({ length: 48 }, (_, i) => `frankfurt/extra${i}`)
    for (const to of extra) cpSync(join(folder, 'frankfurt/fra1'), join(folder, to), { recursive: true })
    for (const [i, to] of extra.entries())
      edit(`${to}/cassandra.yaml`, text =>
        text.replace(/listen_address: .*/, `listen_address: 10.20.3.${i}`).replace('num_tokens', 'num_tokenz'),
      )
    await status('54 nodes in 2 datacenters')
    await problem('num_tokenz').waitFor()
    for (const to of extra) rmSync(join(folder, to), { recursive: true })
    await status('6 nodes in 2 datacenters')
    await problem('num_tokenz').waitFor({ state: 'detached' })
  })

  await step('Set Cassandra Version… is taken up at once', async () => {
    await page.locator('.statusbar-item', { hasText: '6 nodes' }).click()
    await quickInput.locator('.monaco-list-row', { hasText: 'Set Cassandra version' }).click()
    await quickInput.locator('.monaco-list-row', { hasText: '3.11' }).first().click()
    await problem('Cassandra 3.11').waitFor()
    await picture('release')
  })

  await step('the migration of the files says what it would change, and changes it', async () => {
    await editor.planChange('migrate-files')
    await quickInput.getByPlaceholder('You can review').waitFor()
    await quickInput.locator('.monaco-list-row', { hasText: '5.0' }).first().click()
    await page.locator('.monaco-dialog-box', { hasText: 'Cassandra 5.0' }).waitFor()
    await picture('migrate')
    await page
      .locator('.monaco-dialog-box .monaco-button', { hasText: /^(?:Apply|Check Against This Version)$/ })
      .click()
    await problem('Cassandra 3.11').waitFor({ state: 'detached' })
    await page.locator('.tab.active', { hasText: 'Migrate to 5.0' }).waitFor()
  })

  await step('a datacenter is renamed in every file that names it', async () => {
    await openFile('frankfurt/fra1/cassandra-rackdc.properties')
    // The code lenses move the lines down when they appear, which would make the click miss.
    await page.locator('.codelens-decoration', { hasText: 'rack rack1' }).first().waitFor()
    await clickWord('frankfurt')
    await page.keyboard.press('F2')
    await page.locator('.rename-box input').fill('berlin')
    await page.keyboard.press('Enter')
    // One question covers every file.
    await page.locator('.monaco-dialog-box', { hasText: 'will not start with a different datacenter name' }).waitFor()
    await picture('rename')
    await page.locator('.monaco-dialog-box .monaco-button', { hasText: /^Rename$/ }).click()
    await word('berlin').waitFor()
    await editor.saveAll()
    const racks = readdirSync(join(folder, 'frankfurt')).map(node =>
      readFileSync(join(folder, 'frankfurt', node, 'cassandra-rackdc.properties'), 'utf8'),
    )
    if (!racks.every(text => text.includes('dc=berlin'))) throw new Error(`not everywhere: ${racks}`)
  })

  await step('foretell.yaml promises something, and is told when it is broken', async () => {
    writeFileSync(
      join(folder, 'foretell.yaml'),
      'assertions:\n  - shop LOCAL_QUORUM from amsterdam survives any 3 nodes\n',
    )
    await openFile('foretell.yaml')
    await problem('survives any 3 nodes').waitFor()
    await picture('promise')
  })

  await step('the server is started again, and its log is shown', async () => {
    await runCommand('Foretell: Restart Server')
    await status('6 nodes in 2 datacenters')
    await runCommand('Foretell: Show Log')
    await page.locator('.panel .part-output, .output-view, .panel', { hasText: 'Foretell' }).first().waitFor()
  })
}
