/**
 * The tables of `resilience`: for each keyspace and consistency level, how many failures it tolerates in the worst
 * case.
 */
import { type ResilienceRow, type UnitKind, unitKinds } from '../analysis/cut-sets/smallest-fatal-set.ts'
import type { ConsistencyLevel } from '../analysis/requests/consistency-level.ts'
import { unknownDatacenter } from '../analysis/ring/cluster-shape.ts'
import { groupBy } from '../collections/groups.ts'
import { sayTold } from '../format/told-number.ts'
import { count } from '../format/words.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { Block, Cell } from './document.ts'
import type { TimedRow } from './resilience-report.ts'
import { listAlternatives, mergeOperations } from './table-selection.ts'

export interface ToleranceRows {
  readonly heading: string
  readonly rows: readonly TimedRow[]
  readonly levelsInUse: ReadonlySet<ConsistencyLevel>
}

interface Column {
  readonly name: string
  readonly format: (row: TimedRow) => Cell
}

const smallestFirst: readonly UnitKind[] = ['nodes', 'tunnels', 'gateways', 'racks', 'datacenters']

/** One table for all client datacenters that have the same numbers. */
export function buildToleranceTables(
  { heading, rows, levelsInUse }: ToleranceRows,
  cluster: Cluster,
  verbose: boolean,
): readonly Block[] {
  const columns = chooseColumns(rows, cluster, verbose)
  // A rack that is unknown, or that is the whole datacenter, says nothing about where to look.
  const hasRacks = cluster.datacenters.every(({ racks, racksUnknown }) => !racksUnknown && racks.length > 1)
  const units = smallestFirst.filter(unit => unit !== 'racks' || hasRacks)
  const linesOf = (own: readonly TimedRow[]) =>
    mergeOperations(own, levelsInUse, row => [...columns.map(({ format }) => format(row)), describeSize(row, units)])
  const byClient = [...groupBy(rows, ({ clientDatacenter }) => clientDatacenter)].map(([client, own]) => ({
    client,
    lines: linesOf(own),
  }))
  const alike = groupBy(byClient, ({ lines }) => JSON.stringify(lines.map(({ label, cells }) => [label, cells])))
  return [...alike.values()].map(same => {
    const clients = `, clients in ${listAlternatives(same.map(({ client }) => client))}`
    return {
      kind: 'table',
      heading: `${heading}${cluster.datacenters.length > 1 ? clients : ''}`,
      columns: ['Consistency level', ...columns.map(({ name }) => name), 'Smallest failing set'],
      rows: same[0]!.lines.map(({ label, cells }, index) => [
        label,
        ...cells.slice(0, -1),
        describeSmallestFailure(
          same.flatMap(({ lines }) => lines[index]!.rows),
          units,
        ),
      ]),
    }
  })
}

function chooseColumns(rows: readonly TimedRow[], { datacenters }: Cluster, verbose: boolean): readonly Column[] {
  const tolerated = (name: string, unit: UnitKind): Column => ({ name, format: row => formatTolerated(row, unit) })
  const placed = datacenters.filter(({ name }) => name !== unknownDatacenter)
  const units = listRelevantUnits(rows)
  const columns = [
    tolerated('Nodes', 'nodes'),
    datacenters.every(({ racksUnknown }) => !racksUnknown) && tolerated('Racks', 'racks'),
    placed.length === 2 && { name: 'Remote DC down', format: formatRemoteDatacenter },
    placed.length > 2 && tolerated('Remote DCs', 'datacenters'),
    verbose && units.includes('tunnels') && tolerated('Tunnels', 'tunnels'),
    verbose && units.includes('gateways') && tolerated('Gateways', 'gateways'),
    verbose && rows.some(({ latencyFloor }) => latencyFloor) && { name: 'Cross-DC latency', format: formatLatency },
  ]
  return columns.filter(column => column !== false)
}

/** Tunnels and gateways count only if their failure can break something. */
export function listRelevantUnits(rows: readonly ResilienceRow[]): readonly UnitKind[] {
  return unitKinds.filter(
    unit =>
      (unit !== 'tunnels' && unit !== 'gateways') ||
      rows.some(({ smallestFatal }) => (smallestFatal[unit].size ?? smallestFatal[unit].atLeast ?? 0) > 0),
  )
}

/** `2`; `6+` if the search stopped there; `any` if no number breaks it; `?` if it may fail with all nodes up. */
export function formatTolerated({ smallestFatal, tolerates }: ResilienceRow, unit: UnitKind): string {
  const { size, atLeast } = smallestFatal[unit]
  if (atLeast === 0) return '?'
  if (atLeast !== undefined) return `${tolerates[unit]}+`
  return size === null ? 'any' : String(tolerates[unit])
}

function formatRemoteDatacenter({ smallestFatal: { datacenters } }: ResilienceRow): Cell {
  const { size, atLeast, basis } = datacenters
  if (size === null && (atLeast ?? 2) < 2) return { status: 'UNKNOWN', text: 'unknown' }
  if (size === null || size > 1) return { status: 'OK', text: 'ok' }
  return { status: 'FAIL', text: basis === 'exact' ? 'fails' : 'may fail' }
}

function formatLatency({ latencyFloor }: TimedRow): string {
  if (!latencyFloor) return '–'
  return latencyFloor.value === 0 ? 'none' : sayTold(latencyFloor)
}

/** The kind of entity of which the fewest have to fail. Among equal counts, the smallest kind. */
function findSmallestUnit({ smallestFatal }: ResilienceRow, units: readonly UnitKind[]): UnitKind {
  const size = (unit: UnitKind) => smallestFatal[unit].size ?? Number.POSITIVE_INFINITY
  return units.reduce((a, b) => (size(b) < size(a) ? b : a))
}

function describeSize(row: ResilienceRow, units: readonly UnitKind[]): string {
  const unit = findSmallestUnit(row, units)
  const { size, atLeast, basis } = row.smallestFatal[unit]
  if (atLeast === 0 || (size === 0 && basis !== 'exact')) return 'may fail with all nodes up'
  if (size === 0) return 'fails with all nodes up'
  if (size === null) return atLeast === undefined ? 'needs only a coordinator' : `${atLeast} or more ${unit}`
  return count(size, unit.slice(0, -1))
}

/** Longer examples are replaced by their size. */
const maxExampleLength = 30

/** Names the failing set if it is known, as an example if there are others. `rows` all have the same size. */
function describeSmallestFailure(rows: readonly ResilienceRow[], units: readonly UnitKind[]): Cell {
  const first = rows[0]!
  const unit = findSmallestUnit(first, units)
  const { size, sets, count: setCount } = first.smallestFatal[unit]
  const text = describeSize(first, units)
  if (size === 0 || text.endsWith('all nodes up')) return { status: 'FAIL', text }
  if (size === null) return text
  const [set] = sets
  if (!set) return unit === 'nodes' && size > 1 ? `${text} that share a range` : text
  const example = `${unit === 'nodes' ? '' : `${size === 1 ? unit.slice(0, -1) : unit} `}${set.join(', ')}`
  if (example.length > maxExampleLength) return text
  const isOnlySet = rows.every(row => String(row.smallestFatal[unit].sets) === String(set)) && (setCount ?? 1) === 1
  return isOnlySet ? example : `e.g. ${example}`
}
