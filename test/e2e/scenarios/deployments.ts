/** Compose, K8ssandra and Ansible workspaces, and a project that has nothing to do with Cassandra. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { waitUntil } from '../wait-until.ts'
import { findIcon } from './cluster-view.ts'
import { unrelatedFiles, writeK8ssandra } from './deployment-workspaces.ts'
import type { Stage } from './stage-types.ts'

const statusItemSelector = '.statusbar-item[id^="foretell."]'

const countServers = (extensions: string) =>
  execFileSync('ps', ['-A', '-ww', '-o', 'args='], { encoding: 'utf8' })
    .split('\n')
    .filter(line => line.includes(extensions) && line.includes('server.cjs')).length

const findProblem = ({ editor }: Stage, text: string) =>
  editor.page.locator('.markers-panel-container .monaco-list-row', { hasText: text }).first()
const findLens = ({ editor }: Stage, text: string) =>
  editor.page.locator('.codelens-decoration a', { hasText: text }).first()

/** Opens no file and runs no Foretell command before the server has started. */
async function checkStart(stage: Stage, problem: string): Promise<void> {
  await stage.step('the extension starts by itself and lists the findings', async () => {
    await stage.status('3 nodes in 1 datacenter')
    await stage.editor.runCommand('Problems: Focus on Problems View')
    await findProblem(stage, problem).waitFor()
  })
}

async function checkHover({ editor, picture }: Stage, position: string, text: string): Promise<void> {
  await editor.goTo(position)
  await editor.runCommand('Show or Focus Hover')
  await editor.page.locator('.monaco-hover', { hasText: text }).first().waitFor()
  await picture('hover')
  await editor.page.keyboard.press('Escape')
}

/** Applies a quick fix, waits until the finding is gone, and returns the saved file. */
async function applyFix(stage: Stage, fix: { path: string; position: string; title: string; problem: string }) {
  const { page, goTo, openQuickFix } = stage.editor
  await goTo(fix.position)
  await openQuickFix(fix.title)
  await stage.picture('fix')
  await page.keyboard.press('Enter')
  await findProblem(stage, fix.problem).waitFor({ state: 'detached' })
  await page.keyboard.press('Control+S')
  await page.locator('.tab.dirty').waitFor({ state: 'detached' })
  return readFileSync(join(stage.folder, fix.path), 'utf8')
}

async function checkKeyboardSimulation(
  { editor, step, whatIf, picture }: Stage,
  node: string,
  label = node,
): Promise<void> {
  const { page, quickInput } = editor
  await step('a failure is simulated with the keyboard alone', async () => {
    await page.keyboard.press('F1')
    await quickInput.locator('input:focus').waitFor()
    await page.keyboard.type('Foretell: Simulate Failure')
    await quickInput.locator('.monaco-list-row.focused', { hasText: 'Foretell: Simulate Failure…' }).waitFor()
    await page.keyboard.press('Enter')
    await quickInput.locator('.monaco-list-row.focused', { hasText: 'Open the map' }).waitFor()
    await page.keyboard.press('Enter')
    await whatIf.locator('.verdict:not(.pending)').waitFor()
    const pressUntil = async (key: string, selector: string) => {
      for (let count = 0; count < 20 && (await whatIf.locator(selector).count()) === 0; count++)
        await page.keyboard.press(key)
    }
    await pressUntil('Tab', '.map :focus')
    await pressUntil('ArrowDown', `.rack:has([data-host="${node}"]) :focus`)
    await pressUntil('ArrowRight', `[data-host="${node}"]:focus`)
    await page.keyboard.press('Space')
    await whatIf.locator('.verdict', { hasText: `With ${label} down` }).waitFor()
    await picture('keyboard')
  })
}

