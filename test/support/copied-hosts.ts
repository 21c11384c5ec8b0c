/** A healthy cluster of two datacenters in a WireGuard mesh, as someone writes it who copies the first host. */

import { createHash, createPrivateKey, createPublicKey } from 'node:crypto'

export interface Host {
  readonly name: string
  readonly dc: string
  readonly rack: string
  readonly address: string
  readonly endpoint: string
  readonly privateKey: string
  readonly publicKey: string
}

/** The first three hosts are in porto, and the others in faro. */
export function createHosts(names: readonly string[]): readonly Host[] {
  return names.map((name, index) => {
    const secret = createHash('sha256').update(name).digest()
    const pkcs8 = Buffer.concat([Buffer.from('302e020100300506032b656e04220420', 'hex'), secret])
    const publicKey = createPublicKey(createPrivateKey({ key: pkcs8, format: 'der', type: 'pkcs8' }))
    return {
      name,
      dc: index < 3 ? 'porto' : 'faro',
      rack: `r${(index % 3) + 1}`,
      address: `10.8.${Math.floor(index / 3) + 1}.${(index % 3) + 1}`,
      endpoint: `198.51.100.${11 + index}:51820`,
      privateKey: secret.toString('base64'),
      publicKey: publicKey.export({ format: 'der', type: 'spki' }).subarray(-32).toString('base64'),
    }
  })
}

export const writeSchema = (): string =>
  "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'porto': 3, 'faro': 3};\n"

/** Returns the files of a finished host by name. It lists the first host where that one lists it. */
export function writeHostFiles(host: Host, all: readonly Host[], namesPeers = false): Record<string, string> {
  const peers = all.slice(1).map(peer => (peer === host ? all[0]! : peer))
  const writePeer = ({ name, publicKey, endpoint, address }: Host): string => `
${namesPeers ? `# ${name}\n` : ''}[Peer]
PublicKey = ${publicKey}
Endpoint = ${endpoint}
AllowedIPs = ${address}/32
PersistentKeepalive = 25
`

  return {
    'cassandra.yaml': `cluster_name: Harbor
listen_address: ${host.address}
rpc_address: ${host.address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.8.1.1,10.8.1.2,10.8.2.1,10.8.2.2"
endpoint_snitch: GossipingPropertyFileSnitch
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10000ms
disk_failure_policy: stop
phi_convict_threshold: 12
`,
    'cassandra-rackdc.properties': `dc=${host.dc}\nrack=${host.rack}\n`,
    'wg0.conf': `[Interface]
Address = ${host.address}/16
ListenPort = 51820
MTU = 1380
PrivateKey = ${host.privateKey}
${peers.map(writePeer).join('')}`,
  }
}
