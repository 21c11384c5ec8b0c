/** Tests that a cluster without a name has one name for people and programs, and that stored files still apply. */

import { expect, test } from 'vitest'
import { toStoredClusterName } from '../../../../server/src/core/model/cluster/cluster-name.ts'
import { formatRing } from '../../../support/saved-outputs.ts'
import { healthy, run, runJson, schema } from './running-cluster-files.ts'

const files = { 'ring.txt': formatRing(healthy), 'schema.cql': schema(3) }

test.each([
  'nodes',
  'replicas --keyspace shop',
  'plan upgrade --cassandra 4.1 --to 5.0',
  'plan add-node --dc dc1 --new db7=10.1.0.7,r1',
  'plan decommission --node 10.1.0.3',
])('%s calls it unnamed', async command => {
  const { output } = await run(files, command)
  expect(output).toMatch(/[cC]luster unnamed/)
  expect(output).not.toMatch(/cluster snapshot/)
})

const statedNodes = 'datacenters: { dc1: { nodes: 3 } }\n'
const kinds = [
  { name: 'unnamed', former: 'name-unknown', shown: files, stated: '' },
  { name: 'unnamed', former: 'sketch', shown: { 'schema.cql': schema(3) }, stated: '' },
  { name: 'foretell.yaml', former: 'stated', shown: { 'schema.cql': schema(3) }, stated: statedNodes },
]

test.each(kinds)('JSON and --cluster have the name $name, not $former', async ({ name, former, shown, stated }) => {
  const workspace = { ...shown, 'foretell.yaml': stated }
  expect(await runJson(workspace, `resilience --cluster ${name}`)).toMatchObject({ clusters: [{ cluster: name }] })
  expect((await run(workspace, `resilience --cluster ${former}`)).status).toBe(2)
})

test.each(kinds)(
  'an entry of foretell.yaml applies under $name and $former',
  async ({ name, former, shown, stated }) => {
    for (const key of [name, former]) {
      const entry = `clusters: { ${key}: { assertions: [shop at QUORUM survives any 3 nodes] } }\n`
      const workspace = { ...shown, 'foretell.yaml': stated + entry }
      expect(await runJson(workspace, 'resilience')).toMatchObject({ clusters: [{ cluster: key }] })
      const { output } = await run(workspace, 'check')
      expect(output).toMatch(/assertions\/(?:failed|undecid)/)
      expect(output).not.toContain('There is no cluster')
    }
  },
)

test.each([
  ['unnamed (prod)', 'Test Cluster (prod)'],
  ['name-unknown', 'Test Cluster'],
  ['foretell.yaml', 'stated'],
  ['unnamed-things', 'unnamed-things'],
])('baselines store %s as %s', (name, stored) => {
  expect(toStoredClusterName(name)).toBe(stored)
})

test('a cluster that is really called unnamed stays apart from one without a name', async () => {
  const workspace = { ...files, 'other/cassandra.yaml': 'cluster_name: unnamed\nlisten_address: 10.9.0.1\n' }
  const { output } = await run(workspace, 'nodes')
  expect(new Set(output.match(/^Cluster unnamed \(.+?\)/gm)).size).toBe(2)
})
