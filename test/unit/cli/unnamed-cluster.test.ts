/** Tests that the identifier of a cluster without a name stays out of the text for people. */
import { expect, test } from 'vitest'
import { formatClusterName } from '../../../server/src/core/model/cluster/cluster-name.ts'
import { formatRing } from '../../support/saved-outputs.ts'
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
  expect(output).toMatch(/[cC]luster \(unnamed\)/)
  expect(output).not.toMatch(/name-unknown|cluster snapshot/)
})

test('JSON and --cluster keep the identifier', async () => {
  expect(await runJson(files, 'nodes --cluster name-unknown')).toMatchObject({
    clusters: [{ cluster: 'name-unknown' }],
  })
})

test('a folder still tells two of them apart', () => {
  expect(['name-unknown (prod)', 'orders (prod)'].map(formatClusterName)).toEqual(['(unnamed, prod)', 'orders (prod)'])
})
