/** Decides which faults concern a question about a cluster, and which of them stand in the way of its promises. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { prefixContains } from '../../ip/ip-network.ts'
import type { Client } from '../../model/client/client.ts'
import { listStatementKeyspaces } from '../../model/client/client-statements.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import type { Entity } from '../../model/entity.ts'
import type { Fault, FaultReach, WorkspaceFaults } from '../../model/fault.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { findInternodeAddress } from '../../model/mesh/forwarding-tables.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import type { StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import type { Node } from '../../model/node/node.ts'
import { isOnlyListed } from '../../model/node/node-draft.ts'
import { isOnlyObserved, listOutsideHosts } from '../../model/observed/cluster-membership.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { listRouters } from '../mesh/routers.ts'

export interface ClusterFault extends Fault {
  /** The nodes and the gateways whose restart puts it into effect. Empty for a fault of a client or a keyspace. */
  readonly hosts: readonly string[]
  /** It may break requests already. Otherwise, the hosts that keep running are known to be free of it. */
  readonly isInEffect: boolean
  /** The nodes that it is proven to keep from starting, as the files name them. */
  readonly unstartable: readonly Node[]
  /** The verdict lacks a part of its file, and would still lack it once the fault is overruled. */
  readonly isInUnreadFile?: boolean
}

/** `cluster` is the simulated one. The faults of other clusters, and of keyspaces that are not asked, are left out. */
export function listClusterFaults(
  cluster: Cluster,
  faults: readonly Fault[],
  isAsked: (keyspace: string) => boolean = () => true,
): readonly ClusterFault[] {
  return faults.flatMap(fault => {
    const { reach } = fault
    if (reach.kind !== 'requests') return placeOnHosts(cluster, fault, reach) ?? []
    const isCovered = isOwn(cluster, fault) && concernsRequests(cluster, reach, isAsked)
    return isCovered ? { ...fault, hosts: [], isInEffect: true, unstartable: [] } : []
  })
}

/**
 * Like `listClusterFaults`, but for a question about the cluster as it runs. Saved output shows which hosts and
 * keyspaces it has, and a fault of any other cannot affect a member, a gateway or a client.
 */
export const listRunningFaults = (
  cluster: Cluster,
  faults: readonly Fault[],
  isAsked?: (keyspace: string) => boolean,
): readonly ClusterFault[] => listClusterFaults(cluster, faults, isAsked).filter(fault => !isOutside(cluster, fault))

/** Lists the faults that hosts outside the ring bring with them when they join it. */
export function listJoiningFaults(
  cluster: Cluster,
  faults: readonly Fault[],
  joining: readonly string[],
): readonly ClusterFault[] {
  const isJoining = (node: Node): boolean => joining.includes(node.name) && !indexDeclaredNodes(cluster).has(node)
  return faults.flatMap(fault => {
    const { reach, isStartupError } = fault
    const owners = reach.kind === 'requests' ? [] : findFaultyHosts(cluster, fault, reach).owners.filter(isJoining)
    if (owners.length === 0 || !isOwn(cluster, fault)) return []
    const hosts = owners.map(({ name }) => name)
    return { ...fault, hosts, isInEffect: false, unstartable: isStartupError ? owners : [] }
  })
}

function isOutside(cluster: Cluster, { reach, needsNonMember, cluster: declared }: Fault): boolean {
  if (needsNonMember) return true
  if (reach.kind === 'requests')
    return reach.clients.length === 0 && reach.keyspaces.every(name => isAbsentKeyspace(cluster, name))
  if (reach.kind !== 'tunnel' || !declared) return false

  // A member's own file may still take a member's route away, whichever host the finding is about.
  const { node, name } = findInterface(cluster.mesh!, reach.span, reach.entities)!.host
  return node !== undefined && listOutsideHosts(declared).includes(node) && !listRouters(cluster).has(name)
}

/** A keyspace that a client needs is about to be created. */
function isAbsentKeyspace(cluster: Cluster, name: string): boolean {
  const { observed, keyspaces, clients, config } = cluster
  return (
    observed?.hasAllKeyspaces === true &&
    !keyspaces.some(other => other.name === name) &&
    !config.workloads.some(({ keyspace }) => keyspace === name) &&
    !clients.some(client => listClientKeyspaces(cluster, client).includes(name))
  )
}

const listClientKeyspaces = (cluster: Cluster, client: Client): readonly (string | undefined)[] => [
  knownValue(client.keyspace),
  ...listStatementKeyspaces(cluster, client),
]

