/**
 * Lets a simulation believe the user who has overruled a fault of a tunnel. A route that the files do not show then
 * counts as there, and a tunnel in doubt as up. What the files prove, such as a wrong key, still breaks its tunnel.
 */

import { routeCodes } from '../../analysis/network/reachability.ts'
import { getDistinctRoutes } from '../../analysis/network/route-table.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { copyCluster } from '../../model/cluster/copy-cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import type { WorkspaceFaults } from '../../model/fault.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { listFaultyPeers } from './cluster-faults.ts'
import type { WorkspaceContext } from './cluster-gaps.ts'

/** Returns the cluster to simulate. Reading the faults runs the rules, so a sound network is not asked about. */
export function applyOverruling(cluster: Cluster, workspace: Pick<WorkspaceContext, 'faults'>): Cluster {
  const faults = cluster.mesh && hasDoubtfulNetwork(getRunningCluster(cluster)) && workspace.faults
  return faults ? trustOverruledPeers(cluster, faults) : cluster
}

/** Checks for a route that is broken or in doubt with all nodes up. */
export function hasDoubtfulNetwork(cluster: Cluster): boolean {
  const { network } = getClusterAnalysisInput(cluster)
  return (
    getKnowledge(cluster).routes.hostsWithFaults.length > 0 ||
    (network !== undefined && (network.doubts !== undefined || getDistinctRoutes(network.routes).has(routeCodes.none)))
  )
}

const trustOverruledPeers = memoizeWithKey(
  (cluster: Cluster, { standing, overruled }: WorkspaceFaults): Cluster => {
    // While another fault stands, it is unknown which of the two breaks a route.
    const running = getRunningCluster(cluster)
    const peers = listFaultyPeers(running, standing).length > 0 ? [] : listFaultyPeers(running, overruled)
    return peers.length > 0 ? copyCluster(cluster, { mesh: { ...cluster.mesh!, overruled: new Set(peers) } }) : cluster
  },
  (cluster, faults) => [cluster, faults],
)
