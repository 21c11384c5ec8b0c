/** Plans for a cluster whose nodes the files do not all show. What is assumed becomes a check for the operator. */

import { getReplicaLayout } from '../../changes/replica-layout.ts'
import { keepBest } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { type Cluster, hasKnownNodes, listClustersWithNodes, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { canSimulate, completeCluster, growCluster } from '../../model/cluster/complete-cluster.ts'
import { countAllNodes } from '../../model/cluster/exact-counts.ts'
import type { MapReplicas } from '../../model/keyspace/map-replicas.ts'
import { splitList } from '../../strings/split-list.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import type { PlanClusterState, PlanPrecondition, PlanRequest, Procedure } from '../procedure.ts'
import { findKeyspace } from '../replication/replication-edits.ts'

/** Lists the clusters that a plan may be for. A schema without nodes counts if no known nodes fit the request. */
export function selectPlanClusters(
  { acceptsAssumedNodes }: Procedure,
  { keyspace, datacenter }: Pick<PlanRequest, 'keyspace' | 'datacenter'>,
  clusters: readonly Cluster[],
): readonly Cluster[] {
  const withNodes = listClustersWithNodes({ clusters })
  if (!acceptsAssumedNodes) return withNodes
  const has = (items: readonly { readonly name: string }[], names = ''): boolean =>
    items.some(({ name }) => name === names || splitList(names).includes(name))
  const fitting = keepBest(
    clusters.filter(canSimulate),
    ({ keyspaces }) => has(keyspaces, keyspace),
    cluster => has(completeCluster(cluster).datacenters, datacenter),
  )
  return fitting.some(hasKnownNodes) ? withNodes : fitting
}

/** Gives the cluster enough nodes for the requested RF from the start, so that no step seems to add any. */
export function assumePlanNodes(
  state: PlanClusterState,
  { datacenter, keyspace = '', to = '' }: PlanRequest,
): PlanClusterState {
  const completed = completeCluster(state.cluster)
  if (completed === state.cluster) return state
  const { datacenters, nodes } = completed
  const present = new Map(datacenters.map(({ name, nodes }) => [name as string, nodes.length]))
  const isSimple = findKeyspace(state.cluster, keyspace)?.replication.kind === 'simple'
  const named =
    datacenter === undefined || isSimple ? [...present.keys()] : splitList(datacenter, name => present.has(name))
  // If no file names a datacenter, the request does.
  const sizes = present.has(unnamedDatacenter) ? named.map(name => [name, nodes.length] as const) : [...present]
  // Without `--to`, a keyspace that leaves SimpleStrategy gets its present RF in each datacenter.
  const rfs = to === '' ? [Math.max(0, ...listSimpleRfs(state.cluster))] : splitList(to).map(Number)
  const getRf = (name: string): number => (named.includes(name) && (rfs[named.indexOf(name)] ?? rfs[0])) || 0
  return addAssumedNodes(state, new Map(sizes.map(([name, size]) => [name, Math.max(size, getRf(name))])))
}

const listSimpleRfs = (cluster: Cluster): readonly number[] =>
  [...getReplicaLayout(cluster).keyspaces.values()].flatMap(({ replication }) =>
    replication.kind === 'simple' ? replication.rf.total : [],
  )

export const addAssumedNodes = (state: PlanClusterState, assumedSizes: MapReplicas | undefined): PlanClusterState =>
  assumedSizes ? { ...state, assumedSizes, cluster: growCluster(state.cluster, assumedSizes) } : state

/** Without `datacenter`, the nodes of the whole cluster count. */
export function checkNodeCount(cluster: Cluster, rf: number, datacenter?: string): PlanPrecondition {
  const description = msg`${datacenter === undefined ? 'The cluster' : `Datacenter ${datacenter}`} must have at least ${rf} [node|nodes].`
  const count = countAllNodes(cluster, datacenter)
  return count === undefined
    ? { description, verifyWith: nodetoolCommands.status }
    : { description: `${description} It has ${count}.`, isMet: count >= rf }
}
