/** Tells how many units are like the one that decides a row of the scorecard, so that the row blames none by chance. */

import { type FailureUnit, resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { memoize } from '../../cache/memoize.ts'
import { assessRequest, type RequestAssessment } from '../assessment/assess-request.ts'
import { addDownNodes } from '../assessment/down-node-impact.ts'
import { listUnits } from '../assessment/single-failures.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { formatUnitName } from '../wording/unit-names.ts'
import type { RequestResult } from './assess-failure.ts'
import type { ScorecardRow } from './scorecard.ts'

/** The units whose failure has the same effect. `some` is an unspecified set of more than one. */
export type FailureSpread =
  | { readonly units: 'one' | 'some' }
  | { readonly units: 'all'; readonly isLocal: boolean }
  | { readonly units: 'datacenter'; readonly datacenter: string }

/** Nodes that are down make their neighbors differ, so each node is tried. Beyond this many, none is. */
const maxNodesTried = 300

/** `affected` are the results that the row states. With `isLocal`, they are those of the clients next to each unit. */
export function findFailureSpread(
  scenario: Scenario,
  row: ScorecardRow & { readonly unit: FailureUnit },
  affected: readonly RequestResult[],
): FailureSpread {
  const { simulated, topology } = getClusterAnalysisInput(scenario.cluster)
  const { kind, unit, assessment, isTruncated } = row
  const down = new Set(scenario.savedState?.down.map(({ name }) => name as string))
  const triesEachNode = kind === 'node' && down.size > 0

  // The effect of a tunnel is worded with the nodes that it cuts off.
  if (kind === 'tunnel' || isTruncated || (triesEachNode && topology.nodes.length > maxNodesTried))
    return { units: 'some' }
  const units = triesEachNode
    ? listUnits(simulated, kind).filter(node => !down.has(formatUnitName(node)))
    : row.distinctUnits

  const locate = (other: FailureUnit): string | undefined => {
    if (other.kind === 'rack') return other.datacenter
    if (other.kind === 'datacenter') return other.name
    const node = other.kind === 'node' && topology.nodes.find(({ name }) => name === other.name)
    return node ? node.datacenter : undefined
  }

  // Outcomes are cached by the identity of their failure.
  const getFailure = memoize((other: FailureUnit) =>
    addDownNodes(scenario, resolveFailureUnits(topology, simulated.network, [other]).failure),
  )
  const assess = (other: FailureUnit, request: RequestResult): RequestAssessment | undefined => {
    const failure = getFailure(other)
    const certain = assessRequest({ basis: scenario, failure, onlyCertain: true }, request)
    return certain?.result === 'unknown' ? assessRequest({ basis: scenario, failure }, request) : certain
  }

  // Another unit has the same effect if each affected request ends the same way without it. With `client`, the requests
  // are those of that datacenter, so a rack in east and its clients can be compared with those in west.
  const hasSameEffect = (other: FailureUnit, client?: string): boolean =>
    affected.every(stated => {
      const request = assessment.results.find(
        candidate => isSameRequest(candidate, stated) && candidate.client === (client ?? stated.client),
      )
      const result = request && assess(other, request)
      return result !== undefined && getEffectKey(result) === getEffectKey(assess(unit, stated)!)
    })

  // The widest claim is tried first: any unit, then any unit in one datacenter, then some units or only this one.
  const home = locate(unit)
  const isLocal = home !== undefined && affected.every(({ client }) => client === home)
  const namesNodes = affected.some(({ outcome }) => outcome.timeouts)
  const isAlike = (group: readonly FailureUnit[], followsUnit: boolean): boolean =>
    !namesNodes &&
    (kind === 'node' || group.length > 1) &&
    group.every(other => hasSameEffect(other, followsUnit ? locate(other) : undefined))
  if (isAlike(units, false)) return { units: 'all', isLocal: false }
  if (isLocal && isAlike(units, true)) return { units: 'all', isLocal }

  const breaksAny = (other: FailureUnit): boolean =>
    formatUnitName(other) !== formatUnitName(unit) &&
    assessment.results.some(
      request => isSameRequest(request, affected[0]!) && assess(other, request)?.result === 'fails',
    )
  const neighbors = units.filter(other => locate(other) === home)
  // Naming one datacenter must not suggest that the others are safe.
  if (home && isAlike(neighbors, false) && !units.some(other => locate(other) !== home && breaksAny(other)))
    return { units: 'datacenter', datacenter: home }
  // A node stands for others in its rack.
  return { units: kind === 'node' || units.some(breaksAny) ? 'some' : 'one' }
}

const isSameRequest = (a: RequestResult, b: RequestResult): boolean =>
  a.keyspace === b.keyspace && a.operation === b.operation && a.level === b.level && a.workload === b.workload

/** Leaves out how much of the data is affected, which depends on the size of a datacenter and on the tokens. */
const getEffectKey = ({ result, hasNoCoordinator, unmet, outcome }: RequestAssessment): string =>
  [result, hasNoCoordinator, unmet?.dependency.kind, outcome.freshness === 'empty', outcome.failsWith].join()
