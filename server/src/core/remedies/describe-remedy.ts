/** Words a verified change for the user: what to do, what it costs, and the plan that does it safely. */

import type { DiskForecast } from '../changes/disk-forecast.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatPlanCommand, type PlanLink } from '../format/plan-link.ts'
import { capitalize, formatAlternatives, formatBytes, formatList } from '../format/text-format.ts'
import { type Cluster, isSketch, type Keyspace } from '../model/cluster/cluster.ts'
import { getKnowledge } from '../model/cluster/knowledge.ts'
import { linkFactorPlan, listRaiseNeeds } from '../rules/shared/factor-plan.ts'
import {
  type FactorChange,
  formatDatacenters,
  hasDatacenter,
  isLowering,
  isWeaker,
  listFactorChanges,
  listNewRacks,
  losesCopies,
} from './change-facts.ts'
import { compareLevels, usesLocalLevel } from './client-candidates.ts'
import type { Goal } from './goals.ts'
import {
  type AddedNode,
  type ChangeTarget,
  type Factors,
  findFactors,
  listLevelChanges,
  type RemedyChange,
} from './remedy-change.ts'
import { type BriefRemedy, listCosts, shortenCosts } from './remedy-costs.ts'
import { authReadSetting, findRoleKeyspace } from './role-candidates.ts'
import type { SideEffects } from './side-effects.ts'

/** What a remedy was found for. */
export type RemedyTarget = Pick<Goal, 'keyspace' | 'workloads' | 'requests'>

export interface Remedy {
  /** An imperative phrase. */
  readonly title: string
  /** The title with the command of the plan, which makes it safe to follow alone. */
  readonly help: string
  /** What must hold before a higher RF, as a sentence without its period. The help has it too. */
  readonly needs: string | undefined
  /** Full sentences, with everything in `cautions` and `expenses`. */
  readonly cost: string
  /** The command of the plan in backticks, with any words that it needs. The help has it too. */
  readonly command: string | undefined
  /** Sentences on what must hold for the change to be safe, and on what it gives up. They are never left out. */
  readonly cautions: readonly string[]
  /** Sentences on hardware, time and latency. */
  readonly expenses: readonly string[]
  /** The same parts in fewer words, for a place that has a button for the plan. */
  readonly brief: BriefRemedy
  readonly target: RemedyTarget
  readonly change: RemedyChange
  /** The plan that changes the replication, or that adds the nodes for it. Undefined if no data moves,
   * and while the plan would refuse to start, because larger volumes or other levels come first. */
  readonly plan: PlanLink | undefined
  /** It lowers a consistency level or the number of copies. */
  readonly isWeakening: boolean
  /** The cost names a problem that the cluster still has afterward. */
  readonly leavesProblem: boolean
}

export function describeRemedy(
  goal: Goal,
  change: RemedyChange,
  effects: SideEffects,
  forecasts: readonly DiskForecast[],
): Remedy {
  const { keyspace, workloads, requests } = goal
  const { replication, authReplication, addNodes, disks, ...settings } = change
  const losses = listLosses(goal, change, effects)
  const title =
    capitalize(describeAction(goal, change, effects.needsLevelsFirst)) +
    (losses.length > 0 ? ` (${losses.join(', ')})` : '')

  // A plan is made from the files. It is named only once they have what it needs, and until then the remedy says what
  // is missing.
  const { isOnlyCluster, name: cluster } = keyspace.cluster!
  const awaited = [
    disks && '`disk` in foretell.yaml has the new size',
    effects.needsLevelsFirst && 'your files have the new levels',
    ['named', 'counted'].includes(getKnowledge(keyspace.cluster!).hosts) &&
      listPlans(goal, change).some(({ procedure }) => procedure.startsWith('add-')) &&
      'you add the output of `nodetool status`',
  ].filter(Boolean)
  const [plan, next] = (awaited.length > 0 ? [] : listPlans(goal, change)).map(link =>
    isOnlyCluster ? link : { ...link, cluster },
  )

  // The plan is the whole remedy if no second plan follows and no setting is left to change after it. Otherwise the
  // text says "starting with".
  const { read, write, replaces, ...afterLevels } = settings
  const isWhole = !next && Object.keys(startsWithLevels(goal, change) ? afterLevels : settings).length === 0
  const needs = listNeeds(goal, change)
  const command = plan && !isSketch(keyspace.cluster!) ? describePlan(plan) : undefined
  const delays = awaited.length > 0 ? [`Foretell names the plan once ${awaited.join(' and ')}`] : []
  const conditions = [...delays, ...needs]

  const costs = listCosts(goal, change, effects, forecasts)
  const select = (isCaution: boolean) => costs.flatMap(cost => (cost.isCaution === isCaution ? cost.text : []))

  return {
    title,
    help: [msg`${title}${command && `${isWhole ? ' with' : ', starting with'} ${command}`}`, ...conditions].join('. '),
    needs: needs.join('. ') || undefined,
    cost: joinSentences(...costs.map(({ text }) => text)),
    command: command && (isWhole ? command : `Start with ${command}`),
    cautions: [...conditions.map(text => `${text}.`), ...select(true)],
    expenses: select(false),
    brief: {
      title: capitalize(describeAction(goal, change, effects.needsLevelsFirst, 'brief')),
      ...shortenCosts(goal, change, { ...effects, losses, needs, delays, costs }),
    },
    target: { keyspace, workloads, requests },
    change,
    plan,
    isWeakening: isWeakening(goal, change),
    leavesProblem: effects.findings.some(({ severity }) => severity === 'warning'),
  }
}

