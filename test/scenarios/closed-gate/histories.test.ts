/** Healthy clusters whose files have a history. With a fresh capture, every member may restart. */
import { expect, test } from 'vitest'
import { runCommand } from '../../unit/cli/run-command.ts'
import {
  edit,
  type Files,
  getAddress,
  getKey,
  listRefusals,
  writeCluster,
  writeHost,
  writeKeyspace,
  writePeer,
  writeTunnel,
} from './history.ts'

const three = [1, 2, 3]
const six = [1, 2, 3, 11, 12, 13]
const lan = writeCluster(three)
const mesh = writeCluster(three, { peers: three })
const twoSites = writeCluster(six, { peers: six, seeds: [1, 2, 11, 12] })
const table = (keyspace: string) => `CREATE TABLE ${keyspace}.rows (id uuid PRIMARY KEY, body text);\n`
const withoutRome = writeCluster(three, { peers: six, seeds: [1, 2, 11] })

test.each<[string, Files]>([
  ['a retired seed on a LAN', writeCluster(three, { seeds: [9, 1, 2] })],
  ['a retired seed in a mesh', writeCluster(three, { peers: three, seeds: [1, 2, 9] })],
  ['a retired host that is still a peer and a seed', writeCluster(three, { peers: [...three, 4], seeds: [4, 1, 2] })],
  ['the folder of a retired host', { ...mesh, ...writeHost(4, { peers: three }) }],
  [
    'a retired host in a folder of that name',
    { ...mesh, ...writeHost(4, { peers: three, folder: 'hosts/decommissioned/db4' }) },
  ],
  [
    'a retired host with the settings of an older version',
    { ...lan, ...writeHost(5, { settings: 'start_rpc: false\nrpc_server_type: sync\n', seeds: [5] }) },
  ],
  [
    'a retired host from before TLS',
    {
      ...writeCluster(three, {
        settings:
          'server_encryption_options: { internode_encryption: all, keystore: k.p12, keystore_password: x, truststore: t.p12, truststore_password: x }\n',
      }),
      ...writeHost(4),
    },
  ],
  [
    'a new host that one member knows so far',
    edit({ ...mesh, ...writeHost(4, { peers: three }) }, 'hosts/db1/wg0.conf', text => text + writePeer(4)),
  ],
  ['a new host that is still a copy', { ...mesh, ...writeHost(3, { peers: three, folder: 'hosts/db4' }) }],
  [
    'a datacenter that is prepared',
    Object.assign({}, mesh, ...[11, 12, 13].map(host => writeHost(host, { peers: six, seeds: [1, 11] }))),
  ],
  [
    'a datacenter that was retired, and a script that still names it',
    { ...withoutRome, 'cql/books.cql': writeKeyspace('books', ['oslo', 'rome']) + table('books') },
  ],
  [
    'the script of a dropped keyspace',
    { ...twoSites, 'cql/audit.cql': writeKeyspace('audit', ['lima']) + table('audit') },
  ],
  [
    'the script of a dropped keyspace with one replica',
    {
      ...lan,
      'cql/scratch.cql': `CREATE KEYSPACE scratch WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};\n`,
    },
  ],
  [
    'backups of two hosts from before a change of seeds',
    {
      ...twoSites,
      ...writeHost(1, { peers: three, folder: 'hosts/db1.20261130' }),
      ...writeHost(12, { peers: [1, 11], seeds: [9], folder: 'hosts/db12 copy' }),
    },
  ],
  [
    'old versions beside the files of a host',
    {
      ...mesh,
      'hosts/db2/wg0.old.conf': writeTunnel(2, [1, 9]),
      'hosts/db2/cassandra (1).yaml': `${mesh['hosts/db2/cassandra.yaml']}concurent_reads: 8\n`,
      'hosts/db2/cassandra.yaml.dpkg-dist': 'cluster_name: Test Cluster\n',
    },
  ],
  [
    'a backup of all hosts, one of them retired since',
    Object.assign(
      {},
      mesh,
      ...[...three, 4].map(host => writeHost(host, { peers: [...three, 4], folder: `backup/2026-10-02/db${host}` })),
    ),
  ],
  [
    'laptops that have no files',
    edit(
      mesh,
      'hosts/db1/wg0.conf',
      text => text + writePeer(101) + writePeer(102) + writePeer(103, `${getAddress(102)}/32`),
    ),
  ],
  [
    'a laptop whose access was withdrawn',
    edit(
      { ...mesh, 'laptops/ana/wg0.conf': writeTunnel(101, three), 'laptops/bo/wg0.conf': writeTunnel(102, three) },
      'hosts/db1/wg0.conf',
      text => text + writePeer(101),
    ),
  ],
  [
    'a replaced host, whose folder is left',
    { ...writeCluster([1, 2, 6], { peers: [1, 2, 6], seeds: [1, 3] }), ...writeHost(3, { peers: three }) },
  ],
  [
    'all of it',
    edit(
      {
        ...writeCluster(six, { peers: six, seeds: [1, 4, 11, 12] }),
        ...writeHost(4, { peers: six }),
        ...writeHost(14, { peers: [...six, 4], seeds: [1, 11] }),
        ...writeHost(2, { peers: three, folder: 'hosts/db2.bak' }),
        'cql/trial.cql': writeKeyspace('trial', ['oslo', 'lima']),
        'laptops/ana/wg0.conf': writeTunnel(101, [11]),
      },
      'hosts/db11/wg0.conf',
      text => text + writePeer(101),
    ),
  ],
])('%s', async (_, files) => {
  expect(await listRefusals(files)).toEqual({})
})

