/** Which findings close the gate, and for which nodes, clients and keyspaces. */

import { expect, test } from 'vitest'
import type { Fault } from '../../../server/src/core/model/fault.ts'
import type { Files, Flaw } from '../../scenarios/mending/first-draft.ts'
import { exampleHostConfig } from '../../support/example-mesh.ts'
import {
  addSetting,
  checkDraft,
  createKeyspace,
  writeDriver,
  writeSmallDraft,
  writeTwoDrafts,
} from '../../support/small-draft.ts'

function describeFault({ rule, cluster, reach, ...fault }: Fault): string {
  const parts = [
    ...(reach.kind === 'nodes' ? reach.nodes.map(({ name }) => name) : []),
    ...(reach.kind === 'requests' ? [...reach.clients.map(({ span }) => span.file.path), ...reach.keyspaces] : []),
    ...(reach.kind === 'tunnel' ? [reach.isRejected ? 'a rejected tunnel' : 'a tunnel'] : []),
    ...(reach.kind === 'cluster' ? [`all of ${cluster?.name}`] : []),
  ]
  const flags = (['preventsStart', 'isStartupError', 'endsWithJoin', 'isBaselined'] as const).filter(key => fault[key])
  return [`${rule} in ${parts.join(' and ')}`, ...flags].join(', ')
}

const listStanding = (files: Files) => checkDraft(files).faults.standing.map(describeFault)
const configure = (text: string): Files => ({ 'foretell.yaml': `${text}\n` })
const writeMesh = (overrides: Parameters<typeof exampleHostConfig>[2]): Files =>
  Object.fromEntries([1, 2, 3].map(n => [`dc1/db${n}/wg0.conf`, exampleHostConfig(n, 3, n === 1 ? overrides : {})]))

const conflict = (line: string) => `<<<<<<< ours\n${line}\n=======\n${line}\n>>>>>>> theirs\n`
const typo = addSetting('db2', 'num_tokns: 4')
const loopback: Flaw = ['db1/', 'listen_address: 10.20.1.11', 'listen_address: localhost']
const joining = 'nodes: { db3: { state: new } }'
const hiddenError: readonly Flaw[] = [
  addSetting('db3', 'allocate_tokens_for_local_replication_factor: 3'),
  ['db3/', '=r3', '=r1'],
  ['db2/', '=r2', '=R1'],
]
const unstartable = 'settings/unknown-key in db2, preventsStart, isStartupError'

