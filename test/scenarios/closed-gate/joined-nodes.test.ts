/** A mistake that matters only for joining, or only after a restart, closes no gate of the nodes that run. */
import { expect, test } from 'vitest'
import { askGate, configure, healthy, patch, savedOutput, withKeyspaces } from './workspaces.ts'

const seeds = (list: string) =>
  `seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "${list}"`
const meshed = `#- cluster: 1x3\n#- mesh: 3${withKeyspaces()}${configure()}`
const oldSettings =
  '#- dc1/*/cassandra.yaml (patch, without commitlog_sync_period)\ncommitlog_sync_period_in_ms: 10000\n'
const onOld = (list: string) =>
  healthy + oldSettings + patch('db3', seeds(list)) + savedOutput.replace('5.0.9', '3.11.17')

test.each([
  ['a wrong port in its seed list', healthy + patch('db3', seeds('10.20.1.11:7001')) + savedOutput, true],
  ['a port that Cassandra 3.11 cannot read, beside another seed', onOld('10.20.1.11:7000,10.20.1.12'), true],
  ['such a port on its only seed', onOld('10.20.1.11:7000'), false],
  ['another storage port', healthy + patch('db3', 'storage_port: 7100') + savedOutput, false],
  ['a loopback address for clients', healthy + patch('db3', 'broadcast_rpc_address: 127.0.0.1'), true],
])('the gate of a node with %s', (_, fixture, passed) => {
  expect(askGate(fixture, 'db3').passed).toBe(passed)
})

test('the neighbors of a running node reach it at its saved address', () => {
  const fixture = meshed + patch('db3', 'broadcast_address: 10.20.1.13\nlisten_address: 127.0.0.1')
  expect([fixture, fixture + savedOutput].map(files => askGate(files, 'db1').passed)).toEqual([false, true])
})
