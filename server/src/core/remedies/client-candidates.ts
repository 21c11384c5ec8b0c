/** The changes of consistency levels and of the failover that a remedy can have, smallest first. */

import { isMeshKind } from '../analysis/network/failure-kinds.ts'
import { type ConsistencyLevel, computeBlockFor, isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { compareLevels, levelStrengths } from '../analysis/requests/level-order.ts'
import { sumBy, unique } from '../collections/lists.ts'
import type { WorkloadOperation } from '../model/client/workload.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { recommendedRf } from '../rules/shared/factor-plan.ts'
import { useKindByOperation } from '../simulation/requests/workload-requests.ts'
import { findJoiningNodes } from '../simulation/scenario/joining-nodes.ts'
import type { Goal } from './goals.ts'
import {
  findFactors,
  isRoutedByDriver,
  isSameSpan,
  type LevelChange,
  listLevelChanges,
  listStatedLevels,
  type RemedyChange,
} from './remedy-change.ts'

/** All new levels of a change are local, or none is. No level falls to a single replica. */
export function listLevelCandidates(goal: Goal): readonly RemedyChange[] {
  const { keyspace } = goal
  const stated = listStatedLevels(keyspace)

  // In a single datacenter, a local level and its counterpart are the same.
  const scopes =
    keyspace.cluster!.datacenters.length > 1 ? [true, false] : [stated.some(({ level }) => isLocalLevel(level))]
  const changes = scopes.flatMap(isLocal => {
    const serial: readonly RemedyChange[] =
      isLocal && stated.some(({ level }) => level === 'SERIAL') ? [{}, { serial: 'LOCAL_SERIAL' }] : [{}]
    const writes = listOptions(goal, 'write', isLocal)
    return listOptions(goal, 'read', isLocal).flatMap(read =>
      writes.flatMap(write => {
        const replaces = { ...read.replaces, ...write.replaces }
        const both = { ...read, ...write, ...(Object.keys(replaces).length > 0 && { replaces }) }
        return serial.map(other => ({ ...both, ...other }))
      }),
    )
  })

  // One setting can give both reads and writes their level. A change must then give both the same new one.
  const setsSharedLevels = (levels: readonly LevelChange[]): boolean =>
    levels.every(({ span, to }) =>
      stated.every(
        other =>
          !isSameSpan(other.span, span) ||
          levels.some(level => level.kind === other.kind && level.to === to && isSameSpan(level.span, span)),
      ),
    )

  const measure = (levels: readonly LevelChange[]): number =>
    levels.reduce((sum, level) => sum + 1 + Math.abs(compareLevels(level)), 0)
  return changes
    .map(change => ({ change, levels: listLevelChanges(keyspace, change) }))
    .filter(({ levels }) => levels.length > 0 && setsSharedLevels(levels))
    .sort((a, b) => measure(a.levels) - measure(b.levels))
    .map(({ change }) => change)
}

/** Replaces the levels that miss the goal, or all levels of the operation, which may be needed to keep reads fresh. */
function listOptions(goal: Goal, kind: WorkloadOperation, isLocal: boolean): readonly RemedyChange[] {
  const { keyspace, requests, workloads } = goal
  const stated = unique(listStatedLevels(keyspace).flatMap(other => (other.kind === kind ? other.level : [])))
  const missing = (level: ConsistencyLevel): boolean =>
    requests.length > 0
      ? requests.some(request => useKindByOperation[request.operation] === kind && request.level === level)
      : workloads.some(({ uses }) => uses.some(use => use.kinds.includes(kind) && use.level === level))
  const options = (isLocal ? (['LOCAL_QUORUM', 'LOCAL_ONE'] as const) : (['QUORUM', 'ONE'] as const)).flatMap(to => {
    const others = stated.filter(level => level !== to)
    const possible = others.filter(level => levelStrengths[to] > 1 || levelStrengths[level] <= 1)
    const failing = possible.filter(missing)
    return (failing.length < possible.length ? [failing, possible] : [possible])
      .filter(({ length }) => length > 0)
      .map(levels => ({ [kind]: to, ...(levels.length < others.length && { replaces: { [kind]: levels } }) }))
  })
  return [{}, ...options]
}

export const usesLocalLevel = ({ requests }: Goal, { read, write }: RemedyChange): boolean =>
  requests.some(({ operation, level }) => isLocalLevel((operation === 'read' ? read : write) ?? level))

/**
 * Only foretell.yaml can declare a failover. That of a driver has further conditions, which its own rules explain. But
 * no driver helps an application that is lost with its datacenter, so that one has to run elsewhere too.
 */
export function listFailovers(goal: Goal, change: RemedyChange): readonly RemedyChange[] {
  const { keyspace, workloads, kinds } = goal
  // Clients stay in a datacenter whose nodes are up, unless they leave on an error.
  const areNodesUp = kinds.every(kind => kind === 'link' || isMeshKind(kind))
  if (areNodesUp && workloads.every(({ config }) => config?.failoverWhen !== 'unavailable')) return []
  if (workloads.some(isRoutedByDriver) && !kinds.includes('datacenter')) return []
  const joining = findJoiningNodes(keyspace.cluster!).datacenters
  const isSetAside = (name: string): boolean =>
    joining.has(name) || (keyspace.cluster!.config.datacenters.get(name)?.role ?? 'operational') !== 'operational'
  const [only, second] = new Set(workloads.flatMap(({ clients }) => clients))
  const existing = unique(workloads.flatMap(({ failover }) => failover))

  // Nobody fails over to a single copy. Below the usual RF, the nodes must not allow more, or one must be spare.
  const factors = getFactorsAfter(goal, change)
  const isLocal = usesLocalLevel(goal, change)
  // Other levels count all copies, so three datacenters with one each leave two.
  const hasOthers = !isLocal && [...factors.values()].filter(rf => rf > 0).length > 2
  const isReady = (name: string, rf: number): boolean =>
    rf >= recommendedRf ||
    (countNodes(keyspace, name) <= rf && (rf > 1 || hasOthers)) ||
    (rf > 1 && canSpareNode(goal, change, name))

  // The largest datacenter is the most likely to bear the traffic.
  const names = [...factors]
    .flatMap(([name, rf]) => (isReady(name, rf) ? name : []))
    .filter(name => !isSetAside(name) && !existing.includes(name) && (name !== only || second !== undefined))
    .sort((a, b) => countNodes(keyspace, b) - countNodes(keyspace, a))

  const pairs = names.flatMap((name, index) => names.slice(index + 1).map(other => [name, other]))
  return [...names.map(name => [name]), ...pairs, ...(names.length > 2 ? [names] : [])].map(added => ({
    failover: [...existing, ...added],
  }))
}

const getFactorsAfter = ({ keyspace }: Goal, { replication }: RemedyChange): ReadonlyMap<string, number> =>
  new Map(replication ? Object.entries(replication) : findFactors(keyspace))

export const countNodes = ({ cluster }: Keyspace, datacenter: string): number =>
  cluster!.datacenters.find(({ name }) => name === datacenter)?.nodes.length ?? 0

/** Checks whether the requests that fail over to a datacenter still work when it loses a node too. */
export function canSpareNode(goal: Goal, change: RemedyChange, target: string): boolean {
  const factors = getFactorsAfter(goal, change)
  const rfByDatacenter = new Map([...factors].map(([name, total]) => [name, { total, transient: 0 }]))
  const total = sumBy(factors.values(), rf => rf)

  const moving = goal.requests.filter(({ client }) => client !== target)
  if (moving.length === 0) return false
  return moving.every(({ operation, level, commitLevel, client }) =>
    [change[useKindByOperation[operation]] ?? level, commitLevel && (change.write ?? commitLevel)].every(used => {
      if (!used) return true

      // A level that is not local counts the replicas everywhere, except in the datacenter that the clients have left.
      const replicas = isLocalLevel(used) ? (factors.get(target) ?? 0) : total - (factors.get(client) ?? 0)
      return replicas > computeBlockFor(used, { kind: 'networkTopology', rfByDatacenter }, target)
    }),
  )
}
