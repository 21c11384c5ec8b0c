/**
 * Whether a request survives every loss that a promise allows: any so many of a kind, the clients' own datacenter among
 * them, alone or together with others. The smallest counterexample is told.
 */

import {
  type FatalSets,
  type ResilienceRow,
  resilienceRows,
  type UnitKind,
} from '../analysis/cut-sets/smallest-fatal-set.ts'
import { askedRequest, hasEmptyCopiesAnywhere } from '../analysis/failure/asked-request.ts'
import type { SingleLoss } from '../analysis/failure/single-loss.ts'
import { fatalAlone } from '../analysis/failure/single-loss-search.ts'
import {
  gatewaysOf,
  type LossUnit,
  lossOf,
  nothingLost,
  tunnelName,
  tunnelsOf,
} from '../analysis/network/reachability.ts'
import { checksOf } from '../analysis/requests/request-checks.ts'
import { replicationKey } from '../analysis/ring/cluster-shape.ts'
import { memo } from '../cache/memo.ts'
import { say } from '../format/say.ts'
import { list } from '../format/words.ts'
import { type Cluster, isComplete } from '../model/cluster/cluster.ts'
import type { AssertedLoss, AssertedUnit } from '../model/project-config/assertion.ts'
import type { ClusterProjection } from '../simulation/cluster-projection.ts'
import { operationNouns } from '../simulation/operation-words.ts'
import { type RequestInCluster, requestAfter } from '../simulation/request-after-loss.ts'
import { shortageText } from '../simulation/shortage-words.ts'
import { fatalCuts } from '../simulation/workload-cuts.ts'
import { lossQuestion } from '../simulation/workload-losses.ts'
import { type AssertionVerdict, holds, lossUnit, missingOf, tokensMissing, undecidable } from './things-of-a-promise.ts'

/** A request of a promise on one keyspace. */
export interface PromisedRequest extends RequestInCluster {
  readonly cluster: Cluster
  readonly keyspace: string
}

type AnyOfKind = AssertedLoss['any'][number]

export function survivesLosses(asked: PromisedRequest, { any, named }: AssertedLoss): AssertionVerdict {
  const units = [...any, ...named].map(({ unit }) => unit)
  if (!asked.projection.network && units.some(unit => unit === 'tunnel' || unit === 'gateway'))
    return undecidable('no WireGuard file of the cluster is here')
  const fixed = named.map(({ unit, name }) => lossUnit(unit, name.value))
  const [only] = any
  return only && any.length === 1 && fixed.length === 0 ? anyOfOneKind(asked, only) : anyChoice(asked, any, fixed)
}

// Any so many of one kind: by the smallest fatal sets

const kinds: { readonly [U in AssertedUnit]: UnitKind } = {
  node: 'nodes',
  rack: 'racks',
  datacenter: 'datacenters',
  tunnel: 'tunnels',
  gateway: 'gateways',
}

function anyOfOneKind(asked: PromisedRequest, { number, unit }: AnyOfKind): AssertionVerdict {
  const { cluster, projection, request } = asked
  const row = resilienceOf(asked)
  if (!row) return undecidable(`no node of ${request.client} is here`)
  const fatal = row.smallestFatal[kinds[unit]]
  const isWhole = isWhollyKnown(cluster, unit)
  const own = ownUnits(projection, request.client, unit)
  if (isWhole && fatal.size !== null && fatal.size <= number && fatal.basis === 'exact') {
    const found = theFatal(asked, { ...fatal, size: fatal.size }, unit, own)
    return found.kind === 'holds' ? anyChoice(asked, [{ number, unit }], []) : found
  }
  const alone = fatalByItself(asked, unit)
  if (alone) return withoutOne(asked, alone)
  if (own && own.length <= number && (isWhole || unit === 'datacenter')) {
    const rest = request.failover.length > 0 ? number - own.length : 0
    const found = anyChoice(asked, rest > 0 ? [{ number: rest, unit }] : [], own)
    if (found.kind !== 'holds') return found
  }
  if (!isWhole) return undecidable(missingOf(cluster, projection, unit))
  return withinSearched(asked, fatal, { number, unit })
}

/** What the smallest fatal sets come to; kept where clients of a lost datacenter may be served elsewhere. */
function theFatal(
  asked: PromisedRequest,
  { size, sets }: FatalSets & { readonly size: number },
  unit: AssertedUnit,
  own: readonly LossUnit[] | undefined,
): AssertionVerdict {
  const [set] = sets
  if (set)
    return judged(
      asked,
      set.map(name => lossUnit(unit, name)),
    )
  const mayMove = asked.request.failover.length > 0 && own !== undefined && own.length <= size
  return mayMove ? holds : lostTogether(asked, size, unit)
}

/** In larger clusters one loss takes too long for trying many. */
const mostNodesForTrying = 100

