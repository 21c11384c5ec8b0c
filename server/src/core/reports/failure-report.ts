/**
 * The result of `foretell simulate` for every cluster of a workspace: the stable JSON, and the extra data that the text
 * is built from. A name that does not exist is reported, never guessed.
 */

import { coordinatorsAfter } from '../analysis/failure/coordinators-after-loss.ts'
import type { SimulationFilter } from '../analysis/failure/failure-simulation.ts'
import type { Verdict } from '../analysis/failure/outcome.ts'
import type { Loss } from '../analysis/network/reachability.ts'
import type { ConsistencyLevel, Operation } from '../analysis/requests/consistency-level.ts'
import { once } from '../cache/memo.ts'
import { type Slices, withoutPause } from '../control-flow/in-slices.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import { say } from '../format/say.ts'
import { type ClusterProjection, type MissingFact, projectCluster } from '../simulation/cluster-projection.ts'
import {
  describeUnknownTarget,
  losableWords,
  type NamedLoss,
  readLoss,
  resolveTarget,
} from '../simulation/loss-names.ts'
import { lossTimeline, type TimelineEntry } from '../simulation/loss-timeline.ts'
import { ofEveryKeyspace, type PlacedAs } from '../simulation/placed-alike.ts'
import { adviseRecovery } from '../simulation/recovery-advice.ts'
import type { Scenario } from '../simulation/scenario.ts'
import type { Outcome } from '../simulation/simulated-loss.ts'
import { simulateInSlices } from '../simulation/simulated-slices.ts'
import { type SummaryLine, statuses, summarizeWorkloads } from '../simulation/summary-lines.ts'
import type { ForetoldNumber } from '../simulation/time/foretold-number.ts'
import { type LinkUse, linkUse } from '../simulation/time/link-use.ts'
import { lossTimes } from '../simulation/time/loss-times.ts'
import { evaluateLogins, evaluateWorkloads, findVerdictsAtRest, keyOf } from '../simulation/workload-fates.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { noClusterText } from './document.ts'
import { describeScenario } from './scenario-lines.ts'
import { type ScenarioRequest, type SelectedScenario, selectScenarios } from './select-scenarios.ts'

/** Without `cluster`, every cluster in which something of `lose` exists is simulated. */
export interface FailureRequest extends ScenarioRequest {
  /** `node:db1`, or `db1` if the name is unique. Empty for the state with all nodes up. */
  readonly lose: readonly string[]
  readonly forSeconds?: number | undefined
}

export interface ClusterFailure {
  readonly cluster: string
  readonly lost: {
    readonly nodes: readonly string[]
    readonly tunnels: readonly string[]
    readonly gateways: readonly string[]
  }
  readonly outcomes: readonly ComparedOutcome[]
  /** The summary, in the order of its statuses. */
  readonly says: readonly Pick<SummaryLine, 'kind' | 'status' | 'says'>[]
  readonly timeline: readonly TimelineEntry[]
  readonly unknown: readonly MissingFact[]
  /** Every assumption behind the outcomes, the workloads and the numbers. */
  readonly assuming: readonly string[]
  /** The workloads that foretell.yaml declares, and logins if authentication is enabled. */
  readonly workloads: readonly WorkloadAnswer[]
  /** Latencies, hint backlog and extra load. Empty unless foretell.yaml declares the inputs. */
  readonly numbers: readonly ForetoldNumber[]
  readonly links: readonly LinkUse[]
}

export interface ComparedOutcome extends Outcome {
  /** The verdict with all nodes up. Only for requests that do not survive. */
  readonly before?: Verdict
  /** In a comparison, the verdict for the same failure in the base revision, if it differs. */
  readonly onBase?: Verdict
}

/** A workload with all nodes up (`before`), and during the failure after any declared failover (`after`). */
export interface WorkloadAnswer {
  readonly keyspace: string
  readonly operation: Operation
  readonly level: ConsistencyLevel
  readonly clients: readonly string[]
  readonly failover: readonly string[]
  readonly before: Verdict
  readonly after: Verdict
  /** Its summary line, which workloads with the same result share. */
  readonly says: string
  /** Set for logins, which no file declares. */
  readonly login?: true
  readonly assuming: readonly string[]
}

