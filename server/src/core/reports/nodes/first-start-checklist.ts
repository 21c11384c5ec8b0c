/** What to make sure of before the first start of a cluster, because its files cannot show it. */

import { listGateways } from '../../analysis/network/reachability.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatAlternatives, formatList } from '../../format/text-format.ts'
import { isReservedForExamples } from '../../ip/example-hosts.ts'
import { type Client, type ClientSetting, isStated } from '../../model/client/client.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isContainerNode, isLabCluster } from '../../model/cluster/single-node.ts'
import { listSeedsWithoutFiles } from '../../model/cluster/unknown-seeds.ts'
import { findLoginWorkload } from '../../model/keyspace/logins.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { isTunnelAddress } from '../../model/mesh/wireguard-addresses.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting, getSetting } from '../../model/node/setting.ts'
import { findStartupConfig } from '../../model/node/settings-validation.ts'
import { listInternodePorts } from '../../model/node/storage-port.ts'
import { hideVaultValues } from '../../model/node/vault-values.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { knownValue } from '../../source/fact.ts'
import { getSpanText } from '../../source/span.ts'
import { listTlsStores } from '../../validation/cassandra-yaml/startup/encryption.ts'
import { formatClientName } from '../map/cluster-map.ts'

export type Line = string | false | undefined

const synchronizeClocks =
  'Synchronize the clocks of all nodes and clients, for example with chrony. The write with the latest timestamp wins.'

const turnOffSwap =
  'Swap is off on every node: run `swapoff -a`, and remove it from `/etc/fstab`. A node that swaps seems to be up, but answers slowly.'

export const listChecks = (cluster: Cluster): readonly Line[] => [
  ...describeTunnels(cluster),
  ...describePorts(cluster),
  cluster.nodes.length > 1 && !isLabCluster(cluster) && synchronizeClocks,
  !isLabCluster(cluster) && !cluster.nodes.every(isContainerNode) && turnOffSwap,
  ...describeStores(cluster),
  ...describeDirectories(cluster),
  describeEmptyData(cluster),
  ...describeClients(cluster),
]

/** Names some hosts, or says `every host` if they are all. */
function nameHosts(names: readonly string[], all: readonly unknown[], noun: string): string {
  const distinct = unique(names)
  return distinct.length === all.length && all.length > 1 ? `every ${noun}` : formatList(distinct, 8)
}

function enablesForwarding({ file, addresses }: MeshInterface): boolean {
  const commands = file.interface.hooks.flatMap(({ key, command }) =>
    key === 'PreUp' || key === 'PostUp' ? command : [],
  )
  const pattern = addresses.every(({ address }) => address.family === 6)
    ? /ipv6\.conf\.all\.forwarding ?= ?1|echo 1 ?> ?\/proc\/sys\/net\/ipv6\/conf\/all\/forwarding/
    : /ipv4\.(?:ip_forward|conf\.all\.forwarding) ?= ?1|echo 1 ?> ?\/proc\/sys\/net\/ipv4\/ip_forward/
  return commands.some(command => pattern.test(command))
}

const describeExampleEndpoints = (hosts: readonly string[]): string =>
  joinSentences(
    msg`The [endpoint|endpoints] of ${hosts} [is an example|are examples].`,
    'In each `Endpoint` line, put the address at which the other hosts reach that host.',
  )

const nameTunnelHosts = ({ mesh, nodes }: Cluster, some: readonly MeshInterface[]): string =>
  nameHosts(
    some.map(({ host }) => host.name),
    mesh!.hosts,
    nodes.every(({ wireguard }) => wireguard.length > 0) ? 'host' : 'WireGuard host',
  )

/** This can be checked only once the keys are on their hosts. */
export function describePrivateKeys(cluster: Cluster): Line {
  const unseen = cluster.mesh?.interfaces.filter(({ publicKey }) => publicKey === undefined) ?? []
  return (
    unseen.length > 0 &&
    `Check that the private key on ${nameTunnelHosts(cluster, unseen)} belongs to the PublicKey that its peers list.`
  )
}