/** Runs in the folder of `writeCompose`. */
export async function composeWorkspace(stage: Stage): Promise<void> {
  const { editor, step, verdict } = stage
  const [path, problem] = ['deploy/stack.yml', 'does not read CASSANDRA_NUM_TOKEN']
  await checkStart(stage, problem)
  await step('the Compose file has lenses, a hover and a fix', async () => {
    await editor.openFile(path)
    await findLens(stage, 'Simulate outage of node lon1').waitFor()
    await checkHover(stage, '4:6', 'on lon1, lon2 and lon3')
    const saved = await applyFix(stage, {
      path,
      position: '6:6',
      title: 'Rename the variable to CASSANDRA_NUM_TOKENS',
      problem,
    })
    assert.match(saved, /^ {2}CASSANDRA_NUM_TOKENS: 16$/m)
  })
  await step('the lens of a service simulates its outage', async () => {
    await findLens(stage, 'Simulate outage of node lon1').click()
    await verdict('ok', 'With lon1 down')
    // The map opens again with the question that it was left with.
    await stage.whatIf.getByRole('button', { name: 'Reset' }).click()
    await stage.whatIf.locator('.verdict:not(.pending)', { hasNotText: 'With lon1 down' }).waitFor()
    await editor.runCommand('View: Close All Editors')
  })
  await checkKeyboardSimulation(stage, 'lon2')
}

/** Runs in the folder of `writeK8ssandra`. */
export async function k8ssandraWorkspace(stage: Stage): Promise<void> {
  const [path, problem] = ['deploy/cluster.yaml', 'concurrent_reeds']
  await checkStart(stage, problem)
  await stage.step('the manifest has a lens, a hover and a fix', async () => {
    await stage.editor.openFile(path)
    await findLens(stage, 'Simulate outage of one of these 3 nodes').waitFor()
    await checkHover(stage, '10:12', 'Sets the number of tokens')
    const saved = await applyFix(stage, { path, position: '11:12', title: 'Rename to concurrent_reads', problem })
    assert.match(saved, /^ {8}concurrent_reads: 64$/m)
  })
  await checkKeyboardSimulation(stage, 'shop-london-r2-sts-0', 'london-r2-sts-0')
}

/** Runs in a folder with the files of `writeCompose` and `writeK8ssandra`. */
export async function typeNewKeys(stage: Stage): Promise<void> {
  const { editor, step, status, picture } = stage
  const { page } = editor
  const files = [
    {
      path: 'deploy/stack.yml',
      at: '5:99',
      typed: 'MAX_HE',
      key: 'MAX_HEAP_SIZE',
      value: '4G',
      lens: 'node lon1',
      problem: 'does not read CASSANDRA_NUM_TOKEN',
    },
    {
      path: 'deploy/cluster.yaml',
      at: '10:99',
      typed: 'concurrent_wr',
      key: 'concurrent_writes',
      value: '64',
      lens: 'these 3 nodes',
      problem: 'concurrent_reeds',
    },
  ]
  await status('6 nodes')
  await findIcon(page).click()
  await editor.runCommand('Problems: Focus on Problems View')
  const staleItem = page.locator(statusItemSelector, { hasText: 'from before the edit' })
  for (const { path, at, typed, key, value, lens, problem } of files)
    await step(`a half-typed key in ${path} keeps the analysis, and opens the completion`, async () => {
      await editor.openFile(path)
      await findLens(stage, lens).waitFor()
      await editor.goTo(at)
      await page.keyboard.press('Enter')
      for (const letter of typed) {
        await page.keyboard.type(letter, { delay: 100 })
        await staleItem.filter({ hasText: '6 nodes' }).waitFor()
      }
      await findProblem(stage, 'cannot read this file').waitFor()
      await findProblem(stage, problem).waitFor()
      await findLens(stage, lens).waitFor()
      await page.locator('.suggest-widget .monaco-list-row.focused', { hasText: key }).waitFor()
      await picture('half-typed')
      await page.keyboard.press('Tab')
      await page.keyboard.type(value)
      await page.locator('.view-line', { hasText: new RegExp(`${key}:\\s${value}`) }).waitFor()
      await staleItem.waitFor({ state: 'detached' })
      await page.keyboard.press('Control+S')
      await page.locator('.tab.dirty').waitFor({ state: 'detached' })
    })
}

