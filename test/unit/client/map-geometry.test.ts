/** Tests the lines of the map, and how its layout follows from the size of the cluster. */

import { describe, expect, test } from 'vitest'
import {
  avoidObstacles,
  type Box,
  type Curve,
  connectBoxes,
  formatPath,
  isNear,
  locateOnPath,
  splitCurve,
} from '../../../client/panel/map/curves.ts'
import { followGaps } from '../../../client/panel/map/lanes.ts'
import { chooseLayout, labelNodes } from '../../../client/panel/map/map-layout.ts'
import type { ClusterMap, ClusterMapNode } from '../../../server/src/core/reports/map/cluster-map.ts'

const box = (x: number, y: number): Box => ({ x, y, width: 100, height: 30 })
const getMiddle = (curve: Curve) => splitCurve(curve, 0.5)[1][0]

describe('a line', () => {
  test.each([
    ['beside', box(400, 100), [150, 100, 350, 100]],
    ['below', box(100, 400), [100, 115, 100, 385]],
    ['diagonal to', box(400, 400), [115, 115, 385, 385]],
  ])('of a mesh goes from edge to edge, to a host %s the other', (_, other, expected) => {
    const [from, , , to] = connectBoxes(box(100, 100), other, 'straight', 800)
    expect([from.x, from.y, to.x, to.y].map(Math.round)).toEqual(expected)
  })

  test.each(['straight', 'wired', 'sagging'] as const)('that is %s has a path between boxes without a size', shape => {
    const empty = { x: 0, y: 0, width: 0, height: 0 }
    expect(formatPath([connectBoxes(empty, empty, shape, 0)])).toMatch(/^M[\d. ]+C[\d. ]+$/)
  })

  test('between two cards joins the facing sides, in either direction', () => {
    const [left, right] = [box(100, 100), box(600, 160)]
    const curve = connectBoxes(left, right, 'wired', 800)
    expect([curve[0].x, curve[3].x]).toEqual([150, 550])
    expect(connectBoxes(right, left, 'wired', 800)).toEqual(curve.toReversed())
  })

  test('starts at its own place on the side of a node', () => {
    const starts = [-900, 40, 100, 160, 900].map(y => connectBoxes(box(100, 100), box(600, y), 'wired', 800)[0].y)
    expect(starts).toEqual([90, 95.2, 100, 104.8, 110])
  })

  test('inside a card bends outward, and encloses that of neighbors', () => {
    const reach = (x: number, y: number) => getMiddle(connectBoxes(box(x, 100), box(x, y), 'wired', 800)).x
    expect(reach(200, 140)).toBeLessThan(150)
    expect(reach(200, 180)).toBeLessThan(reach(200, 140))
    expect(reach(600, 140)).toBeGreaterThan(650)
    expect(reach(600, 180)).toBeGreaterThan(reach(600, 140))
  })

  test('between any two tightly wrapped cells passes behind no other', () => {
    const obstacles = [40, 70, 100, 130].flatMap(x => [40, 66, 92].map(y => ({ x, y, width: 26, height: 22 })))
    const pairs = obstacles.flatMap((a, index) => obstacles.slice(index + 1).map(b => [a, b] as const))

    for (const [a, b] of pairs) {
      const path = followGaps([a, b], { width: 200, height: 120, obstacles })!
      const points = Array.from({ length: 101 }, (_, step) => locateOnPath(path, step / 100))
      expect([isNear(points[0]!, a, 1), isNear(points[100]!, b, 1)]).toEqual([true, true])
      expect(
        points.filter(point => obstacles.some(cell => cell !== a && cell !== b && isNear(point, cell, -1))),
      ).toEqual([])
    }
  })

  test('does not leave the map to get around a label', () => {
    const [a, b] = [box(100, 100), box(600, 100)]
    const obstacles = [{ x: 350, y: 70, width: 60, height: 140 }]
    const curve = avoidObstacles(connectBoxes(a, b, 'sagging', 800), [a, b], { width: 800, height: 140, obstacles })
    expect(getMiddle(curve).y).toBeLessThan(140)
  })

  test('over cells sags below its hosts, and a longer one below a shorter', () => {
    const depth = (x: number) => getMiddle(connectBoxes(box(100, 100), box(x, 100), 'sagging', 800)).y
    expect(depth(250)).toBeGreaterThan(115)
    expect(depth(700)).toBeGreaterThan(depth(250))
  })

  test('splits into two parts that meet on it', () => {
    const arch: Curve = [
      { x: 0, y: 0 },
      { x: 0, y: 80 },
      { x: 80, y: 80 },
      { x: 80, y: 0 },
    ]
    expect(splitCurve(arch, 0.25).map(part => formatPath([part]))).toEqual([
      'M0.0 0.0C0.0 20.0 5.0 35.0 12.5 45.0',
      'M12.5 45.0C35.0 75.0 80.0 60.0 80.0 0.0',
    ])
  })
})

