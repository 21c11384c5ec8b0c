/** A running cluster as a team would keep it: six named hosts in a full mesh, with their private keys in the files. */

import { createHash } from 'node:crypto'
import { derivePublicKey } from '../../server/src/core/syntax/wireguard/keys.ts'

export type Files = Readonly<Record<string, string>>

/** Returns a key of the form that `wg genkey` prints. A name always gets the same one. */
export function createPrivateKey(name: string): string {
  const bytes = createHash('sha256').update(name).digest()
  bytes[0] = bytes[0]! & 248
  bytes[31] = (bytes[31]! & 127) | 64
  return bytes.toString('base64')
}

export const createPublicKey = (name: string): string => derivePublicKey(createPrivateKey(name))!

const hosts = ['frankfurt', 'amsterdam'].flatMap((datacenter, site) =>
  [1, 2, 3].map(number => ({
    name: `${datacenter.slice(0, 3)}-db${number}`,
    datacenter,
    rack: `r${number}`,
    address: `10.8.${site + 1}.${number}`,
    endpoint: `172.20.${site + 1}.1${number}`,
  })),
)

type Host = (typeof hosts)[number]

const formatCassandraYaml = ({ address }: Host): string => `cluster_name: Orders
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
listen_address: ${address}
rpc_address: ${address}
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.8.1.1,10.8.1.2,10.8.2.1,10.8.2.2"
commitlog_sync: periodic
commitlog_sync_period: 10000ms
compaction_throughput: 64MiB/s
concurrent_writes: 32
key_cache_save_period: 4h
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
phi_convict_threshold: 12
`

const formatPeer = ({ name, address, endpoint }: Host): string => `
# ${name}
[Peer]
PublicKey = ${createPublicKey(name)}
AllowedIPs = ${address}/32
Endpoint = ${endpoint}:51820
PersistentKeepalive = 25
`

const formatTunnel = (host: Host, keyLine: string): string => `[Interface]
Address = ${host.address}/16
ListenPort = 51820
${keyLine}
MTU = 1420
${hosts.flatMap(other => (other === host ? [] : formatPeer(other))).join('')}`

const formatReplication = (rf: number): string =>
  `WITH replication = {'class': 'NetworkTopologyStrategy', 'frankfurt': ${rf}, 'amsterdam': ${rf}};`

const schema = `CREATE KEYSPACE IF NOT EXISTS orders
  ${formatReplication(3)}

CREATE KEYSPACE IF NOT EXISTS sessions
  ${formatReplication(2)}

ALTER KEYSPACE system_auth
  ${formatReplication(3)}

CREATE TABLE IF NOT EXISTS sessions.tokens (id uuid PRIMARY KEY, customer uuid);
`

/** With `hook`, each host loads its private key from a file that is not committed. */
export function listOrdersFiles(keys: 'inline' | 'hook' = 'inline'): Files {
  const formatKeyLine = ({ name }: Host) =>
    keys === 'hook' ? 'PostUp = wg set %i private-key /etc/wireguard/%i.key' : `PrivateKey = ${createPrivateKey(name)}`

  return Object.fromEntries([
    ['schema.cql', schema],
    ...hosts.flatMap(host => [
      [`hosts/${host.name}/cassandra.yaml`, formatCassandraYaml(host)],
      [`hosts/${host.name}/cassandra-rackdc.properties`, `dc=${host.datacenter}\nrack=${host.rack}\n`],
      [`hosts/${host.name}/wg0.conf`, formatTunnel(host, formatKeyLine(host))],
    ]),
  ])
}

/** Returns the files of fra-db4 after someone has copied the folder of fra-db3, and changed its addresses. */
export const copyHost = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files)
      .filter(([path]) => path.includes('fra-db3'))
      .map(([path, text]) => [path.replace('fra-db3', 'fra-db4'), text.replaceAll('10.8.1.3', '10.8.1.4')]),
  )
