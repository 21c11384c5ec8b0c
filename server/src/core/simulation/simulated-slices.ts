/**
 * Simulates a failure in a scenario. It yields between slices, so that a server can answer other requests meanwhile.
 */
import type { KeyspaceView } from '../analysis/failure/cluster-view.ts'
import type { SimulationFilter } from '../analysis/failure/failure-simulation.ts'
import type { Loss } from '../analysis/network/reachability.ts'
import { unknownDatacenter } from '../analysis/ring/cluster-shape.ts'
import type { Slices } from '../control-flow/in-slices.ts'
import { allowForUnplacedNodes } from './assumed-datacenter.ts'
import { projectCluster } from './cluster-projection.ts'
import { type PlacedAs, placedAsOf } from './placed-alike.ts'
import type { Scenario } from './scenario.ts'
import { type Outcome, type Simulation, simulationInSlices, type UnknownFact } from './simulated-loss.ts'

export interface SimulationByPlacement extends Simulation {
  /** Keyspaces with the same replication share the outcomes of the first of them. */
  readonly placedAs: PlacedAs
}

export function* simulateInSlices(
  { cluster, hasUnplacedNodes }: Scenario,
  loss: Loss,
  filter: SimulationFilter,
  keyspaces: readonly KeyspaceView[] = projectCluster(cluster).keyspaces,
): Slices<SimulationByPlacement> {
  const { view } = projectCluster(cluster)
  const chosen = keyspaces.filter(({ name }) => !filter.keyspaces || filter.keyspaces.includes(name))
  const placedAs = placedAsOf(chosen)
  const outcomes: Outcome[] = []
  const unknown = new Map<string, UnknownFact>()
  for (const keyspace of chosen) {
    // An unsupported strategy is reported for every keyspace that uses it.
    if (placedAs.get(keyspace.name) !== keyspace.name && keyspace.replication.kind !== 'unrecognised') continue
    const simulation = yield* simulationInSlices(view, [keyspace], loss, filter)
    for (const fact of simulation.unknown) unknown.set(fact.fact, fact)
    for (const outcome of simulation.outcomes)
      if (!hasUnplacedNodes) outcomes.push(outcome)
      else if (outcome.clientDatacenter !== unknownDatacenter)
        outcomes.push(allowForUnplacedNodes(outcome, keyspace.replication, view.shape, loss))
  }
  return { outcomes, unknown: [...unknown.values()], placedAs }
}
