/** A window without a folder, typing key by key, and the hovers of four common mistakes. */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findWholeHover } from './remedies.ts'
import type { Stage } from './stage-types.ts'

const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 2};"
const yaml = `cluster_name: shop
seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: 10.0.0.1 }] }]
concurent_reads: 32
commitlog_sync: batch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
`
const privateKey = Buffer.alloc(32, 72).toString('base64')

/** Returns an empty path, which opens no folder. */
export function writeLooseFiles(folder: string): string {
  writeFileSync(join(folder, 'schema.cql'), schema.replace('shop', 'carts'))
  writeFileSync(join(folder, 'wg0.conf'), `[Interface]\nPrivateKey = ${privateKey}\nAddress = 10.8.0.1/24\n`)
  writeFileSync(join(folder, 'cassandra-rackdc.properties'), 'dc=oslo\nrack=r1\n')
  writeFileSync(join(folder, 'db1.yaml'), yaml)
  return ''
}

export async function withoutFolder({ editor, step, picture, status, whatIf, verdict, folder }: Stage): Promise<void> {
  const { page, runCommand, openFile } = editor
  await step('an untitled CQL buffer starts the server, and its lens opens the map', async () => {
    // The list of languages is filled once, so it must not open before the extension has loaded.
    // Its icon does not show that, because the editor remembers it from the previous window.
    await runCommand('Developer: Show Running Extensions')
    await page.locator('.runtime-extensions-editor .monaco-list-row', { hasText: 'Foretell' }).waitFor()
    await runCommand('View: Close All Editors')
    await runCommand('File: New Untitled Text File')
    await runCommand('Change Language Mode')
    await editor.typeInPalette('CQL')
    await editor.quickInput.locator('.monaco-list-row', { hasText: '(cql)' }).first().click()
    await page.keyboard.insertText(schema)
    await status('Foretell')
    await page.locator('.squiggly-warning').first().waitFor()
    await page.locator('.codelens-decoration a', { hasText: 'Simulate failure…' }).click()
    await verdict('fail', 'shop fails')
    await picture('untitled')
  })
  await step('a single schema has a map of its own', async () => {
    await openFile(join(folder, 'schema.cql'))
    await page.locator('.codelens-decoration a', { hasText: 'fails with one node down' }).waitFor()
    await editor.pickMap()
    await whatIf.locator('.keyspace', { hasText: 'carts' }).waitFor()
    await whatIf.locator('.verdict:not(.pending)', { hasNotText: 'With db1 down' }).waitFor()
  })
  await step('Enter starts a new line after a complete value', async () => {
    await openFile(join(folder, 'wg0.conf'))
    await editor.goTo('4:1')
    await page.keyboard.type('ListenPort = 51820\nMTU = 1420\n', { delay: 120 })
    await page.locator('.view-line', { hasText: /^MTU\s=\s1420$/ }).waitFor()
    await page.locator('.view-line', { hasText: /^ListenPort\s=\s51820$/ }).waitFor()
    await picture('typed')
    await openFile(join(folder, 'cassandra-rackdc.properties'))
    await editor.goTo('3:1')
    await page.keyboard.type('prefer_local=true', { delay: 120 })
    await page.locator('.suggest-widget.visible').waitFor({ state: 'detached' })
    await page.keyboard.type('\n# done')
    await page.locator('.view-line', { hasText: /^prefer_local=true$/ }).waitFor()
  })
  await step('a single or untitled YAML file with a seed provider is checked', async () => {
    const error = page.locator('.editor-group-container.active .squiggly-error')
    await openFile(join(folder, 'db1.yaml'))
    await error.first().waitFor()
    await editor.goTo('3:7')
    await page.keyboard.type('r')
    await error.first().waitFor({ state: 'detached' })
    await runCommand('File: New Untitled Text File')
    await runCommand('Change Language Mode')
    await editor.typeInPalette('YAML')
    await editor.quickInput.locator('.monaco-list-row', { hasText: '(yaml)' }).first().click()
    await page.keyboard.insertText(yaml)
    await error.first().waitFor()
  })
  await step('a word of a description finds its rules', async () => {
    await runCommand('Foretell: Explain Rule…')
    await editor.quickInput.getByText('Select a rule to explain').waitFor()
    await editor.typeInPalette('quorum')
    await editor.quickInput
      .locator('.monaco-list-row', { hasText: /quorum/i })
      .first()
      .waitFor()
    await picture('rules')
  })
}

/** For a copy of samples/two-datacenters. */
const mistakes = [
  ['amsterdam/db3/cassandra-rackdc.properties', 'dc=amsterdam', 'dc=amstredam', 'Did you mean amsterdam?'],
  ['amsterdam/db3/cassandra.yaml', 'GossipingPropertyFileSnitch', 'SimpleSnitch', 'On new nodes only'],
  ['schema.cql', /(?<=shop .*)'amsterdam': 3/, "'amsterdam': 2", 'Restore RF 3'],
  ['amsterdam/db3/wg0.conf', /MTU = \d+/, 'MTU = 1500', 'Help:'],
] as const

export async function helpInView({ editor, step, picture, status, folder, whatIf }: Stage): Promise<void> {
  const { page, runCommand } = editor
  await status('6 nodes')
  await editor.waitForComparison()
  for (const [path, right, wrong, help] of mistakes)
    await step(`the hover of ${wrong} fits`, async () => {
      const original = readFileSync(join(folder, path), 'utf8')
      const text = original.replace(right, wrong)
      assert.notEqual(text, original)
      writeFileSync(join(folder, path), text)
      await editor.openFile(path)
      const lines = text.slice(0, text.indexOf(wrong) + wrong.length).split('\n')
      await editor.goTo(`${lines.length}:${lines.at(-1)!.length}`)
      await page.locator('.squiggly-warning, .squiggly-error').first().waitFor()
      // The comparison adds its lines to the hover.
      await status('HEAD')
      await runCommand('Show or Focus Hover')
      await page.locator('.monaco-hover', { hasText: help }).first().waitFor()
      await picture(path.split('.').at(-1)!)
      const hover = await findWholeHover(page, help)
      if (path.endsWith('.properties')) {
        await hover.getByText(/^Details/).click()
        await whatIf.getByText('only if you decommission it').first().waitFor()
        await picture('details')
      }
      await runCommand('View: Close All Editors')
      writeFileSync(join(folder, path), original)
      await page.locator('.statusbar-item', { hasText: 'HEAD' }).waitFor({ state: 'hidden' })
    })
}
