/** How a cluster is drawn, by its numbers of nodes and datacenters and by the width of the page. */

import { sumBy } from '../../../server/src/core/collections/lists.ts'
import type { ClusterMap, ClusterMapDatacenter, ClusterMapNode } from '../../../server/src/core/reports/cluster-map.ts'
import { listMapDatacenterNodes, listMapNodes } from '../../../server/src/core/reports/map-nodes.ts'
import { compareNaturally } from '../../../server/src/core/strings/compare-strings.ts'
import { abbreviateNodeNames } from './node-labels.ts'

/** A `tile` is a named box for a node without a rack. */
export type NodeStyle = 'box' | 'tile' | 'number' | 'cell' | 'bar'

export interface MapLayout {
  readonly arrangement: 'single' | 'pair' | 'row' | 'stack' | 'grid'
  /** The datacenters that have nodes. */
  readonly cards: readonly ClusterMapDatacenter[]
  /** The gateways that belong to no card. */
  readonly hubs: readonly string[]
  /** If not, only the tunnels that are broken or cut get a line. */
  readonly drawsAllTunnels: boolean
  /** In pixels, what is left for the nodes of a rack. */
  readonly rackWidth: number
  readonly nodeCount: number
}

export const maxNamedNodes = 12
export const maxDrawnTunnels = 30
const [maxNumberedNodes, maxCells, maxWiredRacks, maxLabelLength] = [60, 200, 4, 18]

export const countTunnels = ({ links }: ClusterMap): number => sumBy(links, ({ count }) => count)

export function chooseLayout(map: ClusterMap, width: number, isNarrow: boolean): MapLayout {
  const cards = map.sites.filter(({ racks }) => racks.length > 0)
  const hubs = map.sites.flatMap(datacenter => (cards.includes(datacenter) ? [] : datacenter.gateways))
  const arrangement = chooseArrangement(cards.length, isNarrow)

  const nodes = listMapNodes(map)
  const tunnelCount = countTunnels(map)
  const hasGateways = map.sites.some(({ gateways }) => gateways.length > 0) || nodes.some(({ isGateway }) => isGateway)
  const isSmallPair =
    arrangement === 'pair' &&
    cards.every(({ racks }) => racks.length <= maxWiredRacks && racks.every(rack => rack.nodes.length === 1))

  // Each card loses its padding and the name of the rack. A stacked one also loses its left column.
  const columns = { single: 1, pair: 2, row: cards.length, stack: 2, grid: isNarrow ? 2 : 3 }[arrangement]
  const between = arrangement === 'pair' && tunnelCount > 0 ? 0.25 * width : 50 * (columns - 1)
  return {
    arrangement,
    cards,
    hubs,
    drawsAllTunnels: tunnelCount > 0 && tunnelCount <= maxDrawnTunnels && (isSmallPair || hasGateways),
    rackWidth: (width - 40 - between) / columns - (isNarrow ? 55 : 90),
    nodeCount: nodes.length,
  }
}

function chooseArrangement(count: number, isNarrow: boolean): MapLayout['arrangement'] {
  if (count > 4) return 'grid'
  if (count > 2) return isNarrow ? 'stack' : 'row'
  return count === 2 ? 'pair' : 'single'
}

export interface NodeLabels {
  readonly style: NodeStyle
  /** By the name of the node. */
  readonly labels: ReadonlyMap<string, string>
}

export function labelNodes(datacenter: ClusterMapDatacenter, { nodeCount, rackWidth }: MapLayout): NodeLabels {
  if (nodeCount > maxNumberedNodes) return { style: nodeCount > maxCells ? 'bar' : 'cell', labels: new Map() }
  const nodes = listMapDatacenterNodes(datacenter)
  if (nodeCount > maxNamedNodes) return { style: 'number', labels: numberNodes(nodes) }

  // A box needs 50 pixels beside its name, for the icon and the marks. Tiles wrap, and always have room.
  const isTiled = datacenter.racks.length === 1 && datacenter.racks[0]!.name === ''
  const perRow = Math.max(...datacenter.racks.map(rack => rack.nodes.length))
  const room = isTiled ? 12 : Math.floor((rackWidth / perRow - 50) / 7)
  const labels = abbreviateNodes(nodes, Math.min(maxLabelLength, Math.max(4, room)))
  const isReadable = room >= 8 || nodes.every(node => (node.shownName ?? node.name).length <= room)
  return isReadable ? { style: isTiled ? 'tile' : 'box', labels } : { style: 'number', labels: numberNodes(nodes) }
}

export function abbreviateNodes(nodes: readonly ClusterMapNode[], maxLength: number): ReadonlyMap<string, string> {
  const short = abbreviateNodeNames([nodes.map(node => node.shownName ?? node.name)], maxLength)
  return new Map(nodes.map(({ name, shownName = name }) => [name, short.get(shownName)!]))
}

/** `db14` is 14. If such numbers do not tell the nodes apart, they are counted in the order of their names. */
export function numberNodes(nodes: readonly ClusterMapNode[]): ReadonlyMap<string, string> {
  const own = nodes.map(({ name, shownName = name }) => [name, shownName.split(/\D/).findLast(Boolean) ?? ''] as const)
  const numbers = new Set(own.map(([, digits]) => digits).filter(({ length }) => length > 0 && length <= 3))
  if (numbers.size === nodes.length) return new Map(own)

  const names = nodes.map(({ name }) => name).sort(compareNaturally)
  return new Map(names.map((name, index) => [name, String(index + 1)]))
}
