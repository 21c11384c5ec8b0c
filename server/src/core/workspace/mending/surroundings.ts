/** What the workspace says about a fix's cluster: where it runs, and who may rely on it unseen. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isLabCluster, isSingleNodeCluster } from '../../model/cluster/single-node.ts'
import { isAboutClients } from '../../source/not-analyzed.ts'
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

export const hasUnreadClient = ({ coverage }: Snapshot): boolean => coverage.notAnalyzed.some(isAboutClients)