/** Lists the guarantees that a change weakens, in a few words each. */
function listLosses(goal: Goal, change: RemedyChange, { losesRemoteWrites }: SideEffects): readonly string[] {
  const { keyspace, workloads } = goal
  const weaker = listLevelChanges(keyspace, change).filter(isWeaker)
  const isStrong = workloads.some(({ config }) => config?.strong)
  return [
    losesRemoteWrites
      ? 'reads in another datacenter may be stale'
      : weaker.some(({ kind }) => kind !== 'serial') && 'weaker consistency',
    change.serial !== undefined && 'transactions must then come from one datacenter at a time',
    change.authRead !== undefined && 'nodes may see changes of roles late',
    losesCopies(keyspace, change) && 'fewer copies',
    isStrong && change.failover !== undefined && usesLocalLevel(goal, change) && 'reads may then be stale',
  ].filter(loss => loss !== false)
}

/** The first replicas of a datacenter are all empty, so no quorum helps there, and the plan protects the reads. */
function listNeeds({ keyspace }: ChangeTarget, { replication, addNodes }: RemedyChange): readonly string[] {
  const raised = listFactorChanges(keyspace, replication).filter(change => !isLowering(change))
  const factors = raised.map(({ datacenter, to }) => [datacenter, to] as const)
  const needsMore = raised.some(({ from }) => from === 0)
  return raised.length > 0 && !(addNodes && needsMore) ? listRaiseNeeds(keyspace.name, factors, needsMore) : []
}

/** At the old level, a new and empty replica could answer a read. */
const startsWithLevels = ({ keyspace }: ChangeTarget, change: RemedyChange): boolean =>
  change.replication !== undefined &&
  listLevelChanges(keyspace, change).some(level => level.kind === 'read' && compareLevels(level) > 0)

const maxListedNodes = 9

/** The placeholders of a large datacenter would fill the screen, so only the first of each rack is shown. */
function describePlan(plan: PlanLink): string {
  const { racks = [] } = plan
  if (racks.length <= maxListedNodes) return code(formatPlanCommand(plan))
  const counts = [...groupBy(racks, rack => rack)].map(([rack, { length }]) => `${length} in ${rack}`)
  const command = formatPlanCommand({ ...plan, racks: unique(racks) })
  return `${code(command)}, with one ${code('--new')} for each node: ${formatList(counts)}`
}

type Style = 'full' | 'brief'

/** Lists the steps of a change in the order in which the user takes them, as an imperative phrase in lower case. */
export function describeAction(
  goal: RemedyTarget,
  change: RemedyChange,
  protectsStrong = false,
  style: Style = 'full',
): string {
  const needsLevelsFirst = protectsStrong || startsWithLevels(goal, change)
  const { disks, addNodes, authRead, serial, failover } = change

  const phrases = listReplications(goal, change).flatMap(entry => describeFactors(entry, style) ?? [])
  const sizes = [...groupBy(Object.entries(disks ?? {}), ([, bytes]) => bytes)].map(
    ([bytes, group]) =>
      `in ${formatList(
        group.map(([name]) => name),
        5,
      )} to ${formatBytes(bytes)}`,
  )
  const levels = describeLevels(goal, change, style)

  const steps = [
    needsLevelsFirst && levels,
    disks && `enlarge the volumes ${formatList(sizes, 5)}`,
    addNodes && describeNewNodes(goal.keyspace.cluster!, addNodes),
    ...[...groupBy(phrases, ({ verb, rest }) => verb + rest).values()].map(
      group => msg`${group[0]!.verb} ${group.map(({ name }) => name)} ${group[0]!.rest}`,
    ),
    authRead && `set ${authReadSetting} to ${authRead}`,
    [!needsLevelsFirst && levels, serial && `use ${serial} for transactions on ${goal.keyspace.name}`]
      .filter(Boolean)
      .join(' and '),
    failover && describeFailover(goal, failover, style),
  ]
  return steps.filter(Boolean).join(', then ')
}

export function isWeakening({ keyspace }: ChangeTarget, change: RemedyChange): boolean {
  return (
    change.authRead !== undefined || listLevelChanges(keyspace, change).some(isWeaker) || losesCopies(keyspace, change)
  )
}

