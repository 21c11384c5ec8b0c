/** Words a verified change for the user: what to do, what it costs, and the plan that does it safely. */

import { type ConsistencyLevel, isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import type { RawFinding } from '../findings/finding.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatPlanCommand, type PlanLink } from '../format/plan-link.ts'
import { capitalize, formatList } from '../format/text-format.ts'
import { type Cluster, isClusterComplete } from '../model/cluster/cluster.ts'
import { candidateListers, findStatedLevel, levelStrengths, maxRf } from './candidates.ts'
import type { Goal } from './goals.ts'
import { type AddedNode, type ChangeTarget, findFactors, type RemedyChange } from './remedy-change.ts'

export interface Remedy {
  /** An imperative phrase. */
  readonly title: string
  /** The title with the command of the plan, which makes it safe to follow alone. */
  readonly help: string
  /** Full sentences. */
  readonly cost: string
  readonly target: ChangeTarget
  readonly change: RemedyChange
  /** The first plan to follow. Undefined if the remedy only concerns clients. */
  readonly plan: PlanLink | undefined
  /** It lowers a consistency level or an RF. */
  readonly isWeakening: boolean
  /** It lowers a consistency level to a single replica. */
  readonly isLastResort: boolean
  /** The cost names a problem that the cluster still has afterward. */
  readonly leavesProblem: boolean
}

/** `findings` are those that the change brings. */
export function describeRemedy(goal: Goal, change: RemedyChange, findings: readonly RawFinding[]): Remedy {
  const { keyspace, workloads } = goal
  const { failover, addNodes = [] } = change
  const factors = listFactorChanges(goal, change)
  const steps = [
    addNodes.length > 0 && describeNewNodes(keyspace.cluster!, addNodes),
    describeFactors(goal, change),
    describeLevels(goal, change),
    failover && `make the application fail over to ${formatList(failover, 5)}`,
  ].filter(step => typeof step === 'string')
  const isStrong = workloads.some(({ config }) => config?.strong)
  const losses = [
    listLevelChanges(goal, change).some(isWeaker) && 'weaker consistency',
    factors.some(({ from, to }) => to < from) && 'fewer copies',
    isStrong && failover !== undefined && usesLocalLevel(goal, change) && 'reads may then be stale',
  ].filter(loss => loss !== false)
  const action = capitalize(steps.join(', then '))
  const caveat = losses.length > 0 ? ` (${losses.join(', ')})` : ''
  const plan = choosePlan(goal, change)
  const isOnlyPlan = steps.length === 1 && new Set([...factors, ...addNodes].map(item => item.datacenter)).size === 1
  const command = plan && `${isOnlyPlan ? ' with' : ', starting with'} ${code(formatPlanCommand(plan))}`
  return {
    title: action + caveat,
    help: action + caveat + (command ?? ''),
    cost: describeCost(goal, change, findings),
    target: { keyspace, workloads },
    change,
    plan,
    isWeakening: isWeakening(goal, change),
    isLastResort: fallsToOneReplica(goal, change),
    leavesProblem: Boolean(goal.alsoFailing?.length) || findings.some(({ severity }) => severity === 'warning'),
  }
}

export function isWeakening(target: ChangeTarget, change: RemedyChange): boolean {
  return (
    listLevelChanges(target, change).some(isWeaker) ||
    listFactorChanges(target, change).some(({ from, to }) => to < from)
  )
}

export function fallsToOneReplica(target: ChangeTarget, change: RemedyChange): boolean {
  return listLevelChanges(target, change).some(level => isWeaker(level) && ['ONE', 'LOCAL_ONE'].includes(level.to))
}

interface LevelChange {
  readonly kind: 'read' | 'write'
  readonly from: ConsistencyLevel
  readonly to: ConsistencyLevel
}

const isWeaker = ({ from, to }: LevelChange): boolean => levelStrengths[to]! < levelStrengths[from]!

function listLevelChanges({ workloads }: ChangeTarget, change: RemedyChange): readonly LevelChange[] {
  return (['read', 'write'] as const).flatMap(kind => {
    const to = change[kind]
    return to ? { kind, from: findStatedLevel(workloads, kind)!, to } : []
  })
}

/** Empty for a change of strategy, where the old factors say nothing about a datacenter. */
function listFactorChanges({ keyspace }: ChangeTarget, { replication = {} }: RemedyChange) {
  const factors = findFactors(keyspace)
  return Object.entries(factors ? replication : {})
    .map(([datacenter, to]) => ({ datacenter, from: factors!.get(datacenter) ?? 0, to }))
    .filter(({ from, to }) => from !== to)
}

const hasDatacenter = ({ datacenters }: Cluster, name: string): boolean => datacenters.some(item => item.name === name)

const changesStrategy = ({ keyspace }: ChangeTarget, { replication }: RemedyChange): boolean =>
  replication !== undefined && !findFactors(keyspace)

function describeNewNodes(cluster: Cluster, addNodes: readonly AddedNode[]): string {
  const groups = [...groupBy(addNodes, ({ datacenter }) => datacenter)]
  if (!hasDatacenter(cluster, groups[0]![0]))
    return msg`add ${groups.length === 1 ? 'a datacenter' : `${groups.length} datacenters`} of ${groups[0]![1].length} [node|nodes]`
  const parts = groups.map(([name, nodes]) => {
    const racks = listNewRacks(cluster, nodes)
    const size = nodes.length / racks.length
    const what =
      racks.length === 0
        ? msg`${nodes.length} [node|nodes]`
        : msg`${racks.length === 1 ? 'a rack' : `${racks.length} racks`} of ${size} [node|nodes]`
    return { name, what }
  })
  const merged = [...groupBy(parts, ({ what }) => what)].map(
    ([what, names]) =>
      msg`${what} to ${names.length > 1 && 'each of '}${formatList(
        names.map(({ name }) => name),
        5,
      )}`,
  )
  return `add ${formatList(merged, 5)}`
}

function listNewRacks({ datacenters }: Cluster, nodes: readonly AddedNode[]): readonly string[] {
  const isNew = ({ datacenter, rack }: AddedNode): boolean =>
    datacenters.some(({ name, racks }) => name === datacenter && !racks.some(other => other.name === rack))
  return unique(nodes.filter(isNew).map(({ datacenter, rack }) => `${datacenter}/${rack}`))
}

function describeFactors(target: ChangeTarget, change: RemedyChange): string | undefined {
  const { name, cluster } = target.keyspace
  const isAlone = cluster!.datacenters.length === 1
  if (changesStrategy(target, change))
    return `move keyspace ${name} to NetworkTopologyStrategy and RF ${Math.max(...Object.values(change.replication!))}`
  const changes = listFactorChanges(target, change).filter(({ datacenter }) => hasDatacenter(cluster!, datacenter))
  if (changes.length === 0) return undefined
  const targets = [...groupBy(changes, ({ to }) => to)].map(
    ([rf, group]) =>
      `to ${rf}${
        isAlone
          ? ''
          : ` in ${formatList(
              group.map(item => item.datacenter),
              5,
            )}`
      }`,
  )
  if (changes.every(({ from }) => from === 0))
    return `give ${name} ${formatList(
      changes.map(({ to, datacenter }) => `RF ${to} in ${datacenter}`),
      5,
    )}`
  return `${changes[0]!.to < changes[0]!.from ? 'lower' : 'raise'} the RF of ${name} ${formatList(targets, 5)}`
}

function describeLevels({ keyspace }: ChangeTarget, { read, write }: RemedyChange): string | undefined {
  if (read && read === write) return `use ${read} for ${keyspace.name}`
  if (read && write) return `use ${read} for reads from ${keyspace.name} and ${write} for writes`
  if (read) return `use ${read} for reads from ${keyspace.name}`
  return write && `use ${write} for writes to ${keyspace.name}`
}

function choosePlan(target: ChangeTarget, change: RemedyChange): PlanLink | undefined {
  const { name: keyspace, cluster } = target.keyspace
  const dc = change.addNodes?.[0]?.datacenter
  if (dc !== undefined)
    return hasDatacenter(cluster!, dc)
      ? { procedure: 'add-node', options: { dc } }
      : { procedure: 'add-datacenter', options: { dc, keyspace } }
  if (changesStrategy(target, change)) {
    const to = String(Math.max(...Object.values(change.replication!)))
    return { procedure: 'change-strategy', options: { keyspace, to } }
  }
  const [first] = listFactorChanges(target, change)
  return first && { procedure: 'change-factor', options: { keyspace, dc: first.datacenter, to: String(first.to) } }
}

function describeCost(goal: Goal, change: RemedyChange, findings: readonly RawFinding[]): string {
  const { addNodes = [], failover } = change
  const factors = listFactorChanges(goal, change)
  const raised = factors.filter(({ from, to }) => from > 0 && to > from)
  const filled = factors.filter(({ from }) => from === 0).map(({ datacenter }) => datacenter)
  const levels = listLevelChanges(goal, change)
  const isSpread = Object.keys(change.replication ?? {}).length > 1 || findFactors(goal.keyspace)?.size !== 1
  const usesRemoteLevel = goal.requests.some(({ level }) => !isLocalLevel(level))
  const leavesDatacenter = levels.some(({ from, to }) => !isLocalLevel(to) && (isLocalLevel(from) || from === 'ONE'))
  const warning = findings.find(({ severity }) => severity === 'warning')
  const growth = [...groupBy(raised, ({ from, to }) => Math.round((100 * (to - from)) / from))].map(
    ([percent, group]) =>
      `${percent} % more data ${addNodes.length > 0 ? 'in' : 'per node in'} ${formatList(
        group.map(item => item.datacenter),
        5,
      )}`,
  )
  return joinSentences(
    addNodes.length > 0 &&
      msg`Needs ${addNodes.length} new [machine|machines]${needsZones(goal, addNodes) && ', and a new zone for each new rack'}.`,
    listNewRacks(goal.keyspace.cluster!, addNodes).length > 0 &&
      'The first node of a new rack can receive a full copy of the data.',
    growth.length > 0 && `The keyspace has ${formatList(growth, 5)}, and needs a full repair.`,
    filled.length > 0 &&
      msg`[Datacenter|Datacenters] ${filled} [gets|get] a copy of the keyspace, which needs a rebuild.`,
    changesStrategy(goal, change) && 'Replicas can move to other nodes, which needs a full repair and a cleanup.',
    factors.some(({ from, to }) => to < from) && 'The data has fewer copies. The change needs a repair and a cleanup.',
    goal.keyspace.cluster!.datacenters.length > 1 &&
      isSpread &&
      (leavesDatacenter || (filled.length > 0 && usesRemoteLevel && levels.length === 0)) &&
      'Requests can wait for a round trip to another datacenter.',
    describeLevelCost(levels),
    failover && describeFailoverCost(goal, change),
    Boolean(goal.alsoFailing?.length) && msg`The assertion also fails for [keyspace|keyspaces] ${goal.alsoFailing}.`,
    warning && `A warning remains: ${warning.headline}.`,
  )
}

const usesLocalLevel = ({ requests }: Goal, { read, write }: RemedyChange): boolean =>
  requests.some(({ operation, level }) => isLocalLevel((operation === 'read' ? read : write) ?? level))

function describeFailoverCost(goal: Goal, change: RemedyChange): string {
  return usesLocalLevel(goal, change)
    ? 'After a failover, reads may miss the latest local writes.'
    : 'After a failover, requests travel further.'
}

function needsZones({ keyspace: { cluster } }: ChangeTarget, addNodes: readonly AddedNode[]): boolean {
  const hasNewRack = listNewRacks(cluster!, addNodes).length > 0 || !hasDatacenter(cluster!, addNodes[0]!.datacenter)
  return hasNewRack && cluster!.nodes.some(({ zone }) => zone.kind === 'known')
}

function describeLevelCost(levels: readonly LevelChange[]): string | false {
  const weaker = levels.filter(isWeaker)
  if (weaker.some(({ to }) => to === 'ONE' || to === 'LOCAL_ONE')) return 'Reads may be stale.'
  if (weaker.some(({ to }) => isLocalLevel(to))) return 'Reads in another datacenter may be stale.'
  if (weaker.length > 0) return 'Reads may be stale unless both reads and writes use a quorum.'
  if (levels.some(({ from, to }) => levelStrengths[to]! > levelStrengths[from]!)) return 'Requests need more replicas.'
  return (
    levels.length > 0 &&
    (isLocalLevel(levels[0]!.to) ? 'Only local replicas can answer.' : 'Any datacenter can answer.')
  )
}

/** Gives the reason after the search has found that no RF reaches the goal on the present nodes. */
export function explainWhyNoRfWorks(goal: Goal, moreNodesHelp: boolean): string | undefined {
  const { keyspace, requests, kinds } = goal
  const cluster = keyspace.cluster!
  const { datacenters } = cluster
  const levels = unique(requests.map(({ level }) => level))
  if (levels.includes('ALL')) return 'No RF helps, because ALL needs every replica.'
  if (!isClusterComplete(cluster)) return undefined
  if (goal.lacksRoles?.())
    return 'No RF of this keyspace is enough, because roles cannot be read from system_auth either.'
  if (moreNodesHelp) return 'The present nodes are too few for an RF that works.'
  const wasSearched = candidateListers.raise(goal, {}).length + candidateListers.lower(goal, {}).length > 0
  if (!wasSearched) return undefined
  const [kind, otherKind] = kinds
  const reason = !otherKind && ['datacenter', 'link'].includes(kind!) && explainDatacenterLimit(goal, levels)
  if (reason) return reason
  const cramped = datacenters.find(({ name, racks }) => racks.length < 3 && requests.some(r => r.client === name))
  if (!otherKind && kind === 'rack' && cramped && levels.every(isLocalLevel))
    return msg`With ${cramped.racks.length} [rack|racks] in ${cramped}, no RF lets ${levels} survive the loss of a rack.`
  return `No RF up to ${maxRf} is enough on the present nodes.`
}

function explainDatacenterLimit(
  { keyspace, requests, kinds }: Goal,
  levels: readonly ConsistencyLevel[],
): string | false {
  const { length } = keyspace.cluster!.datacenters
  const isOutage = kinds[0] === 'datacenter'
  const global = levels.find(level => level === 'QUORUM' || level === 'SERIAL')
  if (length === 1) return 'No RF helps, because the cluster has only one datacenter.'
  if (levels.includes('EACH_QUORUM')) return 'No RF helps, because EACH_QUORUM needs every datacenter with replicas.'
  if (global && length === 2)
    return isOutage
      ? `With two datacenters, no RF lets ${global} survive the loss of either.`
      : `With two datacenters, no RF gives ${global} a majority on both sides of the link.`
  const cannotLeave = isOutage && requests.every(({ failover }) => failover.length === 0)
  return cannotLeave && 'No RF helps clients whose own datacenter is down.'
}
