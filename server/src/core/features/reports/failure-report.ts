/**
 * What a loss does to every cluster of a workspace: the stable JSON of `foretell simulate`, which the editor shows,
 * too. Names that do not exist are reported, never guessed.
 */

import type { SimulationFilter } from '../../analysis/failure/failure-simulation.ts'
import type { Verdict } from '../../analysis/failure/outcome.ts'
import type { Loss } from '../../analysis/network/reachability.ts'
import {
  type ConsistencyLevel,
  consistencyLevels,
  type Operation,
  operations,
} from '../../analysis/requests/consistency-level.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { type ClusterProjection, type MissingFact, projectCluster } from '../../survival/cluster-projection.ts'
import { type FateLine, fateLines } from '../../survival/fate-words.ts'
import { causesOf } from '../../survival/loss-causes.ts'
import { losableWords, malformedLoss, type NamedLoss, readLoss, unknownLossText } from '../../survival/loss-names.ts'
import { lossTimeline, type TimelineEntry } from '../../survival/loss-timeline.ts'
import { ofEveryKeyspace, type PlacedAs } from '../../survival/placed-alike.ts'
import { whatToDo } from '../../survival/repair-owed.ts'
import type { Outcome } from '../../survival/simulated-loss.ts'
import { simulateInSlices } from '../../survival/simulated-slices.ts'
import type { ForetoldNumber } from '../../survival/time/foretold-number.ts'
import { type LinkUse, linkUse } from '../../survival/time/link-use.ts'
import { lossTimes } from '../../survival/time/loss-times.ts'
import { fatesOf, keyOf, noteAtRest, verdictsAtRest, verdictsOfBroken } from '../../survival/workload-fates.ts'
import { addTo } from '../../text/groups.ts'
import { type Slices, withoutPause } from '../../text/in-slices.ts'
import { once } from '../../text/memo.ts'
import { say } from '../../text/say.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { unknownNameText } from '../pages/unknown-name.ts'

export interface FailureRequest {
  /** `node:db1` …; none: what works with nothing lost. */
  readonly lose: readonly string[]
  readonly forSeconds?: number
  readonly clientDatacenter?: string
  readonly keyspace?: string
  readonly level?: string
  readonly operation?: string
  /** By name; without it every cluster in which something of `lose` exists. */
  readonly cluster?: string
}

export interface ClusterFailure {
  readonly cluster: string
  readonly lost: {
    readonly nodes: readonly string[]
    readonly tunnels: readonly string[]
    readonly gateways: readonly string[]
  }
  readonly outcomes: readonly ComparedOutcome[]
  /** What people read first: what stops and what goes on, the worst first. */
  readonly says: readonly Pick<FateLine, 'kind' | 'says'>[]
  readonly timeline: readonly TimelineEntry[]
  readonly unknown: readonly MissingFact[]
  /** Empty where nothing is declared. */
  readonly workloads: readonly WorkloadAnswer[]
  /** How long, how much, how slow; empty where foretell.yaml declares nothing that they need. */
  readonly numbers: readonly ForetoldNumber[]
  readonly links: readonly LinkUse[]
}

export interface ComparedOutcome extends Outcome {
  /** With nothing lost; only of what is not served. */
  readonly before?: Verdict
  /** In a comparison: after the same loss in the revision that is compared with, where that differs. */
  readonly onBase?: Verdict
}

/** A declared workload: before the loss, and after it and the failover that is declared. */
export interface WorkloadAnswer {
  readonly keyspace: string
  readonly operation: Operation
  readonly level: ConsistencyLevel
  readonly clients: readonly string[]
  readonly failover: readonly string[]
  readonly before: Verdict
  readonly after: Verdict
  /** The line that people read first; workloads with one fate share it. */
  readonly says: string
}

/** What people read before the numbers of a cluster. */
export interface FailurePage {
  /** What stops and what goes on; the worst first. */
  readonly lines: readonly FateLine[]
  /** The most urgent first. */
  readonly toDo: readonly string[]
  /** How long it takes to make up for the loss, and what it costs meanwhile. */
  readonly times: readonly string[]
  /** Seconds that the loss lasts, where the request says so. */
  readonly forSeconds: number | undefined
  /** Why requests fail that were served before, by keyspace. */
  readonly causes: ReadonlyMap<string, readonly string[]>
  /** Of the first keyspace of each placement only. */
  readonly outcomes: readonly ComparedOutcome[]
  readonly placedAs: PlacedAs
  /** Of outcomes that do not survive: what they are with nothing lost, by `keyOf`. */
  readonly atRest: ReadonlyMap<string, Verdict>
}

