/** Compares the nodes that files declare with the members of the running cluster. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { Cluster, MemberCount } from '../cluster/cluster.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import type { ListedMember } from '../node/node-draft.ts'
import { isOnlyListed } from '../node/node-draft.ts'
import type { ObservedNode } from './observed.ts'

/** Checks whether only saved output knows the node. */
export function isOnlyObserved({ observed, files, deployed }: Node): boolean {
  return observed !== undefined && files.length === 0 && !deployed
}

/** Lists the members of the running cluster that no file declares. */
export function listOnlyObservedNodes({ nodes }: Cluster): readonly Node[] {
  return nodes.filter(isOnlyObserved)
}

/** Lists the nodes that files declare and that are certainly not members of the running cluster. */
export function listNonMembers(cluster: Cluster): readonly Node[] {
  const { nodes, observed } = cluster
  if (!observed?.hasAllMembers) return []
  // A node can only be one of the members without files if its address, or theirs, is unknown.
  const hasAddress = ({ knownAddresses }: Node) => knownAddresses.length > 0
  const withoutFiles = listObservedNodes(cluster).filter(isOnlyObserved)
  const members = withoutFiles.map(node => node.observed!)
  const isComparable = (node: Node) =>
    withoutFiles.length === 0 || (hasAddress(node) ? withoutFiles.every(hasAddress) : hasNotStarted(node, members))
  return nodes.filter(node => !node.observed?.isMember && isComparable(node))
}

/**
 * Lists the non-members whose files no member can start with. Beside a member without files, they may be its own with
 * a mistyped address.
 */
export const listOutsideHosts = memoize((cluster: Cluster): readonly Node[] =>
  listObservedNodes(cluster).some(isOnlyObserved) ? [] : listNonMembers(cluster),
)

/** Checks whether the output lacks the whole datacenter of a pod or container. */
export function hasNotStarted(node: Node, members: readonly ObservedNode[]): boolean {
  const name = getNodeDatacenter(node)
  const isElsewhere = ({ datacenter }: ObservedNode): boolean => datacenter !== undefined && datacenter.value !== name
  return isDeployed(node) && name !== undefined && members.length > 0 && members.every(isElsewhere)
}

const getNonMembers = memoize((cluster: Cluster): ReadonlySet<Node> => new Set(listNonMembers(cluster)))

/** Checks whether saved output shows that a node is outside the ring, or still joining it. */
export const hasNotJoined = (cluster: Cluster, node: Node): boolean =>
  getNonMembers(cluster).has(node) || node.observed?.mode === 'joining'

/** Finds the record of a node in saved output of another ring than that of its cluster. */
export const findRingApart = ({ observed }: Cluster, { knownAddresses }: Node): ObservedNode | undefined =>
  observed?.separateRings?.flat().find(({ address }) => knownAddresses.includes(address!))

/** Groups the nodes of a cluster by the ring that saved output shows them in. */
export function listSavedRings(cluster: Cluster): readonly (readonly Node[])[] {
  const members = listObservedNodes(cluster).filter(({ observed }) => observed!.isMember)
  const separate = (cluster.observed?.separateRings ?? []).map(ring =>
    cluster.nodes.filter(node => ring.some(({ address }) => node.knownAddresses.includes(address!))),
  )
  return [members, ...separate].filter(({ length }) => length > 0)
}

/** Checks whether some nodes are known only from output that does not list all members. */
export function isPartlyObserved(cluster: Cluster): boolean {
  return cluster.observed?.hasMemberList === false && listObservedNodes(cluster).some(isOnlyObserved)
}

/** Lists the nodes that saved output describes, including the members that cannot be paired with their files. */
export const listObservedNodes = (cluster: Cluster): readonly Node[] =>
  listAllNodes(cluster).filter(({ observed }) => observed)

/** Lists the members that do not count among the nodes, because the files leave them out or replace them. */
export const listSetAsideMembers = ({ differences = [] }: Pick<Cluster, 'differences'>): readonly Node[] =>
  differences.flatMap(difference =>
    difference.kind === 'only-in-output' && difference.isSetAside ? difference.node : [],
  )

/** Adds the members that are not among the nodes. A running cluster has those that were set aside already. */
export function listAllNodes(cluster: Cluster): readonly Node[] {
  const { nodes, unpairedNodes = [] } = cluster
  return [...nodes, ...unpairedNodes, ...(nodes[0]?.declared ? [] : listSetAsideMembers(cluster))]
}