const typo = (text: string) => text.replace(/(?<=_address: 10\.7\.0\.)3/g, '33')
const refuse = async (files: Files) => Object.keys(await listRefusals(files))

test('a member with a mistyped address is no host that has not joined', async () => {
  const mistyped = edit(lan, 'hosts/db3/cassandra.yaml', text => `${typo(text)}concurent_reads: 8\n`)
  expect(await refuse(mistyped)).toEqual(['db3'])
  expect(await refuse(edit(mesh, 'hosts/db3/cassandra.yaml', typo))).toContain('db3')
  expect(await refuse(edit(lan, 'hosts/db3/cassandra.yaml', typo))).toEqual(['db3'])
})

test("a retired peer that takes a member's route closes the gate", async () => {
  const files = edit(
    { ...mesh, ...writeHost(4, { peers: three }) },
    'hosts/db1/wg0.conf',
    text => text + writePeer(4, `${getAddress(2)}/32`),
  )
  expect(await refuse(files)).toContain('db1')
})

test('members that disagree close the gate beside a retired host too', async () => {
  const files = { ...lan, ...writeHost(4), ...writeHost(2, { settings: 'storage_port: 7100\n' }) }
  expect(await refuse(files)).toContain('db2')
})

test('a seed that is a member must be reachable', async () => {
  const { 'hosts/db2/wg0.conf': _, ...files }: Files = { ...mesh, 'hosts/db3/wg0.conf': writeTunnel(3, [1]) }
  expect(await refuse(files)).toContain('db3')
})

test('a keyspace that a client needs is not dropped', async () => {
  const files = {
    ...lan,
    'cql/audit.cql': writeKeyspace('audit', ['lima']),
    'foretell.yaml': 'workloads: [{ keyspace: audit, read: LOCAL_QUORUM }]\n',
  }
  expect(await refuse(files)).toHaveLength(3)
})

test.each([
  ['a member', 3, ['db1', 'db2', 'db3']],
  ['a laptop', 101, []],
  ['a retired host', 4, []],
])('`wg show` with a dead tunnel to %s', async (_, peer, refused) => {
  const files = edit(mesh, 'hosts/db2/wg0.conf', text => text + writePeer(101) + writePeer(4))
  const output = `interface: wg0
  listening port: 51820

peer: ${getKey(peer)}
  endpoint: 198.51.100.${peer}:51820
  allowed ips: ${getAddress(peer)}/32
  latest handshake: 14 minutes, 9 seconds ago
  transfer: 2.10 MiB received, 3.40 MiB sent
  persistent keepalive: every 25 seconds
`
  expect(await refuse({ ...files, 'hosts/db2/wg-show.txt': output })).toEqual(refused)
})

test('the fault of a host that has not joined blocks only the plan that adds it', async () => {
  const files = {
    ...lan,
    ...writeHost(4, { settings: 'concurent_reads: 8\n' }),
    'foretell.yaml': 'cassandra: "5.0"\nnodes: { db4: { state: new } }\n',
  }
  const print = async (command: string) =>
    (await runCommand(command.split(' '), Object.entries(files))).output.replace(/\s+/g, ' ')

  expect(await refuse(files)).toEqual([])
  expect(await print('check')).toContain('settings/unknown-key')
  expect(await print('plan add-node --dc oslo --new db4=10.7.0.4,r0')).toContain('suppress settings/unknown-key')
})
