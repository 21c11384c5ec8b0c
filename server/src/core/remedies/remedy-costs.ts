/** What a remedy costs. Hardware, time and latency are details, but a risk or a weaker guarantee is always shown. */

import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { type DiskForecast, describeDiskUse } from '../changes/disk-forecast.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { msg } from '../format/message-template.ts'
import { capitalize, formatList } from '../format/text-format.ts'
import { unnamedDatacenter } from '../model/cluster/cluster.ts'
import { getPreparation } from '../model/cluster/prepared-cluster.ts'
import {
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
  findFactors,
  type LevelChange,
  listLevelChanges,
  type RemedyChange,
} from './remedy-change.ts'
import type { SideEffects } from './side-effects.ts'

interface Cost {
  readonly text: string
  /** It is a risk or a weaker guarantee, which the title does not name. */
  readonly isCaution: boolean
  /** What must run before the data is where the change says, such as `a full repair`. */
  readonly tasks?: readonly string[]
  /** What is left of the text beside the tasks. */
  readonly rest?: string
}

const caution = (text: string): Cost => ({ text, isCaution: true })

const work = (text: string, tasks: readonly string[], rest = ''): Cost => ({ text, isCaution: false, tasks, rest })

export function listCosts(
  goal: Goal,
  change: RemedyChange,
  { findings, losesRemoteWrites }: SideEffects,
  forecasts: readonly DiskForecast[],
): readonly Cost[] {
  const { keyspace } = goal
  const { addNodes = [], failover } = change
  const factors = listFactorChanges(keyspace, change.replication)
  const raised = factors.filter(({ from, to }) => from > 0 && to > from)
  const filled = factors.filter(({ from }) => from === 0).map(({ datacenter }) => datacenter)
  const levels = listLevelChanges(keyspace, change)

  // A request may newly cross datacenters if the keyspace has replicas in several, and either its level stops being
  // local, or it keeps a level such as QUORUM while another datacenter gets replicas.
  const isSpread = Object.keys(change.replication ?? {}).length > 1 || findFactors(keyspace)?.size !== 1
  const usesRemoteLevel = goal.requests.some(({ level }) => !isLocalLevel(level))
  const leavesDatacenter = levels.some(({ level, to }) => !isLocalLevel(to) && (isLocalLevel(level) || level === 'ONE'))
  const warning = findings.find(({ severity }) => severity === 'warning')

  // For example, raising the RF from 2 to 3 means 50 % more data. Datacenters with the same growth share a phrase.
  const growth = [...groupBy(raised, ({ from, to }) => Math.round((100 * (to - from)) / from))].map(
    ([percent, group]) =>
      msg`${percent} % more data${addNodes.length === 0 && ' per node'}${group[0]!.datacenter !== unnamedDatacenter && ` in ${formatDatacenters(group)}`}`,
  )
  const moved = 'Replicas can move to other nodes'
  const grown = `The keyspace has ${formatList(growth, 5)}`
  const copied = filled.length > 0 && msg`[Datacenter|Datacenters] ${filled} [gets|get] a copy of the keyspace`

  const costs = [
    addNodes.length > 0 &&
      msg`Needs ${addNodes.length} new [machine|machines]${needsZones(goal, addNodes) && ', and a new zone for each new rack'}.`,
    listNewRacks(keyspace.cluster!, addNodes).length > 0 &&
      caution('The first node of a new rack can receive a full copy of the data.'),
    growth.length > 0 && work(`${grown}, and needs a full repair.`, ['a full repair'], `${grown}.`),
    copied && work(`${copied}, which needs a rebuild.`, ['a rebuild'], `${copied}.`),
    change.replication &&
      !findFactors(keyspace) &&
      work(`${moved}, which needs a full repair and a cleanup.`, ['a full repair', 'a cleanup'], `${moved}.`),
    losesCopies(keyspace, change) && 'The data has fewer copies.',
    factors.some(isLowering) && work('The change needs a repair and a cleanup.', ['a repair', 'a cleanup']),
    change.authReplication && caution('Requests can fail until the repair of system_auth ends.'),
    change.authRead && 'The setting needs a rolling restart. A node may miss a changed password until a repair.',
    keyspace.cluster!.datacenters.length > 1 &&
      isSpread &&
      (leavesDatacenter || (filled.length > 0 && usesRemoteLevel && levels.length === 0)) &&
      'Requests can wait for a round trip to another datacenter.',
    ...listLevelCosts(
      levels.filter(({ kind }) => kind !== 'serial'),
      losesRemoteWrites,
    ),
    change.serial && caution('Transactions from two datacenters can both succeed, even if they conflict.'),
    failover && describeFailoverCost(goal, change),
    warning && caution(`A warning remains: ${warning.headline}.`),
    ...forecasts.map(forecast => caution(describeForecast(goal, forecast))),
  ]
  return costs.flatMap(cost => (typeof cost === 'string' ? { text: cost, isCaution: false } : cost || []))
}

