/** Draws the tunnels over a map whose hosts have been laid out. The tunnel menu does the same for the keyboard. */

import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { listMapDatacenterNodes } from '../../../server/src/core/reports/map-nodes.ts'
import { Icon } from '../parts/icons.tsx'
import { type PanelView, useView } from '../view.ts'
import {
  avoidObstacles,
  type Box,
  type Curve,
  type CurveShape,
  connectBoxes,
  formatPath,
  isNear,
  type Point,
  splitCurve,
} from './curves.ts'
import { maxNamedNodes } from './map-layout.ts'
import { activateTunnel, describeTunnel, getPairKey, listTunnels, type Tunnel } from './tunnels.ts'

/** For a map that has no room for all lines. */
const maxMarkedTunnels = 12

interface Line extends Tunnel {
  readonly curve: Curve
}

interface Places {
  readonly width: number
  readonly boxes: Readonly<Record<string, Box>>
  /** The hosts, labels and controls, which no line should cross and no mark should cover. */
  readonly obstacles: readonly Box[]
}

const noPlaces: Places = { width: 0, boxes: {}, obstacles: [] }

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
  const connect = (ends: readonly string[]): Curve | undefined => {
    const [a, b] = ends.map(host => (Object.hasOwn(places.boxes, host) ? places.boxes[host] : undefined))
    return a && b && avoidObstacles(connectBoxes(a, b, shape, places.width), [a, b], places)
  }
  const lines = tunnels.flatMap(tunnel => {
    const curve = connect(tunnel.ends)
    return curve ? { ...tunnel, curve } : []
  })

  // What can be clicked lies below the nodes, so that a line never takes their clicks.
  return (
    <>
      <svg class="lines" aria-hidden="true" ref={layer}>
        {routes.map(connect).map((curve, index) => curve && <path key={index} class="route" d={formatPath(curve)} />)}
        {lines.map(line => (
          // biome-ignore lint/a11y/noStaticElementInteractions: The tunnel menu serves the keyboard and screen readers.
          <g
            key={getPairKey(line.ends)}
            class={`tunnel ${line.state}`}
            data-tunnel={line.ends.join('/')}
            data-tip={describeTunnel(view, line)}
            onClick={() => activateTunnel(view, line)}
          >
            <path class="hit" d={formatPath(line.curve)} />
            {!isMarked(line) && <path class="stroke" d={formatPath(line.curve)} />}
          </g>
        ))}
      </svg>
      {placeMarks(lines, places.obstacles, drawsAll && lines.length > 3).map(({ line, share }) => (
        <MarkedLine key={getPairKey(line.ends)} line={line} share={share} />
      ))}
    </>
  )
}

interface MarkPlace {
  readonly line: Line
  /** How far along the line its mark is. */
  readonly share: number
}

const [markShares, markSize] = [[0.5, 0.66, 0.34, 0.58, 0.42, 0.74, 0.26, 0.82, 0.18, 0.9, 0.1], 24]

/** Gives each mark the first place on its line that covers no label or other mark. Broken tunnels choose first. */
function placeMarks(lines: readonly Line[], obstacles: readonly Box[], isCrowded: boolean): readonly MarkPlace[] {
  const taken: Point[] = []
  const isFree = ({ x, y }: Point): boolean => taken.every(other => Math.hypot(x - other.x, y - other.y) > markSize)

  return lines.filter(isMarked).map(line => {
    const locate = (share: number): Point => splitCurve(line.curve, share)[1][0]

    // The slanted lines of a crowded map cross in its middle, where a mark could belong to any of them.
    const [from, , , to] = line.curve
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
  const [first, second] = splitCurve(line.curve, share)
  const title = describeTunnel(view, line)
  return (
    <>
      <svg class={`lines ${line.state}`} aria-hidden="true">
        <path class="faulty-half" d={formatPath(first)} />
        <path d={formatPath(second)} />
      </svg>
      {/* Among cells, a line may pass behind another one, and seem to end there. */}
      <svg class={`lines ends ${line.state}`} aria-hidden="true">
        {[first[0], second[3]].map(({ x, y }, index) => (
          <circle key={index} cx={x} cy={y} r={3.5} />
        ))}
      </svg>
      <button
        type="button"
        class={`tunnel-mark ${line.state}`}
        style={{ left: `${second[0].x}px`, top: `${second[0].y}px` }}
        aria-label={title}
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
    boxes: Object.fromEntries(ends.map(element => [element.dataset.host!, measure(element)])),
    obstacles: listElements(labelSelector).map(measure),
  }
}

/** A plain cell has no label. */
const labelSelector =
  '.node:not(.cell), .target, .rack-name, .count, .dots, .clients, .field, :is(.link, .tunnel-menu, .size-menu) > button'
