/**
 * Enumerates the replicas that may forward a write within each remote datacenter, for the cut set search.
 *
 * A coordinator can serve a write if some choice of forwarders works, so the search considers it once per choice.
 */

import { isForwardedWrite } from '../requests/request-requirements.ts'
import { countNeededReplicas } from '../requests/request-result.ts'
import { listReplicaThresholds } from './failure-units.ts'
import {
  type CutSetPatternReplica,
  type ForwarderByDatacenter,
  getFailureUnitsOnRoute,
  getHostUnit,
  type NetworkCutSetQuery,
} from './path-coordinators.ts'

/** The search gives up on a replica set with more choices than this. */
const maxChoices = 27

/** Returns undefined if there are too many choices, and one empty choice if the forwarders make no difference. */
export function listForwarderChoices(
  query: NetworkCutSetQuery,
  replicas: readonly CutSetPatternReplica[],
): readonly ForwarderByDatacenter[] | undefined {
  const { topology, requirements, clientDatacenter } = query
  if (!isForwardedWrite(requirements)) return [new Map()]
  let choices: readonly ForwarderByDatacenter[] = [new Map()]
  for (const [datacenter, name] of topology.datacenters.entries()) {
    const nodes = replicas.map(({ node }) => node).filter(node => topology.datacenterByNode[node] === datacenter)
    const needsSeveral = listReplicaThresholds(requirements).some(
      threshold =>
        (threshold.datacenter === null || threshold.datacenter === name) &&
        countNeededReplicas(threshold.needed, nodes.length) > 1,
    )
    if (name === clientDatacenter || !needsSeveral || !canPartition(query, nodes)) continue
    if (choices.length * nodes.length > maxChoices) return undefined
    choices = choices.flatMap(choice => nodes.map(forwarder => new Map([...choice, [datacenter, forwarder]])))
  }
  return choices
}

/** Returns whether a failure can partition two of the nodes, or whether they already cannot communicate. */
function canPartition(query: NetworkCutSetQuery, nodes: readonly number[]): boolean {
  return nodes.some(a => {
    return nodes.some(b => {
      const path = getFailureUnitsOnRoute(query, a, b)
      return !path || path.some(unit => unit !== getHostUnit(query, a) && unit !== getHostUnit(query, b))
    })
  })
}
