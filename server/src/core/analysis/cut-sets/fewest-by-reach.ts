/**
 * How many units it takes at least to break a request, by counting alone: where a search ends before an answer, for
 * the nodes of a mesh with gaps differ too much. A coordinator that misses so many nodes misses no more copies of any
 * range, and each lost unit takes no more than it can hold.
 */
import { memoizeWithKey } from '../../cache/memo.ts'
import type { ClusterView } from '../failure/cluster-view.ts'
import { coordinatorsAfter } from '../failure/coordinators-after-loss.ts'
import { copiesByRack } from '../failure/token-free-bounds.ts'
import { nothingLost } from '../network/reachability.ts'
import { neededOf } from '../requests/request-answer.ts'
import { type Check, isPassedOn } from '../requests/request-checks.ts'
import type { CoordinatorClass } from '../requests/verdict-of-ranges.ts'
import { type ClusterShape, factorIn, type PlacedReplication } from '../ring/cluster-shape.ts'
import { countsIn, type Need, needsOf, type UnitKind } from './unit-rows.ts'

interface CountedQuestion {
  readonly cluster: ClusterView
  readonly replication: PlacedReplication
  readonly client: string
  readonly checks: readonly Check[]
}

/** 0: nothing is proven. Only where no host routes on for others. */
export function fewestByReach({ cluster, replication, client, checks }: CountedQuestion, kind: UnitKind): number {
  const { shape, network } = cluster
  const isCounted = replication.kind === 'networkTopology' && checks.every(check => check.kind === 'replicas')
  if (!network || network.chains.length > 0 || !isCounted) return 0
  const groups = coordinatorsAfter(cluster, nothingLost, client)
  if (groups.length === 0) return 0
  const missed = nodesMissed(shape, groups)
  const within = isPassedOn(checks) ? missedWithin(shape, groups) : undefined
  /** So many copies more than a need asks for stay within a group's reach. */
  const spareOf = (need: Need, group: number) => {
    if (need.fullOnly) return 0
    let [placed, reached] = [0, 0]
    for (const [at, name] of shape.datacenters.entries()) {
      const copies = countsIn(need, name) ? Math.min(factorIn(replication, name), ownersIn(shape, at)) : 0
      placed += copies
      reached += Math.max(0, copies - missed[group]![at]! - (within?.[at] ?? 0))
    }
    return Math.max(0, reached - neededOf(need.needed, placed) + 1)
  }
  const needs = needsOf(checks)
  if (kind === 'tunnels') {
    // A tunnel between others takes copies of those writes only that others pass on.
    if (isPassedOn(checks)) return 0
    const spares = groups.map((_, group) => least(needs.map(need => spareOf(need, group))))
    if (least(spares) === 0) return 0
    // Every coordinator must lose so many of its own, and one between two of them counts for both.
    return Math.ceil(groups.reduce((sum, { coordinators }, at) => sum + coordinators.length * spares[at]!, 0) / 2)
  }
  return least(
    needs.map(need => {
      const spare = least(groups.map((_, group) => spareOf(need, group)))
      if (spare === 0 || kind === 'nodes') return spare
      // No host routes on, so that there is no gateway.
      if (kind === 'gateways') return Number.POSITIVE_INFINITY
      return fewestHolding(heldByUnits({ shape, replication, client }, need, kind), spare)
    }),
  )
}

const least = (numbers: readonly number[]) => numbers.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)

const ownersIn = ({ ownersOfDatacenter }: ClusterShape, datacenter: number) => ownersOfDatacenter[datacenter]!.length

/** By group and datacenter: token owners that the coordinators do not reach. */
const nodesMissed = memoizeWithKey(
  (shape: ClusterShape, groups: readonly CoordinatorClass[]): readonly Int32Array[] => {
    return groups.map(({ reaches }) =>
      Int32Array.from(shape.ownersOfDatacenter, owners => owners.reduce((sum, node) => sum + 1 - reaches[node]!, 0)),
    )
  },
  (_shape, groups) => [groups],
)

/** By datacenter: how many of it a node there misses at most that passes a write on. */
const missedWithin = memoizeWithKey(
  (shape: ClusterShape, groups: readonly CoordinatorClass[]): Int32Array => {
    const passesOn = groups[0]!.passesOn
    return Int32Array.from(shape.ownersOfDatacenter, owners =>
      owners.reduce((most, first) => {
        const reach = passesOn?.get(first)
        return reach
          ? Math.max(
              most,
              owners.reduce((sum, node) => sum + 1 - reach[node]!, 0),
            )
          : most
      }, 0),
    )
  },
  (_shape, groups) => [groups],
)

/** Copies of one range that each rack or datacenter can hold at most. */
function heldByUnits(
  { shape, replication, client }: Pick<CountedQuestion, 'replication' | 'client'> & { readonly shape: ClusterShape },
  need: Need,
  kind: 'racks' | 'datacenters',
): readonly number[] {
  return shape.datacenters.flatMap((name, at) => {
    if (!countsIn(need, name)) return []
    const factor = factorIn(replication, name)
    if (kind === 'datacenters') return name === client ? [] : [Math.min(factor, ownersIn(shape, at))]
    const racks = shape.ownersOfRack.filter((_, rack) => shape.racks[rack]!.datacenter === at)
    return copiesByRack(
      factor,
      racks.map(owners => owners.length),
    ).map(({ most }) => most)
  })
}

/** Infinity: all of them together hold fewer. */
function fewestHolding(held: readonly number[], copies: number): number {
  let left = copies
  const sorted = [...held].sort((a, b) => b - a)
  const at = sorted.findIndex(each => {
    left -= each
    return left <= 0
  })
  return at < 0 ? Number.POSITIVE_INFINITY : at + 1
}