export interface BriefRemedy {
  /** It does not name a weakened guarantee, so it is never shown without `conditions`. */
  readonly title: string
  /** A sentence on the guarantees that it weakens. `conditions` start with it. */
  readonly loss: string | undefined
  /** Sentences on what must hold for the change to be safe, and on what it gives up. */
  readonly conditions: readonly string[]
  /** Sentences on hardware, time and latency. */
  readonly efforts: readonly string[]
}

interface RemedyParts extends Pick<SideEffects, 'losesRemoteWrites'> {
  /** The weakened guarantees, in a few words each. */
  readonly losses: readonly string[]
  /** The result of `listRaiseNeeds`: the nodes, and then how to read. */
  readonly needs: readonly string[]
  /** Why there is no plan yet. */
  readonly delays: readonly string[]
  readonly costs: readonly Cost[]
}

/** Sorts the parts of a remedy into those that are always shown, and details. */
export function shortenCosts(
  { keyspace: { cluster }, kinds }: Goal,
  { failover }: RemedyChange,
  { losses, losesRemoteWrites, needs: [nodes, reads], delays, costs }: RemedyParts,
): Omit<BriefRemedy, 'title'> {
  const lead = losesRemoteWrites ? 'weaker consistency: ' : ''
  const loss = losses.length > 0 ? `${capitalize(lead + losses.join(', and '))}.` : undefined
  const tasks = unique(costs.flatMap(cost => cost.tasks ?? []))
  const select = (isCaution: boolean) =>
    costs.flatMap(cost => (cost.isCaution === isCaution ? (cost.rest ?? cost.text) : []))

  // Known nodes were counted in the search. Assumed ones may not exist, and then the larger quorum spares none.
  const isUnproven = getPreparation(cluster).hasAssumedNodes === true
  const conditions = [
    loss,
    nodes && isUnproven && `${nodes}.`,
    tasks.length > 0 && `Needs ${formatList(tasks)}.`,
    reads && (tasks.length === 1 ? 'Read at quorum until it ends.' : `${reads}.`),
    // A lost datacenter takes its instances of the application along.
    failover && kinds.includes('datacenter') && msg`The application must also run in ${failover}.`,
    ...select(true),
  ]
  const efforts = [nodes && !isUnproven && `${nodes}.`, ...select(false), ...delays.map(text => `${text}.`)]

  const keepTexts = (texts: readonly (string | false | undefined)[]) => texts.flatMap(text => text || [])
  return { loss, conditions: keepTexts(conditions), efforts: keepTexts(efforts) }
}

function describeFailoverCost(goal: Goal, change: RemedyChange): Cost | string {
  return usesLocalLevel(goal, change)
    ? caution('After a failover, reads may miss the latest local writes.')
    : 'After a failover, requests travel further.'
}

function needsZones({ keyspace: { cluster } }: ChangeTarget, addNodes: readonly AddedNode[]): boolean {
  const hasNewRack = listNewRacks(cluster!, addNodes).length > 0 || !hasDatacenter(cluster!, addNodes[0]!.datacenter)
  return hasNewRack && cluster!.nodes.some(({ zone }) => zone.kind === 'known')
}

/** Reads that see the latest write from their own datacenter still do, or the change would be no remedy. */
function listLevelCosts(levels: readonly LevelChange[], isInTitle: boolean): readonly (Cost | string | false)[] {
  if (levels.length === 0) return []
  const weaker = levels.filter(isWeaker)
  const isStronger = levels.some(level => compareLevels(level) > 0)
  if (weaker.length === 0 && !isStronger)
    return [isLocalLevel(levels[0]!.to) ? 'Only local replicas can answer.' : 'Any datacenter can answer.']
  const weakerKinds = unique(weaker.map(({ kind }) => `${kind}s`))
  const isLocal = weaker.some(({ level, to }) => isLocalLevel(to) && !isLocalLevel(level))
  return [
    weaker.length > 0 && msg`${isLocal ? 'Only local' : 'Fewer'} replicas confirm ${weakerKinds}.`,
    isLocal && !isInTitle && caution('Reads in another datacenter may be stale.'),
    isStronger && `${weaker.length > 0 ? 'Other requests' : 'Requests'} need more replicas.`,
  ]
}

/** The new nodes of a remedy have no names yet. */
function describeForecast({ keyspace }: ChangeTarget, forecast: DiskForecast): string {
  const { node, datacenter, verdict } = forecast
  const subject = keyspace.cluster!.nodes.includes(node) ? `node ${node.name}` : `a new node in ${datacenter.name}`
  const condition = verdict === 'overfull' ? 'without larger volumes, ' : ''
  return describeDiskUse(forecast, forecast.use!, capitalize(condition + subject))
}
