/** The lens of a keyspace opens its own verdict, and the status bar stays still while a statement is typed. */

import assert from 'node:assert/strict'
import { listOrdersFiles } from '../../support/orders-cluster.ts'
import { usePlans, writeFiles } from './plan-tab.ts'
import type { Stage } from './stage-types.ts'

const hostFile = 'hosts/fra-db1/cassandra.yaml'

export function write(folder: string): void {
  const files = listOrdersFiles('hook')
  const comments = '# A comment, as in the file that Cassandra ships.\n'.repeat(190)
  writeFiles(folder, { ...files, [hostFile]: files[hostFile]!.replace('listen_address', `${comments}$&`) })
}

export async function run(stage: Stage): Promise<void> {
  const { editor, step, whatIf, verdict } = stage
  const { page } = editor
  const { start, pictureAtBothWidths } = usePlans(stage)
  const lenses = page.locator('.codelens-decoration a')

  await step('a long host file has a lens on its first screen', async () => {
    await start()
    await editor.openFile(hostFile)
    await lenses.filter({ hasText: 'Simulate outage of node fra-db1' }).waitFor()
  })

  await step('the status bar keeps its text while a statement is typed', async () => {
    await editor.openFile('schema.cql')
    await page.keyboard.press('Control+End')
    const texts = new Set<string>()
    for (const key of 'CREATE KEYSPACE audit WITH replica') {
      await page.keyboard.insertText(key)
      await page.waitForTimeout(150)
      texts.add(await page.locator('.statusbar-item', { hasText: '6 nodes' }).innerText())
    }
    assert.equal(texts.size, 1)
    await editor.runCommand('File: Revert File')
  })

  await step('the verdict starts with the keyspace of the lens, under the badge of the cluster', async () => {
    await lenses.filter({ hasText: 'LOCAL_QUORUM tolerates' }).first().click()
    await verdict('fail', /orders works, but sessions fails/)
    await pictureAtBothWidths('orders')
    await whatIf
      .getByRole('button', { name: /sessions/ })
      .first()
      .click()
    await whatIf.locator('.headline', { hasText: 'sessions fails in amsterdam' }).waitFor()
  })
}
