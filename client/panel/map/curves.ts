/** The geometry of the lines between hosts. All lengths are pixels, from the upper left corner of the map. */

import { sum } from '../../../server/src/core/collections/lists.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

/** `x` and `y` are the center. */
export interface Box extends Point {
  readonly width: number
  readonly height: number
}

/** A cubic Bézier curve: its start, two control points and its end. */
export type Curve = readonly [Point, Point, Point, Point]

/** Curves that are joined end to end. */
export type Path = readonly Curve[]

/**
 * `straight` is for a mesh, `wired` for a map that has room for all lines, and `sagging` for single lines over cells.
 */
export type CurveShape = 'straight' | 'wired' | 'sagging'

const mix = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
})

export const connectPoints = (from: Point, to: Point): Curve => [from, mix(from, to, 1 / 3), mix(from, to, 2 / 3), to]

export function connectBoxes(a: Box, b: Box, shape: CurveShape, mapWidth: number): Curve {
  if (shape === 'straight') return connectPoints(findEdge(a, b), findEdge(b, a))

  const gap = Math.abs(b.x - a.x) - (a.width + b.width) / 2
  if (shape === 'wired' && gap > 8) return connectSideBySide(a, b)
  if (shape === 'wired' && a.y !== b.y) return connectInColumn(a, b, a.x < mapWidth / 2 ? -1 : 1)

  // The line sags below the hosts, so that it covers no name. A longer one passes below the shorter.
  const [from, to] = [a, b].map(({ x, y, height }) => ({ x, y: y + height / 2 })) as [Point, Point]
  const bottom = Math.max(from.y, to.y) + 16 + 0.03 * Math.abs(to.x - from.x)
  return [from, { x: from.x, y: bottom }, { x: to.x, y: bottom }, to]
}

/** Finds where the line from the center of a box toward a point leaves the box. */
function findEdge(box: Box, toward: Point): Point {
  const shares = [box.width / Math.abs(toward.x - box.x), box.height / Math.abs(toward.y - box.y)]
  return mix(box, toward, Math.min(1, ...shares.map(share => share / 2 || 0)))
}

/** A line that goes down leaves a little lower, so that each line of a node can be clicked. */
function connectSideBySide(a: Box, b: Box): Curve {
  const side = Math.sign(b.x - a.x)
  const spread = Math.max(-a.height / 3, Math.min(a.height / 3, (b.y - a.y) * 0.08))
  const from = { x: a.x + (side * a.width) / 2, y: a.y + spread }
  const to = { x: b.x - (side * b.width) / 2, y: b.y - spread }
  const middle = (from.x + to.x) / 2
  return [from, { x: middle, y: from.y }, { x: middle, y: to.y }, to]
}

/** An arc on the outer side. That of distant nodes starts farther out, and so encloses those of neighbors. */
function connectInColumn(a: Box, b: Box, side: number): Curve {
  const distance = Math.abs(b.y - a.y)
  const inward = Math.sign(b.y - a.y) * a.height * (distance < 2.2 * a.height ? 0.17 : -0.17)
  const from = { x: a.x + (side * a.width) / 2, y: a.y + inward }
  const to = { x: b.x + (side * b.width) / 2, y: b.y - inward }
  const reach = side * Math.min(0.65 * distance, 30 + 0.42 * distance)
  return [from, { x: from.x + reach, y: from.y }, { x: to.x + reach, y: to.y }, to]
}

export const isNear = ({ x, y }: Point, box: Box, margin: number): boolean =>
  Math.abs(x - box.x) < box.width / 2 + margin && Math.abs(y - box.y) < box.height / 2 + margin

export interface Surroundings {
  readonly width: number
  readonly height: number
  /** The hosts, labels and controls, which no line should cross and no mark should cover. */
  readonly obstacles: readonly Box[]
}

export const isOnMap = ({ x, y }: Point, { width, height }: Surroundings): boolean =>
  x >= 0 && x <= width && y >= 0 && y <= height

const sampleCount = 40

