/** Lines with right angles, which follow the gaps between cells where every curve would pass behind one. */

import { sumBy, unique } from '../../../server/src/core/collections/lists.ts'
import { type Box, connectPoints, isNear, isOnMap, type Path, type Point, type Surroundings } from './curves.ts'

/** How far from a box a lane runs: between two cells, between two named boxes, or with room for a mark. */
const [tight, loose, roomy] = [2, 9, 14]

/** A line ends this far inside its host. On the edge, its dot could belong to the neighbor too. */
const inset = 3

/** Returns the shortest way that crosses nothing, if there is one with at most four turns. */
export const followGaps = (hosts: readonly [Box, Box], surroundings: Surroundings): Path | undefined =>
  findWay(hosts, surroundings, loose) ?? findWay(hosts, surroundings, tight)

function findWay([a, b]: readonly [Box, Box], surroundings: Surroundings, gap: number): Path | undefined {
  const { width, obstacles } = surroundings
  const upright = listWays(flipBox(a), flipBox(b), obstacles.map(flipBox), gap).map(way => way.map(flip))
  const ways = [...listWays(a, b, obstacles, gap), ...upright].filter(way =>
    way.every(point => isOnMap(point, surroundings)),
  )

  // Room for the mark is worth a long detour.
  const hasRoom = ([from, to]: Segment): boolean =>
    !obstacles.some(box => isNear({ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, box, roomy - 2))
  const [best] = ways
    .map(way => way.slice(1).map((to, index): Segment => [way[index]!, to]))
    .filter(
      segments => !segments.slice(1, -1).some(segment => obstacles.some(box => crosses(segment, box, gap - tight))),
    )
    .map(segments => ({ segments, cost: sumBy(segments, measure) + (segments.some(hasRoom) ? 0 : width) }))
    .sort((first, second) => first.cost - second.cost)
  return best?.segments.filter(segment => measure(segment) > 0).map(segment => connectPoints(...segment))
}

type Segment = readonly [Point, Point]

const flip = ({ x, y }: Point): Point => ({ x: y, y: x })
const flipBox = (box: Box): Box => ({ ...flip(box), width: box.height, height: box.width })

const measure = ([from, to]: Segment): number => Math.hypot(to.x - from.x, to.y - from.y)

const crosses = ([from, to]: Segment, { x, y, width, height }: Box, margin: number): boolean =>
  Math.abs(from.x + to.x - 2 * x) < Math.abs(to.x - from.x) + width + 2 * margin - 1 &&
  Math.abs(from.y + to.y - 2 * y) < Math.abs(to.y - from.y) + height + 2 * margin - 1

/** Each way runs above or below the row of one host, changes rows in a vertical lane, and follows the other row. */
function listWays(a: Box, b: Box, obstacles: readonly Box[], gap: number): readonly (readonly Point[])[] {
  const lanes = unique(
    obstacles.flatMap(({ x, width }) => [gap, roomy].flatMap(room => [x - width / 2 - room, x + width / 2 + room])),
  )
  const listExits = ({ x, y, height }: Box, lane: number): readonly (readonly Point[])[] =>
    [1, -1].map(side => {
      const [end, row] = [y + side * (height / 2 - inset), y + side * (height / 2 + gap)]
      return [
        { x, y: end },
        { x, y: row },
        { x: lane, y: row },
      ]
    })

  return lanes.flatMap(lane =>
    listExits(a, lane).flatMap(from => listExits(b, lane).map(to => [...from, ...to.toReversed()])),
  )
}
