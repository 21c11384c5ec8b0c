/**
 * Computes, for each consistency level of a keyspace, the replicas that it requires and whether it survives the worst
 * single failure of each kind.
 */

import type { AvailabilityVerdict } from '../../analysis/failure/outcome.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { isMeshKind } from '../../analysis/network/failure-kinds.ts'
import {
  type ConsistencyLevel,
  computeQuorum,
  getLiveReplicaConditions,
  isLocalLevel,
  isSerialLevel,
} from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, getTotalRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { msg } from '../../format/message-template.ts'
import type { WorkloadUse } from '../../model/client/workload.ts'
import { createDefaultWorkload, listConfiguredLevels } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { getKnowledge, hasAllRacks, isClusterComplete } from '../../model/cluster/knowledge.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { dependsOnRealNodes } from '../assessment/assumed-nodes.ts'
import { listSingleFailures } from '../assessment/single-failures.ts'
import type { Dependency } from '../requests/dependencies.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { listKeyspaceRequests, listWorkloadRequests } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput, toAnalysisReplication } from '../scenario/cluster-projection.ts'
import { findJoiningNodes } from '../scenario/joining-nodes.ts'
import { asGiven } from '../scenario/prepare-cluster.ts'
import { countShortage } from './replica-counts.ts'
import { computeListedTolerance } from './tolerance-rows.ts'

export interface LevelVerdict {
  /** `partial` if it depends on where the replicas of a key are. */
  readonly verdict: AvailabilityVerdict
  /** What decides, if not the replicas. `forwarding` makes writes time out. */
  readonly cause?: Dependency['kind'] | 'forwarding' | 'failover' | 'pending' | undefined
}

export interface LevelSurvival {
  readonly level: ConsistencyLevel
  /** Null if the result is the same for clients in every datacenter. */
  readonly clientDatacenter: string | null
  /** The replica requirements, such as 2 of 3 in dc1. EACH_QUORUM has several. */
  readonly required: readonly {
    readonly datacenter: string | null
    readonly needed: number
    readonly rf: number
    readonly placed: number
  }[]
  /** The number of replicas of a range that may be down. Negative if the level can never be met. */
  readonly tolerated: number
  /** Returns undefined for a kind of failure that the cluster does not have, and for all if no node is known. */
  readonly judge: (kind: FailureKind) => LevelVerdict | undefined
}

export interface KeyspaceSurvival {
  readonly replication: RingReplication
  /** The datacenters that the replication names and the other datacenters of the cluster, sorted by name. */
  readonly datacenters: readonly {
    readonly name: string
    readonly rf: number
    readonly nodes: number | undefined
    readonly racks: number | undefined
  }[]
  readonly levels: readonly LevelSurvival[]
  /** Datacenters whose replicas are still empty, so that no client reads from them. */
  readonly joining: ReadonlySet<string>
  /** The facts that are missing, as text for the user. */
  readonly unknown: readonly string[]
}

const shownLevels: readonly ConsistencyLevel[] = [
  'LOCAL_ONE',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'QUORUM',
  'ALL',
  'LOCAL_SERIAL',
  'SERIAL',
]

/** The keyspace's replication in its own cluster. */
function resolveReplication(keyspace: Keyspace): Result<RingReplication> {
  const result = toAnalysisReplication(keyspace)
  if (!result.ok) return result
  const replication = result.value
  if (replication.kind === 'local') return err('LocalStrategy does not replicate data')
  if (replication.kind !== 'unrecognised') return ok(replication)
  if (replication.name === '') return err('no file states its replication')
  return err(`its strategy (${replication.name}) is unknown or not supported`)
}

export function computeSingleFailureTolerance(keyspace: Keyspace): Result<KeyspaceSurvival> {
  const resolved = resolveReplication(keyspace)
  if (!resolved.ok) return resolved

  const replication = resolved.value
  const { cluster } = keyspace
  const unknown = explainMissingNodes(cluster)
  const datacenters = summarizeDatacenters(replication, cluster, unknown.length === 0)
  const context: SurvivalContext = {
    replication,
    datacenters,
    isPaxosV2: cluster !== undefined && getClusterAnalysisInput(cluster).simulated.paxos === 'v2',
  }

  // The table covers reads, which do not support ANY.
  const levels = new Set([
    ...listConfiguredLevels(keyspace).filter(level => level !== 'ANY' && !shownLevels.includes(level)),
    ...shownLevels,
  ])
  const requirements = [...levels].flatMap(level => computeRequirements(context, level))

  return ok({
    replication,
    datacenters: datacenters.map(({ name, rf, nodes, racks }) => ({
      name,
      rf,
      nodes: getPreparation(cluster).hasAssumedNodes ? undefined : nodes,
      racks,
    })),
    levels: requirements.map(row => ({
      ...row,
      judge: kind =>
        cluster?.datacenters.length
          ? judgeRequests(cluster, listRowRequests(keyspace, replication, row), kind)
          : undefined,
    })),
    joining: cluster ? findJoiningNodes(cluster).datacenters : new Set(),
    unknown,
  })
}