function describeTunnels(cluster: Cluster): readonly Line[] {
  const { mesh } = cluster
  if (!mesh) return []
  const name = (some: readonly MeshInterface[]) => nameTunnelHosts(cluster, some)

  const byPort = groupBy(mesh.interfaces, ({ file }) => knownValue(file.interface.listenPort))
  const withoutAddress = mesh.interfaces.filter(
    ({ addresses, file }) => addresses.length === 0 && !file.interface.addressesUnknown,
  )
  const { network } = getClusterAnalysisInput(cluster)
  const gateways = network ? listGateways(network).map(index => network.hosts[index]!) : []
  const unforwarding = gateways.filter(
    gateway => !mesh.hosts.find(({ name }) => name === gateway)?.interfaces.some(enablesForwarding),
  )
  const examples = mesh.interfaces.flatMap(({ peers }) =>
    peers.flatMap(({ endpoint, remote }) =>
      endpoint && isReservedForExamples(endpoint.host) ? (remote?.host.name ?? endpoint.host) : [],
    ),
  )

  return [
    examples.length > 0 && describeExampleEndpoints(unique(examples).toSorted()),
    ...[...byPort].map(([port, some]) => !!port && `UDP port ${port} is open on ${name(some)}.`),
    withoutAddress.length > 0 &&
      `The tunnel on ${name(withoutAddress)} gets an address, although its file has no Address.`,
    unforwarding.length > 0 && `IP forwarding is on at ${formatList(unforwarding, 8)}.`,
  ]
}

function describePorts(cluster: Cluster): readonly Line[] {
  const list = (getPort: (node: Node) => readonly number[] | number | undefined) =>
    unique(cluster.nodes.flatMap(node => getPort(node) ?? [])).map(String)
  const storage = list(listInternodePorts)
  const native = list(node => knownValue(getNumberSetting(node, 'native_transport_port')))
  const seeds = hideVaultValues(listSeedsWithoutFiles(cluster), [cluster])

  // Containers of one deployment share a network without a firewall.
  const mayHaveFirewall = !cluster.nodes.every(isContainerNode)
  return mayHaveFirewall
    ? [
        cluster.nodes.length > 1 &&
          storage.length > 0 &&
          msg`The firewalls let the nodes reach each other on TCP [port|ports] ${storage}, and let no other host in.`,
        native.length > 0 &&
          joinSentences(
            msg`The firewalls let clients reach the nodes on TCP [port|ports] ${native}.`,
            findLoginWorkload(cluster) && 'Until the passwords are set, let only yourself in.',
          ),
        seeds.length > 0 &&
          msg`[Seed|Seeds] ${seeds}, which no file here configures, [starts|start] before these nodes.`,
      ]
    : []
}

function listStores(node: Node) {
  const config = findStartupConfig(node)
  return config ? listTlsStores(config) : []
}

function describeStores(cluster: Cluster): readonly Line[] {
  const listPaths = (node: Node) =>
    unique(listStores(node).flatMap(({ keystore, truststore }) => [keystore.path ?? [], truststore?.path ?? []].flat()))
  const { nodes } = cluster
  const byPaths = [...groupBy(nodes, node => listPaths(node).join())].filter(([key]) => key !== '')
  const describeFiles = (some: readonly Node[]): string => {
    const paths = listPaths(some[0]!)
    const names = some.map(({ name }) => name)
    return `${formatList(paths, paths.length)} ${paths.length === 1 ? 'exists' : 'exist'} on ${nameHosts(names, nodes, 'node')}.`
  }

  const verifies = nodes.some(node => listStores(node).some(({ truststore }) => truststore))
  const checksNames = nodes.some(
    node =>
      listStores(node).some(({ block }) => block === 'server_encryption_options') &&
      knownValue(getBooleanSetting(node, 'server_encryption_options.require_endpoint_verification')),
  )
  return [
    byPaths.length === 1 && describeFiles(byPaths[0]![1]),
    byPaths.length > 1 &&
      `Each node has the stores that its cassandra.yaml names. For example, ${describeFiles(byPaths[0]![1])}`,
    byPaths.length > 0 && 'Cassandra may read those files, and the configured passwords open them.',
    verifies && "Each truststore has the authority that signed the other side's certificate.",
    joinSentences(
      checksNames && "Each node's certificate names its address, because require_endpoint_verification is on.",
      mayClientCheckNames(cluster) &&
        "Each node's certificate names the address at which clients reach it, for clients that check that. The Java driver does by default.",
    ),
  ]
}

