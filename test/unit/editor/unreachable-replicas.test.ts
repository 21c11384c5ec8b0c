/** The hover of a keyspace accounts for a replica that a broken tunnel cuts off. */

import { expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { load } from '../../support/ask-panel.ts'
import { readSampleFiles } from '../plans/plan-fixtures.ts'

/** `edit` changes the WireGuard file of db1, and the pointer is at the end of `before`. */
function hover(before: RegExp, edit: (text: string) => string, editSchema = (text: string) => text): string {
  const files = readSampleFiles('two-datacenters').map(({ path, text }) => ({
    path,
    text: path.endsWith('db1/wg0.conf') ? edit(text) : path === 'schema.cql' ? editSchema(text) : text,
  }))
  const match = before.exec(files.find(({ path }) => path === 'schema.cql')!.text)!
  const options = { toUri: () => 'command:', toFileUri: (path: string) => `file:///${path}` }
  return getHover(load(files), 'schema.cql', match.index + match[0].length, options)!.markdown.replaceAll('\\', '')
}

const name = /CREATE KEYSPACE[^;]*? s(?=hop)/
const misroute = (address: string) => (text: string) => text.replace(`${address}/32`, `${address}0/32`)

test('it names the finding, and links to its line', () => {
  const markdown = hover(name, misroute('10.20.1.12'))
  expect(markdown).toContain('Without node db3, 2 are up, but only 1 can be reached through the tunnels. Host db1 ')
  expect(markdown).toMatch(/\[Open db1\/wg0.conf:(\d+)\]\(<file:\/\/\/amsterdam\/db1\/wg0.conf#L\1>\)/)
})

test('a broken tunnel that costs no replica is not blamed', () => {
  const lowerFactor = (text: string) => text.replace(/(?<=shop .*'amsterdam': )3/, '2')
  expect(hover(name, misroute('10.20.2.11'), lowerFactor)).toMatch(/Without node db\d, only 1 is left\./)
})

test('the hover of the factor promises a spare replica only while its tunnels work', () => {
  const factor = /CREATE KEYSPACE[^;]*? shop [^;]*'amsterdam': /
  expect(hover(factor, text => text)).toContain('so 1 can be down.')
  expect(hover(factor, misroute('10.20.1.12'))).toContain('so 1 can be down once the broken tunnels work.')
})
