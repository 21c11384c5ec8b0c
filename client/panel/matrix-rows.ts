/**
 * Outcomes as rows of a matrix: keyspaces that fare alike share their rows, and clients with equal answers one of them,
 * so that thirty keyspaces fit on a screen.
 */
import type { ComparedOutcome as Outcome } from '../../server/src/core/features/reports/failure-report.ts'

export interface MatrixRow {
  readonly clients: readonly string[]
  /** One for each column; of the first keyspace and client. */
  readonly cells: readonly (Outcome | undefined)[]
}
export interface MatrixGroup {
  readonly keyspaces: readonly string[]
  readonly rows: readonly MatrixRow[]
}
export interface MatrixRows {
  /** Levels, those that ask less first. */
  readonly columns: readonly string[]
  readonly groups: readonly MatrixGroup[]
}

const levelOrder = [
  'ANY',
  'ONE',
  'LOCAL_ONE',
  'TWO',
  'THREE',
  'LOCAL_QUORUM',
  'QUORUM',
  'EACH_QUORUM',
  'ALL',
  'LOCAL_SERIAL',
  'SERIAL',
]
const rank = (column: string) => levelOrder.indexOf(column.split(',')[0]!)

export function columnOf({ level, commitLevel }: Pick<Outcome, 'level' | 'commitLevel'>): string {
  return commitLevel === undefined ? level : `${level}, commit ${commitLevel}`
}

export function matrixRows(outcomes: readonly Outcome[]): MatrixRows {
  const columns = [...new Set(outcomes.map(columnOf))].sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1))
  const groups = new Map<string, { keyspaces: string[]; rows: readonly MatrixRow[] }>()
  for (const [keyspace, own] of grouped(outcomes, outcome => outcome.keyspace)) {
    const rows = rowsOf(own, columns)
    const key = JSON.stringify(rows.map(({ clients, cells }) => [clients, cells.map(looks)]))
    const there = groups.get(key)
    if (there) there.keyspaces.push(keyspace)
    else groups.set(key, { keyspaces: [keyspace], rows })
  }
  return { columns, groups: [...groups.values()] }
}

function rowsOf(outcomes: readonly Outcome[], columns: readonly string[]): readonly MatrixRow[] {
  const rows = new Map<string, { clients: string[]; cells: MatrixRow['cells'] }>()
  for (const [client, own] of grouped(outcomes, outcome => outcome.clientDatacenter)) {
    const cells = columns.map(column => own.find(outcome => columnOf(outcome) === column))
    const key = JSON.stringify(cells.map(looks))
    const there = rows.get(key)
    if (there) there.clients.push(client)
    else rows.set(key, { clients: [client], cells })
  }
  return [...rows.values()]
}

/** What a cell shows: equal ones need no cell each. */
const looks = (outcome: Outcome | undefined) =>
  outcome && [outcome.verdict, outcome.before, outcome.onBase, outcome.dependsOnCoordinator, outcome.ring]

function grouped<T>(list: readonly T[], keyOf: (each: T) => string): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>()
  for (const each of list) {
    const there = groups.get(keyOf(each))
    if (there) there.push(each)
    else groups.set(keyOf(each), [each])
  }
  return groups
}