/** Kept unless a loss of that size may be fatal: for some tokens, or for the search did not come so far. */
function withinSearched(asked: PromisedRequest, { size, atLeast }: FatalSets, any: AnyOfKind): AssertionVerdict {
  const { shape } = asked.projection
  if (size !== null && size <= any.number) return undecidable(whatDecides(asked))
  if (atLeast === undefined || atLeast > any.number) return holds
  if (shape.nodes.length <= mostNodesForTrying) return anyChoice(asked, [any], [])
  return undecidable(`${shape.nodes.length} nodes with tunnels to different others have too many losses to try`)
}

/** By replication, operation, levels and client datacenter. */
const rowsOf: (cluster: Cluster) => Map<string, ResilienceRow | undefined> = memo(() => new Map())

function resilienceOf({ cluster, projection, replication, request }: PromisedRequest): ResilienceRow | undefined {
  const { operation, level, commitLevel, client } = request
  const rows = rowsOf(cluster)
  const key = `${replicationKey(replication)} ${operation} ${level} ${commitLevel ?? ''} ${client}`
  if (!rows.has(key)) {
    const [row] = resilienceRows(projection.view, [{ name: '', replication }], {
      operations: [operation],
      levels: [level],
      ...(commitLevel ? { commitLevels: [commitLevel] } : {}),
      clientDatacenters: [client],
    })
    rows.set(key, row)
  }
  return rows.get(key)
}

/** Counts of nodes and racks are what they seem. */
function isWhollyKnown(cluster: Cluster, unit: AssertedUnit): boolean {
  return isComplete(cluster) && (unit !== 'rack' || !cluster.datacenters.some(({ racksUnknown }) => racksUnknown))
}

/** One thing that is fatal whatever else there is: certain in a cluster that is not wholly known, too. */
function fatalByItself({ cluster, projection, replication, request }: PromisedRequest, unit: AssertedUnit) {
  const { operation, level, commitLevel, client } = request
  const { paxos, release } = projection.view
  const asks = checksOf(
    { operation, level, datacenter: client, ...(commitLevel ? { commitLevel } : {}), ...(paxos ? { paxos } : {}) },
    replication,
    release,
  )
  if (asks.kind !== 'checks') return undefined
  const question = lossQuestion(cluster, replication, asks.checks, client)
  if (unit === 'tunnel' || unit === 'gateway') return fatalCuts(cluster, question, unit)[0]
  return fatalAlone(question, unit).find(({ certainty }) => certainty !== 'possible')
}

function withoutOne(asked: PromisedRequest, { kind, datacenter, units, short }: SingleLoss): AssertionVerdict {
  const [name = ''] = units
  const lost = {
    node: `any node of ${datacenter} that holds the data`,
    rack: units.length === 1 ? `rack ${datacenter}/${name}` : `one of the racks ${list(units)} of ${datacenter}`,
    datacenter,
    tunnel: `tunnel ${name}`,
    gateway: `gateway ${name}`,
  }[kind]
  return failed(asked, { size: 1, lost, because: shortageText(short) })
}

function lostTogether(asked: PromisedRequest, size: number, unit: AssertedUnit): AssertionVerdict {
  return failed(asked, {
    size,
    lost: size === 1 ? `a ${unit} that holds the data` : `${size} ${kinds[unit]} that hold copies of the same data`,
    because: 'some of it is not served',
  })
}

/** What takes every node of a datacenter; undefined where units of the kind cannot. */
function ownUnits({ shape, network }: ClusterProjection, client: string, unit: AssertedUnit): LossUnit[] | undefined {
  const at = shape.datacenters.indexOf(client)
  const nodes = (shape.nodesOfDatacenter[at] ?? []).map(node => shape.nodes[node]!)
  if (nodes.length === 0 || unit === 'tunnel') return undefined
  if (unit === 'datacenter') return [{ kind: 'datacenter', name: client }]
  if (unit === 'rack')
    return [...new Set(nodes.map(({ rack }) => rack))].map(rack => ({ kind: 'rack', datacenter: client, rack }))
  const forwards = new Set(unit === 'gateway' && network ? gatewaysOf(network) : [])
  const isEvery = unit === 'node' || shape.nodesOfDatacenter[at]!.every(node => forwards.has(node))
  return isEvery ? nodes.map(({ name }) => ({ kind: unit, name })) : undefined
}

// Everything else: by trying

/** So many losses are tried while somebody types. */
const mostTried = 2000