/** Runs in the folder of `writeAnsible`. */
export async function ansibleWorkspace(stage: Stage): Promise<void> {
  const { editor, folder, step } = stage
  const [path, problem] = ['inventory/group_vars/db.yml', 'GossipingPropertyFileSnich']
  await checkStart(stage, '16 tokens per node, picked at random')
  await step('the findings follow group_vars, on disk and while typing', async () => {
    writeFileSync(join(folder, path), readFileSync(join(folder, path), 'utf8').replace('Snitch', 'Snich'))
    await findProblem(stage, problem).waitFor()
    await editor.openFile(path)
    await editor.goTo('4:11')
    await editor.page.keyboard.type('000')
    await findProblem(stage, '16000').waitFor()
    for (let i = 0; i < 3; i++) await editor.page.keyboard.press('Backspace')
    await findProblem(stage, '16000').waitFor({ state: 'detached' })
  })
  await step('group_vars has a hover and a fix, and the inventory has lenses', async () => {
    await checkHover(stage, '4:3', 'num_tokens: 16')
    const title = 'Replace the unknown class name with GossipingPropertyFileSnitch'
    assert.match(await applyFix(stage, { path, position: '3:15', title, problem }), /^snitch: \w+Snitch$/m)
    await editor.openFile('inventory/hosts')
    await findLens(stage, 'Simulate outage of node lon3').waitFor()
  })
  await checkKeyboardSimulation(stage, 'lon3')
}

/** Runs in the folder of `writeUnrelatedProject`. It counts all servers, so it waits for those of earlier scenarios. */
export async function unrelatedProject({ editor, folder, step, status, picture }: Stage): Promise<void> {
  const { page, openFile, runCommand, extensions } = editor
  await step('an unrelated project shows nothing and starts no server', async () => {
    await waitUntil('the end of earlier servers', () => countServers(extensions) === 0)

    // The absence proves nothing until the extension is active.
    await runCommand('Developer: Show Running Extensions')
    await page.locator('.runtime-extensions-editor .monaco-list-row', { hasText: 'Foretell' }).waitFor()
    await runCommand('View: Close All Editors')
    for (const path of Object.keys(unrelatedFiles)) await openFile(path)
    await picture('quiet')
    assert.equal(await page.locator(statusItemSelector).count(), 0)
    assert.equal(await page.locator('.activitybar').getByRole('tab', { name: 'Foretell' }).count(), 0)
    assert.equal(await page.locator('.codelens-decoration, .squiggly-error, .notification-toast').count(), 0)
    assert.equal(countServers(extensions), 0)
  })
  await step('the server starts when a folder with a manifest appears', async () => {
    // The folder arrives in one piece, so the editor reports only the folder.
    writeK8ssandra(`${folder}-later`)
    renameSync(`${folder}-later`, join(folder, 'manifests'))
    await status('3 nodes')
    await status('HEAD')
    assert.equal(await page.locator(statusItemSelector).count(), 2)
    assert.equal(countServers(extensions), 1)
  })
}

export async function mereName({ editor, folder, step, status }: Stage): Promise<void> {
  const { page, openFile, runCommand, extensions } = editor
  await step('a person named Cassandra starts the server, which shows nothing', async () => {
    const earlier = countServers(extensions)
    writeFileSync(join(folder, 'people.yaml'), 'name: Cassandra Jones\n')
    await openFile('people.yaml')
    await waitUntil('the server', () => countServers(extensions) > earlier)
    await runCommand('View: Close All Editors')
    for (const path of Object.keys(unrelatedFiles)) await openFile(path)
    assert.equal((await page.locator(statusItemSelector).count()) + (await findIcon(page).count()), 0)
  })
  await step('the icon and the status come with the first manifest', async () => {
    writeK8ssandra(folder)
    await status('3 nodes')
    await findIcon(page).waitFor()
  })
}