/** Lists the reasons why the known nodes may not be all nodes, as text for the user. */
function explainMissingNodes(cluster: Cluster | undefined): readonly string[] {
  if (!cluster || cluster.datacenters.length === 0) return ['no nodes of its cluster were found']
  if (getPreparation(cluster).hasAssumedNodes) return []
  return [
    ...(getKnowledge(cluster).extent === 'open' ? ['the cluster may have nodes that are not in these files'] : []),
    ...(cluster.templates.length > 0 ? ['the number of nodes created from templates is unknown'] : []),
    ...(cluster.nodesWithoutDatacenter.length > 0
      ? [msg`the datacenter of ${cluster.nodesWithoutDatacenter} is unknown`]
      : []),
  ]
}

interface DatacenterInfo {
  readonly name: string
  readonly rf: number
  readonly nodes: number | undefined
  readonly racks: number | undefined
  /** The number of replicas of a range that actually exist. */
  readonly placed: number
}

function summarizeDatacenters(
  replication: RingReplication,
  cluster: Cluster | undefined,
  isComplete: boolean,
): readonly DatacenterInfo[] {
  const known = cluster?.datacenters ?? []
  const named = replication.kind === 'simple' ? [] : [...replication.rfByDatacenter.keys()]
  const names = unique([...named, ...known.map(datacenter => datacenter.name as string)]).sort()
  return names.map(name => {
    const datacenter = known.find(candidate => candidate.name === name)
    const nodes = datacenter?.nodes.length ?? (isComplete ? 0 : undefined)
    const rf = replication.kind === 'simple' ? 0 : getDatacenterRf(replication, name)
    const racks = datacenter && hasAllRacks(datacenter.cluster, datacenter.name) ? datacenter.racks.length : undefined
    return { name, rf, nodes, racks, placed: isComplete ? Math.min(rf, nodes ?? rf) : rf }
  })
}

interface SurvivalContext {
  readonly replication: RingReplication
  readonly datacenters: readonly DatacenterInfo[]
  /** True for Paxos v2, which needs responses only from the electorate. */
  readonly isPaxosV2: boolean
}

type LevelRequirements = Pick<LevelSurvival, 'level' | 'clientDatacenter' | 'required' | 'tolerated'>

/**
 * Computes the requirements of a consistency level. Local levels get one row per client datacenter, except with
 * SimpleStrategy, whose replicas can be anywhere.
 */
function computeRequirements(
  { replication, datacenters, isPaxosV2 }: SurvivalContext,
  level: ConsistencyLevel,
): readonly LevelRequirements[] {
  const isSimple = replication.kind === 'simple'
  if (isSimple && level === 'EACH_QUORUM') return []

  // `placed` is the number of replicas that exist, which is below the RF if there are too few nodes.
  const clients = datacenters.filter(({ nodes }) => nodes !== 0).map(({ name }) => name)
  const nodeCount = sumBy(datacenters, dc => dc.nodes ?? Number.POSITIVE_INFINITY)
  const totalRf = getTotalRf(replication)
  const totalPlaced = isSimple
    ? Math.min(totalRf, datacenters.length === 0 ? totalRf : nodeCount)
    : sumBy(datacenters, ({ placed }) => placed)

  return (isLocalLevel(level) && !isSimple ? clients : [null]).map(client => {
    const required = getLiveReplicaConditions(
      isPaxosV2 ? level : toOrdinaryLevel(level),
      replication,
      client ?? '',
    ).map(clause => {
      const datacenter = isSimple ? null : clause.datacenter
      const dc = datacenters.find(({ name }) => name === datacenter)
      const placed = datacenter === null ? totalPlaced : (dc?.placed ?? 0)
      const needed = clause.needed === 'majority of placed' ? computeQuorum(placed) : clause.needed
      return { datacenter, needed, rf: datacenter === null ? totalRf : (dc?.rf ?? 0), placed }
    })
    // RF 3 on two nodes places 2 replicas. QUORUM still needs 2, so it tolerates no failure.
    const tolerated = Math.min(...required.map(({ placed, needed }) => placed - needed))
    return { level, clientDatacenter: client, required, tolerated }
  })
}