/** Every choice of up to so many of each kind, the smallest first, together with what is lost anyway. */
function anyChoice(asked: PromisedRequest, any: readonly AnyOfKind[], fixed: readonly LossUnit[]): AssertionVerdict {
  const { cluster, projection } = asked
  const unknownKind = any.find(({ unit }) => !isWhollyKnown(cluster, unit))
  if (unknownKind && unknownKind.unit !== 'datacenter')
    return undecidable(missingOf(cluster, projection, unknownKind.unit))
  const pools = any.map(({ number, unit }) => ({ number, units: unitsOf(projection, unit) }))
  const most = any.reduce((sum, { number }) => sum + number, 0)
  let tried = 0
  let unknown: AssertionVerdict | undefined
  for (let size = 0; size <= most; size++)
    for (const chosen of choices(pools, size)) {
      if (++tried > mostTried) return undecidable(`more than ${mostTried} different losses would have to be tried`)
      const verdict = judged(asked, [...fixed, ...chosen])
      if (verdict.kind === 'failed') return verdict
      if (verdict.kind === 'undecidable') unknown ??= verdict
    }
  return unknown ?? holds
}

function unitsOf({ shape, network }: ClusterProjection, unit: AssertedUnit): readonly LossUnit[] {
  switch (unit) {
    case 'node':
      return shape.nodes.map(({ name }) => ({ kind: 'node', name }))
    case 'rack':
      return shape.racks.map(({ datacenter, name }) => ({
        kind: 'rack',
        datacenter: shape.datacenters[datacenter]!,
        rack: name,
      }))
    case 'datacenter':
      return shape.datacenters.map(name => ({ kind: 'datacenter', name }))
    case 'gateway':
      return (network ? gatewaysOf(network) : []).map(host => ({ kind: 'gateway', name: network!.hosts[host]! }))
    case 'tunnel':
      return (network ? tunnelsOf(network) : []).map(key => lossUnit('tunnel', tunnelName(network!.hosts, key)))
  }
}

interface Pool {
  readonly number: number
  readonly units: readonly LossUnit[]
}

/** Sets of `size` units in all, at most `number` from each pool. */
function* choices([pool, ...others]: readonly Pool[], size: number): Generator<readonly LossUnit[]> {
  if (!pool) {
    if (size === 0) yield []
    return
  }
  for (let own = 0; own <= Math.min(size, pool.number); own++)
    for (const chosen of subsets(pool.units, own))
      for (const further of choices(others, size - own)) yield [...chosen, ...further]
}

function* subsets<T>(list: readonly T[], size: number, from = 0): Generator<readonly T[]> {
  if (size === 0) yield []
  else
    for (let at = from; at <= list.length - size; at++)
      for (const rest of subsets(list, size - 1, at + 1)) yield [list[at]!, ...rest]
}

/** What one certain loss does. */
function judged(asked: PromisedRequest, units: readonly LossUnit[]): AssertionVerdict {
  const { cluster, projection } = asked
  const { loss, unknownUnits } = lossOf(projection.shape, projection.network, units)
  // A tunnel that no traffic uses changes nothing.
  if (unknownUnits.some(({ kind }) => kind !== 'tunnel')) return undecidable(missingOf(cluster, projection, 'node'))
  const after = requestAfter(asked, loss)
  if (after.kind === 'unknown') return undecidable(whatDecides(asked))
  if (after.kind === 'served') return holds
  // Where nodes are missing from the files, what fails with nothing lost says nothing of the loss.
  if (!isComplete(cluster) && requestAfter(asked, nothingLost).kind !== 'served')
    return undecidable(missingOf(cluster, projection, 'node'))
  return failed(asked, { size: units.length, lost: sayUnits(units), because: after.because })
}

/** What is not known, and would tell whether a request is served. */
function whatDecides({ projection, replication, request }: PromisedRequest): string {
  const { operation, level, client } = request
  const read = askedRequest(projection.view, replication, { operation, level, datacenter: client })
  if (read?.readOfNothing || (read && hasEmptyCopiesAnywhere(read)))
    return say`${read.empty} [is|are] joining and may answer, and [holds|hold] no data until nodetool rebuild has ended`
  return tokensMissing(projection)
}

interface Counterexample {
  readonly size: number
  /** In words. */
  readonly lost: string
  readonly because: string
}

function failed({ keyspace, request }: PromisedRequest, { size, lost, because }: Counterexample): AssertionVerdict {
  const { operation, level, client } = request
  const what = `${operationNouns[operation]} of ${keyspace} at ${level} from ${client} fail`
  const when = size === 0 ? 'with nothing lost' : `without ${lost}`
  return { kind: 'failed', size, because: `${when}, ${what}: ${because}`, keyspace, datacenters: [client] }
}

function sayUnits(units: readonly LossUnit[]): string {
  const names = units.map(unit => {
    if (unit.kind === 'rack') return `rack ${unit.datacenter}/${unit.rack}`
    if (unit.kind === 'tunnel') return `tunnel ${unit.between.join('/')}`
    return unit.kind === 'gateway' ? `gateway ${unit.name}` : unit.name
  })
  return list(names, 6)
}
