/** A typo in AllowedIPs costs a replica. The hover of the keyspace says so, and leads to the line. */

import assert from 'node:assert/strict'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { measure } from '../measure.ts'
import type { Stage } from './stage-types.ts'

export function write(folder: string): void {
  cpSync('samples/two-datacenters', folder, { recursive: true })
  const path = join(folder, 'amsterdam/db1/wg0.conf')
  writeFileSync(path, readFileSync(path, 'utf8').replace('10.20.1.12/32', '10.20.1.120/32'))
}

export async function run({ editor, folder, step, picture, status }: Stage): Promise<void> {
  const { page } = editor
  const hover = page.locator('.monaco-hover', { hasText: 'can be reached' }).first()

  for (const width of [1440, 800])
    await step(`at ${width} pixels, the hover accounts for each replica, and no cell is cut off`, async () => {
      await page.setViewportSize({ width, height: 900 })
      await status('6 nodes')
      await editor.openFile('schema.cql')
      const lines = readFileSync(join(folder, 'schema.cql'), 'utf8').split('\n')
      const line = lines.findIndex(text => /CREATE KEYSPACE.* shop/.test(text))
      await editor.goTo(`${line + 1}:${lines[line]!.indexOf('shop') + 2}`)
      await editor.runCommand('Show or Focus Hover')
      await hover.waitFor()
      await picture(`hover-${width}`)
      const [box, table] = [await measure(hover), await measure(hover.locator('table'))]
      assert.ok(table.x + table.width <= box.x + box.width)
    })

  await step('its link opens the line of the finding', async () => {
    await hover.getByText(/^Open db1\/wg0.conf/).click()
    await page.locator('.tab.active', { hasText: 'wg0.conf' }).waitFor()
    await page.locator('.codelens-decoration a', { hasText: 'Without' }).first().waitFor()
    await picture('line')
  })
}
