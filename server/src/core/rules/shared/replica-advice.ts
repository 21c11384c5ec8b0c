/** Advice for a consistency level that lacks replicas. What helps depends on the level and on the number of nodes. */

import type { ReplicaShortage } from '../../analysis/failure/single-points-of-failure.ts'
import {
  type ConsistencyLevel,
  computeQuorum,
  isLocalLevel,
  isSerialLevel,
} from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { PlanLink } from '../../format/plan-link.ts'
import { namePlan, namePlanLink, text, type Wording } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { type Cluster, type Keyspace, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { countAllNodes, lacksDatacenter } from '../../model/cluster/exact-counts.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { listMapFactors } from '../../model/keyspace/map-replicas.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { describeResidency, findBreachIn, hasResidency, mayStoreIn } from '../../model/keyspace/residency.ts'
import { linkFactorPlan, linkSimplePlan, listRaiseNeeds } from './factor-plan.ts'

/** The smallest replication factor whose quorum tolerates one replica down. */
export const recommendedRf = 3

/** An even RF has a quorum that tolerates no more than that of the RF below it. */
const toCommonRf = (least: number): number => Math.max(recommendedRf, least + 1 - (least % 2))

/** Follows any advice to add or move replicas, because the new replicas start empty. */
export const unrepairedReadsWarning = 'Until the repair has finished, reads can miss existing data.'

export interface ReplicaAdviceQuery {
  readonly cluster: Cluster
  /** The name of the keyspace. */
  readonly keyspace: string
  readonly replication: RingReplication
  readonly level: ConsistencyLevel
}

/** The help of a violation, and the sentences that belong at the end of its detail. */
export interface ReplicaAdvice {
  readonly detail?: string | undefined
  readonly help: Wording
}

const repairNote = `New replicas need a full repair. ${unrepairedReadsWarning}`

/** Levels that wait for a fixed number of replicas, whatever the replication factor is. */
const fixedReplicaCounts: Partial<Record<ConsistencyLevel, number>> = { ONE: 1, LOCAL_ONE: 1, TWO: 2, THREE: 3 }

/**
 * Returns advice on how to tolerate one node down. `shortages` are the replicas that the request lacks while one node
 * is down.
 */
export function adviseOnNodeFailure(request: ReplicaAdviceQuery, shortages: readonly ReplicaShortage[]): ReplicaAdvice {
  const { cluster, keyspace, replication, level } = request
  if (level === 'ALL') {
    const reason = 'ALL needs every replica, so no replication factor helps.'
    // Every request reads its role, so with QUORUM, every request would need another datacenter.
    if (
      keyspace === authKeyspaceName &&
      (cluster.datacenters.length > 1 || getCurrentRf(replication, null) >= recommendedRf)
    )
      return { detail: reason, help: 'Set auth_read_consistency_level to LOCAL_QUORUM' }
    if (getCurrentRf(replication, null) >= recommendedRf) return { detail: reason, help: 'Use QUORUM instead of ALL' }
    const { detail, help } = adviseOnRf(request, [null], recommendedRf)
    return {
      detail: joinSentences(reason, 'QUORUM needs RF 3.', detail),
      help: text`Use QUORUM instead of ALL. ${help}`,
    }
  }
  if (replication.kind === 'simple' && isLocalLevel(level) && cluster.datacenters.length > 1)
    return {
      detail: `The keyspace needs NetworkTopologyStrategy. ${repairNote}`,
      help: text`Use RF 3 in each datacenter with ${formatStrategyPlan(keyspace, recommendedRf)}`,
    }
  const fixedCount = fixedReplicaCounts[level]
  const datacenters = unique(shortages.map(({ datacenter }) => datacenter))
  return adviseOnRf(request, datacenters, toCommonRf((fixedCount ?? 1) + 1))
}

/** Finds the strongest consistency level that succeeds with the same replicas while one node is down. */
export function findWeakerLevel(
  request: ReplicaAdviceQuery,
  shortages: readonly ReplicaShortage[],
): ConsistencyLevel | undefined {
  const { replication, level } = request
  if (isSerialLevel(level) || shortages.some(({ remaining }) => remaining === 0)) return undefined
  const hasQuorum = shortages.every(
    ({ datacenter, remaining }) => remaining >= computeQuorum(getCurrentRf(replication, datacenter)),
  )
  if (hasQuorum && level !== 'QUORUM' && shortages.every(({ datacenter }) => datacenter === null)) return 'QUORUM'
  return shortages.some(({ datacenter }) => datacenter === null) ? 'ONE' : 'LOCAL_ONE'
}

/** Returns advice for a consistency level that fails even with every node up. */
export function adviseOnUnmetLevel(
  request: ReplicaAdviceQuery,
  { datacenter, needed, remaining }: ReplicaShortage,
): ReplicaAdvice {
  const barred = adviseOnResidency(request, [datacenter])
  if (barred) return barred
  if (remaining === 0)
    return {
      help: text`Add replicas${datacenter !== null && ` in datacenter ${datacenter}`} with ${request.replication.kind === 'simple' ? formatStrategyPlan(request.keyspace) : namePlan('change-factor', { keyspace: request.keyspace, ...(datacenter !== null && { dc: datacenter }) })}`,
    }
  if (fixedReplicaCounts[request.level] !== undefined) return adviseOnRf(request, [datacenter], toCommonRf(needed))
  return { help: 'Lower the replication factor to the number of nodes, or add nodes' }
}

/**
 * Returns advice on how to reach `targetRf` replicas in each of `datacenters`, where null stands for the whole cluster.
 */
export function adviseOnRf(
  request: Omit<ReplicaAdviceQuery, 'level'>,
  datacenters: readonly (string | null)[],
  targetRf: number,
): ReplicaAdvice {
  const { cluster, replication } = request
  const misnamed = listUnknownDatacenters(cluster, replication.kind === 'simple' ? [] : replication.rfByDatacenter)
  if (misnamed.length > 0) return { help: adviseOnUnknownDatacenters(misnamed) }
  const barred = adviseOnResidency(request, datacenters)
  if (barred) return barred
  const currentRf = Math.min(...datacenters.map(name => getCurrentRf(replication, name)))
  const neededNodes = Math.max(targetRf, currentRf)
  const tooSmall = datacenters.filter(name => (countAllNodes(cluster, name) ?? neededNodes) < neededNodes)
  const locationClause = tooSmall.includes(null) ? 'the cluster has' : msg`${tooSmall as string[]} [has|each have]`
  const addNodes = tooSmall.length > 0 && `Add nodes until ${locationClause} at least ${neededNodes}`
  if (currentRf >= targetRf) return { help: addNodes || 'Use a consistency level that needs fewer replicas' }
  const raise = describeRaise(request, datacenters, targetRf)
  return { detail: repairNote, help: addNodes ? text`${addNodes}, then raise ${raise}` : text`Raise ${raise}` }
}

function adviseOnResidency(
  { cluster, keyspace }: Pick<ReplicaAdviceQuery, 'cluster' | 'keyspace'>,
  datacenters: readonly (string | null)[],
): ReplicaAdvice | undefined {
  const breach = findBreachIn(
    { name: keyspace, cluster },
    datacenters.filter(name => name !== null),
  )
  return breach && { help: msg`Do not use the keyspace in ${breach.outside}, because ${describeResidency(breach)}` }
}

/** Advises replicas in a further datacenter, as far as foretell.yaml allows one. `how` ends the sentence. */
export function adviseOnFurtherDatacenter(keyspace: Keyspace, how: Wording): Wording {
  if (!hasResidency(keyspace)) return text`Add replicas in another datacenter${how}`
  const factors = getReplicationFactors(keyspace)
  const allowed = keyspace.cluster?.datacenters.find(
    ({ name }) => !factors?.get(name)?.total && mayStoreIn(keyspace, name),
  )
  return allowed
    ? text`Add replicas in datacenter ${allowed.name}${how}`
    : `Accept this, or first let foretell.yaml allow another datacenter for keyspace ${keyspace.name}`
}

/** Returns advice on how to reach `targetRf` replicas for a keyspace that is checked without nodes. */
export function adviseOnRfWithoutNodes(keyspace: Keyspace, targetRf: number): ReplicaAdvice {
  const factors = listMapFactors(keyspace).flatMap(([name, rf]) => (rf === 0 ? [] : [[name, targetRf] as const]))
  const { name, replication } = keyspace
  const link = replication.kind === 'simple' ? linkSimplePlan(name, targetRf, undefined) : linkFactorPlan(name, factors)
  return { detail: repairNote, help: text`Raise ${describePlannedRaise(link, factors)}` }
}

function describePlannedRaise(link: PlanLink, factors: readonly (readonly [string, number])[]): Wording {
  const needs = listRaiseNeeds(link.options.keyspace!, factors, link.procedure === 'change-strategy').join('. ')
  return text`RF to ${formatList(unique(factors.map(([, rf]) => String(rf))))} with ${namePlanLink(link)}. ${needs}`
}

/** Tells what to raise and how, as the object of "raise". */
function describeRaise(
  { cluster, keyspace, replication }: Omit<ReplicaAdviceQuery, 'level'>,
  datacenters: readonly (string | null)[],
  targetRf: number,
): Wording {
  const toTarget = (name: string) => [name, targetRf] as const
  if (replication.kind === 'simple') {
    const link = linkSimplePlan(keyspace, targetRf, cluster)
    const names = link.isForWholeRing ? [unnamedDatacenter] : cluster.datacenters.map(({ name }) => name)
    return describePlannedRaise(link, names.map(toTarget))
  }
  const named = datacenters.filter(name => name !== null)
  const withReplicas = [...replication.rfByDatacenter.keys()].filter(name => getCurrentRf(replication, name) > 0)
  const isHigher = ([name, rf]: readonly [string, number]): boolean => rf > getCurrentRf(replication, name)
  const wanted = (named.length > 0 ? named : withReplicas).map(toTarget).filter(isHigher)
  // Where the total counts, each datacenter takes as many replicas as it has nodes for.
  const fitting = (named.length === 0 && withReplicas.length > 1 ? wanted : [])
    .map(([name, rf]) => [name, Math.min(rf, countAllNodes(cluster, name) ?? rf)] as const)
    .filter(isHigher)
  const factors = [fitting, wanted].find(({ length }) => length > 0) ?? [toTarget(unnamedDatacenter)]
  return describePlannedRaise(linkFactorPlan(keyspace, factors), factors)
}

/** Lists the datacenters that have replicas but certainly no nodes. Other advice must wait until they are corrected. */
export function listUnknownDatacenters(
  cluster: Cluster,
  factors: Iterable<readonly [string, { readonly total: number }]>,
): readonly string[] {
  return [...factors].flatMap(([name, { total }]) => (total > 0 && lacksDatacenter(cluster, name) ? name : []))
}

export function adviseOnUnknownDatacenters(names: readonly string[]): string {
  return msg`First correct the replication of the keyspace: no node is in [datacenter|datacenters] ${names}`
}

export function formatStrategyPlan(keyspace: string, rf?: number): Wording {
  return namePlan('change-strategy', { keyspace, ...(rf !== undefined && { to: String(rf) }) })
}

export function getCurrentRf(replication: RingReplication, datacenter: string | null): number {
  if (replication.kind === 'simple') return replication.rf.total
  if (datacenter !== null) return getDatacenterRf(replication, datacenter)
  return sumBy([...replication.rfByDatacenter.values()], ({ total }) => total)
}
