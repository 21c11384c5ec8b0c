/**
 * What one lost node, rack or datacenter takes from requests: exactly where all tokens are known, else what holds for
 * every assignment of tokens (by the pigeonhole some rack holds at least copies / racks of a range) and what some
 * assignment allows. Only replicas count here, no tunnels.
 */

import { placementParts } from '../replicas/replica-placement.ts'
import { factorIn } from '../ring/cluster-shape.ts'
import { countUnits } from './copies-in-units.ts'
import type { Interval } from './interval.ts'
import {
  type LossKind,
  type LossQuestion,
  placedCopies,
  type Shortage,
  type SingleLoss,
  shortageOf,
  sumOf,
} from './single-loss.ts'
import { fatalOfSimple } from './single-loss-of-simple.ts'
import { copiesByRack } from './token-free-bounds.ts'

/**
 * Units of one kind whose loss alone leaves some range unserved, one entry for each datacenter; none when the request
 * fails as it is.
 */
export function fatalAlone(question: LossQuestion, kind: LossKind): readonly SingleLoss[] {
  const { replication, checks, shape, complete } = question
  const copies = placedCopies(shape, replication, complete)
  if (replication.kind === 'simple') return fatalOfSimple(question, kind, copies)
  if (shortageOf(checks, sumOf(copies), sumOf(copies))) return []
  return [...copies.byDatacenter].flatMap(([datacenter, placed]) => {
    const without = (lost: number) =>
      shortageOf(
        checks,
        where => sumOf(copies)(where) - (where === null || where === datacenter ? lost : 0),
        sumOf(copies),
      )
    const loss = placed > 0 ? fatalIn[kind](question, { datacenter, placed, without }) : undefined
    return loss ? [{ kind, datacenter, placed, ...loss }] : []
  })
}

/** Copies of a range in one datacenter, and what a request lacks without so many of them. */
interface CopiesIn {
  readonly datacenter: string
  readonly placed: number
  readonly without: (lost: number) => Shortage | undefined
}

/** What the loss of one thing takes from some range, and what the request then lacks. */
type Loss = Pick<SingleLoss, 'units' | 'certainty' | 'lost' | 'short' | 'share'>

const fatalIn: { readonly [K in LossKind]: (question: LossQuestion, copies: CopiesIn) => Loss | undefined } = {
  node: (_, { without }) => {
    const short = without(1)
    return short && { units: [], certainty: 'certain', lost: 1, short, share: undefined }
  },
  datacenter: ({ client }, { datacenter, placed, without }) => {
    const short = datacenter === client ? undefined : without(placed)
    return short && { units: [datacenter], certainty: 'certain', lost: placed, short, share: 1 }
  },
  rack: fatalRack,
}

function fatalRack(
  { shape, ring, replication, complete, racksUnknown }: LossQuestion,
  { datacenter, placed, without }: CopiesIn,
): Loss | undefined {
  const index = shape.datacenters.indexOf(datacenter)
  const racks = shape.racks.flatMap((rack, i) =>
    rack.datacenter === index && shape.ownersOfRack[i]!.length > 0 ? [i] : [],
  )
  if (!complete || racksUnknown.has(datacenter) || racks.length < 2) return undefined
  let fatal = 1
  while (fatal <= placed && !without(fatal)) fatal++
  if (fatal > placed) return undefined
  const bounds = copiesByRack(
    factorIn(replication, datacenter),
    racks.map(rack => shape.ownersOfRack[rack]!.length),
  )
  if (bounds.every(bound => bound.most < fatal)) return undefined
  const part = ring && placementParts(ring, replication).find(each => each.datacenter === index)
  if (ring && part) {
    const worst = countUnits(ring, part, shape.rackOf, (lost: number) => lost >= fatal)
    if (worst.units.length === 0) return undefined
    const units = worst.units.map(rack => shape.racks[rack]!.name)
    return { units, certainty: 'exact', lost: worst.lost, short: without(worst.lost)!, share: worst.share }
  }
  const named = racks.map((rack, i) => ({ name: shape.racks[rack]!.name, ...bounds[i]! }))
  return rackWithoutTokens(named, fatal, { datacenter, placed, without })
}

/** Some rack holds at least its even share of the copies, and none more than its most. */
function rackWithoutTokens(
  racks: readonly (Interval & { readonly name: string })[],
  fatal: number,
  { placed, without }: CopiesIn,
): Loss | undefined {
  const possible = racks.filter(({ most }) => most >= fatal).map(({ name }) => name)
  const sure = Math.max(Math.ceil(placed / racks.length), ...racks.map(({ least }) => least))
  const certain = without(sure)
  if (certain) {
    const always = racks.filter(({ least }) => least >= fatal).map(({ name }) => name)
    const units = always.length > 0 ? always : possible
    return { units, certainty: 'certain', lost: sure, short: certain, share: undefined }
  }
  const most = Math.max(...racks.map(rack => rack.most))
  const short = without(most)
  return short && { units: possible, certainty: 'possible', lost: most, short, share: undefined }
}
