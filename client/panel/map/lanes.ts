/** Lines with right angles, which follow the gaps between cells where every curve would pass behind one. */

import { sumBy, unique } from '../../../server/src/core/collections/lists.ts'
import { type Box, connectPoints, isNear, type Path, type Point, type Surroundings } from './curves.ts'

/** How far from a box a lane runs: in the middle of the gap between two cells, or with room for a mark. */
const [tight, roomy] = [2, 14]

/** Returns the shortest way that crosses nothing, if there is one with at most four turns. */
export function followGaps([a, b]: readonly [Box, Box], { width, obstacles }: Surroundings): Path | undefined {
  const upright = listWays(flipBox(a), flipBox(b), obstacles.map(flipBox)).map(way => way.map(flip))
  const ways = [...listWays(a, b, obstacles), ...upright].filter(way =>
    way.every(({ x, y }) => x >= 0 && x <= width && y >= 0),
  )

  // Room for the mark is worth a long detour.
  const hasRoom = ([from, to]: Segment): boolean =>
    !obstacles.some(box => isNear({ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, box, roomy - 2))
  const [best] = ways
    .map(way => way.slice(1).map((to, index): Segment => [way[index]!, to]))
    .filter(segments => !segments.some(segment => obstacles.some(box => crosses(segment, box))))
    .map(segments => ({ segments, cost: sumBy(segments, measure) + (segments.some(hasRoom) ? 0 : width) }))
    .sort((first, second) => first.cost - second.cost)
  return best?.segments.filter(segment => measure(segment) > 0).map(segment => connectPoints(...segment))
}

type Segment = readonly [Point, Point]

const flip = ({ x, y }: Point): Point => ({ x: y, y: x })
const flipBox = (box: Box): Box => ({ ...flip(box), width: box.height, height: box.width })

const measure = ([from, to]: Segment): number => Math.hypot(to.x - from.x, to.y - from.y)

const crosses = ([from, to]: Segment, { x, y, width, height }: Box): boolean =>
  Math.abs(from.x + to.x - 2 * x) < Math.abs(to.x - from.x) + width - 1 &&
  Math.abs(from.y + to.y - 2 * y) < Math.abs(to.y - from.y) + height - 1

/** Each way runs above or below the row of one host, changes rows in a vertical lane, and follows the other row. */
function listWays(a: Box, b: Box, obstacles: readonly Box[]): readonly (readonly Point[])[] {
  const lanes = unique(
    obstacles.flatMap(({ x, width }) => [tight, roomy].flatMap(gap => [x - width / 2 - gap, x + width / 2 + gap])),
  )
  const listExits = ({ x, y, height }: Box, lane: number): readonly (readonly Point[])[] =>
    [1, -1].map(side => {
      const [edge, gap] = [y + (side * height) / 2, y + side * (height / 2 + tight)]
      return [
        { x, y: edge },
        { x, y: gap },
        { x: lane, y: gap },
      ]
    })

  return lanes.flatMap(lane =>
    listExits(a, lane).flatMap(from => listExits(b, lane).map(to => [...from, ...to.toReversed()])),
  )
}