function mayClientCheckNames({ nodes, clients }: Cluster): boolean {
  const skipsCheck = ({ options }: Client): boolean => {
    const value = options.get('advanced.ssl-engine-factory.hostname-validation')
    return value !== undefined && /^"?(?:false|off|no)"?$/.test(getSpanText(value))
  }
  const hasTls = nodes.some(node => knownValue(getClientEncryption(node)) === 'on')
  return hasTls && (clients.length === 0 || !clients.every(skipsCheck))
}

const directorySettings = [
  'data_file_directories',
  'local_system_data_file_directory',
  'commitlog_directory',
  'hints_directory',
  'saved_caches_directory',
  'cdc_raw_directory',
]

/** Packages create only /var/lib/cassandra for their user. The owner of a container's volume is up to its platform. */
function describeDirectories({ nodes }: Cluster): readonly Line[] {
  const listPaths = (node: Node): readonly string[] =>
    unique(directorySettings.flatMap(name => knownValue(getSetting(node, name)) ?? []).map(String)).filter(
      path => path.startsWith('/') && !`${path}/`.startsWith('/var/lib/cassandra/'),
    )
  const own = nodes.filter(node => !isContainerNode(node) && listPaths(node).length > 0)
  if (own.length === 0) return []

  const paths = unique(own.flatMap(listPaths))
  const where = own.every(node => listPaths(node).length === paths.length)
    ? nameHosts(
        own.map(({ name }) => name),
        nodes,
        'node',
      )
    : 'the nodes that name them'
  return [
    `The user that runs Cassandra can write to ${formatList(paths, 12)} on ${where}. No package creates ${paths.length > 1 ? 'these directories' : 'that directory'}.`,
  ]
}

const describeEmptyData = ({ nodes }: Cluster): string =>
  nodes.every(isContainerNode)
    ? 'The data volumes are empty.'
    : 'The data directories are empty. Some packages start Cassandra when they are installed.'

const servesOnlyInTunnel = (node: Node): boolean => isTunnelAddress(node, knownValue(node.addresses.rpc) ?? '')

/** Names what the nodes demand of a client, unless its files show that it complies. */
function describeClients(cluster: Cluster): readonly Line[] {
  const { nodes, clients, datacenters } = cluster
  const withTls = nodes.filter(node => knownValue(getClientEncryption(node)) === 'on')
  const needsCertificate = withTls.some(node =>
    knownValue(getBooleanSetting(node, 'client_encryption_options.require_client_auth')),
  )

  const describe = (demand: string, getSetting?: SettingReader) => describeDemand(clients, demand, getSetting)
  const localNames = formatAlternatives(datacenters.map(({ name }) => name))
  // The Java driver, which is the default, needs the name even if there is no other.
  const needsLocalName = datacenters.length > 1 || clients.some(({ driver }) => !driver)
  return [
    nodes.some(servesOnlyInTunnel) &&
      'Each client runs on a peer of the mesh, or has a route through one, because the nodes serve clients only inside the tunnels.',
    clients.length === 0 && describe('has addresses of these nodes as its contact points'),
    needsLocalName &&
      localNames !== '' &&
      describe(`sets its local datacenter to ${localNames}`, ({ profiles }) =>
        profiles[0].loadBalancing.localDatacenter),
    withTls.length > 0 && describe("uses TLS, and trusts the nodes' certificates", ({ usesTls }) => usesTls),
    needsCertificate && describe('has a certificate of its own, because require_client_auth is on'),
  ]
}

/** This can be checked only once the roles exist. */
export function describeClientLogins(cluster: Cluster): Line {
  const readLogin: SettingReader = ({ user, hasCredentials }) => user ?? hasCredentials
  const demand = describeDemand(cluster.clients, 'logs in with the name and password of a role', readLogin)
  return findLoginWorkload(cluster) && demand && `Check that ${demand[0]!.toLowerCase()}${demand.slice(1)}`
}

type SettingReader = (client: Client) => ClientSetting<unknown>

function describeDemand(clients: readonly Client[], demand: string, getSetting?: SettingReader): Line {
  const isShown = (setting: ClientSetting<unknown> | undefined) => setting && isStated(setting) && setting.value
  const names = unique(clients.filter(client => !isShown(getSetting?.(client))).map(formatClientName))
  if (clients.length === 0) return `Every client ${demand}.`
  return names.length > 0 && `${names.length > 1 ? 'Each of the clients' : 'Client'} ${formatList(names, 8)} ${demand}.`
}
