/** Small hosts as parts of a fixture. Host number n has the tunnel address 10.8.0.n and the endpoint 198.51.100.n. */

import type { Fix } from '../../server/src/core/rules/rule.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { createHosts } from './copied-hosts.ts'
import { createRunningNodes, formatStatus } from './saved-outputs.ts'

export const keys = createHosts([...'0123456'])

export interface HostOptions {
  readonly seeds?: string
  /** The datacenter and the rack, as in `porto r1`. */
  readonly place?: string
  readonly tunnel?: string
}

export const listenOn = (listen: string, rpc = listen): string => `listen_address: ${listen}\nrpc_address: ${rpc}\n`

/** `lines` is a part of cassandra.yaml, or the number of the host whose address it listens on. */
export function writeHost(folder: string, lines: string | number, options: HostOptions = {}): string {
  const { seeds = '10.8.0.1', place, tunnel } = options
  const [dc, rack] = place?.split(' ') ?? []
  return `#- ${folder}/cassandra.yaml
cluster_name: Harbor
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10000ms
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
${typeof lines === 'number' ? listenOn(`10.8.0.${lines}`) : lines}${
  place ? `#- ${folder}/cassandra-rackdc.properties\ndc=${dc}\nrack=${rack}\n` : ''
}${tunnel ? `#- ${folder}/wg0.conf\n${tunnel}` : ''}`
}

export function writePeer(host: number, { key = host, endpoint = `198.51.100.${host}:51820`, name = '' } = {}): string {
  const lines = `PublicKey = ${keys[key]!.publicKey}\nAllowedIPs = 10.8.0.${host}/32\n`
  return `\n${name && `# ${name}\n`}[Peer]\n${lines}${endpoint && `Endpoint = ${endpoint}\n`}`
}

/** With the key 0, a hook loads the private key. */
export function writeTunnel(host: number, peers: readonly (number | string)[], key = host): string {
  const secret = key > 0 ? `PrivateKey = ${keys[key]!.privateKey}` : 'PostUp = wg set %i private-key /etc/wg.key'
  const sections = peers.map(peer => (typeof peer === 'number' ? writePeer(peer) : peer))
  return `[Interface]\nAddress = 10.8.0.${host}/24\nListenPort = 51820\n${secret}\n${sections.join('')}`
}

/** `factors` is a part of a replication map, as in `'porto': 3`. */
export const writeKeyspace = (factors: string): string =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`

/** Saves `nodetool status` of the first hosts, which are in the racks a, b, c and d of porto. */
export function saveStatus(...states: readonly string[]): string {
  const nodes = createRunningNodes(states).map((node, index) => ({
    ...node,
    address: `10.8.0.${index + 1}`,
    datacenter: 'porto',
    rack: 'abcd'[index]!,
  }))
  return `#- status.txt\n${formatStatus(nodes)}`
}

/** Lists the lines that a fix changes, as they are afterward, each behind the first part of its path. */
export function listFixedLines({ edits = [] }: Partial<Fix> = {}): readonly string[] {
  return [...new Set(edits.map(({ span }) => span.file))].flatMap(file => {
    const before = file.text.split('\n')
    const after = applyEdits(file, edits).split('\n')
    return after.flatMap((line, index) => (line === before[index] ? [] : `${file.path.split('/')[0]}: ${line.trim()}`))
  })
}
