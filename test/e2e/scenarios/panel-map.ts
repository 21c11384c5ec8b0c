/** The panel's map under a real mouse and keyboard, at the size that it has beside an editor. Takes the guide's pictures. */
import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Locator } from 'playwright-core'
import { type Host, writeNetwork } from '../../support/gateway-networks.ts'
import { measure } from '../measure.ts'
import type { Stage } from './stage-types.ts'

const schema = `CREATE KEYSPACE sessions WITH replication = {'class': 'NetworkTopologyStrategy', 'vienna': 3, 'zurich': 2};
CREATE KEYSPACE tickets WITH replication = {'class': 'NetworkTopologyStrategy', 'vienna': 3, 'zurich': 3};
CREATE TABLE sessions.logins (id uuid PRIMARY KEY, name text) WITH gc_grace_seconds = 86400;
`

/** Two datacenters of three nodes in a full mesh. With `isPeerMissing`, the file of zrh2 lacks vie3. */
function createFiles(isPeerMissing: boolean): ReadonlyMap<string, string> {
  const nodes = Object.entries({ vienna: 'vie', zurich: 'zrh' }).flatMap(([site, prefix], index) =>
    [1, 2, 3].map(rack => ({ name: `${prefix}${rack}`, site, rack, id: 10 * (index + 1) + rack })),
  )
  const hosts = nodes.map((node): Host => {
    const peers = new Map(nodes.filter(other => other !== node).map(({ name, id }) => [name, [`10.99.0.${id}/32`]]))
    if (isPeerMissing && node.name === 'zrh2') peers.delete('vie3')
    return { ...node, address: `10.99.0.${node.id}`, peers }
  })

  const files = writeNetwork(hosts).set('schema.cql', schema)
  for (const { name, site, rack } of nodes)
    files.set(`${site}/${name}/cassandra-rackdc.properties`, `dc=${site}\nrack=r${rack}\n`)
  return files
}

