/** The user's statement that a cluster has never run, and the cluster and files that it covers as they are edited. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { ok, type Result } from '../../control-flow/result.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isClusterCalled } from '../../model/cluster/cluster.ts'
import {
  listMendableClusters,
  type MendingRefusal,
  type MendingScope,
  selectMendingScope,
} from '../mending/mending-scope.ts'
import { findRunSign } from '../mending/run-signs.ts'
import type { Snapshot } from '../snapshot.ts'
import type { UndeployedStatement } from '../workspace-options.ts'

export interface UndeployedScope extends MendingScope {
  /** Undefined if the files have no cluster, as for a mesh. */
  readonly cluster: Cluster | undefined
}

const identifyNodes = ({ nodes }: Cluster): readonly string[] =>
  nodes.map(({ name, span }) => `${name} ${span.file.path}`)

const listAddresses = ({ nodes }: Cluster): readonly string[] => nodes.flatMap(({ knownAddresses }) => knownAddresses)

/** Refuses if it is unclear which cluster is meant, or if the files show that it has run. */
export function stateUndeployed(
  snapshot: Snapshot,
  name: string | undefined,
): Result<UndeployedStatement, MendingRefusal> {
  const scope = selectMendingScope(snapshot, name)
  if (!scope.ok) return scope

  const selected = listMendableClusters(snapshot).find(cluster => isClusterCalled(cluster, name ?? cluster.name))
  return ok({
    name: selected?.name ?? '',
    nodes: selected ? identifyNodes(selected) : [],
    addresses: selected ? listAddresses(selected) : [],
    otherNodes: snapshot.clusters.filter(cluster => cluster !== selected).flatMap(identifyNodes),
  })
}

/** An edit may change the name of a cluster, so it is known by its nodes. It must not have gained those of another. */
function findStatedCluster(snapshot: Snapshot, { name, nodes, otherNodes }: UndeployedStatement): Cluster | undefined {
  const [own, others] = [new Set(nodes), new Set(otherNodes)]
  return listMendableClusters(snapshot).find(cluster => {
    const keys = identifyNodes(cluster)
    const isSame = own.size > 0 ? keys.some(key => own.has(key)) : cluster.name === name
    return isSame && !keys.some(key => others.has(key))
  })
}

/** Returns undefined if the files no longer have the cluster, or show that it has run. */
export const findUndeployedScope = (
  snapshot: Snapshot,
  statement: UndeployedStatement | undefined,
): UndeployedScope | undefined => statement && resolveStatement(snapshot, statement)

const resolveStatement = memoizeWithKey(
  (snapshot: Snapshot, statement: UndeployedStatement): UndeployedScope | undefined => {
    const cluster = findStatedCluster(snapshot, statement)
    const scope = cluster || snapshot.clusters.length === 0 ? selectMendingScope(snapshot, cluster?.name) : undefined
    return scope?.ok ? { ...scope.value, cluster } : undefined
  },
  (snapshot, statement) => [snapshot, statement],
)

export function isDisproved(snapshot: Snapshot, statement: UndeployedStatement): boolean {
  const cluster = findStatedCluster(snapshot, statement)
  return cluster !== undefined && (findRunSign(cluster) !== undefined || isOtherCluster(cluster, statement))
}

/** Another branch may have production in the same folders. A draft rarely gets both a new name and addresses. */
function isOtherCluster(cluster: Cluster, { name, addresses = [] }: UndeployedStatement): boolean {
  const current = listAddresses(cluster).filter(address => !isLoopback(address))
  const earlier = addresses.filter(address => !isLoopback(address))
  return (
    cluster.name !== name &&
    earlier.length > 0 &&
    current.length > 0 &&
    !current.some(address => earlier.includes(address))
  )
}

/** Checks that no other cluster uses a file, so that no running node gets its edits. */
export const ownsFile = ({ findObstacle }: MendingScope, path: string): boolean =>
  [undefined, 'application-code'].includes(findObstacle(path))
