/** Tests that a table with Accord transactions gets no all-clear. */
import { expect, test } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'
import { writeCluster } from '../workspace/small-estate.ts'

const alter = (mode: string) => `ALTER TABLE shop.carts WITH transactional_mode = '${mode}';\n`

test.each([
  [['full'], 'shop', false],
  [['mixed_reads'], 'shop', false],
  [['full', 'off'], 'shop', true],
  [['full'], 'other', true],
])('after the modes %j, the gate for keyspace %s passes: %s', (modes, keyspace, passed) => {
  const files = writeCluster('prod', 'orders', '10.1.0', 3)
  files['prod/cql/schema.cql'] +=
    `${modes.map(alter).join('')}CREATE KEYSPACE other WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n`
  const sources = Object.entries(files).map(([path, text]) => ({ path, text }))
  const request = { lose: ['orders3'], keyspace, allUp: true, noAuth: true, failOnOutage: true }
  const { gate } = analyse(sources, { cassandra: '6.0' }).simulate(request)

  expect(gate?.passed).toBe(passed)
  expect(gate?.reasons.join().includes('Accord')).toBe(!passed)
})
