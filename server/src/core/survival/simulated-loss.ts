/** What a loss does to every keyspace, operation and level, from each client datacenter, and why, in words. */

import { askedRequest } from '../analysis/failure/asked-request.ts'
import type { ClusterView, KeyspaceView } from '../analysis/failure/cluster-view.ts'
import { coordinatorsAfter } from '../analysis/failure/coordinators-after-loss.ts'
import { lossOutcomes, type SimulationFilter } from '../analysis/failure/failure-simulation.ts'
import type { LossOutcome, LossReason } from '../analysis/failure/outcome.ts'
import { judgedForSure, requestJudge } from '../analysis/failure/request-judge.ts'
import type { Loss } from '../analysis/network/reachability.ts'
import type { Request } from '../analysis/requests/request-checks.ts'
import type { PlacedReplication } from '../analysis/ring/cluster-shape.ts'
import { type Slices, withoutPause } from '../text/in-slices.ts'
import { list } from '../text/words.ts'
import { becauseOf } from './loss-words.ts'

export interface Outcome extends Omit<LossOutcome, 'reason' | 'empty' | 'parted'> {
  /** One sentence that names nodes. */
  readonly because: string
  readonly assuming: readonly string[]
}

export interface UnknownFact {
  readonly fact: string
  readonly why: string
}

export interface Simulation {
  readonly outcomes: readonly Outcome[]
  readonly unknown: readonly UnknownFact[]
}

export function simulateLoss(
  cluster: ClusterView,
  keyspaces: readonly KeyspaceView[],
  loss: Loss,
  filter: SimulationFilter = {},
): Simulation {
  return withoutPause(simulationInSlices(cluster, keyspaces, loss, filter))
}

/** As `simulateLoss`: a slice for each placement and client datacenter. */
export function* simulationInSlices(
  cluster: ClusterView,
  keyspaces: readonly KeyspaceView[],
  loss: Loss,
  filter: SimulationFilter,
): Slices<Simulation> {
  const assuming = cluster.network?.assuming ?? []
  // Keyspaces that are placed alike have one reason.
  const sentences = new Map<LossReason, string>()
  const told = yield* lossOutcomes(cluster, keyspaces, loss, filter)
  const outcomes = told.map((found): Outcome => {
    const because = sentences.get(found.reason) ?? becauseOf(found, { cluster, loss })
    sentences.set(found.reason, because)
    return {
      keyspace: found.keyspace,
      operation: found.operation,
      level: found.level,
      ...(found.commitLevel ? { commitLevel: found.commitLevel } : {}),
      clientDatacenter: found.clientDatacenter,
      verdict: found.verdict,
      ring: found.ring,
      required: found.required,
      dependsOnCoordinator: found.dependsOnCoordinator,
      because,
      assuming: [...assuming, ...found.parted.map(name => sayPassedOn(name, found.clientDatacenter))],
    }
  })
  const unplaced = keyspaces.flatMap(({ name, replication }): UnknownFact[] =>
    replication.kind === 'unrecognised' && (!filter.keyspaces || filter.keyspaces.includes(name))
      ? [
          {
            fact: `placement of ${name}`,
            why: `the strategy ${replication.name} is not supported`,
          },
        ]
      : [],
  )
  const bases = new Set(outcomes.map(({ ring }) => ring.basis))
  return {
    outcomes,
    unknown: [
      ...unplaced,
      ...(bases.has('expected') || (bases.has('unknown') && !cluster.ring) ? missingTokens(cluster) : []),
      ...(bases.has('unknown') ? [unknownWidth] : []),
    ],
  }
}

/** Ends the assumption on outcomes that depend on which replica Cassandra picks to forward a write. */
export const forwarderCaveat = 'Not all nodes there reach each other, and Cassandra may pick a worse one.'

function sayPassedOn(datacenter: string, client: string): string {
  const what = datacenter === client ? 'Counter writes' : 'Writes from other datacenters'
  const forwarded = `${what} are forwarded in ${datacenter} by the replica that reaches the most others.`
  return `${forwarded} ${forwarderCaveat}`
}

/** One request after a loss, where what is not known does not decide; undefined where it does. */
export function outcomeForSure(
  cluster: ClusterView,
  replication: PlacedReplication,
  request: Omit<Request, 'paxos'>,
  loss: Loss,
): Pick<Outcome, 'operation' | 'verdict' | 'required' | 'because'> | undefined {
  const asked = askedRequest(cluster, replication, request)
  const groups = coordinatorsAfter(cluster, loss, request.datacenter)
  if (!asked || groups.length === 0) return undefined
  const judged = judgedForSure(cluster, requestJudge(cluster), groups, asked)
  if (!judged) return undefined
  const { operation, level, empty } = asked
  const because = becauseOf({ ...judged, level, clientDatacenter: request.datacenter, empty }, { cluster, loss })
  return { operation, verdict: judged.verdict, required: judged.required, because }
}

const unknownWidth: UnknownFact = {
  fact: 'width of the ring',
  why: 'the partitioner is not Murmur3Partitioner or RandomPartitioner, so percentages of the data cannot be computed',
}

const howToAddTokens = 'point `tokens` in foretell.yaml to the saved output of `nodetool ring`'

function missingTokens({ shape }: ClusterView): readonly UnknownFact[] {
  const names = shape.nodes.filter(node => !node.tokens && node.tokenCount > 0).map(node => node.name)
  if (names.length === 0) return []
  return [
    {
      fact: 'tokens',
      why: `the tokens of ${list(names)} are unknown; for exact results, ${howToAddTokens}`,
    },
  ]
}