/** What the text report of one cluster needs besides the JSON. */
export interface FailurePage {
  readonly scenario: Scenario
  readonly filter: SimulationFilter
  /** The failed entities that exist in this cluster, spelled out: `node:db1`. */
  readonly targets: readonly string[]
  readonly loss: Loss
  readonly forSeconds: number | undefined
  /** Some nodes are up but cannot reach each other. */
  readonly isPartitioned: boolean
  readonly lines: readonly SummaryLine[]
  /** The most urgent first. */
  readonly toDo: readonly string[]
  /** Recovery times and extra load. */
  readonly times: readonly string[]
  /** Unlike the JSON, it continues past `forSeconds`, to show the deadlines. */
  readonly timeline: readonly TimelineEntry[]
  /** Only for the first keyspace of each replication. */
  readonly outcomes: readonly ComparedOutcome[]
  readonly placedAs: PlacedAs
}

export interface FailureReport {
  readonly version: 1
  readonly clusters: readonly ClusterFailure[]
}

export interface FailureAnswer {
  readonly report: FailureReport
  readonly pages: readonly FailurePage[]
}

export function failureReport(snapshot: Snapshot, request: FailureRequest): Result<FailureAnswer> {
  return withoutPause(failureInSlices(snapshot, request))
}

/** Like `failureReport`, for a caller that has other requests to answer meanwhile. */
export function* failureInSlices(snapshot: Snapshot, request: FailureRequest): Slices<Result<FailureAnswer>> {
  const selection = selectScenarios(snapshot, request)
  if (!selection.ok) return selection
  const { selected, filter } = selection.value
  if (selected.length === 0 && request.lose.length > 0) return err(noClusterText)
  const knownTargets = once(() => selected.flatMap(({ scenario }) => losableWords(projectCluster(scenario.cluster))))
  const targets: string[] = []
  for (const word of request.lose) {
    const target = resolveTarget(word, knownTargets)
    if (!target.ok) return target
    if (!targets.includes(target.value)) targets.push(target.value)
  }
  const candidates = selected.map(({ scenario, unassigned }) => {
    const { named, unknownWords } = readLoss(targets, projectCluster(scenario.cluster))
    const own = targets.filter(target => !unknownWords.includes(target))
    return { scenario, unassigned, filter, named, targets: own, forSeconds: request.forSeconds }
  })
  const missing = targets.find(target => candidates.every(candidate => !candidate.targets.includes(target)))
  if (missing !== undefined) return err(describeUnknownTarget(missing, knownTargets()))
  const pages: FailurePage[] = []
  const clusters: ClusterFailure[] = []
  for (const candidate of candidates.filter(each => targets.length === 0 || each.targets.length > 0)) {
    const { failure, page } = yield* simulateCluster(candidate)
    clusters.push(failure)
    pages.push(page)
  }
  return ok({ report: { version: 1, clusters }, pages })
}

interface ClusterRequest
  extends Pick<FailurePage, 'scenario' | 'filter' | 'targets' | 'forSeconds'>,
    Pick<SelectedScenario, 'unassigned'> {
  readonly named: NamedLoss
}

