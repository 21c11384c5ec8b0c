/** Advice for a consistency level that lacks replicas. What helps depends on the level and on the number of nodes. */

import type { ReplicaShortage } from '../../analysis/failure/single-points-of-failure.ts'
import {
  type ConsistencyLevel,
  computeQuorum,
  isLocalLevel,
  isSerialLevel,
} from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { assessReplicationChange, type NodeNeed } from '../../changes/safe-replication.ts'
import { listSafetyConditions } from '../../changes/safety-conditions.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { ifDeployed, offerPlans, text, type Wording } from '../../format/text.ts'
import { type Cluster, type Keyspace, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { countAllNodes, lacksDatacenter } from '../../model/cluster/exact-counts.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { RfByDatacenter } from '../../model/keyspace/plain-factors.ts'
import { toFactors } from '../../model/keyspace/plain-factors.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { describeResidency, findBreachIn, hasResidency, mayStoreIn } from '../../model/keyspace/residency.ts'
import { chooseFirstRf, recommendedRf } from './factor-plan.ts'
import { needsSavedOutput } from './new-nodes.ts'
import {
  type AdvisedKeyspace,
  adviseOnFactors,
  adviseOnNodes,
  adviseOnSimpleFactor,
  adviseOnStrategy,
  toAdvised,
} from './replication-advice.ts'

/** An even RF has a quorum that tolerates no more than that of the RF below it. */
const toCommonRf = (least: number): number => Math.max(recommendedRf, least + 1 - (least % 2))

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
    const { help } = adviseOnRf(request, [null], recommendedRf)
    return {
      detail: joinSentences(reason, 'QUORUM needs RF 3.'),
      help: text`Use QUORUM instead of ALL. ${help}`,
    }
  }
  if (replication.kind === 'simple' && isLocalLevel(level) && cluster.datacenters.length > 1)
    return { help: adviseOnSimpleFactor(toSubject(request), recommendedRf) }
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

  const { cluster, replication, level } = request
  const count = getCurrentRf(replication, datacenter)
  const present = countAllNodes(cluster, datacenter)
  if (replication.kind === 'simple' && remaining === 0)
    return { help: adviseOnSimpleFactor(toSubject(request), Math.max(count, recommendedRf)) }
  if (count === 0 || fixedReplicaCounts[level] !== undefined)
    return adviseOnRf(request, [datacenter], toCommonRf(needed))

  // The level counts replicas that no node holds.
  const factors =
    replication.kind === 'simple' || datacenter !== null ? [datacenter] : replication.rfByDatacenter.keys()
  const needs = listNodeNeeds(request, [...factors], 0)
  return {
    help: adviseOnNodes(request, needs.length > 0 ? needs : [{ datacenter: datacenter ?? undefined, count, present }]),
  }
}

const toSubject = ({ cluster, keyspace, replication }: Omit<ReplicaAdviceQuery, 'level'>): AdvisedKeyspace => ({
  keyspace,
  cluster,
  from: toFactors(replication),
})

