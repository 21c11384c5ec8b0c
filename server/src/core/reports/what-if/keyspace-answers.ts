/**
 * The part of the what-if panel that is about one keyspace: a result for each consistency level and client datacenter,
 * with its replicas, and what becomes of each client.
 */

import { createRangeLocator } from '../../analysis/failure/affected-ranges.ts'
import { isDatacenterDown } from '../../analysis/failure/failure-summary.ts'
import { type AvailabilityVerdict, hasHiddenTimeouts } from '../../analysis/failure/outcome.ts'
import {
  type ConsistencyLevel,
  computeBlockFor,
  isLocalLevel,
  type RequestOperation,
} from '../../analysis/requests/consistency-level.ts'
import { consistencyLevelOrder, listCommonLevels } from '../../analysis/requests/level-order.ts'
import { getDatacenterRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatUnavailableShare } from '../../format/percent.ts'
import { capitalize } from '../../format/text-format.ts'
import { findWorstVerdict, type Verdict } from '../../simulation/assessment/assess-request.ts'
import { findTightestReplicaRequirement } from '../../simulation/assessment/tightest-requirement.ts'
import { hasDefaultCommitLevel, listFailoverAt } from '../../simulation/requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { formatReplication } from '../../simulation/scenario/replication-option.ts'
import { assumedKeyspaceName } from '../../simulation/scenario/scenario.ts'
import { assessRequests, countsForVerdict, type RequestResult } from '../../simulation/verdict/assess-failure.ts'
import {
  losesOnlyOwnDatacenter,
  rankByDatacenter,
  sortByDatacenter,
} from '../../simulation/verdict/lost-datacenters.ts'
import { describeUnmetDependency } from '../../simulation/wording/dependency-messages.ts'
import { countPlacedReplicas } from '../../simulation/wording/failure-reason.ts'
import { getVerdictStatus, type ReportStatus } from '../../simulation/wording/summary-lines.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { ComparedOutcome, FailureTextReportData } from '../failure/failure-report.ts'
import type { CellResult } from '../failure/outcome-tables.ts'
import { countSilentReplicas, createCellJudge } from '../failure/outcome-tables.ts'
import { formatLevelLabel } from '../failure/table-selection.ts'
import {
  type ClientAnswer,
  describeRequestResult,
  listClientAnswers,
  omitShare,
  pickWorstResult,
} from './client-answers.ts'
import type { KeyspaceSettings } from './keyspace-settings.ts'
import { getKeyspaceSettings } from './keyspace-settings.ts'

/** Keyspaces share an answer if they have the same replication and the same clients. */
export interface KeyspaceAnswer {
  /** The assumed keyspace has a label in place of a name. */
  readonly label: string
  readonly names: readonly string[]
  readonly replication: string
  readonly settings?: KeyspaceSettings | undefined
  readonly datacentersWithoutReplicas: readonly string[]
  readonly isSystem: boolean
  /** The worst result of the expected requests. Not set if there are none. */
  readonly result?: Verdict
  /** Set if it fails only for clients whose datacenter is down: `own-site` if none of them is set up to fail over. */
  readonly failsFor?: 'failover' | 'own-site'
  /** The levels in use are first, starting with the one that has the worst result. */
  readonly rows: readonly LevelRow[]
  readonly clients: readonly ClientAnswer[]
}

export interface LevelRow {
  /** The level, with the operations if their results differ. */
  readonly label: string
  readonly level: ConsistencyLevel
  readonly operation: RequestOperation
  /** A `rare` level is shown on request. */
  readonly use: 'used' | 'assumed' | 'common' | 'rare'
  readonly cells: readonly ResultCell[]
}

export interface ResultCell {
  /** The datacenter of the clients. */
  readonly client: string
  readonly result: Verdict
  readonly status: ReportStatus
  /** The clients send this request. Any other failure is not for the user to fix. */
  readonly isExpected: boolean
  /** Without the share of the data, which the headline or `because` states. */
  readonly text: string
  readonly because: string
  readonly onBase?: AvailabilityVerdict | undefined
  /** The replicas of the worst range, for each requirement. That of the clients' own datacenter is first. */
  readonly counts: readonly ReplicaCount[]
  /** The nodes behind `counts`. With unknown tokens, they are an example. */
  readonly range?: { readonly replicas: readonly string[]; readonly isExample: boolean } | undefined
  /** One digit for each equal slice of the ring: how much of it is unavailable, in ninths. */
  readonly ring?: string | undefined
}