function* simulateCluster(
  request: ClusterRequest,
): Slices<{ readonly failure: ClusterFailure; readonly page: FailurePage }> {
  const { scenario, filter, named, targets, forSeconds } = request
  const { cluster } = scenario
  const { loss } = named
  const projection = projectCluster(cluster)
  const simulation = yield* simulateInSlices(scenario, loss, filter)
  const { placedAs } = simulation
  const atRest = yield* findVerdictsAtRest(scenario, loss, simulation.outcomes)
  const simulated = { scenario, loss, filter, outcomes: simulation.outcomes, placedAs, atRest }
  const requests = yield* evaluateWorkloads(simulated)
  const results = [...requests, ...(yield* evaluateLogins(simulated, requests))]
  const isPartitioned = hasPartition(projection, loss)
  const lines = addScenarioLines(request, summarizeWorkloads(results, { scenario, isPartitioned }))
  const assuming = [...scenario.notices, ...projection.assuming]
  const outcomes = simulation.outcomes.map((outcome): ComparedOutcome => {
    const before = outcome.verdict === 'survives' ? undefined : atRest.get(keyOf(outcome))
    return { ...outcome, ...(before ? { before } : {}), assuming: [...outcome.assuming, ...assuming] }
  })
  // Only programs read the outcomes of every keyspace.
  const allOutcomes = once(() => ofEveryKeyspace(outcomes, placedAs))
  const times = lossTimes(cluster, loss, forSeconds)
  const workloads = listWorkloads(lines, scenario)
  const timeline = lossTimeline(cluster, loss, filter.keyspaces, forSeconds)
  const later = lossTimeline(cluster, loss, filter.keyspaces, undefined).filter(
    ({ event, after }) => event !== 'hints-full' && after > (forSeconds ?? after),
  )
  const failure: ClusterFailure = {
    cluster: cluster.name,
    lost: { nodes: named.nodes, tunnels: named.tunnels, gateways: named.gateways },
    get outcomes() {
      return allOutcomes()
    },
    says: lines.filter(line => !isRedundant(line, lines)).map(({ kind, status, says }) => ({ kind, status, says })),
    timeline,
    unknown: [...simulation.unknown, ...projection.unknown, ...times.unknown],
    assuming: [...new Set([...outcomes, ...workloads, ...times.numbers].flatMap(each => each.assuming))],
    workloads,
    numbers: times.numbers,
    links: linkUse(cluster, loss),
  }
  const toDo = adviseRecovery(scenario, loss, filter.keyspaces, forSeconds)
  const page = { scenario, filter, targets, loss, forSeconds, isPartitioned, lines, toDo, outcomes, placedAs }
  const fullTimeline = [...timeline, ...later].sort((a, b) => a.after - b.after)
  return { failure, page: { ...page, times: times.says, timeline: fullTimeline } }
}

function hasPartition({ view, shape, network }: ClusterProjection, loss: Loss): boolean {
  if (!network) return false
  return shape.datacenters.some(name =>
    coordinatorsAfter(view, loss, name).some(({ reaches }) =>
      shape.nodes.some((node, index) => reaches[index] === 0 && !loss.hosts.has(index) && node.coordinates !== false),
    ),
  )
}

function addScenarioLines(request: ClusterRequest, summary: readonly SummaryLine[]): readonly SummaryLine[] {
  const { idleTunnels } = request.named
  const lines: SummaryLine[] = [
    ...describeScenario(request, request.filter).map(
      ({ status, text }): SummaryLine => ({ kind: 'unknown', status, says: text, results: [] }),
    ),
    ...summary,
  ]
  if (idleTunnels.length > 0) {
    const says = say`No traffic between nodes uses [tunnel|tunnels] ${idleTunnels}.`
    lines.unshift({ kind: 'goes on', status: 'OK', says, results: [] })
  }
  if (lines.every(({ status }) => status === 'NOTE'))
    lines.push({ kind: 'unknown', status: 'UNKNOWN', says: 'No request matches these options.', results: [] })
  return lines.sort((a, b) => statuses.indexOf(a.status) - statuses.indexOf(b.status))
}

/** That nobody logs in to a datacenter that is down needs no line beside the one about its requests. */
function isRedundant({ results }: SummaryLine, lines: readonly SummaryLine[]): boolean {
  const isCovered = (client: string) =>
    lines.some(line => line.results.some(other => !other.login && other.hasNoCoordinator && other.client === client))
  return results.length > 0 && results.every(each => each.login && each.hasNoCoordinator && isCovered(each.client))
}

/** Clients in several datacenters with the same result share an entry. */
function listWorkloads(lines: readonly SummaryLine[], scenario: Scenario): readonly WorkloadAnswer[] {
  const answers = new Map<string, WorkloadAnswer>()
  for (const { says, results } of lines)
    for (const { isDeclared, login, client, keyspace, operation, level, failover, before, outcome } of results) {
      if (!isDeclared && !login) continue
      const assuming = [...scenario.notices, ...((login && scenario.logins?.assuming) || [])]
      const request = { keyspace, operation, level, clients: [], failover }
      const answer = {
        ...request,
        before,
        after: outcome.verdict,
        says,
        ...(login && { login: true as const }),
        assuming,
      }
      const key = JSON.stringify(answer)
      answers.set(key, { ...answer, clients: [...(answers.get(key)?.clients ?? []), client] })
    }
  return [...answers.values()]
}
