/** Finds nodes that were meant to be in one cluster, but whose outputs show rings without a common member. */
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { isPrintedOnDeployed } from './join-evidence.ts'
import type { JoinedCluster } from './joined-cluster.ts'
import type { ObservedNode } from './observed.ts'

/** Sets `separateRings` on the cluster that has the files, or else the most members. */
export function markSeparateRings(clusters: readonly JoinedCluster[]): readonly JoinedCluster[] {
  const countFiles = (ring: JoinedCluster): number => (hasOwnFiles(ring, clusters) ? ring.declared.length : 0)
  const rings = clusters
    .filter(cluster => cluster.observed?.hasMemberList && listMembers(cluster).every(hasIpAddress))
    .sort((a, b) => countFiles(b) - countFiles(a) || b.withoutFiles.length - a.withoutFiles.length)
  const marked = new Map<JoinedCluster, JoinedCluster>()
  const separated = new Set<JoinedCluster>()
  for (const [index, main] of rings.entries()) {
    const others = separated.has(main) ? [] : rings.slice(index + 1).filter(other => isSplitFrom(other, main, clusters))
    const separateRings = others.filter(other => !separated.has(other)).map(listMembers)
    for (const other of others) separated.add(other)
    if (separateRings.length > 0) marked.set(main, { ...main, observed: { ...main.observed!, separateRings } })
  }
  return clusters.map(cluster => marked.get(cluster) ?? cluster)
}

const listMembers = ({ matches, withoutFiles }: JoinedCluster): readonly ObservedNode[] =>
  [...matches.values(), ...withoutFiles].filter(({ isMember }) => isMember)

const hasIpAddress = ({ address }: ObservedNode): boolean => normalizeIpAddress(address ?? '') !== undefined

/**
 * A single container fits any lone node of its datacenter. That does not explain why the node was saved in one file
 * with a ring that has no files.
 */
function hasOwnFiles(
  { declared, matches, observed, withoutFiles }: JoinedCluster,
  all: readonly JoinedCluster[],
): boolean {
  if (declared.length !== 1 || matches.size > 0 || isPrintedOnDeployed(observed!, declared)) return declared.length > 0

  const isSavedAlongside = ({ span }: ObservedNode): boolean => span.file === withoutFiles[0]?.span.file
  return !all.some(other => other.declared.length === 0 && other.withoutFiles.some(isSavedAlongside))
}

function isSplitFrom(other: JoinedCluster, main: JoinedCluster, all: readonly JoinedCluster[]): boolean {
  const [name, mainName] = [other, main].map(({ observed }) => observed?.clusterName?.value)
  if (hasOwnFiles(other, all) || (name !== undefined && mainName !== undefined && name !== mainName)) return false
  const [members, mainMembers] = [listMembers(other), listMembers(main)]
  const addresses = new Set(members.map(({ address }) => address))
  if (mainMembers.some(({ address }) => addresses.has(address))) return false
  const declaredAddresses = new Set<string | undefined>(main.declared.flatMap(node => node.knownAddresses))
  if (members.every(({ address }) => declaredAddresses.has(address))) return true
  if (all.some(({ declared }) => [other, main].every(ring => isPrintedOnDeployed(ring.observed!, declared))))
    return true
  // Without files, only a lone node next to the others is suspect. Larger rings may be separate on purpose.
  return members.length === 1 && mainMembers.some(member => areNeighbors(member, members[0]!))
}

function areNeighbors(a: ObservedNode, b: ObservedNode): boolean {
  const getSubnet = ({ address = '' }: ObservedNode) => address.replace(/[.:][\da-f]{1,4}$/, '')
  const isNear = a.span.file === b.span.file || getSubnet(a) === getSubnet(b)
  return isNear && a.datacenter !== undefined && a.datacenter.value === b.datacenter?.value
}
