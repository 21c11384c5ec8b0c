/** What the workspace says about a fix's cluster: where it runs, and who may rely on it unseen. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Client } from '../../model/client/client.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isLabCluster, isSingleNodeCluster } from '../../model/cluster/single-node.ts'
import { isAboutClients, type NotAnalyzed } from '../../source/not-analyzed.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { isBuildFile } from '../../syntax/client-mentions.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { mentionsTestNode } from '../../syntax/test-nodes.ts'
import type { Snapshot } from '../snapshot.ts'

/** Only such a cluster has a usual design. Containers that share a host do not, whatever their file is called. */
export const spansMachines = memoize((cluster: Cluster): boolean => {
  const { nodes } = cluster
  const machines = unique(nodes.map(({ deployed }) => deployed?.machine))
  const sharesHost = nodes.length > 1 && machines.length === 1 && machines[0] !== undefined
  return nodes.length > 0 && !sharesHost && !isLabCluster(cluster) && !isSingleNodeCluster(cluster)
})

/** A test's node is alone, in a datacenter of its own, and tests often load the real schema and settings into it. */
export const hasTestContainer = memoize(({ parsed }: Snapshot): boolean =>
  [...parsed.values()].some(
    ({ file }) => (detectProgrammingLanguage(file.path) || isBuildFile(file.path)) && mentionsTestNode(file.text),
  ),
)

/** A client that names a datacenter is not simulated while no node is there, but nothing about its place is hidden. */
export function hasUnreadClient({ coverage, clients }: Snapshot): boolean {
  const namesDatacenter = ({ profiles }: Client): boolean =>
    profiles.every(({ loadBalancing }) => loadBalancing.localDatacenter.kind === 'known')
  const isPlaced = ({ file }: NotAnalyzed): boolean => {
    const own = clients.filter(({ span }) => getOriginPath(span) === file)
    return own.length > 0 && own.every(namesDatacenter)
  }
  return coverage.notAnalyzed.some(entry => isAboutClients(entry) && !isPlaced(entry))
}
