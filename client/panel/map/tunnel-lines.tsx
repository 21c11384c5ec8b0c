/** Draws the tunnels over a map whose hosts have been laid out. The tunnel menu does the same for the keyboard. */

import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { listMapDatacenterNodes } from '../../../server/src/core/reports/map/map-nodes.ts'
import { joinClasses } from '../parts/basics.tsx'
import { Icon } from '../parts/icons.tsx'
import { type PanelView, useView } from '../view.ts'
import {
  avoidObstacles,
  type Box,
  type CurveShape,
  connectBoxes,
  formatPath,
  isNear,
  locateOnPath,
  measureCurve,
  type Path,
  type Point,
  type Surroundings,
  splitPath,
} from './curves.ts'
import { followGaps } from './lanes.ts'
import { maxNamedNodes } from './map-layout.ts'
import { activateTunnel, canActivateTunnel, describeTunnel, getPairKey, listTunnels, type Tunnel } from './tunnels.ts'

/** For a map that has no room for all lines. */
const maxMarkedTunnels = 12

interface Line extends Tunnel {
  readonly path: Path
}

interface Places extends Surroundings {
  readonly boxes: Readonly<Record<string, Box>>
}

const noPlaces: Places = { width: 0, height: 0, boxes: {}, obstacles: [] }

const isMarked = ({ state, fault }: Tunnel): boolean => fault !== undefined || state === 'cut'
const isNotable = ({ state }: Tunnel): boolean => state === 'broken' || state === 'cut'

const compareByMark = (a: Tunnel, b: Tunnel): number => Number(isMarked(b)) - Number(isMarked(a))

interface TunnelLinesProps {
  readonly drawsAll: boolean
  /** Also joins the nodes to the gateways of their datacenter. */
  readonly drawsRoutes?: boolean
  readonly shape: CurveShape
}

export function TunnelLines({ drawsAll, drawsRoutes, shape }: TunnelLinesProps): JSX.Element {
  const view = useView()
  const all = listTunnels(view)
  const tunnels = drawsAll ? all : all.filter(isNotable).sort(compareByMark).slice(0, maxMarkedTunnels)
  const routes = drawsAll && drawsRoutes ? listLocalRoutes(view, all) : []

  // Lines need the places of their hosts, which are only known once the browser has laid out the map.
  const layer = useRef<SVGSVGElement>(null)
  const [places, setPlaces] = useState(noPlaces)
  useLayoutEffect(() => {
    const hosts = new Set([...tunnels.flatMap(({ ends }) => ends), ...routes.flat()])
    const measured = measureHosts(layer.current!.parentElement!, hosts)
    if (JSON.stringify(measured) !== JSON.stringify(places)) setPlaces(measured)
  })
  const connect = (ends: readonly string[]): Path | undefined => {
    const [a, b] = ends.map(host => (Object.hasOwn(places.boxes, host) ? places.boxes[host] : undefined))
    return a && b && findPath([a, b], shape, places)
  }
  const lines = tunnels.flatMap(tunnel => {
    const path = connect(tunnel.ends)
    return path ? { ...tunnel, path } : []
  })

  // What can be clicked lies below the nodes, so that a line never takes their clicks.
  return (
    <>
      <svg class="lines" aria-hidden="true" ref={layer}>
        {routes.map(connect).map((path, index) => path && <path key={index} class="route" d={formatPath(path)} />)}
        {lines.map(line => (
          // biome-ignore lint/a11y/noStaticElementInteractions: The tunnel menu serves the keyboard and screen readers.
          <g
            key={getPairKey(line.ends)}
            class={joinClasses('tunnel', line.state, !canActivateTunnel(view, line) && 'fixed')}
            data-tunnel={line.ends.join('/')}
            data-tip={describeTunnel(view, line)}
            onClick={() => activateTunnel(view, line)}
          >
            <path class="hit" d={formatPath(line.path)} />
            {!isMarked(line) && <path class="stroke" d={formatPath(line.path)} />}
          </g>
        ))}
      </svg>
      {placeMarks(lines, places.obstacles, drawsAll && lines.length > 3).map(({ line, share }) => (
        <MarkedLine key={getPairKey(line.ends)} line={line} share={share} />
      ))}
    </>
  )
}

function findPath(hosts: readonly [Box, Box], shape: CurveShape, places: Places): Path {
  const curve = avoidObstacles(connectBoxes(...hosts, shape, places.width), hosts, places)
  return (measureCurve(curve, places).hidden > 0 && followGaps(hosts, places)) || [curve]
}

interface MarkPlace {
  readonly line: Line
  /** How far along the line its mark is. */
  readonly share: number
}