const range = (length: number): readonly number[] => Array.from({ length }, (_, index) => index + 1)
const createNode = (name: string) => ({ name }) as ClusterMapNode

interface Shape {
  readonly sites?: number
  readonly racks?: number
  readonly perRack?: number
  readonly tunnels?: number
  readonly gateways?: readonly string[]
}

/** Has only what the layout reads. */
function createMap({ sites = 1, racks = 1, perRack = 1, tunnels = 0, gateways = [] }: Shape): ClusterMap {
  let count = 0
  const createRack = (rack: number) => ({
    name: `r${rack}`,
    nodes: range(perRack).map(() => createNode(`db${++count}`)),
  })
  return {
    sites: range(sites).map(site => ({ name: `dc${site}`, gateways, racks: range(racks).map(createRack) })),
    links: [{ count: tunnels }],
  } as unknown as ClusterMap
}

describe('the layout', () => {
  test.each([
    [1, 'single', 'single'],
    [2, 'pair', 'pair'],
    [3, 'row', 'stack'],
    [4, 'row', 'stack'],
    [5, 'grid', 'grid'],
  ])('of %i datacenters is %s, or %s if narrow', (sites, wide, narrow) => {
    expect(chooseLayout(createMap({ sites }), 1200, false).arrangement).toBe(wide)
    expect(chooseLayout(createMap({ sites }), 546, true).arrangement).toBe(narrow)
  })

  const getStyle = (shape: Shape, width: number) => {
    const map = createMap(shape)
    return labelNodes(map.sites[0]!, chooseLayout(map, width, width < 720)).style
  }

  test.each([
    [12, 'box'],
    [13, 'number'],
    [60, 'number'],
    [61, 'cell'],
    [200, 'cell'],
    [201, 'bar'],
  ])('draws each of %i nodes as a %s', (racks, style) => {
    expect(getStyle({ racks }, 1200)).toBe(style)
  })

  test.each([
    [2, 420, 'stack', 1],
    [4, 810, 'stack', 1],
    [6, 1400, 'grid', 3],
    [6, 810, 'grid', 2],
    [6, 420, 'grid', 1],
  ])('of %i datacenters with long names at %i px is a %s of %i columns', (sites, width, arrangement, columns) => {
    const map = createMap({ sites })
    const named = { ...map, sites: map.sites.map(site => ({ ...site, name: `production-singapore-${site.name}` })) }
    expect(chooseLayout(named, width, width < 720)).toMatchObject({ arrangement, columns })
  })

  test('stays while a stepper adds nodes', () => {
    const arrange = (perRack: number) => {
      const map = createMap({ sites: 3, perRack })
      const size = { nodes: perRack, racks: 1, minNodes: 1, source: 'counted' } as const
      const sites = map.sites.map(site => ({ ...site, size, racks: [{ ...site.racks[0]!, name: 'us-east-1a' }] }))
      return chooseLayout({ ...map, sites }, 800, false).arrangement
    }
    expect([1, 3, 19].map(arrange)).toEqual(['row', 'row', 'row'])
  })

  test('keeps a label that is wider than its row', () => {
    const nodes = ['a'.repeat(40), 'db2'].map(createNode)
    const map = { ...createMap({}), sites: [{ name: 'dc1', gateways: [], racks: [{ name: 'r1', nodes }] }] }
    expect([...labelNodes(map.sites[0]!, chooseLayout(map, 420, true)).labels.values()]).toEqual([
      'a'.repeat(40),
      'db2',
    ])
  })

  test('draws cells where boxes do not fit', () => {
    expect(getStyle({ sites: 2, perRack: 6 }, 1800)).toBe('box')
    expect(getStyle({ sites: 2, perRack: 6 }, 546)).toBe('number')
  })

  test.each<[Shape, boolean]>([
    [{ sites: 2, racks: 4, tunnels: 28 }, true],
    [{ sites: 2, racks: 5, tunnels: 25 }, false],
    [{ sites: 2, racks: 2, perRack: 2, tunnels: 28 }, false],
    [{ sites: 3, racks: 2, tunnels: 15 }, false],
    [{ sites: 3, racks: 9, tunnels: 30, gateways: ['gw'] }, true],
    [{ sites: 3, racks: 9, tunnels: 31, gateways: ['gw'] }, false],
    [{ sites: 2, racks: 3 }, false],
  ])('of %j draws all tunnels: %s', (shape, expected) => {
    expect(chooseLayout(createMap(shape), 1200, false).drawsAllTunnels).toBe(expected)
  })
})
