/** Types and replica counts shared by the single-failure analyses of both replication strategies. */

import { answerTo, countedIn, neededOf } from '../requests/request-answer.ts'
import type { Check } from '../requests/request-checks.ts'
import { type ClusterShape, factorIn, type PlacedReplication } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'

export type LossKind = 'node' | 'rack' | 'datacenter'

export interface SingleLoss {
  /** Tunnels and gateways are told by whoever knows the network. */
  readonly kind: LossKind | 'tunnel' | 'gateway'
  /** Datacenter of the lost thing; of a tunnel or gateway, the clients' own. */
  readonly datacenter: string
  /**
   * Racks or nodes that are fatal, by name; one of them where tokens are unknown and `certainty` is not exact. Empty
   * for nodes: any one.
   */
  readonly units: readonly string[]
  /**
   * exact: with the tokens as they are. certain: for every assignment of tokens, some unit and some range. possible:
   * for some assignment.
   */
  readonly certainty: 'exact' | 'certain' | 'possible'
  /**
   * Copies of one range that go with it, in the worst case, of `placed` in that datacenter (SimpleStrategy: anywhere).
   */
  readonly lost: number
  readonly placed: number
  /** What the request then lacks. */
  readonly short: Shortage
  /** Share of the ring that the worst unit leaves unserved; undefined unless exact. */
  readonly share: number | undefined
}

export interface Shortage {
  /** null: anywhere. */
  readonly datacenter: string | null
  readonly needed: number
  readonly left: number
  /** The datacenter is joining: its copies hold nothing yet. */
  readonly joining?: true
}

/** Copies of a range by datacenter with nothing lost. */
export interface PlacedCopies {
  readonly byDatacenter: ReadonlyMap<string, number>
  readonly total: number
}

/**
 * Copies that are placed. `complete` false: the cluster may have more nodes than are known, so the factor counts.
 */
export function placedCopies(shape: ClusterShape, replication: PlacedReplication, complete: boolean): PlacedCopies {
  const nodes = (name: string) => shape.ownersOfDatacenter[shape.datacenters.indexOf(name)]?.length ?? 0
  if (replication.kind === 'simple') {
    const all = shape.ownersOfDatacenter.reduce((sum, owners) => sum + owners.length, 0)
    const total = complete ? Math.min(replication.factor.all, all) : replication.factor.all
    const [only] = shape.datacenters
    // In a cluster of one datacenter every copy is local.
    return { byDatacenter: new Map(complete && shape.datacenters.length === 1 ? [[only!, total]] : []), total }
  }
  const byDatacenter = new Map<string, number>()
  let total = 0
  for (const name of replication.factors.keys()) {
    const factor = factorIn(replication, name)
    const placed = complete ? Math.min(factor, nodes(name)) : factor
    byDatacenter.set(name, placed)
    total += placed
  }
  return { byDatacenter, total }
}

/** The first shortage of a request when the copies of a range are so many; undefined when it is served. */
export function shortageOf(
  checks: readonly Check[],
  alive: (datacenter: string | null) => number,
  placed: (datacenter: string | null) => number,
): Shortage | undefined {
  const view = { alive, placed, fullAlive: alive, localNodes: 2, localAlive: 2, everyNode: true }
  for (const check of checks) {
    if (check.kind !== 'replicas' || answerTo([check], view).kind === 'ok') continue
    for (const clause of check.clauses) {
      const needed = neededOf(clause.needed, placed(clause.datacenter))
      const left = countedIn(check, alive, clause.datacenter)
      if (left < needed) return { datacenter: clause.datacenter, needed, left }
    }
    return { datacenter: null, needed: check.anyFirst ?? 1, left: 0 }
  }
  return undefined
}

export const sumOf = (copies: PlacedCopies) => (datacenter: string | null) =>
  datacenter === null ? copies.total : (copies.byDatacenter.get(datacenter) ?? 0)

/**
 * What a request lacks with nothing lost. Undefined for SimpleStrategy where local copies count: it depends on the key.
 */
export function shortageAtRest(
  replication: PlacedReplication,
  copies: PlacedCopies,
  checks: readonly Check[],
): Shortage | undefined {
  if (replication.kind === 'simple' && countsLocally(checks) && copies.byDatacenter.size === 0) return undefined
  return shortageOf(checks, sumOf(copies), sumOf(copies))
}

/** Whether a check counts the replicas of one datacenter alone. */
export function countsLocally(checks: readonly Check[]): boolean {
  return checks.some(check => check.kind === 'replicas' && check.clauses.some(clause => clause.datacenter !== null))
}

export interface LossQuestion {
  readonly shape: ClusterShape
  /** Missing when tokens are not known. */
  readonly ring: TokenRing | undefined
  readonly replication: PlacedReplication
  readonly checks: readonly Check[]
  /** Every node is known; without, racks are not judged. */
  readonly complete: boolean
  /** Datacenters whose racks are not all known. */
  readonly racksUnknown: ReadonlySet<string>
  /** The clients' own, which is not lost as a datacenter. */
  readonly client: string | undefined
}
