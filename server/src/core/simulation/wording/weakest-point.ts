/** Names the cause of a failing row of the scorecard: the thing to change, rather than the unit that was tried. */

import { type FailureUnit, resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, getTotalRf } from '../../analysis/ring/cluster-topology.ts'
import { msg } from '../../format/message-template.ts'
import { assessRequest } from '../assessment/assess-request.ts'
import { refusesClients } from '../assessment/simulated-failure.ts'
import { findTightestReplicaRequirement } from '../assessment/tightest-requirement.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Assessment, RequestResult } from '../verdict/assess-failure.ts'
import { nameTruncation } from './operation-nouns.ts'
import { describeTopologyChanges } from './topology-changes.ts'
import { describeFailureUnit } from './unit-names.ts'
import { nameKeyspaces, selectWorstResults } from './verdict-messages.ts'

/** Returns a noun phrase such as `RF 2 of keyspace sessions`. `assessment` is that of the failure of `unit`. */
export function describeWeakestPoint(scenario: Scenario, unit: FailureUnit, assessment: Assessment): string {
  const results = selectWorstResults(assessment)
  const request = results[0]!
  const { source, unmet, hasNoCoordinator, client, failover, outcome } = request
  const down = scenario.savedState?.down ?? []
  if (down.length > 0 && survivesAlone(scenario, unit, request))
    return msg`[node|nodes] ${down}, which [is|are] down now`
  if (unit.kind === 'gateway' || unit.kind === 'tunnel') return `${describeFailureUnit(unit)}, which has no backup`
  if (request.operation === 'truncate') return nameTruncation(request)
  if (outcome.changingNodes) return `the pending replicas while ${describeTopologyChanges(outcome.changingNodes)}`
  if (source === 'login' || unmet?.dependency.kind === 'role') return 'the replication of system_auth'
  if (unmet) return `the materialized views of ${nameKeyspaces(results)}`
  if (!hasNoCoordinator) return describeReplicaCause(scenario, unit, results)
  if (unit.kind !== 'datacenter')
    return `the only ${unit.kind} of datacenter ${client}${refusesClients(scenario, client) ? ' that accepts clients' : ''}`
  return `clients in ${client} without a ${failover.length > 0 ? 'working ' : ''}failover`
}

function survivesAlone(scenario: Scenario, unit: FailureUnit, request: RequestResult): boolean {
  const { topology, network } = getClusterAnalysisInput(scenario.cluster)
  const { failure } = resolveFailureUnits(topology, network, [unit])
  return assessRequest({ basis: scenario, failure, dependencies: 'stated' }, request)?.result === 'ok'
}

function describeReplicaCause({ cluster }: Scenario, unit: FailureUnit, results: readonly RequestResult[]): string {
  const { level, replication, outcome } = results[0]!
  const keyspaces = nameKeyspaces(results)
  const { datacenter, needed, alive, batchlog } = findTightestReplicaRequirement(outcome.required)
  const isSimple = replication.kind === 'simple'
  const rf = datacenter === null || isSimple ? getTotalRf(replication) : getDatacenterRf(replication, datacenter)
  const nodes = cluster.datacenters.find(({ name }) => name === datacenter)?.nodes ?? cluster.nodes
  if (outcome.freshness === 'empty') return `the empty replicas of ${keyspaces} in ${outcome.clientDatacenter}`
  if (batchlog) return `the logged batches of ${keyspaces}, which are first stored on other nodes`
  if (level === 'ALL') return `consistency level ALL on ${keyspaces}`
  if (rf === 0) return `${keyspaces} without replicas in ${datacenter}`
  if (needed >= rf) return `RF ${rf} of ${keyspaces}`
  const shortage = msg`only ${nodes.length} [node|nodes] for RF ${rf} of ${keyspaces}`
  if (unit.kind === 'node' && needed >= cluster.nodes.length) return shortage
  if (isSimple && (unit.kind !== 'node' || datacenter !== null)) return `SimpleStrategy in ${keyspaces}`
  if (unit.kind === 'datacenter' || unit.kind === 'link')
    return isLocalLevel(level) ? describeFailureUnit(unit) : `${level} across datacenters on ${keyspaces}`
  if (needed >= nodes.length) return shortage
  if (unit.kind === 'node' || alive >= needed) return describeFailureUnit(unit)
  return `${rf - alive} of the ${rf} replicas of ${keyspaces} in one ${unit.kind}`
}
