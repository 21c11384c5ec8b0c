/** The hover of a replication factor counts the replicas that can exist. */
import { expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { load } from '../../support/ask-panel.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { listOrdersFiles } from '../../support/orders-cluster.ts'

/** The cluster has two datacenters of three nodes, and the pointer is on the last factor. */
function hover(strategy: string, factors: string): string {
  const text = `CREATE KEYSPACE trips WITH replication = {'class': '${strategy}', ${factors}};`
  const files = healthyCluster(2, 3).set('schema.cql', text).set('foretell.yaml', 'cassandra: "5.0"\n')
  const snapshot = load([...files].map(([path, own]) => ({ path, text: own })))
  return getHover(snapshot, 'schema.cql', text.length - 3, {})!.markdown
}

test.each([
  ['NetworkTopologyStrategy', "'dc1': 5", 'Only 3 replicas can exist, so none can be down.'],
  ['NetworkTopologyStrategy', "'dc1': 7", 'Only 3 replicas can exist, so there is no quorum.'],
  ['SimpleStrategy', "'replication_factor': 9", 'Only 6 replicas can exist, so 1 can be down.'],
  ['SimpleStrategy', "'replication_factor': 5", '= 3, so 2 can be down.'],
])('%s with %s', (strategy, factors, expected) => {
  expect(hover(strategy, factors)).toContain(expected)
})

test('`replication_factor` stands for each datacenter without an entry of its own', () => {
  const listDatacenters = (factors: string) => hover('NetworkTopologyStrategy', factors).match(/dc\d/g)
  expect(listDatacenters("'replication_factor': 3")).toEqual(['dc1', 'dc2'])
  expect(listDatacenters("'dc1': 2, 'replication_factor': 3")).toEqual(['dc2'])
})

test('the QUORUM row of system_auth has a dot for each of its replicas', () => {
  const files = listOrdersFiles()
  const snapshot = load(Object.entries(files).map(([path, text]) => ({ path, text })))
  const { markdown } = getHover(snapshot, 'schema.cql', files['schema.cql']!.indexOf('system_auth') + 1, {})!

  const row = markdown.split('\n').find(line => line.startsWith('|') && line.includes('4 of 6'))!
  expect(row.match(/[●○]/g)).toHaveLength(6)
})
