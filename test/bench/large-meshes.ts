/** Generators for large benchmark workspaces: a sparse WireGuard mesh, nodes behind gateways, and many keyspaces. */
import type { SourceFile } from '../../server/src/core/source/source-file.ts'

/** Derives a valid WireGuard key from two numbers. */
function createKey(a: number, b: number): string {
  const bytes = Array.from({ length: 32 }, (_, i) => (a * 31 + b * 17 + i * 7 + ((a * i) >> 3) + ((b * i) >> 2)) & 255)
  return Buffer.from(bytes).toString('base64')
}

interface Host {
  readonly datacenter: string
  readonly name: string
  readonly rack: string
  readonly address: string
}

/** Creates `size` hosts per datacenter, in three racks. The first two hosts of each datacenter become seeds. */
function createHosts(datacenters: number, size: number): readonly Host[] {
  return Array.from({ length: datacenters * size }, (_, i) => {
    const [datacenter, position] = [Math.floor(i / size) + 1, i % size]
    return {
      datacenter: `dc${datacenter}`,
      name: `db${i + 1}`,
      rack: `r${(position % 3) + 1}`,
      address: `10.${datacenter}.${position >> 7}.${(position & 127) + 1}`,
    }
  })
}

const listDatacenters = (hosts: readonly Host[]) => [...new Set(hosts.map(({ datacenter }) => datacenter))]

const formatCreateKeyspace = (name: string, factors: readonly string[]) =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors.join(', ')}};\n`

/** Creates three keyspaces with RF 3 in every datacenter. */
const createDefaultKeyspaces = (hosts: readonly Host[]) =>
  ['orders', 'stock', 'users'].map(name =>
    formatCreateKeyspace(
      name,
      listDatacenters(hosts).map(datacenter => `'${datacenter}': 3`),
    ),
  )

function createNodeFiles(hosts: readonly Host[], keyspaces = createDefaultKeyspaces(hosts)): SourceFile[] {
  const seeds = listDatacenters(hosts).flatMap(name =>
    hosts.filter(({ datacenter }) => datacenter === name).slice(0, 2),
  )
  return [
    { path: 'foretell.yaml', text: 'cassandra: "5.0"\n' },
    { path: 'schema.cql', text: keyspaces.join('') },
    ...hosts.flatMap(({ datacenter, name, rack, address }) => [
      {
        path: `${datacenter}/${name}/cassandra.yaml`,
        text: `cluster_name: large\nnum_tokens: 16\nlisten_address: ${address}\nrpc_address: ${address}\nendpoint_snitch: GossipingPropertyFileSnitch\npartitioner: org.apache.cassandra.dht.Murmur3Partitioner\ncommitlog_sync: periodic\ncommitlog_sync_period: 10000ms\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "${seeds.map(seed => seed.address).join(',')}"\n`,
      },
      { path: `${datacenter}/${name}/cassandra-rackdc.properties`, text: `dc=${datacenter}\nrack=${rack}\n` },
    ]),
  ]
}

interface InterfaceSpec {
  readonly path: string
  readonly number: number
  readonly address: string
  readonly prefixes: string
}

function createWireGuardFile(
  iface: InterfaceSpec,
  peers: readonly InterfaceSpec[],
  getPublicKey: (number: number) => string,
): SourceFile {
  const peerSections = peers.map(
    peer =>
      `\n[Peer]\nPublicKey = ${getPublicKey(peer.number)}\nAllowedIPs = ${peer.prefixes}\nEndpoint = 192.0.${peer.number >> 7}.${(peer.number & 127) + 1}:51820\nPersistentKeepalive = 25\n`,
  )
  return {
    path: iface.path,
    text: `[Interface]\nPrivateKey = ${createKey(iface.number, 1000)}\nAddress = ${iface.address}/32\nListenPort = 51820\nMTU = 1420\n${peerSections.join('')}`,
  }
}

/**
 * Creates a workspace without tunnels and with `count` keyspaces. The keyspaces share six replication maps, because
 * teams tend to copy these maps from each other.
 */
export function generateManyKeyspaces(count: number, datacenters: number, size: number): SourceFile[] {
  const hosts = createHosts(datacenters, size)
  const keyspaces = Array.from({ length: count }, (_, index) => {
    const i = index % 6
    const usedDatacenters = listDatacenters(hosts).filter(
      (_, dcIndex) => dcIndex === i % datacenters || ((i >> dcIndex) & 1) === 0,
    )
    return formatCreateKeyspace(
      `ks${index}`,
      usedDatacenters.map(name => `'${name}': ${2 + (i % 3)}`),
    )
  })
  return createNodeFiles(hosts, keyspaces)
}

/** Returns the private key of a host, so that the caller can derive the public key. */
export const privateKeyOf = (number: number) => createKey(number, 1000)

/**
 * Creates a mesh in which every node has tunnels only to its `peers` nearest neighbors on a ring. The result is a full
 * mesh if `peers` covers all other nodes.
 */
export function sparseMesh(nodes: number, peers: number, getPublicKey: (number: number) => string): SourceFile[] {
  const hosts = createHosts(2, nodes / 2)
  const interfaces = hosts.map(({ datacenter, name, address }, number) => ({
    path: `${datacenter}/${name}/wg0.conf`,
    number,
    address,
    prefixes: `${address}/32`,
  }))
  const listNeighbors = (index: number) =>
    peers >= nodes - 1
      ? interfaces.filter((_, peerIndex) => peerIndex !== index)
      : Array.from({ length: peers / 2 }, (_, i) => i + 1).flatMap(step => [
          interfaces[(index + step) % nodes]!,
          interfaces[(index - step + nodes) % nodes]!,
        ])
  return [
    ...createNodeFiles(hosts),
    ...interfaces.map((iface, index) => createWireGuardFile(iface, listNeighbors(index), getPublicKey)),
  ]
}

/** Creates nodes without WireGuard files behind one gateway per datacenter. The gateways form a full mesh. */
export function generateNodesBehindGateways(
  datacenters: number,
  size: number,
  getPublicKey: (number: number) => string,
): SourceFile[] {
  const gateways = Array.from({ length: datacenters }, (_, number) => ({
    path: `gateways/gw${number + 1}/wg0.conf`,
    number,
    address: `10.255.0.${number + 1}`,
    prefixes: `10.255.0.${number + 1}/32, 10.${number + 1}.0.0/16`,
  }))
  const listOtherGateways = (gateway: InterfaceSpec) => gateways.filter(other => other !== gateway)
  return [
    ...createNodeFiles(createHosts(datacenters, size)),
    ...gateways.map(gateway => createWireGuardFile(gateway, listOtherGateways(gateway), getPublicKey)),
  ]
}
