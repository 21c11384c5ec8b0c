/** The what-if panel: its scorecard, failures by mouse and by keyboard, edits beside it, and pasted output. */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { measure } from '../measure.ts'
import { findIcon } from './cluster-view.ts'
import type { Stage } from './stage-types.ts'

/** Gives a copy of samples/two-datacenters clients that need both datacenters. */
export function writeQuorumClients(folder: string): void {
  const path = join(folder, 'foretell.yaml')
  const version = /^cassandra:.*\n/m.exec(readFileSync(path, 'utf8'))![0]
  writeFileSync(
    path,
    `${version}workloads:\n  - { keyspace: shop, read: QUORUM, write: QUORUM, clients: [amsterdam] }\n`,
  )
}

export async function networkFailures(stage: Stage): Promise<void> {
  const { editor, step, picture, status, verdict, whatIf } = stage
  const { page, runCommand } = editor
  const link = whatIf.getByRole('button', { name: /^link amsterdam – frankfurt/ })
  const expectCutLink = async () => {
    await verdict('fail', 'With link amsterdam/frankfurt cut')
    await whatIf.locator('.count', { hasText: '3 reachable in the cluster, 4 needed' }).first().waitFor()
    await whatIf.locator('.link.cut').waitFor()
  }
  const expectAllUp = () => verdict('warn', 'AT RISK')

  await step('the panel opens on the weakest point, and a button of the scorecard plays its failure', async () => {
    await status('6 nodes in 2 datacenters')
    await runCommand('View: Toggle Primary Side Bar Visibility')
    await editor.showMap()
    await expectAllUp()
    await picture('scorecard')
    await whatIf.locator('.scorecard .fail[data-kind="link"]').click()
    await expectCutLink()
  })
  await step('a link is restored and cut by mouse', async () => {
    await link.click()
    await expectAllUp()
    await link.click()
    await expectCutLink()
    await picture('link')
    await link.click()
    await expectAllUp()
  })
  await step('a link is cut and restored by keyboard', async () => {
    await whatIf.getByRole('button', { name: 'Raise RF in amsterdam' }).press('ArrowRight')
    await link.and(whatIf.locator(':focus')).waitFor()
    await page.keyboard.press('Space')
    await expectCutLink()
    await page.keyboard.press('Enter')
    await expectAllUp()
  })
  await step('a tunnel that is cut in the menu is marked between its ends, and its mark restores it', async () => {
    await whatIf.getByRole('button', { name: '15 WireGuard tunnels' }).click()
    await whatIf.getByRole('dialog').getByRole('button', { name: 'tunnel db1 – db4' }).click()
    await verdict('fail', 'time out')
    await whatIf.getByRole('button', { name: /^1 cut,/ }).waitFor()
    await page.keyboard.press('Escape')
    await whatIf.getByRole('dialog').waitFor({ state: 'detached' })
    await picture('tunnel')

    await stage.resizePanel(546, 508)
    await whatIf.locator('.panel.narrow').waitFor()
    await picture('tunnel-narrow')
    const [row, count] = [whatIf.locator('.quorum').first(), whatIf.locator('.count').first()]
    assert.ok((await measure(count)).height <= (await measure(row)).height, 'the long count overflows its row')

    await whatIf.getByRole('button', { name: 'tunnel db1 – db4, cut' }).click()
    await expectAllUp()
  })
}

/** Runs in samples/lost-quorum. */
export async function lostQuorum({ editor, step, picture, status, verdict, whatIf }: Stage): Promise<void> {
  await step('the panel shows the quorum that a node failure breaks, and its replicas', async () => {
    await status('6 nodes in 2 datacenters')
    await editor.showMap()
    await whatIf.getByRole('button', { name: /^node db1/ }).click()
    await verdict('fail', 'With db1 down, carts fails in east')

    const east = whatIf.locator('.card[data-datacenter="east"]')
    await east.locator('.count', { hasText: '1 replica up, 2 needed' }).waitFor()
    await east.locator('.clients .sign.fail').waitFor()
    assert.equal(await east.locator('.node.replica').count(), 2)
  })
  await step('a selected result of another level has its reason', async () => {
    await whatIf.getByRole('tab', { name: 'Levels' }).click()
    await whatIf.getByRole('button', { name: /^QUORUM from west/ }).click()
    await whatIf.locator('.because', { hasText: /\bQUORUM needs 3/ }).waitFor()
    await picture('levels')
  })
}

