/**
 * The tables of `resilience`: for each keyspace and consistency level, how many failures it tolerates in the worst
 * case.
 */

import type { FailureUnitKind, ResilienceRow } from '../../analysis/cut-sets/resilience-rows.ts'
import { unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { msg } from '../../format/message-template.ts'
import { formatAlternatives, formatList, pluralize } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasAllRacks } from '../../model/cluster/knowledge.ts'
import type { ReportBlock, ReportTableCell } from '../document.ts'
import { mergeOperationRows } from '../failure/table-selection.ts'
import type { ResilienceRowWithLatency } from './resilience-report.ts'

export interface ToleranceRows {
  /** Such as `keyspace shop survives`. */
  readonly subject: string
  /** Such as `RF east: 3`. */
  readonly replication: string
  readonly legend: string | false
  readonly rows: readonly ResilienceRowWithLatency[]
  readonly isExpected: (row: ResilienceRow) => boolean
  readonly isAssumed: (row: ResilienceRow) => boolean
  /** The strategy may be another than the rows are for, so their racks are not shown. */
  readonly mayIgnoreRacks?: boolean | undefined
}

interface Column {
  readonly name: string
  readonly format: (row: ResilienceRowWithLatency) => ReportTableCell
}

const unitsBySize: readonly FailureUnitKind[] = ['nodes', 'tunnels', 'gateways', 'racks', 'datacenters']

/**
 * Builds the table for one group of keyspaces. Client datacenters that have the same numbers share their rows, and only
 * if some differ does the table get a column for them.
 */
export function buildToleranceTable(
  { subject, replication, rows, isExpected, isAssumed, legend, mayIgnoreRacks }: ToleranceRows,
  cluster: Cluster,
  verbose: boolean,
  hasDownNodes: boolean,
): ReportBlock {
  const columns = chooseColumns(rows, cluster, verbose, mayIgnoreRacks)
  // A rack that is unknown, or that spans the whole datacenter, does not help to locate the failure.
  const hasRacks = hasAllRacks(cluster) && cluster.datacenters.every(({ racks }) => racks.length > 1)
  const units = unitsBySize.filter(unit => unit !== 'racks' || hasRacks)

  const buildLines = (clientRows: readonly ResilienceRowWithLatency[]) =>
    mergeOperationRows(clientRows, { isExpected, isAssumed }, (row, isUsed) => [
      ...columns.map(({ format }) => muteUnlessUsed(format(row), isUsed)),
      verbose ? describeSize(row, units) : '',
    ])
  const byClient = [...groupBy(rows, ({ clientDatacenter }) => clientDatacenter)].map(([client, clientRows]) => ({
    client,
    lines: buildLines(clientRows),
  }))
  const groups = [
    ...groupBy(byClient, ({ lines }) => JSON.stringify(lines.map(({ label, cells }) => [label, cells]))).values(),
  ]
  const listClients = (group: Readonly<typeof byClient>): readonly string[] => group.map(({ client }) => client)

  // The lines of the scorecard have the examples that matter, so the table has them only on request.
  const hasClients = groups.length > 1
  const buildRows = (group: Readonly<typeof byClient>) =>
    group[0]!.lines.map(({ label, cells, rows: lineRows }, index) => {
      const alike = group.flatMap(({ lines }) => lines[index]!.rows)
      const example = alike.every(row => breaksOnlyWrites(row, rows, units))
        ? 'one tunnel (writes time out)'
        : describeSmallestFailure(alike, units, hasDownNodes, cluster)
      return [
        ...(hasClients ? [formatList(listClients(group), verbose ? group.length : 3)] : []),
        label,
        ...cells.slice(0, -1),
        ...(verbose ? [muteUnlessUsed(example, lineRows.some(isExpected))] : []),
      ]
    })

  const clients =
    !hasClients &&
    byClient.length < cluster.datacenters.length &&
    `, for clients in ${formatAlternatives(listClients(byClient))}`
  return {
    kind: 'table',
    heading: msg`${hasDownNodes ? 'Further outages' : 'Outages'} that ${subject}, one at a time (${replication})${clients}`,
    columns: [
      ...(hasClients ? ['Clients in'] : []),
      'Consistency level',
      ...columns.map(({ name }) => name),
      ...(verbose ? ['Smallest outage that breaks it'] : []),
    ],
    rows: groups.flatMap(buildRows),
    legend,
  }
}

