/** Where the driver sends the requests of an execution profile, following BasicLoadBalancingPolicy. */

import { type ConsistencyLevel, isLocalLevel, isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import { isGuessed } from '../../source/basis.ts'
import { knownValue } from '../../source/fact.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import type { Client, ExecutionProfile, LoadBalancing } from './client.ts'
import { listContactNodes } from './contact-nodes.ts'

/** Lists the datacenters of the nodes that a client's contact points name. */
export function listContactDatacenters({ nodes }: Cluster, client: Client): readonly string[] {
  return unique(listContactNodes(nodes, client).flatMap(node => getNodeDatacenter(node) ?? []))
}

/** Checks for round robin over all nodes. */
export const usesEveryDatacenter = ({ policy, localDatacenter }: LoadBalancing): boolean =>
  policy === 'basic' && localDatacenter.kind === 'absent'

/** Checks whether the driver keeps to one datacenter, and the files do not show which. */
export function hasUndecidedDatacenter(cluster: Cluster, client: Client, profile: ExecutionProfile): boolean {
  const {
    policy,
    localDatacenter: { kind },
  } = profile.loadBalancing
  const isUndecided = kind === 'unknown' || (kind === 'absent' && policy !== 'default')
  return isUndecided && cluster.datacenters.length > 1 && listLocalDatacenters(cluster, client, profile).length === 0
}

/** Lists the datacenters whose nodes the driver treats as local. Empty if there are none, or if they are unknown. */
export function listLocalDatacenters(cluster: Cluster, client: Client, profile: ExecutionProfile): readonly string[] {
  const { policy, localDatacenter } = profile.loadBalancing
  const names = cluster.datacenters.map(({ name }) => name as string)
  if (localDatacenter.kind === 'known') return names.filter(name => name === localDatacenter.value)
  if (usesEveryDatacenter(profile.loadBalancing)) return names
  const isInferred = localDatacenter.kind === 'absent' && policy === 'inferring' && !isGuessed(client)
  // Whatever sets the name, only one can work in a cluster with a single datacenter.
  const candidates = isInferred ? listContactDatacenters(cluster, client) : names
  return candidates.length === 1 ? candidates : []
}

export const hasRemoteNodes = (routing: LoadBalancing | undefined): boolean =>
  routing !== undefined && (knownValue(routing.maxNodesPerRemoteDc) ?? 0) > 0

/**
 * Checks whether query plans include nodes of other datacenters. `level` is the level of a statement that sets its own.
 * Unknown settings count as no failover.
 */
export function canFailOver({ loadBalancing }: ExecutionProfile, level?: ConsistencyLevel): boolean {
  const { policy, allowsLocalLevels, consistency } = loadBalancing
  if (policy === 'preferring' || usesEveryDatacenter(loadBalancing)) return true
  if (policy === 'custom' || !hasRemoteNodes(loadBalancing)) return false
  const decidingLevel = level ?? knownValue(consistency)
  return knownValue(allowsLocalLevels) === true || (decidingLevel !== undefined && !isLocalLevel(decidingLevel))
}

/** Checks whether the driver may fail over in a way that the files do not show. */
export function hasUnknownFailover(routing: LoadBalancing): boolean {
  const { policy, maxNodesPerRemoteDc, allowsLocalLevels, consistency } = routing
  const mayAllowLevel = allowsLocalLevels.kind === 'unknown' && isLocalLevel(knownValue(consistency) ?? 'LOCAL_ONE')
  return policy === 'custom' || maxNodesPerRemoteDc.kind === 'unknown' || (mayAllowLevel && hasRemoteNodes(routing))
}

/** Like `canFailOver`, for requests at any level. One that is not the profile's must be set on each statement. */
export function canFailOverAt(profile: ExecutionProfile, level: ConsistencyLevel): boolean {
  return canFailOver(profile, level === knownValue(profile.consistency) || isSerialLevel(level) ? undefined : level)
}

/** Lists the datacenters that a profile fails over to. The driver uses all others, with or without replicas. */
export function listFailoverDatacenters(
  cluster: Cluster,
  client: Client,
  profile: ExecutionProfile,
): readonly string[] {
  if (!canFailOver(profile)) return []
  const local = listLocalDatacenters(cluster, client, profile)
  return cluster.datacenters.map(({ name }) => name as string).filter(name => local.length > 1 || name !== local[0])
}

/** Lists the nodes that a client connects to with all nodes up: the local ones, or else those of its contact points. */
export function listUsedNodes(cluster: Cluster, client: Client): readonly Node[] {
  const names = client.profiles.flatMap(profile => listLocalDatacenters(cluster, client, profile))
  const local = cluster.datacenters.filter(({ name }) => names.includes(name)).flatMap(({ nodes }) => nodes)
  return local.length > 0 ? local : listContactNodes(cluster.nodes, client)
}

/** Checks whether the driver adopts the datacenter of whichever contact point it meets first, and there are several. */
export function leavesDatacenterToChance(
  cluster: Cluster,
  client: Client,
  { loadBalancing }: ExecutionProfile,
): boolean {
  const isInferred = loadBalancing.policy === 'inferring' && loadBalancing.localDatacenter.kind === 'absent'
  return isInferred && !isGuessed(client) && listContactDatacenters(cluster, client).length > 1
}
