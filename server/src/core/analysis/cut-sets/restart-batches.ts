/**
 * Which nodes may be restarted together: a partition of the nodes such that losing one whole batch leaves every
 * workload served. Whole racks where the factor allows it, node by node otherwise; first fit, so few batches, not
 * provably the fewest.
 */

import { type AskedRequest, askedRequest } from '../failure/asked-request.ts'
import type { ClusterView, KeyspaceView } from '../failure/cluster-view.ts'
import { brokenForSure, servedForSure } from '../failure/failure-simulation.ts'
import { requestJudge } from '../failure/request-judge.ts'
import { nothingLost } from '../network/reachability.ts'
import { routeClasses } from '../network/route-classes.ts'
import type { ConsistencyLevel, Operation } from '../requests/consistency-level.ts'
import {
  byCodeUnit,
  type ClusterShape,
  ownsTokens,
  type RingNode,
  replicationKey,
  totalFactor,
} from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { smallestSets } from './co-occurrence.ts'
import type { FatalRows } from './cut-set-rows.ts'
import { needsPaths, pathContext } from './fatal-paths.ts'
import { numberOf, smallestNodeSetSize } from './node-co-occurrence.ts'
import { type RestartConflicts, restartConflicts } from './restart-conflicts.ts'
import { fatalRows, needsOf } from './unit-rows.ts'

export interface Workload {
  readonly keyspace: string
  readonly operation: Operation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel
  readonly clientDatacenter: string
}

export interface RestartPlan {
  /** Names of nodes, each node in one batch; batches and names in order. */
  readonly batches: readonly (readonly string[])[]
  /**
   * Workloads that no batch can spare: restarting some single node interrupts them, or they are not served as it is.
   */
  readonly unserved: readonly Workload[]
  /** No workload on replicas is known, so that no two nodes can be said to be safe together: one node at a time. */
  readonly nothingKnown: boolean
}

/**
 * LOCAL_QUORUM from each datacenter of the map, and QUORUM from each datacenter, for every keyspace with replicas.
 * Reads stand for writes, but where writes are passed on over tunnels, or taken by copies that answer no reads yet.
 */
export function usualWorkloads(cluster: ClusterView, keyspaces: readonly KeyspaceView[]): readonly Workload[] {
  const operations = cluster.network || cluster.joining?.size ? (['read', 'write'] as const) : (['read'] as const)
  return keyspaces.flatMap(({ name, replication }) => {
    if (replication.kind !== 'networkTopology' && replication.kind !== 'simple') return []
    if (totalFactor(replication) === 0) return []
    return cluster.shape.datacenters.flatMap(clientDatacenter => {
      const levels: ConsistencyLevel[] = ['QUORUM']
      if (replication.kind === 'networkTopology' && (replication.factors.get(clientDatacenter)?.all ?? 0) > 0)
        levels.push('LOCAL_QUORUM')
      return operations.flatMap(operation =>
        levels.map(level => ({ keyspace: name, operation, level, clientDatacenter })),
      )
    })
  })
}

/** One request that is to stay served, for all workloads that ask the same. */
interface Promise {
  readonly request: AskedRequest
  readonly workloads: readonly Workload[]
  /** Nodes that surely interrupt it alone: what is restarted together with one of them makes no difference to it. */
  readonly fatalNodes: Set<number>
  /** Whether some node may interrupt it alone. */
  isAtRisk: boolean
}

export function restartBatches(
  cluster: ClusterView,
  keyspaces: readonly KeyspaceView[],
  workloads = usualWorkloads(cluster, keyspaces),
): RestartPlan {
  const { shape } = cluster
  const promises = promisesOf(cluster, keyspaces, workloads)
  if (promises.length === 0) return { batches: oneByOne(shape), unserved: [], nothingKnown: true }
  // What may be served as it is, by tokens that are not known, is not given up.
  const brokenAtRest = new Set(lossesOf(cluster, promises).surelyBroken([]))
  const kept = promises.filter(promise => !brokenAtRest.has(promise))
  // Nothing is left that a batch could interrupt, which makes none of them safe.
  if (kept.length === 0)
    return { batches: oneByOne(shape), unserved: promises.flatMap(each => each.workloads), nothingKnown: false }
  const batches = isNeverSure(cluster, kept) ? aloneEach(cluster, kept) : batchesFor(cluster, kept)
  return {
    batches: batches
      .map(batch => batch.map(node => shape.nodes[node]!.name).sort(byCodeUnit))
      .sort((a, b) => byCodeUnit(a[0]!, b[0]!)),
    unserved: promises
      .filter(promise => brokenAtRest.has(promise) || promise.isAtRisk)
      .flatMap(promise => promise.workloads),
    nothingKnown: false,
  }
}

function oneByOne({ nodes }: ClusterShape): readonly (readonly string[])[] {
  return nodes
    .map(({ name }) => name)
    .sort(byCodeUnit)
    .map(name => [name])
}