interface NewReplication {
  readonly keyspace: Keyspace
  readonly factors: Factors
  /** In the datacenters that exist today. */
  readonly changes: readonly FactorChange[]
  /** The RF per datacenter, if the keyspace leaves SimpleStrategy. */
  readonly strategyRf: number | undefined
}

function listReplications({ keyspace }: ChangeTarget, change: RemedyChange): readonly NewReplication[] {
  const cluster = keyspace.cluster!
  const toEntry = (subject: Keyspace, factors: Factors): NewReplication => ({
    keyspace: subject,
    factors,
    changes: listFactorChanges(subject, factors).filter(({ datacenter }) => hasDatacenter(cluster, datacenter)),
    strategyRf: findFactors(subject) ? undefined : Math.max(...Object.values(factors)),
  })
  return [
    ...(change.replication ? [toEntry(keyspace, change.replication)] : []),
    ...(change.authReplication ? [toEntry(findRoleKeyspace(cluster)!, change.authReplication)] : []),
  ]
}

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

/** The name of the keyspace stands between `verb` and `rest`, so that equal changes can share a phrase. */
function describeFactors({ keyspace: { name, cluster }, changes, strategyRf }: NewReplication, style: Style) {
  const isBrief = style === 'brief'
  if (strategyRf)
    return { verb: isBrief ? 'move' : 'move keyspace', name, rest: `to NetworkTopologyStrategy and RF ${strategyRf}` }
  if (changes.length === 0) return undefined
  const to = isBrief ? 'to RF' : 'to'
  const isFirst = changes.every(({ from }) => from === 0)
  const targets = [...groupBy(changes, change => change.to)].map(([rf, group]) => {
    const where = cluster!.datacenters.length > 1 ? ` in ${formatDatacenters(group)}` : ''
    return `${isFirst ? 'RF' : to} ${rf}${where}`
  })
  const verb = isFirst ? 'give' : `${changes.some(isLowering) ? 'lower' : 'raise'}${isBrief ? '' : ' the RF of'}`
  return { verb, name, rest: formatList(targets, 5) }
}

function describeLevels({ keyspace: { name } }: ChangeTarget, change: RemedyChange, style: Style): string | undefined {
  const [read, write] = (['read', 'write'] as const).map(kind => {
    const replaced = change.replaces?.[kind]
    return change[kind] && msg`${change[kind]}${replaced && msg` instead of ${replaced}`}`
  })
  if (read && read === write) return `use ${read} for ${name}`
  if (style === 'brief' && !(read && write))
    return read ? `read from ${name} at ${read}` : write && `write to ${name} at ${write}`
  if (read && write) return `use ${read} for reads from ${name} and ${write} for writes`
  if (read) return `use ${read} for reads from ${name}`
  return write && `use ${write} for writes to ${name}`
}

/** Names the target of each datacenter that has clients. */
function describeFailover(
  { keyspace, workloads, requests }: RemedyTarget,
  targets: readonly string[],
  style: Style,
): string {
  if (style === 'brief') return `let the clients of ${keyspace.name} fail over to ${formatAlternatives(targets)}`

  const clients = unique([...workloads.flatMap(({ clients }) => clients), ...requests.map(({ client }) => client)])
  const routes = clients
    .map(from => ({ from, to: targets.filter(name => name !== from).join(' or ') }))
    .filter(({ to }) => to !== '')
    .map(({ from, to }) => (clients.length === 1 ? `to ${to}` : `from ${from} to ${to}`))
  return `make the application fail over ${formatList(routes, 5)}`
}

/** Lists the plans in order. Nodes come before the replicas that need them. */
function listPlans(target: ChangeTarget, change: RemedyChange): readonly PlanLink[] {
  const { name: keyspace, cluster } = target.keyspace
  const ofNodes = [...groupBy(change.addNodes ?? [], ({ datacenter }) => datacenter)].map(([dc, nodes]): PlanLink => {
    const racks = nodes.map(({ rack }) => rack)
    return hasDatacenter(cluster!, dc)
      ? { procedure: 'add-node', options: { dc }, racks }
      : { procedure: 'add-datacenter', options: { dc, keyspace }, racks }
  })
  const replications = listReplications(target, change).filter(({ changes, strategyRf }) => strategyRf ?? changes[0])
  const listTargets = ({ changes }: NewReplication) => changes.map(({ datacenter, to }) => [datacenter, to] as const)
  const targets = [...new Map(replications.flatMap(listTargets))]
  const isOnePlan =
    replications.length > 1 &&
    replications.every(({ factors, strategyRf }) => !strategyRf && targets.every(([name, rf]) => factors[name] === rf))
  if (isOnePlan) return [...ofNodes, linkFactorPlan(replications.map(entry => entry.keyspace.name).join(), targets)]
  const ofReplicas = replications.map((entry): PlanLink => {
    const { name } = entry.keyspace
    return entry.strategyRf
      ? { procedure: 'change-strategy', options: { keyspace: name, to: String(entry.strategyRf) } }
      : linkFactorPlan(name, listTargets(entry))
  })
  return [...ofNodes, ...ofReplicas]
}