/** Runs in samples/lost-quorum. */
export async function editBesidePanel({ editor, step, picture, status, verdict, whatIf }: Stage): Promise<void> {
  const { page, runCommand, openFile, goTo, quickInput, typeInPalette } = editor
  const raiseFactor = async (column: number) => {
    await goTo(`5:${column}`)
    await page.keyboard.press('Delete')
    await page.keyboard.type('3')
  }
  await step('the palette finds commands by the words that users try', async () => {
    await status('6 nodes in 2 datacenters')
    await page.keyboard.press('F1')
    for (const word of ['simulate', 'outage', 'error', 'plan', 'new cluster', 'lesson']) {
      await typeInPalette(`>${word}`)
      await quickInput.locator('.monaco-list-row', { hasText: 'Foretell:' }).filter({ hasText: word }).first().waitFor()
    }
    await page.keyboard.press('Escape')
  })
  await step('the lens opens the weakest failure beside the file', async () => {
    await runCommand('View: Toggle Primary Side Bar Visibility')
    await openFile('schema.cql')
    await page.locator('.codelens-decoration a', { hasText: 'one node down' }).click()
    await verdict('fail', 'With db1 down')
    assert.equal(await page.locator('.editor-group-container').count(), 2)
    await page.locator('.editor-group-container.active .tab.active', { hasText: 'schema.cql' }).waitFor()
    await picture('beside')
  })
  await step('the panel follows the edits, and is green once both datacenters are fixed', async () => {
    await raiseFactor(87)
    await verdict('fail', 'With db4 down')
    await raiseFactor(98)
    await verdict('ok', 'With db4 down')
    await page.keyboard.press('Control+S')
    await page.locator('.tab.dirty').waitFor({ state: 'detached' })
  })
  await step('the export commands are in one menu', async () => {
    await whatIf.getByRole('button', { name: 'More commands' }).click()
    await picture('menu')
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await whatIf.getByRole('button', { name: 'Copy as Markdown' }).click()
    await whatIf.getByRole('button', { name: 'Copy as Markdown' }).waitFor({ state: 'hidden' })
  })
}

/** Runs in an empty folder. */
export async function pasteWithDownNode({ editor, step, whatIf }: Stage): Promise<void> {
  const { page, runCommand, quickInput, typeInPalette } = editor
  const output = formatStatus(createRunningNodes(['UN', 'DN', 'UN', 'UN', 'UN', 'UN']))
  await step('without a cluster, the palette offers no simulation', async () => {
    // An open palette does not list commands that are registered later.
    await findIcon(page).waitFor()
    await page.keyboard.press('F1')
    await typeInPalette('>Foretell: S')
    await quickInput.locator('.monaco-list-row', { hasText: 'Foretell: Show Log' }).waitFor()
    assert.equal(await quickInput.locator('.monaco-list-row', { hasText: 'Simulate Failure' }).count(), 0)
    await page.keyboard.press('Escape')
  })
  await step('nodes whose restart breaks a quorum differ from those that are unproven', async () => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(output)})`)
    await runCommand('Foretell: Diagnose Error or nodetool Output')
    await whatIf.getByRole('button', { name: /^node 10\.1\.0\.5.*not known to be safe/ }).waitFor()
    assert.equal(await whatIf.locator('.node.unsafe').count(), 4)
  })
}

/** Continues `pasteWithDownNode`. */
export async function enterReplication({ editor, folder, step, picture, whatIf }: Stage): Promise<void> {
  await step('an entered replication settles the restarts', async () => {
    const field = whatIf.getByRole('textbox', { name: /^RF/ }).first()
    await field.fill('3')
    await field.press('Enter')
    await whatIf.locator('.node.unproven').waitFor({ state: 'detached' })
    assert.equal(await whatIf.locator('.node.unsafe').count(), 4)
    await picture('settled')
  })
  await step('the panel saves the report', async () => {
    await whatIf.getByRole('button', { name: 'More commands' }).click()
    await whatIf.getByRole('button', { name: 'Save as HTML…' }).click()
    await editor.quickInput.locator('.monaco-list-row', { hasText: '..' }).first().waitFor()
    await editor.quickInput.getByRole('button', { name: 'OK' }).click()
    await editor.page.locator('.notification-list-item', { hasText: 'was saved' }).waitFor()
    assert.match(readFileSync(join(folder, 'what-if.html'), 'utf8'), /10\.1\.0\.2 down now/)
  })
}