export interface FailureReport {
  readonly version: 1
  readonly clusters: readonly ClusterFailure[]
}

/** Either a report, or in `problem` which name of the request does not exist. */
export type FailureAnswer =
  | { readonly report: FailureReport; readonly pages: readonly FailurePage[]; readonly problem?: never }
  | { readonly problem: string; readonly report?: never; readonly pages?: never }

export function failureReport(snapshot: Snapshot, request: FailureRequest): FailureAnswer {
  return withoutPause(failureInSlices(snapshot, request))
}

/** As `failureReport`, for whoever has others to answer meanwhile. */
export function* failureInSlices(snapshot: Snapshot, request: FailureRequest): Slices<FailureAnswer> {
  const malformed = request.lose.map(malformedLoss).find(problem => problem !== undefined)
  if (malformed) return { problem: malformed }
  const chosen = chooseClusters(snapshot, request.cluster)
  if (typeof chosen === 'string') return { problem: chosen }
  const projections = chosen.map(cluster => ({ cluster, projection: projectCluster(cluster) }))
  const filter = readFilter(
    request,
    projections.map(({ projection }) => projection),
  )
  if (typeof filter === 'string') return { problem: filter }
  const read = projections.map(each => ({ ...each, ...readLoss(request.lose, each.projection) }))
  const nowhere = request.lose.find(word => read.every(({ unknownWords }) => unknownWords.includes(word)))
  if (nowhere !== undefined) {
    if (read.length === 0) return { problem: 'no cluster is described here' }
    return {
      problem: unknownLossText(
        nowhere,
        read.flatMap(({ projection }) => losableWords(projection)),
      ),
    }
  }
  const concerned = read.filter(
    ({ unknownWords }) => request.lose.length === 0 || unknownWords.length < request.lose.length,
  )
  const judged: JudgedLoss[] = []
  for (const lost of concerned) judged.push(yield* failureOf(lost, filter, request.forSeconds))
  return {
    report: { version: 1, clusters: judged.map(({ failure }) => failure) },
    pages: judged.map(({ page }) => page),
  }
}

function chooseClusters(snapshot: Snapshot, name: string | undefined): readonly Cluster[] | string {
  if (name === undefined) return snapshot.clusters
  const chosen = snapshot.clusters.filter(cluster => cluster.name === name)
  return chosen.length > 0
    ? chosen
    : unknownNameText(
        'cluster',
        name,
        snapshot.clusters.map(cluster => cluster.name),
      )
}

/** Options only filter; a name that no cluster has is a problem. */
export function readFilter(
  request: Pick<FailureRequest, 'clientDatacenter' | 'keyspace' | 'level' | 'operation'>,
  projections: readonly ClusterProjection[],
): SimulationFilter | string {
  const { clientDatacenter, keyspace } = request
  const level = request.level?.toUpperCase()
  const operation = request.operation?.toLowerCase()
  if (level !== undefined && !(consistencyLevels as readonly string[]).includes(level))
    return unknownNameText('consistency level', request.level!, consistencyLevels)
  const shown = operations.filter(each => each !== 'truncate')
  if (operation !== undefined && !(operations as readonly string[]).includes(operation))
    return unknownNameText('operation', request.operation!, shown)
  const datacenters = new Set(projections.flatMap(({ shape }) => shape.datacenters))
  if (clientDatacenter !== undefined && !datacenters.has(clientDatacenter))
    return unknownNameText('datacenter', clientDatacenter, datacenters)
  const keyspaces = new Set(
    projections.flatMap(({ keyspaces, unknown }) => [
      ...keyspaces.map(each => each.name),
      ...unknown.flatMap(({ fact }) => /^replication of (.*)$/.exec(fact)?.[1] ?? []),
    ]),
  )
  if (keyspace !== undefined && !keyspaces.has(keyspace)) return unknownNameText('keyspace', keyspace, keyspaces)
  return {
    ...(level === undefined ? {} : { levels: [level as ConsistencyLevel] }),
    ...(operation === undefined ? {} : { operations: [operation as Operation] }),
    ...(clientDatacenter === undefined ? {} : { clientDatacenters: [clientDatacenter] }),
    ...(keyspace === undefined ? {} : { keyspaces: [keyspace] }),
  }
}

/** A cluster, and what of it is to be lost. */
interface ClusterLoss {
  readonly cluster: Cluster
  readonly projection: ClusterProjection
  readonly named: NamedLoss
}

