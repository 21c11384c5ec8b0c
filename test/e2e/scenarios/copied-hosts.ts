/**
 * One committed host is copied five times. The user types only addresses, racks, keys and an endpoint, and the offered
 * fixes do the rest.
 */

import assert from 'node:assert/strict'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createHosts, writeHostFiles, writeSchema } from '../../support/copied-hosts.ts'
import { commitAll } from '../repository.ts'
import type { Stage } from './stage-types.ts'

const hosts = createHosts(['por1', 'por2', 'por3', 'far1', 'far2', 'far3'])
const [original, ...copies] = hosts

/** The keys are committed and there are no logins, which is not the subject here. */
const ignoreSecurity = 'rules:\n  security: off\n'

export function write(folder: string): void {
  const files = Object.entries(writeHostFiles(original!, hosts)).map(([name, text]) => [`hosts/por1/${name}`, text])
  for (const [path, text] of [...files, ['schema.cql', writeSchema()], ['foretell.yaml', ignoreSecurity]]) {
    mkdirSync(dirname(join(folder, path!)), { recursive: true })
    writeFileSync(join(folder, path!), text!)
  }
}

export async function run({ editor, folder, step, status, picture, verdict, whatIf }: Stage): Promise<void> {
  const { page, openFile, runCommand } = editor
  const problems = page.locator('.markers-panel .monaco-list-row:has(.codicon-error, .codicon-warning)')
  const filter = page.locator('.panel .viewpane-filter input')

  /** The list draws only the rows that fit, so it is filtered meanwhile. */
  const waitForProblem = async (text: string, state: 'visible' | 'detached' = 'visible'): Promise<void> => {
    await filter.fill(text.split(',')[0]!)
    await problems.filter({ hasText: text }).first().waitFor({ state })
    await filter.fill('')
  }

  /** Replaces the rest of a line, from where the saved file has `old`. */
  const retype = async (path: string, old: string, text: string): Promise<void> => {
    const lines = readFileSync(join(folder, 'hosts', path), 'utf8').split('\n')
    const line = lines.findIndex(each => each.includes(old) && !each.includes('seeds'))
    await openFile(`hosts/${path}`)
    await editor.goTo(`${line + 1}:${lines[line]!.indexOf(old) + 1}`)
    await page.keyboard.press('Shift+End')
    await page.keyboard.insertText(text)
    await page.keyboard.press('Control+s')
    await page.locator('.tab.dirty').first().waitFor({ state: 'detached' })
  }

  await step('five copies are one cluster, and each has one error', async () => {
    await editor.waitForComparison()
    for (const { name } of copies) cpSync(join(folder, 'hosts/por1'), join(folder, 'hosts', name), { recursive: true })
    await status('6 nodes in 1 datacenter')
    await runCommand('Problems: Focus on Problems View')
    await waitForProblem('Host far1 is still a copy of por1')
    await openFile('hosts/far1/cassandra.yaml')
    await picture('copied')
    assert.match((await page.locator('#status\\.problems').getAttribute('aria-label'))!, /Errors: 5(?!, Warnings)/)
  })

  await step('the map marks each copy', async () => {
    await editor.showMap()
    await whatIf.locator('.node.faulty').nth(4).waitFor()
    await picture('map')
    assert.equal(await whatIf.locator('.node.faulty').count(), 5)
    await runCommand('View: Close All Editors')
  })

  await step('one typed address gives a quick fix for the others', async () => {
    await retype('far1/cassandra.yaml', original!.address, hosts[3]!.address)
    await waitForProblem('Host far1 is still a copy of por1 in 5 places')
    await openFile('hosts/far1/cassandra.yaml')
    await editor.goTo('3:16')
    await editor.openQuickFix('Finish the files of far1')
    await picture('quick-fix')
    await page.keyboard.press('Enter')

    // It edits the host's other files too, and is not safe for a deployed one.
    await page.locator('.bulk-edit-panel .monaco-list-row', { hasText: 'wg0.conf' }).first().waitFor()
    await picture('preview')
    await page.locator('.bulk-edit-panel .monaco-button', { hasText: 'Apply' }).click()
    await editor.runCommand('Problems: Focus on Problems View')
    await waitForProblem('Host far1 still has the PrivateKey of por1')
    await editor.saveAll()
  })

  await step('Apply fix finishes the other four, and with their own keys they lack only an endpoint', async () => {
    await retype('far1/wg0.conf', original!.privateKey, hosts[3]!.privateKey)
    for (const { name, address, privateKey } of [...hosts.slice(4), ...hosts.slice(1, 3)]) {
      await retype(`${name}/cassandra.yaml`, original!.address, address)
      await runCommand('View: Close All Editors')
      await editor.showMap()
      await whatIf.locator('main[aria-busy="false"] .step.fault').waitFor()
      const others = whatIf.getByRole('button', { name: /more mistakes?$/, expanded: false })
      if (await others.isVisible()) await others.click()

      const fault = whatIf.locator('.step.fault, .other-faults li', { hasText: `Host ${name} is still a copy` })
      await fault.getByRole('button', { name: 'Apply fix' }).scrollIntoViewIfNeeded()
      await picture(`${name}-before-fix`)
      await fault.getByRole('button', { name: 'Apply fix' }).click()
      await page.locator('.bulk-edit-panel .monaco-list-row', { hasText: 'wg0.conf' }).first().waitFor()
      await page.locator('.bulk-edit-panel .monaco-button', { hasText: 'Apply' }).click()
      await page.locator('.bulk-edit-panel').waitFor({ state: 'hidden' })
      await editor.runCommand('Problems: Focus on Problems View')
      await waitForProblem(`Host ${name} still has the PrivateKey of por1`)
      await editor.saveAll()
      await runCommand('View: Close All Editors')
      await retype(`${name}/wg0.conf`, original!.privateKey, privateKey)
    }
    await waitForProblem('PrivateKey of por1', 'detached')
    await waitForProblem('Endpoint is not filled in')
    await picture('keys-done')
  })

  await step('with the endpoint, the racks are left', async () => {
    for (const { name } of copies) await retype(`${name}/wg0.conf`, '<address-of-por1>', original!.endpoint)
    await waitForProblem('not filled in', 'detached')
    await picture('endpoints-done')
  })

  await step('the last rack is offered, and the cluster is healthy', async () => {
    for (const { name, rack } of copies.filter(copy => copy.name !== 'far2' && copy.rack !== 'r1'))
      await retype(`${name}/cassandra-rackdc.properties`, 'r1', rack)
    await waitForProblem('Node far2 has rack=r1, but the racks of porto point to r2')
    await openFile('hosts/far2/cassandra-rackdc.properties')
    await editor.goTo('2:7')
    await editor.openQuickFix('Set rack to r2')
    await picture('rack')
    await page.keyboard.press('Enter')
    await page.locator('.view-line', { hasText: 'rack=r2' }).waitFor()
    await editor.saveAll()

    commitAll(folder)
    await problems.first().waitFor({ state: 'detached' })
    await status('6 nodes in 2 datacenters')
    await editor.showMap()
    await verdict('ok')
    await picture('healthy')
  })
}
