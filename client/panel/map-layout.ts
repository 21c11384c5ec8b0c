/**
 * Layout of the cluster map, in pixels before zooming.
 *
 * Sites are arranged in one or two columns with a gap between them, so that a line between two sites never crosses a
 * third.
 */
import type {
  ClusterMap,
  ClusterMapDatacenter,
  ClusterMapLink,
  ClusterMapRack,
} from '../../server/src/core/reports/cluster-map.ts'
import { clientRowHeight, countClientRows } from './map-clients.ts'
import { abbreviateNodeNames } from './node-labels.ts'

export interface LayoutBox {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}
export interface RackBox extends LayoutBox {
  readonly rack: ClusterMapRack
  /** The number of nodes per row. */
  readonly columns: number
}
export interface SiteBox extends LayoutBox {
  readonly site: ClusterMapDatacenter
  /** Rack positions are relative to the site. */
  readonly racks: readonly RackBox[]
}
export interface MapLinkSvgPath {
  readonly link: ClusterMapLink
  /** The `d` attribute of an SVG path. */
  readonly path: string
  /** The position of the link's label. */
  readonly x: number
  readonly y: number
}
export interface ClusterMapLayout {
  readonly width: number
  readonly height: number
  /** The number of columns of sites. */
  readonly columns: 1 | 2
  /** The size of one node. */
  readonly cell: MapNodeSize
  readonly sites: readonly SiteBox[]
  readonly links: readonly MapLinkSvgPath[]
}
export interface MapNodeSize {
  readonly name: 'card' | 'compact' | 'dot'
  readonly width: number
  readonly height: number
  /** The label of each node name, short enough for the width. */
  readonly labels: ReadonlyMap<string, string>
}

/** A box grows by `characterWidth` with its longest label, which has room for the mark of a down node before it. */
const cellSizes = [
  { name: 'card', minWidth: 104, height: 34, maxNodes: 30, maxLabelLength: 18, characterWidth: 8 },
  { name: 'compact', minWidth: 56, height: 22, maxNodes: 200, maxLabelLength: 10, characterWidth: 6.6 },
  { name: 'dot', minWidth: 15, height: 15, maxNodes: Number.POSITIVE_INFINITY, maxLabelLength: 5, characterWidth: 0 },
] as const
const gap = 4
const padding = 10
const siteHeaderHeight = 34
const rackHeaderHeight = 22
/** The gaps between columns and between rows of sites. */
const [columnGap, rowGap] = [150, 56]
/** How far a line along a column bends outward for each site that it passes. */
const bendPerSite = 34

/** Returns the layout that can be drawn largest in a view. */
export function chooseBestMapLayout(map: ClusterMap, view: Pick<LayoutBox, 'width' | 'height'>): ClusterMapLayout {
  const cell = chooseNodeSize(map)
  const layouts = (map.sites.length > 1 ? ([2, 1] as const) : ([1] as const)).map(columns =>
    computeLayout(map, cell, columns),
  )
  return layouts.reduce((best, layout) => (computeFitScale(layout, view) > computeFitScale(best, view) ? layout : best))
}

/** Returns the zoom factor at which the whole layout fits in a view. */
export function computeFitScale(
  { width, height }: ClusterMapLayout,
  view: Pick<LayoutBox, 'width' | 'height'>,
): number {
  return Math.min(view.width / width, view.height / height)
}

function chooseNodeSize({ sites }: ClusterMap): MapNodeSize {
  const names = sites.map(({ racks }) => racks.flatMap(({ nodes }) => nodes.map(node => node.name)))
  const nodeCount = names.flat().length
  const { name, minWidth, height, maxLabelLength, characterWidth } = cellSizes.find(size => nodeCount <= size.maxNodes)!
  const labels = abbreviateNodeNames(names, maxLabelLength)
  const longest = [...labels.values()].reduce((max, { length }) => Math.max(max, length), 0)
  return { name, width: Math.max(minWidth, Math.ceil((longest + 4) * characterWidth)), height, labels }
}

