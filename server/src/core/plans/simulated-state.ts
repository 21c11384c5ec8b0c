/**
 * What the requests of a cluster's clients survive, as the simulator answers it, and what a step changes in that: the
 * same rows as `foretell resilience` gives.
 */
import {
  computeResilienceRows,
  type FailureUnitKind,
  type ResilienceRow,
} from '../analysis/cut-sets/smallest-fatal-set.ts'
import { memoize } from '../cache/memo.ts'
import { groupBy } from '../collections/groups.ts'
import { formatList } from '../format/words.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { formatTolerated, listRelevantUnits } from '../reports/tolerance-tables.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { operationNouns } from '../simulation/operation-words.ts'
import { listKeyspaceRequests } from '../simulation/workload-requests.ts'
import type { StepGuarantee } from './procedure.ts'

/** Rows of the requests that clients make: declared ones, else LOCAL_QUORUM where copies are. */
export const getClientResilienceRows: (cluster: Cluster) => readonly ResilienceRow[] = memoize(cluster => {
  const { simulated, keyspaces } = projectCluster(cluster)
  const requests = cluster.keyspaces.flatMap(keyspace =>
    listKeyspaceRequests(keyspace).map(request => ({ keyspace: keyspace.name as string, ...request })),
  )
  const requestKeys = new Set(
    requests.map(({ client, ...request }) => getRequestKey({ ...request, clientDatacenter: client })),
  )
  const rows = computeResilienceRows(simulated, keyspaces, {
    keyspaces: distinct(requests.map(({ keyspace }) => keyspace)),
    operations: distinct(requests.map(({ operation }) => operation)),
    levels: distinct(requests.map(({ level }) => level)),
  })
  return rows.filter(row => requestKeys.has(getRequestKey(row)))
})

const distinct = <T>(items: readonly T[]) => [...new Set(items)]

type RowRequest = Pick<ResilienceRow, 'keyspace' | 'operation' | 'level' | 'commitLevel' | 'clientDatacenter'>

const getRequestKey = ({ keyspace, operation, level, commitLevel, clientDatacenter }: RowRequest) =>
  JSON.stringify([keyspace, operation, level, commitLevel ?? null, clientDatacenter])

/** `shop at LOCAL_QUORUM survives the loss of any node or any rack`: one line for equal answers. */
export function describeClientTolerance(rows: readonly ResilienceRow[]): readonly string[] {
  const units = listRelevantUnits(rows)
  const clientCount = distinct(rows.map(({ clientDatacenter }) => clientDatacenter)).length
  const results = [
    ...groupBy(rows, row => `${row.keyspace} ${row.level} ${describeTolerance(row, units)}`).values(),
  ].map(group => {
    const clients = distinct(group.map(({ clientDatacenter }) => clientDatacenter))
    const from = clients.length < clientCount ? ` from ${formatList(clients)}` : ''
    return { keyspace: group[0]!.keyspace, text: `at ${group[0]!.level}${from} ${describeTolerance(group[0]!, units)}` }
  })
  return [...groupBy(results, ({ text }) => text)].map(
    ([text, group]) =>
      `${formatList(
        group.map(({ keyspace }) => keyspace),
        4,
      )} ${text}`,
  )
}

function describeTolerance(row: ResilienceRow, units: readonly FailureUnitKind[]): string {
  if (row.smallestFatal.nodes.size === 0) return 'is not served'
  const tolerances = units.map(unit => ({ unit, amount: formatTolerated(row, unit) }))
  if (tolerances.some(({ amount }) => amount === '?')) return 'may fail for a part of the data as it is'
  const phrases = tolerances
    .filter(({ amount }) => amount !== '0')
    .map(({ unit, amount }) => describeUnitCount(unit, amount))
  if (phrases.length === 0) return 'survives no loss'
  const last = phrases.length > 1 ? ` or ${phrases.pop()}` : ''
  return `survives the loss of ${phrases.join(', ')}${last}`
}

function describeUnitCount(unit: FailureUnitKind, amount: string): string {
  const singular = unit.slice(0, -1)
  if (amount === 'any') return unit === 'datacenters' ? 'every other datacenter' : `every ${singular}`
  return amount === '1' ? `any ${singular}` : `any ${amount} ${unit}`
}

/** What a step promises, held to the simulator's answers before and after it. */
export interface GuaranteeResult {
  /** Undefined: it cannot be told. */
  readonly isMet: boolean | undefined
  /** Requests that break it, or of which it cannot be told. */
  readonly reasons: readonly string[]
}

const unitsByGuarantee = { 'as before': ['nodes', 'racks', 'datacenters'], 'any one node': ['nodes'] } as const

export function evaluateGuarantee(
  guarantee: StepGuarantee,
  before: readonly ResilienceRow[],
  after: readonly ResilienceRow[],
): GuaranteeResult {
  const rowsAfter = new Map(after.map(row => [getRequestKey(row), row]))
  const regressions = before.flatMap(row => {
    const rowAfter = rowsAfter.get(getRequestKey(row))
    return rowAfter
      ? unitsByGuarantee[guarantee].flatMap(unit => findRegression(guarantee, unit, row, rowAfter) ?? [])
      : []
  })
  const certain = regressions.filter(({ isCertain }) => isCertain)
  if (certain.length > 0) return { isMet: false, reasons: certain.map(({ description }) => description) }
  return regressions.length > 0
    ? { isMet: undefined, reasons: regressions.map(({ description }) => description) }
    : { isMet: true, reasons: [] }
}

interface Regression {
  readonly isCertain: boolean
  readonly description: string
}

/** What a request survives no longer, or what may be so. */
function findRegression(
  guarantee: StepGuarantee,
  unit: FailureUnitKind,
  before: ResilienceRow,
  after: ResilienceRow,
): Regression | undefined {
  const requiredSize =
    guarantee === 'as before' ? getMinCutSize(before, unit) : Math.min(2, getMinCutSize(before, unit))
  if (getMinCutSize(after, unit) >= requiredSize) return undefined
  const { size } = after.smallestFatal[unit]
  const { operation, keyspace, level, clientDatacenter } = before
  const subject = `${operationNouns[operation]} of ${keyspace} at ${level} from ${clientDatacenter}`
  if (size === null) return { isCertain: false, description: `whether ${subject} still survive as many ${unit}` }
  if (size === 0) return { isCertain: true, description: `${subject} are no longer served` }
  return {
    isCertain: true,
    description: `${subject} survive ${formatTolerance(size)} instead of ${formatTolerance(requiredSize)} lost ${unit}`,
  }
}

/** The smallest loss that may be fatal; none is infinite. */
function getMinCutSize({ smallestFatal }: ResilienceRow, unit: FailureUnitKind): number {
  const { size, atLeast } = smallestFatal[unit]
  return size ?? atLeast ?? Number.POSITIVE_INFINITY
}

const formatTolerance = (cutSize: number) =>
  cutSize === Number.POSITIVE_INFINITY ? 'any number of' : String(cutSize - 1)
