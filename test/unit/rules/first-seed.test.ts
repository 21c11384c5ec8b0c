/** A cluster that has never run needs a node that lists its own broadcast address, and an order for the others. */

import { expect, test } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'
import { parseFixture } from '../../support/fixture.ts'
import { listenOn, writeHost } from '../../support/plain-hosts.ts'

const check = (hosts: readonly string[]) => analyse(parseFixture(hosts.join('')).files, { notDeployed: true }).check

/** Host n listens on 192.168.0.n, and broadcasts 10.8.0.n. */
const behindNat = (...lists: readonly string[]) =>
  lists.map((seeds, index) =>
    writeHost(`db${index + 1}`, `${listenOn(`192.168.0.${index + 1}`)}broadcast_address: 10.8.0.${index + 1}\n`, {
      seeds,
      place: 'porto r1',
    }),
  )

test.each<[string, readonly string[], string?]>([
  ['lists only its listen address', behindNat('192.168.0.1', '192.168.0.1'), 'db1, 10.8.0.1,'],
  ['lists its listen address and the other node', behindNat('192.168.0.1,10.8.0.2', '10.8.0.1'), 'db1, 10.8.0.1,'],
  ['lists the other node, beside an empty entry', behindNat(',10.8.0.2', '10.8.0.1'), 'db2, 10.8.0.2,'],
  ['lists its broadcast address', behindNat('10.8.0.1', '192.168.0.1')],
  ['lists both of its addresses', behindNat('192.168.0.1,10.8.0.1', '10.8.0.1')],
  ['lists a host without files', behindNat('192.168.0.1,seed.example.net', '10.8.0.1')],
  ['lists the other node and a host without files', behindNat('10.8.0.2,seed.example.net', '10.8.0.1')],
  ['has a list that is unknown', behindNat('${SEEDS}', '10.8.0.1')],
  [
    'listens on its broadcast address',
    behindNat('10.8.0.1', '10.8.0.1').map(host => host.replaceAll('192.168.0.', '10.8.0.')),
  ],
])('the first node %s', (_, hosts, seed) => {
  const refusals = check(hosts).findings.filter(({ headline }) => headline.startsWith('No node can start first'))
  expect(refusals.map(({ severity, help }) => `${severity}: ${help}`)).toEqual(
    seed ? [`error: Put the broadcast address of ${seed} in every seed list, including its own`] : [],
  )
})

test.each([
  ['seeds come first', 'A A A', '3', 'db3 db1 db2'],
  ['each rack gets a node before one gets a second', 'A A B C', '1,2', 'db1 db3 db4 db2'],
  ['with too few racks, the largest is completed first', 'A B A', '1,2', 'db1 db3 db2'],
  ['with too few racks, a node that allocates tokens is the first of its rack', 'A b B', '1,2', 'db1 db3 db2'],
  ['so it is after the largest rack', 'A A b B', '1,3', 'db1 db2 db4 db3'],
])('%s', (_, racks, seeds, order) => {
  // A capital letter marks a node that allocates its tokens for RF 3.
  const allocation = 'num_tokens: 16\nallocate_tokens_for_local_replication_factor: 3\n'
  const hosts = racks.split(' ').map((rack, index) =>
    writeHost(`db${index + 1}`, listenOn(`10.8.0.${index + 1}`) + (rack < 'a' ? allocation : 'num_tokens: 16\n'), {
      seeds: seeds.replace(/\d/g, '10.8.0.$&'),
      place: `porto ${rack.toLowerCase()}`,
    }),
  )
  expect(check(hosts).firstStart?.order).toEqual(order.split(' '))
})

test('the seeds of each datacenter start before the other nodes of any', () => {
  const hosts = ['faro', 'faro', 'lima', 'porto', 'porto'].map((datacenter, index) =>
    writeHost(`db${index + 1}`, index + 1, { seeds: '10.8.0.2,10.8.0.3,10.8.0.5', place: `${datacenter} r1` }),
  )
  expect(check(hosts).firstStart?.order).toEqual(['db2', 'db3', 'db5', 'db1', 'db4'])
})
