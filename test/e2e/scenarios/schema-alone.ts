/** Folders that lack nodes: a schema alone, a schema for developers, and a script without a keyspace. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findWholeHover } from './remedies.ts'
import type { Stage } from './stage-types.ts'

const schema = `CREATE KEYSPACE shop WITH replication = {
  'class': 'NetworkTopologyStrategy',
  'paris': 2, 'lyon': 2
};
`

export const writeSchema = (folder: string): void => writeFileSync(join(folder, 'schema.cql'), schema)

export async function schemaAlone({ editor, step, picture, status, verdict, whatIf }: Stage): Promise<void> {
  const { page, openFile, goTo, runCommand } = editor
  await step('the warning is on the 2', async () => {
    await status('Foretell')
    await openFile('schema.cql')
    await page.locator('.squiggly-warning').first().waitFor()
    assert.equal(await page.locator('.squiggly-warning').count(), 1)
    await goTo('3:12')
    await runCommand('Show or Focus Hover')
    await page.locator('.monaco-hover', { hasText: 'fails when one node is down' }).first().waitFor()
    await picture('warning')
    await page.keyboard.press('Escape')
  })
  await step('the hover of the keyspace says that the nodes are assumed, and fits', async () => {
    await goTo('1:19')
    await runCommand('Show or Focus Hover')
    await findWholeHover(page, 'Foretell assumed that')
    await picture('hover')
    await page.keyboard.press('Escape')
  })
  await step('the lens leads to the map, with the failure and the nodes marked as assumed', async () => {
    await page.locator('.codelens-decoration a', { hasText: 'fails with one node down' }).click()
    await verdict('fail', 'of the data')
    await whatIf.getByRole('button', { name: /^node db4/ }).waitFor()
    assert.equal(await whatIf.locator('.node.assumed').count(), 4)
    await picture('map')
  })
  await step('RF 3 can be tried, and its plan asks for three nodes', async () => {
    await whatIf.getByRole('button', { name: 'Try it' }).first().click()
    await verdict('ok', 'TRIAL')
    await picture('trying')
    await whatIf.getByRole('button', { name: 'Open the plan' }).click()
    const plan = page.frameLocator('iframe.webview.ready').last().frameLocator('iframe#active-frame')
    await plan.getByText('Datacenter paris must have at least 3 nodes').first().waitFor({ state: 'attached' })
    await picture('plan')
  })
}

export const writeTable = (folder: string): void =>
  writeFileSync(join(folder, 'tables.cql'), 'CREATE TABLE seats (id int PRIMARY KEY);\n')

export async function nothingToSimulate({ editor, step, picture, status, whatIf }: Stage): Promise<void> {
  await step('without a cluster or a keyspace, the panel offers a sketch and a new cluster', async () => {
    await status('Foretell')
    await editor.openFile('tables.cql')
    await editor.runCommand('Foretell: Simulate Failure…')
    await whatIf.getByRole('button', { name: 'New cluster…' }).waitFor()
    await picture('empty')
    await whatIf.getByRole('button', { name: 'Try a sketch' }).click()
    await whatIf.getByRole('button', { name: /^node db6/ }).waitFor()
  })
}

export const writeDevelopmentSchema = (folder: string): void =>
  writeFileSync(join(folder, 'schema.cql'), schema.replace("'paris': 2, 'lyon': 2", "'datacenter1': 1"))

export async function askAboutProduction({ editor, step, picture, status, verdict, whatIf }: Stage): Promise<void> {
  await step('with RF 1, the command offers layouts for production', async () => {
    await status('Foretell')
    await editor.openFile('schema.cql')
    await editor.runCommand('Foretell: Simulate Failure…')
    await editor.page.locator('.quick-input-list .monaco-list-row', { hasText: 'Two datacenters' }).click()
    await whatIf.getByRole('button', { name: /^datacenter west/ }).click()
    await verdict('ok', 'With west down')
    await picture('map')
  })
}

export async function stateTheCluster(stage: Stage): Promise<void> {
  const { editor, step, picture, status, verdict, whatIf, folder } = stage
  const { page, openFile, goTo, runCommand } = editor
  await step('stated nodes reach the status bar, and their key has a hover', async () => {
    await status('Foretell')
    const sites = ['paris', 'lyon'].map(name => `  ${name}: { nodes: 6, racks: 3 }\n`)
    writeFileSync(join(folder, 'foretell.yaml'), `datacenters:\n${sites.join('')}`)
    await status('12 nodes')
    await openFile('foretell.yaml')
    await goTo('2:24')
    await runCommand('Show or Focus Hover')
    await findWholeHover(page, 'racks')
    await picture('hover')
    await page.keyboard.press('Escape')
  })
  await step('the map has the stated nodes', async () => {
    await openFile('schema.cql')
    await page.locator('.codelens-decoration a', { hasText: 'fails' }).click()
    await whatIf.getByRole('button', { name: /^node lyon-6/ }).waitFor()
    await verdict('fail')
    await picture('map')
  })
}
