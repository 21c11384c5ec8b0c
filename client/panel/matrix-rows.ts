/**
 * Groups outcomes into the rows of the availability matrix, merged so that thirty keyspaces fit on a screen.
 *
 * Keyspaces share rows only if every explanation is the same for all of them. Client datacenters share a row if their
 * results are equal.
 */
import { levelOrder } from '../../server/src/core/analysis/requests/level-order.ts'
import { groupBy } from '../../server/src/core/collections/group-by.ts'
import type { ComparedOutcome as Outcome } from '../../server/src/core/reports/failure-report.ts'

export interface MatrixRow {
  readonly clients: readonly string[]
  /** One outcome per column, taken from the first keyspace and the first client datacenter. */
  readonly cells: readonly (Outcome | undefined)[]
}
export interface MatrixGroup {
  readonly keyspaces: readonly string[]
  readonly rows: readonly MatrixRow[]
}
export interface MatrixRows {
  /** Consistency levels, weakest first. */
  readonly columns: readonly string[]
  readonly groups: readonly MatrixGroup[]
}

const getColumnRank = (column: string) => levelOrder.indexOf(column.split(',')[0] as Outcome['level'])

export function getColumnLabel({ level, commitLevel }: Pick<Outcome, 'level' | 'commitLevel'>): string {
  return commitLevel === undefined ? level : `${level}, commit ${commitLevel}`
}

export function buildMatrixRows(outcomes: readonly Outcome[]): MatrixRows {
  const columns = [...new Set(outcomes.map(getColumnLabel))].sort(
    (a, b) => getColumnRank(a) - getColumnRank(b) || (a < b ? -1 : 1),
  )
  const groups = new Map<string, { keyspaces: string[]; rows: readonly MatrixRow[] }>()
  for (const [keyspace, keyspaceOutcomes] of groupBy(outcomes, outcome => outcome.keyspace)) {
    const rows = mergeClientRows(keyspaceOutcomes, columns)
    const key = JSON.stringify(
      rows.map(({ clients, cells }) => [clients, cells.map(getDisplayedValues), cells.map(cell => cell?.because)]),
    )
    const existing = groups.get(key)
    if (existing) existing.keyspaces.push(keyspace)
    else groups.set(key, { keyspaces: [keyspace], rows })
  }
  return { columns, groups: [...groups.values()] }
}

function mergeClientRows(outcomes: readonly Outcome[], columns: readonly string[]): readonly MatrixRow[] {
  const rows = new Map<string, { clients: string[]; cells: MatrixRow['cells'] }>()
  for (const [client, clientOutcomes] of groupBy(outcomes, outcome => outcome.clientDatacenter)) {
    const cells = columns.map(column => clientOutcomes.find(outcome => getColumnLabel(outcome) === column))
    const key = JSON.stringify(cells.map(getDisplayedValues))
    const existing = rows.get(key)
    if (existing) existing.clients.push(client)
    else rows.set(key, { clients: [client], cells })
  }
  return [...rows.values()]
}

/** Returns the values that a cell displays. Outcomes with equal values can share a cell. */
const getDisplayedValues = (outcome: Outcome | undefined) =>
  outcome && [outcome.verdict, outcome.before, outcome.onBase, outcome.dependsOnCoordinator, outcome.ring]
