/** Says why each replica of a range was chosen. It only retraces the walk whose result the placement already has. */

import type { ReplicaPlacementPart } from '../../analysis/replicas/replica-placement.ts'
import type { RingNode } from '../../analysis/ring/cluster-topology.ts'
import type { RingLayout } from '../../analysis/ring/token-ring.ts'
import { groupBy } from '../../collections/group-by.ts'
import { getShownName, msg } from '../../format/message-template.ts'

export interface PlacementStep {
  /** Not set for the nodes that are skipped. */
  readonly replica?: string
  readonly says: string
}

export function listPlacementSteps(
  { topology, owners }: RingLayout,
  part: ReplicaPlacementPart,
  position: number,
): readonly PlacementStep[] {
  const { at, indexOf, replicaCount, fullCount, datacenter } = part
  const first = indexOf[position]!
  const replicas = [...part.replicas.subarray(first * replicaCount, (first + 1) * replicaCount)].map(
    node => topology.nodes[node]!,
  )
  const hasRacks = topology.racks.filter(rack => rack.datacenter === datacenter).length > 1
  const seen = new Set<RingNode>()
  const steps: PlacementStep[] = []
  let offset = 0
  for (const [index, replica] of replicas.entries()) {
    const skipped: RingNode[] = []
    while (!seen.has(replica)) {
      const node = topology.nodes[owners[at[(first + offset++) % at.length]!]!]!
      if (!seen.has(node) && node !== replica) skipped.push(node)
      seen.add(node)
    }

    // With fewer racks than replicas, only the surplus may go to a rack that has a copy.
    const hasRepeat = new Set(replicas.slice(0, index).map(({ rack }) => rack)).size < index
    for (const [rack, nodes] of groupBy(skipped, node => node.rack)) {
      const reason = hasRepeat ? 'the remaining copies must go to other racks' : `rack ${rack} already has a copy`
      steps.push({ says: msg`${nodes.map(getShownName)} [is|are] skipped, because ${reason}` })
    }

    const { name, rack } = replica
    const ofRack = replicas.slice(0, index).some(other => other.rack === rack)
      ? `, and rack ${rack} gets another copy, because there are fewer racks than replicas`
      : `, and the first in rack ${rack}`
    const reason =
      index === 0
        ? msg`has the next token${hasRacks && `, in rack ${rack}`}`
        : msg`is the next node${hasRacks && ofRack}`
    steps.push({ replica: name, says: msg`${getShownName(replica)} ${reason}${index >= fullCount && ' (transient)'}` })
  }
  return steps
}