/** Lists the faults in the files of a mesh that no cluster uses. */
export function listMeshFaults({ hosts }: StandaloneMesh, faults: readonly Fault[]): readonly Fault[] {
  const paths = new Set(hosts.flatMap(({ interfaces }) => interfaces.map(({ file }) => file.file.path)))
  return faults.filter(({ reach }) => reach.kind === 'tunnel' && paths.has(reach.span.file.path))
}

/** Selects the faults beside which no promise holds while these nodes and gateways restart. */
export function selectBlockingFaults(
  faults: readonly ClusterFault[],
  restarted: readonly string[],
): readonly ClusterFault[] {
  const names = new Set(restarted)
  return faults.flatMap(fault => {
    const named = fault.unstartable.filter(({ name }) => names.has(name))
    if (named.length > 0) return { ...fault, unstartable: named }
    return fault.isInEffect || fault.hosts.some(host => names.has(host)) ? fault : []
  })
}

/** Selects the hosts whose restart has a blocking fault. */
export function selectBarredHosts(faults: readonly ClusterFault[], candidates: readonly string[]): ReadonlySet<string> {
  if (faults.some(({ isInEffect }) => isInEffect)) return new Set(candidates)
  const faulty = new Set(faults.flatMap(({ hosts }) => hosts))
  return new Set(candidates.filter(name => faulty.has(name)))
}

/** Names the members that will not start again, as simulations do. */
export const listUnstartableHosts = (faults: readonly ClusterFault[]): readonly string[] =>
  unique(faults.flatMap(({ unstartable, hosts }) => (unstartable.length > 0 ? hosts : [])))

/** Checks whether the user has overruled the faults of a rule in this cluster, and none of them stands. */
export function isOverruled(cluster: Cluster, { standing, overruled }: WorkspaceFaults, rule: string): boolean {
  const isAlike = (fault: Fault): boolean => fault.rule === rule && isOwn(cluster, fault)
  return overruled.some(isAlike) && !standing.some(isAlike)
}

/** Lists the [Peer] sections that have a fault which concerns the cluster. That of a whole interface is in all. */
export function listFaultyPeers(cluster: Cluster, faults: readonly Fault[]): readonly MeshPeer[] {
  return listClusterFaults(cluster, faults).flatMap(({ reach }) => {
    const iface = reach.kind === 'tunnel' && findInterface(cluster.mesh!, reach.span, reach.entities)
    if (!iface) return []
    const named = listNamedPeers(iface, reach)
    return named.length > 0 && !reach.isRejected ? named : iface.peers
  })
}

const isOwn = (cluster: Cluster, fault: Fault): boolean => fault.cluster?.name === cluster.name

function concernsRequests(
  cluster: Cluster,
  { clients, keyspaces }: Extract<FaultReach, { kind: 'requests' }>,
  isAsked: (keyspace: string) => boolean,
): boolean {
  // Saved output shows the replication that a keyspace really has, whatever its scripts say.
  const isSettled = (name: string): boolean => cluster.keyspaces.some(other => other.name === name && other.isObserved)
  const usesAsked = (client: Client): boolean =>
    listClientKeyspaces(cluster, client).some(name => name === undefined || isAsked(name))
  return (
    clients.some(usesAsked) || keyspaces.some(name => (isAsked(name) || name === authKeyspaceName) && !isSettled(name))
  )
}

function placeOnHosts(
  cluster: Cluster,
  fault: Fault,
  reach: Exclude<FaultReach, { kind: 'requests' }>,
): ClusterFault | undefined {
  const { owners, others } = findFaultyHosts(cluster, fault, reach)
  const members = findMembers(cluster, fault, owners).filter(
    ({ observed }) => !(fault.endsWithJoin && observed?.isMember),
  )
  const hosts = unique([...members.map(({ name }) => name), ...others])
  if (hosts.length === 0) return undefined

  // Saved output shows that the nodes work with the files that they started with. Without it, a node that is up still
  // cannot have a fault that keeps it from starting. It can lack its tunnel, though.
  const isRunning = cluster.nodes.some(({ observed }) => observed?.isMember)
  const isInEffect =
    reach.kind === 'tunnel' ? !isRunning || reach.isObserved === true : !isRunning && !fault.preventsStart
  const unstartable = fault.isStartupError ? owners.filter(node => indexDeclaredNodes(cluster).has(node)) : []
  return { ...fault, hosts, isInEffect, unstartable }
}

interface FaultyHosts {
  /** The nodes whose files have the fault, whether or not they are members. */
  readonly owners: readonly Node[]
  /** The gateway whose file has it, and the other ends of its tunnels. */
  readonly others: readonly string[]
}