/** Requests to keep served; keyspaces that are placed alike need asking once. */
function promisesOf(
  cluster: ClusterView,
  keyspaces: readonly KeyspaceView[],
  workloads: readonly Workload[],
): readonly Promise[] {
  const found = new Map<string, Promise & { readonly workloads: Workload[] }>()
  for (const workload of workloads) {
    const replication = keyspaces.find(keyspace => keyspace.name === workload.keyspace)?.replication
    if (replication?.kind !== 'networkTopology' && replication?.kind !== 'simple') continue
    const { operation, level, commitLevel, clientDatacenter } = workload
    const key = JSON.stringify([replicationKey(replication), operation, level, commitLevel, clientDatacenter])
    const same = found.get(key)
    if (same) {
      same.workloads.push(workload)
      continue
    }
    const asks = { operation, level, datacenter: clientDatacenter, ...(commitLevel ? { commitLevel } : {}) }
    const asked = askedRequest(cluster, replication, asks)
    if (!asked) continue
    // That empty copies may answer is so whatever is restarted.
    const { readOfNothing: _, ...request } = asked
    found.set(key, { request, workloads: [workload], fatalNodes: new Set(), isAtRisk: false })
  }
  return [...found.values()]
}

// What a loss interrupts

interface Losses {
  /** What is not surely served. */
  readonly broken: (nodes: readonly number[]) => readonly Promise[]
  /** What is surely not served for some range. */
  readonly surelyBroken: (nodes: readonly number[]) => readonly Promise[]
  /** Whether something is interrupted that none of the nodes interrupts alone. */
  readonly isTooMuch: (nodes: readonly number[]) => boolean
}

/** Where more than so many kinds of nodes reach others, each loss takes long to judge on known tokens. */
const mostKinds = 50

function lossesOf(known: ClusterView, promises: readonly Promise[]): Losses {
  const { ring: _, ...withoutTokens } = known
  const kindsOfNodes = known.network ? routeClasses(known.shape, known.network, true).members.length : 0
  // What holds for every assignment of tokens holds for this one.
  const cluster: ClusterView = kindsOfNodes > mostKinds ? withoutTokens : known
  const judge = requestJudge(cluster)
  // Without tokens only the number of nodes of each kind matters.
  const kinds = cluster.ring ? undefined : interchangeableNodes(cluster)
  const answers = new Map<string, readonly Promise[]>()
  const broken = (nodes: readonly number[]) => {
    const key = nodes
      .map(node => (kinds ? kinds[node]! : node))
      .sort((a, b) => a - b)
      .join()
    const before = answers.get(key)
    if (before) return before
    const loss = { ...nothingLost, hosts: new Set(nodes) }
    const made = promises.filter(({ request }) => !servedForSure(cluster, request, loss, judge))
    answers.set(key, made)
    return made
  }
  const surelyBroken = (nodes: readonly number[]) => {
    const loss = { ...nothingLost, hosts: new Set(nodes) }
    return broken(nodes).filter(({ request }) => brokenForSure(cluster, request, loss, judge))
  }
  // Whoever was interrupted last will most likely be again.
  const inTurn = [...promises]
  const isTooMuch = (nodes: readonly number[]) => {
    const loss = { ...nothingLost, hosts: new Set(nodes) }
    const at = inTurn.findIndex(
      ({ request, fatalNodes }) =>
        !nodes.some(node => fatalNodes.has(node)) && !servedForSure(cluster, request, loss, judge),
    )
    if (at > 0) inTurn.unshift(...inTurn.splice(at, 1))
    return at >= 0
  }
  return { broken, surelyBroken, isTooMuch }
}

/** The same number for nodes of which each could stand in the other's place: rack, ways to others, owner of tokens. */
function interchangeableNodes({ shape, network }: ClusterView): Int32Array {
  const classOf = network ? routeClasses(shape, network, true).classOf : shape.rackOf
  const traitsOf = (node: RingNode) => Number(ownsTokens(node)) + 2 * Number(node.coordinates !== false)
  return classOf.map((number, node) => number * 4 + traitsOf(shape.nodes[node]!))
}

// Batches

/**
 * Whether some promise is not surely served with nothing lost, nor surely interrupted by any one node: then no two
 * nodes can be said to be safe together.
 */
function isNeverSure(cluster: ClusterView, promises: readonly Promise[]): boolean {
  if (cluster.ring) return false
  const unsure = lossesOf(cluster, promises).broken([])
  if (unsure.length === 0) return false
  const { network: _, ...everyoneReached } = cluster
  const judge = requestJudge(everyoneReached)
  const examples = cluster.shape.ownersOfRack.flatMap(([first]) => (first === undefined ? [] : [first]))
  return unsure.some(({ request }) =>
    examples.every(node => servedForSure(everyoneReached, request, { ...nothingLost, hosts: new Set([node]) }, judge)),
  )
}

function aloneEach(cluster: ClusterView, promises: readonly Promise[]): readonly (readonly number[])[] {
  const unsure = new Set(lossesOf(cluster, promises).broken([]))
  for (const promise of unsure) promise.isAtRisk = true
  const sure = promises.filter(promise => !unsure.has(promise))
  const nodes = [...cluster.shape.nodes.keys()]
  if (sure.length > 0) noteFatalNodes(lossesOf(cluster, sure), nodes)
  return nodes.map(node => [node])
}