export interface ReplicaCount {
  /** Whose replicas these are. Null for the whole cluster. */
  readonly datacenter: string | null
  readonly alive: number
  /** Those of `alive` that only some coordinators reach. */
  readonly partly?: number
  readonly total: number
  readonly needed: number
  /** Every coordinator has the replicas that it needs. */
  readonly isMet: boolean
  /** The missing replicas may be up, depending on the real nodes or tokens. */
  readonly isUncertain?: true
  /** Such as `2 up, 2 needed`. */
  readonly text: string
  /** Such as `2 replicas up, 2 needed`. */
  readonly longText: string
}

export function buildKeyspaceAnswers(
  page: FailureTextReportData,
  changed: readonly ComparedOutcome[],
): readonly KeyspaceAnswer[] {
  const { cluster } = page.subject.scenario
  const outcomes = groupBy(page.outcomes.filter(hasDefaultCommitLevel), ({ keyspace }) => keyspace)
  const results = groupBy(page.assessment.results.filter(countsForVerdict), ({ keyspace }) => keyspace)
  const changes = groupBy(changed.filter(hasDefaultCommitLevel), ({ keyspace }) => keyspace)
  const system = new Set<string>(cluster.keyspaces.flatMap(({ name, isSystem }) => (isSystem ? name : [])))

  // Keyspaces share an answer if they have the same outcomes, the same clients and the same changes from the base.
  const keyspaces = [...page.representatives].flatMap(([name, representative]) => {
    const own = results.get(name) ?? []
    const clients = listClientAnswers(cluster, own)
    const onBase = (changes.get(name) ?? []).map(outcome => [getRequestKey(outcome), outcome.onBase!] as const)
    const key = JSON.stringify([representative, system.has(name), name === assumedKeyspaceName, clients, onBase])
    return outcomes.has(representative) ? { name, representative, results: own, clients, onBase, key } : []
  })

  const deciding = selectWorstResults(page.assessment)[0]?.keyspace
  const answers = [...groupBy(keyspaces, ({ key }) => key).values()].map((group): KeyspaceAnswer => {
    const { name, representative, results: own, clients, onBase } = group[0]!
    const replication = getClusterAnalysisInput(cluster).keyspaces.find(keyspace => keyspace.name === representative)!
      .replication as RingReplication
    const names = group.map(keyspace => keyspace.name)
    const [failing] = sortByDatacenter(own.filter(({ result }) => result === 'fails'))
    const failsFor = failing && ([undefined, 'failover', 'own-site'] as const)[rankByDatacenter(failing)]
    const label = names.length > 2 ? `${name} and ${names.length - 1} more` : names.join(', ')

    return {
      label: name === assumedKeyspaceName ? 'Assumed keyspace' : label,
      names,
      replication: formatReplication(replication),
      settings: getKeyspaceSettings(page.subject.scenario, name),
      datacentersWithoutReplicas: cluster.datacenters.flatMap(datacenter =>
        replication.kind !== 'simple' && getDatacenterRf(replication, datacenter.name) === 0 ? datacenter.name : [],
      ),
      isSystem: system.has(name),
      ...(own.length > 0 && { result: findWorstVerdict(own.map(({ result }) => result)) }),
      ...(failsFor && { failsFor }),
      rows: buildRows({ page, replication, results: own, onBase: new Map(onBase) }, outcomes.get(representative)!),
      clients,
    }
  })

  // The keyspace that decides the verdict comes first, and system keyspaces come last.
  const rank = ({ names, isSystem, result }: KeyspaceAnswer) =>
    deciding !== undefined && names.includes(deciding) ? 0 : 1 + 2 * Number(isSystem) + Number(result === undefined)
  return answers.sort((a, b) => rank(a) - rank(b))
}

const getRequestKey = ({ operation, level, clientDatacenter }: ComparedOutcome): string =>
  `${operation} ${level} ${clientDatacenter}`

interface RowContext {
  readonly page: FailureTextReportData
  readonly replication: RingReplication
  readonly results: readonly RequestResult[]
  readonly onBase: ReadonlyMap<string, AvailabilityVerdict>
}

const useOrder: readonly LevelRow['use'][] = ['used', 'assumed', 'common', 'rare']