const markSize = 24

/** After the three best places, they go outward from the middle in small steps, to find a narrow gap between cards. */
const markShares = [
  0.5,
  0.66,
  0.34,
  ...Array.from({ length: 46 }, (_, index) => 0.5 + 0.01 * (index + 1) * (-1) ** index),
]

/** Gives each mark the first place on its line that covers no label or other mark. Broken tunnels choose first. */
function placeMarks(lines: readonly Line[], obstacles: readonly Box[], isCrowded: boolean): readonly MarkPlace[] {
  const taken: Point[] = []
  const isFree = ({ x, y }: Point): boolean => taken.every(other => Math.hypot(x - other.x, y - other.y) > markSize)

  return lines.filter(isMarked).map(line => {
    const locate = (share: number): Point => locateOnPath(line.path, share)

    // The slanted lines of a crowded map cross in its middle, where a mark could belong to any of them.
    const [from, to] = [locate(0), locate(1)]
    const isSlanted = Math.abs(from.x - to.x) > 4 && Math.abs(from.y - to.y) > 4
    const shares = markShares.slice(isCrowded && isSlanted ? 1 : 0)
    const free = shares.filter(other => isFree(locate(other)))
    const isClear = (margin: number) => (other: number) => !obstacles.some(box => isNear(locate(other), box, margin))
    const share = free.find(isClear(markSize / 2)) ?? free.find(isClear(4)) ?? free[0] ?? shares[0]!
    taken.push(locate(share))
    return { line, share }
  })
}

function MarkedLine({ line, share }: MarkPlace): JSX.Element {
  const view = useView()
  const [first, second] = splitPath(line.path, share)
  const mark = locateOnPath(line.path, share)
  const title = describeTunnel(view, line)
  return (
    <>
      <svg class={`lines ${line.state}`} aria-hidden="true">
        <path class="faulty-half" d={formatPath(first)} />
        <path d={formatPath(second)} />
      </svg>
      {/* Among cells, a line passes close to others, and could seem to end there. */}
      <svg class={`lines ends ${line.state}`} aria-hidden="true">
        {[first[0]![0], second.at(-1)![3]].map(({ x, y }, index) => (
          <circle key={index} cx={x} cy={y} r={3.5} />
        ))}
      </svg>
      <button
        type="button"
        class={`tunnel-mark ${line.state}`}
        style={{ left: `${mark.x}px`, top: `${mark.y}px` }}
        aria-label={title}
        aria-disabled={!canActivateTunnel(view, line) || undefined}
        data-tip={title}
        onClick={() => activateTunnel(view, line)}
      >
        {line.state === 'cut' && <Icon name="close" />}
      </button>
    </>
  )
}

/** Lists the pairs of a node and a gateway of its datacenter that need no tunnel between them. */
function listLocalRoutes({ map }: PanelView, tunnels: readonly Tunnel[]): readonly (readonly [string, string])[] {
  const tunneled = new Set(tunnels.flatMap(({ ends }) => ends))
  return map.sites.flatMap(datacenter => {
    const nodes = listMapDatacenterNodes(datacenter).filter(({ name }) => !tunneled.has(name))
    if (nodes.length > maxNamedNodes || datacenter.racks.some(rack => rack.nodes.length > 1)) return []
    return datacenter.gateways.flatMap(gateway => nodes.map(({ name }) => [name, gateway] as const))
  })
}

function measureHosts(map: HTMLElement, hosts: ReadonlySet<string>): Places {
  if (hosts.size === 0) return noPlaces
  const origin = map.getBoundingClientRect()
  const listElements = (selector: string): readonly HTMLElement[] =>
    [...map.querySelectorAll<HTMLElement>(selector)].filter(element => !element.closest('.popup'))
  const measure = (element: HTMLElement): Box => {
    const { x, y, width, height } = element.getBoundingClientRect()
    const center = { x: Math.round(x + width / 2 - origin.x), y: Math.round(y + height / 2 - origin.y) }
    return { ...center, width: Math.round(width), height: Math.round(height) }
  }

  const ends = listElements('[data-host]').filter(({ dataset }) => hosts.has(dataset.host!))
  return {
    width: Math.round(origin.width),
    height: Math.round(origin.height),
    boxes: Object.fromEntries(ends.map(element => [element.dataset.host!, measure(element)])),
    obstacles: listElements(labelSelector).map(measure),
  }
}

/** A plain cell has no label. */
const labelSelector =
  '.node:not(.cell), .target, .rack-name, .count, .dots, .clients, .field, .size-text, :is(.link, .tunnel-menu, .size-menu) > button'
