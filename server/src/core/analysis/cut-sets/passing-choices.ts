/**
 * Who may pass a write on in the other datacenters, as the search for fatal sets needs it: a coordinator serves as long
 * as some choice of these replicas does, so it is looked at once for each choice.
 */

import { countNeededReplicas } from '../requests/request-answer.ts'
import { isForwardedWrite } from '../requests/request-checks.ts'
import {
  getHostUnit,
  getPathUnits,
  type PassingReplicas,
  type PathQuery,
  type PatternReplica,
} from './path-coordinators.ts'
import { listReplicaThresholds } from './unit-rows.ts'

/** More choices than these are not looked at. */
const maxChoices = 27

/** Undefined where they are too many; one empty choice where nothing depends on it. */
export function listForwarderChoices(
  query: PathQuery,
  replicas: readonly PatternReplica[],
): readonly PassingReplicas[] | undefined {
  const { topology, requirements, clientDatacenter } = query
  if (!isForwardedWrite(requirements)) return [new Map()]
  let choices: readonly PassingReplicas[] = [new Map()]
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

/** Whether a loss can part two of these, or they do not talk as it is. */
function canPartition(query: PathQuery, nodes: readonly number[]): boolean {
  return nodes.some(a => {
    return nodes.some(b => {
      const path = getPathUnits(query, a, b)
      return !path || path.some(unit => unit !== getHostUnit(query, a) && unit !== getHostUnit(query, b))
    })
  })
}
