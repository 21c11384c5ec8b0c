/** Tests that a file that was appended to itself yields one finding, not one per line. */
import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'

const keys = ['num_tokens', 'concurrent_reads', 'concurrent_writes', 'concurrent_counter_writes', 'storage_port']
const moreKeys = [
  'ssl_storage_port',
  'native_transport_port',
  'batch_size_warn_threshold_in_kb',
  'phi_convict_threshold',
]
const lines = (count: number) =>
  [...keys, ...moreKeys, 'column_index_size_in_kb'].slice(0, count).map(key => `${key}: 8\n`)

test.each([
  [9, 9],
  [10, 1],
])('%i repeated keys yield %i findings', (count, expectedCount) => {
  const half = lines(count).join('')
  const file = `#- cassandra: 4.0\n#- cassandra.yaml\ncluster_name: prod\n${half}${half}`
  expect(getFindings('settings/repeated-key', file)).toHaveLength(expectedCount)
})