test.each<[string, Files, readonly string[]]>([
  ['a warning about tuning is none', writeSmallDraft([addSetting('db1', 'auto_snapshot: false')]), []],
  ['a rejected query is none', writeSmallDraft([], { 'q.cql': 'SELEC * FROM shop.lines;\n' }), []],
  [
    'a level that is never met is left to the simulation',
    writeSmallDraft([['schema', '3', '1']], configure('workloads: [{ keyspace: shop, read: THREE }]')),
    [],
  ],
  [
    'an error comes before a warning of an outage',
    writeSmallDraft([loopback, typo]),
    [unstartable, 'identity/loopback-in-cluster in db1'],
  ],
  [
    'a port that is taken keeps its node from starting',
    writeSmallDraft([addSetting('db3', 'native_transport_port: 7000')]),
    ['identity/port-collision in db3, preventsStart, isStartupError'],
  ],
  [
    'an option that fails with the assumed collector is no proven error',
    writeSmallDraft([], {
      'dc1/db2/jvm-server.options': '-Xms8G\n-Xmx8G\n-Xmn800M\n',
      ...configure('cassandra: "5.0"'),
    }),
    ['jvm/startup-refused in db2, preventsStart'],
  ],
  [
    'a wrong storage_port is in the nodes at both ends',
    writeSmallDraft([addSetting('db3', 'storage_port: 7100')]),
    ['db1', 'db2'].map(seed => `seeds/port-mismatch in db3 and ${seed}`),
  ],
  [
    'a warning that hides an error takes over its nodes',
    writeSmallDraft(hiddenError, configure(joining)),
    ['topology/names-nearly-equal in db3'],
  ],
  [
    'it does not if that rule is off',
    writeSmallDraft(hiddenError, configure(`${joining}\nrules: { tokens/allocation-refused: off }`)),
    [],
  ],
  [
    'an unreadable foretell.yaml is in its own cluster',
    { ...writeTwoDrafts(), 'prod/foretell.yaml': conflict('cassandra: "5.0"') },
    ['syntax/merge-conflict in all of prod'],
  ],
  [
    'another partitioner is in its node',
    writeSmallDraft([['db3/', 'Murmur3', 'Random']]),
    ['identity/partitioner-differs in db3'],
  ],
  [
    'seeds matter until the node has joined',
    writeSmallDraft([['db3/', /seeds: .*/, 'seeds: "10.20.1.13"']]),
    ['seeds/islands in db3, endsWithJoin'],
  ],
  [
    'snitches that differ may cut off either side',
    writeSmallDraft([['db3/', 'FileSnitch', 'FileSnich']]),
    ['settings/wrong-type in db3, preventsStart, isStartupError', 'snitch/differs in all of prod'],
  ],
  [
    'an unfinished copy comes first',
    writeSmallDraft([typo, ['db3/', /10\.20\.1\.13/g, '10.20.1.11']]),
    ['identity/unfinished-copy in db3', unstartable],
  ],
  [
    'a heap is in the node that reads its file',
    writeSmallDraft([], { 'dc1/db2/jvm-server.options': '-Xms8G\n-Xmx8G\n-Xmn9G\n' }),
    ['jvm/young-generation-fills-heap in db2'],
  ],
  [
    'a missing peer is in a tunnel',
    writeSmallDraft([], writeMesh({ peers: { 3: undefined } })),
    ['mesh/one-sided-peer in a tunnel'],
  ],
  [
    'a line that wg rejects keeps the tunnel down',
    writeSmallDraft([], writeMesh({ interface: { Listen: '51820' } })),
    ['wireguard/refused-line in a rejected tunnel, preventsStart, isStartupError'],
  ],
  [
    'a wrong port is in its client',
    writeSmallDraft([], { 'app/application.conf': writeDriver('shop', 'dc1', 7000) }),
    ['client/wrong-port in app/application.conf'],
  ],
  [
    'one wrong contact point of two is none',
    writeSmallDraft([['app/', '9042', '7000']], { 'app/application.conf': writeDriver('shop') }),
    [],
  ],
  [
    'a refused replication is in its keyspace',
    writeSmallDraft([['schema', /$/, createKeyspace('logs', "'dc1': 'x'")]]),
    ['replication/statement-refused in logs'],
  ],
  [
    'an unreadable script is in its own keyspaces',
    {
      ...writeTwoDrafts([['prod/schema', /$/, conflict('USE shop;')]]),
      'prod/logs.cql': createKeyspace('logs'),
      'prod/app/application.conf': writeDriver('logs'),
    },
    ['syntax/merge-conflict in shop'],
  ],
  [
    'one line of a Compose file is in each service that has it',
    {
      'compose.yaml': `services:
  oak: &node
    image: cassandra:5.0
    environment: { CASSANDRA_SEEDS: oak, CASSANDRA_NUM_TOKENS: many }
  elm: *node
  ash: { image: "cassandra:5.0", environment: { CASSANDRA_SEEDS: oak } }
`,
    },
    ['elm', 'oak'].map(name => `settings/wrong-type in ${name}, preventsStart, isStartupError`),
  ],
])('%s', (_, files, faults) => {
  expect(listStanding(files)).toEqual(faults)
})

test.each([
  ['a suppression', 'suppress: [{ rule: settings/unknown-key, reason: a patched build }]', true],
  ['a lower severity', 'rules: { settings/unknown-key: warning }', true],
  ['a rule that is off', 'rules: { settings/unknown-key: off }', true],
  ['the same severity', 'rules: { settings/unknown-key: error }', false],
  ['the severity of another rule', 'rules: { seeds/too-few: off }', false],
])('%s overrules a fault: %s, %s', (_, config, isOverruled) => {
  const { standing, overruled } = checkDraft(writeSmallDraft([typo], configure(config))).faults
  const lists = [standing, overruled].map(faults => faults.map(({ rule }) => rule))
  expect(lists).toEqual(isOverruled ? [[], ['settings/unknown-key']] : [['settings/unknown-key'], []])
})

test('a baseline overrules nothing, and is named only for the fault that it hides', () => {
  const known = checkDraft(writeSmallDraft([typo])).findings.map(({ id }) => id)
  const baseline = {
    ...configure('baseline: known.json'),
    'known.json': JSON.stringify({ version: 2, findings: known }),
  }
  expect(listStanding(writeSmallDraft([typo, loopback], baseline))).toEqual([
    `${unstartable}, isBaselined`,
    'identity/loopback-in-cluster in db1',
  ])
})

test('an excerpt is no fault, but is listed', () => {
  const { standing, excerpts } = checkDraft({
    'db1/cassandra.yaml': 'cluster_name: prod\nnum_tokens: 16\nendpoint_snitch: SimpleSnitch\n',
  }).faults
  expect([standing, excerpts.map(({ path }) => path)]).toEqual([[], ['db1/cassandra.yaml']])
  expect(checkDraft(writeSmallDraft([addSetting('db3', 'native_transport_port: 7000')])).faults.excerpts).toEqual([])
  expect(checkDraft(writeSmallDraft([['db1/', /commitlog_sync:.*\n/, '']])).faults.excerpts).toEqual([])
})