function buildRows(context: RowContext, outcomes: readonly ComparedOutcome[]): readonly LevelRow[] {
  const { page, results } = context
  const buildCell = createCellBuilder(context)
  const common = listCommonLevels(page.subject.scenario.cluster.datacenters.length)
  const summarizeCell = createCellSummarizer(context)
  const byLevel = groupBy(outcomes, ({ level }) => level)

  // Operations that have the same cells at a level share a row.
  const rows = consistencyLevelOrder.flatMap(level => {
    const byOperation = [...groupBy(byLevel.get(level) ?? [], ({ operation }) => operation)].map(
      ([operation, group]) => ({ operation, cells: group.map(summarizeCell) }),
    )
    const variants = groupBy(byOperation, ({ cells }) =>
      cells
        .map(({ outcome, final, text, expected, onBase }) =>
          [outcome.clientDatacenter, text, formatUnavailableShare(final.ring), !expected, onBase].join(),
        )
        .join('\n'),
    )

    return [...variants.values()].map((variant): LevelRow => {
      const operations = variant.map(({ operation }) => operation)
      const sent = results.filter(request => request.level === level && operations.includes(request.operation))
      const unusedKind = common.includes(level) ? 'common' : 'rare'
      const usedKind = sent.every(({ source }) => source === 'default') ? 'assumed' : 'used'
      const label = formatLevelLabel(level, operations, variants.size > 1)
      const { operation, cells } = variant[0]!
      return { label, level, use: sent.length > 0 ? usedKind : unusedKind, operation, cells: cells.map(buildCell) }
    })
  })

  // Rows with the worst result of an expected request come first.
  const worst = pickWorstResult(sortByDatacenter(results))
  const isDatacenterLost = results.some(losesOnlyOwnDatacenter)
  const rank = ({ use, cells, level }: LevelRow): number => {
    const isWorst = worst?.result !== 'ok' && cells.some(cell => cell.isExpected && cell.result === worst?.result)
    return isWorst ? -1 - Number(isDatacenterLost && level === worst!.level) : useOrder.indexOf(use)
  }
  return rows.sort((a, b) => rank(a) - rank(b))
}

/** What decides whether two operations share a row. Only the first of them gets a whole cell. */
interface CellSummary {
  readonly outcome: ComparedOutcome
  /** The outcome after any failover. */
  readonly final: ComparedOutcome
  readonly expected: RequestResult | undefined
  readonly judged: Pick<CellResult, 'result' | 'unmet'>
  readonly isDown: boolean
  readonly text: string
  readonly onBase: AvailabilityVerdict | undefined
}

function createCellSummarizer({ page, results, onBase }: RowContext): (outcome: ComparedOutcome) => CellSummary {
  const { topology } = getClusterAnalysisInput(page.subject.scenario.cluster)
  const down = topology.datacenters.filter(name => isDatacenterDown(topology, page.failure, name))
  const resultsByLevel = groupBy(results, ({ level }) => level)
  const judge = createCellJudge(page, results)
  const moved = results.filter(({ client, outcome }) => outcome.clientDatacenter !== client)

  // Clients that fail over at their own level are asked what they would do at this one.
  const assessFailover = ({ operation, level, clientDatacenter }: ComparedOutcome) => {
    const requests = moved
      .filter(({ client }) => client === clientDatacenter)
      .map(({ commitLevel: _, unmet: __, ...request }) => ({
        ...request,
        operation,
        level,
        failover: listFailoverAt(request, level),
      }))
    const assessed = assessRequests(page.subject, { basis: page.subject.scenario, failure: page.failure }, requests)
    return pickWorstResult(assessed.filter(({ outcome }) => outcome.clientDatacenter !== clientDatacenter))
  }

  return outcome => {
    const { operation, level, clientDatacenter: client } = outcome
    const sent = resultsByLevel.get(level)?.filter(other => other.operation === operation && other.client === client)
    const expected = sent && pickWorstResult(sent)
    const isDown = down.includes(client)
    const request = expected ?? assessFailover(outcome)
    const judged = request
      ? { ...request, text: describeRequestResult({ ...request, outcome: omitShare(request.outcome) }) }
      : judge(omitShare(outcome))
    const text = isDown && !request ? 'no node is up' : judged.text
    return {
      outcome,
      final: request?.outcome ?? outcome,
      expected,
      judged,
      isDown,
      text,
      onBase: onBase.size > 0 ? onBase.get(getRequestKey(outcome)) : undefined,
    }
  }
}

function createCellBuilder(context: RowContext): (summary: CellSummary) => ResultCell {
  const { page, replication } = context
  const { simulated, topology } = getClusterAnalysisInput(page.subject.scenario.cluster)
  const locators = new Map(
    topology.datacenters.map(name => [name, createRangeLocator(simulated, page.failure, replication, name)]),
  )
  const [deciding] = selectWorstResults(page.assessment)
  const statedShare = deciding && !deciding.unmet ? formatUnavailableShare(deciding.outcome.ring) : undefined
  return ({ outcome, final, expected, judged, isDown, text, onBase }) => {
    const client = outcome.clientDatacenter
    const located = locators.get(client)!(outcome)
    const replicas = located?.replicas.map(node => topology.nodes[node]!.name) ?? []

    // The counts of the outcome are those of the best coordinator, and may be enough although requests fail.
    const weakest = outcome.failsWith === 'unavailable' && outcome.verdict === 'survives' ? located?.weakest : undefined
    const coordinator = weakest && topology.nodes[weakest.coordinator]!.name
    const counted = weakest ? { ...outcome, required: weakest.required, timeouts: undefined } : outcome
    return {
      client,
      result: judged.result,
      status: getVerdictStatus(expected ?? judged),
      isExpected: expected !== undefined,
      text,
      because: judged.unmet
        ? `These requests ${describeUnmetDependency(judged)}.`
        : explainResult(client, final, expected && statedShare),
      onBase,
      counts: isDown ? [countDownDatacenter(replication, outcome)] : listCounts(context, counted, coordinator),
      range: replicas.length > 0 ? { replicas, isExample: !simulated.ring } : undefined,
      ring: located?.slices?.map(share => Math.ceil(share * 9 - 1e-6)).join(''),
    }
  }
}

