/**
 * Tests that the keys of cassandra-topology.properties are parsed as Java's resolver and Cassandra's port parser would
 * parse them.
 */
import { expect, test } from 'vitest'
import { parseTopologyKey } from '../../../../server/src/core/model/node/topology-hosts.ts'

const address = (text: string, hasPort = false) => ({ kind: 'address', address: text, hasPort })

test.each([
  ['10.20.1.11', address('10.20.1.11')],
  ['/10.20.1.11', address('10.20.1.11')],
  ['10.20.1.11:7000', address('10.20.1.11', true)],
  ['fd00::1', address('fd00::1')],
  ['[fd00::1]:7000', address('fd00::1', true)],
  ['db1.example.com', { kind: 'name' }],
  ['{{ ansible_host }}', { kind: 'nobody' }],
  ['[10.20.1.11]', { kind: 'nobody' }],
  ['"10.20.1.11"', { kind: 'nobody' }],
  ['10.20.1.11 ', { kind: 'nobody' }],
  ['256.1.1.1', { kind: 'nobody' }],
  ['Default', { kind: 'nobody' }],
  ['*', { kind: 'nobody' }],
])('%s', (key, host) => expect(parseTopologyKey(key)).toEqual(host))
