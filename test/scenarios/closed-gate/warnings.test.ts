/** No OK stands bare beside a fault, on any surface. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { buildClusterTree } from '../../../server/src/lsp/commands/cluster-tree-handler.ts'
import { ask } from '../../support/ask-panel.ts'
import { findKeyspaceLens } from '../../support/keyspace-lens.ts'
import { configure, healthy, open, patch, run, snapshotOf, tlsOnOne, withDriver } from './workspaces.ts'

test.each([
  ['TLS on one node', healthy + tlsOnOne, 'dc1/db1/cassandra.yaml', ['db1']],
  ['a client on the storage port', healthy + withDriver('orders'), 'app/application.conf', []],
])('%s', async (_, fixture, file, marked) => {
  const above = new RegExp(`WARN The files have a problem [^:]* ${file}:\\d+: .*? OK `)
  expect(await run('simulate --lose db2', fixture)).toMatch(above)
  expect(await run('resilience', fixture)).toMatch(above)
  expect(await run('resilience', fixture)).toContain('Do not begin a rolling restart')

  const [simulated] = open(fixture).simulate({ lose: ['db2'] }).clusters
  expect(simulated).toMatchObject({ result: 'ok', faults: [{ file }] })
  expect(open(fixture).resilience().clusters[0]!.faults).toEqual(simulated!.faults)

  const snapshot = snapshotOf(fixture)
  expect(findKeyspaceLens(snapshot, 'orders')!.title).toMatch(new RegExp(`^WARN: ${file}:\\d+ has a problem`))
  const [scorecard] = runToCompletion(buildClusterTree(snapshot, path => path)).clusters[0]!.children
  expect(scorecard).toMatchObject({ hasWarning: true, detail: expect.stringContaining(simulated!.faults![0]!.says) })

  const { banner, faults } = ask(snapshot, {})
  expect(banner.status).toBe('AT RISK')
  expect(faults!.flatMap(({ hosts }) => hosts)).toEqual(marked)
})

test('a healthy cluster has none', async () => {
  expect(await run('simulate --lose db2', healthy)).toMatch(/^OK /)
  expect(open(healthy).simulate({ lose: ['db2'] }).clusters[0]).not.toHaveProperty('faults')
  expect(findKeyspaceLens(snapshotOf(healthy), 'orders')!.title).not.toContain('WARN')
})

test('a node that will not start gets its warning when another is lost', async () => {
  expect(await run('simulate --lose db1', healthy + patch('db2', 'num_tokns: 4'))).toMatch(
    /^WARN Node db2 will not start again\. .* OK /,
  )
})

test.each([
  ['identity/loopback-in-cluster', 'listen_address: localhost'],
  ['identity/cluster-name-differs', 'cluster_name: other'],
  ['identity/partitioner-differs', 'partitioner: org.apache.cassandra.dht.RandomPartitioner'],
])('%s leaves the answer unknown until it is suppressed', (rule, line) => {
  const getResult = (fixture: string) => open(fixture).simulate({ lose: ['db1'] }).clusters[0]!.result
  const fixture = healthy + patch('db3', line)
  expect(getResult(fixture)).toBe('unknown')
  expect(getResult(fixture + configure(`suppress: [{ rule: ${rule}, reason: a script sets it }]`))).toBe('ok')
})

test('a mesh without Cassandra gets the warning too', async () => {
  const files = snapshotOf('#- mesh: 3').parsed
  const text = files.get('db1/wg0.conf')!.file.text.replace(/MTU.*/, 'MTU = 1200\nAddress = fd00::1/64')
  expect(await run('resilience', `#- mesh: 3\n#- db1/wg0.conf\n${text}`)).toMatch(
    /WARN The files have a problem that can break a tunnel\. db1\/wg0\.conf:.* OK /,
  )
})
