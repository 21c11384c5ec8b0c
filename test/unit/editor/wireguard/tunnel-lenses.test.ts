/** A peer has a lens if requests need its tunnel, and the interface has one for the others. */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../../../support/check.ts'
import { getCodeLenses } from '../../../support/code-lenses.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { readFolder } from '../../../support/read-corpus.ts'

function listTitles(level: string): readonly string[] {
  const files = readFolder('samples/two-datacenters').map(({ path, text }) => ({
    path,
    text: path === 'foretell.yaml' ? `workloads:\n  - { keyspace: shop, read: ${level}, write: ${level} }\n` : text,
  }))
  const snapshot = buildSnapshot(parseFixture(files.map(({ path, text }) => `#- ${path}\n${text}`).join('')))
  const { path } = files.find(file => file.path.endsWith('db1/wg0.conf'))!
  return getCodeLenses(snapshot, path).map(({ title }) => title)
}

test('tunnels that no request needs share one lens', () => {
  expect(listTitles('LOCAL_QUORUM')).toEqual([
    'Simulate outage of node db1…',
    'Without one of its 5 tunnels: requests succeed',
  ])
})

test('a tunnel to another datacenter has a lens for a level that crosses it', () => {
  expect(listTitles('QUORUM')).toContainEqual(expect.stringMatching(/^Without the tunnel to db4: shop partly fails/))
  expect(listTitles('QUORUM')).not.toContain('Without one of its 5 tunnels: requests succeed')
})