/** Lists the datacenters that have fewer nodes than their RF, or than `least`. Null stands for the whole cluster. */
function listNodeNeeds(
  { cluster, replication }: Omit<ReplicaAdviceQuery, 'level'>,
  datacenters: readonly (string | null)[],
  least: number,
): readonly NodeNeed[] {
  return datacenters.flatMap(name => {
    const [count, present] = [Math.max(least, getCurrentRf(replication, name)), countAllNodes(cluster, name)]
    return present !== undefined && present < count ? { datacenter: name ?? undefined, count, present } : []
  })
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

  if (datacenters.every(name => getCurrentRf(replication, name) >= targetRf)) {
    const needs = listNodeNeeds(request, datacenters, targetRf)
    return {
      help: needs.length > 0 ? adviseOnNodes(request, needs) : 'Use a consistency level that needs fewer replicas',
    }
  }
  if (replication.kind === 'simple') return { help: adviseOnSimpleFactor(toSubject(request), targetRf) }
  return { help: adviseOnFactors(toSubject(request), chooseFactors(request, datacenters, targetRf)) }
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

/** Advises replicas in a further datacenter, as far as foretell.yaml allows one. */
export function adviseOnFurtherDatacenter(keyspace: Keyspace): Wording {
  const factors = getReplicationFactors(keyspace)
  const allowed = keyspace.cluster?.datacenters.find(
    ({ name }) => !factors?.get(name)?.total && mayStoreIn(keyspace, name),
  )
  if (!allowed && hasResidency(keyspace))
    return `Accept this, or first let foretell.yaml allow another datacenter for keyspace ${keyspace.name}`
  if (!factors) return adviseOnStrategy(keyspace)
  if (allowed) return adviseOnFirstReplicas(keyspace, [allowed.name])

  const subject = toAdvised(keyspace)
  const to = new Map([...(subject.from as RfByDatacenter), [newDatacenter, chooseFirstRf(getHighestRf(subject))]])
  const conditions = listSafetyConditions([assessReplicationChange({ ...subject, to })], [newDatacenter])
  const links = [{ procedure: 'add-datacenter', options: { keyspace: keyspace.name } }]
  const delays = !keyspace.cluster || needsSavedOutput(keyspace.cluster) ? (['saved-output'] as const) : []
  const steps = text`. ${conditions.join('. ')}. ${offerPlans({ links, delays })}`
  return text`Add a datacenter, and give ${keyspace} replicas there${ifDeployed(steps)}`
}

/** No real datacenter has this name. */
const newDatacenter = '(new)'

const getHighestRf = ({ from }: AdvisedKeyspace): number =>
  typeof from === 'number' ? from : Math.max(...from.values())

export function chooseFirstFactors(keyspace: Keyspace, datacenters: readonly string[]): RfByDatacenter {
  const highest = getHighestRf(toAdvised(keyspace))
  return new Map(datacenters.map(name => [name, chooseFirstRf(highest, countAllNodes(keyspace.cluster, name))]))
}

/** `intro` starts the sentence. */
export const adviseOnFirstReplicas = (keyspace: Keyspace, datacenters: readonly string[], intro = ''): Wording =>
  adviseOnFactors(toAdvised(keyspace), chooseFirstFactors(keyspace, datacenters), intro)

/** Returns advice on how to reach `targetRf` replicas for a keyspace that is checked without nodes. */
export function adviseOnRfWithoutNodes(keyspace: Keyspace, targetRf: number): ReplicaAdvice {
  const subject = { ...toAdvised(keyspace), cluster: undefined }
  if (typeof subject.from === 'number') return { help: adviseOnSimpleFactor(subject, targetRf) }

  const withReplicas = [...subject.from].filter(([, rf]) => rf > 0)
  return { help: adviseOnFactors(subject, new Map(withReplicas.map(([name]) => [name, targetRf]))) }
}

/** Where the total counts, each datacenter takes as many replicas as it has nodes for. */
function chooseFactors(
  { cluster, replication }: Omit<ReplicaAdviceQuery, 'level'>,
  datacenters: readonly (string | null)[],
  targetRf: number,
): RfByDatacenter {
  const named = datacenters.filter(name => name !== null)
  const factors = toFactors(replication) as RfByDatacenter
  const withReplicas = [...factors].flatMap(([name, rf]) => (rf > 0 ? name : []))
  const isHigher = ([name, rf]: readonly [string, number]): boolean => rf > getCurrentRf(replication, name)

  const wanted = (named.length > 0 ? named : withReplicas).map(name => [name, targetRf] as const).filter(isHigher)
  const fitting = (named.length === 0 && withReplicas.length > 1 ? wanted : [])
    .map(([name, rf]) => [name, Math.min(rf, countAllNodes(cluster, name) ?? rf)] as const)
    .filter(isHigher)
  return new Map([fitting, wanted].find(({ length }) => length > 0) ?? [[unnamedDatacenter, targetRf]])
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

export function getCurrentRf(replication: RingReplication, datacenter: string | null): number {
  if (replication.kind === 'simple') return replication.rf.total
  if (datacenter !== null) return getDatacenterRf(replication, datacenter)
  return sumBy([...replication.rfByDatacenter.values()], ({ total }) => total)
}
