/** A cluster whose files and whose saved output can each be written for any point of its history. */

import { createHash } from 'node:crypto'
import { analyse } from '../../../server/src/library/analyse.ts'
import { formatDescribeCluster, formatStatus } from '../../support/saved-outputs.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'

export interface Host {
  readonly name: string
  readonly address: string
  readonly datacenter: string
  readonly rack: string
  /** As in `nodetool status`. */
  readonly state?: string
  readonly option?: string
  /** The seed of its WireGuard key, which is its name by default. */
  readonly key?: string
}

export const createHosts = (datacenter: string, subnet: number, count: number): Host[] =>
  Array.from({ length: count }, (_, i) => ({
    name: `${datacenter}${i + 1}`,
    address: `10.7.${subnet}.${i + 1}`,
    datacenter,
    rack: `r${(i % 3) + 1}`,
  }))

export const [kiel, graz] = [createHosts('kiel', 1, 6), createHosts('graz', 2, 3)]

export const edit = (hosts: readonly Host[], name: string, changes: Partial<Host>) =>
  hosts.map(host => (host.name === name ? { ...host, ...changes } : host))

type Factors = Readonly<Record<string, number>>
export type Files = Readonly<Record<string, string>>

export const formatMap = (factors: Factors) =>
  `{'class': 'NetworkTopologyStrategy', ${Object.entries(factors)
    .map(([name, rf]) => `'${name}': ${rf}`)
    .join(', ')}}`

const createKey = (seed: string) => createHash('sha256').update(seed).digest('base64')

const writeTunnel = (host: Host, hosts: readonly Host[]) =>
  [
    `[Interface]\nAddress = ${host.address}/16\nListenPort = 51820\nMTU = 1420\nPostUp = wg set %i private-key /etc/wireguard/%i.key\n`,
    ...hosts
      .filter(peer => peer !== host)
      .map(
        ({ name, key = name, address }) =>
          `# ${name}\n[Peer]\nPublicKey = ${createKey(key)}\nAllowedIPs = ${address}/32\nEndpoint = ${address.replace('10.7', '198.51')}:51820\nPersistentKeepalive = 25\n`,
      ),
  ].join('\n')

export function writeFiles(hosts: readonly Host[], factors: Factors = { kiel: 3 }, hasMesh = true): Files {
  const seeds = hosts.filter(({ name }) => /^[a-z]+[12]$/.test(name)).map(({ address }) => address)
  const ofHosts = hosts.flatMap(host => [
    [
      `hosts/${host.name}/cassandra.yaml`,
      `cluster_name: ledger
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: ${host.address}
rpc_address: ${host.address}
commitlog_sync: periodic
commitlog_sync_period: 10s
phi_convict_threshold: 12
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds.join()}"
`,
    ],
    [`hosts/${host.name}/cassandra-rackdc.properties`, `dc=${host.datacenter}\nrack=${host.rack}\n`],
    [`hosts/${host.name}/jvm-server.options`, `-Xms8G\n-Xmx8G\n${host.option ? `-Dcassandra.${host.option}\n` : ''}`],
    ...(hasMesh ? [[`hosts/${host.name}/wg0.conf`, writeTunnel(host, hosts)]] : []),
  ])
  return {
    ...Object.fromEntries(ofHosts),
    'schema.cql': `CREATE KEYSPACE books WITH replication = ${formatMap(factors)};\n`,
    'foretell.yaml':
      'cassandra: "5.0"\nnetwork: { underlayMtu: 1500 }\nassertions:\n  - books LOCAL_QUORUM from kiel survives any 1 node\n',
  }
}

/** `others` has the maps of further keyspaces, as `describecluster` prints them. */
export function capture(hosts: readonly Host[], factors: Factors = { kiel: 3 }, others: Files = {}): string {
  const ring = hosts.map(({ address, datacenter, rack, state = 'UN' }) => ({
    ...{ address, datacenter, rack, state },
    tokens: Array(16).fill(0n),
    hostId: `aaaaaaaa-0000-4000-8000-${address.replaceAll('.', '').padStart(12, '0')}`,
  }))
  const books = Object.entries(factors)
    .map(entry => entry.join('='))
    .join(', ')
  const keyspaces = { books, system_auth: books, system_traces: books, scratch: 'kiel=3', ...others }
  return formatStatus(ring) + formatDescribeCluster(ring, keyspaces, 'ledger')
}

export const open = (files: Files, captures: readonly string[] = []) =>
  analyse(
    Object.entries(files).map(([path, text]) => ({ path, text })),
    { captures },
  )

/** Lists the errors and warnings that are no consequences. */
export const listProblems = (files: Files, captures?: readonly string[]) =>
  open(files, captures)
    .check.findings.filter(({ severity, causedBy }) => ['error', 'warning'].includes(severity) && !causedBy)
    .map(({ severity, rule }) => `${severity} ${rule}`)

/** Runs a command in the folder `now`, beside the folder `base`. The output is on one line. */
export async function run(command: string, now: Files, base: Files = {}) {
  const under = (name: string, files: Files) => Object.entries(files).map(([path, text]) => [`${name}/${path}`, text])
  const folder = createTempFolder(Object.fromEntries([...under('now', now), ...under('base', base)]), 'now')
  const { status, output } = await folder.foretell(...command.split(' '))
  return { status, output: output.replace(/\s+/g, ' ') }
}