/**
 * After a failover, the reason is that of the datacenter in which the clients end up. The text gives the share of the
 * data, unless the headline has it as `statedShare`.
 */
function explainResult(client: string, outcome: ComparedOutcome, statedShare: string | undefined): string {
  const { clientDatacenter, level, verdict, ring, required } = outcome
  const share = verdict === 'partial' ? formatUnavailableShare(ring) : undefined
  const isAverage = ring.basis === 'expected'
  const { needed, alive } = findTightestReplicaRequirement(required)
  const because =
    share && share === statedShare && isAverage && alive < needed
      ? msg`${level} needs ${needed} live [replica|replicas], but some ranges have ${alive || 'none'}. The share is an average, because the tokens are unknown`
      : outcome.because
  return joinSentences(
    clientDatacenter === client ? `${capitalize(because)}.` : `In ${clientDatacenter}, ${because}.`,
    share !== undefined && share !== statedShare && !isAverage && `This affects ${share} of the data.`,
  )
}

function countDownDatacenter(replication: RingReplication, { level, clientDatacenter }: ComparedOutcome): ReplicaCount {
  const total = replication.kind === 'simple' ? 0 : getDatacenterRf(replication, clientDatacenter)
  // Any other level needs no replica of this datacenter in particular.
  const needed = total > 0 && isLocalLevel(level) ? computeBlockFor(level, replication, clientDatacenter) : 0
  const text = 'no node is up'
  return { datacenter: clientDatacenter, alive: 0, total, needed, isMet: false, text, longText: text }
}

const nameReplicas = (count: number): string => (count === 1 ? 'replica ' : 'replicas ')

/**
 * Of the requirements in other datacenters, only those that are not met are listed. `coordinator` is set if the counts
 * hold for that node, and not for all.
 */
export function listCounts(
  { page, replication }: Pick<RowContext, 'page' | 'replication'>,
  outcome: ComparedOutcome,
  coordinator?: string,
): readonly ReplicaCount[] {
  const { required, clientDatacenter } = outcome
  const hasSeveral = page.subject.scenario.cluster.datacenters.length > 1
  const timesOut = hasHiddenTimeouts(outcome)
  const prefix = timesOut ? 'at best ' : ''
  const state = page.isPartitioned ? 'reachable' : 'up'
  const shown = required
    .filter(
      ({ datacenter, alive, needed }) =>
        required.length === 1 || datacenter === null || datacenter === clientDatacenter || alive < needed,
    )
    .sort((a, b) => Number(b.datacenter === clientDatacenter) - Number(a.datacenter === clientDatacenter))

  return shown.map((count): ReplicaCount => {
    const { datacenter, alive, needed, full, batchlog } = count
    const kind = (batchlog && 'batchlog nodes ') || (full && 'full replicas ') || ''
    const scope = hasSeveral && datacenter !== clientDatacenter ? ` in ${datacenter ?? 'the cluster'}` : ''
    const total = countPlacedReplicas(count, replication)
    if (total === 0 && kind === '') {
      const text = `no replicas${scope}`
      return { datacenter, alive, total, needed: 0, isMet: needed === 0, text, longText: text }
    }

    const describe = (noun: string): string =>
      coordinator === undefined
        ? `${prefix}${alive} ${noun}${state}${scope}, ${needed} needed`
        : `${coordinator} reaches ${`${alive} ${noun}`.trim()}${scope}, ${needed} needed`
    const partly = timesOut ? countSilentReplicas(count, required) : 0
    return {
      datacenter,
      alive,
      total,
      needed,
      isMet: alive - partly >= needed && !count.joining,
      text: describe(kind),
      // The name of a datacenter leaves no room for the noun.
      longText: describe(kind || (scope === '' ? nameReplicas(alive) : '')),
      ...(partly > 0 && { partly }),
      ...(alive < needed && outcome.verdict === 'unknown' && { isUncertain: true }),
    }
  })
}
