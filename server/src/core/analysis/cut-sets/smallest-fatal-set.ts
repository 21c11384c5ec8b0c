/**
 * What breaks a keyspace first: the smallest sets of nodes, racks, datacenters, tunnels or gateways whose loss leaves
 * some range unserved, for every operation, level and client datacenter. Only replicas and paths count: that a
 * datacenter has no coordinator left is the simulator's matter, and datacenters as units leave out the client's own.
 */

import { type AskedRequest, askedRequests, hasEmptyCopiesAnywhere } from '../failure/asked-request.ts'
import type { ClusterView, KeyspaceView } from '../failure/cluster-view.ts'
import type { SimulationFilter } from '../failure/failure-simulation.ts'
import type { ConsistencyLevel, Operation } from '../requests/consistency-level.ts'
import { isPassedOn } from '../requests/request-checks.ts'
import { replicationKey } from '../ring/cluster-shape.ts'
import { smallestSets } from './co-occurrence.ts'
import { type FatalQuestion, fatalPaths, needsPaths, pathContext } from './fatal-paths.ts'
import { fatalSetsWithoutTokens } from './fatal-sets-without-tokens.ts'
import {
  type FatalSets,
  type HostUnitKind,
  knownSets,
  named,
  needsOf,
  nodesNeeded,
  type UnitKind,
} from './unit-rows.ts'

export { type FatalSets, type UnitKind, unitKinds } from './unit-rows.ts'

export interface ResilienceRow {
  readonly keyspace: string
  readonly operation: Operation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  readonly clientDatacenter: string
  readonly smallestFatal: { readonly [K in UnitKind]: FatalSets }
  /** Any choice of so many units is survived. */
  readonly tolerates: { readonly [K in UnitKind]: number }
}

/** One row for each keyspace × client datacenter with nodes × operation × level of the filter. */
export function resilienceRows(
  cluster: ClusterView,
  keyspaces: readonly KeyspaceView[],
  filter: SimulationFilter = {},
): readonly ResilienceRow[] {
  const rows: ResilienceRow[] = []
  const answers: KnownAnswers = { byRequest: new Map(), fromAnywhere: new Map() }
  const paths = pathContext(cluster)
  for (const { name, replication } of keyspaces) {
    if (filter.keyspaces && !filter.keyspaces.includes(name)) continue
    if (replication.kind !== 'networkTopology' && replication.kind !== 'simple') continue
    for (const client of cluster.shape.datacenters) {
      if (filter.clientDatacenters && !filter.clientDatacenters.includes(client)) continue
      for (const asked of askedRequests(cluster, replication, client, filter)) {
        const { operation, level, commitLevel, checks, copies } = asked
        const question = { cluster, paths, replication: copies, client, checks, operation }
        const smallestFatal = fatalSetsTold(asked, question, answers)
        rows.push({
          keyspace: name,
          operation,
          level,
          ...(commitLevel ? { commitLevel } : {}),
          clientDatacenter: client,
          smallestFatal,
          tolerates: toleratedOf(smallestFatal, question),
        })
      }
    }
  }
  return rows
}

const open: FatalSets = { size: null, atLeast: 0, count: null, sets: [], basis: 'bounds' }
/** Some keys may be unserved as it is. */
const notTold: ResilienceRow['smallestFatal'] = {
  nodes: open,
  racks: open,
  datacenters: open,
  tunnels: open,
  gateways: open,
}

function fatalSetsTold(
  asked: AskedRequest,
  question: FatalQuestion,
  answers: KnownAnswers,
): ResilienceRow['smallestFatal'] {
  if (hasEmptyCopiesAnywhere(asked)) return notTold
  const sets = fatalSetsOf(question, answers)
  return asked.readOfNothing && sets.nodes.size !== 0 ? notTold : sets
}

/** Who is asked besides differs: one coordinator for everything, or one replica for the others. */
const asksOtherwise: ReadonlySet<Operation> = new Set(['scan', 'counter'])