function batchesFor(cluster: ClusterView, promises: readonly Promise[]): readonly (readonly number[])[] {
  const racks = racksInTurn(cluster.shape)
  const losses = lossesOf(cluster, promises)
  const placed = cluster.ring && !needsPaths(pathContext(cluster), 'nodes') ? cluster.ring : undefined
  // A rack that may be lost shows that its nodes may, one by one; elsewhere each node is tried.
  const open = racks.filter(rack => losses.broken(rack).length > 0).flat()
  if (!placed) noteFatalNodes(losses, open)
  else if (open.length > 0)
    for (const promise of promises) {
      noteFatalCopies(cluster, placed, promise)
      promise.isAtRisk = promise.fatalNodes.size > 0
    }
  const batches: number[][] = []
  const firstFit = (nodes: readonly number[]) => batches.findIndex(batch => !losses.isTooMuch([...batch, ...nodes]))
  const single = racks.filter(rack => losses.isTooMuch(rack)).flat()
  for (const rack of racks.filter(each => !losses.isTooMuch(each))) join(batches, rack, firstFit(rack))
  const conflicts = placed && single.length > 0 ? conflictsOf(cluster, placed, promises, batches) : undefined
  for (const node of single) {
    const at = conflicts ? conflicts.firstFit(node, batches.length) : firstFit([node])
    conflicts?.add(node, at >= 0 ? at : batches.length)
    join(batches, [node], at)
  }
  return batches
}

function noteFatalNodes(losses: Losses, nodes: readonly number[]): void {
  for (const node of nodes) {
    for (const promise of losses.broken([node])) promise.isAtRisk = true
    for (const { fatalNodes } of losses.surelyBroken([node])) fatalNodes.add(node)
  }
}

/** -1: into a batch of their own. */
function join(batches: number[][], nodes: readonly number[], at: number): void {
  if (at >= 0) batches[at]!.push(...nodes)
  else batches.push([...nodes])
}

/**
 * Nodes by rack: the first rack of each datacenter, then the second of each, so that racks of different datacenters
 * meet in one batch.
 */
function racksInTurn(shape: ClusterShape): readonly number[][] {
  const byDatacenter = shape.datacenters.map((_, datacenter) =>
    shape.racks
      .map((rack, index) => ({ ...rack, index }))
      .filter(rack => rack.datacenter === datacenter)
      .sort((a, b) => byCodeUnit(a.name, b.name))
      .map(rack => shape.nodes.flatMap((_, node) => (shape.rackOf[node] === rack.index ? [node] : []))),
  )
  const longest = Math.max(0, ...byDatacenter.map(racks => racks.length))
  return Array.from({ length: longest }, (_, i) => byDatacenter.flatMap(racks => (racks[i] ? [racks[i]!] : []))).flat()
}

// On a known ring, where everyone reaches everyone

/** The only coordinator; or all nodes where a range stops with a single copy. */
function noteFatalCopies({ shape }: ClusterView, ring: TokenRing, { request, fatalNodes }: Promise): void {
  const fatal = [...fatalCopies(shape, ring, request).values()]
  const size = fatal.every(each => !each.rows.inScope) ? smallestNodeSetSize(fatal) : smallestSets(fatal).size
  if (size !== null && size <= 1) for (const node of shape.nodes.keys()) fatalNodes.add(node)
  const [only, another] = shape.nodesOfDatacenter[shape.datacenters.indexOf(request.datacenter)]!
  if (only !== undefined && another === undefined) fatalNodes.add(only)
}

/** By a text that is the same for alike ones. */
function fatalCopies(
  shape: ClusterShape,
  ring: TokenRing,
  { checks, copies }: AskedRequest,
): ReadonlyMap<string, FatalRows> {
  const question = { shape, ring, replication: copies, kind: 'nodes', client: '' } as const
  return new Map(
    needsOf(checks).map(need => {
      const fatal = fatalRows(question, need)
      const rows = fatal.rows.sources.map(source => `${numberOf(fatal.rows, source)}/${source.until}`)
      return [JSON.stringify([rows, need]), fatal] as const
    }),
  )
}

function conflictsOf(
  { shape }: ClusterView,
  ring: TokenRing,
  promises: readonly Promise[],
  batches: readonly (readonly number[])[],
): RestartConflicts {
  const kept = promises.filter(({ fatalNodes }) => fatalNodes.size < shape.nodes.length)
  // What each row of replicas must keep; alike ones once.
  const conditions = new Map<string, FatalRows>()
  for (const { request } of kept)
    for (const [key, fatal] of fatalCopies(shape, ring, request)) conditions.set(key, fatal)
  const clients = new Set(kept.map(({ request }) => shape.datacenters.indexOf(request.datacenter)))
  return restartConflicts(ring, [...conditions.values()], clients, batches)
}
