/** Tells the failures that a lost datacenter causes elsewhere from those of its own clients, which are no news. */

import { unique } from '../../collections/lists.ts'
import type { RequestResult } from './assess-failure.ts'

type Placed = Pick<
  RequestResult,
  'client' | 'outcome' | 'hasNoCoordinator' | 'isStranded' | 'result' | 'trafficMovesTo'
>

/** Checks whether a request fails only because its client does not leave a datacenter that is down. */
export const losesOnlyOwnDatacenter = ({ isStranded, result, trafficMovesTo }: Placed): boolean =>
  (isStranded === true && result === 'fails') || trafficMovesTo !== undefined

/** Orders clients that are still connected to their datacenter, then those that try to leave it, then the others. */
export function rankByDatacenter(request: Placed): number {
  if (losesOnlyOwnDatacenter(request)) return 2
  return Number(request.hasNoCoordinator || request.outcome.clientDatacenter !== request.client)
}

export const sortByDatacenter = <R extends Placed>(results: readonly R[]): readonly R[] =>
  results.toSorted((a, b) => rankByDatacenter(a) - rankByDatacenter(b))

/** Lists the datacenters whose clients succeed only because their driver uses remote nodes. */
export function listDatacentersLeftByDrivers(results: readonly RequestResult[]): readonly string[] {
  return unique(
    results.flatMap(({ result, loadBalancing, client, outcome }) =>
      result === 'ok' && loadBalancing && outcome.clientDatacenter !== client ? client : [],
    ),
  )
}
