/**
 * What the requests of a cluster's clients survive, as the simulator answers it, and what a step changes in that: the
 * same rows as `foretell resilience` gives.
 */
import { type ResilienceRow, resilienceRows, type UnitKind } from '../analysis/cut-sets/smallest-fatal-set.ts'
import { memo } from '../cache/memo.ts'
import { groupBy } from '../collections/groups.ts'
import { list } from '../format/words.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { formatTolerated, listRelevantUnits } from '../reports/tolerance-tables.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { operationNouns } from '../simulation/operation-words.ts'
import { requestsOfKeyspace } from '../simulation/workload-requests.ts'
import type { StepPromise } from './procedure.ts'

/** Rows of the requests that clients make: declared ones, else LOCAL_QUORUM where copies are. */
export const requestRows: (cluster: Cluster) => readonly ResilienceRow[] = memo(cluster => {
  const { view, keyspaces } = projectCluster(cluster)
  const asked = cluster.keyspaces.flatMap(keyspace =>
    requestsOfKeyspace(keyspace).map(request => ({ keyspace: keyspace.name as string, ...request })),
  )
  const isAsked = new Set(asked.map(({ client, ...request }) => keyOf({ ...request, clientDatacenter: client })))
  const rows = resilienceRows(view, keyspaces, {
    keyspaces: distinct(asked.map(({ keyspace }) => keyspace)),
    operations: distinct(asked.map(({ operation }) => operation)),
    levels: distinct(asked.map(({ level }) => level)),
  })
  return rows.filter(row => isAsked.has(keyOf(row)))
})

const distinct = <T>(all: readonly T[]) => [...new Set(all)]

type RequestOfRow = Pick<ResilienceRow, 'keyspace' | 'operation' | 'level' | 'commitLevel' | 'clientDatacenter'>

const keyOf = ({ keyspace, operation, level, commitLevel, clientDatacenter }: RequestOfRow) =>
  JSON.stringify([keyspace, operation, level, commitLevel ?? null, clientDatacenter])

/** `shop at LOCAL_QUORUM survives the loss of any node or any rack`: one line for equal answers. */
export function survivalLines(rows: readonly ResilienceRow[]): readonly string[] {
  const units = listRelevantUnits(rows)
  const clientCount = distinct(rows.map(({ clientDatacenter }) => clientDatacenter)).length
  const results = [
    ...groupBy(rows, row => `${row.keyspace} ${row.level} ${describeTolerance(row, units)}`).values(),
  ].map(same => {
    const clients = distinct(same.map(({ clientDatacenter }) => clientDatacenter))
    const from = clients.length < clientCount ? ` from ${list(clients)}` : ''
    return { keyspace: same[0]!.keyspace, text: `at ${same[0]!.level}${from} ${describeTolerance(same[0]!, units)}` }
  })
  return [...groupBy(results, ({ text }) => text)].map(
    ([text, same]) =>
      `${list(
        same.map(({ keyspace }) => keyspace),
        4,
      )} ${text}`,
  )
}

function describeTolerance(row: ResilienceRow, units: readonly UnitKind[]): string {
  if (row.smallestFatal.nodes.size === 0) return 'is not served'
  const numbers = units.map(unit => ({ unit, number: formatTolerated(row, unit) }))
  if (numbers.some(({ number }) => number === '?')) return 'may fail for a part of the data as it is'
  const survived = numbers.filter(({ number }) => number !== '0').map(({ unit, number }) => anyOf(unit, number))
  if (survived.length === 0) return 'survives no loss'
  const last = survived.length > 1 ? ` or ${survived.pop()}` : ''
  return `survives the loss of ${survived.join(', ')}${last}`
}

function anyOf(unit: UnitKind, number: string): string {
  const one = unit.slice(0, -1)
  if (number === 'any') return unit === 'datacenters' ? 'every other datacenter' : `every ${one}`
  return number === '1' ? `any ${one}` : `any ${number} ${unit}`
}

/** What a step promises, held to the simulator's answers before and after it. */
export interface PromiseAnswer {
  /** Undefined: it cannot be told. */
  readonly kept: boolean | undefined
  /** Requests that break it, or of which it cannot be told. */
  readonly says: readonly string[]
}

const unitsOfPromise = { 'as before': ['nodes', 'racks', 'datacenters'], 'any one node': ['nodes'] } as const

export function promiseKept(
  promise: StepPromise,
  before: readonly ResilienceRow[],
  after: readonly ResilienceRow[],
): PromiseAnswer {
  const now = new Map(after.map(row => [keyOf(row), row]))
  const costs = before.flatMap(row => {
    const then = now.get(keyOf(row))
    return then ? unitsOfPromise[promise].flatMap(unit => costOf(promise, unit, row, then) ?? []) : []
  })
  const broken = costs.filter(({ isSure }) => isSure)
  if (broken.length > 0) return { kept: false, says: broken.map(({ says }) => says) }
  return costs.length > 0 ? { kept: undefined, says: costs.map(({ says }) => says) } : { kept: true, says: [] }
}

interface Cost {
  readonly isSure: boolean
  readonly says: string
}

/** What a request survives no longer, or what may be so. */
function costOf(promise: StepPromise, unit: UnitKind, before: ResilienceRow, after: ResilienceRow): Cost | undefined {
  const wanted = promise === 'as before' ? leastFatal(before, unit) : Math.min(2, leastFatal(before, unit))
  if (leastFatal(after, unit) >= wanted) return undefined
  const { size } = after.smallestFatal[unit]
  const { operation, keyspace, level, clientDatacenter } = before
  const what = `${operationNouns[operation]} of ${keyspace} at ${level} from ${clientDatacenter}`
  if (size === null) return { isSure: false, says: `whether ${what} still survive as many ${unit}` }
  if (size === 0) return { isSure: true, says: `${what} are no longer served` }
  return { isSure: true, says: `${what} survive ${tolerated(size)} instead of ${tolerated(wanted)} lost ${unit}` }
}

/** The smallest loss that may be fatal; none is infinite. */
function leastFatal({ smallestFatal }: ResilienceRow, unit: UnitKind): number {
  const { size, atLeast } = smallestFatal[unit]
  return size ?? atLeast ?? Number.POSITIVE_INFINITY
}

const tolerated = (fatal: number) => (fatal === Number.POSITIVE_INFINITY ? 'any number of' : String(fatal - 1))