/** Answers of one call: many keyspaces are placed alike, and many levels ask the same. */
interface KnownAnswers {
  readonly byRequest: Map<string, ResilienceRow['smallestFatal']>
  /** Which replicas of nodes and racks are lost is the same whoever asks; the rest is seen from a datacenter. */
  readonly fromAnywhere: Map<string, FatalSets>
}

function toleratedOf(
  sets: ResilienceRow['smallestFatal'],
  { cluster: { shape }, paths, client }: FatalQuestion,
): ResilienceRow['tolerates'] {
  const tolerates = (kind: UnitKind, all: number) => {
    const { size, atLeast } = sets[kind]
    const fatal = size ?? atLeast
    return fatal === undefined ? all : Math.max(0, fatal - 1)
  }
  return {
    nodes: tolerates('nodes', shape.nodes.length),
    racks: tolerates('racks', shape.racks.length),
    datacenters: tolerates('datacenters', shape.datacenters.filter(name => name !== client).length),
    tunnels: tolerates('tunnels', paths.tunnels),
    gateways: tolerates('gateways', paths.gateways.length),
  }
}

function fatalSetsOf(question: FatalQuestion, answers: KnownAnswers): ResilienceRow['smallestFatal'] {
  const { paths, replication, client, checks, operation } = question
  const needs = needsOf(checks)
  const others = [...new Set(checks.map(check => check.kind).filter(each => each !== 'replicas'))]
  const asks = JSON.stringify([replicationKey(replication), needs, others, asksOtherwise.has(operation) && operation])
  const key = `${client} ${paths.classes && isPassedOn(checks) ? 'passed on ' : ''}${asks}`
  const known = answers.byRequest.get(key)
  if (known) return known
  const one = (kind: UnitKind): FatalSets => {
    if (others.length > 0 || needsPaths(paths, kind) || kind === 'datacenters') return fatalSetsOfKind(question, kind)
    const shared = `${kind} ${asks}`
    const sets = answers.fromAnywhere.get(shared) ?? fatalSetsOfKind(question, kind)
    answers.fromAnywhere.set(shared, sets)
    return sets
  }
  const made = {
    nodes: one('nodes'),
    racks: one('racks'),
    datacenters: one('datacenters'),
    tunnels: one('tunnels'),
    gateways: one('gateways'),
  }
  answers.byRequest.set(key, made)
  return made
}

function fatalSetsOfKind(question: FatalQuestion, kind: UnitKind): FatalSets {
  const isHostKind = kind === 'nodes' || kind === 'racks' || kind === 'datacenters'
  // Copies that are lost are lost whatever the paths are.
  const withoutPaths = isHostKind ? fatalByCopies(question, kind) : undefined
  if (needsPaths(question.paths, kind)) return fatalPaths(question, kind, withoutPaths)
  if (withoutPaths) return withoutPaths
  const atRest = fatalByCopies(question, 'nodes')
  // Where some keys may be unserved as it is, they are without any of these, too.
  const isOpen = atRest.size === 0 || atRest.atLeast === 0
  return isOpen ? atRest : { size: null, count: 0, sets: [], basis: 'exact' }
}

/** What the loss of copies alone does, where everyone reaches everyone. */
function fatalByCopies(
  { cluster: { shape, ring }, replication, client, checks }: FatalQuestion,
  kind: HostUnitKind,
): FatalSets {
  const question = { shape, replication, kind, client }
  const needs = needsOf(checks)
  const besides = nodesNeeded(question, checks)
  if (ring) return named(question, knownSets({ ...question, ring }, needs, besides))
  const replicas = fatalSetsWithoutTokens(question, needs)
  const alone = besides && named(question, smallestSets([besides]))
  return alone && alone.size !== null && (replicas.size === null || alone.size < replicas.size) ? alone : replicas
}
