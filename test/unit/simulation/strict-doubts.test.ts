/** Tests what is enough for an answer, but keeps the gate from passing. */

import { expect, test } from 'vitest'
import { exampleHostConfig } from '../../support/example-mesh.ts'
import { runOnFixture } from '../../support/run-fixture.ts'
import { formatSeeds } from '../workspace/fix-harms/harm-fixtures.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  declare,
  description,
  formatDoubts,
  type Options,
  oneHost,
  oneSite,
  passwords,
  prepare,
  roles,
  shop,
  status,
  twoSites,
} from './verdict-fixtures.ts'

const stateRf = (keyspace: string, rf: number): string =>
  declare(`keyspaces: { ${keyspace}: { replication: { dc1: ${rf} } } }`)
const withLogs = (map: Record<string, number> | number): string => oneSite + createKeyspace('logs', map)
const onlyShop: Options = { keyspaces: ['shop'] }

const noKey = { interface: { PrivateKey: undefined } }
const keyless = (...hosts: readonly number[]): string =>
  hosts.map(host => `#- dc1/db${host}/wg0.conf\n${exampleHostConfig(host, 4, noKey)}`).join('')
const oneTunnel = (overrides: Parameters<typeof exampleHostConfig>[2]): string =>
  `${oneSite}#- dc1/db1/wg0.conf\n${exampleHostConfig(1, 4, overrides)}`
const staleSeed = twoSites + formatSeeds('db2', '10.20.1.11,10.20.2.99') + declare('datacenters: { dc1: { nodes: 2 } }')
const statedAlone = `${stateRf('shop', 3)}datacenters: { dc1: { nodes: 3, racks: 3 } }\n`
const keylessLaptop = `#- laptop/wg0.conf\n${exampleHostConfig(4, 4, noKey)}`

test.each<[string, string, answer: string, gate: string, Options?]>([
  ['files that agree', oneSite + stateRf('shop', 3), '', ''],
  ['another RF in foretell.yaml', oneSite + stateRf('shop', 2), '', 'contradicted'],
  ['the same outside the selection', withLogs({ dc1: 3 }) + stateRf('logs', 2), '', '', onlyShop],
  ['the same for the roles', oneSite + roles({ dc1: 3 }) + stateRf('system_auth', 2), '', 'contradicted', onlyShop],
  ['a stated RF that replaces a script for developers', withLogs(1) + stateRf('logs', 3), '', 'contradicted'],
  ['the same outside the selection', withLogs(1) + stateRf('logs', 3), '', '', onlyShop],
  [
    'fewer nodes in foretell.yaml',
    oneSite + declare('datacenters: { dc1: { nodes: 3 } }'),
    '',
    'contradicted',
    onlyShop,
  ],
  [
    'more nodes in foretell.yaml',
    oneSite + declare('datacenters: { dc1: { nodes: 5, racks: 5 } }'),
    '',
    'unconfirmed-members',
  ],
  ['an entry of a node that is gone', oneSite + declare('nodes: { db9: { datacenter: dc1 } }'), '', ''],
  ['no private key on any node', oneSite + keyless(1, 2, 3, 4), '', 'missing-keys db1 db2 db3 db4'],
  [
    'none on one node and a laptop',
    `#- cluster: 1x3\n${shop({ dc1: 3 })}${keyless(1)}${keylessLaptop}`,
    '',
    'missing-keys db1',
  ],
  ['keys on every node', `${oneSite}#- mesh: 4\n`, '', ''],
  ['one WireGuard file', oneTunnel({}), '', ''],
  ['one that lacks a peer', oneTunnel({ peers: { 4: undefined } }), '', 'missing-peers db1'],
  ['one that wg rejects', oneTunnel({ interface: { KeepAlive: '25' } }), 'faulty-tunnels db1', 'faulty-tunnels db1'],
  [
    'the same beside saved output',
    oneTunnel({ interface: { KeepAlive: '25' } }) + status() + description(),
    '',
    'faulty-tunnels db1',
  ],
  [
    'one that lacks a seed among stated nodes',
    `${oneHost()}${shop({ dc1: 3 })}#- hosts/db1/wg0.conf\n${exampleHostConfig(1, 2)}${declare('datacenters: { dc1: { racks: { r1: [10.20.1.11, 10.20.1.18, 10.20.1.19] } } }')}`,
    'uncovered-seeds db1',
    'uncovered-seeds db1, missing-peers db1',
  ],
  [
    'a stale seed in a whole mesh',
    `${oneSite}#- mesh: 4\n${formatSeeds('db4', '10.20.1.11,10.20.1.99')}${declare('datacenters: { dc1: { nodes: 4 } }')}`,
    '',
    '',
  ],
  ['a stale seed in another datacenter', staleSeed, '', 'missing-nodes', { clientDatacenters: ['dc1'] }],
  [
    'the same at QUORUM',
    staleSeed,
    'missing-nodes',
    'missing-nodes',
    { clientDatacenters: ['dc1'], levels: ['LOCAL_ONE', 'QUORUM'] },
  ],
  ['the same for the clients of both', staleSeed, 'missing-nodes', 'missing-nodes'],
  [
    'the same if logins count all replicas',
    `${staleSeed}#- */*/cassandra.yaml (patch)\n${passwords}\n`,
    'missing-nodes',
    'missing-nodes',
    { clientDatacenters: ['dc1'] },
  ],
  ['a script for developers beside stated nodes', shop(1) + statedAlone, '', 'contradicted'],
  [
    'the same beside a keyspace that is asked about',
    shop({ dc1: 3 }) + createKeyspace('logs', 1) + statedAlone.replace('shop', 'logs'),
    '',
    'contradicted',
  ],
])('the doubts of an answer and of the gate about %s', (_, fixture, answer, gate, options = {}) => {
  expect(formatDoubts(prepare(fixture, options).doubts)).toBe(answer)
  expect(formatDoubts(prepare(fixture, { ...options, strict: 'gate' }).doubts)).toBe(gate)
})

test.each([
  [3, 0],
  [2, 1],
])(
  'with RF 3 for the roles in a script and RF %i in foretell.yaml, the gate of one keyspace exits with %i',
  async (rf, exitStatus) => {
    const command = 'simulate --lose db1 --keyspace shop --all-up --fail-on-outage'
    const result = await runOnFixture(command, oneSite + roles({ dc1: 3 }) + stateRf('system_auth', rf))
    expect([result.status, result.output.includes('contradict each other')]).toEqual([exitStatus, exitStatus === 1])
  },
)
