/**
 * Evaluates assertions about time: that requests stay in their datacenter, that hints are delivered in time, and that a
 * datacenter is rebuilt in time. Only a lower bound is known for delivery and rebuild times, so those assertions can be
 * refuted but never proven.
 */

import { computeMinLatency } from '../analysis/estimates/minimum-latency.ts'
import { resolveFailureUnits } from '../analysis/network/reachability.ts'
import { getSerialReadLevel, isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { omitUndefined } from '../collections/omit-undefined.ts'
import { formatEstimate } from '../format/estimate.ts'
import { code } from '../format/message-template.ts'
import { formatList } from '../format/text-format.ts'
import { describeClient } from '../model/client/client.ts'
import { findRoamingClient } from '../model/client/client-workloads.ts'
import { getRingReplication } from '../model/client/workload.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import type { PreparedCluster } from '../model/cluster/prepared-cluster.ts'
import type { HintDeliveryAssertion, LocalityAssertion, RebuildAssertion } from '../project-config/assertion.ts'
import { forecastHints } from '../simulation/estimates/hint-forecast.ts'
import { toTimedRequest } from '../simulation/estimates/latency-estimates.ts'
import { forecastRebuild } from '../simulation/estimates/streaming-forecast.ts'
import type { RoleRead } from '../simulation/requests/dependencies.ts'
import { listDependencies } from '../simulation/requests/dependencies.ts'
import type { ClientRequest, ExpectedRequest } from '../simulation/requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { adviseOnDependency } from '../simulation/wording/dependency-messages.ts'
import { nameTruncation, requestOperationNouns } from '../simulation/wording/operation-nouns.ts'
import { toFailureUnit } from '../simulation/wording/unit-names.ts'
import { listAssertedRequests } from './asserted-requests.ts'
import {
  type AssertionResult,
  createUndecidedResult,
  findWorstResult,
  passedAssertionResult,
} from './assertion-result.ts'
import { evaluateAssumedSettings } from './assumed-requests.ts'

const createFailedResult = (
  reason: string,
  datacenters: readonly string[],
  keyspace?: string,
): Extract<AssertionResult, { kind: 'failed' }> => ({
  kind: 'failed',
  size: 0,
  reason,
  datacenters,
  ...omitUndefined({ keyspace }),
})

const formatLowerBound = (seconds: number) => formatEstimate({ value: seconds, unit: 's', relation: 'atLeast' })

export function evaluateHintDeliveryAssertion(
  cluster: Cluster,
  { failure, outageSeconds, withinSeconds }: HintDeliveryAssertion,
): AssertionResult {
  const { topology, network } = getClusterAnalysisInput(cluster)
  const units = failure.named.map(({ unit, name }) => toFailureUnit(unit, name.value))
  const result = forecastHints(cluster, resolveFailureUnits(topology, network, units).failure, outageSeconds)
  if (!result.ok) return createUndecidedResult(`the files do not state ${formatList(result.error)}`)
  const forecast = result.value
  if (!forecast) return createUndecidedResult('no workload in foretell.yaml has writesPerSecond and meanWriteSize')
  const { backlog, datacenter } = forecast
  if (backlog.needsRepair)
    return createFailedResult('some writes during the outage will get no hints, so a repair will be needed', [
      datacenter,
    ])
  if (backlog.rate === undefined) return createUndecidedResult('the files state no limit on the speed of hint delivery')
  const time = `hint delivery will take ${formatLowerBound(backlog.deliverySeconds)}`
  return backlog.deliverySeconds > withinSeconds
    ? createFailedResult(time, [datacenter])
    : { kind: 'unrefuted', detail: time }
}

const streamingLimitNames = {
  throttle: 'streaming throttle',
  link: 'link between the datacenters',
  interface: 'network interfaces of the nodes',
} as const

export function evaluateRebuildAssertion(
  cluster: Cluster,
  { failure, withinSeconds }: RebuildAssertion,
): AssertionResult {
  const name = failure.named[0]!.name.value
  const datacenter = cluster.datacenters.find(candidate => candidate.name === name)!
  const forecast = forecastRebuild(cluster, datacenter)
  if (!forecast)
    return createUndecidedResult(
      `foretell.yaml does not state the load of datacenter ${name}, or no other datacenter is known`,
    )
  const { minSeconds, limitedBy } = forecast
  if (limitedBy === 'nothing known') return createUndecidedResult('the files state no limit on the speed of streaming')
  const time = `the rebuild will take ${formatLowerBound(minSeconds)}, limited by the ${streamingLimitNames[limitedBy]}`
  return minSeconds > withinSeconds ? createFailedResult(time, [name]) : { kind: 'unrefuted', detail: time }
}

/**
 * Evaluates an assertion that requests stay in the client's datacenter. Only local consistency levels guarantee that.
 * At other levels a coordinator may contact any replica.
 */
export function evaluateLocalityAssertion(
  cluster: PreparedCluster,
  keyspace: Keyspace,
  assertion: LocalityAssertion,
): AssertionResult {
  const replication = getRingReplication(keyspace)
  if (!replication) return createUndecidedResult(`the replication of keyspace ${code(keyspace)} is unknown`)
  const requests = listAssertedRequests(keyspace, assertion)
  if (!requests.ok) return createUndecidedResult(requests.error)
  if (cluster.datacenters.length === 1) return passedAssertionResult
  const roaming = findRoamingClient(cluster, keyspace.name)
  if (roaming)
    return createFailedResult(`${describeClient(roaming)} picks coordinators in every datacenter`, [], keyspace.name)
  const result = findWorstResult(requests.value.flatMap(request => evaluateLocality(cluster, request)))
  return result.kind === 'holds' ? evaluateAssumedSettings(cluster, requests.value, assertion, isLocalRequest) : result
}

/** Returns a result for the request and for each read of its role, unless that stays local. */
function evaluateLocality(cluster: PreparedCluster, request: ExpectedRequest): readonly AssertionResult[] {
  const { operation, level, client, keyspace } = request

  const judge = (sent: ClientRequest, description: string, role?: RoleRead): readonly AssertionResult[] => {
    if (isLocalRequest(sent)) return []
    const help =
      role && (role.isSuperuser ? adviseOnDependency(role) : 'Set auth_read_consistency_level to LOCAL_QUORUM')
    if (role?.isAssumed || !waitsForRemoteNode(cluster, sent))
      return [
        createUndecidedResult(
          `${description} may be answered by another datacenter (only LOCAL_* levels always stay local)`,
          help,
        ),
      ]

    const failed = createFailedResult(`${description} will wait for another datacenter`, [client], keyspace)
    return [{ ...failed, ...(help && { help }), ...((role || operation === 'truncate') && { hasNoRemedy: true }) }]
  }

  const requests =
    operation === 'truncate' ? nameTruncation(request) : `${requestOperationNouns[operation]} at ${level}`
  const roles = listDependencies({ cluster }, request).filter(dependency => dependency.kind === 'role')
  return [
    ...judge(request, `${requests} from datacenter ${client}`),
    ...roles.flatMap(role => {
      const name = role.isSuperuser ? 'the superuser `cassandra`' : 'roles'
      return judge(
        { ...role, client, failover: [] },
        `reads of ${name} at ${role.level} from datacenter ${client}`,
        role,
      )
    }),
  ]
}

function waitsForRemoteNode(cluster: Cluster, request: ClientRequest): boolean {
  const { replication, operation } = request
  if (operation === 'truncate') return true
  const timed = toTimedRequest(request, getClusterAnalysisInput(cluster).simulated.paxos ?? 'v1')
  if (!timed || replication.kind !== 'networkTopology') return false
  const network = { replication, failedReplicas: new Map(), localMillis: 0, getRoundTrip: () => 1, tokenAware: true }
  return (computeMinLatency(network, timed)?.minMillis ?? 0) > 0
}

function isLocalRequest({ level, commitLevel }: ClientRequest): boolean {
  if (level === 'LOCAL_SERIAL') return isLocalLevel(commitLevel ?? getSerialReadLevel(level))
  return isLocalLevel(level)
}
