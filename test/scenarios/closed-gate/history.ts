/** Writes clusters whose files have a history, with the output that shows who is a member today. */
import { createHash } from 'node:crypto'
import { formatDescribeCluster, formatStatus } from '../../support/saved-outputs.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

export type Files = Readonly<Record<string, string>>

/** Hosts 1 to 9 are in oslo, and those from 11 in rome. A laptop has a number from 100. */
const getDatacenter = (host: number) => (host < 10 ? 'oslo' : 'rome')
const getRack = (host: number) => `r${((host % 10) + 2) % 3}`
export const getAddress = (host: number) => `10.7.0.${host}`
export const getKey = (host: number) => createHash('sha256').update(`host ${host}`).digest('base64')

export const writePeer = (host: number, allowed = `${getAddress(host)}/32`) => `
# ${host < 100 ? `db${host}` : `laptop${host}`}
[Peer]
PublicKey = ${getKey(host)}
AllowedIPs = ${allowed}
${host < 100 ? `Endpoint = 198.51.100.${host}:51820\nPersistentKeepalive = 25\n` : ''}`

export const writeTunnel = (host: number, peers: readonly number[]) => `[Interface]
Address = ${getAddress(host)}/24
ListenPort = 51820
MTU = 1380
PostUp = wg set %i private-key /etc/wireguard/key
${peers.flatMap(peer => (peer === host ? [] : writePeer(peer))).join('')}`

interface HostOptions {
  readonly seeds?: readonly number[]
  /** Without it, the host has no WireGuard file. */
  readonly peers?: readonly number[]
  readonly folder?: string
  readonly settings?: string
}

export function writeHost(host: number, { seeds = [1, 2], peers, folder, settings = '' }: HostOptions = {}): Files {
  const at = folder ?? `hosts/db${host}`
  return {
    [`${at}/cassandra.yaml`]: `cluster_name: ledger
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10000ms
num_tokens: 16
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: ${getAddress(host)}
rpc_address: ${getAddress(host)}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds.map(getAddress).join()}"
${settings}`,
    [`${at}/cassandra-rackdc.properties`]: `dc=${getDatacenter(host)}\nrack=${getRack(host)}\n`,
    ...(peers && { [`${at}/wg0.conf`]: writeTunnel(host, peers) }),
  }
}

export const writeKeyspace = (name: string, datacenters: readonly string[]) =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${datacenters.map(dc => `'${dc}': 3`).join(', ')}};\n`

export function writeCluster(members: readonly number[], options: HostOptions = {}): Files {
  const datacenters = [...new Set(members.map(getDatacenter))]
  const map = datacenters.map(name => `${name}=3`).join(', ')
  const ring = members.map(host => ({
    address: getAddress(host),
    datacenter: getDatacenter(host),
    rack: getRack(host),
    state: 'UN',
    tokens: Array<bigint>(16).fill(0n),
    hostId: `a0000000-0000-4000-8000-${String(host).padStart(12, '0')}`,
  }))
  const keyspaces = { books: map, system_auth: map, system_traces: map, system_distributed: map }
  return {
    'foretell.yaml': 'cassandra: "5.0"\n',
    'cql/books.cql': writeKeyspace('books', datacenters),
    'now.txt': `${formatStatus(ring)}\n${formatDescribeCluster(ring, keyspaces, 'ledger')}`,
    ...Object.assign({}, ...members.map(host => writeHost(host, options))),
  }
}

export const edit = (files: Files, path: string, change: (text: string) => string): Files => ({
  ...files,
  [path]: change(files[path]!),
})

/** Asks the gate for each member with a named capture, and returns the refusals by member. */
export async function listRefusals(files: Files): Promise<Readonly<Record<string, string>>> {
  const members = [...files['now.txt']!.matchAll(/^UN +10\.7\.0\.(\d+)/gm)].map(match => Number(match[1]))
  const refusals: Record<string, string> = {}
  for (const host of members) {
    const args = ['simulate', 'now.txt', '--lose', `node:${getAddress(host)}`, '--fail-on-outage']
    const { output, errorOutput } = await runCommand(args, Object.entries(files))
    if (!output.includes('Outage check passed'))
      refusals[`db${host}`] = (output + errorOutput).split('\n\n')[0]!.replace(/\s+/g, ' ')
  }
  return refusals
}