export function writeMesh(folder: string): void {
  for (const [path, text] of createFiles(false)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

async function openAlone({ editor, status, whatIf }: Stage, nodes: string): Promise<void> {
  await status(nodes)
  // The first comparison with HEAD makes an open panel simulate again.
  await editor.waitForComparison()
  await editor.runCommand('View: Toggle Primary Side Bar Visibility')
  await editor.showMap()
  await whatIf.locator('.scorecard .kind').first().waitFor()
}

/** Unlike a locator's own click, a click at this point neither scrolls nor follows an element that moves. */
async function findCenter(element: Locator): Promise<readonly [number, number]> {
  const { x, y, width, height } = await measure(element)
  return [x + width / 2, y + height / 2]
}

/** `checkAccessibility` runs axe on the open panel, and ends in the dark theme. */
export async function useMap(stage: Stage, checkAccessibility: () => Promise<void>): Promise<void> {
  await useMouse(stage)
  await useKeyboard(stage)
  await findMissingPeer(stage, checkAccessibility)
}

async function useMouse(stage: Stage): Promise<void> {
  const { editor, step, picture, pictureOfPanel, resizePanel, verdict, whatIf } = stage
  const { mouse } = editor.page
  const node = whatIf.getByRole('button', { name: /^node zrh1/ })

  await step('a node fails, and a phase of the timeline gives its advice', async () => {
    await openAlone(stage, '6 nodes in 2 datacenters')
    await resizePanel(1040, 760)
    await node.click()
    await verdict('fail', 'With zrh1 down, sessions fails in zurich')
    await pictureOfPanel('panel-with-remedy')

    const phase = whatIf.locator('.phase').getByRole('button', { name: /^Repair/ })
    await resizePanel(1040, 820)
    await phase.click()
    await whatIf.locator('.advice', { hasText: 'repair' }).waitFor()
    await pictureOfPanel('panel-timeline')
    await phase.click()
  })

  await step('at 546 × 508, the failed node and the whole timeline are visible without scrolling', async () => {
    await resizePanel(546, 508)
    await whatIf.locator('.panel.narrow').waitFor()
    await picture('beside-an-editor')

    const frame = await measure(editor.page.locator('iframe.webview.ready'))
    assert.equal((await measure(whatIf.locator('main'))).y, frame.y, 'the panel has scrolled')
    for (const element of [node, whatIf.locator('.phases')]) {
      const { x, y, width, height } = await measure(element)
      const [right, bottom] = [x + width - frame.x, y + height - frame.y]
      assert.ok(right <= 546 && bottom <= 508, `${element} ends at ${right}, ${bottom}`)
    }
  })

  await step('two clicks at one position raise a stepper twice', async () => {
    const factor = whatIf.getByRole('textbox', { name: 'RF in zurich' })
    const position = await findCenter(whatIf.getByRole('button', { name: 'Raise RF in zurich' }))

    // The first answer changes the verdict and the next steps, which must not move the button.
    await mouse.click(...position)
    await verdict('ok', 'TRIAL')
    assert.equal(await factor.inputValue(), '3')
    await mouse.click(...position)
    await verdict('fail', 'RF 4 in zurich')
    assert.equal(await factor.inputValue(), '4')
    await picture('raised-twice')

    await whatIf.getByRole('button', { name: 'End trial' }).click()
    await verdict('fail', 'With zrh1 down, sessions fails in zurich')
    await whatIf.getByRole('button', { name: 'Reset' }).click()
    await verdict('warn', 'AT RISK')
  })

  await step('a click on a line cuts that tunnel', async () => {
    // This line runs straight between the two nodes, and no other crosses its middle.
    const [left, right] = [await measure(whatIf.locator('[data-host="vie1"]')), await measure(node)]
    await mouse.click((left.x + left.width + right.x) / 2, left.y + left.height / 2)
    await verdict('ok', 'With tunnel vie1/zrh1 cut')
    await picture('cut-tunnel')

    await whatIf.getByRole('button', { name: 'tunnel vie1 – zrh1, cut' }).click()
    await verdict('warn', 'AT RISK')
  })
}

async function useKeyboard({ editor, step, verdict, whatIf }: Stage): Promise<void> {
  const { keyboard } = editor.page
  const press = async (key: string, focused: string) => {
    await keyboard.press(key)
    await whatIf.locator(`${focused}:focus`).waitFor()
  }

  await step('the arrow keys reach a node, and Space takes it down', async () => {
    await whatIf.getByRole('button', { name: /^node vie1/ }).focus()
    await press('ArrowDown', '[data-host="vie2"]')
    await press('ArrowRight', '[data-host="zrh2"]')
    await keyboard.press('Space')
    await verdict('fail', 'With zrh2 down')
  })

  await step('Tab visits each region once, and returns to the node', async () => {
    await whatIf.locator('.toolbar [tabindex="0"]').focus()
    for (const region of ['.verdict ', '.scorecard ', '.invitation ', '.map [data-host="zrh2"]', '.steps ', '.tabs '])
      await press('Tab', region)
    assert.equal(await whatIf.locator('.tabs :is(button, input, select, summary):not([tabindex="-1"])').count(), 1)
  })

  await step('Escape closes a menu, and its button has the focus again', async () => {
    await whatIf.getByRole('button', { name: 'More commands' }).focus()
    await press('Enter', '[role="dialog"] ')
    await press('Escape', '.commands > button')
    await whatIf.getByRole('dialog').waitFor({ state: 'detached' })

    await whatIf.getByRole('button', { name: 'Reset' }).click()
    await verdict('warn', 'AT RISK')
  })
}

async function findMissingPeer(stage: Stage, checkAccessibility: () => Promise<void>): Promise<void> {
  const { editor, folder, step, pictureOfPanel, verdict, whatIf } = stage
  const path = 'zurich/zrh2/wg0.conf'
  const mark = whatIf.getByRole('button', { name: /^tunnel zrh2 – vie3, broken/ })

  await step('a missing peer is marked', async () => {
    // With RF 3, the peer is the only fault.
    writeFileSync(join(folder, 'schema.cql'), schema.replace("'zurich': 2", "'zurich': 3"))
    await verdict('ok')

    writeFileSync(join(folder, path), createFiles(true).get(path)!)
    await mark.waitFor()
    await whatIf.locator('main[aria-busy="false"] .verdict:not(.pending)').waitFor()
    assert.equal(await whatIf.locator('.tunnel-mark').count(), 1)
    await pictureOfPanel('missing-peer')
  })
  await checkAccessibility()

  await step('the mark opens the file that lacks the peer', async () => {
    await mark.click()
    await editor.page.locator('.tab.active', { hasText: 'wg0.conf' }).waitFor()
    await editor.page.locator('.monaco-breadcrumbs', { hasText: 'zrh2' }).waitFor()
  })
}

/** Runs on two datacenters of twenty nodes. */
export async function loseRackOfForty(stage: Stage): Promise<void> {
  const { step, pictureOfPanel, resizePanel, verdict, whatIf } = stage
  await step('each of forty nodes is drawn, and a rack takes its seven down', async () => {
    await openAlone(stage, '40 nodes')
    await resizePanel(1040, 670)
    await whatIf.getByRole('button', { name: 'rack r2 of dc1' }).click()
    await verdict('ok', 'rack r2')
    assert.equal(await whatIf.locator('.node').count(), 40)
    assert.equal(await whatIf.locator('.node.down').count(), 7)
    await pictureOfPanel('panel-forty')
  })
}