/** Red is for what the user can and should change. */
function muteUnlessUsed(cell: ReportTableCell, isUsed: boolean): ReportTableCell {
  return typeof cell === 'string' || cell.status !== 'FAIL' || isUsed ? cell : { ...cell, status: 'muted' }
}

function chooseColumns(
  rows: readonly ResilienceRowWithLatency[],
  cluster: Cluster,
  verbose: boolean,
  mayIgnoreRacks = false,
): readonly Column[] {
  const { datacenters } = cluster
  const createColumn = (name: string, unit: FailureUnitKind): Column => ({
    name,
    format: row => {
      const { size, basis } = row.smallestFatal[unit]
      // The only rack of a datacenter is that datacenter.
      const isOnlyRack = unit === 'racks' && datacenters.some(({ racks }) => racks.length < 2)
      const fallsShort = size !== null && size <= 1 && basis === 'exact' && !isOnlyRack
      return fallsShort ? { status: 'FAIL', text: 'none' } : formatTolerated(row, unit)
    },
  })

  // With two datacenters, a client has only one remote datacenter, so that column says whether requests work without it
  // instead of giving a count.
  const knownDatacenters = datacenters.filter(({ name }) => name !== unknownDatacenter)
  const units = listRelevantFailureUnits(rows)
  const columns = [
    createColumn('Nodes down', 'nodes'),
    !mayIgnoreRacks && hasAllRacks(cluster) && createColumn('Racks down', 'racks'),
    knownDatacenters.length === 2 && { name: 'Other DC down', format: formatRemoteDatacenter },
    knownDatacenters.length > 2 && createColumn('Other DCs down', 'datacenters'),
    verbose && units.includes('tunnels') && createColumn('Tunnels down', 'tunnels'),
    verbose && units.includes('gateways') && createColumn('Gateways down', 'gateways'),
    verbose && rows.some(({ latencyFloor }) => latencyFloor) && { name: 'Cross-DC latency', format: formatLatency },
  ]
  return columns.filter(column => column !== false)
}

/** Lists the failure units to report. Tunnels and gateways are included only if their failure can break a request. */
function listRelevantFailureUnits(rows: readonly ResilienceRow[]): readonly FailureUnitKind[] {
  return unitsBySize.filter(
    unit =>
      (unit !== 'tunnels' && unit !== 'gateways') ||
      rows.some(({ smallestFatal }) => (smallestFatal[unit].size ?? smallestFatal[unit].atLeast ?? 0) > 0),
  )
}

/**
 * Formats the number of tolerated failures: `any 2`, `at least 6` if the search stopped there, `all` if no number
 * breaks the request, or `unknown` if it may not tolerate any.
 */
export function formatTolerated({ smallestFatal, tolerates }: ResilienceRow, unit: FailureUnitKind): string {
  const { size, atLeast } = smallestFatal[unit]
  if (size !== null) return tolerates[unit] > 0 ? `any ${tolerates[unit]}` : 'none'
  if (atLeast !== undefined && atLeast <= 1) return 'unknown'
  return atLeast === undefined ? 'all' : `at least ${tolerates[unit]}`
}

function formatRemoteDatacenter({ smallestFatal: { datacenters } }: ResilienceRow): ReportTableCell {
  const { size, atLeast, basis } = datacenters
  if (size === null && (atLeast ?? 2) < 2) return { status: 'UNKNOWN', text: 'unknown' }
  if (size === null || size > 1) return { status: 'OK', text: 'works' }
  return basis === 'exact' ? { status: 'FAIL', text: 'fails' } : { status: 'UNKNOWN', text: 'may fail' }
}