function computeLayout({ sites, links }: ClusterMap, cell: MapNodeSize, columns: 1 | 2): ClusterMapLayout {
  const sizes = sites.map(site => layOutRacks(site, cell))
  const getColumnWidth = (column: number) =>
    Math.max(0, ...sizes.flatMap(({ width }, i) => (i % columns === column ? width : [])))
  const rows = Math.ceil(sites.length / columns)
  const margin = rows > 2 ? bendPerSite * (rows - 2) + 20 : 0
  const siteBoxes: SiteBox[] = []
  let y = 0
  for (let row = 0; row < rows; row++) {
    const rowSizes = sizes.slice(row * columns, (row + 1) * columns)
    const height = Math.max(...rowSizes.map(size => size.height))
    for (const [column, size] of rowSizes.entries()) {
      const spareWidth = getColumnWidth(column) - size.width
      const x =
        margin + column * (getColumnWidth(0) + columnGap) + (columns === 1 ? spareWidth / 2 : spareWidth * (1 - column))
      siteBoxes.push({ ...size, x, y, site: sites[row * columns + column]! })
    }
    y += height + rowGap
  }
  return {
    width: getColumnWidth(0) + (columns === 2 ? columnGap + getColumnWidth(1) : 0) + 2 * margin,
    height: Math.max(0, y - rowGap),
    columns,
    cell,
    sites: siteBoxes,
    links: links.flatMap(link => routeLink(link, siteBoxes, columns)),
  }
}

function layOutRacks(site: ClusterMapDatacenter, cell: MapNodeSize): Omit<SiteBox, 'site' | 'x' | 'y'> {
  const racksPerRow = site.racks.length <= 4 ? site.racks.length : Math.ceil(Math.sqrt(site.racks.length) * 1.3)
  const racks: RackBox[] = []
  let [x, y, rowHeight, maxWidth] = [padding, siteHeaderHeight, 0, 0]
  site.racks.forEach((rack, i) => {
    if (i > 0 && i % racksPerRow === 0) {
      y += rowHeight + padding
      x = padding
      rowHeight = 0
    }
    const columns = Math.max(1, Math.ceil(Math.sqrt((rack.nodes.length * cell.height) / cell.width)))
    const rows = Math.ceil(rack.nodes.length / columns)
    const width = Math.max(64, columns * (cell.width + gap) - gap + 2 * gap)
    const height = rackHeaderHeight + rows * (cell.height + gap) + gap
    racks.push({ rack, columns, x, y, width, height })
    x += width + padding
    rowHeight = Math.max(rowHeight, height)
    maxWidth = Math.max(maxWidth, x)
  })
  const gatewaysHeight = site.gateways.length > 0 ? 30 : 0
  const clientsHeight = countClientRows(site.clients) * clientRowHeight
  const width = Math.max(site.clients ? 240 : 190, maxWidth)
  return { racks, width, height: y + rowHeight + padding + clientsHeight + gatewaysHeight }
}

/** Routes the line of a link. Tunnels within one site get no line, because they are shown beside the site's name. */
function routeLink(link: ClusterMapLink, sites: readonly SiteBox[], columns: number): readonly MapLinkSvgPath[] {
  const [a, b] = link.between.map(name => sites.findIndex(({ site }) => site.name === name)) as [number, number]
  if (a === b || a < 0 || b < 0) return []
  const [first, second] = [sites[Math.min(a, b)]!, sites[Math.max(a, b)]!]
  const getCenterY = (box: LayoutBox) => box.y + box.height / 2
  if (a % columns !== b % columns) {
    const [left, right] = first.x < second.x ? [first, second] : [second, first]
    const [from, to] = [
      { x: left.x + left.width, y: getCenterY(left) },
      { x: right.x, y: getCenterY(right) },
    ]
    // Keeps the labels of crossing lines on different sides of the crossing.
    const fraction = from.y === to.y ? 0.5 : 0.28
    const label = { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction }
    return [{ link, path: `M${from.x} ${from.y}L${to.x} ${to.y}`, ...label }]
  }
  const rowDistance = Math.abs(a - b) / columns
  if (rowDistance === 1) {
    const x = Math.max(first.x, second.x) + Math.min(first.width, second.width) / 2
    const [top, bottom] = [first.y + first.height, second.y]
    return [{ link, path: `M${x} ${top}L${x} ${bottom}`, x, y: (top + bottom) / 2 }]
  }
  const isLeft = a % columns === 0
  const edge = isLeft ? Math.min(first.x, second.x) : Math.max(first.x + first.width, second.x + second.width)
  const bendX = edge + (isLeft ? -1 : 1) * bendPerSite * (rowDistance - 1)
  const ends = [first, second].map(box => ({ x: isLeft ? box.x : box.x + box.width, y: getCenterY(box) }))
  const [top, bottom] = ends as [(typeof ends)[0], (typeof ends)[0]]
  const path = `M${top.x} ${top.y}L${bendX} ${top.y}L${bendX} ${bottom.y}L${bottom.x} ${bottom.y}`
  return [{ link, path, x: bendX, y: (top.y + bottom.y) / 2 }]
}
