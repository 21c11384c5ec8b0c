/**
 * Where everything on the map lies, in pixels before zooming: sites in one column or two with a gap between them, so
 * that a line between two of them crosses no third.
 */
import type { ClusterMap, MapLink, MapRack, MapSite } from '../../server/src/core/reports/cluster-map.ts'

export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}
export interface PlacedRack extends Box {
  readonly rack: MapRack
  /** Nodes in a row. */
  readonly columns: number
}
export interface PlacedSite extends Box {
  readonly site: MapSite
  /** Relative to the site. */
  readonly racks: readonly PlacedRack[]
}
export interface PlacedLink {
  readonly link: MapLink
  /** For `d` of an SVG path. */
  readonly path: string
  /** Where its label stands. */
  readonly x: number
  readonly y: number
}
export interface MapLayout {
  readonly width: number
  readonly height: number
  /** Of sites. */
  readonly columns: 1 | 2
  /** A node. */
  readonly cell: CellSize
  readonly sites: readonly PlacedSite[]
  readonly links: readonly PlacedLink[]
}
export interface CellSize {
  readonly name: 'card' | 'compact' | 'dot'
  readonly width: number
  readonly height: number
}

const cells: readonly (CellSize & { readonly upTo: number })[] = [
  { name: 'card', width: 104, height: 34, upTo: 30 },
  { name: 'compact', width: 56, height: 22, upTo: 200 },
  { name: 'dot', width: 15, height: 15, upTo: Number.POSITIVE_INFINITY },
]
const gap = 4
const padding = 10
const siteHead = 34
const rackHead = 22
/** Between two columns of sites, and between two rows. */
const [gutter, alley] = [150, 56]
/** What a line along a column bends out by, for each site that it passes. */
const bend = 34

/** The layout that is drawn biggest in a view. */
export function bestLayout(map: ClusterMap, view: Pick<Box, 'width' | 'height'>): MapLayout {
  const layouts = map.sites.length > 1 ? [layOut(map, 2), layOut(map, 1)] : [layOut(map, 1)]
  return layouts.reduce((best, other) => (scaleOf(other, view) > scaleOf(best, view) ? other : best))
}

/** What a layout is zoomed by to be seen whole. */
export function scaleOf({ width, height }: MapLayout, view: Pick<Box, 'width' | 'height'>): number {
  return Math.min(view.width / width, view.height / height)
}

function layOut({ sites, links }: ClusterMap, columns: 1 | 2): MapLayout {
  const nodes = sites.reduce((sum, { racks }) => sum + racks.reduce((all, rack) => all + rack.nodes.length, 0), 0)
  const cell = cells.find(({ upTo }) => nodes <= upTo)!
  const sizes = sites.map(site => placeRacks(site, cell))
  const widthOf = (column: number) =>
    Math.max(0, ...sizes.flatMap(({ width }, i) => (i % columns === column ? width : [])))
  const rows = Math.ceil(sites.length / columns)
  const margin = rows > 2 ? bend * (rows - 2) + 20 : 0
  const placed: PlacedSite[] = []
  let y = 0
  for (let row = 0; row < rows; row++) {
    const pair = sizes.slice(row * columns, (row + 1) * columns)
    const height = Math.max(...pair.map(size => size.height))
    for (const [column, size] of pair.entries()) {
      const free = widthOf(column) - size.width
      const x = margin + column * (widthOf(0) + gutter) + (columns === 1 ? free / 2 : free * (1 - column))
      placed.push({ ...size, x, y, site: sites[row * columns + column]! })
    }
    y += height + alley
  }
  return {
    width: widthOf(0) + (columns === 2 ? gutter + widthOf(1) : 0) + 2 * margin,
    height: Math.max(0, y - alley),
    columns,
    cell,
    sites: placed,
    links: links.flatMap(link => placeLink(link, placed, columns)),
  }
}

function placeRacks(site: MapSite, cell: CellSize): Omit<PlacedSite, 'site' | 'x' | 'y'> {
  const inRow = site.racks.length <= 4 ? site.racks.length : Math.ceil(Math.sqrt(site.racks.length) * 1.3)
  const racks: PlacedRack[] = []
  let [x, y, rowHeight, widest] = [padding, siteHead, 0, 0]
  site.racks.forEach((rack, i) => {
    if (i > 0 && i % inRow === 0) {
      y += rowHeight + padding
      x = padding
      rowHeight = 0
    }
    const columns = Math.max(1, Math.ceil(Math.sqrt((rack.nodes.length * cell.height) / cell.width)))
    const rows = Math.ceil(rack.nodes.length / columns)
    const width = Math.max(64, columns * (cell.width + gap) - gap + 2 * gap)
    const height = rackHead + rows * (cell.height + gap) + gap
    racks.push({ rack, columns, x, y, width, height })
    x += width + padding
    rowHeight = Math.max(rowHeight, height)
    widest = Math.max(widest, x)
  })
  const gateways = site.gateways.length > 0 ? 30 : 0
  return { racks, width: Math.max(190, widest), height: y + rowHeight + padding + gateways }
}

/** None for tunnels inside of a site: they are told at its name. */
function placeLink(link: MapLink, sites: readonly PlacedSite[], columns: number): readonly PlacedLink[] {
  const [a, b] = link.between.map(name => sites.findIndex(({ site }) => site.name === name)) as [number, number]
  if (a === b || a < 0 || b < 0) return []
  const [first, second] = [sites[Math.min(a, b)]!, sites[Math.max(a, b)]!]
  const middle = (box: Box) => box.y + box.height / 2
  if (a % columns !== b % columns) {
    const [left, right] = first.x < second.x ? [first, second] : [second, first]
    const [from, to] = [
      { x: left.x + left.width, y: middle(left) },
      { x: right.x, y: middle(right) },
    ]
    // Lines that cross have their labels on different sides of the crossing.
    const at = from.y === to.y ? 0.5 : 0.28
    const label = { x: from.x + (to.x - from.x) * at, y: from.y + (to.y - from.y) * at }
    return [{ link, path: `M${from.x} ${from.y}L${to.x} ${to.y}`, ...label }]
  }
  const rows = Math.abs(a - b) / columns
  if (rows === 1) {
    const x = Math.max(first.x, second.x) + Math.min(first.width, second.width) / 2
    const [top, bottom] = [first.y + first.height, second.y]
    return [{ link, path: `M${x} ${top}L${x} ${bottom}`, x, y: (top + bottom) / 2 }]
  }
  const isLeft = a % columns === 0
  const edge = isLeft ? Math.min(first.x, second.x) : Math.max(first.x + first.width, second.x + second.width)
  const out = edge + (isLeft ? -1 : 1) * bend * (rows - 1)
  const ends = [first, second].map(box => ({ x: isLeft ? box.x : box.x + box.width, y: middle(box) }))
  const [top, bottom] = ends as [(typeof ends)[0], (typeof ends)[0]]
  const path = `M${top.x} ${top.y}L${out} ${top.y}L${out} ${bottom.y}L${bottom.x} ${bottom.y}`
  return [{ link, path, x: out, y: (top.y + bottom.y) / 2 }]
}
