/** The lens above a [Peer], such as `Without the tunnel to db4: requests succeed`. A click shows that failure. */

import { lazy, memoizeByKey } from '../../cache/memoize.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { formatHostPair } from '../../model/mesh/mesh-queries.ts'
import { summarizeCluster } from '../../reports/cluster-summaries.ts'
import { selectScenarios } from '../../reports/select-scenarios.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { parseFailure } from '../../simulation/scenario/failure-targets.ts'
import { addKindDoubts, assessFailure } from '../../simulation/verdict/assess-failure.ts'
import { markAssumedNodes } from '../../simulation/wording/assumed-node-messages.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CodeLens } from '../editor-types.ts'

/** Each title takes a simulation, and some editors ask for all titles of a file at once. */
const maxSimulatedPeers = 40

export function createTunnelLenses(snapshot: Snapshot, cluster: Cluster, iface: MeshInterface): readonly CodeLens[] {
  return iface.peers.flatMap(({ remote, reverse, section }): CodeLens | [] => {
    if (!remote || !reverse || remote.host === iface.host) return []
    const target = `tunnel:${formatHostPair(iface, remote)}`
    const tunnel = `the tunnel to ${remote.host.name}`
    const getEffect = lazy(() => iface.peers.length <= maxSimulatedPeers && describeEffect(snapshot, cluster, target))

    return {
      span: section.header,
      *prepare() {
        yield `simulating the loss of ${tunnel}`
        getEffect()
      },
      get title() {
        return getEffect() ? `Without ${tunnel}: ${getEffect()}` : `Simulate outage of ${tunnel}…`
      },
      command: { name: 'foretell.simulate', arguments: [{ lose: [target], cluster: cluster.name }] },
    }
  })
}

/** The peers of a file share one scenario. */
const selectOnce = memoizeByKey((snapshot: Snapshot, cluster: string) => selectScenarios(snapshot, { cluster }))

/** Returns false if the tunnel cannot be simulated, or only for a keyspace that the user does not have. */
function describeEffect(snapshot: Snapshot, { name }: Cluster, target: string): string | false {
  const selected = selectOnce(snapshot, name)
  const [subject] = selected.ok ? selected.value : []
  if (!subject || subject.scenario.assumedKeyspaces.size > 0) return false

  const { scenario } = subject
  const { named, unknownTargets } = parseFailure([target], getClusterAnalysisInput(scenario.cluster))
  if (unknownTargets.length > 0) return false

  const failure = addDownNodes(scenario, named.failure)
  const assessment = assessFailure(addKindDoubts(subject, ['tunnel'], failure), failure)
  return summarizeCluster({ subject, assessment, targets: [target] }).text + markAssumedNodes(scenario.cluster)
}
