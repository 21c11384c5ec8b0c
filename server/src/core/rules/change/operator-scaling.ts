/**
 * What cass-operator does when an edit adds or removes nodes. K8ssandra uses cass-operator for its datacenters.
 *
 * Sources in cass-operator: ValidateDatacenterFieldChanges, DecommissionNodes and cleanupAfterScaling.
 */
import type { ChangedCluster } from '../../changes/comparison.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Node } from '../../model/node/node.ts'

export function isOperatorManaged({ deployment }: Node): boolean {
  return deployment?.kind === 'k8ssandra' || deployment?.kind === 'cass-operator'
}

/** Explains why the operator rejects the new racks of a datacenter. Returns undefined if it has no reason to. */
export function describeRackRejection({ before, after }: ChangedCluster, datacenter: string): string | undefined {
  const [oldDatacenter, newDatacenter] = [before, after].map(({ datacenters }) =>
    datacenters.find(({ name }) => name === datacenter),
  )
  if (!oldDatacenter?.nodes.every(isOperatorManaged) || !newDatacenter?.nodes.every(isOperatorManaged)) return undefined
  const removedRacks = oldDatacenter.racks.filter(rack => !newDatacenter.racks.some(({ name }) => name === rack.name))
  if (removedRacks.length > 0)
    return joinSentences(
      'The Kubernetes operator will reject this edit, because it does not allow a rack to be renamed or removed.',
      msg`Restore [rack|racks] ${removedRacks} in datacenter ${datacenter}.`,
    )
  const addedRackCount = newDatacenter.racks.length - oldDatacenter.racks.length
  const smallestRackSize = Math.min(...oldDatacenter.racks.map(({ nodes }) => nodes.length))
  const minSize = oldDatacenter.nodes.length + addedRackCount * smallestRackSize
  if (addedRackCount === 0 || newDatacenter.nodes.length >= minSize) return undefined
  return joinSentences(
    'The Kubernetes operator will reject this edit, because it adds a rack without enough new nodes.',
    `Raise the size of datacenter ${datacenter} to at least ${minSize}.`,
  )
}
