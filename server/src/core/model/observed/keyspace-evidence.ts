/** Evidence in saved output that the known keyspaces are all of them, or that some are missing or out of date. */

import { getReplicationKey } from '../../analysis/ring/cluster-topology.ts'
import { sumBy } from '../../collections/lists.ts'
import type { ClusterOutput } from '../../syntax/saved-output/saved-output.ts'
import { getRingReplication } from '../client/workload.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { isSettingsOutput } from './identity-keys.ts'
import { listsAllKeyspaces } from './merge-outputs.ts'

export type KeyspaceListProblem = 'ownership-contradicts' | 'replications-differ'

const listClusterOutputs = ({ observed }: Cluster): readonly ClusterOutput[] =>
  (observed?.outputs ?? []).filter((output): output is ClusterOutput => !isSettingsOutput(output))

const isWholeList = (output: ClusterOutput): boolean => listsAllKeyspaces(output) && !output.hasOpenEnd

/** Checks whether some output certainly lists every keyspace. */
export function isKeyspaceListWhole(cluster: Cluster): boolean {
  return listClusterOutputs(cluster).some(isWholeList)
}

/**
 * Compares the user keyspaces of a running cluster with what `nodetool status` or `ring` says about them. A whole list
 * that was saved in the same file is as recent as they are, so it is not doubted.
 */
export function findKeyspaceListProblem(cluster: Cluster): KeyspaceListProblem | undefined {
  const userKeyspaces = cluster.keyspaces.filter(({ isSystem }) => !isSystem)
  const replications = userKeyspaces.flatMap(keyspace => getRingReplication(keyspace) ?? [])
  if (replications.length === 0 || replications.length < userKeyspaces.length) return undefined
  const outputs = listClusterOutputs(cluster)
  const filesWithList = new Set(outputs.filter(isWholeList).map(({ span }) => span.file))
  const witnesses = outputs.filter(({ span, isIncomplete }) => !isIncomplete && !filesWithList.has(span.file))
  if (witnesses.some(output => contradictsOwnership(cluster, output))) return 'ownership-contradicts'
  const areAlike = new Set(replications.map(getReplicationKey)).size === 1
  return areAlike && witnesses.some(output => output.hasMixedReplication) ? 'replications-differ' : undefined
}

/** Effective ownership adds up to the number of replicas of some keyspace, which only the command line can name. */
function contradictsOwnership({ keyspaces, datacenters, nodes }: Cluster, output: ClusterOutput): boolean {
  if (!output.isOwnershipEffective || !output.nodes.every(({ ownership }) => ownership)) return false
  const total = sumBy(output.nodes, ({ ownership }) => ownership!.value)
  const named = keyspaces.filter(({ name }) => name === output.keyspaceArgument)
  return !(named.length > 0 ? named : keyspaces).some(keyspace => {
    const replication = getRingReplication(keyspace)
    const replicas =
      replication?.kind === 'simple'
        ? Math.min(replication.rf.total, nodes.length)
        : sumBy(datacenters, ({ name, nodes: { length } }) =>
            Math.min(replication?.rfByDatacenter.get(name)?.total ?? 0, length),
          )
    return replicas === Math.round(total)
  })
}
