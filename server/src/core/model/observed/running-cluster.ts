/** The cluster as it runs, which is what simulations use. Rules see the cluster as the files declare it. */

import { memoize } from '../../cache/memoize.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { copyCluster } from '../cluster/copy-cluster.ts'
import { listAllNodes, listUnpairedDeclarations } from './cluster-membership.ts'
import { listObservedKeyspaces } from './observed-keyspaces.ts'
import { toRunningNode } from './observed-nodes.ts'

/**
 * Returns the cluster with the observed members, locations, tokens, settings and replication in place of those in the
 * files. Returns the same object if there is no saved output.
 */
export const getRunningCluster: (cluster: Cluster) => Cluster = memoize(cluster => {
  const { observed } = cluster
  if (!observed || cluster.nodes[0]!.declared) return cluster
  const unpaired = new Set(listUnpairedDeclarations(cluster))
  const nodes = listAllNodes(cluster)
    .filter(node => (observed.hasAllMembers ? node.observed?.isMember : !unpaired.has(node)))
    .map(toRunningNode)
  const changes = {
    nodes,
    unpairedNodes: [...unpaired],
    nodesWithoutDatacenter: nodes.filter(node => node.location.datacenter.kind !== 'known'),
    templates: observed.hasAllMembers ? [] : cluster.templates,
  }
  const buildKeyspaces = (running: Cluster): readonly Keyspace[] => {
    const observedByName = new Map(listObservedKeyspaces(running).map(keyspace => [keyspace.name, keyspace]))
    const names = new Set(cluster.keyspaces.map(({ name }) => name))
    const setAside = cluster.differences ? [...observedByName.values()].filter(({ name }) => !names.has(name)) : []
    return [...cluster.keyspaces, ...setAside].flatMap(keyspace => {
      const shown = observedByName.get(keyspace.name)
      if (shown) return { ...shown, tables: keyspace.tables, operations: keyspace.operations }
      return observed.hasAllKeyspaces ? [] : { ...keyspace, cluster: running }
    })
  }
  return copyCluster(cluster, changes, { buildKeyspaces })
})
