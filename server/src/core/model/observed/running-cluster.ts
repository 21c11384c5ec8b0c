/** The cluster as it runs, which is what simulations use. Rules see the cluster as the files declare it. */

import { memoize } from '../../cache/memoize.ts'
import { buildDatacenters } from '../cluster/assemble-cluster.ts'
import type { Cluster, Datacenter, Keyspace } from '../cluster/cluster.ts'
import { listUnpairedDeclarations } from './cluster-membership.ts'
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
  const nodes = [...cluster.nodes, ...(cluster.unpairedNodes ?? [])]
    .filter(node => (observed.hasAllMembers ? node.observed?.isMember : !unpaired.has(node)))
    .map(toRunningNode)
  const datacenters: Datacenter[] = []
  const keyspaces: Keyspace[] = []
  const running: Cluster = {
    ...cluster,
    nodes,
    unpairedNodes: [...unpaired],
    datacenters,
    nodesWithoutDatacenter: nodes.filter(node => node.location.datacenter.kind !== 'known'),
    templates: observed.hasAllMembers ? [] : cluster.templates,
    keyspaces,
  }
  for (const datacenter of buildDatacenters(running)) datacenters.push(datacenter)
  const observedByName = new Map(listObservedKeyspaces(running).map(keyspace => [keyspace.name, keyspace]))
  for (const keyspace of cluster.keyspaces) {
    const observedKeyspace = observedByName.get(keyspace.name)
    if (observedKeyspace)
      keyspaces.push({ ...observedKeyspace, tables: keyspace.tables, operations: keyspace.operations })
    else if (!observed.hasAllKeyspaces) keyspaces.push({ ...keyspace, cluster: running })
  }
  return running
})
