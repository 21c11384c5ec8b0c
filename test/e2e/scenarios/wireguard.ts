/** Fills in a mesh with completion and a quick fix, and repairs the route of a site gateway. */
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createNetwork, type Files, findHost, mistakes, writeNetwork } from '../../support/gateway-networks.ts'
import type { Stage } from './stage-types.ts'

function writeFiles(folder: string, files: Files): void {
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

export function writePeerlessNodes(folder: string): void {
  const nodes = createNetwork({ shape: 'star', siteCount: 2 }).filter(({ address }) => address)
  for (const { peers } of nodes) peers!.clear()
  writeFiles(folder, writeNetwork(nodes, 'site', false))
}

export function writeBrokenRoute(folder: string): void {
  const hosts = createNetwork({ shape: 'mesh', siteCount: 3 })
  mistakes.missing(findHost(hosts, 'gw-east'), 'gw-west')
  writeFiles(folder, writeNetwork(hosts, 'site', false))
}

async function applyQuickFix({ editor, picture }: Stage, path: string, position: string, title: string): Promise<void> {
  await editor.openFile(path)
  await editor.page.locator('.squiggly-error').first().waitFor()
  await editor.goTo(position)
  await editor.openQuickFix(title)
  await editor.page.locator('.action-widget .monaco-list-row.focused', { hasText: title }).waitFor()
  await picture('light-bulb')
  await editor.page.keyboard.press('Enter')
  await editor.page.locator('.tab.active.dirty').waitFor()
}

async function saveAndRead({ editor, folder, picture }: Stage, path: string): Promise<string> {
  await editor.page.keyboard.press('Control+s')
  await editor.page.locator('.tab.active.dirty').waitFor({ state: 'detached' })
  await picture('saved')
  return readFileSync(join(folder, path), 'utf8')
}

export async function fillInMesh(stage: Stage): Promise<void> {
  const { editor, step, status } = stage
  await status('4 nodes')
  await step('one fix writes all sections of a file, with placeholders', async () => {
    await applyQuickFix(stage, 'east/east1/wg0.conf', '3:14', 'Add the missing peers')
    const text = await saveAndRead(stage, 'east/east1/wg0.conf')
    assert.equal(text.match(/^\[Peer\]$/gm)?.length, 3)
    assert.match(text, /PublicKey = <public-key-of-west2>\nAllowedIPs = 10.99.0.202\/32/)
    await editor.runCommand('View: Focus Problems')
    await editor.page.locator('.markers-panel .monaco-list-row', { hasText: 'unfilled-values' }).first().waitFor()
  })
  await step('completing a section leaves no stray bracket', async () => {
    await editor.openFile('west/west1/wg0.conf')
    await editor.goTo('6:1')
    await editor.page.keyboard.type('[P', { delay: 100 })
    await editor.page.locator('.view-line', { hasText: '[P]' }).waitFor()
    await editor.page.locator('.suggest-widget .monaco-list-row', { hasText: '[Peer] east2' }).click()
    await editor.page.locator('.view-line', { hasText: 'PersistentKeepalive' }).waitFor()
    assert.match(
      await saveAndRead(stage, 'west/west1/wg0.conf'),
      /Endpoint = <address-of-east2>:51820\nPersistentKeepalive = 25\n$/,
    )
  })
}

export async function repairRoute(stage: Stage): Promise<void> {
  await stage.status('6 nodes')
  await stage.step('the fix adds the subnet that a gateway lacks', async () => {
    await applyQuickFix(stage, 'east/gw-east/wg0.conf', '9:16', 'add 10.2.0.0/24')
    await stage.editor.page.locator('.squiggly-error').first().waitFor({ state: 'detached' })
    assert.match(await saveAndRead(stage, 'east/gw-east/wg0.conf'), /AllowedIPs = 10.99.0.3\/32, 10.2.0.0\/24\n/)
  })
}
