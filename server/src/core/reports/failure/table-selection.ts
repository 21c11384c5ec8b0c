/**
 * Selects, merges and labels the rows in the tables of `simulate` and `resilience`.
 *
 * By default there are rows for the common consistency levels and those in use, from the datacenters that have clients.
 * Only keyspaces with the same replication share a table, so every number in a table is true for all of its keyspaces.
 */

import { consistencyLevelOrder, listCommonLevels } from '../../analysis/requests/level-order.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { ExplainedOutcome } from '../../simulation/assessment/simulate-failure.ts'
import { hasDefaultCommitLevel } from '../../simulation/requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { formatReplication } from '../../simulation/scenario/replication-option.ts'
import {
  type KeyspaceRepresentatives,
  listRepresentedKeyspaces,
} from '../../simulation/scenario/representative-keyspaces.ts'
import type { AssessedCluster } from '../../simulation/verdict/assess-failure.ts'
import { describeLevelSources } from '../../simulation/wording/level-sources.ts'
import { requestOperationNouns } from '../../simulation/wording/operation-nouns.ts'
import { describeKeyspaces } from '../../simulation/wording/summary-lines.ts'
import type { ReportTableCell } from '../document.ts'

export type ReportRequestRow = Pick<
  ExplainedOutcome,
  'keyspace' | 'operation' | 'level' | 'commitLevel' | 'clientDatacenter'
>

export interface ReportRowOptions {
  readonly subject: AssessedCluster
  readonly representatives: KeyspaceRepresentatives
  readonly verbose: boolean
}

/** The rows of keyspaces that have the same replication. */
export interface KeyspaceReportRows<R> {
  /** For example, `Keyspace shop (RF east: 3, west: 3)`. */
  readonly heading: string
  readonly keyspaces: readonly string[]
  readonly replication: RingReplication
  readonly rows: readonly R[]
  /** Checks whether a row is about an expected request of any of the keyspaces. */
  readonly isExpected: (row: R) => boolean
  /** Checks whether all expected requests of a row are assumed. */
  readonly isAssumed: (row: R) => boolean
  /** Says where the levels of the rows with a `*` come from. False if there are none. */
  readonly describeSources: (rows: readonly R[]) => string | false
}

/** Selects the rows to show, grouped by replication. `rows` cover one representative keyspace of each replication. */
export function selectTableRows<R extends ReportRequestRow>(
  rows: readonly R[],
  { subject, representatives, verbose }: ReportRowOptions,
): readonly KeyspaceReportRows<R>[] {
  const {
    scenario: { cluster },
    selection: filter,
    expected,
  } = subject
  const requestsByKeyspace = groupBy([...expected.requests, ...expected.leftOut], ({ keyspace }) => keyspace)
  const common = listCommonLevels(cluster.datacenters.length)

  return [...groupBy(rows, ({ keyspace }) => keyspace)].flatMap(([representative, keyspaceRows]) => {
    const keyspaces = listRepresentedKeyspaces(representatives, new Set([representative])).filter(
      name => verbose || requestsByKeyspace.has(name),
    )
    if (keyspaces.length === 0) return []
    const requests = keyspaces.flatMap(name => requestsByKeyspace.get(name) ?? [])

    // A datacenter gets rows only if clients are in it or fail over to it. Beside the levels that they use, it gets the
    // common ones for comparison. Lightweight transactions are not among those, unless an operation was asked for.
    const isShown = (row: R) => {
      const { operation, level, clientDatacenter } = row
      if (!hasDefaultCommitLevel(row)) return false
      if (verbose) return true
      const localRequests = requests.filter(({ client, failover }) => [client, ...failover].includes(clientDatacenter))
      const isCommon = operation === 'lwt' ? filter.operations !== undefined : common.includes(level)
      return (
        localRequests.some(request => request.level === level && request.operation === operation) ||
        (localRequests.length > 0 && (isCommon || filter.levels !== undefined))
      )
    }

    const { replication } = getClusterAnalysisInput(cluster).keyspaces.find(({ name }) => name === representative)!
    // A row is marked as used for the requests that it describes. If clients are only assumed to be in every
    // datacenter, their failover marks no further rows.
    const findRequests = ({ operation, level, clientDatacenter }: R) =>
      requests.filter(
        request =>
          request.operation === operation &&
          request.level === level &&
          [request.client, ...(request.isLocationAssumed ? [] : request.failover)].includes(clientDatacenter) &&
          expected.coversKeyspace(request.keyspace),
      )

    return {
      heading: `${describeKeyspaces(keyspaces)} (${formatReplication(replication as RingReplication)})`,
      keyspaces,
      replication: replication as RingReplication,
      rows: keyspaceRows.filter(isShown),
      isExpected: row => findRequests(row).length > 0,
      isAssumed: row => findRequests(row).every(({ source }) => source === 'default'),
      describeSources: shown => {
        const used = shown.flatMap(findRequests).filter(({ source }) => source !== 'default')
        return used.length > 0 && `* ${describeLevelSources(used)}`
      },
    }
  })
}

/** One line of a table, with the rows that it stands for. */
export interface ReportTableLine<R> {
  readonly label: string
  readonly cells: readonly ReportTableCell[]
  readonly rows: readonly R[]
}

/**
 * Builds one line per consistency level, or one per operation where the operations differ. All `rows` must have the
 * same client datacenter.
 */
export function mergeOperationRows<R extends ReportRequestRow>(
  rows: readonly R[],
  { isExpected, isAssumed }: Pick<KeyspaceReportRows<R>, 'isExpected' | 'isAssumed'>,
  formatCells: (row: R, isExpected: boolean) => readonly ReportTableCell[],
): readonly ReportTableLine<R>[] {
  return consistencyLevelOrder.flatMap(level => {
    const atLevel = rows.filter(row => row.level === level)
    const variants = [...groupBy(atLevel, row => JSON.stringify(formatCells(row, true))).values()]
    return variants.map(group => {
      const operations = group.map(({ operation }) => operation)
      const used = group.filter(isExpected)
      const isGuess = used.length > 0 && used.every(isAssumed)
      const name = formatLevelLabel(level, operations, variants.length > 1, isGuess)
      const label = used.length > 0 && !isGuess ? `${name} *` : name
      return { label, cells: formatCells(group[0]!, used.length > 0), rows: group }
    })
  })
}

/** Names the operations if the line is about only some of them: `QUORUM (writes)`. */
export function formatLevelLabel(
  level: ReportRequestRow['level'],
  operations: readonly ReportRequestRow['operation'][],
  isPartial: boolean,
  isAssumed = false,
): string {
  const nouns = operations.map(operation => (operation === 'lwt' ? 'LWT' : requestOperationNouns[operation]))
  const notes = [...(isPartial || level === 'ANY' ? nouns : []), ...(isAssumed ? ['assumed'] : [])]
  return notes.length > 0 ? `${level} (${notes.join(', ')})` : level
}