interface JudgedLoss {
  readonly failure: ClusterFailure
  readonly page: FailurePage
}

function* failureOf(
  { cluster, projection, named }: ClusterLoss,
  filter: SimulationFilter,
  forSeconds: number | undefined,
): Slices<JudgedLoss> {
  const { outcomes, unknown, placedAs } = yield* simulateInSlices(projection, named.loss, filter)
  const { loss } = named
  const isWhole = loss.hosts.size === 0 && loss.tunnels.size === 0
  if (isWhole && Object.keys(filter).length === 0) noteAtRest(projection, outcomes)
  const atRest = isWhole ? verdictsOfBroken(outcomes) : yield* verdictsAtRest(projection, outcomes)
  const told = fateLines(fatesOf({ cluster, loss, filter, outcomes, placedAs, atRest }), isWhole)
  const times = lossTimes(cluster, loss, forSeconds)
  const lines = [...idleLines(named), ...(projection.keyspaces.length === 0 ? [nothingToTell] : told)]
  const compared = (outcome: Outcome): ComparedOutcome => {
    const before = atRest.get(keyOf(outcome))
    const assuming = [...outcome.assuming, ...projection.assuming]
    return { ...outcome, ...(before && outcome.verdict !== 'survives' ? { before } : {}), assuming }
  }
  const shown = outcomes.map(compared)
  // Programs read them of every keyspace; who asks for the page of a person does not.
  const outcomesOfAll = once(() => ofEveryKeyspace(shown, placedAs))
  const causes = causesByKeyspace(projection, loss, outcomes, isWhole ? new Map() : atRest)
  return {
    failure: {
      cluster: cluster.name,
      lost: { nodes: named.nodes, tunnels: named.tunnels, gateways: named.gateways },
      get outcomes() {
        return outcomesOfAll()
      },
      says: lines.map(({ kind, says }) => ({ kind, says })),
      timeline: lossTimeline(cluster, named.loss, filter.keyspaces, forSeconds),
      unknown: [...unknown, ...projection.unknown, ...times.unknown],
      workloads: workloadAnswers(lines),
      numbers: times.numbers,
      links: linkUse(cluster, loss),
    },
    page: {
      lines,
      toDo: whatToDo(cluster, loss, filter.keyspaces, forSeconds),
      times: times.says,
      forSeconds,
      causes: new Map([...placedAs].map(([keyspace, first]) => [keyspace, causes.get(first) ?? []])),
      outcomes: shown,
      placedAs,
      atRest,
    },
  }
}

function idleLines({ idleTunnels }: NamedLoss): readonly FateLine[] {
  if (idleTunnels.length === 0) return []
  const says = say`No traffic between nodes uses [tunnel|tunnels] ${idleTunnels}: nothing changes without [it|them].`
  return [{ kind: 'goes on', says, fates: [] }]
}

const nothingToTell: FateLine = {
  kind: 'unknown',
  says: 'No keyspace is described here: nobody can tell what stops. Add the schema (DESCRIBE SCHEMA) to the folder.',
  fates: [],
}

function causesByKeyspace(
  { shape }: ClusterProjection,
  loss: Loss,
  outcomes: readonly Outcome[],
  atRest: FailurePage['atRest'],
): FailurePage['causes'] {
  const broken = new Map<string, Outcome[]>()
  for (const outcome of outcomes) {
    const { verdict, dependsOnCoordinator } = outcome
    if (verdict === 'survives' && !dependsOnCoordinator) continue
    if (atRest.get(keyOf(outcome)) === verdict) continue
    addTo(broken, outcome.keyspace, outcome)
  }
  return new Map([...broken].map(([keyspace, own]) => [keyspace, causesOf(shape, loss, own)]))
}

/** Clients of several datacenters whose requests fare alike are one answer. */
function workloadAnswers(lines: readonly FateLine[]): readonly WorkloadAnswer[] {
  const answers = new Map<string, WorkloadAnswer>()
  for (const { says, fates } of lines)
    for (const { isDeclared, client, keyspace, operation, level, failover, before, after } of fates) {
      if (!isDeclared) continue
      const answer = { keyspace, operation, level, clients: [client], failover, before, after, says }
      const key = JSON.stringify({ ...answer, clients: [] })
      const there = answers.get(key)
      answers.set(key, there ? { ...there, clients: [...there.clients, client] } : answer)
    }
  return [...answers.values()]
}
