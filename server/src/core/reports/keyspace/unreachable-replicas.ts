/** Tells replicas that are down from those that a broken tunnel cuts off, so that the numbers of a hover add up. */

import { hasPartition } from '../../analysis/failure/gossip-views.ts'
import { copyCluster } from '../../model/cluster/copy-cluster.ts'
import type { Fault } from '../../model/fault.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { KeyspaceTolerance } from './level-in-use.ts'
import { listReplicaCounts } from './outage-table.ts'
import { assessUnit, replaceRequests, resolveUnit } from './weakest-failure.ts'

export interface UnreachableReplicas {
  readonly up: number
  readonly reachable: number
  /** Undefined if no finding says why, as after a suppression. */
  readonly fault: Fault | undefined
}

/** Returns undefined unless the request that fails first would have more replicas if every tunnel worked. */
export function findUnreachableReplicas(answer: KeyspaceTolerance): UnreachableReplicas | undefined {
  const { subject, unit, assessment, keyspace } = answer
  const { scenario } = subject
  if (!scenario.cluster.mesh || assessment.result !== 'fails') return undefined

  const [worst] = selectWorstResults(assessment)
  const short =
    worst?.keyspace === keyspace.name && listReplicaCounts(worst).find(({ alive, needed }) => alive < needed)
  const isOfNodes = !unit || unit.kind === 'node' || unit.kind === 'rack' || unit.kind === 'datacenter'
  const { simulated } = getClusterAnalysisInput(scenario.cluster)
  if (!short || !isOfNodes || !hasPartition(simulated, resolveUnit(scenario, unit))) return undefined

  const connected = {
    ...subject,
    scenario: { ...scenario, cluster: copyCluster(scenario.cluster, { mesh: undefined }) },
  }
  const [result] = assessUnit(replaceRequests(connected, [worst]), unit).results
  const up = result && listReplicaCounts(result).find(({ datacenter }) => datacenter === short.datacenter)?.alive
  if (up === undefined || up <= short.alive) return undefined

  // A fault in the datacenter that lacks the replica is the likelier cause.
  const local = scenario.cluster.datacenters.find(({ name }) => name === short.datacenter)?.nodes ?? []
  const faults = subject.listFaults().filter(({ reach }) => reach.kind === 'tunnel')
  const fault = faults.find(({ hosts }) => local.some(({ name }) => hosts.includes(name))) ?? faults[0]
  return { up, reachable: short.alive, fault }
}
