/**
 * What a remedy risks and costs, apart from what makes its change of replication safe. A risk or a weaker guarantee is
 * always shown, while hardware, time and latency are details.
 */

import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { compareLevels } from '../analysis/requests/level-order.ts'
import { type DiskForecast, listDiskUseSentences } from '../changes/disk-forecast.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { msg } from '../format/message-template.ts'
import { capitalize, formatAlternatives, formatList } from '../format/text-format.ts'
import { type AddedNode, hasDatacenter, listNewRacks } from '../model/cluster/added-nodes.ts'
import { unnamedDatacenter } from '../model/cluster/cluster.ts'
import { listNewNodeConditions } from '../rules/shared/new-nodes.ts'
import { formatDatacenters, isWeaker, listFactorChanges } from './change-facts.ts'
import { usesLocalLevel } from './client-candidates.ts'
import type { Goal } from './goals.ts'
import {
  type ChangeTarget,
  findFactors,
  isRoutedByDriver,
  type LevelChange,
  listLevelChanges,
  type RemedyChange,
} from './remedy-change.ts'
import type { StepKind } from './remedy-steps.ts'
import type { SideEffects } from './side-effects.ts'

export interface Caution {
  /** The step that it belongs to. Without such a step, it follows the last. */
  readonly step: StepKind | undefined
  /** A sentence without its period. */
  readonly text: string
}

export function listCautions(
  goal: Goal,
  change: RemedyChange,
  { findings, losesRemoteWrites, stranded }: SideEffects,
  forecasts: readonly DiskForecast[],
): readonly Caution[] {
  const { keyspace, kinds, workloads } = goal
  const { addNodes = [], failover } = change
  const levels = listLevelChanges(keyspace, change).filter(({ kind }) => kind !== 'serial')
  const warning = findings.find(({ severity }) => severity === 'warning')

  const cautions: readonly (readonly [StepKind | undefined, string | false | undefined])[] = [
    ...listNewNodeConditions(keyspace.cluster!, addNodes).map(text => ['nodes', text] as const),
    ...forecasts.map(
      forecast => [addNodes.length > 0 ? 'nodes' : 'replicas', describeForecast(goal, forecast)] as const,
    ),
    [
      levels.length > 0 ? 'levels' : 'replicas',
      stranded.length > 0 &&
        `Requests then wait for another datacenter, and fail in ${formatAlternatives(stranded)} while that is cut off from the others`,
    ],
    [
      'levels',
      !losesRemoteWrites && levels.some(becomesLocal) && 'Reads in another datacenter may then miss the latest write',
    ],
    ['levels', change.serial && 'Transactions from two datacenters can then both succeed, even if they conflict'],
    // A lost datacenter takes its instances of the application along.
    [
      'failover',
      failover &&
        kinds.includes('datacenter') &&
        !workloads.some(isRoutedByDriver) &&
        msg`The application must also run in ${failover}`,
    ],
    [
      'failover',
      failover && usesLocalLevel(goal, change) && 'After a failover, reads may miss the latest local writes',
    ],
    [undefined, goal.omitsRoles && 'Logins can still fail, until system_auth has replicas in every datacenter too'],
    [undefined, warning && `One warning remains afterward. ${warning.headline}`],
  ]
  return cautions.flatMap(([step, text]) => (text ? { step, text } : []))
}

const becomesLocal = (change: LevelChange): boolean =>
  isWeaker(change) && isLocalLevel(change.to) && !isLocalLevel(change.level)

/** Returns sentences. */
export function listExpenses(goal: Goal, change: RemedyChange, { stranded }: SideEffects): readonly string[] {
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
  const crosses = leavesDatacenter || (filled.length > 0 && usesRemoteLevel && levels.length === 0)

  // For example, raising the RF from 2 to 3 means 50 % more data. Datacenters with the same growth share a phrase.
  const growth = [...groupBy(raised, ({ from, to }) => Math.round((100 * (to - from)) / from))].map(
    ([percent, group]) =>
      msg`${percent} % more data${addNodes.length === 0 && ' per node'}${group[0]!.datacenter !== unnamedDatacenter && ` in ${formatDatacenters(group)}`}`,
  )

  const expenses = [
    addNodes.length > 0 &&
      msg`You need ${addNodes.length} new [machine|machines]${needsZones(goal, addNodes) && ', and a new zone for each new rack'}.`,
    growth.length > 0 && `The keyspace has ${formatList(growth, 5)}.`,
    filled.length > 0 && msg`[Datacenter|Datacenters] ${filled} [gets|get] a copy of the keyspace.`,
    change.replication && !findFactors(keyspace) && 'Replicas can move to other nodes.',
    change.authRead && 'The setting needs a rolling restart. A node may miss a changed password until a repair.',
    keyspace.cluster!.datacenters.length > 1 &&
      isSpread &&
      crosses &&
      stranded.length === 0 &&
      'Requests can wait for a round trip to another datacenter.',
    ...describeLevelExpenses(levels.filter(({ kind }) => kind !== 'serial')),
    failover && !usesLocalLevel(goal, change) && 'After a failover, requests travel further.',
  ]
  return expenses.flatMap(expense => expense || [])
}

function needsZones({ keyspace: { cluster } }: ChangeTarget, addNodes: readonly AddedNode[]): boolean {
  const hasNewRack = listNewRacks(cluster!, addNodes).length > 0 || !hasDatacenter(cluster!, addNodes[0]!.datacenter)
  return hasNewRack && cluster!.nodes.some(({ zone }) => zone.kind === 'known')
}

/** Reads that see the latest write from their own datacenter still do, or the change would be no remedy. */
function describeLevelExpenses(levels: readonly LevelChange[]): readonly (string | false)[] {
  if (levels.length === 0) return []
  const weaker = levels.filter(isWeaker)
  const isStronger = levels.some(level => compareLevels(level) > 0)
  if (weaker.length === 0 && !isStronger)
    return [isLocalLevel(levels[0]!.to) ? 'Only local replicas can answer.' : 'Any datacenter can answer.']

  const weakerKinds = unique(weaker.map(({ kind }) => `${kind}s`))
  return [
    weaker.length > 0 && msg`${weaker.some(becomesLocal) ? 'Only local' : 'Fewer'} replicas confirm ${weakerKinds}.`,
    isStronger && `${weaker.length > 0 ? 'Other requests' : 'Requests'} need more replicas.`,
  ]
}

/** The new nodes of a remedy have no names yet. */
function describeForecast({ keyspace }: ChangeTarget, forecast: DiskForecast): string {
  const { node, datacenter, verdict } = forecast
  const subject = keyspace.cluster!.nodes.includes(node) ? `node ${node.name}` : `a new node in ${datacenter.name}`
  const condition = verdict === 'overfull' ? 'without larger volumes, ' : ''
  return listDiskUseSentences(forecast, forecast.use!, capitalize(condition + subject)).join('. ')
}
