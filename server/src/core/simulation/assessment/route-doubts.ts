/** Makes a request unknown if it succeeds only over routes that are in doubt, such as an oversized tunnel. */

import type { SimulationFilter } from '../../analysis/failure/failure-simulation.ts'
import { computeFailureOutcomes } from '../../analysis/failure/failure-simulation.ts'
import type { FailureOutcome } from '../../analysis/failure/outcome.ts'
import type { SimulatedCluster, SimulatedKeyspace } from '../../analysis/failure/simulated-cluster.ts'
import { listDoubtedClusters } from '../../analysis/failure/simulated-cluster.ts'
import type { Failure, RouteDoubt } from '../../analysis/network/reachability.ts'
import type { Task } from '../../control-flow/task.ts'
import { routeDoubtCauses } from '../wording/network-messages.ts'

interface DoubtedOutcome extends Pick<FailureOutcome, 'verdict' | 'ring'> {
  readonly because: string
  readonly routeDoubt: RouteDoubt['kind']
}

/**
 * Simulates a failure without the routes in doubt, and returns a lookup of the fields that replace an outcome's own.
 */
export function* simulateRouteDoubts(
  cluster: SimulatedCluster,
  keyspaces: readonly SimulatedKeyspace[],
  failure: Failure,
  filter: SimulationFilter,
): Task<(outcome: FailureOutcome) => DoubtedOutcome | undefined> {
  const cases: { readonly kind: RouteDoubt['kind']; readonly outcomes: ReadonlyMap<string, FailureOutcome> }[] = []
  for (const { kind, cluster: doubted } of listDoubtedClusters(cluster)) {
    const outcomes = yield* computeFailureOutcomes(doubted, keyspaces, failure, filter)
    cases.push({ kind, outcomes: new Map(outcomes.map(outcome => [getKey(outcome), outcome])) })
  }
  return outcome => {
    if (outcome.verdict !== 'survives' || outcome.failsWith || outcome.timeouts) return undefined
    for (const { kind, outcomes } of cases) {
      const { verdict, failsWith, timeouts, ring } = outcomes.get(getKey(outcome)) ?? outcome
      if (verdict === 'survives' && !failsWith && !timeouts) continue
      return {
        verdict: 'unknown',
        // Sampled rings may still show that the request can do without the route.
        ring: ring.basis === 'unknown' ? ring : { fraction: null, basis: 'bounds', lower: 0, upper: 1 },
        because: `they ${routeDoubtCauses[kind]}`,
        routeDoubt: kind,
      }
    }
    return undefined
  }
}

const getKey = ({ keyspace, operation, level, commitLevel, clientDatacenter }: FailureOutcome): string =>
  JSON.stringify([keyspace, operation, level, commitLevel, clientDatacenter])
