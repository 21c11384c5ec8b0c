/** What the files say against a restart. */

import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isOnlyObserved } from '../../model/observed/cluster-membership.ts'
import { type ClusterFault, selectBlockingFaults } from '../../simulation/verdict/cluster-faults.ts'
import { describeRefusals } from '../../simulation/wording/fault-messages.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** Lists, in full sentences, why no promise holds while these nodes and gateways restart. */
export function listRestartRefusals(
  snapshot: Snapshot,
  cluster: Cluster,
  faults: readonly ClusterFault[],
  restarted: readonly string[],
): readonly string[] {
  const blocking = selectBlockingFaults(faults, restarted)
  const isStopped = blocking.some(({ unstartable }) => unstartable.length > 0)
  return [...describeRefusals(blocking), ...(isStopped ? [] : describeExcerpts(snapshot, cluster, restarted))]
}

function describeExcerpts({ faults }: Snapshot, cluster: Cluster, restarted: readonly string[]): readonly string[] {
  // A member of a saved ring that is paired with no files, such as a pod's address, may be any of the unpaired nodes.
  const stopped = new Set(
    cluster.nodes
      .filter(({ name }) => restarted.includes(name))
      .flatMap(node => (isOnlyObserved(node) ? (cluster.unpairedNodes ?? []) : (node.declared ?? node))),
  )
  const excerpts = faults.excerpts.filter(({ node }) => stopped.has(node))
  if (!excerpts[0]) return []
  return [
    joinSentences(
      msg`It is unknown whether [node|nodes] ${unique(excerpts.map(({ node }) => node))} will start again,`,
      `because ${excerpts[0].path} is only an excerpt. Add the whole file.`,
    ),
  ]
}
