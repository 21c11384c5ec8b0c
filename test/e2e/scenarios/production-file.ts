/** One long cassandra.yaml of a larger cluster, with passwords, gets a plain first answer. */

import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { usePlans } from './plan-tab.ts'
import type { Stage } from './stage-types.ts'

export function write(folder: string): void {
  const comments = '# A comment, as in the file that Cassandra ships.\n'.repeat(190)
  const settings = readFileSync('samples/two-datacenters/amsterdam/db1/cassandra.yaml', 'utf8')
  writeFileSync(join(folder, 'cassandra.yaml'), settings.replace('listen_address', `${comments}$&`))
}

export async function run(stage: Stage): Promise<void> {
  const { editor, step, picture, status, whatIf } = stage
  const { page, quickInput } = editor
  const { answer, read, pictureAtBothWidths } = usePlans(stage)
  const verdict = whatIf.locator('main[aria-busy="false"] .verdict')

  const chooseLayout = async (title: string): Promise<void> => {
    await editor.openFile('cassandra.yaml')
    await page.locator('.codelens-decoration a', { hasText: 'Simulate failure…' }).click()
    await quickInput.locator('.monaco-list-row', { hasText: title }).click()
  }

  await step('the lens is on the first screen, and the verdict starts with the replicas', async () => {
    await status('at least 4 nodes')
    await chooseLayout('Two datacenters')
    await whatIf.getByRole('button', { name: /^datacenter west/ }).click()
    await verdict
      .filter({ hasText: /With west down, LOCAL_QUORUM survives, but logins may fail.*2 of the 3 replicas/ })
      .waitFor()
    assert.doesNotMatch(await verdict.innerText(), /system_auth/)
    await pictureAtBothWidths('two-datacenters')
  })

  await step('the lines for foretell.yaml keep that layout, under its real names', async () => {
    await whatIf.getByRole('button', { name: 'Complete foretell.yaml…' }).click()
    await answer('name of datacenter east', 'amsterdam')
    await answer('name of datacenter west', 'frankfurt')
    await answer('name of the keyspace', 'orders')
    await page.locator('.view-line', { hasText: /amsterdam:\s3,\sfrankfurt:\s3/ }).waitFor()
    assert.equal(await page.locator('.view-line', { hasText: /<DATACENTER>|<KEYSPACE>|<RACK>|<LEVEL>/ }).count(), 0)
    await picture('completed')
    await editor.runCommand('View: Revert and Close Editor')
  })

  await step('without a layout, the map has the seeds and RF 3', async () => {
    await whatIf.getByRole('button', { name: 'End trial' }).click()
    await whatIf.getByRole('button', { name: /^datacenter frankfurt/ }).waitFor({ state: 'detached' })
    await whatIf.getByRole('button', { name: /^node 10\.20\.2\.12/ }).click()
    await verdict.filter({ hasText: /With 10\.20\.2\.12 down, .*replicas/ }).waitFor()
    assert.equal(await whatIf.getByRole('button', { name: /^node 10\./ }).count(), 4)
    await pictureAtBothWidths('seeds')
  })

  await step('a layout is saved under the name that the user gives its datacenter', async () => {
    await chooseLayout('One datacenter')
    await whatIf.getByRole('button', { name: 'This is my cluster' }).click()
    await answer('name of the datacenter', 'amsterdam')
    await answer('name of the keyspace', 'orders')
    await whatIf.getByRole('button', { name: /^datacenter amsterdam/ }).waitFor()
    await whatIf.getByRole('button', { name: 'End trial' }).waitFor({ state: 'detached' })
    assert.match(read('foretell.yaml'), /orders:\s+replication: \{ amsterdam: 3 \}/)
    await picture('saved')
  })
}
