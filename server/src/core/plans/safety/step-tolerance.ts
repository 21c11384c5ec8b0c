/**
 * Simulates the failures that client requests tolerate, and checks how a step changes them. It uses the same rows as
 * `foretell resilience`.
 */

import type { MinimalCutSets } from '../../analysis/cut-sets/failure-units.ts'
import type { ResilienceRow } from '../../analysis/cut-sets/resilience-rows.ts'
import type { ByFailureKind, FailureKind } from '../../analysis/network/failure-kinds.ts'
import { failureKinds, mapFailureKinds } from '../../analysis/network/failure-kinds.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import { memoize } from '../../cache/memoize.ts'
import type { DataOperation } from '../../changes/data-operation.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code } from '../../format/message-template.ts'
import { capitalize, formatList, pluralize } from '../../format/text-format.ts'
import { prepareClients } from '../../model/client/prepare-clients.ts'
import { type Cluster, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import type { PreparedCluster } from '../../model/cluster/prepared-cluster.ts'
import { assessRequest } from '../../simulation/assessment/assess-request.ts'
import { toRestartWorkload } from '../../simulation/assessment/down-node-impact.ts'
import { listExpectedRequests } from '../../simulation/requests/expected-requests.ts'
import type { ExpectedRequest } from '../../simulation/requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { prepareCluster } from '../../simulation/scenario/prepare-cluster.ts'
import { toCutSets } from '../../simulation/tolerance/tolerance.ts'
import {
  computeListedTolerance,
  getCutSize,
  groupRequestsByRow,
  toRowFields,
} from '../../simulation/tolerance/tolerance-rows.ts'
import { describeRequestLevel, requestOperationNouns } from '../../simulation/wording/operation-nouns.ts'
import type { StepGuarantee } from '../procedure.ts'

export interface ClientResilienceRow extends Omit<ResilienceRow, 'smallestFatal'> {
  readonly smallestFatal: ByFailureKind<MinimalCutSets>
  /** With all nodes up, the request succeeds but can return no rows. */
  readonly canBeEmpty: boolean
  /** With all nodes up, its role is read from replicas that are still empty. */
  readonly awaitsRoles: boolean
  /** Identifies the expected request, also while the plan has the clients send it at another level. */
  readonly requestKey: string
}

/** The changes to their reads that the plan has asked the clients to make so far, in order. */
export type ReadRestrictions = readonly Extract<DataOperation, { kind: 'restrict-reads' }>[]

/** Returns the resilience rows of the expected requests, and of the keyspaces that no workload names. */
export function getClientResilienceRows(
  cluster: Cluster,
  restrictions: ReadRestrictions = [],
): readonly ClientResilienceRow[] {
  return restrictions.length === 0 ? getUnrestrictedRows(cluster) : computeClientRows(cluster, restrictions)
}

const getUnrestrictedRows = memoize((cluster: Cluster) => computeClientRows(cluster, []))

function restrictRequest(request: ExpectedRequest, restrictions: ReadRestrictions): ExpectedRequest {
  const { to = 'normal', from } = restrictions.findLast(({ keyspaces }) => keyspaces.includes(request.keyspace)) ?? {}
  if (request.operation !== 'read' || to === 'normal' || to === 'paused') return request
  return from?.includes(request.level) ? { ...request, level: to } : request
}

/** A plan also restricts the reads of clients that are only tried here, so it has to say what that costs them. */
function computeClientRows(given: Cluster, restrictions: ReadRestrictions): readonly ClientResilienceRow[] {
  const strict = prepareCluster(given, 'strict')
  const tried = prepareCluster(prepareClients(strict, 'answer'), 'as-given')
  const certain = groupRequestsByRow(listExpectedRequests(strict))
  const added = [...groupRequestsByRow(listExpectedRequests(tried))].filter(([key]) => !certain.has(key))
  return [...computeRows(strict, [...certain], restrictions), ...computeRows(tried, added, restrictions)]
}

function computeRows(
  cluster: PreparedCluster,
  groups: readonly (readonly [string, readonly ExpectedRequest[]])[],
  restrictions: ReadRestrictions,
): readonly ClientResilienceRow[] {
  if (groups.length === 0) return []
  const basis = { cluster }
  const healthy = { basis, failure: noFailure, onlyCertain: true, dependencies: 'stated' } as const
  const mayBeEmpty = getClusterAnalysisInput(cluster).simulated.joiningDatacenters !== undefined
  return groups.map(([requestKey, expected]) => {
    const requests = expected.map(request => restrictRequest(request, restrictions))
    const request = requests[0]!
    const assessment = mayBeEmpty ? assessRequest(healthy, request) : undefined
    const smallestFatal = mapFailureKinds(kind => toCutSets(computeListedTolerance(basis, requests, kind)))
    return {
      ...toRestartWorkload(request),
      requestKey,
      smallestFatal,
      tolerates: toRowFields(basis, request.client, kind => smallestFatal[kind]).tolerates,
      canBeEmpty: assessment?.outcome.freshness === 'empty',
      awaitsRoles: assessment?.unmet?.outcome?.freshness === 'empty',
    }
  })
}

const distinct = <T>(items: readonly T[]) => unique(items)

/**
 * Describes rows in sentences such as "Requests to keyspace `shop` at LOCAL_QUORUM tolerate 1 node down." Equal results
 * share a sentence. `isListed` selects some of the sentences by their rows.
 */
export function describeClientTolerance(
  rows: readonly ClientResilienceRow[],
  isListed: (row: ClientResilienceRow) => boolean = () => true,
): readonly string[] {
  const listed = rows.filter(isListed)
  if (listed.length === 0) return []

  // The network and the zones are named only if their failure can break a request.
  const canBreak = (kind: FailureKind): boolean =>
    rows.some(({ smallestFatal: { [kind]: sets } }) => (sets.size ?? sets.atLeast ?? 0) > 0)
  const units = failureKinds.filter(kind =>
    kind === 'datacenter' ? rows.some(({ tolerates }) => tolerates.datacenters > 0) : canBreak(kind),
  )

  const clientCount = distinct(rows.map(({ clientDatacenter }) => clientDatacenter)).length
  const rowsByClient = groupBy(rows, getClientKey)
  // Reads and writes are named only where their results differ, as in a datacenter that is not rebuilt yet.
  const describeSubject = (row: ClientResilienceRow) =>
    rowsByClient
      .get(getClientKey(row))!
      .every(other => describeTolerance(other, units) === describeTolerance(row, units))
      ? 'Requests to'
      : `${capitalize(requestOperationNouns[row.operation])} in`

  const results = [
    ...groupBy(
      listed,
      row => `${describeSubject(row)} ${row.keyspace} ${row.level} ${describeTolerance(row, units)}`,
    ).values(),
  ].map(group => {
    const clients = distinct(group.map(({ clientDatacenter }) => clientDatacenter))
    const from = clients.length < clientCount ? ` from ${formatList(clients)}` : ''
    const row = group[0]!
    const text = `${describeRequestLevel(row)}${from} ${describeTolerance(row, units)}`
    return { subject: describeSubject(row), keyspace: row.keyspace, text }
  })

  return [...groupBy(results, ({ subject, text }) => subject + text).values()].map(group => {
    const { subject, text } = group[0]!
    const keyspaces = group.map(({ keyspace }) => code(keyspace))
    return `${subject} ${keyspaces.length > 1 ? 'keyspaces' : 'keyspace'} ${formatList(keyspaces, 4)} ${text}.`
  })
}

const getClientKey = ({ keyspace, level, clientDatacenter }: ClientResilienceRow) =>
  JSON.stringify([keyspace, level, clientDatacenter])

/** A datacenter that waits for its rebuild answers requests, and a plan says to keep its clients away. */
const awaitsRebuild = ({ canBeEmpty, awaitsRoles }: ClientResilienceRow): boolean => canBeEmpty || awaitsRoles

export const failsWithAllNodesUp = (row: ClientResilienceRow): boolean =>
  !awaitsRebuild(row) && row.smallestFatal.node.size === 0

export const mayFailWithAllNodesUp = (row: ClientResilienceRow): boolean =>
  !awaitsRebuild(row) && row.smallestFatal.node.atLeast === 0

function describeTolerance(row: ClientResilienceRow, units: readonly FailureKind[]): string {
  if (row.canBeEmpty) return 'succeed, but can return no rows until the rebuild has finished'
  if (row.awaitsRoles) return 'may not find their role until the rebuild has finished'
  if (failsWithAllNodesUp(row)) return 'fail even with all nodes up'
  if (mayFailWithAllNodesUp(row)) return 'may fail for part of the data even with all nodes up'
  const phrases = units
    .filter(unit => (row.smallestFatal[unit].size ?? 2) > 1)
    // The phrase for datacenters is the longest, so it reads best at the end.
    .toSorted((a, b) => Number(a === 'datacenter') - Number(b === 'datacenter'))
    .map(unit => countUnits(row, unit))
  if (phrases.length === 0) return 'tolerate no failures'
  return `tolerate ${phrases.length === 1 ? '' : `${phrases.slice(0, -1).join(', ')} or `}${phrases.at(-1)} down`
}

function countUnits({ smallestFatal }: ClientResilienceRow, unit: FailureKind): string {
  const { size, atLeast } = smallestFatal[unit]
  const singular = unit === 'datacenter' ? 'remote datacenter' : unit
  if (atLeast === undefined) return size === null ? `all ${singular}s` : pluralize(size - 1, singular)
  return atLeast <= 1 ? `an unknown number of ${singular}s` : `at least ${pluralize(atLeast - 1, singular)}`
}

/** The result of checking a step's guarantee against the simulations before and after the step. */
export interface StepGuaranteeResult {
  /** Undefined if it cannot be decided. */
  readonly isMet: boolean | undefined
  /** Describes the requests that violate the guarantee, or for which it cannot be decided. */
  readonly reasons: readonly string[]
}

const all = Number.POSITIVE_INFINITY

/** How many of the failures that are tolerated before a step each guarantee keeps. A plan sets up its own tunnels. */
const keptByGuarantee: { readonly [G in StepGuarantee]: ByFailureKind<number | undefined> } = {
  'as before': { node: all, rack: all, zone: 1, datacenter: all, link: 1, gateway: undefined, tunnel: undefined },
  'any one node': mapFailureKinds(kind => (kind === 'node' ? 1 : undefined)),
}

export function evaluateStepGuarantee(
  guarantee: StepGuarantee,
  before: readonly ClientResilienceRow[],
  after: readonly ClientResilienceRow[],
): StepGuaranteeResult {
  const rowsAfter = new Map(after.map(row => [row.requestKey, row]))
  const regressions = before.flatMap(row => {
    const rowAfter = rowsAfter.get(row.requestKey)
    return rowAfter ? failureKinds.flatMap(unit => findRegression(guarantee, unit, row, rowAfter) ?? []) : []
  })
  const certain = regressions.filter(({ isCertain }) => isCertain)
  if (certain.length > 0) return { isMet: false, reasons: describeRegressions(certain) }
  return { isMet: regressions.length > 0 ? undefined : true, reasons: describeRegressions(regressions) }
}

/** Describes the failures that requests tolerate in `before`, and certainly no longer in `after`. */
export function describeLostTolerance(
  before: readonly ClientResilienceRow[],
  after: readonly ClientResilienceRow[],
): readonly string[] {
  const { isMet, reasons } = evaluateStepGuarantee('as before', before, after)
  return isMet === false ? unique(reasons) : []
}

interface Regression {
  readonly isCertain: boolean
  readonly row: ClientResilienceRow
  /** A phrase such as `will fail even with all nodes up`. */
  readonly outcome: string
}

/** Operations with the same regression share a sentence. */
function describeRegressions(regressions: readonly Regression[]): readonly string[] {
  return [...groupBy(regressions, ({ row, outcome }) => getClientKey(row) + outcome).values()].map(group => {
    const { row, outcome } = group[0]!
    const operations = capitalize(formatList(distinct(group.map(({ row }) => requestOperationNouns[row.operation])), 4))
    const from = row.clientDatacenter === unnamedDatacenter ? '' : ` from ${row.clientDatacenter}`
    return `${operations} in keyspace ${code(row.keyspace)} at ${row.level}${from} ${outcome}.`
  })
}

/** Returns the regression if a request tolerates, or may tolerate, fewer failures than the step guarantees. */
function findRegression(
  guarantee: StepGuarantee,
  unit: FailureKind,
  before: ClientResilienceRow,
  after: ClientResilienceRow,
): Regression | undefined {
  const kept = keptByGuarantee[guarantee][unit]
  const requiredSize = kept === undefined ? 0 : Math.min(kept + 1, getCutSize(before.smallestFatal[unit]))
  if (getCutSize(after.smallestFatal[unit]) >= requiredSize) return undefined
  const { size } = after.smallestFatal[unit]
  const failure = `${unit} failure`
  const certain = { isCertain: true, row: after }
  if (after.canBeEmpty) return { ...certain, outcome: 'can succeed with no rows' }
  if (size === null) return { isCertain: false, row: after, outcome: `may tolerate fewer ${failure}s than before` }
  if (size === 0) return { ...certain, outcome: 'will fail even with all nodes up' }
  const [tolerated, required] = [pluralize(size - 1, failure), formatTolerance(requiredSize)]
  return { ...certain, outcome: `will tolerate ${tolerated} instead of ${required}` }
}

const formatTolerance = (cutSize: number) => (cutSize === Number.POSITIVE_INFINITY ? 'any number' : String(cutSize - 1))