/** Checks whether the output has only names for a node, as with `nodetool -r`. */
export const lacksAddress = ({ aliases }: ObservedNode): boolean =>
  aliases.length > 0 && aliases.every(alias => normalizeIpAddress(alias) === undefined)

/** Lists the declared nodes that cannot be compared with these members, because one side has no addresses. */
function listUnidentified(declared: readonly Node[], members: readonly ObservedNode[]): readonly Node[] {
  const hasOnlyNames = members.length > 0 && members.every(lacksAddress)
  return declared.filter(({ observed, knownAddresses }) => !observed && (hasOnlyNames || knownAddresses.length === 0))
}

const isDeployed = ({ deployed }: Node): boolean => deployed !== undefined

/**
 * Finds the datacenters in which unidentified nodes stand for members without files. A deployment declares all of
 * its nodes. Other files may be a sample, unless there is one for each member.
 */
export function findUnpairedDatacenters(
  declared: readonly Node[],
  withoutFiles: readonly ObservedNode[],
): ReadonlySet<string | undefined> {
  const members = groupBy(withoutFiles, ({ datacenter }) => datacenter?.value)
  const unidentified = listUnidentified(declared, withoutFiles)
  // `describecluster` does not give the datacenter of a member, so its members stand for the whole deployment.
  if (members.size === 1 && members.has(undefined) && unidentified.length > 0 && unidentified.every(isDeployed))
    return new Set([undefined, ...unidentified.map(getNodeDatacenter)])
  const datacenters = [...groupBy(unidentified, getNodeDatacenter)].filter(([name, nodes]) => {
    const count = name === undefined ? undefined : members.get(name)?.length
    return count === nodes.length || (count !== undefined && nodes.every(isDeployed))
  })
  return new Set(datacenters.map(([name]) => name))
}

/** Separates the members that repeat some declared node, so that no node counts twice. */
export function splitUnpairedMembers(all: readonly Node[]): Pick<Cluster, 'nodes' | 'unpairedNodes'> {
  const members = all.filter(isOnlyObserved).map(({ observed }) => observed!)
  const datacenters = members.length === 0 ? undefined : findUnpairedDatacenters(all, members)
  if (!datacenters?.size) return { nodes: all }
  const isUnpaired = (node: Node) => isOnlyObserved(node) && datacenters.has(getNodeDatacenter(node))
  return { nodes: all.filter(node => !isUnpaired(node)), unpairedNodes: all.filter(isUnpaired) }
}

/** Lists the declared nodes that are among the cluster's unpaired members, in an unknown order. */
export function listUnpairedDeclarations({ nodes, unpairedNodes = [] }: Cluster): readonly Node[] {
  const datacenters = new Set(unpairedNodes.map(getNodeDatacenter))
  const members = unpairedNodes.flatMap(({ observed }) => observed ?? [])
  return listUnidentified(nodes, members).filter(
    node => datacenters.has(getNodeDatacenter(node)) || datacenters.has(undefined),
  )
}

/** Compares the pods and containers with the members that stand for them, where both numbers are certain. */
export function compareMemberCounts(cluster: Cluster): readonly MemberCount[] {
  const unpaired = listUnpairedDeclarations(cluster)
  if (!cluster.observed?.hasAllMembers || unpaired.some(({ deployment }) => deployment?.isScaled)) return []
  return [...groupBy(cluster.unpairedNodes ?? [], getNodeDatacenter)].flatMap(([datacenter, members]) => {
    const declared = unpaired.filter(node => datacenter === undefined || getNodeDatacenter(node) === datacenter)
    const down = members.filter(({ observed }) => observed?.state === 'down')
    const upCount = members.filter(({ observed }) => observed?.state === 'up' && observed.mode === 'normal').length
    const leftovers = upCount === declared.length && upCount + down.length === members.length ? down : []
    return declared.length > 0 ? { datacenter, declared, members, leftovers } : []
  })
}

/** Returns the list that names a node, unless it has Cassandra files of its own. */
export function findListSource(node: Node): ListedMember['source'] | undefined {
  if (isOnlyListed(node.draft)) return node.draft.listed!.source
  return isOnlyObserved(node) ? 'saved-output' : undefined
}

export const hasNodeFiles = ({ nodes }: Cluster): boolean => !nodes.every(isOnlyObserved)