/**
 * Maps a serial level to its ordinary level. Paxos v1 contacts the electorate and then reads at the ordinary level,
 * which never requires fewer replicas.
 */
function toOrdinaryLevel(level: ConsistencyLevel): ConsistencyLevel {
  if (level === 'SERIAL') return 'QUORUM'
  return level === 'LOCAL_SERIAL' ? 'LOCAL_QUORUM' : level
}

/** Lists the expected requests of a row. If there are none, it stands for clients that nothing is known about. */
function listRowRequests(
  keyspace: Keyspace,
  replication: RingReplication,
  { level, clientDatacenter }: LevelRequirements,
): readonly ExpectedRequest[] {
  const expected = listKeyspaceRequests(keyspace).filter(
    request => request.level === level && (clientDatacenter ?? request.client) === request.client,
  )
  if (expected.length > 0) return expected
  const datacenters =
    clientDatacenter === null ? keyspace.cluster!.datacenters.map(({ name }) => name) : [clientDatacenter]
  const use: WorkloadUse = { level, kinds: isSerialLevel(level) ? ['read'] : ['read', 'write'], span: undefined }
  return listWorkloadRequests(
    { ...createDefaultWorkload(keyspace), uses: [use], clients: datacenters },
    replication,
  ).map(request => ({
    ...request,
    failover: isLocalLevel(level) ? [] : datacenters.filter(name => name !== request.client),
  }))
}

/** Judges the worst single failure of a kind. As in the scorecard, nothing is tolerated unless all nodes are known. */
function judgeRequests(
  cluster: Cluster,
  requests: readonly ExpectedRequest[],
  kind: FailureKind,
): LevelVerdict | undefined {
  const { simulated } = getClusterAnalysisInput(cluster)
  const count = listSingleFailures(simulated, kind, false).failures.length
  if (dependsOnRealNodes(cluster, kind)) {
    const proven = count > 0 ? judgeWeakest(cluster, requests, kind) : undefined
    return proven?.verdict === 'fails' ? proven : undefined
  }
  if (kind !== 'rack' && count < (kind === 'datacenter' ? 2 : 1)) return undefined
  const judge = (some: readonly ExpectedRequest[]): LevelVerdict => judgeWeakest(cluster, some, kind)
  const all = judge(requests)
  const staying = requests.flatMap(request => (isLocalLevel(request.level) ? { ...request, failover: [] } : []))
  if (all.verdict === 'survives' && judge(staying).verdict !== 'survives') return { ...all, cause: 'failover' }
  if (all.verdict === 'survives' || all.cause || !isMeshKind(kind)) return all
  const reads = requests.filter(({ operation }) => operation === 'read')
  return reads.length > 0 && judge(reads).verdict === 'survives' ? { ...all, cause: 'forwarding' } : all
}

function judgeWeakest(cluster: Cluster, some: readonly ExpectedRequest[], kind: FailureKind): LevelVerdict {
  const isComplete = getPreparation(cluster).hasAssumedNodes
    ? !dependsOnRealNodes(cluster, kind)
    : isClusterComplete(cluster)
  if (some.length === 0) return { verdict: 'survives' }
  const { mayFail, fails } = computeListedTolerance(
    asGiven(cluster),
    some,
    kind,
    isComplete ? {} : { knownNodesOnly: false },
  )
  if (!isComplete && fails.size > 1) return { verdict: 'unknown' }
  const { size, role, assessment, cutSets } = fails.size <= 1 ? fails : mayFail
  if (size > 1) return { verdict: 'survives' }
  const cause = assessment?.outcome.changingNodes ? 'pending' : (assessment?.unmet?.dependency ?? role)?.kind
  if (fails.size > 1) return { verdict: typeof cutSets?.size === 'number' ? 'partial' : 'unknown', cause }
  // With SimpleStrategy, the token ring determines which keys are affected.
  const isPartial = some[0]!.replication.kind === 'simple' && !countShortage(cluster, some[0]!, some[0]!.client)
  return { verdict: isPartial ? 'partial' : 'fails', cause }
}