const noHosts: FaultyHosts = { owners: [], others: [] }

function findFaultyHosts(
  cluster: Cluster,
  fault: Fault,
  reach: Exclude<FaultReach, { kind: 'requests' }>,
): FaultyHosts {
  if (reach.kind === 'tunnel') return findTunnelEnds(cluster, fault, reach)
  if (reach.kind === 'nodes') return { owners: reach.nodes, others: [] }
  return isOwn(cluster, fault) ? { owners: fault.cluster!.nodes, others: [] } : noHosts
}

/** Maps the nodes that have files to their members. Those that saved output may show under another name have none. */
const indexDeclaredNodes = memoize(
  ({ nodes, unpairedNodes = [] }: Cluster) =>
    new Map<Node, Node | undefined>([
      ...unpairedNodes.map(node => [node, undefined] as const),
      ...nodes.map(node => [node.declared ?? node, node] as const),
    ]),
)

const listMembersWithoutFiles = memoize(({ nodes }: Cluster) =>
  nodes.filter(node => node.isAssumed || isOnlyObserved(node) || isOnlyListed(node.draft)),
)

/** Files that pair with no member, such as a template or one whose address has changed, may be those of any. */
function findMembers(cluster: Cluster, fault: Fault, owners: readonly Node[]): readonly Node[] {
  const members = owners.flatMap(owner => indexDeclaredNodes(cluster).get(owner) ?? [])
  const hasStray = isOwn(cluster, fault) && members.length < owners.length
  return hasStray ? [...members, ...listMembersWithoutFiles(cluster)] : members
}

/** Finds none for the peer of a laptop, or for another VPN. */
function findTunnelEnds(
  cluster: Cluster,
  fault: Fault,
  { span, entities, isRejected }: Extract<FaultReach, { kind: 'tunnel' }>,
): FaultyHosts {
  const iface = cluster.mesh && findInterface(cluster.mesh, span, entities)
  if (!iface) return noHosts

  const routers = listRouters(cluster)
  const addresses = cluster.nodes.flatMap(node => findInternodeAddress(node) ?? [])
  const leadsToCluster = ({ remote, prefixes }: MeshPeer): boolean =>
    (remote !== undefined && routers.has(remote.host.name)) ||
    prefixes.some(({ prefix }) => addresses.some(address => prefixContains(prefix, address)))
  const { host } = iface
  const isOfCluster = routers.has(host.name) || (host.node !== undefined && isOwn(cluster, fault))
  if (!isOfCluster || (host.interfaces.length > 1 && !iface.peers.some(leadsToCluster))) return noHosts

  // If wg rejects one line, the whole interface stays down, whichever peer the line is about.
  const tunnels = entities.flatMap(entity => (entity.kind === 'tunnel' ? [entity.hosts.map(({ name }) => name)] : []))
  const ownTunnels = tunnels.filter(ends => ends.every(end => end === host.name || routers.has(end)))
  const peers = listNamedPeers(iface, { span, entities })
  const isAboutOthers = tunnels.length + peers.length > 0 && ownTunnels.length === 0 && !peers.some(leadsToCluster)
  // The peer of a member without files looks like that of a laptop once the mistake has taken its address.
  const isCutOff = getKnowledge(cluster).routes.hostsWithFaults.some(({ name }) => name === host.name)
  if (isAboutOthers && !isRejected && !isCutOff) return noHosts

  const others = ownTunnels.flat().filter(end => end !== host.name)
  return host.node ? { owners: [host.node], others } : { owners: [], others: [host.name, ...others] }
}

function listNamedPeers(
  { peers }: MeshInterface,
  { span, entities }: { readonly span: Span; readonly entities: readonly Entity[] },
): readonly MeshPeer[] {
  const isInSection = ({ file, start, end }: Span): boolean =>
    file === span.file && start <= span.start && span.start < end
  return peers.filter(
    ({ section }) =>
      isInSection(section.block) || entities.some(other => other.kind === 'peer' && other.peer === section),
  )
}

/** systemd-networkd keeps the routes of an interface in another file than its peers. */
function findInterface({ interfaces }: Mesh, span: Span, entities: readonly Entity[]): MeshInterface | undefined {
  const isNamed = ({ file, host }: MeshInterface): boolean =>
    entities.some(
      entity =>
        ('file' in entity && entity.file === file) ||
        entity === host ||
        (entity.kind === 'tunnel' && entity.hosts[0] === (host.node ?? host)),
    )
  return (
    interfaces.find(({ file }) => file.file.path === span.file.path) ??
    interfaces.find(iface => iface.file.managed && isNamed(iface))
  )
}
