/** The cluster as its files declare it, where saved output differs from them. */

import { memoize } from '../../cache/memoize.ts'
import type { Cluster, Keyspace, OutputDifference } from '../cluster/cluster.ts'
import { copyCluster } from '../cluster/copy-cluster.ts'
import { listMapDatacenters } from '../keyspace/map-replicas.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { listSetAsideMembers } from './cluster-membership.ts'
import { compareWithOutput, listDisputes } from './differences.ts'

/** Records the differences, and keeps found output from adding members or datacenters to the files. */
export function separateOutput(cluster: Cluster): Cluster {
  const differences = compareWithOutput(cluster)
  if (differences.length === 0) return cluster

  const setAside = new Set(listSetAsideMembers({ differences }))
  const isKept = (node: Node): boolean => !setAside.has(node)
  const nodes = cluster.nodes.filter(isKept)
  const nodesWithoutDatacenter = cluster.nodesWithoutDatacenter.filter(isKept)

  // A keyspace that only the output has stays checked. But the maps of the system's own change with each datacenter.
  const { added, removed } = compareDatacenters(
    cluster,
    differences.filter(({ isFound }) => isFound),
  )
  const keyspaces = cluster.keyspaces.flatMap(keyspace => {
    if (!keyspace.isObserved) return keyspace
    return keyspace.isSystem && added.length > 0 ? [] : (omitDatacenters(keyspace, removed) ?? [])
  })
  return copyCluster(cluster, { differences, nodes, nodesWithoutDatacenter, keyspaces })
}

/** Lists the datacenters that only the files have, and those that only the output has. */
export function compareDatacenters(
  { nodes }: Pick<Cluster, 'nodes'>,
  differences: readonly OutputDifference[],
): Readonly<Record<'added' | 'removed', readonly string[]>> {
  const listOwn = (kind: 'only-in-files' | 'only-in-output'): readonly string[] => {
    const own = new Set(differences.flatMap(difference => (difference.kind === kind ? difference.node : [])))
    const differing = new Set(
      differences.flatMap(difference =>
        'node' in difference && difference.kind !== kind ? getNodeDatacenter(difference.node) : [],
      ),
    )
    const shared = new Set(nodes.filter(node => !own.has(node)).map(getNodeDatacenter))
    const names = new Set([...own].flatMap(node => getNodeDatacenter(node) ?? []))
    return [...names].filter(name => !shared.has(name) && !differing.has(name))
  }
  return { added: listOwn('only-in-files'), removed: listOwn('only-in-output') }
}

/** Returns undefined if no replica is left. */
function omitDatacenters(keyspace: Keyspace, names: readonly string[]): Keyspace | undefined {
  const { replication } = keyspace
  const named = listMapDatacenters(keyspace)
  if (replication.kind !== 'network-topology' || !named.some(name => names.includes(name))) return keyspace
  if (named.every(name => names.includes(name))) return undefined
  const factors = replication.factors.filter(({ datacenter }) => !names.includes(datacenter.value))
  return { ...keyspace, replication: { ...replication, factors } }
}

/** Returns the cluster for a promise about the files. It has no output if found output contradicts them. */
export const getDeclaredCluster = memoize(
  (cluster: Cluster): Cluster =>
    listDisputes(cluster).some(({ kind }) => kind !== 'absent-keyspace')
      ? copyCluster(cluster, { observed: undefined, differences: undefined, nodes: cluster.nodes })
      : cluster,
)