function formatLatency({ latencyFloor }: ResilienceRowWithLatency): string {
  if (!latencyFloor) return '–'
  return latencyFloor.value === 0 ? 'none' : formatEstimate(latencyFloor)
}

/** Finds the failure unit with the smallest cut set. A tie goes to the smaller unit. */
function findSmallestUnit({ smallestFatal }: ResilienceRow, units: readonly FailureUnitKind[]): FailureUnitKind {
  const getSize = (unit: FailureUnitKind) => smallestFatal[unit].size ?? Number.POSITIVE_INFINITY
  return units.reduce((a, b) => (getSize(b) < getSize(a) ? b : a))
}

function describeSize(row: ResilienceRow, units: readonly FailureUnitKind[], hasDownNodes = false): string {
  const when = hasDownNodes ? 'now' : 'with all nodes up'
  const unit = findSmallestUnit(row, units)
  const { size, atLeast, basis } = row.smallestFatal[unit]
  if ((size ?? atLeast) === 0 && basis !== 'exact') return `may fail ${when}`
  if (size === 0) return `fails ${when}`
  if (size === null) return atLeast === undefined ? 'needs only a coordinator' : `${atLeast} or more ${unit}`
  return pluralize(size, unit.slice(0, -1))
}

/** Longer examples are replaced by their size. */
const maxExampleLength = 30

/**
 * Names the failing set if it is known, as an example if there are others. All `rows` have cut sets of the same size.
 */
function describeSmallestFailure(
  rows: readonly ResilienceRow[],
  units: readonly FailureUnitKind[],
  hasDownNodes: boolean,
  cluster: Cluster,
): ReportTableCell {
  const first = rows[0]!
  const unit = findSmallestUnit(first, units)
  const { size, atLeast, sets, basis, count: setCount } = first.smallestFatal[unit]
  const text = describeSize(first, units, hasDownNodes)

  // A size of 0 means that the request fails already, and null that no failing set was found.
  if (size === 0 || atLeast === 0) return { status: basis === 'exact' ? 'FAIL' : 'UNKNOWN', text }
  if (size === null) return text

  // Assumed nodes have no names to show, so the cell says "any node" or gives only the size.
  const [set] = sets
  const anyNode = unit === 'nodes' && describeAnyNode(rows, cluster)
  if (anyNode && size === 1) return anyNode
  if (!set || anyNode) return unit === 'nodes' && size > 1 ? `${text} that share a range` : text

  const example = msg`${unit !== 'nodes' && `${size === 1 ? unit.slice(0, -1) : unit} `}${set.join(', ')}`
  if (example.length > maxExampleLength) return text
  const isOnlySet = rows.every(row => String(row.smallestFatal[unit].sets) === String(set)) && (setCount ?? 1) === 1
  return isOnlySet ? example : `${text}, such as ${set.join(', ')}`
}

/**
 * Checks for a write that one tunnel breaks, although reads at its level have their replicas. It enters another
 * datacenter through one random node, and times out if the tunnel to that node is down.
 */
function breaksOnlyWrites(
  row: ResilienceRow,
  all: readonly ResilienceRow[],
  units: readonly FailureUnitKind[],
): boolean {
  const { operation, level, clientDatacenter, smallestFatal } = row
  if (operation !== 'write' || smallestFatal.tunnels.size !== 1 || findSmallestUnit(row, units) !== 'tunnels')
    return false
  const read = all.find(
    other => other.operation === 'read' && other.level === level && other.clientDatacenter === clientDatacenter,
  )
  return read !== undefined && read.tolerates.tunnels > 0
}

/** Assumed nodes have no names that the user knows, and are alike within a datacenter. */
function describeAnyNode(rows: readonly ResilienceRow[], { datacenters }: Cluster): string | false {
  const names = rows.flatMap(row => row.smallestFatal.nodes.sets.flat())
  const homes = datacenters.filter(({ nodes }) =>
    nodes.some(({ name, isAssumed }) => isAssumed && names.includes(name)),
  )
  if (homes.length === datacenters.length) return 'any node'
  return homes.length > 0 && `any node in ${formatAlternatives(homes.map(({ name }) => name))}`
}
