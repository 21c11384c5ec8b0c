/** Tests that list options accept commas, and the spaces that PowerShell leaves in their place. */
import { expect, test } from 'vitest'
import { splitList, splitPairList } from '../../../server/src/core/strings/split-list.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { createTempFolder } from '../entry/temp-folder.ts'

test.each([
  ['US East west', ['US East', 'west']],
  ['US East, west', ['US East', 'west']],
  ['US west', ['US', 'west']],
  ['west EU North', ['west', 'EU North']],
])('keeps the names in "%s" whole', (text, items) => {
  expect(splitList(text, name => ['US', 'US East', 'west'].includes(name))).toEqual(items)
})

test.each([
  ['US East:3 US West:2', ['US East:3', 'US West:2']],
  ['east : 3 west: 2', ['east : 3', 'west: 2']],
  ['3', ['3']],
  ['', ['']],
])('splits the pairs in "%s"', (text, items) => {
  expect(splitPairList(text, ':')).toEqual(items)
})

test.each([
  'check --select seeds,mtu',
  'nodes --settings num_tokens,cluster_name',
  'resilience --sketch oslo:3,turku:3',
  'simulate --replication dc1:3,dc2:2',
  'plan change-factor --keyspace fleet --dc dc1,dc2 --to 3,3',
  'plan add-node --dc dc1 --new db9=10.0.1.99,r1',
])('foretell %s gives the same result through PowerShell', async command => {
  const { foretell } = createTempFolder({
    ...Object.fromEntries(healthyCluster(2, 3)),
    'fleet.cql': "CREATE KEYSPACE fleet WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2, 'dc2': 2};",
  })
  const run = async (separator: string) => {
    const { status, output } = await foretell(...command.split(' ').map(word => word.replaceAll(',', separator)))
    return { status, words: output.split(/[\s,']+/) }
  }
  const expected = await run(',')
  expect(expected.status, expected.words.join(' ')).toBe(0)
  expect(await run(' ')).toEqual(expected)
})
