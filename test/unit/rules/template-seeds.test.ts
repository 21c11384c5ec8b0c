/**
 * Tests templates that use the same variable for a node's address and its seeds. The rule can decide this without
 * knowing the value.
 */
import { expect, test } from 'vitest'
import { checkOnly, getFindings } from '../../support/check.ts'

const template = (
  seeds: string,
  address: string,
  snitch = 'GossipingPropertyFileSnitch',
) => `#- templates/cassandra.yaml.j2
cluster_name: shop
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
endpoint_snitch: ${snitch}
listen_address: ${address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: ${seeds}
`

test('reports a template that makes each node its own only seed', () => {
  const mark = '\n#              ^^^^^^^^^^^^^^^^^^ warning[seeds/islands]: its own address'
  checkOnly('seeds', template(`"{{ address.ip }}"${mark}`, '{{address.ip}}'))
})

test.each([
  ['other values', template('"{{ seeds }}"', '{{ address }}')],
  ['one node alone', template('"{{ address }}"', '{{ address }}', 'SimpleSnitch')],
  ['a literal beside the value', template('"10.0.0.1,{{ address }}"', '{{ address }}')],
])('reports nothing for %s', (_, text) => {
  expect(getFindings('seeds/islands', text)).toEqual([])
})
