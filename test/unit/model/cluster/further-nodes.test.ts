/** Whether a seed that matches no node shows that the cluster has nodes without files. */

import { expect, test } from 'vitest'
import { getFindings } from '../../../support/check.ts'
import { listenOn, writeHost, writeKeyspace, writeTunnel } from '../../../support/plain-hosts.ts'

/** The keyspace has replicas in faro, which is a mistake only if the files show every node. */
function judgeFaro(seeds: string, hosts: readonly (string | number)[], tunnel = ''): string | undefined {
  const files = hosts.map((lines, index) =>
    writeHost(`db${index + 1}`, lines, { seeds, place: `porto r${index + 1}`, tunnel: index === 0 ? tunnel : '' }),
  )
  return getFindings('replication/unknown-datacenter', files.join('') + writeKeyspace("'porto': 1, 'faro': 1"))[0]
    ?.severity
}

const hidden = 'listen_interface: eth0\n'

test.each<[string, string, readonly (string | number)[], string?]>([
  ['every seed is a node', '10.8.0.1', [1, 2], 'error'],
  ['the only node is its own seed', '10.8.0.1', [1], 'error'],
  ['a seed is no node', '10.8.0.1,seed.example.net', [1, 2]],
  ['a seed may be the node without an address', '10.8.0.1,seed.example.net', [1, hidden], 'error'],
  ['two seeds cannot both be that node', '10.8.0.1,a.example.net,b.example.net', [1, hidden]],
  ['the only node may have any seed', 'seed.example.net', [hidden]],
  ['a seed may be a copy that lacks its address', '10.8.0.1,seed.example.net', [1, listenOn('10.8.0.1')], 'error'],
  ['nodes without an address are no copies', 'a.net,b.net,c.net', [hidden, hidden]],
  ['every seed has the name of a folder', 'db1,db2', [1, 2], 'info'],
])('%s', (_, seeds, hosts, severity) => {
  expect(judgeFaro(seeds, hosts)).toBe(severity)
})

test('seeds with the names of folders say nothing beside peers without files', () => {
  expect(judgeFaro('db1,db2', [1, 2], writeTunnel(1, [2, 3, 4]))).toBeUndefined()
})
