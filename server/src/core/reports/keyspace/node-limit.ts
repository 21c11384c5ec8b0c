/** Why fewer nodes may fail than a level has replicas to spare, read from the failure that first breaks it. */

import { hasPartition } from '../../analysis/failure/gossip-views.ts'
import { type Failure, resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { escapeMarkdownText } from '../../format/escape.ts'
import { msg } from '../../format/message-template.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { getSimulatedCluster } from '../../simulation/assessment/simulated-failure.ts'
import { hasDefaultCommitLevel } from '../../simulation/requests/workload-requests.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import { type AssessedCluster, assessFailure, type RequestResult } from '../../simulation/verdict/assess-failure.ts'
import { toFailureUnit } from '../../simulation/wording/unit-names.ts'
import { groupRequirements } from './explain-quorum.ts'
import type { LevelInUse } from './level-in-use.ts'
import { replaceRequests } from './weakest-failure.ts'

/** With more words, a cell would take a second line. */
const maxReasonLength = 30

/** Returns the number of nodes that may fail, and the reason unless that is the replicas minus those needed. */
export function describeToleratedNodes(subject: AssessedCluster, used: LevelInUse): string {
  const { nodes, spare, isLowerBound } = used
  if (nodes === Math.max(0, spare)) return describeSpareReplicas(used)

  const reason = nodes > spare ? 'with a failover' : (findReason(subject, used) ?? 'as no more is proven')
  const cell = `${nodes}${isLowerBound ? ' or more' : ''}, ${reason}`
  return cell.length > maxReasonLength ? cell : `${cell} (replicas allow ${Math.max(0, spare)})`
}

export function describeSpareReplicas({ required, spare }: LevelInUse): string {
  const { rf = 0, placed = 0, needed = 0 } = groupRequirements(required)[0] ?? {}
  const count = Math.max(0, spare)
  if (count === Math.max(0, rf - needed)) return `${count}`
  return placed === 0
    ? '0, because no replica exists'
    : msg`${count}, because only ${placed} [replica exists|replicas exist]`
}

const dependencyReasons = { role: 'because of logins', views: 'because of views' }

function findReason(subject: AssessedCluster, { level, requests, limit }: LevelInUse): string | undefined {
  if (limit.role) return dependencyReasons.role

  // A cut set has no assessment yet.
  const { scenario } = subject
  const { topology, network } = getSimulatedCluster(scenario)
  const units = limit.units ?? limit.cutSets?.sets[0]?.map(name => toFailureUnit('node', name)) ?? []
  const failure = addDownNodes(scenario, resolveFailureUnits(topology, network, units).failure)

  for (const request of assessFailure(replaceRequests(subject, requests), failure, true).results) {
    const isBroken = request.result !== 'ok' && request.level === level && request.keyspace === requests[0]!.keyspace
    const reason = isBroken && explainFailure(scenario, request, failure, units.length)
    if (reason) return reason
  }

  const down = scenario.savedState?.down.length
  return down ? msg`with ${down} [node|nodes] down already` : undefined
}

/** Returns undefined if the request only lacks replicas that are down. */
function explainFailure(
  scenario: Scenario,
  request: RequestResult,
  failure: Failure,
  size: number,
): string | undefined {
  const { outcome, hasNoCoordinator, unmet } = request
  if (hasNoCoordinator && request.failover.length === 0)
    return msg`because clients need 1 of ${size} live [node|nodes] in ${escapeMarkdownText(request.client)}`
  if (hasNoCoordinator) return 'because clients need a node to connect to'
  if (unmet) return dependencyReasons[unmet.dependency.kind]
  if (outcome.changingNodes) return 'because a node joins or leaves'
  if (outcome.freshness === 'empty') return 'because new replicas are empty'

  const simulated = getSimulatedCluster(scenario)
  if (outcome.routeDoubt || hasPartition(simulated, failure)) return 'because of the tunnels'

  if (request.replication.kind === 'simple' && isLocalLevel(request.level) && simulated.topology.datacenters.length > 1)
    return 'because of SimpleStrategy'
  if (outcome.required.some(({ full }) => full)) return 'because of transient replicas'
  if (outcome.required.some(({ batchlog }) => batchlog)) return 'because of logged batches'
  return hasDefaultCommitLevel(request) ? undefined : `because it commits at ${request.commitLevel}`
}