/** The directions in which a line can leave a host: right, left, down and up. */
const sides: readonly Point[] = [
  { x: 1, y: 0 },
  { x: -1, y: 0 },
  { x: 0, y: 1 },
  { x: 0, y: -1 },
]

/** How far a line goes straight out of a host, as shares of the distance between its hosts. */
const reaches = [0.1, 0.3, 0.7, 1]

/** The room that a mark wants around its center. */
const markRoom = 30

/** Keeps a curve that crosses nothing. Otherwise it tries the other sides of both hosts, and takes the clearest way. */
export function avoidObstacles(curve: Curve, [a, b]: readonly [Box, Box], surroundings: Surroundings): Curve {
  const { length, hidden } = measureCurve(curve, surroundings)
  if (hidden === 0) return curve

  const distance = Math.hypot(b.x - a.x, b.y - a.y)
  const leave = ({ x, y, width, height }: Box, side: Point, reach: number): Point => ({
    x: x + side.x * (width / 2 + reach * distance),
    y: y + side.y * (height / 2 + reach * distance),
  })
  const candidates = sides.flatMap(from =>
    sides.flatMap(to =>
      reaches.map((reach): Curve => [leave(a, from, 0), leave(a, from, reach), leave(b, to, reach), leave(b, to, 0)]),
    ),
  )

  // A pixel behind a label is as bad as a detour of twenty, and a line without room for its mark as one of a hundred.
  let best = { curve, cost: 20 * hidden + length + 100 }
  for (const candidate of candidates) {
    const measured = measureCurve(candidate, surroundings)
    const middle = splitCurve(candidate, 0.5)[1][0]
    const isTight = surroundings.obstacles.some(box => isNear(middle, box, markRoom))
    const cost = 20 * measured.hidden + measured.length + (isTight ? 100 : 0)
    if (cost < best.cost) best = { curve: candidate, cost }
  }
  return best.curve
}

/** `hidden` is the length that lies behind an obstacle or outside the map. A line may touch its own hosts. */
export function measureCurve(curve: Curve, surroundings: Surroundings): { length: number; hidden: number } {
  const sums = { length: 0, hidden: 0 }
  let previous = curve[0]
  for (let step = 1; step <= sampleCount; step++) {
    const point = splitCurve(curve, step / sampleCount)[1][0]
    const length = Math.hypot(point.x - previous.x, point.y - previous.y)
    sums.length += length
    if (!isOnMap(point, surroundings) || surroundings.obstacles.some(box => isNear(point, box, -1)))
      sums.hidden += length
    previous = point
  }
  return sums
}

/** Splits a curve at a share of its parameter, by de Casteljau's algorithm. */
export function splitCurve([p0, p1, p2, p3]: Curve, share: number): readonly [Curve, Curve] {
  const [a, b, c] = [mix(p0, p1, share), mix(p1, p2, share), mix(p2, p3, share)]
  const [d, e] = [mix(a, b, share), mix(b, c, share)]
  const point = mix(d, e, share)
  return [
    [p0, a, d, point],
    [point, e, c, p3],
  ]
}

/** Splits a path at a share of its length. Each curve counts as long as the distance between its ends. */
export function splitPath(path: Path, share: number): readonly [Path, Path] {
  const lengths = path.map(([from, , , to]) => Math.hypot(to.x - from.x, to.y - from.y) || 1)
  let [index, rest] = [0, share * sum(lengths)]
  while (index < path.length - 1 && rest > lengths[index]!) rest -= lengths[index++]!

  const [first, second] = splitCurve(path[index]!, rest / lengths[index]!)
  return [
    [...path.slice(0, index), first],
    [second, ...path.slice(index + 1)],
  ]
}

export const locateOnPath = (path: Path, share: number): Point => splitPath(path, share)[1][0]![0]

export function formatPath(path: Path): string {
  const format = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`
  return `M${format(path[0]![0])}${path.map(([, ...rest]) => `C${rest.map(format).join(' ')}`).join('')}`
}
